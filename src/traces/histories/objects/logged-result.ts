/**
 * Interprets the logged result of an operation. A result is accepted only if its meaning is clear: it has the shape
 * that the operation returns, it is a reply that wraps such a value, or it reports success or refusal in common words.
 */
import { shellQuote } from "../../../base/options/index.ts";
import { showType, type Type, type TypedOperation } from "../../../language/ir/index.ts";
import { type Datum, type Fields, formatDatum, integerOf, isFields, isList, sameDatum } from "../datum.ts";
import type { InvalidOperation, Operation, Problem } from "../operation.ts";
import {
  isAnswer,
  isMetadata,
  isPresenceFlag,
  isSuccessFlag,
  isValueField,
  meansAbsence,
  meansFailure,
  meansRefusal,
  meansSuccess,
} from "../result-words.ts";
import type { Conventions } from "../sequential-object.ts";
import { hasShape, type WrittenValues } from "./written-values.ts";

export interface ResultContext extends Conventions {
  readonly open: ReadonlySet<Type>;
  readonly written: WrittenValues;
  /** The result of `namesReportingSuccess`. */
  readonly reportingSuccess: ReadonlySet<string>;
  /** The result of `namesReportingMisses`. */
  readonly reportingMisses: ReadonlySet<string>;
  /** Collects the fields of results that are not checked, other than those that the user asked to ignore. */
  readonly uncheckedFields: Set<string>;
  /** Collects `SequentialObject.unclearResults`, by name. */
  readonly unclearResults: Map<string, InvalidOperation>;
}

/** `answer` is undefined if the operation returns nothing or the log has no result. */
export type ResultMeaning = { readonly answer?: Datum } | Problem;

/** The parts of a result that is a record. */
interface Reply {
  /** The result's `kind`, `type` or `status` field. */
  readonly tag?: string;
  /** The values of the boolean fields that report success. */
  readonly flags: readonly boolean[];
  /** The boolean fields that say whether there was a value. */
  readonly presence: readonly (readonly [name: string, value: boolean])[];
  readonly isAbsent: boolean;
  /** The remaining fields. */
  readonly payload: readonly (readonly [name: string, value: Datum])[];
}

const tagNameOf = (record: Fields, ignoredFields: readonly string[] = []): string | undefined =>
  ["kind", "type", "status"].find((name) => typeof record[name] === "string" && !ignoredFields.includes(name));

function replyOf(record: Fields, { ignoredFields = [], uncheckedFields }: ResultContext): Reply {
  const tagName = tagNameOf(record, ignoredFields);
  const tag = tagName === undefined ? undefined : String(record[tagName]);
  const flags: boolean[] = [];
  const payload: [string, Datum][] = [];
  const presence: [string, boolean][] = [];
  for (const [name, value] of Object.entries(record)) {
    if (name === tagName || ignoredFields.includes(name)) continue;
    if (isMetadata(name)) uncheckedFields.add(name);
    else if (typeof value === "boolean" && (isSuccessFlag(name) || name === tag) && !isValueField(name))
      flags.push(value);
    else if (typeof value === "boolean" && isPresenceFlag(name)) presence.push([name, value]);
    else if (value !== null || isValueField(name)) payload.push([name, value]);
  }
  const isAbsent = meansAbsence(tag ?? "") || presence.some(([, value]) => !value);
  return { tag, flags, presence, isAbsent, payload };
}

/** The whole result, or the field that `--result-field` names. */
export function resultOf({ result, taggedResult }: Operation, { resultField }: Conventions): Datum | undefined {
  const whole = taggedResult ?? result;
  return resultField !== undefined && isFields(whole) && Object.hasOwn(whole, resultField) ? whole[resultField] : whole;
}

/** The result of an `add` or a `delete`, without the record that may wrap it. */
export function reportedValue(logged: Operation, conventions: Conventions): Datum | undefined {
  const whole = resultOf(logged, conventions);
  return isFields(whole) ? (whole.value ?? whole.deleted ?? whole.removed ?? whole.existed ?? logged.result) : whole;
}

