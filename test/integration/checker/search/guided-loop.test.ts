/** Compares the compiled loop of guided walks with a plain reference: the same states, views and failures. */
import { expect, it } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { toPlain } from "../../../../src/checker/driver/search/plain-states.ts";
import { simulateModel } from "../../../../src/checker/driver/walks/simulate.ts";
import { assembleProbe, withCapacityForWalks } from "../../../../src/checker/engine/index.ts";
import { createMachine, type Machine } from "../../../../src/checker/interpreter/index.ts";
import { createGenerator, createTaskHandler, type WalkReport } from "../../../../src/checker/search/index.ts";
import type { Sighting, WalkAssignment, WalkGuide } from "../../../../src/checker/search/walks/messages.ts";
import { hashes } from "../../../../src/checker/search/walks/seen.ts";
import { withSampling } from "../../../../src/language/ir/index.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { machineOf } from "../../../unit/checker/interpreter/spec.ts";
import { usualRequest } from "../../../unit/checker/search/liveness/check.ts";
import { referenceWalk } from "./guided-reference.ts";

interface Options extends Partial<Pick<WalkAssignment, "depth" | "route">> {
  readonly walks?: number;
}

/** Every second walk continues from a state that the previous one recorded. Returns the failures, and the last layout. */
function compare(machine: Machine, { walks = 12, ...options }: Options = {}) {
  const { model } = machine;
  return withCapacityForWalks(model, async (layout) => {
    const assignment: WalkAssignment = {
      assembly: assembleProbe(layout, [...model.properties.keys()], { isGuided: true }),
      initial: machine.initialStates().states.map((state) => layout.encode(toPlain(layout, state)) as Uint32Array),
      seed: 2 ** 33 + 5,
      depth: 30,
      deadlock: true,
      metClaims: new Set(),
      stop: new SharedArrayBuffer(4),
      ...options,
    };
    const run = createTaskHandler({ kind: "walks", assignment });
    const draw = createGenerator(1, 1);
    const failures = new Set<string>();
    const shallowest = new Map<number, number>();
    let start: Sighting["best"];
    for (let walk = 0; walk < walks; walk++) {
      const guide: WalkGuide = { weights: model.actions.map(() => [1, 6, 36][draw(3)]!), start };
      const report = run({ from: walk, to: walk + 1, stride: 1, guides: [guide] }) as WalkReport;
      if (report.crowded !== undefined) return { kind: "crowded", crowded: report.crowded } as const;
      const wanted = referenceWalk(machine, layout, assignment, walk, guide);
      const before = start?.choices.length ?? 1;
      expect(report.fresh.join()).toBe(wanted.states.flatMap(hashes).join());
      const actions = wanted.choices.slice(before).map((choice) => choice % model.actions.length);
      expect(report.taken).toEqual(model.actions.map((_action, at) => actions.filter((one) => one === at).length));
      expect(
        report.failures.map(({ notice, id, expanding, path, words }) => ({
          failure: `${notice} ${id} in a ${expanding ? "step" : "state"}`,
          path,
          words,
        })),
      ).toEqual(wanted.failure ? [{ failure: wanted.failure, path: wanted.choices, words: wanted.states.at(-1) }] : []);
      if (wanted.failure) failures.add(wanted.failure);

      const sightings = report.sightings!;
      const visited = sightings.flatMap(({ view, visits }) => new Array<number>(visits).fill(view));
      expect(visited.sort().join()).toBe(
        wanted.views
          .map(([view]) => view)
          .sort()
          .join(),
      );
      const records = new Map(sightings.map(({ view, best }) => [`${view} ${best?.choices.length}`, best!]));
      for (const [view, length] of wanted.views) {
        if (length > (shallowest.get(view) ?? length)) continue;
        shallowest.set(view, length);
        const best = records.get(`${view} ${length}`);
        const isSame =
          best?.walk === walk &&
          best.words.join() === wanted.states[length - before]!.join() &&
          best.choices.every((choice, at) => choice === wanted.choices[at]);
        if (!isSame) expect.fail(`walk ${walk} does not record view ${view} after ${length} choices`);
      }
      const recorded = sightings.filter(({ best }) => best);
      start = start || wanted.failure ? undefined : recorded[draw(recorded.length)]?.best;
    }
    return { failures: [...failures].sort(), layout };
  });
}

const tokens = (rest: string) => `model Tokens
message Token { worth: 1..2 } from Node to Node
network unordered
state clock: 0..40 = 0
action wait when clock < 40 { clock += 1 }
process Node as n[1..3] {
  durable worth: 0..9 = 3
  durable heard: Set<Node> = {}
  action rest { worth := worth }
  action pass(amount in 1..2) when worth >= amount {
    pick peer in Node where peer != self
    worth -= amount
    send Token { worth: amount } to peer
  }
  on Token from peer { worth += msg.worth; insert peer into heard }
}
invariant Heard: forall n in Node: len(n.heard) < 3
${rest}`;

