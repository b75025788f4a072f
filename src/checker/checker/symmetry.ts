/**
 * Whether a configuration is searched with symmetry: what is asked for, and what is in the way. Where nothing is said,
 * it is used wherever it is sound and there is something to be gained: not where the file says how many states there are,
 * which are all of them, and not where there are few, which people like to count.
 */
import { type Asymmetry, Followed, type Sort, symmetryOf } from "../../language/ir/index.ts";
import type { SymmetryUse } from "../counterexample/index.ts";
import { needsGraph } from "./needs-graph.ts";
import type { JobRequest, SymmetryPlan } from "./request.ts";
import type { Job } from "./selection.ts";

const fewStates = 20_000;
/** With fewer, a graph of orbits takes longer than that of all states, which is written while they are visited. */
const fewRenamings = 12;

export const allWereFew: SymmetryUse = {
  types: [],
  refused: [{ reason: "there are few states, and all were looked at" }],
  exact: true,
};

export const whereOrderShows: SymmetryUse = {
  types: [],
  refused: [{ reason: "a quantifier has no value for some member, and whether that is noticed depends on the order" }],
  exact: true,
};

export function planSymmetry({ model, configuration, isAsWritten }: Job, request: JobRequest): SymmetryPlan {
  const counts = configuration.outcomes.some(({ kind }) => kind === "states" || kind === "transitions");
  const obstacle = obstacleOf(request, isAsWritten && counts);
  if (obstacle !== undefined) return { sorts: [], use: useOf([], [{ reason: obstacle }]), fewStates: 0 };
  const { sorts, refused } = symmetryOf(model);
  const mustPay = request.symmetry === undefined && sorts.length > 0 && needsGraph(model);
  if (mustPay && renamingsAmong(new Followed(model, sorts, false).sorts) < fewRenamings) {
    const reason = "with so few renamings, behaviours are decided sooner on all states";
    return { sorts: [], use: useOf([], [...refused, { reason }]), fewStates: 0 };
  }
  return { sorts, use: useOf(sorts, refused), fewStates: request.symmetry === undefined ? fewStates : 0 };
}

/** `use`, and of which types only single states and steps were looked at up to renaming: of all but `sorts`. */
export function inBehaviours(use: SymmetryUse, sorts: readonly Sort[]): SymmetryUse {
  const named = use.types.filter((type) => !sorts.some(({ name }) => name === type));
  const reason = "in behaviours, where all its members have to be followed";
  return { ...use, refused: [...use.refused, ...named.map((type) => ({ type, reason }))] };
}

/** How many there are of those members that are not followed. */
export const renamingsAmong = (sorts: readonly Sort[]): number =>
  sorts.flatMap(({ members, followed }) => [...members.slice(followed).keys()]).reduce((all, at) => all * (at + 1), 1);

/** What keeps a search from using any symmetry, in words. */
function obstacleOf(request: JobRequest, counts: boolean): string | undefined {
  if (request.symmetry === "off") return "it is switched off";
  if (request.simulate) return "random walks look at single states";
  if (request.engine === "interpreter") return "the interpreter looks at all states";
  if (request.profile || request.coverage) return "all states are measured";
  if (counts && (request.compares || request.symmetry === undefined)) return "the file says how many states there are";
  return undefined;
}

const useOf = (sorts: readonly Sort[], refused: readonly Asymmetry[]): SymmetryUse => ({
  types: sorts.map(({ name }) => name),
  refused,
  exact: true,
});
