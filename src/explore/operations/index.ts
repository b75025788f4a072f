/**
 * The option `operations` of `explore`: compares the outcomes of concurrent and retried operations with serial ones.
 *
 * A serial order, a pair and a retry are each an ordinary search, so traces, replays, faults and limits need no second
 * implementation. A missing serial outcome can cause a false alarm, but never a pass. Bodies are not compared by
 * default, since a correct request may return a count that no serial order has.
 */

export type * from "./outcome.ts";
export { orderText, raceSummary } from "./race-text.ts";
export { type FinishedCase, type OperationSuite, operationSuiteOf } from "./suite.ts";
