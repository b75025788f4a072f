/**
 * Checks that the checker agrees with the reference models on a seeded sample (a larger one with `LOCKSTEP_FULL`;
 * `npm run soundness` has no limit), and that all planted bugs still apply to the sources.
 */
import { expect, it } from "vitest";
import { isFull } from "../../sample.ts";
import { checkRandomFormulas } from "../../unit/checker/explore/liveness/random-graphs.ts";
import { planted } from "../soundness/planted.ts";
import { edited } from "../soundness/planted-run.ts";
import { fuzzEachValue } from "../sum-types/each-value.ts";
import { fuzzStores } from "../sum-types/stores.ts";
import { fuzzSums } from "../sum-types/sums.ts";
import { fuzzWalk } from "../walks/walk.ts";
import { fuzzMaze, fuzzTwin } from "./examine.ts";

const seed = 7;

it.each([
  ["twins", fuzzTwin, isFull ? 80 : 4],
  ["walks", fuzzWalk, isFull ? 30 : 2],
  ["mazes", fuzzMaze, isFull ? 40 : 2],
  ["sums", fuzzSums, isFull ? 30 : 2],
  ["stores", fuzzStores, isFull ? 25 : 1],
  ["values", fuzzEachValue, isFull ? 15 : 1],
  ["formulas", checkRandomFormulas, isFull ? 300 : 10],
])("the checker agrees with the oracle on random %s", async (name, look, runs) => {
  for (let run = 0; run < runs; run++) {
    const finding = await look(seed, run);
    const again = `npm run soundness -- --only ${name} --seed ${seed} --run ${run}`;
    expect(finding?.differences ?? [], again).toEqual([]);
  }
});

it("every planted bug still applies to the sources", () => {
  const stale = planted.filter((one) => edited(".", one) === undefined);
  expect(stale.map(({ name }) => name)).toEqual([]);
});
