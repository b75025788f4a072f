/**
 * Converts the results for logs, histories and code to web UI data. This is a separate entry point because the
 * in-browser checker does not need it.
 */

export { comparisonData, searchesData } from "./divergence.ts";
export { explorationData } from "./exploration.ts";
export { historyData } from "./history.ts";
export { keysData } from "./keys.ts";
export { logData, maxMovesShown } from "./log.ts";
export { simulatedData } from "./simulated.ts";
