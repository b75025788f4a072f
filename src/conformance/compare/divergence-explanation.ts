/**
 * Explains a divergence between code and model: the steps that lead to it, what the code did, what the model could have
 * done instead, and how to change either one. It also explains contract violations and failures to reach the goal.
 */

import { messageText, valueFormatter } from "../../checker/counterexample/index.ts";
import type { Attempt, Machine, Step } from "../../checker/interpreter/index.ts";
import type { OutputViolation } from "../protocol/definition/index.ts";
import { UndecidedError } from "../protocol/runtime/index.ts";
import { writersOf } from "./blame.ts";
import type { ContractViolation } from "./code/calls.ts";
import { brokenRuleOf } from "./code/excess-values.ts";
import type { CodeNode } from "./code/node.ts";
import type { OptOut } from "./code/opt-out.ts";
import { type FaultFreeTrace, formatFaultFreeRun } from "./fault-free-trace.ts";
import { inputNotes } from "./input-notes.ts";
import { looseMatchNotes, looseMatchOf } from "./loose-match.ts";
import { attemptsOf, isEnabled } from "./model/request-status.ts";
import { comparedRequestOf, type Nearest, nearestTo } from "./nearest-match.ts";
import { isDeclared } from "./product/activity.ts";
import type { MatchLimitReached } from "./product/match-limit.ts";
import type { Disagreement, ModelSide } from "./product/model-side.ts";
import type { Divergence, ProductState } from "./product/product-state.ts";
import { nearestRound } from "./product/rounds.ts";
import { lineOf, type Repairs, repairsOf, splitWriteRepairs } from "./repairs.ts";
import { bootCollisionOf, exactRuleText, matchingOptOutOf } from "./requested-result.ts";
import { oneWriteText, splitWriteIn } from "./split-write.ts";
import {
  actionTexts,
  arrows,
  type CodeEvent,
  changesOfCode,
  rowOf,
  rowsTo,
  type StepRow,
  sentByModel,
} from "./trace-rows.ts";

/** A labelled line of the report. */
interface Note {
  readonly label: string;
  readonly text: string;
}

export interface DivergenceExplanation {
  /**
   * `model`: the model does not allow the step. `contract`: a postcondition fails. `goal`: the code does not reach its
   * goal. `output`: it reaches the goal with a wrong output. `call`: a call into the code failed or was not pure.
   */
  readonly kind: "model" | "contract" | "goal" | "output" | "call";
  /** Set for a `call` that shows only that the code cannot be checked, and not that it is wrong. */
  readonly isUncheckable?: true;
  /** The name of the `output` check that fails. */
  readonly check?: string;
  readonly title: string;
  /** The last row is the divergence, unless a fault-free phase follows. */
  readonly rows: readonly StepRow[];
  /** The steps that the code takes afterwards, in the fault-free phase. */
  readonly calm?: FaultFreeTrace;
  readonly notes: readonly Note[];
  /** Lines about a call, to be printed verbatim. */
  readonly details?: readonly string[] | undefined;
  readonly differences: readonly Pick<Disagreement, "what" | "code" | "model">[];
  readonly repairs?: Repairs;
  /** Set if a default may be the cause of the failure. */
  readonly optOut?: OptOut | undefined;
  /** The data behind the rows, for the web UI. It is a function so that it is omitted from JSON. */
  readonly course?: () => {
    readonly divergence: Divergence;
    readonly machine: Machine;
    readonly lastSteps: readonly Step[];
  };
}

const maxRefusals = 4;

/**
 * Returns the limit that makes a divergence inconclusive, if any. `earlier` is a limit that may have cost model states
 * in an earlier step, after which the model's failure to follow proves nothing.
 */
export function matchLimitOf(divergence: Divergence, earlier: MatchLimitReached | undefined): string | undefined {
  const { implementationError, breach, livelock, lost, event, overdue } = divergence;
  if (implementationError instanceof UndecidedError) return implementationError.message;
  return (event || overdue) && !(implementationError || breach || livelock || lost) ? earlier?.message : undefined;
}

