/** Tests how the in-memory search shares its work with helpers, which run on the test's thread. */
import { expect, it, vi } from "vitest";
import type { CompiledRequest } from "../../../../src/checker/driver/search/compiled.ts";
import {
  entriesAddress,
  maxListedCandidates,
  maxRanges,
  scratchAddress,
} from "../../../../src/checker/engine/index.ts";
import { Pace } from "../../../../src/checker/search/compiled/pace.ts";
import { phasesOf } from "../../../../src/checker/search/compiled/rehash-plan.ts";
import { VisitedTable } from "../../../../src/checker/search/compiled/visited-table.ts";
import { createGenerator } from "../../../../src/checker/search/index.ts";
import { stepClasses } from "../../../../src/language/ir/index.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { standardSample } from "../../../sample.ts";
import { supervised } from "../../../supervised.ts";
import { createTable } from "../../../unit/checker/engine/growing-table.ts";
import { onDisk, resumed, searched } from "./disk/models.suite.ts";
import { expectSameWithHelpers, helperTests } from "./helpers.suite.ts";
import { workersOnThisThread } from "./workers-on-this-thread.ts";

helperTests(standardSample);

const cube = (side: number, rest = "") => `model Cube
  state c: Map<0..2, 0..${side}> = { d: 0 for d in 0..2 }
  action up(d in 0..2) when c[d] < ${side} { c[d] += 1 }
  terminal when True
  ${rest}`;
const fan = (width: number) => `model Fan
  state x: 0..6 = 0
  state y: 0..${width} = 0
  action first(v in 1..6) when x = 0 { x := v }
  action second(v in 1..${width}) when x > 0 ∧ y = 0 { y := v }
  terminal when True`;
/** The claim holds in the first state of a level, and cannot be evaluated in most later ones. */
const settledClaim = cube(14, "reachable C: c[0] + c[1] + c[2] ≥ 5 ∧ 1 div (c[0] div 5) = 1");

it.each<[string, string, Partial<CompiledRequest>?]>([
  ["the table grows", cube(47)],
  ["the states fill several tables", cube(40), { memoryBytes: 2 ** 34, maxTablePages: 21 }],
  ["many states of a level violate an invariant", cube(20, "invariant P: c[1] < 9 ∨ c[0] + c[2] < 9")],
  ["a step violates an invariant", cube(20, "step invariant P: old(c[1]) < 9 ∨ c[0] + c[2] < 9")],
  ["a constraint excludes states", cube(20, "constraint c[0] + c[1] < 25")],
  ["a claim would fail after it was reached", settledClaim],
  ["a result has several outputs", fan(9000)],
  ["a result does not fit in its slot", fan(20_000)],
])("helpers change nothing if %s", { tags: "slow" }, async (_name, text, options) => {
  const model = modelIn(text);
  for (const [seed, classes] of [undefined, !options ? stepClasses(model) : undefined].entries())
    expect(await expectSameWithHelpers(model, seed, { spreadFrom: 2, classes, ...options })).toBeGreaterThan(0);
});

it.each([
  ["one table", {}],
  ["several tables", { memoryBytes: 2 ** 34, maxTablePages: 21 }],
])("helpers that are ahead share the insertion into %s", async (_name, options) => {
  const { insertAll } = VisitedTable.prototype;
  const tables = new Set<number>();
  vi.spyOn(VisitedTable.prototype, "insertAll").mockImplementation(function (this: VisitedTable, logs) {
    tables.add(this.fullTables);
    return insertAll.call(this, logs);
  });
  await expectSameWithHelpers(modelIn(cube(40)), 5, { spreadFrom: 2, ...options });
  expect(tables).toContain("maxTablePages" in options ? 1 : 0);
});

it("ranges that are inserted in any order keep the first of equal candidates", () => {
  const { table, memory } = createTable(40_000, "plain");
  const random = createGenerator(1, 1);
  const records = new BigUint64Array(memory.buffer, scratchAddress, 2 * maxListedCandidates);
  const seen = new Set<bigint>();
  for (const [count, ranges] of [
    [33, 1],
    [maxListedCandidates, maxRanges],
    [5001, 3],
    [0, 2],
  ] as const) {
    const items = Array.from({ length: count }, () =>
      BigInt.asUintN(64, BigInt(1 + random(40_000)) * 0x9e3779b97f4a7c15n),
    );
    for (const [at, item] of items.entries()) records[2 * at] = item;
    for (let range = ranges - 1; range >= 0; range--) table.insertRange(count, ranges, range);
    table.clearDuplicates(count, ranges);
    const expected = items.map((item) => (seen.size < seen.add(item).size ? item : 0n));
    expect(items.map((_item, at) => records[2 * at])).toEqual(expected);
  }
  expect([...seen].filter((item) => !table.contains(item))).toEqual([]);
});

