/**
 * Checks the logs that a service already writes, with one instance of the model for each key.
 *
 * With one model for all keys, a rejection would backtrack through the orders of unrelated events, and only the first
 * failure could be reported. A key's events form a partial order, because even one process logs out of order.
 * Invariants and deadlines are checked inside the search, or the service would be blamed for an order that the search
 * chose. Lost lines are a budget of the whole log: an allowance for each key would accept every order that is shipped
 * unpaid.
 */

export { conformKeys, type KeyedConformance, movesBefore } from "./conform-keys.ts";
export { contentOf, type KeyEvent } from "./key-event.ts";
export type { KeyMove } from "./key-moves.ts";
export type { FailureGroup, UncheckedReason } from "./key-results.ts";
export { defaultStepsPerKey } from "./key-verdict.ts";
export type { LineCount } from "./keyed-log.ts";
export type { LogFile } from "./log-lines.ts";
