/** Describes the trace of a failure in async code, as the rows and notes that a lock-step counterexample also has. */
import { unreachable } from "../../../base/support/index.ts";
import type {
  ExploreOutcome,
  SourceLine,
  TraceAnswer,
  TraceCall,
  TraceChange,
  TraceEffect,
  TraceStep,
  Violation,
} from "../../../explore/index.ts";
import type { PrintedTrace } from "../conformance/code/divergence.ts";
import { count, plural } from "../text/numbers.ts";
import { requestParts, responseParts } from "./http-text.ts";
import { type ShownEvent, type ShownStep, withIdleStretches, writtenBy } from "./idle-stretches.ts";
import { splitStartUp } from "./start-up.ts";
import { connectionText, statementRow } from "./statement-text.ts";
import { finalText, storeLines, valueText } from "./value-text.ts";

export interface ExploredTrace extends PrintedTrace {
  /** The data behind `rows`. */
  readonly steps: readonly ShownStep[];
  /** The row that stands for the steps before the first operation. It precedes `rows`, and has the number 0. */
  readonly startUp?: PrintedTrace["rows"][number] | undefined;
  /** How the trace was found, such as `shortest` or `seed 7`. */
  readonly origin: string;
  /** The line that threw, or that could not be run. */
  readonly source?: SourceLine;
  /** The stores that run statements in the trace. */
  readonly servers: ReadonlySet<string>;
  /** The lines of the error message. */
  readonly reasons: readonly string[];
  /** The value of each store and node after the last step. */
  readonly end: readonly string[];
}

/** Converts an absolute path to the form that reports show. */
export type ShowPath = (file: string) => string;

/** A node's value is often a service, whose fields are the internals of libraries. */
const maxFinalResultWidth = 120;
const maxResultWidth = 40;
const maxReasonLines = 24;

/** Returns the trace of a violation or an error, or the steps that an endless run repeats. */
export function exploredTrace(outcome: ExploreOutcome, showPath: ShowPath): ExploredTrace | undefined {
  const style = { showPath, namesCallers: outcome.nodes.length > 1 };
  if (outcome.verdict === "error") {
    const { steps, message, source } = outcome;
    const title = "the code cannot be explored";
    return {
      ...foldedTraceOf(steps, message, source, style),
      title,
      origin: "up to the problem",
      end: [],
    };
  }
  if (outcome.verdict === "inconclusive" && outcome.repeating) {
    const { first, steps } = outcome.repeating;
    const trace = traceOf(steps, "", undefined, style);
    const rows = trace.rows.map((row, at) => ({ ...row, number: first + at }));
    return { ...trace, rows, title: "a run has not ended", origin: "repeating", end: [] };
  }
  if (outcome.verdict !== "violated") return undefined;
  const { violation, startUp = [], steps, finalState } = outcome.counterexample;
  const mentions = [violation.message, ...steps.flatMap(({ changes }) => changes.map(({ path }) => path)).reverse()];
  return {
    ...foldedTraceOf([...startUp, ...steps], violation.message, violation.source, style),
    title: violation.title ?? violationTitle(violation),
    origin: originOf(outcome),
    end: Object.entries(finalState).flatMap(([name, value]) =>
      outcome.nodes.includes(name)
        ? `${name} = ${finalText(value, maxFinalResultWidth)}`
        : storeLines(name, value, mentions),
    ),
  };
}

function originOf({ mode, bounds, counterexample }: Extract<ExploreOutcome, { verdict: "violated" }>): string {
  const { violation, isShortest, seed } = counterexample;
  if (mode === "replay") return "replayed";
  // A race between operations is not shortened.
  if (violation.title && bounds.delays !== undefined) return `at most ${plural(bounds.delays, "delay")}`;
  if (seed !== undefined) return `seed ${seed}`;
  return isShortest ? "shortest" : "may not be the shortest";
}

const stepsBeforeProblem = 4;

