/**
 * Converts a failed simulated run to web UI data. As in the text report, it shows the last events that can have
 * influenced the violation, labelled with virtual milliseconds. A message is drawn if one of those events receives it,
 * or if the network lost it.
 */
import { markLate } from "../../../checker/counterexample/index.ts";
import { processesOf } from "../../../conformance/compare/index.ts";
import {
  type CampaignResult,
  type EventLog,
  memoryValues,
  operationText,
  type RunEvent,
  runRow,
  typedText,
} from "../../../conformance/simulation/index.ts";
import {
  failedRunContent,
  modelReasons,
  runName,
  type SimulatedRuns,
  simulatedChecks,
  summarizeRuns,
} from "../../report/conformance/index.ts";
import { count } from "../../report/index.ts";
import { emptyRun, emptyStep, startStep, withLanes } from "../run/blank.ts";
import { labelledLines } from "../run/counterexamples.ts";
import type { MessageData, NamedValue, OperationData, ResultData, RunData, StepData } from "../run/data.ts";
import { codeVerdict, divergenceRun } from "./divergence.ts";

const maxShown = 100;

export function simulatedData(runs: SimulatedRuns): ResultData {
  const { failure } = runs.result;
  return {
    ...codeVerdict(summarizeRuns(runs, { verbose: true }), simulatedChecks(runs), runs.result.warnings),
    name: runs.code,
    path: runs.isModelDriven ? runs.model.path : undefined,
    runs: failure ? [runOf(failure, runs)] : [],
  };
}

type Split = EventLog["partitions"][number];
/** Returns the step number of an event, or 0 if it precedes the first event shown. */
type StepOf = (occurrence: RunEvent | undefined) => number;

function runOf(failure: NonNullable<CampaignResult["failure"]>, { again }: SimulatedRuns): RunData {
  const { seed, size, explanation, violation } = failure;
  if (explanation.kind === "walk") return divergenceRun(explanation.walk, again, runName(seed, size));
  const { eventLog, config } = explanation.run.details();
  const shown = eventLog.causalPast(violation.about, maxShown);
  const [first = 0, last = 0] = [shown[0]?.number, shown.at(-1)?.number];
  const activeSplit = eventLog.partitions.findLast(({ after }) => after < first);
  const splits = eventLog.partitions.filter((one) =>
    one === activeSplit ? one.side.length > 0 : first <= one.after && one.after < last,
  );
  const timeOf = (event: RunEvent | Split) => ("side" in event ? event.after + 0.5 : event.number);
  const events = [...shown, ...splits].sort((a, b) => timeOf(a) - timeOf(b));
  const stepOf: StepOf = (occurrence) => events.indexOf(occurrence!) + 1;
  const nodes = config.nodes.map(({ me }) => me.name);
  // One node may implement several processes of the model.
  const laneOf = (name: string) => config.nodes.find(({ me }) => processesOf(me).includes(name))?.me.name ?? name;
  const kindOf = (node: string) =>
    Object.entries(config.nodes[0]?.me.nodes ?? {}).find(([, members]) => members.includes(node))?.[0] ?? "nodes";
  const { title, extent, remarks } = failedRunContent(explanation.run, seed, size);
  const failing = violation.kind === "goal" || violation.kind === "output" ? undefined : shown.at(-1);
  return withLanes({
    ...emptyRun,
    title,
    extent: `${extent}; ${shown.length < maxShown ? "the" : "the last"} events that led to the violation, labelled in ms`,
    lanes: [...new Set(nodes.map(kindOf))].map((kind) => ({
      kind,
      members: nodes.filter((node) => kindOf(node) === kind),
    })),
    steps: stepsOf(events, nodes, failing),
    messages: messagesOf(shown, eventLog, stepOf, laneOf),
    operations: operationsOf(shown, stepOf, failing),
    remarks: labelledLines({ ...remarks, why: remarks.why ?? modelReasons(failure), again }),
  });
}

