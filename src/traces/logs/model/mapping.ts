/**
 * Defines and validates the mapping from a log's names to a model's names; unmapped names are the same in both. A
 * mapping is written in TypeScript, and `check types --mapping` generates types so that an unknown action or variable
 * is a compile error. A loaded mapping may not have been type-checked, so it is validated again here.
 */

import { closest, type Diagnostic } from "../../../base/source/index.ts";
import { isRecord, tagOf } from "../../../base/support/index.ts";
import type { Expr, Model } from "../../../language/ir/index.ts";
import { readsBeyondVariables, sequencesProblem, variablesOf, withoutLabels } from "../../matching/index.ts";
import { growProblem } from "../sizes/grow.ts";

/** Marks an event or variable that has no counterpart in the model. The reason is shown with the verdict. */
export interface Ignored {
  readonly ignore: string;
}

/** An event that a mapping's `read` finds in a line. */
export interface LogEvent {
  /** The entity that the event is about. Each key has its own instance of the model (default: one for the whole log). */
  readonly key?: string | number | bigint;
  /**
   * When the line was written: a Unix time in any unit, a date, or an ISO 8601 time. It requires the mapping's `lag`.
   */
  readonly time?: number | string | Date;
  /** The entity's version after the event, which rises by one with each change. It takes precedence over `time`. */
  readonly version?: number | string | bigint;
  /** The name of an action of the model. */
  readonly action: string;
  /**
   * The action's arguments, or the fields of the message that a handler received. An omitted one may have any value.
   */
  readonly args?: Readonly<Record<string, unknown>> | ReadonlyMap<string, unknown>;
  /** The values of variables after the event. */
  readonly set?: Readonly<Record<string, unknown>> | ReadonlyMap<string, unknown>;
  /** For the action of a process, the process that performed it (default: any). */
  readonly node?: string;
  /** For a handler, the process that sent the message (default: any). */
  readonly from?: string;
  /** Identifies the event within its key, so that with `repeats`, a copy is recognised even if its line differs. */
  readonly id?: string | number | bigint;
}

/** Says how a log relates to a model. */
export interface Mapping {
  /**
   * Finds the events in a line of a service's own log. `line` is the parsed record if the line is a JSON object, and
   * otherwise its text, without colour codes. A journal entry is passed whole, with its `MESSAGE` as a string. For
   * Docker's files, `source.prefix` is the record's time. Without `read`, the log must be in Lockstep's log format.
   */
  readonly read?: (
    // biome-ignore lint/suspicious/noExplicitAny: the caller knows the shape of its records, as with `JSON.parse`.
    line: any,
    source: { readonly file: string; readonly line: number; readonly text: string; readonly prefix?: string },
  ) => LogEvent | readonly LogEvent[] | undefined | null | false;
  /** How long before its `time` an event may have happened, in milliseconds. There is no default. */
  readonly lag?: number;
  /**
   * Declares that the log is an excerpt. A key that first appears within this many milliseconds of its start may have
   * begun earlier. By default, every key must begin in the log.
   */
  readonly window?: number;
  /** The number of lines that crashes may have lost, in all logs together (default 0). */
  readonly lost?: number;
  /** Matches the lines that hold no event, although they look like damaged records, such as a shortened request body. */
  readonly noise?: RegExp;
  /** Whether a line that is identical to an earlier one may be a copy of it (default false). */
  readonly repeats?: boolean;
  /**
   * Declares that the lines of each file, or those of each `node` within a file, are in the order in which their events
   * happened, whatever their times say. `lag` then applies only between files or nodes. With `"node"`, every event
   * needs a `node`, even that of a top-level action.
   */
  readonly ordered?: "file" | "node";
  /**
   * The kinds of fault that never happen without an event, or `true` for all (the default). The search may assume
   * any other fault that the model declares, so `false` allows all.
   */
  readonly loggedFaults?: boolean | readonly ("crash" | "restart" | "loss" | "duplication" | "disconnect")[];
  /**
   * A key must be in a `terminal` state within this many milliseconds of its first event, and again of each event that
   * leaves such a state.
   */
  readonly deadline?: number;
  /** Declares that the system had finished when the log ended, so that every key must end in a `terminal` state. */
  readonly complete?: boolean;
  /** Maps each logged action to one model action, to several that happen as one event, or to none. */
  readonly events?: Readonly<Record<string, string | readonly string[] | Ignored>>;
  /** Maps each logged variable to a model variable, or to none. */
  readonly variables?: Readonly<Record<string, string | Ignored>>;
  readonly messages?: Readonly<Record<string, string>>;
  readonly nodes?: Readonly<Record<string, string>>;
  /** Actions that may happen without being logged, each with a reason. */
  readonly silent?: Readonly<Record<string, string>>;
  /**
   * The actions that must occur in the log, or else the check is undecided. `true` stands for all actions and handlers
   * that are not `silent`, and is the default if `read` skips any line. If several processes have an action of the
   * same name, each of them needs an event, and one without a `node` counts for all of them.
   */
  readonly required?: boolean | readonly string[];
  /** The properties that are not to be checked on the log, each with a reason. */
  readonly properties?: Readonly<Record<string, Ignored>>;
  /** The maximum number of silent steps between two events of a node (default: 4, or the ticks of the model's longest timer). */
  readonly silentAtMost?: number;
  /** The maximum number of model states to visit in finding the actions of one event (default 10,000). */
  readonly maxMatchStates?: number;
  /** Further sequences of actions that one step of code may match. */
  readonly sequences?: readonly (readonly string[])[];
  /**
   * The parameters that may take larger values to fit the log. Every other number in the model is then a rule. By
   * default, the log's header says which they are, and otherwise a log that exceeds a size is undecided.
   */
  readonly grow?: readonly string[];
}

