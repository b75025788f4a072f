/**
 * Converts the result of exploring async code to web UI data. Nodes and stores are lanes, a call and its answer are
 * messages, and the source listing shows the user's files. In a trace with statements, requests have lanes too.
 */
import { markLate } from "../../../checker/counterexample/index.ts";
import type { SourceLine, TraceCall, TraceStatement } from "../../../explore/index.ts";
import { divergenceExtent } from "../../report/conformance/index.ts";
import {
  answerText,
  type Exploration,
  type ExploredTrace,
  effectText,
  exploredTrace,
  isSample,
  judgedChecks,
  methodText,
  requestParts,
  type ShownStep,
  sourcesOf,
  summarizeExploration,
  traceRemarks,
} from "../../report/explore/index.ts";
import { emptyRun, startStep } from "../run/blank.ts";
import { labelledLines } from "../run/counterexamples.ts";
import type { LineRange, LiveResult, MessageData, RunData, StateData, StepData } from "../run/data.ts";
import { codeVerdict } from "./divergence.ts";
import { stepOf } from "./explanation.ts";
import { type RequestLanes, requestLanes } from "./request-lanes.ts";
import { statementSpans } from "./statement-spans.ts";

/** `read` returns the text of a source file, if it can be shown. */
export function explorationData(exploration: Exploration, read: (file: string) => string | undefined): LiveResult {
  const { name, outcome, showPath } = exploration;
  const trace = exploredTrace(outcome, showPath);
  const sources = trace ? [...trace.steps.flatMap(sourcesOf), ...(trace.source ? [trace.source] : [])] : [];
  const files = [...new Set(sources.map(({ file }) => file))].flatMap((file) => {
    const text = read(file);
    return text === undefined ? [] : [[showPath(file), text] as const];
  });
  const verdict = codeVerdict(summarizeExploration(exploration), judgedChecks(exploration));
  const data = {
    ...verdict,
    asked: verdict.asked.map((one) =>
      one.answer === "holds" && isSample(outcome) ? { ...one, answer: "no failure found" } : one,
    ),
    name,
    warnings: outcome.remarks.map(({ severity, message, accept }) => ({ severity, message, accept })),
    runs: trace ? [runOf(trace, exploration)] : [],
  };
  return { data, runs: [], files: Object.fromEntries(files) };
}

function runOf(trace: ExploredTrace, exploration: Exploration): RunData {
  const { outcome, showPath } = exploration;
  const rangeOf = ({ file, line }: SourceLine): LineRange => ({ path: showPath(file), first: line, last: line });
  const messages = messagesOf(trace.steps);
  const states = statesOf(trace.steps, [...outcome.nodes, ...outcome.stores], messages);
  const lanes = trace.servers.size > 0 ? requestLanes(trace.steps, outcome.nodes) : undefined;
  const isViolation = outcome.verdict === "violated";
  const steps = trace.steps.map((step, at): StepData => {
    const row = trace.rows[at]!;
    const { event, effects } = step;
    // The diagram draws calls and answers. The other effects are listed with the changes.
    const undrawn = effects.flatMap((effect) => ("call" in effect ? [] : (effectText(effect, event) ?? [])));
    const statement = "call" in event ? event.call.statement : undefined;
    const sources = sourcesOf(step);
    return {
      ...stepOf({ ...row, actions: [], changes: [...row.changes, ...undrawn] }),
      // Narrow lanes have no room for the labels of calls and answers.
      ...(lanes && { lane: lanes.ofSteps[at], changes: [...row.changes, ...row.sent], messages: [] }),
      ...(statement && { statement: wholeText(statement), source: row.actions[0] }),
      kind: event.kind === "crash" ? "crash" : event.kind === "start" && event.isRestart ? "restart" : "step",
      fails: (isViolation && at === trace.steps.length - 1) || undefined,
      places: (statement ? sources.toReversed() : sources).map(rangeOf),
      state: states[at + 1]!,
    };
  });
  const place = trace.source && rangeOf(trace.source);
  const { startUp } = trace;
  const first = startUp ? { ...startStep, action: startUp.what, changes: startUp.changes } : startStep;
  // The reason comes first, because the panel has room for only a few lines.
  const { end, ...remarks } = traceRemarks(trace, exploration);
  const run: RunData = {
    ...emptyRun,
    layout: "calls",
    tone: isViolation ? "bad" : "open",
    title: trace.title,
    extent: divergenceExtent(trace, trace.origin),
    place,
    lanes: [
      { kind: "nodes", members: outcome.nodes },
      { kind: "stores", members: outcome.stores },
    ].filter(({ members }) => members.length > 0),
    steps: [{ ...first, state: states[0]! }, ...steps],
    messages,
    remarks: labelledLines({ ...remarks, end }).map((remark) =>
      remark.label === "at" ? { ...remark, place } : remark,
    ),
  };
  return lanes ? withRequestLanes(run, trace.steps, lanes) : run;
}

const wholeText = ({ text, parameters }: TraceStatement): string =>
  parameters.length > 0 ? `${text} with ${parameters.join(", ")}` : text;

