/** A search begins to remove data that dies late, and decides the same however it is run. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { isFarFromMerging } from "../../../../src/checker/driver/dead-data/sample.ts";
import { toPlain } from "../../../../src/checker/driver/search/plain-states.ts";
import { checkSafety } from "../../../../src/checker/driver/search/safety.ts";
import { liveDataHasher, withSufficientCapacity } from "../../../../src/checker/engine/index.ts";
import { asSearchable, createMachine } from "../../../../src/checker/interpreter/index.ts";
import type { StartWorker } from "../../../../src/checker/search/index.ts";
import { createComputer } from "../../../../src/host/host.ts";
import type { CheckOptions } from "../../../../src/index.ts";
import { deadDataOf, symmetryOf } from "../../../../src/language/ir/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { bundleWorker } from "../../../unit/checker/search/worker-bundle.ts";

const timeout = 120_000;
const file = resolve("test/fixtures/dead-data/late.spec");
const late = readFileSync(file, "utf8");

async function resultOf(options: CheckOptions) {
  const { verdict, states, transitions, depth, reduced } = await check(file, { workers: 1, ...options });
  return { verdict, states, transitions, depth, reduced };
}

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it("removes it in memory, on disk and after a resume", { tags: "slow", timeout }, async () => {
  const expected = await resultOf({ reduce: "auto" });
  expect(expected).toMatchObject({ verdict: "holds", reduced: { variables: ["Worker.item"] } });
  expect(await resultOf({})).toEqual(expected);
  expect(await resultOf({ disk: newFolder() })).toEqual(expected);
  const disk = newFolder();
  // The first states have been judged by then.
  expect(await resultOf({ disk, maxStates: 100_000 })).toMatchObject({ verdict: "inconclusive", reduced: undefined });
  expect(await resultOf({ disk, resume: true })).toEqual(expected);
});

it.each([
  ["holds", 36],
  ["continues after a violation", 12],
])("removes it with any number of workers if the search %s", { tags: "slow", timeout }, async (_name, most) => {
  const bundle = await bundleWorker();
  onTestFinished(() => bundle.end());
  const startWorker = vi.fn(bundle.startWorker);
  const computer = { ...createComputer(new URL("file:///unused")), startWorker: startWorker as StartWorker };
  const machine = createMachine(modelIn(late.replace("Most = 36", `Most = ${most}`)));
  const { key } = asSearchable(machine);
  const run = async (workers: number) => {
    const request = { engine: "compiled", exact: false, continue: true, deadlock: true, workers } as const;
    const { verdict } = await checkSafety(
      machine,
      { ...request, removesDeadData: "if worthwhile", spreadFrom: 5000 },
      new Supervisor({ ...idle, computer }),
    );
    const { states, transitions, depth } = verdict.statistics;
    const traces = verdict.findings.map((one) => "trace" in one && one.trace?.steps.map(({ target }) => key(target)));
    return { states, transitions, depth, traces, reduced: verdict.reduced };
  };
  const expected = await run(1);
  expect(expected.reduced?.variables).toEqual(["Worker.item"]);
  expect(expected.traces).toEqual(most === 36 ? [] : [expect.any(Array)]);
  expect(await run(2)).toEqual(expected);
  expect(startWorker).toHaveBeenCalled();
});

it("keeps it if the configuration expects a count", { timeout }, async () => {
  const text = `${late}check default { } expect holds, states 215482`;
  expect(await check({ file: "test.spec", text }, { workers: 1 })).toMatchObject({ verdict: "holds", states: 215_482 });
});

// The engine sorts members that are unrelated, and otherwise hashes the images of a state.
it.each([
  ["unrelated", ""],
  [
    "related",
    "durable next: Option<Worker> = None\naction follow(p in Worker) when phase = Idle ∧ next = None { next := Some(p) }\n",
  ],
])("a sample has one hash for each reduced orbit of %s members", { timeout }, async (_name, more) => {
  const text = late.replace("[1..4] ordered {", `[1..2] {\n${more}`).replace("0..9", "0..2").replace("21000", "1");
  const model = modelIn(text);
  const machine = asSearchable(createMachine(model));
  const states = new Map(machine.initial().states.map((state) => [machine.key(state), state]));
  for (const state of states.values())
    for (const { target } of machine.expand(state).steps) states.set(machine.key(target), target);
  const { size } = await withSufficientCapacity(model, async (layout) => {
    const hashOf = liveDataHasher(layout, deadDataOf(model, true)!, symmetryOf(model).sorts);
    const hashes = [...states.values()].map((state) => hashOf(layout.encode(toPlain(layout, state)) as Uint32Array, 0));
    return { kind: "done", size: new Set(hashes).size } as const;
  });
  const orbits = async (reduce: "auto" | "off") =>
    (await check({ file: "test.spec", text }, { reduce, symmetry: "auto" })).states;
  expect(size).toBe(await orbits("auto"));
  expect(size).toBeLessThan(await orbits("off"));
});

it.each<[string, boolean, (state: number) => number]>([
  ["no states merge", true, (state) => state],
  ["a twentieth merge", true, (state) => state % 95_000],
  ["a quarter merge with distant states", false, (state) => state % 75_000],
  ["a quarter merge with their neighbours", false, (state) => Math.floor(0.75 * state)],
  ["the last quarter merge into one", false, (state) => Math.min(state, 74_999)],
])("a subset rules out that a quarter merge if %s: %s", (_name, expected, classOf) => {
  const chunks = Array.from({ length: 1000 }, (_none, chunk) =>
    Uint32Array.from({ length: 200 }, (_word, at) => (at % 2 ? 0 : 100 * chunk + at / 2)),
  );
  expect(isFarFromMerging(25_000, chunks, 2, (words, at) => classOf(words[at]!))).toBe(expected);
});
