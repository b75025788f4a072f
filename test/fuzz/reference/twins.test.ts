/**
 * Checks that the checker agrees with the reference models on a seeded sample (a larger one with `LOCKSTEP_FULL`;
 * `npm run soundness` has no limit), and that all planted bugs still apply to the sources.
 */
import { expect, it } from "vitest";
import { lookAtFormulas } from "../../unit/checker/explore/liveness/random-graphs.ts";
import { planted } from "../soundness/planted.ts";
import { edited } from "../soundness/planted-run.ts";
import { lookAtEachValue } from "../sum-types/each-value.ts";
import { lookAtStores } from "../sum-types/stores.ts";
import { lookAtSums } from "../sum-types/sums.ts";
import { lookAtWalk } from "../walks/walk.ts";
import { lookAtMaze, lookAtTwin } from "./examine.ts";

const full = process.env.LOCKSTEP_FULL !== undefined;
const seed = 7;

it.each([
  ["twins", lookAtTwin, full ? 80 : 4],
  ["walks", lookAtWalk, full ? 30 : 2],
  ["mazes", lookAtMaze, full ? 40 : 2],
  ["sums", lookAtSums, full ? 30 : 2],
  ["stores", lookAtStores, full ? 25 : 1],
  ["values", lookAtEachValue, full ? 15 : 1],
  ["formulas", lookAtFormulas, full ? 300 : 10],
])("the checker agrees with the oracle on random %s", async (name, look, runs) => {
  for (let run = 0; run < runs; run++) {
    const finding = await look(seed, run);
    const again = `npm run soundness -- --only ${name} --seed ${seed} --run ${run}`;
    expect(finding?.differences ?? [], again).toEqual([]);
  }
});

it("every planted bug still applies to the sources", () => {
  const misfits = planted.filter((one) => edited(".", one) === undefined);
  expect(misfits.map(({ name }) => name)).toEqual([]);
});
