/**
 * The checker says of random models what their second text says: a seeded sample, more of them for `LOCKSTEP_FULL`, any number by
 * `npm run soundness`. And the known mistakes that it is tried on can still be put back.
 */
import { expect, it } from "vitest";
import { examinations } from "../soundness/examinations.ts";
import { planted } from "../soundness/planted.ts";
import { edited } from "../soundness/planted-run.ts";

const full = process.env.LOCKSTEP_FULL !== undefined;
const seed = 7;

it.each([
  ["twins", full ? 90 : 5],
  ["walks", full ? 40 : 2],
  ["mazes", full ? 40 : 2],
  ["sums", full ? 40 : 2],
  ["stores", full ? 40 : 2],
  ["formulas", full ? 400 : 10],
])("random %s are judged as they are meant", { timeout: full ? 3_600_000 : 300_000 }, async (name, runs) => {
  const { look } = examinations.find((one) => one.name === name)!;
  for (let run = 0; run < runs; run++) {
    const finding = await look(seed, run);
    const again = `npm run soundness -- --only ${name} --seed ${seed} --run ${run}`;
    expect(finding?.differences ?? [], again).toEqual([]);
  }
});

it("every planted mistake fits the sources", () => {
  const misfits = planted.filter((one) => edited(".", one) === undefined);
  expect(misfits.map(({ name }) => name)).toEqual([]);
});
