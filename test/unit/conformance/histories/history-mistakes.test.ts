/**
 * The comparison with the slow way is worth something: each variant of the search has one mistake planted in it, and some
 * random history shows it, by another verdict, another prefix, or an order that does not hold what it claims.
 */

import { describe, expect, it } from "vitest";
import type * as Histories from "../../../../src/conformance/histories/index.ts";
import type * as Objects from "../../../../src/conformance/histories/objects/index.ts";
import { type PlantedBug, plantIn } from "../../../plant-bug.ts";
import { isSampled } from "../../../sample.ts";
import { explainable } from "./history-oracle.ts";
import { declaredIn, objectNames } from "./objects.ts";
import { createHistory, firstAgain, lateEnqueue, smallShape } from "./random-history.ts";

type Variant = typeof Histories & typeof Objects;
const variantWith = (bug: Omit<PlantedBug, "what">) =>
  plantIn<Variant>("conformance/histories", bug, ["index.ts", "objects/index.ts"]);

/** Tried first. */
const rare: Readonly<Record<string, readonly Histories.Operation[]>> = { queue: lateEnqueue, register: firstAgain };

/** The first seed whose history the variant judges wrongly. */
function firstError(variant: Variant, seeds = 3000): string | undefined {
  const specified = new Map(objectNames.map((name) => [name, variant.specificationOf(name, declaredIn(name)).value!]));
  for (let seed = 0; seed <= seeds; seed++) {
    for (const object of objectNames) {
      const operations = (seed === 0 ? rare[object] : undefined) ?? createHistory(seed, smallShape(object, seed));
      const best = explainable(operations, object);
      const answered = operations.filter((operation) => operation.outcome === "ok").length;
      try {
        const { verdict, partitions } = variant.checkHistory(operations, {
          object: specified.get(object)!.objectFor(operations) as Histories.SequentialObject,
          maxConfigurations: 10_000,
        });
        const right = best === answered ? "linearizable" : "violated";
        const reached = partitions.reduce((sum, item) => sum + item.reached, 0);
        if (verdict !== right || reached !== best) return `${object}, seed ${seed}`;
      } catch (error) {
        return `${object}, seed ${seed}: ${error instanceof Error ? error.message : error}`;
      }
    }
  }
  return undefined;
}