it.each([
  ["invariant Fine: forall n in Node: n.worth + clock < 50", []],
  ["invariant Poor: forall n in Node: n.worth < 5", ["violated 1 in a state"]],
  ["invariant Divides: 1 div (6 - clock) < 2", ["failed property 1 in a state"]],
  ["step invariant Slow: forall n in Node: clock < 3 or n.worth > old(n.worth) - 2", ["violated 1 in a step"]],
  ["constraint clock < 4", []],
  ["constraint 1 div (6 - clock) < 2", ["failed constraint 0 in a step"]],
])("takes the same walks with `%s`", async (rest, failures) => {
  expect((await compare(machineOf(tokens(rest)))).failures).toEqual(failures);
});

it("follows a route", async () => {
  expect((await compare(machineOf(tokens("")), { route: [2, 2, 3, 0, 3] })).failures).toEqual([]);
});

it.each([
  ["action step when x < 5 { x += 1 }", "deadlock 0 in a step"],
  ["action step { x += 1 }", "failed action 0 in a step"],
])("ends in the same failure with `%s`", async (action, failure) => {
  expect((await compare(machineOf(`model M state x: 0..9 = 0 ${action}`))).failures).toEqual([failure]);
});

it("reports a refused step of a refinement in every walk that meets it", async () => {
  const text = `model Concrete
state x: 0..30 = 0
action one when x < 20 { x += 1 }
action two when x = 7 { x += 2 }
terminal when True
refines Abstract with { y = x }
model Abstract
state y: 0..30 = 0
action down when y > 0 { y -= 1 }
action up when y < 30 { y += 1 }`;
  expect((await compare(machineOf(text))).failures).toEqual(["violated 0 in a step"]);
});

it("samples the same values", async () => {
  const { model } = machineOf(`model M
state total: 0..1000000 = 0
action add(cents in 1..1000000) when total + cents <= 1000000 { total += cents }
action clear { total := 0 }
invariant Below: total != 999999`);
  const { failures } = await compare(createMachine(withSampling(model, 1024)), { walks: 20 });
  expect(failures).toEqual(["violated 0 in a state"]);
});

it("turns a `set` network that overflows into a bitset", async () => {
  const { layout } = await compare(
    machineOf(`model M
message Offer { key: 1..30, version: 1..30 } from Node to Node
network set
process Node as n[1..3] {
  durable latest: 0..30 = 0
  action offer(key in 1..3) when latest < 30 { broadcast Offer { key: 10 * key, version: latest + 1 } to Node }
  on Offer when msg.version > latest { latest := msg.version }
}
invariant Sent: forall n in Node: n.latest > 0 → sent(Offer { version: n.latest } to n)`),
    { walks: 4 },
  );
  expect(layout.plan.networks).toMatchObject([{ kind: "bits", count: 8100 }]);
});

it("draws from more successors than it can store", { tags: "slow" }, async () => {
  const text = "model M state x: 0..39999 = 0 action set_(to_ in 0..39999) { x := to_ }";
  expect((await compare(machineOf(text), { walks: 1, depth: 6 })).failures).toEqual([]);
});

it("takes a walk that fills the log, the records and the table of views", { tags: "slow" }, async () => {
  const text = `model M
state x: 0..9999 = 0
state wide: Map<1..200, 0..1000000> = { k: 0 for k in 1..200 }
action step { x += 1 }
process P as p[1..40] ordered { durable id: 1..40 = index(self) }
invariant Viewed: forall p in P: x + p.id > 0`;
  expect((await compare(machineOf(text), { walks: 1, depth: 1800 })).failures).toEqual([]);
});

it.each(["time", "interrupted"] as const)("stops within one endless walk: %s", async (limit) => {
  let [readings, pauses] = [0, 0];
  let interrupt = (): void => {};
  const environment = {
    ...idle,
    now: () => readings++,
    onInterrupt(listener: () => void) {
      interrupt = listener;
      return () => {};
    },
    async yieldToEventLoop() {
      if (++pauses === 5 && limit === "interrupted") interrupt();
    },
  };
  const machine = machineOf("model M state x: Bool = False action flip { x := not x }");
  const request = { ...usualRequest, guided: true, walks: 1, depth: 2 ** 40 };
  const { verdict, simulation } = await simulateModel(machine, request, new Supervisor(environment, { maxTime: 2 }));
  expect(verdict.limit).toBe(limit);
  expect(simulation.steps).toBeGreaterThan(100);
});
