/** Describes keys and groups of failing keys, for all reports of logs that were checked key by key. */

import type { Refusal, State } from "../../../../checker/interpreter/index.ts";
import type { Expr } from "../../../../language/ir/index.ts";
import { showJson } from "../../../../traces/input/index.ts";
import { loggedNameOf, type Mapping } from "../../../../traces/logs/index.ts";
import {
  contentOf,
  type FailureGroup,
  type KeyedConformance,
  movesBefore,
} from "../../../../traces/logs/keys/index.ts";
import { variablesOf } from "../../../../traces/matching/index.ts";
import type { Warning } from "../../checks/warnings.ts";
import { formatLocation } from "../../text/diagnostics.ts";
import { printable } from "../../text/escape.ts";
import { count, plural } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { crop, wrap } from "../../text/width.ts";
import { loggedNameLines, reasonLines, shownValue } from "./reasons.ts";

export interface KeysReport {
  readonly paths: readonly string[];
  readonly conformance: KeyedConformance;
  readonly mapping: Mapping;
  /** The time limit, in seconds. */
  readonly maxTime?: number | undefined;
  /** Whether the text quotes the lines of the log, with the fields that the mapping never read. It is only for a terminal. */
  readonly showsLogLines?: boolean;
  /** The warnings that fail the run, apart from those about the log, such as one about its model. */
  readonly failing?: readonly Warning[];
}

/** The number of keys with each verdict. The last four add up to `total`. */
export interface KeyTotals {
  readonly total: number;
  readonly conforming: number;
  readonly failing: number;
  /** Keys for which a limit was reached, or that lack lines. They make the check inconclusive. */
  readonly undecided: number;
  /** Keys that the mapping's `window` or `lost` excuses. */
  readonly unchecked: number;
}

export function keyTotals({ conformance: { log, results } }: KeysReport): KeyTotals {
  const { conforming } = results;
  const total = log.keys.size;
  const failing = results.failures.reduce((sum, { keys }) => sum + keys.size, 0);
  const unchecked = [...results.unchecked.values()].reduce((sum, keys) => sum + keys.length, 0);
  return { total, conforming, failing, undecided: total - conforming - failing - unchecked, unchecked };
}

export const logsName = (paths: readonly string[]): string =>
  paths.length <= 2 ? paths.join(" and ") : `${paths[0]} and ${paths.length - 1} other files`;

const maxKeyLength = 120;

/** Names a list of keys by its length and its first member: `3 keys, such as order-17`. */
export const someKeys = ({ conformance }: KeysReport, keys: readonly string[]): string =>
  conformance.log.hasKeys
    ? `${plural(keys.length, "key")}, ${keys.length > 1 ? "such as " : ""}${crop(keys[0] ?? "", maxKeyLength)}`
    : "the whole log";

/** `: 3 keys, such as order-17`, to end a note. It is empty if the events have no keys. */
export const inKeys = (report: KeysReport, keys: readonly string[]): string =>
  report.conformance.log.hasKeys ? `: ${someKeys(report, keys)}` : "";

export const groupTitle = ({ conformance }: KeysReport, { keys, cause }: FailureGroup): string =>
  conformance.log.hasKeys ? `${plural(keys.size, "key")}: ${cause.text}` : cause.text;

export const furthestTitle = (report: KeysReport, group: FailureGroup): string =>
  `furthest failure within these limits, ${report.conformance.log.hasKeys ? "in " : "where "}${groupTitle(report, group)}`;

/** A step of an example. One that the log does not show has no file or line. */
export interface ExampleStep {
  /** The action and its logged arguments: `pay(cents: 4999)`. */
  readonly action: string;
  /** The process that performed it, if the event or the assumed step names one. */
  readonly node?: string;
  readonly file?: string;
  readonly line?: number;
  /** The event's time in milliseconds, if its line has events with different times. */
  readonly time?: number;
}

/** What tells the events of a batch apart, to follow their `file:line`. */
export const timeSuffix = (time: number | undefined): string =>
  time === undefined ? "" : ` at time ${Number(time.toFixed(3))}`;

