/** Explains why a model does not allow a change: the violated property or the nearest action, and what to declare. */

import type { Pausable } from "../../base/row-search/index.ts";
import { positionAt, type Span, spanText } from "../../base/source/index.ts";
import type { Refusal, State, Step, Value } from "../../checker/interpreter/index.ts";
import type { Action, Property } from "../../language/ir/index.ts";
import { type FittedMachine, labelText, ModelLimit, refusalLines, selectReasons } from "../../traces/logs/index.ts";
import {
  declarationOf,
  differingParts,
  type PartDifference,
  summaryOf,
  type TargetValue,
} from "../../traces/matching/index.ts";
import { type Change, ChangeSearch, visibleActions } from "./change-search.ts";
import { hasValues, type Projection, variableName } from "./projections.ts";
import type { ModelViolation } from "./results.ts";
import { anySteps } from "./rules.ts";

/** A longer projection is described by the parts that have changed. */
const maxProjectionLength = 120;
const maxShownParts = 6;
const maxExplainedStates = 20;
const maxStatesForSuggestion = 2000;

interface Reason {
  readonly lines: readonly string[];
  readonly span?: Span;
}

const lineOf = ({ source, start }: Span) => ({ file: source.path, line: positionAt(source, start).line });

const differencesOf = (fitted: FittedMachine, state: State, targets: readonly TargetValue[]): PartDifference[] =>
  targets.flatMap((one) =>
    differingParts(state.get(one.variable, one.owner), one.value, (value) => fitted.show(value), variableName(one)),
  );

/** For example, `from { paid: false } to { paid: true }`. `before` is undefined for a new key. */
export function changeText(fitted: FittedMachine, change: Change, before: Projection | undefined, after: Projection) {
  const parts = change.starts.slice(0, 1).flatMap((start) => differencesOf(fitted, start, change.targets));
  if (parts.length === 0 || Math.max(before?.text.length ?? 0, after.text.length) <= maxProjectionLength)
    return `from ${before?.text ?? "its initial state"} to ${after.text}`;
  const side = (name: "one" | "other") => parts.slice(0, maxShownParts).map((part) => `${part.path}: ${part[name]}`);
  return `from { ${side("one").join(", ")}, … } to { ${side("other").join(", ")}, … }`;
}

/** `cause` completes "is violated by". */
export const propertyFailure = (
  { machine }: FittedMachine,
  { kind, name, span }: Property,
  cause: string,
): ModelViolation => ({
  kind: "invariant",
  message: `the ${kind} ${name} of ${machine.model.name} is violated by ${cause}`,
  source: lineOf(span),
});

/** `searches` have found no explanation, and the first of them has the rule `oneStep`. `text` describes the change. */
export function* rejectionOf(
  fitted: FittedMachine,
  change: Change,
  searches: readonly ChangeSearch[],
  text: string,
): Pausable<ModelViolation> {
  const property = searches.find(({ violation }) => violation)?.violation?.property;
  const suggestion = (yield* unlessLimited(suggestedDeclaration(fitted, change))) ?? [];
  if (property) return propertyFailure(fitted, property, [`the change ${text}`, ...suggestion].join("\n"));
  const states = searches[0]?.states.slice(0, maxExplainedStates) ?? [];
  const { lines = [], span } = (yield* unlessLimited(nearestAction(fitted, states, change.targets))) ?? {};
  return {
    kind: "model",
    message: [`${fitted.machine.model.name} has no step ${text}`, ...lines, ...suggestion].join("\n"),
    ...(span && { source: lineOf(span) }),
  };
}

/** The rejection is already certain, so a limit of the model only shortens its explanation. */
function* unlessLimited<Result>(work: Pausable<Result>): Pausable<Result | undefined> {
  try {
    return yield* work;
  } catch (problem) {
    if (problem instanceof ModelLimit) return undefined;
    throw problem;
  }
}

function* suggestedDeclaration(fitted: FittedMachine, change: Change): Pausable<readonly string[]> {
  const limits = { maxStates: maxStatesForSuggestion, findsAll: false };
  const [end] = (yield* new ChangeSearch(fitted, change, anySteps).run(limits)).ends;
  const actions = end ? visibleActions(end) : [];
  if (actions.length < 2) return [];
  const items = declarationOf(actions).map((item) => JSON.stringify(item));
  return [
    `The model needs ${actions.length} steps. If one transaction really performs them, add`,
    `  sequences: [[${items.join(", ")}]]`,
  ];
}

const withoutGuards = (action: Action): Action => ({
  ...action,
  guard: undefined,
  body: action.body.filter(({ kind }) => kind !== "require"),
});

