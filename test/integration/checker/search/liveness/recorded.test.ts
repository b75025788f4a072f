/**
 * Tests that the state graph recorded during the search equals the one built in a second pass: the same numbering, step
 * order and predicates. If there is not enough memory to record the graph, the safety check must still complete.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import { Supervisor } from "../../../../../src/base/support/index.ts";
import { needsGraph } from "../../../../../src/checker/driver/plan/needs-graph.ts";
import type { SearchRequest } from "../../../../../src/checker/driver/request/request.ts";
import { compileAndSearch } from "../../../../../src/checker/driver/search/compiled.ts";
import { writeGraph } from "../../../../../src/checker/driver/search/graph.ts";
import { checkSafety } from "../../../../../src/checker/driver/search/safety.ts";
import { createMachine, type Machine } from "../../../../../src/checker/interpreter/index.ts";
import type { StateGraph } from "../../../../../src/checker/search/index.ts";
import { stepClasses } from "../../../../../src/language/ir/index.ts";
import { compareGenerated, NothingCompared } from "../../../../comparisons.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { supervised } from "../../../../supervised.ts";
import { createFakeHost } from "../../../../unit/apps/cli/fake-host.ts";
import { allSymmetry } from "../../../../unit/checker/engine/symmetry/behaviours.ts";
import { check, summary, usualRequest } from "../../../../unit/checker/search/liveness/check.ts";
import { bundleWorker } from "../../../../unit/checker/search/worker-bundle.ts";
import { livenessModel } from "./random.ts";

const folder = path.resolve(import.meta.dirname, "../../../../..");
const textOf = (file: string) => readFileSync(path.join(folder, file), "utf8");

/** A comparable digest of a graph, without its spare capacity. */
function contentOf(graph: StateGraph | undefined) {
  if (!graph) return undefined;
  const { initial, size, labels, shift, offsets, steps, valuation, valuations } = graph;
  const digest = (words: Uint8Array | Uint16Array | Uint32Array) =>
    createHash("sha256").update(Uint32Array.from(words)).digest("hex");
  return {
    initial,
    size,
    labels,
    shift,
    offsets: digest(offsets.subarray(1, size + 2)),
    steps: digest(steps.subarray(0, offsets[size + 1])),
    valuation: digest(valuation.subarray(1, size + 1)),
    annotations: graph.orbits && digest(graph.orbits.ofStep.subarray(0, offsets[size + 1])),
    valuations: valuations.map((row) => row.join()),
  };
}

async function bothGraphs(machine: Machine, asked: SearchRequest) {
  const host = createFakeHost(new Map());
  const classes = stepClasses(machine.model);
  const { verdict, graph } = await checkSafety(machine, asked, new Supervisor(host), classes);
  if (verdict.limit !== undefined) return { verdict, recorded: graph };
  const written = await writeGraph(machine, classes, verdict, asked, new Supervisor(host));
  return { verdict, recorded: graph, written: written && !("kind" in written) ? written : undefined };
}

