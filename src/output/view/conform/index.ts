/** Logs, histories and code as data to draw from. It has a door of its own: the page's checker needs none of this. */
export { historyData } from "./history.ts";
export { logData, shownMoves } from "./log.ts";
export { comparisonData } from "./parting.ts";
export { simulatedData } from "./simulated.ts";