/** Like `exploredTrace`, but with only the last steps of a long run that ends in an error. The others rarely explain it. */
export function briefTrace(outcome: ExploreOutcome, showPath: ShowPath): ExploredTrace | undefined {
  const trace = exploredTrace(outcome, showPath);
  if (!trace || outcome.verdict !== "error" || trace.rows.length <= 2 * stepsBeforeProblem) return trace;
  const [steps, rows] = [trace.steps.slice(-stepsBeforeProblem), trace.rows.slice(-stepsBeforeProblem)];
  return { ...trace, steps, rows, startUp: undefined, origin: "the last before the problem" };
}

interface Style {
  readonly showPath: ShowPath;
  /** False if there is only one node, which makes every call. */
  readonly namesCallers: boolean;
}

function foldedTraceOf(all: readonly TraceStep[], message: string, source: SourceLine | undefined, style: Style) {
  const { folded, steps } = splitStartUp(all);
  const what = `start-up, ${plural(folded.length, "step")}`;
  const row = { number: 0, who: "…", what, actions: [], changes: writesText(writtenBy(folded)), sent: [] };
  const trace = traceOf(withIdleStretches(steps, folded.at(-1)?.time), message, source, style);
  return { ...trace, startUp: folded.length > 0 ? row : undefined };
}

function traceOf(steps: readonly ShownStep[], message: string, source: SourceLine | undefined, style: Style) {
  const { showPath, namesCallers } = style;
  const nameOf = shortNames(steps.flatMap(sourcesOf), showPath);
  const servers = new Set(steps.flatMap(({ event }) => ("call" in event && event.call.statement ? event.call.to : [])));
  const rows = steps.map((step, at) => {
    const { event, changes, actor = event.kind === "idle" ? "…" : "clock" } = step;
    const effects = withoutClearedTimers(step.effects);
    // The lines at which the step left off matter more than the line at which it resumed.
    const issued = effects.flatMap(sourceOfEffect);
    const statement = event.kind === "idle" ? undefined : statementRow(event, servers.size > 1, valueText);
    const lines = issued.length > 0 && !statement ? issued : sourceOfEvent(event);
    return {
      number: at + 1,
      who: statement?.who ?? actor,
      what: statement?.what ?? eventText(event, step.time, namesCallers),
      actions: [...new Set(lines.map(({ file, line }) => `${nameOf(file)}:${line}`))],
      changes: [
        ...(statement?.results ?? []),
        ...changes.map(changeText),
        ...(event.kind === "idle" ? writesText(event.changed) : []),
      ],
      sent: effects.flatMap((effect) => effectText(effect, event) ?? []),
    };
  });
  return {
    steps,
    rows,
    source,
    reasons: messageLines(message),
    notes: [],
    differences: [],
    servers,
  };
}

const maxHiddenChanges = 3;

function writesText(changed: readonly string[]): readonly string[] {
  if (changed.length === 0) return [];
  const more = changed.length > maxHiddenChanges ? ", …" : "";
  return [`writes to ${changed.slice(0, maxHiddenChanges).join(", ")}${more}`];
}

/** Leaves out the timers that one step both sets and clears, as HTTP clients and frameworks often do. */
function withoutClearedTimers(effects: readonly TraceEffect[]): readonly TraceEffect[] {
  const kept: TraceEffect[] = [];
  for (const effect of effects) {
    const setting = effect.kind === "clearTimer" && JSON.stringify({ ...effect, kind: "setTimer" });
    const at = setting ? kept.findLastIndex((other) => JSON.stringify(other) === setting) : -1;
    if (at < 0) kept.push(effect);
    else kept.splice(at, 1);
  }
  return kept;
}

