/** Enumerates all renamings: every combination of one permutation per sort. */
import type { Members } from "./members.ts";

/** Returns the number of renamings. */
export const renamingCount = ({ numbered }: Members): number =>
  numbered.reduce((product, { count }) => product * factorial(count), 1);

const factorial = (count: number): number => (count < 2 ? 1 : count * factorial(count - 1));

/** Returns each renaming as an array from member number to image. The first is the identity. */
export function renamingsOf({ numbered, count }: Members): readonly (readonly number[])[] {
  let renamings: readonly (readonly number[])[] = [Array.from({ length: count }, (_none, member) => member)];
  for (const { first, count: size } of numbered) {
    const permutations = permutationsOf(Array.from({ length: size }, (_none, member) => first + member));
    renamings = renamings.flatMap((renaming) =>
      permutations.map((order) => renaming.map((image, member) => order[member - first] ?? image)),
    );
  }
  return renamings;
}

function permutationsOf(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, at) => permutationsOf(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));
}
