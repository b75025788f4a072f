/** Chooses the sizes that a pass suggests for `--grow`. */
import { type JobResult, parametersThatCut, sizesOf } from "../../../checker/driver/index.ts";
import { processCountParametersOf, sizeParametersOf } from "../../../language/ir/index.ts";

/** Beyond the numbers of processes, the command has only so many sizes, since each adds a search. */
const maxSizes = 3;

/**
 * The names of the sizes that cut the search, if there are any. If walks have gone beyond those, the sizes that they have
 * not raised instead: the numbers of processes first, and fault budgets before the remaining parameters.
 */
export function sizesToGrow({ job: { model }, verdict, beyondBounds }: JobResult): readonly string[] {
  // After `with { Slots = MaxEpoch }`, the size to grow is `MaxEpoch`.
  const bound = model.parameters.flatMap(({ name, boundTo }) => (boundTo?.length ? name : []));
  const sizes = sizesOf(model).flatMap(({ name }) => (bound.includes(name) ? [] : name));
  const cutting = parametersThatCut(model, verdict.statistics).filter((name) => sizes.includes(name));
  if (!beyondBounds || cutting.length === 0) return cutting;
  const isOpen = (name: string): boolean =>
    sizes.includes(name) && !beyondBounds.raised.some((one) => one.name === name);
  const processes = [...processCountParametersOf(model)].filter(isOpen);
  const budgets = model.faults.map(({ kind, total }) => `${kind}.${total === undefined ? "atOnce" : "total"}`);
  const all = new Set([...processes, ...cutting, ...budgets, ...sizeParametersOf(model)].filter(isOpen));
  return [...all].slice(0, Math.max(maxSizes, processes.length));
}