/** Whether `--result-field` selects the result from a field other than `value`. */
export const hasNamedResult = (logged: Operation, conventions: Conventions): boolean =>
  conventions.resultField !== "value" &&
  (logged.resultField !== undefined || resultOf(logged, conventions) !== (logged.taggedResult ?? logged.result));

/** Jepsen repeats the argument where an operation has no result. */
export function repeatsArgument({ call }: Operation, result: Datum): boolean {
  return [call.value, call.key].some((argument) => argument !== undefined && sameDatum(argument, result));
}

/**
 * Returns the names of operations that sometimes complete with `true` or a word such as `"OK"`. For them, `null` may be
 * a refusal, as in Redis.
 */
export function namesReportingSuccess(operations: readonly Operation[]): ReadonlySet<string> {
  const reportsSuccess = (logged: Operation): boolean => {
    const { result } = logged;
    return (
      (result === true || (typeof result === "string" && meansSuccess(result))) && !repeatsArgument(logged, result)
    );
  };
  return new Set(operations.filter(reportsSuccess).map(({ call }) => call.name));
}

/** The word that is the result, or its tag. */
function statusOf(logged: Operation, conventions: Conventions): string | undefined {
  const result = resultOf(logged, conventions);
  const status = isFields(result) ? result[tagNameOf(result, conventions.ignoredFields) ?? ""] : result;
  return typeof status === "string" && !repeatsArgument(logged, status) ? status : undefined;
}

/** `empty` and `none` may mean that there is no result. */
const isMiss = (word: string | undefined): boolean =>
  word !== undefined && meansAbsence(word) && !/empty|none/i.test(word);

/** Returns the names of operations that sometimes complete with a word such as `"missing"`. For them, `"OK"` is a hit. */
export const namesReportingMisses = (operations: readonly Operation[], conventions: Conventions): ReadonlySet<string> =>
  new Set(operations.filter((logged) => isMiss(statusOf(logged, conventions))).map(({ call }) => call.name));

/** `isAttempt` is true for a conditional update that returns whether it succeeded. */
export function meaningOfResult(
  logged: Operation,
  operation: TypedOperation,
  isAttempt: boolean,
  context: ResultContext,
): ResultMeaning {
  const { name } = logged.call;
  const type = operation.result?.type;
  if (context.ignoredResults?.includes(name)) return isAttempt ? { answer: true } : {};
  const result = resultOf(logged, context);
  if (result === undefined) return isAttempt ? { answer: true } : {};
  const whole = logged.taggedResult ?? logged.result;
  if (whole !== result && isFields(whole))
    for (const field of Object.keys(whole))
      if (field !== context.resultField && !context.ignoredFields?.includes(field)) context.uncheckedFields.add(field);
  const unclear = (what: string, hint: string): Problem => ({
    problem: `\`${name}\` completes with ${formatDatum(result)}, ${what}`,
    hint: isFields(result)
      ? `\`--result-field NAME\` selects one field, \`--ignore-field NAME\` drops one, and ${hint}`
      : hint,
    isInResult: true,
  });
  if (!type) {
    const hint = `\`--ignore-result ${name}\` treats every result as success. Log an operation that did not take effect as \`fail\``;
    if (!isAcknowledgement(logged, result, context)) return unclear("but it returns nothing", hint);
    if (reportsOnlySuccess(logged, result, context)) return {};
    const status = statusOf(logged, context) ?? "";
    if (!isSuccess(status, name) && integerInText(status) === undefined)
      return unclear("which is an unknown status", hint);
    if (!context.unclearResults.has(name))
      context.unclearResults.set(name, {
        operation: logged,
        ...unclear("which is only taken for success", hint),
        accept: `--ignore-result ${shellQuote(name)}`,
      });
    return {};
  }
  if (isAttempt) {
    const answer = successOf(logged, result, context);
    if (answer !== undefined) return { answer };
    return unclear(
      "which does not say whether it succeeded",
      `\`--ignore-result ${name}\` treats every result as success`,
    );
  }
  const uncheckedFields = new Set<string>();
  const answer = returnedValue(logged, result, type, isFields(result) ? { ...context, uncheckedFields } : context);
  for (const field of uncheckedFields) context.uncheckedFields.add(field);
  if (answer !== undefined) return { answer };
  const status = (isFields(result) && statusOf(logged, context)) || "";
  if (!meansFailure(status) && !isAnswer(status, name))
    return unclear("which is an unknown status", "an operation that did not take effect must be logged as `fail`");
  if (isOpen(type, context))
    return unclear(
      "which does not resemble the values that were written",
      "`--initial VALUE` sets the initial value, and `--object` chooses another object",
    );
  const nil = result === null ? "`--ignore-nil-reads` ignores such reads, and " : "";
  return unclear(`but it returns ${showType(type)}`, `${nil}\`--object\` chooses another object`);
}

