/** The option `operations` of `explore`: compares the outcomes of concurrent and retried operations with serial ones. */

export type * from "./outcome.ts";
export { orderText, raceSummary } from "./race-text.ts";
export { type FinishedCase, type OperationSuite, operationSuiteOf } from "./suite.ts";
