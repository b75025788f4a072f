/** Checks the logs that a service already writes, with one instance of the model for each key. */

export { conformKeys, type KeyedConformance, movesBefore } from "./conform-keys.ts";
export { contentOf, type KeyEvent } from "./key-event.ts";
export type { KeyMove } from "./key-moves.ts";
export type { FailureGroup, UncheckedReason } from "./key-results.ts";
export { defaultStepsPerKey } from "./key-verdict.ts";
export type { LineCount } from "./keyed-log.ts";
export type { LogFile } from "./log-lines.ts";
