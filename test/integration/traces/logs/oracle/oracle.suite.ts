/** Compares the verdicts of `conform` with a brute-force search, on small random logs and on damaged copies of them. */
import { expect, it } from "vitest";
import { Cancelled } from "../../../../../src/base/support/index.ts";
import { createRandom } from "../../../../../src/conformance/simulation/random.ts";
import { conform } from "../../../../../src/traces/logs/index.ts";
import type { Sample } from "../../../../sample.ts";
import { isEvent, requestOf, textOf, verdictOf } from "../../../../unit/traces/logs/logs.ts";
import { isRun, maxGapEvents } from "./brute-force.ts";
import { damaged, type RandomLog, randomLog } from "./random-logs.ts";
import { modelOf } from "./system.ts";

/** A log that the totals of the faults cannot explain is searched again without them, which may not end soon. */
const maxWorkWithAnyFaults = 100;

/** Returns whether the log is a run. */
function compare({ variant, header, lines }: RandomLog, seed: number): boolean {
  const end = header.nodes.map((node) => [node, lines.filter((line) => isEvent(line) && line.node === node).length]);
  const text = textOf([header, ...lines, { end: Object.fromEntries(end) }]);
  const isExpected = isRun(variant, header, lines);
  // A longer gap or more faults might explain the log.
  const hasLimit = header.logged.faults !== true || lines.some((line) => "gap" in line && line.to === undefined);
  const allowed = isExpected ? ["accepted"] : hasLimit ? ["rejected", "unknown"] : ["rejected"];
  let work = 0;
  const checkpoint = () => {
    if (!isExpected && header.logged.faults !== true && ++work > maxWorkWithAnyFaults) throw new Cancelled("time");
  };
  const verdict = verdictOf(
    conform({ ...requestOf(modelOf(variant), text, { limits: { gap: maxGapEvents } }), checkpoint }),
  );
  expect(allowed, `seed ${seed}, ${JSON.stringify(variant)}\n${text}`).toContain(verdict);
  return isExpected;
}

export function oracleTests(sample: Sample): void {
  const size = 60;
  const batches = Array.from({ length: sample.isExtended ? 100 : 1 }, (_, at) => at);

  it.each(batches)("accepts exactly the logs that are runs, batch %i", (batch) => {
    let wrong = 0;
    for (const seed of sample.seeds(size * (batch + 1)).slice(-size)) {
      const random = createRandom(seed);
      const log = randomLog(random);
      expect(compare(log, seed), `seed ${seed} is a run`).toBe(true);
      for (let copy = 0; copy < 2; copy++) wrong += Number(!compare({ ...log, lines: damaged(random, log) }, seed));
    }
    expect(wrong).toBeGreaterThan(size / 4);
  });
}
