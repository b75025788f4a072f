/**
 * Mutation tests for the comparison with the brute-force oracle. Each variant of the search has one planted bug, which
 * some random history must expose through a different verdict, a different prefix, or an order that fails validation.
 */

import { describe, expect, it } from "vitest";
import type * as Histories from "../../../../src/traces/histories/index.ts";
import type * as Objects from "../../../../src/traces/histories/objects/index.ts";
import { explainable } from "../../../integration/traces/histories/history-oracle.ts";
import { type PlantedBug, plantIn } from "../../../plant-bug.ts";
import { declaredIn, objectNames } from "../../../unit/traces/histories/objects.ts";
import {
  createHistory,
  lateEnqueue,
  rewrittenInitialValue,
  smallShape,
} from "../../../unit/traces/histories/random-history.ts";

type Variant = typeof Histories & typeof Objects;
const variantWith = (bug: Omit<PlantedBug, "what">) =>
  plantIn<Variant>("traces/histories", bug, ["index.ts", "objects/index.ts"]);

/** Histories that are too rare to be generated at random. They are tried first. */
const rare: Readonly<Record<string, readonly Histories.Operation[]>> = {
  queue: lateEnqueue,
  register: rewrittenInitialValue,
};

/** Describes the first seed for which the variant gives a wrong result, if there is one. */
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
        // These mean that the planted snippet no longer fits the source, not that the bug was found.
        if (error instanceof ReferenceError || error instanceof TypeError) throw error;
        return `${object}, seed ${seed}: ${error instanceof Error ? error.message : error}`;
      }
    }
  }
  return undefined;
}

const plantedBugs: readonly PlantedBug[] = [
  {
    what: "an operation is linearized before another that completed before it began",
    file: "search.ts",
    replace: "while (at !== ended && (begin[at] ?? 0) < limit) {\n        if (\n          at !== due",
    by: "while (at !== ended) {\n        if (\n          at !== due",
  },
  {
    what: "a read-only operation is linearized even if it is invalid",
    file: "search.ts",
    replace: " && this.states.next(this.#state, effect[at] ?? 0) !== noState)",
    by: ")",
  },
  {
    what: "the visited set ignores the open operations",
    file: "search.ts",
    replace: "new VisitedConfigurations(this.#width, 2 + this.#slotWords);",
    by: "new VisitedConfigurations(2, 2);",
  },
  {
    what: "the visited set ignores which pending operations were used",
    file: "search.ts",
    replace: "new VisitedConfigurations(this.#width, 2 + this.#slotWords);",
    by: "new VisitedConfigurations(2 + this.#slotWords, 2 + this.#slotWords);",
  },
  {
    what: "a configuration that used more pending operations subsumes one that used fewer",
    file: "visited-configurations.ts",
    replace: "if (this.#isSubset(chunk, start, row)) return false;",
    by: "if (this.#isSubset(row, 0, chunk, start)) return false;",
  },
  {
    what: "neither of two equivalent operations may go first",
    file: "search.ts",
    replace: "effect[at] === effect[operation] && (rank[at] ?? 0) < (rank[operation] ?? 0)",
    by: "effect[at] === effect[operation] && at !== operation",
  },
  {
    what: "pending operations never take effect",
    file: "search.ts",
    replace: "!this.#isOpen(this.#table.effect[pending] ?? 0, limit))",
    by: "false)",
  },
  {
    what: "a pending operation takes effect before its invocation",
    file: "search.ts",
    replace: "pending < operations.length && (begin[pending] ?? 0) < limit;",
    by: "pending < operations.length;",
  },
  {
    what: "an operation stays linearized after backtracking",
    file: "search.ts",
    replace: "    this.#linearized[operation] = 0;\n",
    by: "",
  },
  {
    what: "a slot is reused while its operation is open",
    file: "operation-table.ts",
    replace: "(endOf[ends] ?? 0) < (begin[operation] ?? 0)) {",
    by: "(endOf[ends] ?? 0) < (begin[operation] ?? 0) + 1.5) {",
  },
  {
    what: "failed operations take effect",
    file: "operation-table.ts",
    // A narrowing has no entries for failed operations, so passing one to it would only crash.
    replace: 'if (operation.outcome === "fail") continue;',
    by: 'if (operation.outcome === "fail" && narrowing) continue;',
  },
  {
    what: "lookahead ignores operations that shrink the state",
    file: "operation-table.ts",
    replace: "return !isReadOnly && !grows;",
    by: "return false;",
  },
  {
    what: "lookahead prunes a state that equals the future read",
    file: "objects/primitive.ts",
    replace: " : 0) <= whole",
    by: " : 0) < whole",
  },
  {
    what: "a queue is pruned although its items can be dequeued in order",
    file: "queue-states.ts",
    replace: "stay.to < this.#latestIn(",
    by: "stay.from < this.#latestIn(",
  },
  {
    what: "a pending enqueue whose item was dequeued is omitted",
    file: "objects/fifo-order.ts",
    replace: "const unneeded = times.get(canonical(value)) === 1 && isLost(value);",
    by: "const unneeded = times.get(canonical(value)) === 1;",
  },
  {
    what: "a pending enqueue must precede items that are dequeued earlier",
    file: "objects/fifo-order.ts",
    replace: "if ((later[middle]?.from ?? 0) > interval.to) low",
    by: "if ((later[middle]?.to ?? 0) < interval.to) low",
  },
  {
    what: "a write of the initial value counts as the only source of that value",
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
    what: "a value that was read is treated as unread",
    file: "objects/unique-values.ts",
    replace: "written === undefined || readers.has(written) ||",
    by: "written === undefined ||",
  },
  {
    what: "a value that a failed compare-and-set expected is treated as unobserved",
    file: "objects/unique-values.ts",
    replace: "missed.has(written) ||",
    by: "",
  },
  {
    what: "a write that only a failed compare-and-set observes is omitted",
    file: "objects/unique-values.ts",
    replace: " && missed.size === 0) return undefined;",
    by: ") return undefined;",
  },
  {
    what: "an operation that needs a unique state is pruned before that state occurs",
    file: "search.ts",
    replace: "const happened = from === fromStart ||",
    by: "const happened = true ||",
  },
  {
    what: "an operation is specialized without its result",
    file: "objects/specialize.ts",
    replace: 'if (fits.kind === "test") path.needs.push(fits.need);',
    by: "",
  },
  {
    what: "both branches of an `if` assume the same condition",
    file: "objects/specialize.ts",
    replace: "this.#given(opposite(test), ",
    by: "this.#given(test, ",
  },
  {
    what: "two different states get the same number",
    file: "state-table.ts",
    replace: ": canonical(state);",
    by: ': "";',
  },
  {
    what: "the position of the head of a queue is off by one",
    file: "queue-states.ts",
    replace: "this.#ancestor(last, length)",
    by: "this.#ancestor(last, Math.max(0, length - 1))",
  },
];

describe("random histories", () => {
  it("find no bug in the unmodified search", async () => {
    const same = await variantWith({
      file: "search.ts",
      replace: "none = -1;",
      by: "none = -1;",
    });
    expect(firstError(same, 500)).toBeUndefined();
  });

  it.each(plantedBugs.map((bug) => [bug.what, bug] as const))("expose the bug that %s", async (_, bug) => {
    const variant = await variantWith(bug);
    expect(firstError(variant)).toBeDefined();
  });
});
