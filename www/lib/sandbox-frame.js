// The frame in which users' code runs. It has no origin, and its policy allows no connection (www/sandbox.html).

/**
 * Loads the frame in which code runs. Browsers ask no service worker for a frame with the attribute `sandbox`, so that it would not
 * open offline. The service worker (www/sw/worker.js) answers with a header that sandboxes the frame as well.
 * @param {HTMLIFrameElement} frame
 */
export async function openWithoutOrigin(frame) {
  const sandboxed = () => frame.setAttribute("sandbox", "allow-scripts");
  const loaded = () => new Promise((done) => frame.addEventListener("load", done, { once: true }));
  const isFile = location.protocol === "file:"; // www/single: there is no server to ask, and its policy allows this
  frame.hidden = true;
  frame.title = "Where code runs";
  const address = new URL("sandbox.html", document.baseURI);
  if (isFile) frame.srcdoc = await (await fetch(address)).text();
  else frame.src = address.href;
  if (isFile || !navigator.serviceWorker?.controller) sandboxed();
  const first = loaded();
  document.body.append(frame);
  await first;
  sandboxed(); // for whatever it may load later
  if (!frame.contentDocument) return;
  // The page can look into the frame, so the header was missing, and code in there could look into the page.
  const second = loaded();
  frame.src = String(frame.src);
  await second;
}