it("a claim that a helper reaches in a step after the violation is still checked in the rest of the level", {
  tags: "slow",
}, async () => {
  const declarations = `define point(x: 0..10, y: 0..10, z: 0..10) = c[0] = x ∧ c[1] = y ∧ c[2] = z
    constraint c[0] + c[1] + c[2] ≤ 10
    invariant P: ¬point(10, 0, 0)
    reachable C: c[0] + c[1] + c[2] > 10 ∨ point(5, 3, 2)`;
  for (let seed = 0; seed < 8; seed++)
    await expectSameWithHelpers(modelIn(cube(10, declarations)), seed, { spreadFrom: 2 });
});

it.each([
  ["expensive states in small levels", cube(6), 1, 3],
  ["cheap states", cube(20), 0.0001, 0],
  ["levels of one state", "model Chain state x: 0..500 = 0 action next { x := (x + 1) mod 501 }", 1, 0],
])("helpers are started according to the work: %s", { tags: "slow" }, async (_name, text, milliseconds, helpers) => {
  const { record } = Pace.prototype;
  vi.spyOn(Pace.prototype, "record").mockImplementation(function (this: Pace, states) {
    record.call(this, states, states * milliseconds);
  });
  const startWorker = vi.fn(workersOnThisThread());
  await searched(modelIn(text), { workers: 4, startWorker: startWorker as never });
  expect(startWorker).toHaveBeenCalledTimes(helpers);
});

it.each([0, 30])("a search on disk shares a small level if it is slow: %i ms for each chunk", async (tick) => {
  const [model, startWorker] = [modelIn(cube(8, "invariant P: c[1] < 7 ∨ c[2] < 7")), vi.fn(workersOnThisThread())];
  let readings = 0;
  const watch = supervised({ now: () => tick * readings++ });
  const found = await searched(model, { ...onDisk(), watch, workers: 2, startWorker: startWorker as never });
  expect(found).toEqual(await searched(model, {}));
  expect(startWorker).toHaveBeenCalledTimes(tick === 0 ? 0 : 2);
});

it("on disk, a claim that was reached fails neither in another worker nor after a resume", async () => {
  const model = modelIn(settledClaim);
  const expected = await searched(model, {});
  expect(expected.states).toBe(15 ** 3);
  const workers = { workers: 3, spreadFrom: 2, startWorker: workersOnThisThread() };
  expect(await searched(model, { ...onDisk(), ...workers })).toEqual(expected);
  const late = modelIn(cube(14, "reachable C: 1 div max(0, 3 - c[0]) = 1"));
  expect(await resumed(late, {}, 1000)).toEqual(await searched(late, {}));
});

it.each([
  ["plain", 1.5],
  ["plain", 4],
  ["numbered", 1.3],
] as const)(
  "the pieces of a phase touch different lines when a %s table grows by %d",
  { tags: "slow" },
  (kind, factor) => {
    const before = 80_000;
    const { table, setCapacity, memory } = createTable(before, kind);
    const random = createGenerator(1, 1);
    const items = Array.from(
      { length: 0.75 * before },
      (_none, at) => (BigInt(random(2 ** 24)) << 40n) + BigInt(at + 1),
    );
    const isNew = (item: bigint, fresh: number) =>
      kind === "plain" ? table.insert(item) === 1 : table.number(item, fresh) === fresh;
    for (const item of items) isNew(item, 1);
    setCapacity(factor * before);
    const words = new Int32Array(memory.buffer);
    for (const phase of phasesOf(table, kind, before).slice(1)) {
      const owners = new Map<number, number>();
      for (const { from, to } of phase) for (let at = from; at < to; at += 64) owners.set(at / 64, from);
      for (const { from, to } of phase) {
        const earlier = words.slice();
        table.rehash(from, to, scratchAddress, entriesAddress - scratchAddress);
        for (let at = entriesAddress / 4; at < words.length; at++) {
          if (words[at] === earlier[at]) continue;
          if ((owners.get(at >> 4) ?? from) !== from) throw new Error(`two pieces touch line ${at >> 4}`);
          owners.set(at >> 4, from);
        }
      }
    }
    expect(items.filter((item) => isNew(item, 2))).toEqual([]);
  },
);
