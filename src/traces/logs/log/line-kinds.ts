/** The kinds of line in a log and the shapes of their fields, as `docs/reference/formats.md` defines them. */
import type { Json } from "../../../base/log/index.ts";
import { isBigInteger, isObject, loggerTimeFields, parseTimestamp } from "../../input/index.ts";

type Shape = (value: Json | undefined) => boolean;

const isString: Shape = (value) => typeof value === "string";
const isCount: Shape = (value) => typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
const isEventNumber: Shape = (value) => isCount(value) && value !== 0;
const isBoolean: Shape = (value) => typeof value === "boolean";
const isAnything: Shape = () => true;
const orAbsent = (shape: Shape, value: Json | undefined): boolean =>
  value === undefined || value === null || shape(value);
const arrayOf =
  (shape: Shape): Shape =>
  (value) =>
    Array.isArray(value) && value.every(shape);
const oneOf =
  (...words: readonly string[]): Shape =>
  (value) =>
    typeof value === "string" && words.includes(value);
const isInterval: Shape = (value) =>
  Array.isArray(value) && value.length === 2 && value.every((end) => parseTimestamp(end) !== undefined);
export const isMessage: Shape = (value) =>
  isObject(value) &&
  isString(value.message) &&
  isString(value.from) &&
  isString(value.to) &&
  isObject(value.fields ?? {});
const isMessageList = arrayOf(isMessage);
const isClock: Shape = (value) => isObject(value) && Object.values(value).every(isCount);
export const isMessages: Shape = (value) =>
  isObject(value) &&
  orAbsent(isMessage, value.received) &&
  [value.sent, value.held, value.finished, value.released].every((list) => orAbsent(isMessageList, list));
export const isFault = oneOf("crash", "restart", "pause", "resume", "loss", "duplication", "partition", "heal");
export const isOperationType = oneOf("invoke", "ok", "fail", "info");
const isNames = arrayOf(isString);
/** The fields of the header's `logged`. */
export const loggedFields: readonly string[] = ["variables", "args", "msg", "pre", "faults", "steps"];
const isLoggedFaults: Shape = (value) => isBoolean(value) || arrayOf(isFault)(value);
const orPerNode = (shape: Shape, value: Json | undefined): boolean =>
  shape(value) || (isObject(value) && Object.values(value).every(shape));
const isLogged: Shape = (value) =>
  isObject(value) &&
  orPerNode(isNames, value.variables) &&
  ["args", "msg", "pre"].every((name) => isBoolean(value[name])) &&
  orPerNode(isLoggedFaults, value.faults) &&
  orAbsent(isBoolean, value.steps);

export interface Field {
  readonly shape: Shape;
  /** The expected value, as the end of the sentence "`name` must be …". */
  readonly words: string;
  readonly optional: boolean;
}

export type Fields = ReadonlyMap<string, Field> & { readonly required: readonly string[] };
export type Kind = "trace" | "action" | "fault" | "gap" | "operation" | "end";

const required = (shape: Shape, words: string): Field => ({ shape, words, optional: false });
const optional = (shape: Shape, words: string): Field => ({ shape, words, optional: true });
const fields = (byName: Readonly<Record<string, Field>>): Fields =>
  Object.assign(new Map(Object.entries(byName)), {
    required: Object.keys(byName).filter((key) => !byName[key]?.optional),
  });
const name = required(isString, "a name");
const interval = optional(isInterval, "[from, to], with numbers or ISO 8601 times");

/** Each kind is named after the field that only it has. */
export const kinds: Readonly<Record<Kind, Fields>> = {
  trace: fields({
    trace: required(oneOf("lockstep/1", "lockstep/2", "lockstep/3"), '"lockstep/1", "lockstep/2" or "lockstep/3"'),
    model: name,
    constants: required(isObject, "an object"),
    grow: optional(isNames, "a list of parameters"),
    nodes: required(isNames, "a list of names"),
    byzantine: optional(isNames, "a list of names"),
    logged: required(
      isLogged,
      "{variables: […], args, msg, pre: true or false, faults: true, false or a list of faults}",
    ),
    order: required(arrayOf(oneOf("vc", "ts", "lines")), 'a list of "vc", "ts", "lines"'),
    requests: optional(
      (value) => isObject(value) && Object.values(value).every(isNames),
      "a list of names for each node",
    ),
    sequences: optional(arrayOf(isNames), "a list of lists of action names"),
    watched: optional(isNames, "a list of names"),
    source: optional(isString, "a string"),
  }),
  action: fields({
    action: optional(
      (value) => isString(value) || isNames(value),
      "a name, a list of names, or null if the action is unknown",
    ),
    node: name,
    i: required(isEventNumber, "a positive integer"),
    input: optional(isString, "a name"),
    args: optional(isObject, "an object"),
    set: optional(isObject, "an object"),
    pre: optional(isObject, "an object"),
    msg: optional(isMessages, "{received, sent} with messages {message, from, to, fields}"),
    continues: optional(isBoolean, "true or false"),
    vc: optional(isClock, "an object that maps nodes to numbers"),
    ts: interval,
  }),
  fault: fields({
    fault: required(isFault, "one of crash, restart, pause, resume, loss, duplication, partition, heal"),
    node: optional(isString, "a name"),
    i: optional(isCount, "a non-negative integer"),
    start: optional(isAnything, ""),
    set: optional(isObject, "an object"),
    msg: optional(isObject, "a message, or {sent}"),
    continues: optional(isBoolean, "true or false"),
    side: optional(isNames, "a list of nodes"),
    other: optional(isNames, "a list of nodes"),
  }),
  gap: fields({
    gap: name,
    from: required(isEventNumber, "a positive integer"),
    to: optional(isEventNumber, "a positive integer"),
  }),
  operation: fields({
    operation: required(isOperationType, "invoke, ok, fail or info"),
    client: name,
    id: required((value) => isCount(value) || isBigInteger(value), "a number"),
    call: optional(isAnything, ""),
    result: optional(isAnything, ""),
    ts: interval,
  }),
  end: fields({ end: required(isClock, "an object that maps nodes to numbers") }),
};

/** The fields of the objects inside `msg`. */
export const messagesFields = fields({
  received: optional(isMessage, "a message"),
  sent: optional(isMessageList, "a list of messages"),
  held: optional(isMessageList, "a list of messages"),
  finished: optional(isMessageList, "a list of messages"),
  released: optional(isMessageList, "a list of messages"),
});
export const messageFields = fields({ message: name, from: name, to: name, fields: optional(isObject, "an object") });

/** The fields that pino, winston, zap, slog, structlog and similar loggers add to a record. */
export const loggerFields: ReadonlySet<string> = new Set([
  ...loggerTimeFields,
  ...["level", "severity", "log_level", "levelname", "msg", "message", "event"],
  ...["pid", "hostname", "name", "v", "logger", "caller", "source", "service", "label", "stacktrace"],
]);

/**
 * Whether a field name shared with the log format holds a logger's value instead, such as a string in `msg` or a single
 * time in `ts`.
 */
export function isLoggersValue(key: string, value: Json): boolean {
  if (key === "msg") return typeof value === "string";
  if (key === "ts") return typeof value === "string" || parseTimestamp(value) !== undefined;
  return key === "source" && isObject(value);
}
