/** Compares the linearizability search with a brute-force oracle on random histories. */
import { describe, expect, it } from "vitest";
import { checkHistory, locateViolation, prefixOf } from "../../../../src/traces/histories/index.ts";
import type { Sample } from "../../../sample.ts";
import { objectNames, objectOf, specified } from "../../../unit/traces/histories/objects.ts";
import { createHistory, smallShape } from "../../../unit/traces/histories/random-history.ts";
import { explainable } from "./history-oracle.ts";

export function historySearchTests(sample: Sample): void {
  const runs = sample.isExtended ? 20_000 : 600;

  describe("a random history", () => {
    for (const object of objectNames) {
      it(`of a ${object} gets the same verdict and longest prefix as from the oracle`, () => {
        let wrong = 0;
        for (const seed of sample.seeds(runs)) {
          const operations = createHistory(seed, smallShape(object, seed));
          const answered = operations.filter((operation) => operation.outcome === "ok").length;
          const best = explainable(operations, object);
          const result = checkHistory(operations, { object: objectOf(object, operations) });
          const reached = result.partitions.reduce((sum, item) => sum + item.reached, 0);
          expect({ seed, verdict: result.verdict, reached }).toEqual({
            seed,
            verdict: best === answered ? "linearizable" : "violated",
            reached: best,
          });
          if (best < answered) wrong++;
        }
        // The comparison is only meaningful with a good mix of linearizable and non-linearizable histories.
        expect(wrong).toBeGreaterThan(runs / 8);
        expect(wrong).toBeLessThan((7 * runs) / 8);
      });
    }
  });

  describe("operations in a chain", { tags: "slow" }, () => {
    it.each(objectNames)("of a %s take effect in order, as in the oracle", (object) => {
      let changed = 0;
      for (const seed of sample.seeds(runs)) {
        // On a coarse clock, a client's operations overlap, and only the chain orders them.
        const free = createHistory(seed, smallShape(object, seed)).map((operation) => ({
          ...operation,
          begin: 6 * Math.floor(operation.begin / 6),
          end: 6 * Math.floor(operation.end / 6) + 5,
        }));
        const chained = free.map((operation) =>
          operation.outcome === "ok" ? { ...operation, chain: Number(operation.client.slice(1)) } : operation,
        );
        const answered = free.filter(({ outcome }) => outcome === "ok").length;
        const holds = explainable(chained, object) === answered;
        const { verdict } = checkHistory(chained, { object: objectOf(object, chained) });
        expect({ seed, verdict }).toEqual({ seed, verdict: holds ? "linearizable" : "violated" });
        if (holds !== (explainable(free, object) === answered)) changed++;
      }
      expect(changed).toBeGreaterThan(0);
    });
  });

  describe("the explanation of a violation", () => {
    it.each(objectNames)(
      "of a %s, located by bisection, is the first completion that the oracle cannot explain",
      (object) => {
        let located = 0;
        for (const seed of sample.seeds(runs / 4)) {
          const operations = createHistory(seed, smallShape(object, seed)).filter(({ outcome }) => outcome !== "fail");
          const result = checkHistory(operations, { object: objectOf(object, operations) });
          const partitions = result.partitions.map((one) => ({
            ...one,
            violation: one.violation && { ...one.violation, exact: false },
          }));
          const violation = locateViolation({ ...result, partitions }, operations, specified(object).objectFor)
            .partitions[0]?.violation;
          if (!violation?.exact) continue;
          const holdsUpTo = (position: number) => {
            const prefix = prefixOf({ operations, events: 0 }, position).operations;
            return explainable(prefix, object) === prefix.filter(({ outcome }) => outcome === "ok").length;
          };
          const { end } = violation.operation;
          expect([seed, holdsUpTo(end), holdsUpTo(end + 1)]).toEqual([seed, true, false]);
          located++;
        }
        expect(located).toBeGreaterThan(5);
      },
    );
  });
}
