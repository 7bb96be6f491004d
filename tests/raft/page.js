// What this part's tests of the page share.

export const [LAPTOP, PHONE] = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
];

export const node = (page, id) => page.locator(`#stage [data-node="${id}"]`).first();
export const you = (page) => page.locator('#stage [data-client][aria-label^="You"]').first();
export const state = (page) =>
  page.evaluate(() => [
    window.synod.player.position,
    window.synod.player.now,
    window.synod.simulation.trace_hash(),
  ]);

export async function reload(page) {
  await page.reload();
  await page.waitForFunction(() => window.synod?.player?.sim && window.synod.player.touched);
}
