// Shows the history that `synod open` serves.

import { fetchServedFile } from "../../run/links/served-file.js";
import { writeOptions } from "./options.js";
import { printable } from "./printable.js";

/**
 * Shows the program's judgement. The user can check the file again with other options.
 * @param {import("./page.js").HistoriesPage} page
 * @param {string} id
 */
export async function openServedHistory(page, id) {
  const { hash } = location;
  const request = page.beginOpening();
  const served = await fetchServedFile(id).finally(() => request === page.requests && page.settle());
  const { name, content, judgement, folder, options } = served;
  if (location.hash !== hash || request !== page.requests) return;
  if (!judgement) throw new Error(`${name} is not a history.`);
  writeOptions(page.form, options);
  const result = Promise.resolve(printable({ judgement }));
  await page.openFile(new File([content], name), () => {
    const files = Object.entries(folder?.files ?? {}).map(([path, bytes]) => [path, Uint8Array.from(bytes)]);
    page.folder = folder && { ...folder, files: Object.fromEntries(files) };
    /** @type {LevelJudgement[]} */
    const levels = judgement.transactions?.levels ?? [];
    const kept = page.level;
    page.level = levels.flatMap(({ level, asked }) => (asked ? [level] : [])).join() || null;
    page.exceptions = { anomalies: options?.anomalies, allow: options?.allow };
    // After a reload, the user's own choice of a level needs a new check.
    const isServed = !kept || kept === page.level;
    page.level = kept ?? page.level;
    return page.ask(
      { text: "", bytes: page.file?.bytes, folder: page.folder, options: page.options },
      { title: name, about: "" },
      isServed ? result : undefined,
    );
  });
}