const contains = (whole: PartDifference, { path }: PartDifference): boolean =>
  path.startsWith(whole.path) && !/^\w/.test(path.slice(whole.path.length));

const overlap = (one: PartDifference, other: PartDifference): boolean => contains(one, other) || contains(other, one);

/** Compares lexicographically. */
const precedes = (one: readonly number[], other: readonly number[]): boolean =>
  (one.map((value, at) => value - other[at]!).find((difference) => difference !== 0) ?? 0) < 0;

/**
 * The code does not name its action, as a log does. So each action runs without its guards, and the nearest is the one
 * whose result differs from the code's values in the fewest parts. In a tie, it is the one that makes more of the code's
 * changes, then the one that assigns fewer wrong values, and then one with a false guard.
 */
function* nearestAction(
  fitted: FittedMachine,
  states: readonly State[],
  targets: readonly TargetValue[],
): Pausable<Reason | undefined> {
  const { machine } = fitted;
  const changed = targets.filter((one) => states.some((state) => !hasValues(state, [one])));
  const writers = machine.model.actions.filter((action) =>
    changed.some(({ variable }) => summaryOf(action).writes.has(variable)),
  );
  if (changed.length === 0) return undefined;
  for (const one of changed) {
    const { type, span } = one.variable;
    const failure = machine.rangeError(type, one.value, variableName(one), span);
    if (failure) return { lines: [failure.message], span };
  }
  if (writers.length === 0) return { lines: [`No action changes ${changed.map(variableName).join(" or ")}.`] };
  let best: (Reason & { readonly rank: readonly number[] }) | undefined;
  let hasSteps = false;
  for (const action of writers) {
    const unguarded = withoutGuards(action);
    const written = targets.filter(({ variable }) => summaryOf(action).writes.has(variable));
    for (const state of states) {
      const changes = differencesOf(fitted, state, targets);
      for (const step of fitted.take(state, unguarded, targets, true).steps) {
        yield;
        const differences = differencesOf(fitted, step.target, targets);
        hasSteps = true;
        const made = changes.filter((change) => !differences.some((other) => overlap(change, other))).length;
        const distance = [differences.length, -made, written.filter((one) => !hasValues(step.target, [one])).length];
        if (best && !precedes([...distance, 0], best.rank)) continue;
        const refusals = refusalsOf(fitted, state, action, step);
        const isRefused = refusals.length > 0;
        const hasOnlyWrongValues = !isRefused && changed.every((one) => written.includes(one));
        const isRelated = made > 0 || differences.length === 0 || writers.length === 1 || hasOnlyWrongValues;
        const rank = [...distance, isRefused ? 0 : 1];
        if (!isRelated || (best && !precedes(rank, best.rank))) continue;
        best = { rank, ...(refusalReason(fitted, refusals) ?? mismatchReason(fitted, step, differences)) };
      }
    }
  }
  if (hasSteps) return best ?? { lines: ["No action makes a similar change."] };
  const refusals = writers.flatMap((action) => fitted.take(states[0]!, action, targets, true).refusals);
  return refusalReason(fitted, refusals);
}

/** Why the guarded action cannot take the step. Empty if it is enabled with the step's parameters. */
function refusalsOf({ machine }: FittedMachine, state: State, action: Action, { label }: Step): readonly Refusal[] {
  const parameters = new Map(label.parameters.map(({ name, value }) => [name, value]));
  // The rest of the body may pick from a huge domain.
  const body = action.body.slice(0, action.body.findLastIndex(({ kind }) => kind === "require") + 1);
  const filter = { action: { ...action, body }, self: label.self, parameters, explained: true };
  const { steps, refusals } = machine.take(state, filter);
  return steps.length > 0 ? [] : refusals;
}

/** The reason already says that the guard is false, so its value need not be listed. */
const withoutFalseGuard = (refusal: Refusal): Refusal => ({
  ...refusal,
  values: refusal.values.filter(({ text }) => text !== spanText(refusal.span)),
});

function refusalReason(fitted: FittedMachine, all: readonly Refusal[]): Reason | undefined {
  const { refusals } = selectReasons(all.map(withoutFalseGuard), []);
  const show = (value: Value) => fitted.show(value);
  return refusals[0] && { lines: refusals.flatMap((one) => refusalLines(one, show)), span: refusals[0].span };
}

const mismatchReason = (fitted: FittedMachine, { label }: Step, differences: readonly PartDifference[]): Reason => ({
  lines: [
    `The model can take ${labelText(label, (value) => fitted.show(value))}, but the values differ:`,
    ...differences
      .slice(0, maxShownParts)
      .map(({ path, one, other }) => `  ${path} is ${other} in the code, and ${one} in the model`),
  ],
  span: label.action.span,
});
