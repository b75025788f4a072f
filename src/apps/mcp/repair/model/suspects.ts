/** Fault localization: lists the guards and statements involved in a finding, closest first. */

import type { Span } from "../../../../base/source/index.ts";
import {
  explainFinding,
  type Finding,
  lastState,
  sameEnvelope,
  stateAt,
  type Trace,
} from "../../../../checker/counterexample/index.ts";
import type { JobResult } from "../../../../checker/driver/index.ts";
import type { Label, Machine } from "../../../../checker/interpreter/index.ts";
import { type Action, blocksOf } from "../../../../language/ir/index.ts";

export interface Suspect {
  readonly span: Span;
  /** A description such as `guard of step 3`. */
  readonly role: string;
  /** Set if it is the place of a model error, or disables an action in the last state. */
  readonly effect?: "fails" | "blocks";
}

export const isUserAction = ({ kind, isForgery }: Action): boolean =>
  (kind === "action" && !isForgery) || kind === "step" || kind === "handler";

const maxBlocked = 100;

export function suspectsOf({ verdict, machine, runs }: JobResult): readonly Suspect[] {
  const [finding] = verdict.findings;
  const all = [
    ...(finding ? ofFinding(finding, machine) : []),
    ...runs.flatMap(({ failure }) => (failure?.span ? [{ span: failure.span, role: "scenario fails here" }] : [])),
  ];
  const byLocation = new Map<string, Suspect>();
  for (const suspect of all) {
    const key = `${suspect.span.start} ${suspect.span.source.path}`;
    if (!byLocation.has(key)) byLocation.set(key, suspect);
  }
  return [...byLocation.values()];
}

function* ofFinding(finding: Finding, machine: Machine): Generator<Suspect> {
  if ("property" in finding && finding.property) yield { span: finding.property.span, role: "property" };
  const trace = "trace" in finding ? finding.trace : undefined;
  if (finding.kind === "error") {
    yield { span: finding.failure.span, role: "fails here", effect: "fails" };
    if (trace && finding.label) yield* ofStep(finding.label, trace.steps.length, trace, machine);
  }
  if (!trace) {
    for (const { guard, name } of machine.model.actions.filter(isUserAction))
      if (guard) yield { span: guard.span, role: `guard of ${name}` };
    return;
  }
  if (finding.kind === "liveness")
    for (const { action, span, isFault } of explainFinding(finding, machine).blocked)
      if (!isFault) yield { span, role: `blocks the fair action ${action}`, effect: "blocks" };
  if (finding.kind === "deadlock" || finding.kind === "liveness")
    for (const { action, span } of machine.blocked(lastState(trace), maxBlocked))
      if (isUserAction(action)) yield { span, role: `blocks ${action.name} in the last state`, effect: "blocks" };
  if (finding.kind === "liveness") {
    const onLoop = new Set(trace.steps.slice(trace.loop).map(({ label }) => label.action));
    for (const { action } of machine.expand(lastState(trace)).steps.map(({ label }) => label))
      if (isUserAction(action) && !onLoop.has(action)) yield { span: action.span, role: "enabled, but never taken" };
  }
  for (const [at, { label }] of [...trace.steps.entries()].reverse()) yield* ofStep(label, at, trace, machine);
}

/** Re-executes a step, with all its nondeterministic choices, to find the statements that it executes. */
function* ofStep(label: Label, at: number, trace: Trace, machine: Machine): Generator<Suspect> {
  const { action, self, envelope } = label;
  const [state, step] = [stateAt(trace, at), `step ${at + 1}`];
  if (action.kind === "crash" || action.kind === "restart")
    for (const variable of machine.model.variables) {
      if (variable.storage !== "volatile" || variable.process !== action.process) continue;
      const [was, is] = [state, stateAt(trace, at + 1)].map((one) => machine.show(one.get(variable, self)));
      if (was !== is) yield { span: variable.span, role: `lost in ${step}` };
    }
  if (isUserAction(action) && action.guard) yield { span: action.guard.span, role: `guard of ${step}` };
  else yield { span: action.span, role: isUserAction(action) ? `${step}, without a guard` : step };
  const executed: Suspect[] = [];
  machine.watch({
    evaluated() {},
    executed(statement) {
      if (statement.kind === "if") executed.push({ span: statement.condition.span, role: `condition in ${step}` });
      else if (blocksOf(statement).length === 0) executed.push({ span: statement.span, role: `statement of ${step}` });
    },
  });
  machine.take(state, {
    action,
    self,
    parameters: new Map(label.parameters.map(({ name, value }) => [name, value])),
    envelope: envelope && ((other) => sameEnvelope(other, envelope)),
    forgeries: label.forged && envelope ? [envelope] : [],
  });
  machine.watch(undefined);
  yield* executed;
}
