/** Chooses the sizes that a pass suggests for `--grow`. */
import { type JobResult, sizesOf } from "../../../checker/driver/index.ts";
import { cuttingBoundsOf } from "../../../language/ir/index.ts";

/** The names of the sizes that set a bound that cut the search, or a capacity that dropped or blocked a send. */
export function sizesThatCut({ job: { model }, verdict }: JobResult): readonly string[] {
  const { cut, cutBy, fullNetworks = [] } = verdict.statistics;
  // If the search could not tell which bounds cut steps, the verdict lists all of them.
  const candidates = cut === 0 || cutBy ? [] : cuttingBoundsOf(model).bounds.flatMap(({ settings }) => settings);
  const names = new Set([
    ...candidates.map(({ name }) => name),
    ...[...(cutBy ?? []), ...fullNetworks].flatMap(({ parameters }) => parameters),
  ]);
  const sizes = sizesOf(model);
  return [...names].filter((name) => sizes.some((size) => size.name === name));
}
