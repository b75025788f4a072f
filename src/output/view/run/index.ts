/** Converts results and their runs to the data that the web UI draws. */

export { liveFinding, liveScenario } from "./cards.ts";
export type * from "./data.ts";
export { readExpression } from "./expression.ts";
export { mermaid } from "./mermaid.ts";
export { diagnosticData, lineRange } from "./places.ts";
export { liveFamily, liveReplay, liveResult, standalone } from "./result.ts";
export { playScenario } from "./scenario.ts";
export { alternativesIn, stateData, stepText } from "./state.ts";
export { liveTrace } from "./trace-run.ts";
export { blockedLine, qualifiedValues, toneMarks, valueLine } from "./words.ts";