/** The parts that apply only together with `read`. */
const readingParts = [
  "lag",
  "window",
  "lost",
  "noise",
  "repeats",
  "ordered",
  "loggedFaults",
  "deadline",
  "complete",
] as const;
const loggableFaults = ["crash", "restart", "loss", "duplication", "disconnect"];
const parts = [
  "read",
  ...readingParts,
  "events",
  "variables",
  "messages",
  "nodes",
  "silent",
  "required",
  "properties",
  "silentAtMost",
  "maxMatchStates",
  "sequences",
  "grow",
];

/** Validates the export of a loaded module as a mapping for this model. `grow` replaces the mapping's own. */
export function readMapping(
  value: unknown,
  model: Model,
  grow?: readonly string[],
): { readonly mapping?: Mapping; readonly diagnostics: readonly Diagnostic[] } {
  const diagnostics: Diagnostic[] = [];
  const report = (message: string, hint?: string) =>
    diagnostics.push({ rule: "mapping", message, ...(hint === undefined ? {} : { hint }) });
  if (typeof value !== "object" || value === null) {
    report("the mapping file does not export `mapping`", "write `export const mapping: Mapping = { … }`");
    return { diagnostics };
  }
  const mapping: Mapping = grow ? Object.assign(Object.create(Object.getPrototypeOf(value)), value, { grow }) : value;
  for (const name of Object.keys(value))
    if (!parts.includes(name)) report(`unknown mapping key \`${name}\``, suggest(name, parts));
  const check = (what: string, known: ReadonlySet<string>, names: readonly unknown[]) => {
    for (const name of names) {
      if (typeof name === "string" && known.has(name)) continue;
      report(`the model \`${model.name}\` has no ${what} \`${String(name)}\``, suggest(String(name), known));
    }
  };
  const actions = new Set(model.actions.map(({ name }) => name));
  const targetsOf = (record: object | undefined): readonly unknown[] =>
    Object.values(record ?? {}).flatMap((item: unknown) => (isIgnored(item) ? [] : item));
  check("action", actions, targetsOf(mapping.events));
  const { silent = {} } = mapping;
  if (typeof silent === "string" || (Array.isArray(silent) && silent.length > 0))
    report(
      "`silent` must be an object with a reason for each action",
      `write \`silent: { ${[silent].flat()[0]}: "why it is not logged" }\``,
    );
  else check("action", actions, Object.keys(silent ?? {}));
  const { required = false, properties = {} } = mapping;
  if (Array.isArray(required)) check("action", actions, required);
  else if (typeof required !== "boolean") report("`required` must be true, false or a list of actions");
  const claims = new Set([...model.properties, ...model.behaviours.properties].map(({ name }) => name));
  if (isRecord(properties) && Object.values(properties).every(isIgnored))
    check("property", claims, Object.keys(properties));
  else report("`properties` must give a reason for each property", 'write `properties: { Name: { ignore: "why" } }`');
  check("variable", new Set(model.variables.map(({ name }) => name)), targetsOf(mapping.variables));
  check("message", new Set(model.messages.map(({ name }) => name)), targetsOf(mapping.messages));
  check("process", new Set(model.processes.flatMap(({ members }) => members)), targetsOf(mapping.nodes));
  if (mapping.silentAtMost !== undefined && !(Number.isSafeInteger(mapping.silentAtMost) && mapping.silentAtMost >= 0))
    report("`silentAtMost` must be a non-negative integer");
  if (
    mapping.maxMatchStates !== undefined &&
    !(Number.isSafeInteger(mapping.maxMatchStates) && mapping.maxMatchStates > 0)
  )
    report("`maxMatchStates` must be a positive integer");
  checkReadingParts(mapping, model, report);
  checkSequences(mapping, model, report);
  const problem = growProblem(mapping.grow, model);
  if (problem !== undefined) report(problem);
  return diagnostics.length > 0 ? { diagnostics } : { mapping, diagnostics };
}