export function violationTitle({ kind, node = "a node" }: Violation): string {
  switch (kind) {
    case "always":
    case "atEnd":
    case "atUntil":
      return `\`${kind}\` fails`;
    case "exception":
      return `${node} throws an error`;
    case "unhandledRejection":
      return `${node} has an unhandled rejection`;
    case "deadlock":
      return `${node} waits forever`;
    case "invariant":
      return "the code violates an invariant of the model";
    case "model":
      return "the code takes a step that the model does not allow";
    default:
      return unreachable(kind);
  }
}

/** Splits an error message into lines. Assertion libraries colour their messages and separate them with blank lines. */
export function messageLines(message: string): readonly string[] {
  const lines = message
    // biome-ignore lint/suspicious/noControlCharactersInRegex: matches colour codes
    .replace(/\x1b\[[\d;]*m/g, "")
    .split(/\r?\n/)
    .filter((line) => line.trim() !== "");
  const omitted = lines.length - maxReasonLines;
  return omitted > 1 ? [...lines.slice(0, maxReasonLines), `… and ${count(omitted)} more lines`] : lines;
}

/** The lines that a step ran: those of its calls and timers, then the one at which it resumed. */
export const sourcesOf = ({ event, effects }: ShownStep): readonly SourceLine[] => [
  ...effects.flatMap(sourceOfEffect),
  ...sourceOfEvent(event),
];

function sourceOfEvent(event: ShownEvent): readonly SourceLine[] {
  const source = "call" in event ? event.call.source : "source" in event ? event.source : undefined;
  return source ? [source] : [];
}

function sourceOfEffect(effect: TraceEffect): readonly SourceLine[] {
  const source = effect.kind === "call" ? effect.call.source : effect.kind === "setTimer" ? effect.source : undefined;
  return source ? [source] : [];
}

/** The end of a path whose base name is one that projects repeat in many folders. */
const genericFile =
  /(?:^|\/)(?!(?:src|lib|dist|build|\.\.)\/)([^/]+\/)(?:index|create|read|update|edit|delete|remove|get|list|data|utils?|helpers?|service|controller|handlers?|routes?|router|model|repository|queries|actions)\.\w+$/;

/**
 * Names each file by its base name, after the name of its package if it has one, or else after its folder if the name is
 * generic. Names that are ambiguous in the trace are given in full.
 */
function shortNames(sources: readonly SourceLine[], showPath: ShowPath): ShowPath {
  const short = (file: string) => {
    const path = file.replaceAll("\\", "/");
    const owner = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+\/)/.exec(`/${path}`)?.[1];
    const folder = genericFile.exec(showPath(file).replaceAll("\\", "/"))?.[1];
    return (owner ?? folder ?? "") + path.slice(path.lastIndexOf("/") + 1);
  };
  const files = [...new Set(sources.map(({ file }) => file))];
  return (file) =>
    files.some((other) => other !== file && short(other) === short(file)) ? showPath(file) : short(file);
}

const httpText = (parts: readonly string[] | undefined): string | undefined =>
  parts?.map((part) => valueText(part)).join(" ");

/** Shows an HTTP request, such as `POST shop/orders { id: 1 }`. Other calls have no such text. */
const requestText = (call: TraceCall): string | undefined => httpText(requestParts(call));

/** For example, `charge("k1", 5)`. */
export const methodText = (call: TraceCall): string =>
  requestText(call) ?? `${call.method}(${call.args.map((argument) => valueText(argument)).join(", ")})`;

/** The value or the error that a call ended with, or `done` if it has neither. */
export const answerText = (answer: TraceAnswer, call: TraceCall): string =>
  httpText(responseParts(call, answer)) ?? valueText("error" in answer ? answer.error : (answer.value ?? "done"));

/** Names a call whose arguments an earlier row has shown. */
const callName = (call: TraceCall): string => {
  const { to, method, args } = call;
  const request = requestText(call);
  if (request) return request.split(" ", 2).join(" ");
  const all = args.map((argument) => valueText(argument));
  const shown = [all.join(", "), `${all[0]}, …`].find((text) => text.length <= 16) ?? "…";
  return `${to}.${method}(${shown})`;
};

