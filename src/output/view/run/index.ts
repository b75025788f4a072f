/** Converts results and their runs to the data that the web UI draws. */

export { liveFinding } from "./counterexamples.ts";
export type * from "./data.ts";
export { lowerText, readExpression } from "./expression.ts";
export { blockedLine, qualifiedValues, toneMarks, valueLine } from "./labels.ts";
export { lineRange } from "./line-ranges.ts";
export { mermaid } from "./mermaid.ts";
export { liveFamily, liveResult, standalone } from "./result.ts";
export { liveSavedTrace } from "./saved-trace.ts";
export { executeScenario } from "./scenario.ts";
export { alternativesIn, stateData, stepText } from "./state.ts";
export { liveTrace } from "./trace-run.ts";
export { withWarnings } from "./warnings.ts";
