// The three links of a shared text, with a real relay.
import { expect } from "@playwright/test";
import { button } from "../common/controls.js";
import { converge, put } from "../editor/tabs.js";
import { saved, share, test, visit } from "./devices.js";

test("each link gives the rights that it names, and no more", async ({ device }) => {
  const ann = await device("./#/editor?doc=roof");
  await put(ann, 0, "Note: The roof leaks.");
  const links = await share(ann);
  const guest = await device();

  // A browser keeps the strongest key, so the links are opened from the weakest one up.
  const roles = ["read", "edit", "owner"];
  for (const [rank, role] of roles.entries()) {
    await visit(guest, links[role]);
    await converge([guest], "Note: The roof leaks.");
    await expect(button(guest, "Comment")).toBeEnabled({ enabled: role !== "read" });
    await button(guest, "Share").click();
    const offered = () =>
      guest.locator(".text-link input").evaluateAll((all) => all.map(({ value }) => value).sort());
    await expect.poll(offered).toEqual(
      roles
        .slice(0, rank + 1)
        .map((each) => links[each])
        .sort(),
    );
    await button(guest, "Close").click();
  }
  await put(guest, 0, "Urgent. ");
  await saved(guest);
  await converge([ann, guest], "Urgent. Note:");
});
