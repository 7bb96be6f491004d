// A lesson that an earlier release saved, under other titles.
import { readJson } from "../../released/samples.js";

const [{ protocol, packed }] = JSON.parse(readJson("debd4afc", "storage.json").localStorage["synod-lessons"]);

export const sample = (n) => ({ id: "sample", value: { protocol, title: `Week ${n}`, packed } });
