/**
 * Compares the steps that the goal check follows with those of the plain search, whether the table-driven search has
 * kept them or computes them again beyond its memory limit.
 */
import { afterEach, describe, expect, it, vi } from "vitest";
import { PlainExplorer } from "../../../../src/conformance/compare/plain-explorer.ts";
import type { Explorer } from "../../../../src/conformance/compare/product/explored-states.ts";
import { KeptSteps } from "../../../../src/conformance/compare/tables/kept-steps.ts";
import { TableExplorer } from "../../../../src/conformance/compare/tables/table-explorer.ts";
import { lockstep, type Protocol } from "../../../../src/index.ts";
import { withoutTime } from "../../../fuzz/compare/outcome.ts";
import { coordinator, manager } from "../../../unit/conformance/compare/two-phase-commit.ts";

afterEach(() => void vi.restoreAllMocks());

const correct: Protocol = {
  model: "models/two-phase-commit.spec",
  config: "recovers",
  set: { Managers: 2, "crash.total": 1 },
  processes: { Coordinator: coordinator, ResourceManager: manager },
  goal: {
    missing: (states: ReadonlyMap<string, { readonly vote?: string }>) =>
      [...states.values()].some(({ vote }) => vote === "Prepared") ? "a manager is in doubt" : undefined,
  },
};

/** The last `update` starts no timer. It is on no first path, because `create` leads to the same product state. */
const forgetful: Protocol = {
  model: "test/integration/conformance/compare/outbox.spec",
  processes: {
    Server: {
      matching: "inferred",
      recover: () => ({ dirty: false, writes: 0 }),
      step({ dirty, writes }, { type }) {
        if (type === "flush") return { state: { dirty: false, writes } };
        if (type === "start" || dirty || writes === 12) return undefined;
        const state = { dirty: true, writes: writes + 1 };
        return type === "update" && writes === 11 ? { state } : { state, later: { type: "flush", after: 100 } };
      },
    },
  },
  goal: {
    missing: (states: ReadonlyMap<string, { readonly dirty: boolean }>) =>
      states.get("server")!.dirty ? "not flushed" : undefined,
  },
};

/** Returns the result of a search, and the steps of each product state that the goal check expands, in order. */
async function observe(protocol: Protocol, engine: "tables" | "interpreter") {
  const expansions: { index: number; steps: string[] }[] = [];
  const prototype: Explorer = (engine === "tables" ? TableExplorer : PlainExplorer).prototype;
  const { timedGraph } = prototype;
  vi.spyOn(prototype, "timedGraph").mockImplementation(function (this: Explorer, starts) {
    const graph = timedGraph.call(this, starts);
    return {
      ...graph,
      eachStep(index, visit) {
        const steps: string[] = [];
        expansions.push({ index, steps });
        graph.eachStep(index, (target, effect) => {
          steps.push(`${target} ${JSON.stringify(starts.running.effects.get(effect))}`);
          visit(target, effect);
        });
      },
    };
  });
  const result = await lockstep(protocol, {}, { engine }).then(
    (report) => JSON.stringify(report),
    ({ message }: Error) => withoutTime(message),
  );
  return { result, expansions };
}

describe("the goal check follows the steps of the plain search", { tags: "slow" }, () => {
  it.each<[string, Protocol, string]>([
    ["in correct code", correct, '"pairs":261'],
    ["in a partial search", { ...correct, maxStates: 150, partial: true }, '"pairs":15'],
    ["to a livelock", forgetful, "not flushed"],
  ])("%s", async (_name, protocol, text) => {
    const plain = await observe(protocol, "interpreter");
    expect(plain.result).toContain(text);
    const indexes = plain.expansions.map(({ index }) => index);
    expect(Math.max(...indexes)).toBeGreaterThan(20);
    for (const rows of [1, 20, Number.POSITIVE_INFINITY]) {
      vi.restoreAllMocks();
      vi.spyOn(KeptSteps.prototype, "bytes", "get").mockImplementation(function (this: KeptSteps) {
        return this.rows < rows ? 0 : Number.POSITIVE_INFINITY;
      });
      const each = vi.spyOn(KeptSteps.prototype, "each");
      expect(await observe(protocol, "tables"), `${rows} rows`).toEqual(plain);
      expect(each.mock.calls.map(([index]) => index)).toEqual(indexes.filter((index) => index < rows));
    }
  });
});

it("keeps whole rows up to 48 MiB", { tags: "slow" }, () => {
  const kept = new KeptSteps();
  const effects = Array.from({ length: 1000 }, (_, at) => at);
  for (let row = 0; row < 7000; row++) {
    for (const effect of effects) kept.add(row, effect);
    kept.endRow();
  }
  const rowBytes = 8 * effects.length + 4;
  expect(kept.rows).toBe(Math.ceil((48 * 2 ** 20) / rowBytes));
  expect(kept.bytes).toBe(kept.rows * rowBytes);
  const last: number[][] = [];
  kept.each(kept.rows - 1, (...step) => last.push(step));
  expect(last).toEqual(effects.map((effect) => [kept.rows - 1, effect]));
});
