/** Decides whether a step that the model cannot follow is cut by a bound, or is wrong. */
import type { State, Step } from "../../../checker/interpreter/index.ts";
import { brokenRuleOf, excessesOf, type StepPart } from "../code/excess-values.ts";
import type { ModelSide } from "./model-side.ts";
import type { Sides, Unfollowed } from "./outcome.ts";

type Steps = readonly Step[] | undefined;

export interface UnfollowedStep {
  readonly states: readonly State[];
  readonly parts: readonly StepPart[];
  /** Whether no crash interrupts the step. */
  readonly isWhole: boolean;
  /** Returns the steps of a larger model that match, given the states in its types. */
  follow(side: ModelSide, states: readonly State[]): Steps;
  /** May return the result of an earlier `find` for the same view of the first larger model. */
  reuse?(side: ModelSide, states: readonly State[], find: () => Steps): Steps;
}

export function cutOrWrong({ model, unbounded }: Pick<Sides, "model" | "unbounded">, step: UnfollowedStep): Unfollowed {
  const { states, parts, isWhole, follow, reuse } = step;
  const { machine, cutCauses } = model;
  const larger = unbounded();
  if (!larger || brokenRuleOf(machine, parts) !== undefined) return "divergence";
  const adoptedBy = (side: ModelSide): readonly State[] => states.map((state) => side.adopted(state, machine));
  const ask = (side: ModelSide): Steps => follow(side, adoptedBy(side));
  const excesses = excessesOf(machine, parts);
  // If the model has room for the code's values and computes others, the larger one differs in a rule.
  const isWrong = (state: State): boolean =>
    isWhole &&
    excesses.length === 0 &&
    parts.some(({ node, effects }) => !model.agrees({ state, steps: [] }, node, effects));
  const causeOf = (steps: Steps) => steps && cutCauses.ofLargerSteps(states, steps, isWrong);
  const { first, own, enlarged } = larger;
  const cause =
    causeOf(reuse ? reuse(first, adoptedBy(first), () => larger.find(ask)) : larger.find(ask)) ??
    // A larger parameter can also disable the step, as in `when forall i in Id: done[i]`.
    (own.key === enlarged.key ? undefined : causeOf(larger.find(ask, own)));
  if (cause) larger.excuse(excesses, cutCauses.overflows.get(cause));
  if (cause || excesses.length === 0) return cause ?? "divergence";

  // The step may enumerate up to the limit that it exceeds, as when it appends to a full log and sends `log[1..Most]`.
  const wide = own.fork({ isStorageOnly: false });
  const keys = excesses.filter(({ isKey }) => isKey);
  // No parameter moves a literal limit, so nothing shows that a step beyond it is wrong.
  const isUnknown = !wide.makeRoom(keys) && keys.length > 0 && !own.source.grow;
  if (!isUnknown && !causeOf(larger.find(ask, wide))) return "divergence";
  larger.excuse(excesses);
  return cutCauses.ofEnumeratedType(excesses[0]!.exceeded!);
}
