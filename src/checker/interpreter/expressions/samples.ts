/** Computes the sample that replaces a large range in a random walk. It is defined in `language/ir/model/sampling.ts`. */
import { type Binder, maxSampleSize, randomsPerSampler, type Sampler } from "../../../language/ir/index.ts";
import { attempt } from "../states/failure.ts";
import { someAssignment } from "./bind.ts";
import { evaluateNumber, Scope } from "./scope.ts";

/** Returns the sample in ascending order, or undefined if the binder's domain is to be enumerated. */
export function sampleOf({ local }: Binder, scope: Scope): readonly number[] | undefined {
  const { sampling } = scope.universe.model;
  const sampler = sampling?.samplers.get(local.id);
  if (!sampling || !sampler) return undefined;
  const [low, high] = [evaluateNumber(sampler.low, scope), evaluateNumber(sampler.high, scope)];
  const size = high - low + 1;
  if (size <= sampling.maxEnumerated) return undefined;
  const { draw } = scope.evaluator;
  if (draw) draw.isSampled = true;
  if (draw && !sampler.isDecisive) draw.mayMissSteps = true;
  const values: number[] = [];
  const add = (value: number): void => {
    if (values.length < maxSampleSize) values.push(value);
  };
  add(low);
  add(high);
  for (let at = 0; at < randomsPerSampler; at++) {
    const offset = (draw?.randoms[sampler.firstRandom + at] ?? 0) % size;
    add(at === randomsPerSampler - 1 ? high - offset : low + offset);
  }
  // Boundaries are not part of the model's code, so they are evaluated without its observer and its samples.
  const quiet = new Scope(
    { ...scope.evaluator, observer: undefined, candidates: undefined },
    scope.view,
    scope.withOwnLocals(),
  );
  for (const { binders, value } of sampler.boundaries)
    attempt(() =>
      someAssignment(binders, undefined, quiet, () => {
        const found = attempt(() => evaluateNumber(value, quiet));
        if ("value" in found) for (const offset of [-1, 0, 1]) add(found.value + offset);
        return false;
      }),
    );
  const known = sampling.known
    .filter((step) =>
      sampler.earlier.every(({ id, name }) =>
        step.some((one) => one.name === name && one.value === scope.locals.get(id)),
      ),
    )
    .flatMap((step) =>
      step.flatMap(({ name, value }) => (name === local.name && typeof value === "number" ? value : [])),
    );
  const all = [...values.flatMap((value) => [value, ...onGrid(value, sampler)]), ...known];
  return [...new Set(all)].filter((value) => low <= value && value <= high).sort((a, b) => a - b);
}

function onGrid(value: number, { grid }: Sampler): readonly number[] {
  if (!grid) return [];
  const [modulus, exact] = [BigInt(grid.modulus), BigInt(value)];
  const below = exact - ((((exact - BigInt(grid.remainder)) % modulus) + modulus) % modulus);
  return [Number(below), Number(below + modulus)];
}