function isAcknowledgement(logged: Operation, result: Datum, context: ResultContext): boolean {
  if (result === null || result === true || repeatsArgument(logged, result)) return true;
  // In a Jepsen completion, a different value replaces the argument. In any format, a value that was written could be
  // the previous value.
  if (typeof result === "string")
    return meansSuccess(result) || !(logged.isJepsen || meansFailure(result) || context.written.has(result));
  if (!isFields(result)) return false;
  const { tag = "", flags, payload } = replyOf(result, context);
  return (
    !meansFailure(tag) &&
    !flags.includes(false) &&
    payload.every(([, value]) => value === null || repeatsArgument(logged, value))
  );
}

const isSuccess = (word: string, operation: string): boolean => word === "" || word === operation || meansSuccess(word);

/** Whether an acknowledgement certainly says no more than that the operation took effect. */
function reportsOnlySuccess(logged: Operation, result: Datum, context: ResultContext): boolean {
  const { name } = logged.call;
  if (result === true || repeatsArgument(logged, result)) return true;
  if (result === null) return !context.reportingSuccess.has(name);
  if (!isFields(result)) return isSuccess(String(result), name);
  const { tag = "", presence, payload } = replyOf(result, context);
  const isEcho = ([field, value]: Reply["payload"][number]) =>
    value === null || /^(key|val|value|item|element)$/i.test(field);
  return isSuccess(tag, name) && presence.length === 0 && payload.every(isEcho);
}

/** Database drivers return a `bigint` column as a string of digits. */
const integerInText = (value: Datum): Datum | undefined =>
  typeof value === "string" && /^-?\d{1,40}$/.test(value) ? integerOf(BigInt(value)) : undefined;

/**
 * Returns the value in a result that has the form of an acknowledgement: 2 for `"2"`, or whether the key was there for
 * `{"found": false}` and `"missing"`.
 */
export function valueInAcknowledgement(logged: Operation, context: ResultContext): Datum | undefined {
  const result = resultOf(logged, context);
  if (result === undefined || repeatsArgument(logged, result) || !isAcknowledgement(logged, result, context))
    return undefined;
  const status = statusOf(logged, context);
  if (isMiss(status)) return false;
  // `exists` may describe the state afterwards.
  const value = isFields(result)
    ? replyOf(result, context).presence.find(([name]) => /found|existed/i.test(name))?.[1]
    : integerInText(result);
  const isHit = context.reportingMisses.has(logged.call.name) && meansSuccess(status ?? "");
  return value ?? (isHit || undefined);
}

