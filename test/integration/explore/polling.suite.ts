/** Compares searches that fold and skip idle polls with searches that do neither, on generated workers. */
import { expect, it } from "vitest";
import { sfc32 } from "../../../src/base/random/index.ts";
import { explore } from "../../../src/index.ts";
import type { Sample } from "../../sample.ts";
import { slowIf } from "../../tiers.ts";
import { bank, handlers, queueOf, workerOf } from "./workers.mjs";

function randomSystem(seed: number) {
  const next = sfc32([seed, 5, 4], 12);
  const pick = <T>(...items: T[]): T => items[next() % items.length]!;
  const faults = pick({ crash: 1 }, { crash: 1 }, { fail: 1 }, { pause: 1 }, {});
  // Without faults, the unreduced search can afford a wait that is long enough for skips: 500 polls and a minute.
  const delay = Object.keys(faults).length === 0 ? pick(760_000, 911_000) : pick(0, 6000, 13_500);
  const [lease, work] = [pick(2500, 8000), pick(0, 0, 6000)];
  const worker = () =>
    workerOf({
      handler: pick(...Object.keys(handlers)),
      period: pick(1000, 1300),
      work,
      heartbeat: pick(undefined, 1000),
    });
  return {
    stores: { queue: queueOf({ delay, lease }), bank },
    nodes: "pause" in faults || work === 0 ? { a: worker(), b: worker() } : { a: worker() },
    faults,
    maxPause: lease + 3000,
    until: delay + 2 * (lease + work) + 10_000,
    delays: delay < 100_000 && !("pause" in faults) ? pick(0, 0, 1) : 0,
  };
}

export function pollingTests(sample: Sample): void {
  for (const [at, seed] of sample.seeds(sample.isExtended ? 80 : 4).entries())
    it(`finds the same results with and without folding, system ${at + 1}`, slowIf(at > 0), async () => {
      const search = async (reduce: boolean) => {
        const results = new Set<string>();
        const atUntil = ({ queue, bank }) => void results.add(`${bank.charges} charges, done: ${queue.isDone}`);
        const { statistics } = await explore({ ...randomSystem(seed), reduce, atUntil, maxStates: 5_000_000 });
        return { results: [...results].sort(), states: statistics.states };
      };
      const [folded, unfolded] = [await search(true), await search(false)];
      expect(folded.results).toEqual(unfolded.results);
      expect(folded.states).toBeLessThan(unfolded.states);
    });
}