/** The `file:line` of an event, with its time if the line is a batch. */
export const eventPlace = ({ file, line, time, isBatched }: KeyFailure["event"]): string =>
  `${file.path}:${line}${isBatched ? timeSuffix(time) : ""}`;

/** Returns the steps of a group's example in the order in which the model took them, ending with the one that fails. */
export function exampleSteps({ mapping }: KeysReport, { example: { failure } }: FailureGroup): readonly ExampleStep[] {
  const stepOf = (event: typeof failure.event): ExampleStep => {
    const { action, args, node, received } = contentOf(event);
    const values = Object.entries({ ...received?.fields, ...args }).map(([name, one]) => `${name}: ${showJson(one)}`);
    const sender = received?.from === undefined ? "" : ` from ${received.from}`;
    const call = (values.length === 0 ? action : `${action}(${values.join(", ")})`) + sender;
    return {
      action: call,
      ...(node !== undefined && { node }),
      file: event.file.path,
      line: event.line,
      ...(event.isBatched && event.time !== undefined && { time: event.time }),
    };
  };
  const before = movesBefore(failure).map(({ event, steps }) => {
    if (event) return stepOf(event);
    const { action, self } = steps[0]!.label;
    return { action: action.name, ...(self !== undefined && { node: loggedNameOf(mapping.nodes, self) }) };
  });
  return failure.overdue?.isAtEnd ? before : [...before, stepOf(failure.event)];
}

/** The reason already says that the condition is false, so only the values of its parts are listed. */
const withoutCondition = (refusal: Refusal): Refusal => ({
  ...refusal,
  values: refusal.values.filter(({ text }) => refusal.reason !== `${text} is false`),
});

/** Says why the last step of the example fails, with the values involved. The lines are indented by four spaces. */
export function exampleReasons({ example: { failure } }: FailureGroup, width: number): readonly string[] {
  const { search, blocked, violation, loggedNames } = failure;
  const { machine } = search.model;
  const withNames = (lines: readonly string[]) => [...lines, ...loggedNameLines(lines, loggedNames)];
  const indented = (lines: readonly string[]) =>
    withNames(lines.flatMap((text) => wrap(text, width - 4).map((line) => `    ${line}`)));
  if (failure.missing) return indented([failure.missing]);
  if (failure.lostUpdate)
    return indented([
      `${eventPlace(failure.lostUpdate)} has already changed the state at version ${failure.event.version}, so an update was lost`,
    ]);
  if (failure.overdue) return indented(overdueLines(failure, failure.overdue));
  if (violation) {
    const { property, state } = violation;
    const problem = violation.failure
      ? `cannot be evaluated: ${violation.failure.message}`
      : "is false after this step";
    return indented([
      `${property.name} ${problem}    ${formatLocation(property.span)}`,
      `  ${valuesText(failure, property.formula, state)}`,
    ]);
  }
  const refusals = blocked.mismatches.length > 0 ? [] : blocked.refusals.slice(0, 2).map(withoutCondition);
  return withNames(reasonLines({ ...blocked, refusals, mismatches: blocked.mismatches.slice(0, 1) }, machine, width));
}

type KeyFailure = FailureGroup["example"]["failure"];

function overdueLines(
  failure: KeyFailure,
  { duration, isAtEnd }: NonNullable<KeyFailure["overdue"]>,
): readonly string[] {
  const { terminal } = failure.search.model.machine.model;
  const after = duration === undefined ? "" : `, after ${count(Math.round(duration))} ms`;
  return [
    `not in a terminal state ${isAtEnd ? "when the log ends" : "when this line is written"}${after}    ${formatLocation(terminal[0]!.span)}`,
    `  ${valuesText(failure, terminal, failure.from.state)}`,
  ];
}