function checkSequences({ sequences, read }: Mapping, model: Model, report: (message: string) => void): void {
  if (sequences === undefined) return;
  const isEntry = (one: unknown) =>
    Array.isArray(one) && one.length > 0 && one.every((item) => typeof item === "string");
  const problem =
    Array.isArray(sequences) && sequences.every(isEntry)
      ? sequencesProblem(withoutLabels(sequences), model)
      : '`sequences` must be a list of lists of action names, such as `[["approve", "pay"]]`';
  if (problem !== undefined) report(problem);
  if (read) report("`sequences` applies to logs of steps, and not to a mapping that has `read`");
}

function checkReadingParts(mapping: Mapping, model: Model, report: (message: string, hint?: string) => void): void {
  const { read, lost = 0, ordered, loggedFaults = false } = mapping;
  if (read !== undefined && typeof read !== "function") report("`read` must be a function from a line to its events");
  for (const name of readingParts)
    if (read === undefined && mapping[name] !== undefined) report(`\`${name}\` requires \`read\``);
  for (const name of ["lag", "window", "deadline"] as const) {
    const { [name]: duration = 0 } = mapping;
    if (typeof duration !== "number" || !(duration >= 0))
      report(`\`${name}\` must be a number of milliseconds, 0 or more`);
  }
  if (!(Number.isSafeInteger(lost) && lost >= 0)) report("`lost` must be a number of lines, 0 or more");
  if (mapping.noise !== undefined && tagOf(mapping.noise) !== "RegExp")
    report("`noise` must be a regular expression", "write `noise: /^body=/` for lines that begin with `body=`");
  for (const name of ["repeats", "complete"] as const)
    if (mapping[name] !== undefined && typeof mapping[name] !== "boolean") report(`\`${name}\` must be true or false`);
  if (![undefined, "file", "node"].includes(ordered)) report('`ordered` must be "file" or "node"');
  const isFaultList = Array.isArray(loggedFaults) && loggedFaults.every((kind) => loggableFaults.includes(kind));
  if (typeof loggedFaults !== "boolean" && !isFaultList)
    report("`loggedFaults` must be true, false or a list of faults", `the faults are ${loggableFaults.join(", ")}`);
  const isConstant = (formula: Expr) => variablesOf(formula).size === 0 && !readsBeyondVariables(formula);
  if (requiresFinish(mapping) && model.terminal.every(isConstant))
    report(
      `\`${mapping.complete ? "complete" : "deadline"}\` requires keys to finish, but the model \`${model.name}\` does not say when a key is finished`,
      "give the model a condition on its state, such as `terminal when status = Shipped`",
    );
}

/** Without `read`, the log's header says which faults are logged. */
export const loggedFaultsOf = ({ read, loggedFaults }: Mapping): NonNullable<Mapping["loggedFaults"]> =>
  loggedFaults ?? read !== undefined;

/** Whether a key can fail because it does not reach a terminal state. */
export const requiresFinish = ({ deadline, complete }: Mapping): boolean => deadline !== undefined || complete === true;

export const isIgnored = (value: unknown): value is Ignored =>
  typeof value === "object" && value !== null && "ignore" in value && typeof value.ignore === "string";

/** Returns the model actions that a logged action stands for, in order. There are none if it is ignored. */
export function actionNamesOf({ events }: Mapping, logged: string): readonly string[] {
  const mapped = (events && Object.hasOwn(events, logged) ? events[logged] : undefined) ?? logged;
  if (isIgnored(mapped)) return [];
  return typeof mapped === "string" ? [mapped] : mapped;
}

/** Returns a name that `translations` turns into the model's `name`. */
export function loggedNameOf(translations: Mapping["nodes"] = {}, name: string): string {
  if (!Object.hasOwn(translations, name)) return name;
  return Object.keys(translations).find((logged) => translations[logged] === name) ?? name;
}

/** Returns a hint for a name that is not among the known ones. */
export function suggest(name: string, known: Iterable<string>): string | undefined {
  const candidates = [...known];
  const found = closest(name, candidates);
  if (found !== undefined) return `did you mean \`${found}\`?`;
  return candidates.length > 0 ? `expected one of ${candidates.join(", ")}` : undefined;
}
