/**
 * Explains a step that violates a refinement in terms of the abstract model: the abstract states before and after, and
 * the closest abstract action with the guard that blocks it.
 */

import type { Span } from "../../base/source/index.ts";
import { groupBy } from "../../base/support/index.ts";
import { allCodeIn, type Property, type Variable } from "../../language/ir/index.ts";
import { type Image, is, type Label, type Machine, type State } from "../interpreter/index.ts";
import { lastState, stateAt, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
import { type Snapshot, snapshot } from "./formatted-trace.ts";
import type { LastWrite } from "./origins.ts";
import { stateChanges } from "./text/changes.ts";
import { oneLine } from "./text/expressions.ts";
import { abstractStepText, arrow, messageText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export interface RefinementExplanation {
  /** The name of the abstract model. */
  readonly model: string;
  /** Absent if the violation is in the initial state. */
  readonly before?: Snapshot;
  readonly after: Snapshot;
  readonly changes: readonly string[];
  readonly nearest?: {
    /** For example, `r1.commit`. */
    readonly action: string;
    /** The condition that blocks the action. */
    readonly refusal?: { readonly reason: string; readonly span: Span; readonly values: readonly string[] };
    /** The changes that the action would make. Empty if it would lead to the same state. */
    readonly instead: readonly string[];
    /** Set if the changes are unknown: the name of the wanted message that the action sends. */
    readonly sends?: string;
    readonly span: Span;
    /** The variables that the action reads and the last step leaves unchanged, and the steps that last changed them. */
    readonly inputs: Snapshot["groups"];
    readonly lastChanges: readonly LastWrite[];
  };
}

/** Explains the last step of `trace`, which violates the refinement. */
export function explainRefinementViolation(
  refinement: Property,
  trace: Trace,
  concrete: Machine,
): RefinementExplanation | undefined {
  const image = concrete.image(refinement);
  const { machine } = image;
  const seen = (state: State): State | undefined => {
    const result = image.of(state);
    return "value" in result ? result.value : undefined;
  };
  const after = seen(lastState(trace));
  const old = stateBeforeLast(trace);
  const before = old && seen(old);
  if (!after || (old && !before)) return undefined;
  return {
    model: machine.model.name,
    before: before && snapshot(before, machine),
    after: snapshot(after, machine),
    changes: before ? changesBetween(before, after, machine) : [],
    nearest: before && nearestOf(image, before, after, trace),
  };
}

function nearestOf(image: Image, before: State, after: State, trace: Trace): RefinementExplanation["nearest"] {
  const { machine } = image;
  const found = image.nearest(before, after);
  if (!found) return undefined;
  const { label, refusal, target, sends } = found;
  const show = valueFormatter(machine);
  const inputs = variablesReadBy(label, machine).filter(({ variable, owner }) =>
    is(before.get(variable, owner), after.get(variable, owner)),
  );
  return {
    action: abstractStepText(label, show),
    refusal: refusal && {
      reason: refusal.reason,
      span: refusal.span,
      values: refusal.values
        .map(({ text, value, type }) => ({ text: oneLine(text), value, shown: show(value, type) }))
        .filter(({ text, shown, value }) => text !== shown && typeof value !== "boolean")
        .map(({ text, shown }) => `${text} = ${shown}`),
    },
    instead: machine.key(target) === machine.key(after) ? [] : changesBetween(before, target, machine),
    ...(sends && { sends: sends.name }),
    span: label.action.span,
    inputs: [...groupBy(inputs, ({ owner = "" }) => owner)].flatMap(([owner, own]) => {
      const others = machine.model.variables.filter((other) => !own.some(({ variable }) => variable === other));
      return snapshot(before, machine, new Set(others)).groups.filter((group) => group.owner === owner);
    }),
    lastChanges: inputs.flatMap(({ variable, owner }) => {
      const step =
        1 +
        trace.steps.findLastIndex((_, at) => {
          const earlier = image.of(stateAt(trace, at));
          return "value" in earlier && !is(earlier.value.get(variable, owner), before.get(variable, owner));
        });
      return step === 0 ? [] : { name: owner ? `${owner}.${variable.name}` : variable.name, step };
    }),
  };
}

function variablesReadBy(
  { action, self }: Label,
  { model }: Machine,
): readonly { readonly variable: Variable; readonly owner: string | undefined }[] {
  const code = allCodeIn(action);
  // In the definition behind `other.name`, `self` is that other process.
  const hasOneSelf = !code.some((part) => part.kind === "apply" && part.self && part.self.kind !== "self");
  return model.variables.flatMap((variable) => {
    const reads = code.flatMap((part) => (part.kind === "read" && part.variable === variable ? [part] : []));
    if (reads.length === 0) return [];
    const isOwn = hasOneSelf && reads.every(({ owner }) => owner?.kind === "self");
    return (isOwn ? [self] : (variable.process?.members ?? [undefined])).map((owner) => ({ variable, owner }));
  });
}

/** The changes of variables, and then the new messages. */
function changesBetween(before: State, after: State, machine: Machine): readonly string[] {
  const { model } = machine;
  const show = valueFormatter(machine);
  const parcelsOf = (state: State) => model.networks.flatMap(({ id }) => state.envelopes(id));
  const known = new Set(parcelsOf(before).map(({ text }) => text));
  const sent = parcelsOf(after).flatMap(({ envelope, text }) => (known.has(text) ? [] : envelope));
  const groups = groupBy(sent, (envelope) => `${envelope.from} ${messageText(envelope, show)}`);
  const arrows = [...groups.values()].map((same) =>
    arrow(
      same[0]!,
      same.map(({ to }) => to),
      show,
    ),
  );
  return [...stateChanges(model, before, after, undefined, show), ...arrows];
}