describe("a graph recorded during the search", () => {
  it.each([
    "models/from-tla/acp-nb.spec",
    "models/from-tla/chang-roberts.spec",
    "models/from-tla/ewd840.spec",
    "models/from-tla/dining-philosophers.spec",
  ])("%s: equals the graph from a second pass", async (file) => {
    const machine = createMachine(modelIn(textOf(file)));
    const { recorded, written } = await bothGraphs(machine, usualRequest);
    expect(recorded).toBeDefined();
    expect(contentOf(recorded?.graph)).toEqual(contentOf(written?.graph));
    for (const state of machine.initialStates().states)
      expect(recorded?.numberOf(state)).toBe(written?.numberOf(state));
  });

  it("random models: equals the graph from a second pass, unless a predicate is undefined", {
    tags: "slow",
  }, async () => {
    await compareGenerated(25, async (run) => {
      const machine = createMachine(modelIn(livenessModel(77, run)));
      // Only a second pass computes which actions are enabled just outside the constraints.
      if (!needsGraph(machine.model) || machine.model.constraints.length > 0)
        throw new NothingCompared("no graph is recorded");
      const { verdict, recorded, written } = await bothGraphs(machine, { ...usualRequest, maxStates: 2500 });
      if (verdict.limit !== undefined || !written) throw new NothingCompared("the search is incomplete");
      expect(recorded === undefined, `model ${run}`).toBe(written.failed);
      if (recorded) expect(contentOf(recorded.graph), `model ${run}`).toEqual(contentOf(written.graph));
    });
  });

  it("is the same when a worker pool records the large levels", { tags: "slow" }, async () => {
    const { startWorker, end } = await bundleWorker();
    const large = textOf("bench/models/two-phase-commit-live.spec").replace("= 8\n", "= 6\n");
    const random = Array.from({ length: 12 }, (_none, run) => livenessModel(78, run));
    for (const text of [large, ...random.filter((one) => !one.includes("constraint"))]) {
      const machine = createMachine(modelIn(text));
      const alone = {
        watch: supervised(),
        memoryBytes: 2 ** 28,
        seed: 1,
        exact: false,
        classes: stepClasses(machine.model),
      };
      const { graph: one } = await compileAndSearch(machine, { ...alone, workers: 1 });
      const { graph: parallel } = await compileAndSearch(machine, {
        ...alone,
        workers: 3,
        spreadFrom: 10,
        startWorker,
      });
      expect(one).toBeDefined();
      expect(contentOf(parallel?.graph)).toEqual(contentOf(one?.graph));
      let [state] = machine.initialStates().states;
      for (let depth = 0; state && depth < 12; depth++) {
        expect(parallel?.numberOf(state)).toBe(one?.numberOf(state));
        state = machine.expand(state).steps.at(-1)?.target;
      }
    }
    end();
  });

  it("is dropped when memory runs out, and the safety check continues without it", { tags: "slow" }, async () => {
    const text = textOf("bench/models/two-phase-commit-live.spec").replace("= 8\n", "= 6\n");
    const machine = createMachine(modelIn(text));
    const host = createFakeHost(new Map());
    const classes = stepClasses(machine.model);
    const outcomes = new Set<string>();
    for (let megabytes = 1; megabytes <= 24; megabytes += 1) {
      const asked = { ...usualRequest, maxMemory: megabytes * 2 ** 20 };
      const { verdict, graph } = await checkSafety(machine, asked, new Supervisor(host), classes);
      const alone = await checkSafety(machine, asked, new Supervisor(host));
      expect(verdict.limit, `${megabytes} MiB`).toBe(alone.verdict.limit);
      if (verdict.limit === undefined) {
        expect(verdict.statistics.states).toBe(alone.verdict.statistics.states);
        expect(verdict.statistics.transitions).toBe(alone.verdict.statistics.transitions);
      }
      outcomes.add(verdict.limit ?? (graph ? "graph" : "states alone"));
    }
    expect([...outcomes]).toEqual(["memory", "states alone", "graph"]);
  });

  it("is missing after an incomplete search, in exact mode and with constraints", async () => {
    const machine = createMachine(modelIn(textOf("models/from-tla/ewd840.spec")));
    const host = createFakeHost(new Map());
    const classes = stepClasses(machine.model);
    expect(
      (await checkSafety(machine, { ...usualRequest, maxDepth: 3 }, new Supervisor(host), classes)).graph,
    ).toBeUndefined();
    expect(
      (await checkSafety(machine, { ...usualRequest, maxStates: 20 }, new Supervisor(host), classes)).graph,
    ).toBeUndefined();
    expect(
      (await checkSafety(machine, { ...usualRequest, exact: true }, new Supervisor(host), classes)).graph,
    ).toBeUndefined();
    expect((await checkSafety(machine, usualRequest, new Supervisor(host), classes)).graph).toBeDefined();
    const constrained = createMachine(modelIn(textOf("models/from-tla/async-termination-detection.spec")));
    const others = stepClasses(constrained.model);
    expect((await checkSafety(constrained, usualRequest, new Supervisor(host), others)).graph).toBeUndefined();
  });

  it("gives the same violations as a second pass, with one worker and with two", { tags: "slow" }, async () => {
    const text = textOf("models/from-tla/ewd840.spec").replaceAll(/^fair .*$/gm, "");
    const found = await check(text);
    expect(summary(found)).toContain("violated");
    expect(summary(await check(text, { exact: true }))).toBe(summary(found));
    expect(summary(await check(text, { workers: 2 }))).toBe(summary(found));
  });
});

describe("a second pass builds the same graph with one worker and with two", { tags: "slow" }, () => {
  const grid = (actions: string) => `model Grid
state x: 0..99 in 0..99
state y: 0..999 = 0
${actions}
property Back: always eventually x = 0`;
  const up = "action up when y < 9 { y += 1 }\nfair weak up";
  const cases: readonly (readonly [string, string, Partial<SearchRequest>?])[] = [
    ["with symmetry reduction", textOf("bench/models/two-phase-commit-live.spec")],
    ["with a constraint", grid(`${up}\nconstraint x + y < 100`)],
    ["in exact mode", grid(up), { exact: true }],
    ["when a chunk is returned in several pieces", grid("action jump(far in 1..400) when y = 0 { y := far }")],
    ["with more successors than fit in a worker's buffer", grid("action jump(far in 1..999) when y = 0 { y := far }")],
    ["up to an undefined predicate", grid(`${up}\nproperty Fails: eventually 1 mod (5 - y) = 7`)],
  ];

  for (const [what, text, more] of cases)
    it(what, async () => {
      const { startWorker, end } = await bundleWorker();
      const start = vi.fn(startWorker);
      const resources = { cores: 2, freeMemory: () => 2 ** 32, cpuSeconds: () => 0, peakMemory: () => 0 };
      const environment = {
        ...createFakeHost(new Map()),
        computer: { ...resources, sleep, startWorker: start as typeof startWorker },
      };
      const machine = createMachine(modelIn(text));
      const classes = stepClasses(machine.model);
      const asked = { ...usualRequest, ...more, spreadFrom: 0, renaming: allSymmetry(machine.model) };
      const { verdict } = await checkSafety(machine, asked, new Supervisor(environment));
      const by = async (workers: number) => {
        const written = await writeGraph(machine, classes, verdict, { ...asked, workers }, new Supervisor(environment));
        return written && !("kind" in written) ? [contentOf(written.graph), written.failed] : expect.unreachable();
      };
      expect(await by(2)).toEqual(await by(1));
      expect(start).toHaveBeenCalled();
      end();
    });
});

it("a temporal property ignores an unknown `canReach` outside the constraints", async () => {
  const text = `model M
state x: 0..9 = 0
action up when x < 9 { x += 1 }
action back when x <= 2 { x := 0 }
constraint x <= 2
property P: always (x > 0 => eventually canReach(x = 0))
`;
  expect(summary(await check(text))).toBe("P: holds");
});
