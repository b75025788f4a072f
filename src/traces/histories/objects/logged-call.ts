/** Resolves a logged operation to an operation of the object, with its arguments and result. */
import { eachStatement, type TypedObject, type TypedOperation } from "../../../language/ir/index.ts";
import { canonical, type Datum, formatDatum, isInteger, isList, sameDatum, wordOf } from "../datum.ts";
import type { Operation, Problem } from "../operation.ts";
import { argumentsOf, hasRole } from "./logged-arguments.ts";
import {
  hasNamedResult,
  meaningOfResult,
  type ResultContext,
  repeatsArgument,
  reportedValue,
  valueInAcknowledgement,
} from "./logged-result.ts";

export interface LoggedCall {
  readonly operation: TypedOperation;
  readonly given: readonly Datum[];
  /** Undefined if the operation has no result or did not complete. */
  readonly answer?: Datum;
  readonly isCompleted: boolean;
  /** `cas 1 7 → false` */
  readonly text: string;
}

/** Alternative names to try if the object has no operation with the logged name. */
const synonyms = new Map([
  ["read", "get"],
  ["get", "read"],
  ["write", "put"],
  ["put", "write"],
  ["compare-and-set", "cas"],
  ["compare-and-swap", "cas"],
  ["increment", "add"],
  ["lock", "acquire"],
  ["unlock", "release"],
]);

/** Operations that return a result in some systems only. Maps "name resultType" to the variant that returns it. */
const resultVariants = new Map([
  ["add number", "addAndGet"],
  ["delete boolean", "remove"],
]);

/** Returns the name in `names` that a logged operation name refers to. */
export const nameFor = (word: string, names: readonly string[]): string | undefined =>
  names.includes(word) ? word : names.find((name) => name === synonyms.get(word));

/** Formats a value in full and unambiguously. */
export function fullText(value: Datum): string {
  if (isList(value)) return `[${value.map(fullText).join(" ")}]`;
  const isWord =
    typeof value === "string" && /^[\w.:-]+$/.test(value) && !/^(null|true|false|NaN|-?Infinity|-?\d.*)$/.test(value);
  return isWord ? value : canonical(value);
}

export function isReadOnly({ body, result }: TypedOperation): boolean {
  let changes = false;
  eachStatement(body, (statement) => {
    changes ||= statement.kind === "assign" && statement.place.root.variable !== result;
  });
  return !changes;
}

export interface CallContext extends ResultContext {
  readonly object: TypedObject;
  /** Whether `key` is an argument rather than the name of one of many objects. */
  readonly takesKey: boolean;
  /** Whether `add` returns the new total. True if any `add` returns a number other than its argument. */
  readonly addsReturnSums: boolean;
}

/** A resolved call, with the reason if the resolution is only a guess. */
export interface ResolvedCall {
  readonly call: LoggedCall;
  /** A key that is equal for equal calls. */
  readonly identity: string;
  readonly ambiguity?: Problem;
  readonly takesValueAsClient: boolean;
}

/** The operation of the object that has this name, or a synonym of it. */
export function operationNamed(word: string, { operations }: TypedObject): TypedOperation | undefined {
  return operations.find(({ name }) => name === word) ?? operations.find(({ name }) => name === synonyms.get(word));
}

/**
 * If the log has a result for an operation that returns none, finds the variant of the operation that does. `answer` is
 * set if the result only implies it.
 */
function variantWithResult(
  logged: Operation,
  plain: TypedOperation,
  context: CallContext,
): { readonly operation: TypedOperation; readonly answer?: Datum } | undefined {
  if (plain.result || context.ignoredResults?.includes(logged.call.name)) return undefined;
  const answer = valueInAcknowledgement(logged, context);
  const result = answer ?? reportedValue(logged, context);
  const name = resultVariants.get(`${plain.name} ${isInteger(result) ? "number" : typeof result}`);
  if (name === undefined) return undefined;
  const mayBeEcho = logged.isJepsen && !context.addsReturnSums && !hasNamedResult(logged, context);
  if (mayBeEcho && repeatsArgument(logged, result ?? null)) return undefined;
  const operation = context.object.operations.find((one) => one.name === name);
  // The `remove` of another object may return something else.
  const fits = answer === undefined || operation?.result?.type.kind === (isInteger(answer) ? "int" : "bool");
  return operation && fits ? { operation, answer } : undefined;
}

