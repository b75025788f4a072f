/** Which operation of an object a line of a log means, with which arguments and which answer. */
import { type Local, showType, type TypedObject, type TypedOperation } from "../../ir/index.ts";
import { canonical, type Datum, isList } from "../histories/datum.ts";
import type { Call, Operation } from "../histories/operation.ts";
import { eachStatement } from "../traces/model/reads.ts";

export interface LoggedCall {
  readonly operation: TypedOperation;
  readonly given: readonly Datum[];
  /** Absent where it has no result, or was not answered. */
  readonly answer?: Datum;
  readonly isAnswered: boolean;
  /** `cas 1 7 → false` */
  readonly text: string;
  /** The same for calls that are the same in all of this. */
  readonly identity: string;
}

/** What the words of logs may be called in an object that does not have them. */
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

/** Operations that some systems answer and others do not: what they are called with an answer of this type. */
const answering = new Map([
  ["add number", "addAndGet"],
  ["delete boolean", "remove"],
]);

/** The name among `names` that a word of a log stands for. */
export const nameFor = (word: string, names: readonly string[]): string | undefined =>
  names.includes(word) ? word : names.find((name) => name === synonyms.get(word));

/** A value whole, and unlike every other one. */
export function wholeText(value: Datum): string {
  if (isList(value)) return `[${value.map(wholeText).join(" ")}]`;
  const isWord = typeof value === "string" && /^[\w.:-]+$/.test(value) && !/^(null|true|false|-?\d.*)$/.test(value);
  return isWord ? value : canonical(value);
}

export function onlyLooks({ body, result }: TypedOperation): boolean {
  let changes = false;
  eachStatement(body, (statement) => {
    changes ||= statement.kind === "assign" && statement.place.root.variable !== result;
  });
  return !changes;
}

/** `takesKey`: a `key` is an argument, and not the name of one of many objects. A text says what is wrong. */
export function loggedCall(
  logged: Operation,
  { name: title, operations }: TypedObject,
  takesKey: boolean,
): LoggedCall | string {
  const { call, result } = logged;
  const names = operations.map(({ name }) => name);
  const plain = operations[names.indexOf(nameFor(call.name, names) ?? "")];
  if (!plain) return `${title} has no operation \`${call.name}\`, only ${names.join(", ")}`;
  const other = plain.result || logged.isEchoed ? undefined : answering.get(`${plain.name} ${typeof result}`);
  const operation = operations.find(({ name }) => name === other) ?? plain;

  const said = argumentsOf(plain.name === "add" ? { ...call, value: call.value ?? 1 } : call, operation, takesKey);
  const given = operation.parameters.map((parameter, at) =>
    said[at] === undefined && isCalled("Client", parameter) ? logged.client : said[at],
  );
  const lacking = operation.parameters[given.indexOf(undefined)];
  if (lacking) return `the operation \`${call.name}\` has no value for \`${lacking.name}\``;
  const asked = [call.name, ...said.filter((value) => value !== undefined).map(wholeText)].join(" ");
  const isAnswered = logged.outcome === "ok";
  const type = isAnswered ? operation.result?.type : undefined;
  // Of an attempt, logs say that it failed, or nothing.
  const isAttempt = type?.kind === "bool" && !onlyLooks(operation);
  const answer = type && (isAttempt ? result !== false : result);
  if (type && answer === undefined) return `the operation \`${call.name}\` has no result`;
  const told = answer === undefined || (isAttempt && answer && !other) ? "" : ` → ${wholeText(answer)}`;
  const identity = `${isAnswered} ${asked}${told}${said.includes(undefined) ? ` by ${logged.client}` : ""}`;
  const text = isList(answer) && said.length === 1 && fillsIn(answer, said[0]) ? `${call.name}${told}` : asked + told;
  return { operation, given: given as Datum[], answer, isAnswered, text, identity };
}

/** Whether an answer repeats the question, with values in place of `null`: then it says all. */
function fillsIn(answer: Datum | undefined, question: Datum | undefined): boolean {
  if (!isList(answer) || !isList(question)) return question === null || answer === question;
  return answer.length === question.length && answer.every((item, at) => fillsIn(item, question[at]));
}

/** By its own name or that of its type. */
export const isCalled = (word: "Key" | "Client", { name, type }: Local): boolean =>
  name === word.toLowerCase() || showType(type) === word;

/** By name; the other parameters get `key`, `expected` and `value` in this order, or the items of a `value` that lists them all. */
function argumentsOf(
  { key, expected, value, more }: Call,
  { parameters }: TypedOperation,
  takesKey: boolean,
): readonly (Datum | undefined)[] {
  const usual = { key: takesKey ? key : undefined, expected, value };
  const fields: Readonly<Record<string, Datum | undefined>> = more ? { ...more, ...usual } : usual;
  const isNamed = ({ name }: Local) => Object.hasOwn(fields, name) && fields[name] !== undefined;
  const spare = Object.entries(usual).flatMap(([name, one]) =>
    one === undefined || parameters.some((parameter) => parameter.name === name) ? [] : [one],
  );
  const unnamed = parameters.filter((parameter) => !isNamed(parameter));
  const wanted =
    spare.length >= unnamed.length ? unnamed : unnamed.filter((parameter) => !isCalled("Client", parameter));
  const isListed = wanted.length > 1 && spare.length === 1 && isList(value) && value.length === wanted.length;
  const values = isListed ? value : spare;
  // Counted from the end: `value` is the last argument, whatever else is there or lacks.
  const offset = value === undefined ? 0 : values.length - wanted.length;
  return parameters.map((parameter) =>
    isNamed(parameter)
      ? fields[parameter.name]
      : wanted.includes(parameter)
        ? values[offset + wanted.indexOf(parameter)]
        : undefined,
  );
}
