/**
 * Decides whether to search a configuration with symmetry reduction. By default it is used whenever it is sound and
 * worthwhile. It is not used if the file expects state counts, which refer to the full state space, or if the model is
 * so small that users may want to count its states.
 */
import { type Asymmetry, type Sort, symmetryOf, TrackedMembers } from "../../../language/ir/index.ts";
import type { SymmetryUse } from "../../counterexample/index.ts";
import type { JobRequest, SymmetryPlan } from "../request/request.ts";
import type { Job } from "../selection/selection.ts";
import { needsGraph } from "./needs-graph.ts";

export const fewStates = 20_000;
/**
 * With fewer renamings than this, building a graph of orbits takes longer than recording the full graph during the
 * search.
 */
const minRenamings = 12;

export const skippedForSmallModel: SymmetryUse = {
  types: [],
  refused: [{ reason: "the model is small, so all states were explored" }],
  exact: true,
};

export const skippedForPartialOrder: SymmetryUse = {
  types: [],
  refused: [{ reason: "partial-order reduction decided the model" }],
  exact: true,
};

export const skippedForOrderDependence: SymmetryUse = {
  types: [],
  refused: [
    {
      reason:
        "a quantifier's body is undefined for some member, and whether that is detected depends on the order of members",
    },
  ],
  exact: true,
};

export const expectsCounts = ({ configuration, isAsWritten }: Job): boolean =>
  isAsWritten && configuration.outcomes.some(({ kind }) => kind === "states" || kind === "transitions");

export function planSymmetry(job: Job, request: JobRequest): SymmetryPlan {
  const { model } = job;
  const obstacle = obstacleOf(request, expectsCounts(job));
  if (obstacle !== undefined) return { sorts: [], use: useOf([], [{ reason: obstacle }]), fewStates: 0 };
  const { sorts, refused } = symmetryOf(model);
  const mustBeWorthwhile = request.symmetry === undefined && sorts.length > 0 && needsGraph(model);
  if (mustBeWorthwhile && renamingsAmong(new TrackedMembers(model, sorts, false).sorts) < minRenamings) {
    const reason = "there are so few renamings that temporal properties are faster to check on all states";
    return { sorts: [], use: useOf([], [...refused, { reason }]), fewStates: 0 };
  }
  return { sorts, use: useOf(sorts, refused), fewStates: request.symmetry === undefined ? fewStates : 0 };
}

/**
 * Adds to `use` the types that were reduced in the safety search but not in the liveness check, which are those not in
 * `sorts`.
 */
export function withLivenessSymmetry(use: SymmetryUse, sorts: readonly Sort[]): SymmetryUse {
  const named = use.types.filter((type) => !sorts.some(({ name }) => name === type));
  const reason = "only for temporal properties, which must track each of its members";
  return { ...use, refused: [...use.refused, ...named.map((type) => ({ type, reason }))] };
}

/** The number of permutations of the members that are not tracked individually. */
export const renamingsAmong = (sorts: readonly Sort[]): number =>
  sorts.flatMap(({ members, followed }) => [...members.slice(followed).keys()]).reduce((all, at) => all * (at + 1), 1);

/** Returns the reason why the search cannot use symmetry at all, if there is one. */
function obstacleOf(request: JobRequest, counts: boolean): string | undefined {
  if (request.symmetry === "off") return "it is turned off";
  if (request.simulate) return "random walks visit individual states";
  if (request.engine === "interpreter") return "the interpreter explores all states";
  if (request.profile || request.coverage) return "profiling and coverage measure all states";
  if (counts && (request.compares || request.symmetry === undefined))
    return "the file expects a number of states or transitions";
  return undefined;
}

const useOf = (sorts: readonly Sort[], refused: readonly Asymmetry[]): SymmetryUse => ({
  types: sorts.map(({ name }) => name),
  refused,
  exact: true,
});
