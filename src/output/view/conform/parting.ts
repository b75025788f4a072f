/**
 * Converts a divergence between code and model to a run for the web UI. The messages are those of the code. The states
 * are the model's while the two agree, and the last step shows the values of the code.
 */

import { sameEnvelope } from "../../../checker/counterexample/index.ts";
import type { Envelope, ImmutableSet, Machine, State, Step } from "../../../checker/interpreter/index.ts";
import {
  calmStory,
  comparedFields,
  type Happening,
  type Parting,
  type PartingAccount,
} from "../../../conformance/lockstep/index.ts";
import type { CodeWarning } from "../../../conformance/protocol/definition/index.ts";
import { memoryValues } from "../../../conformance/simulation/index.ts";
import { type ComparisonResult, comparisonWords, partingExtent, repairWords } from "../../report/conform/index.ts";
import { type Checked, verdictTone } from "../../report/index.ts";
import { emptyResult, emptyRun, emptyStep, startStep, withLanes } from "../run/blank.ts";
import { labelledLines } from "../run/cards.ts";
import type { MessageData, ResultData, RunData, StepData } from "../run/data.ts";
import { ModelTraffic } from "../run/envelopes.ts";
import { stateData } from "../run/state.ts";
import { linesOfSteps } from "../run/step-lines.ts";
import { laneMark, lanesOf } from "../run/trace-run.ts";
import { affordableAlternatives, askedSteps } from "./asking.ts";

export function comparisonData(result: ComparisonResult): ResultData {
  const { code, model, checks, again, figures } = result;
  const account = result.account ?? figures.givenUpAccount;
  const runs = account ? [partingRun(account, again)] : [];
  return { ...codeVerdict(comparisonWords(result), checks, figures.warnings), name: code, path: model.path, runs };
}

export const codeVerdict = (
  { verdict, notes: [size = "", ...notes] }: ReturnType<typeof comparisonWords>,
  checks: readonly Checked[],
  warnings: readonly CodeWarning[] = [],
) => ({
  ...emptyResult,
  verdict,
  tone: verdictTone(checks),
  warnings: warnings.map(({ message }) => ({ message })),
  asked: checks.map((check) => ({
    name: check.name,
    tone: verdictTone([check]),
    answer: "reason" in check && check.verdict !== "violated" ? `${check.verdict}: ${check.reason}` : check.verdict,
  })),
  figures: size.split(" · "),
  notes: notes.map((text) => ({ text })),
});

/** The data behind one row of the counterexample. `after` is absent for the step at which code and model diverge. */
interface Move {
  readonly happening: Happening;
  readonly steps: readonly Step[];
  readonly before: State;
  readonly after?: State;
}

/** Builds the run. `origin` says where the trace came from, and defaults to `shortest`. */
export function partingRun(account: PartingAccount, again?: string, way?: string): RunData {
  const { title, rows, notes, details, differences } = account;
  const { parting, machine, lastSteps } = account.course!();
  const { model } = machine;
  const last = parting.pair.states[0]!;
  const moves: Move[] = parting.happening ? [{ happening: parting.happening, steps: lastSteps, before: last }] : [];
  for (let at = parting.pair; at.from; at = at.from.pair)
    moves.unshift({ ...at.from, before: at.from.pair.states[0]!, after: at.states[0] });
  const traffic = new ModelTraffic(machine);
  function alternativesAfter(step: number) {
    if (moves.length - step >= askedSteps) return undefined;
    const next = moves[step];
    return affordableAlternatives(next?.before ?? last, machine, next?.after && next.steps[0]?.label);
  }
  const steps = rows.map((row, at): StepData => {
    const move = moves[at]!;
    followMessages(move, at + 1, traffic, machine);
    return {
      ...stepOf(row),
      ...markOf(move, machine),
      fails: !move.after || undefined,
      places: linesOfSteps({ model, initial: move.before, steps: move.steps }, model).flat(),
      state: stateData(move.after ?? asInCode(move, machine), machine),
      alternatives: alternativesAfter(at + 1),
    };
  });
  const run: RunData = {
    ...emptyRun,
    title,
    extent: partingExtent(account, way),
    place: steps.find(({ fails }) => fails)?.places[0],
    lanes: lanesOf(model),
    steps: [
      { ...startStep, state: stateData(moves[0]?.before ?? last, machine), alternatives: alternativesAfter(0) },
      ...steps,
    ],
    messages: traffic.messages(),
    remarks: [
      ...notes.map(({ label, text }) => ({ label, lines: [text] })),
      ...labelledLines({
        call: details,
        differ: differences.map(({ what, code, model }) => `${what}: ${code} in the code, ${model} in the model`),
        ...repairWords(account),
        again,
      }),
    ],
  };
  return withLanes(parting.standstill ? withStandstill(run, parting.standstill) : run);
}

