/**
 * Explains a step that violates a refinement in terms of the abstract model: the abstract states before and after, and
 * the closest abstract action with the guard that blocks it.
 */

import type { Span } from "../../base/source/index.ts";
import type { Property } from "../../language/ir/index.ts";
import type { Image, Machine, State } from "../interpreter/index.ts";
import { lastState, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
import { type Snapshot, snapshot } from "./formatted-trace.ts";
import { stateChanges } from "./text/changes.ts";
import { oneLine } from "./text/expressions.ts";
import { actionText } from "./text/label.ts";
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
    readonly span: Span;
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
    nearest: before && nearestOf(image, before, after),
  };
}

function nearestOf(image: Image, before: State, after: State): RefinementExplanation["nearest"] {
  const { machine } = image;
  const found = image.nearest(before, after);
  if (!found) return undefined;
  const { label, refusal, target } = found;
  const show = valueFormatter(machine);
  return {
    action: label.self === undefined ? actionText(label, show) : `${label.self}.${actionText(label, show)}`,
    refusal: refusal && {
      reason: refusal.reason,
      span: refusal.span,
      values: refusal.values
        .map(({ text, value, type }) => ({ text: oneLine(text), value, shown: show(value, type) }))
        .filter(({ text, shown, value }) => text !== shown && typeof value !== "boolean")
        .map(({ text, shown }) => `${text} = ${shown}`),
    },
    instead: machine.key(target) === machine.key(after) ? [] : changesBetween(before, target, machine),
    span: label.action.span,
  };
}

const changesBetween = (before: State, after: State, machine: Machine): readonly string[] =>
  stateChanges(machine.model, before, after, undefined, valueFormatter(machine));
