/** Finds the steps that the loop of a liveness counterexample could take but never does, and the `fair` line for each. */
import { cached } from "../../base/support/index.ts";
import { type Action, canBeFair, valuesOf } from "../../language/ir/index.ts";
import type { Label, Machine } from "../interpreter/index.ts";
import { loopChoices } from "./behaviours/behaviour.ts";
import { lastState, type Trace } from "./behaviours/trace.ts";
import { cutActionsOf } from "./cut-actions.ts";
import { parameterTexts } from "./text/label.ts";
import { type Show, valueFormatter } from "./text/show.ts";

export interface MissingFairness {
  /** `weak` if the steps are enabled throughout the loop, and `strong` if only in some of its states. */
  readonly strength: "weak" | "strong";
  /** For example, `n1: vote`. */
  readonly steps: readonly string[];
  /** Targets of a `fair` declaration, such as `Node.vote`. Each one alone makes the trace unfair. */
  readonly targets: readonly string[];
}

/** A fairness condition that the model could declare. */
interface Candidate {
  readonly target: string;
  /** A `for each` clause with its leading space, or empty. */
  readonly forEach: string;
  /** Which of the declaration's conditions it is. */
  readonly step: string;
}

export const qualifiedName = ({ process, name }: Action): string => (process ? `${process.name}.${name}` : name);

/** The target of `fair` that is suggested for an action. It may cover other actions too. */
function targetOf(action: Action): string {
  if (action.receives) return `deliver ${action.receives.message.name}`;
  return action.kind === "action" || action.kind === "step" ? qualifiedName(action) : action.kind;
}

/** The targets that cover an action that a bound cuts. A name alone covers the actions of all processes, or a process. */
export function cutTargets({ model }: Machine, cutBy?: readonly string[]): ReadonlySet<string> {
  const actions = cutActionsOf(model, cutBy).filter(canBeFair);
  return new Set(actions.flatMap((one) => [targetOf(one), one.name, one.process?.name ?? one.name]));
}

/** Whether the last state fails a constraint, which cuts every step that changes it. */
export const endsOutsideConstraints = (trace: Trace, machine: Machine): boolean =>
  machine.model.constraints.some((constraint) => {
    const result = machine.evaluate(constraint, lastState(trace));
    return !("value" in result && result.value);
  });

/** The conditions that a step would satisfy: first the plain one, and then those with `for each`. */
function candidatesOf(label: Label, show: Show): readonly Candidate[] {
  const { action, self, envelope, forged } = label;
  if (forged || !canBeFair(action)) return [];
  const target = targetOf(action);
  if (action.receives && envelope) {
    return [
      { target, forEach: "", step: target },
      { target, forEach: " for each from, to", step: `${target} from ${envelope.from} to ${envelope.to}` },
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
 * It omits actions that the bounds `cutBy` cut in any state. Their fairness would also rule out the real bugs.
 */
export function missingFairness(
  trace: Trace,
  machine: Machine,
  cutBy?: readonly string[],
): MissingFairness | undefined {
  if (endsOutsideConstraints(trace, machine)) return undefined;
  const cut = cutTargets(machine, cutBy);
  const show = valueFormatter(machine);
  const choices = loopChoices(trace, machine);
  const untaken = new Map<string, Candidate & { readonly enabledAt: Set<number> }>();
  for (const [at, { enabled }] of choices.entries())
    for (const one of enabled.flatMap((label) => candidatesOf(label, show)))
      if (!cut.has(one.target))
        cached(untaken, one.step, () => ({ ...one, enabledAt: new Set<number>() })).enabledAt.add(at);
  for (const { taken } of choices) for (const { step } of taken ? candidatesOf(taken, show) : []) untaken.delete(step);
  if (untaken.size === 0) return undefined;

  const weak = [...untaken.values()].filter(({ enabledAt }) => enabledAt.size === choices.length);
  const all = weak.length > 0 ? weak : [...untaken.values()];
  const plainTargets = new Set(all.flatMap(({ target, forEach }) => (forEach ? [] : target)));
  const chosen = all.filter(({ target, forEach }) => !forEach || !plainTargets.has(target));
  return {
    strength: weak.length > 0 ? "weak" : "strong",
    steps: chosen.map(({ step }) => step),
    targets: [...new Set(chosen.map(({ target, forEach }) => target + forEach))],
  };
}