export function loggedCall(logged: Operation, context: CallContext): ResolvedCall | Problem {
  const { call, result } = logged;
  const { object, takesKey, ignoredFields = [] } = context;
  const plain = operationNamed(call.name, object);
  if (!plain) {
    const names = object.operations.map(({ name }) => name);
    return { problem: `${object.name} has no operation \`${call.name}\`; its operations are ${names.join(", ")}` };
  }
  const other = variantWithResult(logged, plain, context);
  const operation = other?.operation ?? plain;

  const { values: boundArguments, unused, takesValueAsClient } = argumentsOf(call, operation, takesKey, ignoredFields);
  const isComplete = !boundArguments.includes(undefined);
  const given = isComplete
    ? boundArguments
    : operation.parameters.map((parameter, at) =>
        boundArguments[at] === undefined && hasRole("Client", parameter) ? logged.client : boundArguments[at],
      );
  const lacking = operation.parameters[given.indexOf(undefined)];
  if (lacking) return { problem: `the operation \`${call.name}\` has no value for \`${lacking.name}\`` };
  const callText = [call.name, ...boundArguments.filter((value) => value !== undefined).map(fullText)].join(" ");
  const isCompleted = logged.outcome === "ok";
  const type = isCompleted ? operation.result?.type : undefined;
  // For an update that may fail, such as `cas`, logs often record only failure.
  const isAttempt = type?.kind === "bool" && !isReadOnly(operation);
  const implied = other?.answer;
  const meaning =
    isCompleted && implied === undefined ? meaningOfResult(logged, operation, isAttempt, context) : { answer: implied };
  const isUnclear = "problem" in meaning;
  const answer = isUnclear ? type && (isAttempt ? result !== false : result) : meaning.answer;
  if (type && answer === undefined && !context.ignoredResults?.includes(call.name))
    return isUnclear ? meaning : { problem: `the operation \`${call.name}\` has no result`, isInResult: true };
  const resultText = answer === undefined || (isAttempt && answer && !other) ? "" : ` → ${fullText(answer)}`;
  const identity = `${isCompleted} ${callText}${resultText}${isComplete ? "" : ` by ${logged.client}`}`;
  const text =
    isList(answer) && boundArguments.length === 1 && fillsIn(answer, boundArguments[0])
      ? `${call.name}${resultText}`
      : callText + resultText;
  return {
    call: { operation, given: given as Datum[], answer, isCompleted, text },
    identity,
    ambiguity: unusedArgument(logged, unused) ?? (isUnclear ? meaning : undefined),
    takesValueAsClient: takesValueAsClient && wordOf(formatDatum(call.value ?? null)) !== logged.client,
  };
}

function unusedArgument({ call, outcome, result, isJepsen }: Operation, name: string | undefined): Problem | undefined {
  if (name === undefined || outcome === "fail") return undefined;
  // Knossos copies the result of a read into its invocation.
  const isCopy = isJepsen && name === "value" && (call.name === "read" || call.name === "dequeue");
  if (isCopy && (outcome === "pending" || sameDatum(call.value ?? null, result ?? null))) return undefined;
  const keyed = name === "value" && isList(call.value) ? "`--keyed` reads values as [key value], " : "";
  return {
    problem: `\`${call.name}\` does not take the argument \`${name}\``,
    hint: `${keyed}\`--key-field ${name}\` uses it as the key, \`--ignore-field ${name}\` drops it, and \`--object\` chooses another object`,
  };
}

/** Whether a result repeats the argument with values in place of `null`, in which case showing the result is enough. */
function fillsIn(answer: Datum | undefined, question: Datum | undefined): boolean {
  if (!isList(answer) || !isList(question)) return question === null || answer === question;
  return answer.length === question.length && answer.every((item, at) => fillsIn(item, question[at]));
}
