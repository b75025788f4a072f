/** Checks state spaces against the checker's counts and the interpreter, and tests manual walks and `--dot`. */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { checkJob, type Job } from "../../../../src/checker/driver/index.ts";
import { readExpression } from "../../../../src/output/view/run/index.ts";
import {
  type Chart,
  ExploredGraph,
  type LiveSpace,
  liveSpace,
  type Route,
  Stepper,
} from "../../../../src/output/view/space/index.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { chartOf, flawed, spaceOf } from "../../../unit/output/view/space-models.ts";

const crowded = `model Crowded
message Ping from P to P
network unordered
process P as p {
  volatile count: 0..20 = 0
  action ping when count < 20 {
    count += 1
    send Ping to self
  }
  on Ping { }
}`;

/** A refinement with the same invalid abstract step from several states, and an invalid initial state. */
const refining = `model Slow
state n: 0..3 = 0
action next when n < 3 { n += 1 }
model Fast
state m: 0..3 in {0, 3}
state noise: Bool = False
action flip { noise := not noise }
action next when m < 3 { m += 1 }
action leap when m = 0 { m := 2 }
refines Slow with { n = m }`;

const counter = (max: number) => `model Counter state x: 0..${max} = 0 action up when x < ${max} { x += 1 }`;
const texts: Record<string, string> = { flawed, crowded, refining };

function check(job: Job, symmetry: "off" | "auto" = "off") {
  const without = { exact: false, simulate: false, coverage: false, compares: false };
  const request = { ...without, continue: true, engine: "compiled", profile: symmetry === "off", symmetry } as const;
  return checkJob({ ...job, withRuns: false }, request, new Supervisor(createFakeHost(new Map())));
}

const look = (space: LiveSpace, route: Route) => space.situation(route, 100, "");
const named = (...names: string[]): Route => names.map((name) => ({ name, ordinal: 0 }));

describe("a state space", () => {
  it.each([
    ...Object.keys(texts),
    "raft",
    "two-phase-commit",
    "from-tla/ewd998-small",
    "as-written/two-phase-commit-majority",
  ])("matches the checker's counts, in total and by action: %s", { tags: "slow" }, async (name) => {
    // Raft's default configuration exceeds the view's memory limit.
    const { job, space } = spaceOf(texts[name] ?? `models/${name}.spec`, name === "raft" ? "small" : undefined);
    const { extent, bands } = chartOf(space, "action");
    const { verdict, profile } = await check(job);
    const { states, transitions, depth, cut } = verdict.statistics;
    expect(extent).toEqual({ states, transitions, depth, cut, end: "complete" });
    expect(bands.slice(1)).toMatchObject(profile!.actions.map(({ fresh, fired }) => ({ states: fresh, steps: fired })));
  });

  it.each(["flawed", "refining", "crowded", "as-written/two-phase-commit-majority"])(
    "matches the interpreter's steps and violations: %s",
    (name) => {
      const { space } = spaceOf(texts[name] ?? `models/${name}.spec`);
      for (const [state, node] of chartOf(space).graph!.entries()) {
        const route = space.routeTo(state);
        const { offers, flaws, failures } = look(space, route);
        const isOfStep = ({ text }: { text: string }) => text.endsWith("in this step");
        const hasWrongStep = offers.some((offer) =>
          offer.flaws.some((flaw) => isOfStep(flaw) || offer.state === undefined),
        );
        expect(node).toMatchObject({
          level: route.length - 1,
          successors: [...new Set(offers.flatMap((offer) => offer.state ?? []))],
          flaw: !flaws.every(isOfStep) ? "state" : hasWrongStep || failures.length > 0 ? "step" : undefined,
        });
      }
    },
  );

  it.each([
    ["flawed", ["x + y", "(x, y)", "6 div x", "{ n * x for n in 0..99 }"]],
    [
      "two-phase-commit",
      [
        "r1.vote",
        "{ r.vote for r in ResourceManager }",
        "{ r: r.vote = Working for r in ResourceManager }",
        "coordinator.prepared",
        "enabled(coordinator.commit)",
        "{}",
        "None",
        "1",
      ],
    ],
  ])("is grouped by the values that the interpreter computes: %s", (name, expressions) => {
    const { job, machine, space } = spaceOf(texts[name] ?? `models/${name}.spec`);
    const explored = new ExploredGraph(new Stepper(job, machine)).search(() => false);
    for (const expression of expressions) {
      const { graph, bands } = chartOf(space, { expression });
      const read = readExpression(expression, machine);
      const names = bands.map((band) => band.name.replace("no value", "–"));
      for (const [state, { band }] of graph!.entries()) {
        const value = "show" in read ? read.show(explored.state(state)) : "";
        expect(band, expression).toBe(names.includes(value) ? names.indexOf(value) : 11);
      }
    }
  });

  it("has each state in exactly one group", () => {
    const { space } = spaceOf(flawed);
    const { bands, graph } = chartOf(space, { expression: "x mod 2" });
    const goals = bands.flatMap(({ counts }, band) =>
      counts.flatMap((length, column) => Array.from({ length }, (_, rank) => ({ band, column, rank }))),
    );
    for (const goal of goals) {
      const route = space.routeTo(goal);
      expect({ ...space.walk(route).places.at(-1), rank: look(space, route).rank }).toMatchObject(goal);
    }
    expect(goals).toHaveLength(graph!.length);
    expect(() => chartOf(space, { expression: "old(x)" })).toThrow("refers to a step");
  });

  it("is a graph up to 2,000 states", () => {
    expect(chartOf(spaceOf(counter(1999)).space).graph).toHaveLength(2000);
    expect(chartOf(spaceOf(counter(2000)).space)).toMatchObject({ graph: undefined, levelsPerColumn: 32 });
  });

  it("never reports a partial search as complete", () => {
    const { job, machine, space } = spaceOf(counter(9000));
    space.search();
    expect((space.chart("level") as Chart).extent.end).toBeUndefined();
    expect(chartOf(space).extent).toMatchObject({ states: 5000, end: "depth" });
    expect(new ExploredGraph(new Stepper(job, machine), { bytes: 1e5 }).search(() => false).extent.end).toBe("memory");
  });
});

