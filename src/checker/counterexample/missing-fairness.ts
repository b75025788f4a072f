/** Finds the steps that the loop of a liveness counterexample could take but never does, and the `fair` line for each. */
import { cached } from "../../base/support/index.ts";
import { type Action, canBeFair, valuesOf } from "../../language/ir/index.ts";
import type { Label, Machine } from "../interpreter/index.ts";
import { loopChoices } from "./behaviours/behaviour.ts";
import type { Trace } from "./behaviours/trace.ts";
import { cutActionsOf, hasCuttingConstraint } from "./cut-actions.ts";
import { arrow, parameterTexts } from "./text/label.ts";
import { type Show, valueFormatter } from "./text/show.ts";

export interface MissingFairness {
  /** `weak` if the steps are enabled throughout the loop, and `strong` if only in some of its states. */
  readonly strength: "weak" | "strong";
  /** For example, `n1: vote`. */
  readonly steps: readonly string[];
  /** Targets of a `fair` declaration, such as `Node.vote`. Each one alone makes the trace unfair. */
  readonly targets: readonly string[];
  /** Why there are no targets. */
  readonly obstacle?: Obstacle;
}

/** With `sameChannel`, the loop delivers other messages of the same type, sender and receiver. */
type Obstacle =
  | { readonly kind: "constraint" | "cut" | "sameChannel" }
  | { readonly kind: "fairActionCut"; readonly action: string };

/** A fairness condition that the model could declare. */
interface Candidate {
  readonly target: string;
  /** A `for each` clause with its leading space, or empty. Absent if no clause singles the step out. */
  readonly forEach?: string;
  /** Which of the declaration's conditions it is. */
  readonly step: string;
}

export const qualifiedName = ({ process, name }: Action): string => (process ? `${process.name}.${name}` : name);

/** The target of `fair` that is suggested for an action. It may cover other actions too. */
function targetOf(action: Action): string {
  if (action.receives) return `deliver ${action.receives.message.name}`;
  return action.kind === "action" || action.kind === "step" ? qualifiedName(action) : action.kind;
}

/** Returns a function that says why fairness for a target could make a property hold only because steps are cut. */
export function cutObstacles({ model }: Machine, cutBy?: readonly string[]): (target: string) => Obstacle | undefined {
  if (hasCuttingConstraint(model, cutBy)) return () => ({ kind: "constraint" });
  const actions = cutActionsOf(model, cutBy).filter(canBeFair);
  // A name alone covers the actions of all processes, or a process.
  const targets = new Set(actions.flatMap((one) => [targetOf(one), one.name, one.process?.name ?? one.name]));
  // Any further fairness may force a run on to where this action is cut.
  const fair = model.behaviours.fairness.flatMap((one) => one.patterns).find(({ action }) => actions.includes(action));
  return (target) =>
    targets.has(target) ? { kind: "cut" } : fair && { kind: "fairActionCut", action: qualifiedName(fair.action) };
}

/** The conditions that a step would satisfy: first the plain one, and then those with `for each`. */
function candidatesOf(label: Label, show: Show): readonly Candidate[] {
  const { action, self, envelope, forged } = label;
  if (forged || !canBeFair(action)) return [];
  const target = targetOf(action);
  if (action.receives && envelope) {
    return [
      { target, forEach: "", step: target },
      { target, forEach: " for each from, to", step: `${target} from ${envelope.from} to ${envelope.to}` },
      { target, step: `deliver ${arrow(envelope, [envelope.to], show)}` },
    ];
  }
  const step = self === undefined ? action.name : `${self}: ${action.name}`;
  if (action.kind !== "action" && action.kind !== "step") return [{ target, forEach: "", step }];
  const values = parameterTexts(label, show);
  const byParameter = action.parameters.flatMap(({ local }, at) =>
    cached(enumerable, local, () => /^\w+$/.test(local.name) && valuesOf(local.type, action.span) !== undefined)
      ? { target, forEach: ` for each ${local.name}`, step: `${step} with ${local.name} = ${values[at]}` }
      : [],
  );
  return [{ target, forEach: "", step }, ...byParameter];
}

/** Whether `for each` accepts a parameter. It does not accept a pattern, or a type with too many values. */
const enumerable = new WeakMap<object, boolean>();

/**
 * Returns the weakest assumptions that rule the trace out: strong fairness only if weak fairness does not, and `for each`
 * only if the plain declaration does not. Undefined if the loop takes every step that it can.
 *
 * It suggests no target that could hide a bug behind the bounds `cutBy`.
 */
export function missingFairness(
  trace: Trace,
  machine: Machine,
  cutBy?: readonly string[],
): MissingFairness | undefined {
  const show = valueFormatter(machine);
  const choices = loopChoices(trace, machine);
  const untaken = new Map<string, Candidate & { readonly enabledAt: Set<number> }>();
  for (const [at, { enabled }] of choices.entries())
    for (const one of enabled.flatMap((label) => candidatesOf(label, show)))
      cached(untaken, one.step, () => ({ ...one, enabledAt: new Set<number>() })).enabledAt.add(at);
  for (const { taken } of choices) for (const { step } of taken ? candidatesOf(taken, show) : []) untaken.delete(step);
  if (untaken.size === 0) return undefined;

  const obstacleTo = cutObstacles(machine, cutBy);
  const declarable = [...untaken.values()].filter(({ forEach }) => forEach !== undefined);
  const safe = declarable.filter(({ target }) => !obstacleTo(target));
  const best = [safe, declarable].find(({ length }) => length > 0) ?? [...untaken.values()];
  const weak = best.filter(({ enabledAt }) => enabledAt.size === choices.length);
  const all = weak.length > 0 ? weak : best;
  const plainTargets = new Set(all.flatMap(({ target, forEach }) => (forEach ? [] : target)));
  const chosen = all.filter(({ target, forEach }) => !forEach || !plainTargets.has(target));
  const fact = { strength: weak.length > 0 ? "weak" : "strong", steps: chosen.map(({ step }) => step) } as const;
  if (safe.length > 0) return { ...fact, targets: [...new Set(chosen.map(({ target, forEach }) => target + forEach))] };
  const obstacles = chosen.flatMap(({ target }) => obstacleTo(target) ?? []);
  const obstacle = obstacles.find(({ kind }) => kind === "fairActionCut") ?? obstacles[0];
  return { ...fact, targets: [], obstacle: obstacle ?? { kind: "sameChannel" } };
}