/** Keeps only the lanes on which something is drawn, so that the statements get the width. */
function withRequestLanes(
  run: RunData,
  steps: readonly ShownStep[],
  { ofSteps, endsOf, spans }: RequestLanes,
): RunData {
  const messages = messagesOf(steps, endsOf).filter(({ from, to }) => from !== to);
  const used = new Set([...ofSteps.flatMap((lane) => lane ?? []), ...messages.flatMap(({ from, to }) => [from, to])]);
  const owners = run.lanes.map(({ kind, members }) => ({ kind, members: members.filter((name) => used.has(name)) }));
  const requests = [...used].filter((name) => !owners.some(({ members }) => members.includes(name)));
  const lanes = owners.toSpliced(1, 0, { kind: "requests", members: requests });
  return {
    ...run,
    layout: "statements",
    lanes: lanes.filter(({ members }) => members.length > 0),
    messages,
    operations: [...spans, ...statementSpans(steps, ofSteps)],
  };
}

function messagesOf(
  steps: readonly ShownStep[],
  endsOf: RequestLanes["endsOf"] = ({ from, to }) => [from, to],
): readonly MessageData[] {
  // By the id of their call. An HTTP response can have several parts, which arrive in order.
  const requests = new Map<number, MessageData[]>();
  const answers = new Map<number, MessageData[]>();
  /** The calls whose callers no longer wait for an answer. */
  const abandoned = new Set<number>();
  const calls: TraceCall[] = [];
  function end(among: Map<number, MessageData[]>, id: number, step: number, fate: MessageData["fate"]): void {
    const messages = among.get(id) ?? [];
    for (const [at, message] of messages.entries()) {
      if (message.fate !== "in flight") continue;
      messages[at] = { ...message, end: step, fate };
      if (fate === "received") return;
    }
  }
  function abandon(id: number, step: number): void {
    abandoned.add(id);
    end(answers, id, step, "lost");
  }
  for (const [at, { actor, event, effects }] of steps.entries()) {
    const step = at + 1;
    const sent = { origin: "sent", begin: step, fate: "in flight" } as const;
    if (event.kind === "arrive") end(requests, event.call.id, step, "received");
    else if (event.kind === "lose") end(requests, event.call.id, step, "lost");
    else if (event.kind === "answer") {
      // A request that a crashed server refuses never arrives.
      end(requests, event.call.id, step, "lost");
      end(answers, event.call.id, step, "received");
    } else if (event.kind === "fail") abandon(event.call.id, step);
    else if (event.kind === "crash") for (const { id, from } of calls) if (from === actor) abandon(id, step);
    for (const effect of effects) {
      if (effect.kind === "abort") abandon(effect.call.id, step);
      if (effect.kind !== "call" && effect.kind !== "reply") continue;
      const { id, method } = effect.call;
      const [from, to] = endsOf(effect.call);
      if (effect.kind === "call") {
        calls.push(effect.call);
        const name = requestParts(effect.call)?.[0] ?? method;
        requests.set(id, [{ ...sent, from, to, name, text: methodText(effect.call) }]);
      } else if (!abandoned.has(id)) {
        const name = "error" in effect.answer ? "error" : "result";
        const answer = { ...sent, from: to, to: from, name, text: answerText(effect.answer, effect.call) };
        answers.set(id, [...(answers.get(id) ?? []), answer]);
      }
    }
  }
  return markLate([...requests.values(), ...answers.values()].flat().sort((a, b) => a.begin - b.begin));
}

/** The state before the first step and after each one. It has the values that change somewhere in the trace. */
function statesOf(
  steps: readonly ShownStep[],
  owners: readonly string[],
  messages: readonly MessageData[],
): readonly StateData[] {
  const values = new Map<string, string | undefined>();
  for (const { path, before } of steps.flatMap(({ changes }) => changes))
    if (!values.has(path)) values.set(path, before);
  const isPartOf = (path: string, whole: string) =>
    path.startsWith(whole) && /^(?:$|[.[])/.test(path.slice(whole.length));
  const down = new Set<string>();
  function stateAfter(step: number): StateData {
    const groups = owners.map((owner) => ({
      owner,
      values: [
        ...(down.has(owner) ? [{ name: "down" }] : []),
        ...[...values].flatMap(([path, value]) =>
          value !== undefined && isPartOf(path, owner)
            ? { name: path.slice(owner.length).replace(/^\./, "") || "value", value }
            : [],
        ),
      ],
    }));
    return {
      groups: groups.filter((group) => group.values.length > 0),
      inFlight: messages
        .filter(({ begin, end = Infinity }) => begin <= step && step < end)
        .map(({ from, to, text }) => `${from} ─${text}→ ${to}`),
    };
  }
  const initial = stateAfter(0);
  const later = steps.map(({ actor = "", event, changes }, at) => {
    if (event.kind === "crash") down.add(actor);
    else if (event.kind === "start") down.delete(actor);
    for (const { path, after } of changes) {
      // A new value replaces all of its parts.
      for (const part of values.keys()) if (isPartOf(part, path)) values.set(part, undefined);
      values.set(path, after);
    }
    return stateAfter(at + 1);
  });
  return [initial, ...later];
}