const stepOf = ({ who, what, actions, changes, sent }: PartingAccount["rows"][number]): StepData => ({
  ...emptyStep,
  process: who,
  action: what,
  changes: [...(actions.length > 0 ? [`model: ${actions.join(", ")}`] : []), ...changes],
  messages: sent,
});

function markOf({ happening, steps }: Move, { model }: Machine): Pick<StepData, "kind" | "sides"> {
  const marks = steps.map(({ label, target }) => laneMark(label, target, model));
  const mark = happening.kind === "round" ? undefined : marks.findLast(({ kind }) => kind !== "step");
  // Show the crash separately, even if the model crashes and restarts in one step.
  if (happening.kind === "crash" || (happening.kind === "code" && happening.deed?.interrupted))
    return { kind: "crash" };
  return happening.kind === "code" && happening.opening === "restart"
    ? { kind: "restart" }
    : (mark ?? { kind: "step" });
}

/** Returns the effects of an event for each node that took part. */
function deedsOf(happening: Happening) {
  if (happening.kind === "round") return happening.shares;
  return happening.kind === "code" && happening.deed ? [{ node: happening.node, deed: happening.deed }] : [];
}

function followMessages(
  { happening, steps, before }: Move,
  number: number,
  traffic: ModelTraffic,
  { model }: Machine,
): void {
  if (happening.kind === "model") {
    for (const [at, step] of steps.entries()) traffic.follow(step, steps[at - 1]?.target ?? before, number);
    return;
  }
  const liars = model.byzantine && (before.get(model.byzantine.variable) as ImmutableSet<string>);
  const isForged = ({ from }: Envelope) => liars?.has(from) === true;
  if (happening.kind === "round") {
    traffic.endRound(before, number);
    for (const envelope of happening.received.filter(isForged)) traffic.receive(envelope, number, true);
  } else if (happening.kind === "code" && happening.received)
    traffic.receive(happening.received, number, isForged(happening.received));
  const dropped = steps.flatMap(({ sent }) => sent.filter((one) => one.dropped));
  for (const envelope of deedsOf(happening).flatMap(({ deed }) => deed.sent))
    traffic.post(
      envelope,
      number,
      dropped.some((one) => sameEnvelope(one.envelope, envelope)),
    );
}

function asInCode({ happening, before }: Move, { model }: Machine): State {
  const shown = deedsOf(happening).flatMap(({ node, deed }) =>
    comparedFields(model, node).map((field, at) => ({ ...field, value: deed.after.shown[at] })),
  );
  return {
    get: (variable, owner) =>
      shown.find((one) => one.variable === variable && one.owner === owner)?.value ?? before.get(variable, owner),
    envelopes: () => [],
  };
}

const mostCalmSteps = 60;

/**
 * Appends the fault-free steps in which the code fails to reach its goal. They use the code's own variable names,
 * because the model does not follow them.
 */
function withStandstill(run: RunData, standstill: NonNullable<Parting["standstill"]>): RunData {
  // A separate row marks the end of faults, and stands in for the omitted steps.
  const calm = run.steps.length;
  const { start, rows, end } = calmStory(standstill, calm - 1, mostCalmSteps);
  const { state } = run.steps.at(-1)!;
  const steps = [
    ...run.steps,
    { ...emptyStep, label: "", process: "–", action: "then", changes: start.split("; "), state },
  ];
  const messages = run.messages.map(
    (one): MessageData =>
      standstill.silence > 0 && one.fate === "in flight" ? { ...one, end: calm, fate: "lost" } : one,
  );
  const memories = new Map<string, unknown>();
  for (const [at, { before, input, call, isUnheard }] of standstill.steps.entries()) {
    const node = before.node.name;
    memories.set(node, call.after.memory);
    const row = rows.find(({ number }) => number === calm + at);
    if (row) {
      const groups = [...memories].map(([owner, memory]) => ({ owner, values: memoryValues(memory) }));
      const kind = input.type === "restart" && input.from === node ? "restart" : "step";
      steps.push({ ...stepOf(row), kind, label: String(row.number), state: { groups, inFlight: [] } });
    }
    const step = steps.length - 1;
    const taken = messages.findIndex(
      ({ from, to, name, fate }) =>
        fate === "in flight" && from === input.from && to === (input.to ?? node) && name === input.type,
    );
    if (taken >= 0) messages[taken] = { ...messages[taken]!, end: step, fate: "received" };
    for (const {
      input: { type, from },
      receiver: to,
    } of call.sent) {
      const message = { from, to, name: type, text: type, origin: "sent", begin: step } as const;
      messages.push(isUnheard ? { ...message, end: step, fate: "lost" } : { ...message, fate: "in flight" });
    }
  }
  return {
    ...run,
    steps,
    messages: messages.filter(({ begin, end }) => begin !== calm || end !== calm),
    remarks: [...labelledLines({ end }), ...run.remarks],
  };
}