const mistakes: readonly PlantedBug[] = [
  {
    what: "an operation is placed before one that was over when it began",
    file: "search.ts",
    replace: "while (at !== ended && (begin[at] ?? 0) < limit) {\n        if (at !== due",
    by: "while (at !== ended) {\n        if (at !== due",
  },
  {
    what: "an observation is placed whether it fits or not",
    file: "search.ts",
    replace: " && this.states.next(this.state, effect[at] ?? 0) !== unfit)",
    by: ")",
  },
  {
    what: "configurations are told apart without the operations that are open",
    file: "search.ts",
    replace: "this.known = new KnownConfigurations(this.width, 2 + this.slotWords);",
    by: "this.known = new KnownConfigurations(2, 2);",
  },
  {
    what: "configurations are told apart without the pending operations that were used",
    file: "search.ts",
    replace: "this.known = new KnownConfigurations(this.width, 2 + this.slotWords);",
    by: "this.known = new KnownConfigurations(2 + this.slotWords, 2 + this.slotWords);",
  },
  {
    what: "who has used more pending operations is taken to be better",
    file: "known-configurations.ts",
    replace: "if (this.within(chunk, start, row)) return false;",
    by: "if (this.within(row, 0, chunk, start)) return false;",
  },
  {
    what: "of two operations with one meaning, neither may go first",
    file: "search.ts",
    replace: "effect[at] === effect[operation] && (rank[at] ?? 0) < (rank[operation] ?? 0)",
    by: "effect[at] === effect[operation] && at !== operation",
  },
  {
    what: "pending operations never happened",
    file: "search.ts",
    replace: "!this.isOpen(this.table.effect[pending] ?? 0, limit)) return pending;",
    by: "false) return pending;",
  },
  {
    what: "a pending operation happens before it begins",
    file: "search.ts",
    replace: "pending < operations.length && (begin[pending] ?? 0) < limit;",
    by: "pending < operations.length;",
  },
  {
    what: "an operation that was taken back stays placed",
    file: "search.ts",
    replace: "    this.placed[operation] = 0;\n",
    by: "",
  },
  {
    what: "a slot is given away while its operation is open",
    file: "timetable.ts",
    replace: "(endOf[ends] ?? 0) < (begin[operation] ?? 0)) {",
    by: "(endOf[ends] ?? 0) < (begin[operation] ?? 0) + 1.5) {",
  },
  {
    what: "failed operations happen",
    file: "timetable.ts",
    replace: '    if (operation.outcome === "fail") continue;\n',
    by: "",
  },
  {
    what: "looking ahead forgets what takes away",
    file: "timetable.ts",
    replace: "return !observes && !grows;",
    by: "return false;",
  },
  {
    what: "looking ahead sees too much in what is exactly right",
    file: "objects/primitive.ts",
    replace: " : 0) <= whole",
    by: " : 0) < whole",
  },
  {
    what: "a queue is given up when its items leave in their order",
    file: "queue-states.ts",
    replace: "stay.to < this.latestIn(",
    by: "stay.from < this.latestIn(",
  },
  {
    what: "a pending enqueue whose item was seen is left out",
    file: "objects/fifo-order.ts",
    replace: "const unneeded = times.get(canonical(value)) === 1 && isLost(value);",
    by: "const unneeded = times.get(canonical(value)) === 1;",
  },
  {
    what: "a pending enqueue has to happen before items that leave earlier",
    file: "objects/fifo-order.ts",
    replace: "if ((later[middle]?.from ?? 0) > stay.to) low",
    by: "if ((later[middle]?.to ?? 0) < stay.to) low",
  },
  {
    what: "a value that was there at first counts as written once",
    file: "objects/unique-values.ts",
    replace: 'if (writers.has(first)) writers.set(first, "several");',
    by: "",
  },
  {
    what: "a value that two operations write counts as written once",
    file: "objects/unique-values.ts",
    replace: 'writers.has(written) ? "several" : operation',
    by: "operation",
  },
  {
    what: "a value that somebody read is taken for one that nobody read",
    file: "objects/unique-values.ts",
    replace: "written === undefined || readers.has(written) ||",
    by: "written === undefined ||",
  },
  {
    what: "a value that a compare-and-set did not find is taken for one that nobody looks for",
    file: "objects/unique-values.ts",
    replace: "missed.has(written) ||",
    by: "",
  },
  {
    what: "a write that only a mismatch shows is left out",
    file: "objects/unique-values.ts",
    replace: " && missed.size === 0) return undefined;",
    by: ") return undefined;",
  },
  {
    what: "what fits one state only is given up before that state was there",
    file: "search.ts",
    replace: "const happened = from === fromStart ||",
    by: "const happened = true ||",
  },
  {
    what: "an operation is specialized without its answer",
    file: "objects/specialize.ts",
    replace: 'if (fits.kind === "test") path.needs.push(fits.need);',
    by: "",
  },
  {
    what: "both branches are taken on one condition",
    file: "objects/specialize.ts",
    replace: "this.given(opposite(test), ",
    by: "this.given(test, ",
  },
  {
    what: "two different states have one number",
    file: "state-table.ts",
    replace: ": canonical(state);",
    by: ': "";',
  },
  {
    what: "the head of a queue is looked for at the wrong distance from its end",
    file: "queue-states.ts",
    replace: "this.ancestor(last, length)",
    by: "this.ancestor(last, Math.max(0, length - 1))",
  },
];

describe("a random history shows, when", () => {
  it("nothing is changed, nothing", async () => {
    const same = await variantWith({
      file: "search.ts",
      replace: "none = -1;",
      by: "none = -1;",
    });
    expect(firstError(same, 500)).toBeUndefined();
  });

  it.each(mistakes.filter((_, at) => isSampled(at, 9)).map((mistake) => [mistake.what, mistake] as const))(
    "%s",
    async (_, mistake) => {
      const variant = await variantWith(mistake);
      expect(firstError(variant)).toBeDefined();
    },
  );
});