const endingText = (answer: TraceAnswer, call: TraceCall): string =>
  "error" in answer
    ? `throws ${answerText(answer, call)}`
    : answer.value
      ? `${answer.isPartial ? "streams" : "returns"} ${answerText(answer, call)}`
      : "resolves";

const milliseconds = (ms: number): string => `${count(ms)} ms`;

type Timer = { readonly ms: number; readonly task?: string };

const timerText = ({ ms, task }: Timer): string => task ?? `${milliseconds(ms)} timer`;
const isPooled = ({ task }: Timer): boolean => task !== undefined && task !== "immediate";

function eventText(event: ShownEvent, time: number, namesCallers: boolean): string {
  switch (event.kind) {
    case "start":
      return event.isRestart ? "restarts" : "starts";
    case "arrive":
      if (event.isDisconnect) return `notices that ${event.call.from} has closed ${callName(event.call)}`;
      return `runs ${methodText(event.call)}${namesCallers ? ` for ${event.call.from}` : ""}${event.isAbandoned ? " (abandoned)" : ""}`;
    case "answer":
      return `${callName(event.call)} ${endingText(event.answer, event.call)}`;
    case "fail":
      if (event.isTruncated) return `${callName(event.call)} fails within its response`;
      return `${callName(event.call)} fails ${event.hasArrived ? "after" : "before"} it arrives`;
    case "lose":
      if (event.isDisconnect) return `never notices that ${event.call.from} has closed ${callName(event.call)}`;
      return `${callName(event.call)} from ${event.call.from} is lost`;
    case "timer":
      return `${timerText(event)} ${isPooled(event) ? "completes" : "fires"}`;
    case "time":
      return `advances to ${milliseconds(time)}${event.isLate ? ", with work pending" : ""}`;
    case "outage":
      return "goes down and ends all sessions";
    case "connection":
      return connectionText(event);
    case "pause":
      return "pauses";
    case "resume":
      return `resumes after ${milliseconds(event.ms)}`;
    case "skip":
      return `skips idle polls for ${milliseconds(event.ms)}`;
    case "idle":
      return event.ms > 0
        ? `${count(event.steps)} idle steps, to ${milliseconds(time)}`
        : `${count(event.steps)} routine steps`;
    case "crash":
      return "crashes";
    default:
      return unreachable(event);
  }
}

/** Returns nothing for a call that is answered at once and without a value. */
export function effectText(effect: TraceEffect, event: ShownEvent): string | undefined {
  switch (effect.kind) {
    case "call":
      return `→ ${requestText(effect.call) ?? `${effect.call.to}.${methodText(effect.call)}`}`;
    case "reply": {
      const isImmediate = event.kind === "arrive" && event.call.id === effect.call.id;
      const { call, answer } = effect;
      if (!isImmediate)
        return `${requestText(call) ? callName(call) : methodText(call)} for ${call.from} ${endingText(answer, call)}`;
      return "error" in answer || answer.value !== undefined ? endingText(answer, call) : undefined;
    }
    case "abort":
      return `aborts ${callName(effect.call)}`;
    case "setTimer":
      return `${isPooled(effect) ? "starts" : "sets"} ${timerText(effect)}`;
    case "clearTimer":
      return `clears ${timerText(effect)}`;
    case "random":
      return `Math.random() returns ${effect.values.join(", ")}`;
    case "return":
      return effect.value === undefined ? "finishes" : `result: ${valueText(effect.value, maxResultWidth)}`;
    default:
      return unreachable(effect);
  }
}

function changeText({ path, before, after }: TraceChange): string {
  if (before === after) return `${valueText(path)} stays ${valueText(after!)}`;
  if (after === undefined) return `${valueText(path)} is removed`;
  return `${valueText(path)}${before === undefined ? " =" : `: ${valueText(before)} →`} ${valueText(after)}`;
}