function stepsOf(
  events: readonly (RunEvent | Split)[],
  nodes: readonly string[],
  failing?: RunEvent,
): readonly StepData[] {
  const memories = new Map<string, readonly NamedValue[]>();
  for (const event of events)
    if ("what" in event && event.what.kind === "step" && !memories.has(event.who))
      memories.set(event.who, memoryValues(event.what.call.before));
  const stateNow = () => ({
    groups: nodes.flatMap((owner) => (memories.has(owner) ? { owner, values: memories.get(owner)! } : [])),
    inFlight: [],
  });
  const start = { ...startStep, state: stateNow() };
  const steps = events.map((event): StepData => {
    const step = { ...emptyStep, label: count(Math.round(event.at)) };
    if ("side" in event) {
      const kind = event.side.length > 0 ? "partition" : "heal";
      const { side, other } = event;
      const rest = nodes.filter((node) => other?.includes(node) ?? !side.includes(node));
      const changes = [`cut off: ${side.join(", ")}${other ? ` from ${other.join(", ")}` : ""}`];
      const more = kind === "partition" && { sides: [rest, nodes.filter((node) => side.includes(node))], changes };
      return { ...step, ...more, kind, process: "network", action: kind, state: stateNow() };
    }
    const { who, what: action, changes, sent } = runRow(event);
    const { what } = event;
    const restarts = what.kind === "step" && what.call.input.type === "restart" && !what.isMessage;
    const kind = what.kind === "fault" ? what.fault : restarts ? "restart" : "step";
    if (what.kind === "step") memories.set(who, memoryValues(what.call.after));
    else if (kind === "crash") memories.set(who, [{ name: "down" }]);
    return {
      ...step,
      kind,
      process: who,
      action,
      changes,
      messages: sent,
      fails: event === failing || undefined,
      state: stateNow(),
    };
  });
  return [start, ...steps];
}

function messagesOf(
  shown: readonly RunEvent[],
  chronicle: EventLog,
  stepOf: StepOf,
  laneOf: (name: string) => string,
): readonly MessageData[] {
  const all: MessageData[] = [];
  const messageFields = (message: Parameters<typeof typedText>[0]) => ({
    name: message.type,
    text: typedText(message),
  });
  /** The index of each delivered message, keyed by sending event, receiver and content. */
  const arrived = new Map<string, number>();
  for (const occurrence of shown) {
    const { who, what, cause = 0, lost = [] } = occurrence;
    const [sender, end] = [chronicle.eventAt(cause), stepOf(occurrence)];
    // A timer is caused by its own node, and is not a message.
    const input = what.kind === "step" && (what.isMessage || sender?.who !== who) ? what.call.input : undefined;
    const isResponse = what.kind === "client" && what.line.operation !== "invoke";
    const message = isResponse ? sender?.sent.find(({ to }) => to === who)?.message : input;
    if (sender && message) {
      const key = `${cause} ${who} ${typedText(message)}`;
      // Clients retry without an event of their own, so a repeated request is not a duplicate.
      const original = sender.what.kind === "client" ? undefined : arrived.get(key);
      const origin = original === undefined ? "sent" : "doubled";
      arrived.set(key, original ?? all.length);
      all.push({
        from: sender.who,
        to: who,
        ...messageFields(message),
        origin,
        original,
        begin: stepOf(sender),
        end,
        fate: "received",
      });
    }
    for (const { to, message } of lost)
      all.push({ from: who, to: laneOf(to), ...messageFields(message), origin: "sent", begin: end, end, fate: "lost" });
  }
  // Also draw what the last event sends, because that is often the violation.
  const last = shown.at(-1);
  for (const { to, message } of last?.sent ?? []) {
    if (last?.lost?.some((one) => one.to === to && one.message === message)) continue;
    all.push({
      from: last!.who,
      to: laneOf(to),
      ...messageFields(message),
      origin: "sent",
      begin: stepOf(last),
      fate: "in flight",
    });
  }
  return markLate(all);
}

function operationsOf(shown: readonly RunEvent[], stepOf: StepOf, failing?: RunEvent): readonly OperationData[] {
  const lines = shown.flatMap((occurrence) =>
    occurrence.what.kind === "client" ? { occurrence, ...occurrence.what.line } : [],
  );
  return lines.flatMap(({ occurrence, operation, client, id, call }) => {
    if (operation !== "invoke") return [];
    const answer = lines.find((one) => one.client === client && one.id === id && one.operation !== "invoke");
    return {
      client,
      text: operationText(call, answer?.result),
      begin: stepOf(occurrence),
      end: answer && stepOf(answer.occurrence),
      fails: (answer && answer.occurrence === failing) || undefined,
    };
  });
}