const uncheckableField = ({
  lost,
  livelock,
  implementationError,
}: Divergence): Pick<DivergenceExplanation, "isUncheckable"> =>
  lost || (livelock?.implementationError ?? implementationError)?.isUncheckable ? { isUncheckable: true } : {};

export function explainDivergence(
  divergence: Divergence,
  nodes: readonly CodeNode[],
  model: ModelSide,
): DivergenceExplanation {
  const words = describeDivergence(divergence, nodes, model);
  const collision = bootCollisionOf(divergence);
  const optOut = words.kind === "model" && matchingOptOutOf(divergence, model);
  return {
    ...words,
    ...uncheckableField(divergence),
    ...(optOut && { optOut }),
    notes: [
      ...(collision ? [{ label: "note", text: `${collision.message}; ${collision.hint}` }] : []),
      ...words.notes,
      ...inputNotes(divergence),
      ...(words.kind === "model" ? ruleNotes(divergence, model) : []),
      ...(words.kind === "call" ? [] : earlierSplitWrite(divergence.pair, nodes)),
    ],
    course: () => ({ divergence, machine: model.machine, lastSteps: lastSteps(divergence, model) }),
  };
}

function ruleNotes({ event }: Divergence, { machine }: ModelSide): DivergenceExplanation["notes"] {
  const own = event?.kind === "code" && event.effects ? [{ node: event.node, effects: event.effects }] : [];
  const text = brokenRuleOf(machine, event?.kind === "round" ? event.shares : own);
  return text === undefined ? [] : [{ label: "why", text }];
}

/**
 * Builds the explanation without searching for what the model could have done instead. Used when a limit leaves no time
 * for that search.
 */
export function explainDivergenceBriefly(
  divergence: Divergence,
  nodes: readonly CodeNode[],
  model: ModelSide,
): DivergenceExplanation {
  const { pair, event, implementationError, breach } = divergence;
  const { machine } = model;
  const course = () => ({ divergence, machine, lastSteps: [] });
  if (!event) return { ...describeDivergence(divergence, nodes, model), ...uncheckableField(divergence), course };
  const rows = [...rowsTo(pair, machine), rowOf(pair.depth + 1, event, [], [], machine)];
  if (breach) return { ...explainContractViolation(breach), rows, course };
  const notes = [{ label: "note", text: "a limit was reached before the last step could be explained" }];
  const title = implementationError?.message ?? "the code takes a step that the model does not allow";
  return {
    kind: implementationError ? "call" : "model",
    ...uncheckableField(divergence),
    title,
    rows,
    notes,
    details: implementationError?.details,
    differences: [],
    course,
  };
}

/**
 * Notes an earlier crash between two writes. If the model cannot see one of the writes, the divergence appears only in
 * a later step.
 */
function earlierSplitWrite(pair: ProductState, nodes: readonly CodeNode[]): readonly Note[] {
  for (let at = pair; at.from; at = at.from.pair) {
    const split = splitWriteIn(at.from.event, at.from.pair, nodes);
    if (!split) continue;
    const text = `the crash in step ${at.depth} falls between two writes; if that is the cause, ${oneWriteText(split)}`;
    return [{ label: "note", text }];
  }
  return [];
}