describe("a manual walk", () => {
  it("needs no search, and reports violations, cut steps and states outside the constraints", () => {
    const { space } = spaceOf(flawed);
    const at = (...names: string[]) => look(space, named(...names));
    expect(at().offers.map(({ name }) => name)).toEqual(["x = 0", "x = 1", "x = 6"]);
    expect(at("x = 1", "up")).toMatchObject({ flaws: [], reached: ["Two"] });
    expect(at("x = 1", "up", "up", "aside", "aside").flaws).toMatchObject([
      { text: "NotThree is false" },
      { text: "deadlock" },
    ]);
    expect(at("x = 1", "aside").failures[0]?.text).toMatch(/^overflow fails: y/);
    expect(at("x = 6")).toMatchObject({ cut: ["up"], isOutside: true });
    expect(space.situation(named("x = 0"), 1, "ASI")).toMatchObject({ offerCount: 1, offers: [{ name: "aside" }] });
  });

  it("is replayed by step names for as long as they are valid", () => {
    const { route, run } = spaceOf(flawed).space.walk(named("x = 1", "aside", "gone", "up"));
    expect(route.map(({ ordinal }) => ordinal)).toEqual([1, 1]);
    expect(run?.steps.map(({ action }) => action)).toEqual(["start", "aside"]);
  });

  it.each(["flawed", "as-written/two-phase-commit-majority"])("continues from a counterexample: %s", async (name) => {
    const { job, machine, verdict } = await check(spaceOf(texts[name] ?? `models/${name}.spec`).job, "auto");
    const traces = verdict.findings.flatMap((finding) => (finding.kind === "violated" ? finding.trace : []));
    const space = liveSpace(job, machine, () => 0, traces);
    expect(traces).not.toEqual([]);
    for (const run of traces.keys()) expect(look(space, space.routeOfRun(run)).flaws).not.toEqual([]);
  });
});

describe("--dot", () => {
  async function dot(model: string, ...args: string[]) {
    const host = createFakeHost(new Map([["m.spec", model]]), { columns: 300 });
    const code = await main(["m.spec", "--dot", ...args], host);
    const written = (name: string) =>
      host.written.flatMap(({ stream, text }) => (stream === name ? text : [])).join("");
    return { code, output: written("output"), errors: written("errors") };
  }

  it("draws every state and step, and marks violations", async () => {
    const { code, output } = await dot(flawed);
    const { graph = [] } = chartOf(spaceOf(flawed).space);
    expect(code).toBe(0);
    expect(output.match(/^ {2}\d+ \[/gm)).toHaveLength(graph.length);
    expect(output.match(/\d+ -> \d+/g)).toEqual(
      graph.flatMap(({ successors }, from) => successors.map((to) => `${from} -> ${to}`)),
    );
    for (const text of ["NotThree is false", "Grows is false", "after up: NotFive", "deadlock", "overflow fails"])
      expect(output).toContain(`✗ ${text}`);
  });

  it("rejects a graph that is too large, with a hint that works", async () => {
    expect(await dot(counter(9), "--max-states", "9")).toEqual({
      code: 3,
      output: "",
      errors: expect.stringContaining("`--max-depth 9` draws the first 9"),
    });
    expect((await dot(counter(9), "--max-states", "9", "--max-depth", "9")).output).toContain("incomplete: 9 states");
    expect((await dot(refining, "--model", "Slow")).output).toContain("4 states");
    expect(await dot(counter(9), "--all")).toMatchObject({ code: 151, output: "" });
  });
});