function successOf(logged: Operation, result: Datum, context: ResultContext): boolean | undefined {
  if (typeof result === "boolean") return result;
  if (result === null) return context.reportingSuccess.has(logged.call.name) ? undefined : true;
  if (repeatsArgument(logged, result)) return true;
  if (typeof result === "string") return meansSuccess(result) ? true : meansRefusal(result) ? false : undefined;
  if (!isFields(result)) return undefined;
  const { tag = "", flags, isAbsent, payload } = replyOf(result, context);
  const isFlag = ([name, value]: Reply["payload"][number]) => typeof value === "boolean" && isValueField(name);
  const votes = [...flags, ...payload.filter(isFlag).map(([, value]) => value === true)];
  if (meansRefusal(tag) || isAbsent) votes.push(false);
  else if (!isAnswer(tag, logged.call.name)) return undefined;
  else if (votes.length === 0 && (meansSuccess(tag) || Object.keys(result).length === 0)) votes.push(true);
  const [vote] = votes;
  if (votes.some((other) => other !== vote)) return undefined;
  // A refusal may include the current value, but extra data in a success could contradict it.
  const others = payload.filter((field) => !isFlag(field));
  if (others.some(([name]) => meansFailure(name))) return undefined;
  if (vote === false) for (const [name] of others) context.uncheckedFields.add(name);
  return vote && others.some(([, value]) => !repeatsArgument(logged, value)) ? undefined : vote;
}

const isOpen = (type: Type, { open }: ResultContext): boolean => open.has(type.kind === "option" ? type.item : type);

/** Languages such as Go return a zero value along with "not found". */
const isZeroValue = (value: Datum): boolean =>
  isList(value) ? value.length === 0 : isFields(value) ? Object.values(value).every(isZeroValue) : !value;

function ignorePayloadOfMiss(logged: Operation, payload: Reply["payload"], context: ResultContext): void {
  const { name } = logged.call;
  for (const [field, value] of payload) {
    context.uncheckedFields.add(field);
    if (!isValueField(field) || isZeroValue(value) || context.unclearResults.has(name)) continue;
    context.unclearResults.set(name, {
      operation: logged,
      problem: `\`${name}\` reports that it found nothing, so its \`${field}\` of ${formatDatum(value)} is not checked`,
      hint: `log no \`${field}\` in that case; \`--result-field ${field}\` reads only this field`,
      accept: `--ignore-field ${shellQuote(field)}`,
      isInResult: true,
    });
  }
}

function returnedValue(logged: Operation, result: Datum, type: Type, context: ResultContext): Datum | undefined {
  const { open, written } = context;
  const fits = (value: Datum): boolean => {
    if (!isOpen(type, context)) return hasShape(type, value, open);
    if (value === null) return true;
    if (isList(value) || isFields(value)) return written.hasShapeOf(value);
    const isStatus = typeof value === "string" && (meansFailure(value) || meansAbsence(value)) && !written.has(value);
    return !isStatus && !written.hasOnlyInAnotherType(value);
  };
  const isVariant = (type.kind === "option" ? type.item : type).kind === "variant";
  const isTagged = result === logged.taggedResult;
  if ((!isTagged || isVariant || isOpen(type, context)) && fits(result)) return result;
  if (!isFields(result)) return type.kind === "int" ? integerInText(result) : undefined;

  const { tag = "", flags, isAbsent, payload } = replyOf(result, context);
  if (type.kind === "bool" && payload.length === 0 && isAnswer(tag, logged.call.name)) {
    const [only, another] = Object.values(result).filter((value) => typeof value === "boolean");
    if (another === undefined) return only;
  }
  if (isAbsent) ignorePayloadOfMiss(logged, payload, context);
  if (isAbsent) return fits(null) ? null : undefined;
  if (flags.includes(false) || !isAnswer(tag, logged.call.name) || payload.some(([name]) => meansFailure(name)))
    return undefined;
  const [field, another] = payload;
  if (field && !another && (isTagged || isValueField(field[0])) && fits(field[1])) return field[1];
  // Fall back to the result without its `kind`: the only other field, or a record.
  if (!isTagged || logged.result === undefined || !fits(logged.result)) return undefined;
  context.uncheckedFields.clear();
  return logged.result;
}