function describeDivergence(
  divergence: Divergence,
  nodes: readonly CodeNode[],
  model: ModelSide,
): DivergenceExplanation {
  const { pair, event, implementationError, breach, livelock, lost, overdue } = divergence;
  const rows = rowsTo(pair, model.machine);
  if (livelock) {
    const { missing, breach: broken, wrongOutput, implementationError: failed } = livelock;
    const calm = formatFaultFreeRun(livelock, rows.length);
    if (broken) return { ...explainContractViolation(broken), rows, calm };
    if (wrongOutput) return { ...explainWrongOutput(wrongOutput), rows, calm };
    const goalFailure = livelock.ending === "endless" ? "has not reached its goal yet" : "does not reach its goal";
    const title = failed?.message ?? `the code ${goalFailure}${missing === "" ? "" : `: ${missing}`}`;
    return { kind: failed ? "call" : "goal", title, rows, calm, notes: [], details: failed?.details, differences: [] };
  }
  if (lost)
    return {
      kind: "call",
      title: `the next step of the saved trace is no longer possible: ${lost.text}`,
      rows,
      notes: [
        { label: "could", text: lost.possible.join(" · ") },
        {
          label: "do",
          text: "this saved trace no longer applies because the code or the model changed; rerun the full check, and delete this test if it passes",
        },
      ],
      differences: [],
    };
  if (divergence.heldForever) return { ...explainHeldForever(divergence.heldForever, model), rows };
  if (overdue) return { ...explainMissedUrgentAction(overdue, model), rows };
  const last = event ? [lastRow(divergence, nodes, model)] : [];
  if (breach) return { ...explainContractViolation(breach), rows: [...rows, ...last] };
  if (implementationError)
    return {
      kind: "call",
      title: implementationError.message,
      rows: [...rows, ...last],
      notes: [],
      details: implementationError.details,
      differences: [],
    };
  if (event?.kind === "code") return { ...explainCodeStep(event, pair, nodes, model), rows: [...rows, ...last] };
  const round = event?.kind === "round" ? nearestRound(model, pair, event) : undefined;
  const differences = round?.differences ?? [...differencesWithout(divergence, nodes, model)];
  const [difference] = differences;
  const { model: checked } = model.machine;
  const kind = difference?.variable?.process?.name ?? "the code";
  const action = round?.steps[0]?.label.action;
  const split = splitWriteIn(event, pair, nodes);
  return {
    kind: "model",
    title: round
      ? "the code takes a step that the model does not allow"
      : event
        ? "the code recovers to a state that the model does not allow"
        : "the code starts in a state that the model does not allow",
    rows: [...rows, ...last],
    notes: [],
    differences: differences.map(told),
    repairs: split
      ? splitWriteRepairs(split, differences, action, checked)
      : repairsOf({ event, kind, difference, action }, checked),
  };
}

function explainMissedUrgentAction(
  { node, action }: NonNullable<Divergence["overdue"]>,
  { machine }: ModelSide,
): Omit<DivergenceExplanation, "rows"> {
  const where = lineOf(action.span, machine.model);
  return {
    kind: "model",
    title: machine.model.actions.some(({ kind }) => kind === "tick")
      ? `${node.name} lets time pass, but the model requires it to act first`
      : `${node.name} must take an urgent action, but has nothing pending that could take it`,
    notes: [{ label: "urgent", text: `${action.name} is enabled here (${where})` }],
    differences: [],
    repairs: {
      code: `make \`step\` of ${action.process?.name} perform ${action.name}, using a timer that fires immediately`,
      model: `remove \`urgent\` from ${action.name} (${where})`,
    },
  };
}

function explainHeldForever(
  { node, envelope }: NonNullable<Divergence["heldForever"]>,
  { machine }: ModelSide,
): Omit<DivergenceExplanation, "rows"> {
  const { name } = envelope.message;
  return {
    kind: "model",
    title: `${node.name} holds ${messageText(envelope, valueFormatter(machine))} from ${envelope.from} forever`,
    notes: [
      { label: "why", text: "the model can handle this message, but the code waits and nothing else can happen" },
    ],
    differences: [],
    repairs: {
      code: `finish handling ${name}; look for a lock that is not released, or a promise that never settles`,
      model: `give \`on ${name}\` a guard that is false here`,
    },
  };
}

const explainContractViolation = ({ rule, why }: ContractViolation): Omit<DivergenceExplanation, "rows"> => ({
  kind: "contract",
  title: `the code violates its contract: ${why}`,
  notes: [{ label: "rule", text: rule }],
  differences: [],
});

const explainWrongOutput = ({ rule, why }: OutputViolation): Omit<DivergenceExplanation, "rows"> => ({
  kind: "output",
  check: rule,
  title: `the final output is wrong: ${why}`,
  notes: [{ label: "rule", text: rule }],
  differences: [],
});