/** Shows the variables that some formulas read in `state`, and their values before the failing step if those differ. */
function valuesText({ search, from }: KeyFailure, formulas: Expr | readonly Expr[], state: State): string {
  const { machine } = search.model;
  const values = [...variablesOf(formulas)].flatMap((variable) =>
    (variable.process?.members ?? [undefined]).map((owner) => {
      const [was, is] = [from.state, state].map((one) => shownValue(machine, one.get(variable, owner)));
      return `${owner ? `${owner}.` : ""}${variable.name} = ${is}${was === is ? "" : ` (was ${was})`}`;
    }),
  );
  return crop(values.join(", "), 400);
}

const maxAlsoBlocked = 4;

export const exampleHints = (report: KeysReport, group: FailureGroup): readonly string[] => [
  ...group.example.failure.alsoBlocked
    .slice(0, maxAlsoBlocked)
    .map(({ event, cause }) => `Also blocked: ${eventPlace(event)}, where ${cause.text}.`),
  ...declarationHints(group),
  ...remedyHints(report, group),
];

function declarationHints({ allowedBy, example }: FailureGroup): readonly string[] {
  if (!allowedBy)
    return example.failure.lostUpdate
      ? ["If several changes may share this number, return it as `time` instead of `version`, with `lag: 0`."]
      : [];
  const { fields, undecided } = allowedBy;
  const causes = [
    ...(fields.repeats ? ["the logs may have copies of a line"] : []),
    ...(fields.loggedFaults === false ? ["a fault may have no line"] : []),
  ];
  const declaration = Object.entries(fields).map(([name, value]) => `${name}: ${value}`);
  const outcome = undecided === undefined ? "do not fail" : `are undecided: ${undecided}`;
  return [
    `If ${causes.join(" and ")}, add \`${declaration.join(", ")}\` to the mapping. These events then ${outcome}.`,
  ];
}

/** Names the changes to the mapping with which the example would not fail. */
function remedyHints({ mapping }: KeysReport, { remedies = {} }: FailureGroup): readonly string[] {
  if (remedies.lag !== undefined) return [`With \`lag: ${remedies.lag}\`, these events conform in another order.`];
  if (remedies.window)
    return [
      `If this key began before the log, ${mapping.window === undefined ? "set" : "raise"} \`window\` in the mapping.`,
    ];
  return remedies.lost === undefined
    ? []
    : [`These events would conform if a line for \`${remedies.lost}\` were missing from the log.`];
}

const maxStepsShown = 5;
/** An original line is not wrapped, so that it can be copied and searched for. */
const maxLineLength = 300;

export function exampleLines(report: KeysReport, group: FailureGroup, paint: Paint, width: number): readonly string[] {
  const { key, failure } = group.example;
  const all = exampleSteps(report, group);
  const steps = all.slice(-maxStepsShown);
  const lines: string[] = [];
  if (report.conformance.log.hasKeys)
    lines.push(`  ${group.keys.size > 1 ? "shortest example" : "key"}: ${paint.strong(crop(key, maxKeyLength))}`);
  const omitted =
    failure.from.explained + Number(!failure.overdue?.isAtEnd) - steps.filter(({ file }) => file !== undefined).length;
  if (omitted > 0) lines.push(paint.faint(`    … ${plural(omitted, "earlier event")}`));
  const events = [...movesBefore(failure), failure].slice(all.length - steps.length).map(({ event }) => event);
  for (const [at, step] of steps.entries()) {
    const { node, file, line, time } = step;
    const event = events[at];
    const text = report.showsLogLines && event && report.conformance.texts.get(event);
    const action = node === undefined ? step.action : `${node}: ${step.action}`;
    const place = file === undefined ? "not logged" : `${printable(file)}:${line}${timeSuffix(time)}`;
    lines.push(`  ${step === steps.at(-1) ? paint.bad("✗") : " "} ${crop(action, width - 4)}    ${paint.faint(place)}`);
    if (text && time === undefined) lines.push(paint.faint(`      ${crop(text, maxLineLength)}`));
  }
  const hints = exampleHints(report, group).flatMap((hint) => wrap(hint, width - 4).map((line) => `    ${line}`));
  return [...lines, ...exampleReasons(group, width), ...hints];
}
