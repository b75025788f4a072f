/** Finds the formulas that stay true once they are true, as far as the sampled steps show. */
import type { Atom, Environment } from "../clauses/index.ts";
import type { Samples } from "./sample.ts";

/** `rises`: some step makes it true. `falls`: some step makes it false. */
export function changesOf(atom: Atom, { predecessors }: Samples): { readonly rises: boolean; readonly falls: boolean } {
  const environment: Environment = [];
  let [rises, falls] = [0, 0];
  for (const [after, before] of predecessors) {
    after.table.forEachTuple(atom.variables, environment, () => {
      if (rises && falls) return;
      const [now, then] = [after.column(atom, environment), before.column(atom, environment)];
      for (let word = 0; word < after.width; word++) {
        rises |= after.words[now + word]! & ~before.words[then + word]!;
        falls |= ~after.words[now + word]! & before.words[then + word]!;
      }
    });
    if (rises && falls) break;
  }
  return { rises: rises !== 0, falls: falls !== 0 };
}