const told = ({ what, code, model }: Disagreement) => ({ what, code, model });

/** Yields the differences in the initial state, or after a crash between two steps. */
function* differencesWithout(
  { pair, event }: Divergence,
  nodes: readonly CodeNode[],
  model: ModelSide,
): Generator<Disagreement> {
  const first = { state: pair.states[0]!, steps: [] };
  for (const [at, node] of nodes.entries()) {
    if (!event) yield* model.differences(first, node, { after: pair.nodes[at]! });
    else if (event.kind === "crash" && event.node === node)
      for (const crashed of model.crash(first, node).slice(0, 1))
        yield* model.differences(crashed, node, { after: node.crashed(pair.nodes[at]!) });
  }
}

/** Returns the model's steps that come closest to the diverging step. */
function lastSteps({ pair, event, implementationError, breach }: Divergence, model: ModelSide): readonly Step[] {
  if (event?.kind === "round") return nearestRound(model, pair, event).steps;
  if (event?.kind === "crash") return model.crash({ state: pair.states[0]!, steps: [] }, event.node)[0]?.steps ?? [];
  if (event?.kind !== "code" || implementationError || !event.effects) return [];
  const { node, effects: stepEffects, opening } = event;
  const followed = breach
    ? model.follow(pair.states, node, opening, stepEffects)[0]
    : comparedRequestOf(event, pair, model)
      ? nearestTo(event, pair, model)
      : (looseMatchOf(event, pair, model) ?? nearestTo(event, pair, model));
  return followed?.steps ?? [];
}

function lastRow(divergence: Divergence, nodes: readonly CodeNode[], model: ModelSide): StepRow {
  const { pair, event } = divergence;
  const { machine } = model;
  const changes =
    event?.kind === "code" && event.effects
      ? changesOfCode(machine, event.node, pair.nodes[nodes.indexOf(event.node)]!, event.effects)
      : [];
  return rowOf(pair.depth + 1, event!, lastSteps(divergence, model), changes, machine);
}

// ------------------------------------------------------------------------------- steps that the model does not allow

function explainCodeStep(
  event: CodeEvent,
  pair: ProductState,
  nodes: readonly CodeNode[],
  model: ModelSide,
): Omit<DivergenceExplanation, "rows"> {
  const loose = looseMatchOf(event, pair, model);
  if (!loose) return explainDifferences(event, pair, nodes, model);
  const requested = comparedRequestOf(event, pair, model) && explainDifferences(event, pair, nodes, model);
  return {
    kind: "model",
    title: "the code takes a step that its input does not ask for",
    notes: [...(requested?.notes ?? []), ...looseMatchNotes(loose, event, model.machine)],
    differences: requested?.differences ?? [],
  };
}

function explainDifferences(
  event: CodeEvent,
  pair: ProductState,
  nodes: readonly CodeNode[],
  model: ModelSide,
): Omit<DivergenceExplanation, "rows"> {
  const { machine } = model;
  const { node, input } = event;
  const nearest = nearestTo(event, pair, model);
  const { asked, refusals } = refusalsOf(event, pair, model);
  const [difference] = nearest?.differences ?? [];
  const action = nearest?.steps.findLast(({ label }) => label.action.kind !== "crash")?.label.action;
  const split = splitWriteIn(event, pair, nodes);
  const ownAction = nearest?.steps.findLast(({ label }) => isDeclared(label.action))?.label.action;
  const [refusal] = asked ? refusals : [];
  const { received, effects: stepEffects } = event;
  const isIgnored =
    received !== undefined && stepEffects?.sent.length === 0 && stepEffects.after === pair.nodes[nodes.indexOf(node)];
  return {
    kind: "model",
    title: "the code takes a step that the model does not allow",
    notes: [
      ...(nearest ? insteadOf(nearest, event, pair, nodes, model) : []),
      ...(nearest?.tied ? [tiedNote(nearest.tied, machine)] : []),
      ...refusals.slice(0, maxRefusals).map(({ label, reason, span, values }): Note => {
        const told = values
          .filter(({ value }) => typeof value !== "boolean")
          .map(({ text, value }) => ({ text: text.replace(/\s+/g, " "), shown: machine.show(value) }))
          .filter(({ text, shown }) => text !== shown)
          .map(({ text, shown }) => `${text} = ${shown}`);
        const where = told.length > 0 ? `, where ${told.join(", ")}` : "";
        const what = `${label.action.name}: ${reason.replace(/\s+/g, " ")}${where}`;
        return { label: "can't", text: `${what}   (${lineOf(span, machine.model)})` };
      }),
      ...(node.requests.isExact ? [{ label: "rule", text: exactRuleText(event) }] : []),
    ],
    differences: nearest?.differences.map(told) ?? [],
    repairs: split
      ? splitWriteRepairs(split, nearest?.differences ?? [], ownAction, machine.model)
      : repairsOf(
          {
            event,
            kind: difference?.variable?.process?.name ?? node.parts[0]!.kind.name,
            difference,
            action,
            blame: nearest?.blame,
            writers: difference?.variable && writersOf(difference.variable, machine.model.actions.filter(isDeclared)),
            isIgnored,
            refusal: refusal && { action: refusal.label.action.name || input.type, span: refusal.span },
          },
          machine.model,
        ),
  };
}

