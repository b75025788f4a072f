/** Recognizes the fields of a record that its format does not have, but that may stand in for an argument or a result. */

import { shellQuote } from "../../base/options/index.ts";
import { canonical, type Datum, isFields, wordOf } from "./datum.ts";
import type { Doubt } from "./operation.ts";
import {
  isAnswer,
  isMetadata,
  isPresenceFlag,
  isSuccessFlag,
  isValueField,
  meansAbsence,
  meansFailure,
  meansRefusal,
} from "./result-words.ts";

/**
 * Jepsen tests add custom fields. Those listed here are treated as arguments, so an operation that does not use one is
 * rejected.
 */
export const argumentLike: ReadonlySet<string> = new Set(
  `k keys path register reg object obj resource name variable var cell slot address table row column document doc account bucket
  shard partition namespace topic queue lock counter set by delta amount step expected from to old new v val values item element
  arg args ttl`.split(/\s+/),
);

const resemblesArgument = (field: string): boolean =>
  argumentLike.has(field.toLowerCase()) || /^(key|value|input|arguments?|params?|parameters)$/i.test(field);

const resemblesResult = (field: string): boolean =>
  isValueField(field) ||
  isSuccessFlag(field) ||
  isPresenceFlag(field) ||
  /^(results|res|out|output|outcome|ret|return|returned|response|reply|answer|err|error|failed)$/i.test(field);

/** Whether a field describes the line or the timing of the request. */
const isBookkeeping = (field: string): boolean =>
  isMetadata(field) ||
  /^(msg|message|level|severity|pid|hostname|metadata|@timestamp)$|^(latency|duration|elapsed|took)/i.test(field);

/** What the name of a field suggests. */
export interface FieldRole {
  readonly isArgument: boolean;
  readonly isResult: boolean;
  readonly isStatus: boolean;
  readonly isBookkeeping: boolean;
}

export const roleOf = (field: string): FieldRole => ({
  isArgument: resemblesArgument(field),
  isResult: resemblesResult(field),
  isStatus: /^(status|state|reason|(status_?)?code)$/i.test(field),
  isBookkeeping: isBookkeeping(field),
});

/**
 * Whether a status, or a flag that is set, may say that the operation did not run to its end, so that its result is void.
 * A success, a miss or a refusal does not count, because it only repeats the result.
 */
export function voidsResult(field: string, value: Datum | undefined, { isStatus }: FieldRole): boolean {
  if (value === true)
    return /^(abort(ed)?|roll(ed)?.?back|cancell?ed|timed?.?out|fail(ed|ure)?|error|unknown)\??$/i.test(field);
  if (!isStatus) return false;
  const word = typeof value === "string" ? wordOf(value) : canonical(value ?? null);
  const isKnown = isAnswer(word) || meansAbsence(word) || meansRefusal(word);
  return !isKnown && !/^(0|2\d\d .*|40[49]|412|completed?|finished|created)$/i.test(word);
}

/** Whether a status is a refusal, although the result is a plain success, such as `true` or `{}`. */
export const contradictsResult = (value: Datum | undefined, result: Datum | undefined, role: FieldRole): boolean =>
  role.isStatus &&
  typeof value === "string" &&
  meansRefusal(value) &&
  (isFields(result) ? Object.values(result) : [result]).every((part) => part === true || part === "ok");

/** Of the fields that are not checked, only `status` is sure to be a status. */
export const isUnknownStatus = (field: string, value: Datum | undefined): boolean =>
  /^status$/i.test(field) &&
  typeof value === "string" &&
  !meansFailure(value) &&
  voidsResult(field, value, roleOf(field));

export const strayFieldDoubt = (field: string, line: number): Doubt => ({
  line,
  problem: `the field \`${field}\` is not checked, although it may be an argument or a result`,
  hint: `log an argument with the others; \`--result-field ${field}\` reads a missing result from this field, and \`--ignore-field ${field}\` drops it`,
  accept: `--ignore-field ${shellQuote(field)}`,
});
