// Warns if the browser lacks a feature that the page needs. This script must run in the oldest browsers, so it is
// neither a module nor bundled. If you add a requirement, also update the versions in docs/guides/deploy.md.
(function () {
  var needs = [
    "fetch" in window && "WebAssembly" in window,
    "toWellFormed" in String.prototype,
    "Segmenter" in (window.Intl || {}),
    "CompressionStream" in window,
    "CSS" in window &&
      CSS.supports("color", "color-mix(in srgb, red, blue)") &&
      CSS.supports("selector(:has(a))"),
  ];
  if (needs.indexOf(false) < 0) return;
  document.addEventListener("DOMContentLoaded", function () {
    var message = document.createElement("p");
    message.setAttribute("role", "alert");
    message.className = "old-browser";
    message.textContent =
      "This browser is too old for Synod. It needs Chrome or Edge from version 111, Firefox from 125 or Safari from 16.4. ";
    var button = document.createElement("button");
    button.textContent = "Try it anyway";
    button.onclick = function () {
      document.body.removeChild(message);
    };
    message.appendChild(button);
    document.body.insertBefore(message, document.body.firstChild);
  });
})();