/** Describes what the model could have done, if that differs from what the code did. */
function insteadOf(
  { steps, changes }: Nearest,
  { node, effects: stepEffects }: CodeEvent,
  pair: ProductState,
  nodes: readonly CodeNode[],
  { machine }: ModelSide,
): readonly Note[] {
  const sent = sentByModel(steps, machine);
  const before = pair.nodes[nodes.indexOf(node)]!;
  const own = stepEffects && [
    ...changesOfCode(machine, node, before, stepEffects),
    ...arrows(stepEffects.sent, machine),
  ];
  const done = [...changes, ...sent];
  if (!stepEffects || stepEffects.interrupted || steps.length === 0 || own?.join() === done.join()) return [];
  const effects = done.length > 0 ? done.join("; ") : "nothing changes";
  return [
    { label: "could", text: `the model could instead take \`${actionTexts(steps, machine).join(" · ")}\`: ${effects}` },
  ];
}

/** Describes steps of the model that are as near as those in the report, in case the code was meant to take these. */
function tiedNote({ steps, differences }: Nearest, machine: Machine): Note {
  const texts = differences.map(({ what, code, model }) => `${what} (the code: ${code}; the model: ${model})`);
  const actions = actionTexts(steps, machine).join(" · ");
  return {
    label: "or",
    text: `another outcome, of \`${actions}\`, is just as near; it differs in ${texts.join(", ")}`,
  };
}

/**
 * Explains why the model cannot receive the message or, if there is no message, take any of the node's actions. `asked`
 * is true if the input identifies the action.
 */
export function refusalsOf(
  event: CodeEvent,
  pair: ProductState,
  model: ModelSide,
): { readonly asked: boolean; readonly refusals: Attempt["refusals"] } {
  const { node, opening, input } = event;
  const [state] = pair.states;
  const request = comparedRequestOf(event, pair, model);
  if (request) {
    const attempts = attemptsOf(model.machine, state!, node, request, { explained: true });
    return { asked: true, refusals: isEnabled(attempts) ? [] : attempts.flatMap(({ refusals }) => refusals) };
  }
  const own = node.parts.flatMap(({ name: self, kind }) =>
    model.actionsOf(kind, "action").map((action) => ({ action, self, explained: true })),
  );
  const named = own.filter(({ action }) => action.name === input.type);
  const attempts = opening
    ? model.openings(state!, node, opening, true)
    : (named.length > 0 ? named : own).map((wanted) => model.machine.take(state!, wanted));
  // If any handler can receive the message, the difference is in the outcome and not in a guard.
  const refused = opening && attempts.some(({ steps }) => steps.length > 0) ? [] : attempts;
  return { asked: opening !== undefined || named.length > 0, refusals: refused.flatMap(({ refusals }) => refusals) };
}
