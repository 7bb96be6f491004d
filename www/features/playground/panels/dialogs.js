// The dialogs that `withDialogs` fetches, as one file.

export { openClientLinks } from "./client-links.js";
export { openHelp } from "./help.js";
export { openLinks } from "./links.js";
export { openOptions } from "./options.js";
export { openSaving } from "./saving.js";
export { openSharing } from "./sharing.js";
