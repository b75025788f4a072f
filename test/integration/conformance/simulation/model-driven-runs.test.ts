/** Tests the model-driven runs, which choose an event before they run it. */
import { setImmediate } from "node:timers/promises";
import { type Process, type Protocol, simulate } from "lockstep";
import paxos from "lockstep/protocols/paxos";
import { expect, it, vi } from "vitest";
import { PendingEvents } from "../../../../src/conformance/simulation/pending-events.ts";
import { collectGarbage } from "../../../../src/host/collect-garbage.ts";
import { server } from "../../../unit/conformance/compare/lock.ts";
import { simulatorOf } from "../../../unit/conformance/simulation/simulators.ts";
import { inlineModels } from "../compare/inline-model.ts";

const modelOf = inlineModels();
const lockWith = (Server: Process): Protocol => ({
  model: new URL("../../../unit/conformance/compare/lock.spec", import.meta.url),
  processes: { Server },
  sizes: [],
});

const failureOf = (run: Promise<unknown>): Promise<string> =>
  run.then(
    () => "it passes",
    ({ message }) => message,
  );

/** A counter with the inputs `a` to `h`, each of which adds one. `onStep` sees each distinct call. */
function counter(onStep: (n: number, type: string) => void = () => {}, declarations = ""): Protocol {
  const names = [..."abcdefgh"];
  const model = modelOf(`model Counter
param Size = 2
process Clerk as clerk {
  volatile n: 0..Size = 0
  volatile last: 0..7 = 0
  ${names.map((name, at) => `action ${name} { n += 1; last := ${at} }`).join("\n")}
}
${declarations}`);
  const step: Process["step"] = ({ n }, { type }) => {
    if (!names.includes(type)) return undefined;
    onStep(n, type);
    return { state: { n: n + 1, last: names.indexOf(type) } };
  };
  return {
    model,
    grow: ["Size"],
    processes: { Clerk: { matching: "inferred", recover: () => ({ n: 0, last: 0 }), step } },
  };
}

it("counts up from 1 by default, and a failure's seed repeats it", async () => {
  const step: Process["step"] = (state, input, me) =>
    input.type === "Request" && state.holder === "c2" ? undefined : server.step(state, input, me);
  const protocol = lockWith({ ...server, step });
  const report = await failureOf(simulate(protocol));
  const seed = Number(/fails with seed (\d+)/.exec(report)?.[1]);
  expect(report).toContain(`seed: ${seed}`);
  const traceIn = (text: string) => text.slice(0, text.indexOf("again"));
  expect(traceIn(await failureOf(simulate(protocol, { seed, seeds: 1 })))).toBe(traceIn(report));

  const stepsOf = async (options: object) => (await simulate(lockWith(server), options)).steps;
  const each = await Promise.all([1, 2, 3].map((one) => stepsOf({ seed: one, seeds: 1 })));
  expect(await stepsOf({ seeds: 3 })).toBe(each[0]! + each[1]! + each[2]!);
});

it("runs only the chosen input in each state but a sample and the last", () => {
  const calls = new Set<string>();
  const { steps } = simulatorOf(counter((n, type) => n >= 13 && calls.add(`${n} ${type}`))).run(1);
  expect(steps).toBe(400);
  // The sample is the states after 63, 127, … and 383 steps.
  expect(calls.size).toBe(400 - 13 + 6 * 7 + 8);
});

it("checks the untaken requests at a depth that depends on the seed", () => {
  const model = modelOf(`model Deep
process Clerk as clerk {
  volatile n: 0..100 = 0
  action put(id in 1..50) when n < 100 { n += 1 }
}
terminal when True`);
  const step: Process["step"] = ({ n }, { type, id }) =>
    type === "put" && n < 100 ? { state: { n: n === 77 && id === 33 ? 0 : n + 1 } } : undefined;
  const simulator = simulatorOf({ model, grow: [], processes: { Clerk: { recover: () => ({ n: 0 }), step } } });
  expect(simulator.run(128 - 77)).toMatchObject({ steps: 77, violation: { kind: "model" } });
});

it("starts again only once when a counter outgrows its type, but gives a map only the keys that it needs", () => {
  const startsWith = (declarations: string): number => {
    let [starts, highest] = [1, 0];
    const onStep = (n: number) => {
      if (n === 0 && highest > 0) starts++;
      highest = n;
    };
    expect(simulatorOf(counter(onStep, declarations)).run(1)).toMatchObject({ steps: 400, isCutShort: false });
    return starts;
  };
  // The last state is checked in full, which exceeds 400 by one.
  expect(startsWith("")).toBe(3);
  expect(startsWith("state seen: Map<0..Size, Bool> = { i: False for i in 0..Size }")).toBeGreaterThan(5);
});

it("gives each run its own pace for each type of input", () => {
  const favourites = [1, 2, 3, 4].map((seed) => {
    const taken = new Map<number, string>();
    simulatorOf(counter((n, type) => taken.set(n, type))).run(seed);
    const counts = [..."abcdefgh"].map((name) => [...taken.values()].filter((type) => type === name).length);
    // With one pace for all, each count would be near 50.
    expect(Math.max(...counts)).toBeGreaterThan(4 * Math.min(...counts));
    return counts.indexOf(Math.max(...counts));
  });
  expect(new Set(favourites).size).toBeGreaterThan(1);
});

it("matches the crashes inside the chosen step, even in a run without crashes", () => {
  const step: Process["step"] = (state, input, me) => {
    const { store, ...rest } = (server.step(state, input, me) ?? {}) as { store?: object };
    return store ? [rest, { store }] : rest;
  };
  const simulator = simulatorOf(lockWith({ ...server, step }));
  for (let seed = 1; seed <= 10; seed++) expect(simulator.run(seed).violation?.kind, `${seed}`).toBe("model");
});

it("takes the same runs if it lists the events anew in a state that a step has left unchanged", () => {
  const { workload, goal, properties, timing, object, contract, requests, ...bare } = paxos;
  const { in: listed } = PendingEvents.prototype;
  const runWith = (isCaching: boolean) => {
    const [lists, path] = [new Set<unknown>(), [] as string[]];
    const spy = vi.spyOn(PendingEvents.prototype, "in").mockImplementation(function (this: PendingEvents, pair) {
      const { event } = pair.from ?? {};
      path.push(JSON.stringify(event?.kind === "code" ? [event.node.name, event.input] : event?.kind));
      const events = listed.call(this, isCaching ? pair : { ...pair, payload: new Map(pair.payload) });
      lists.add(events);
      return events;
    });
    const simulator = simulatorOf(bare);
    const attempts = [1, 2].map((seed) => simulator.run(seed));
    spy.mockRestore();
    return { lists: lists.size, path, attempts };
  };
  const [cached, plain] = [runWith(true), runWith(false)];
  expect(plain.lists).toBe(plain.path.length);
  expect(cached.lists).toBeLessThan(plain.lists / 2);
  expect({ ...cached, lists: 0 }).toEqual({ ...plain, lists: 0 });
});

it("frees the states of earlier runs", async () => {
  const protocol = counter();
  const { Clerk } = protocol.processes as { Clerk: Process };
  const states: WeakRef<object>[] = [];
  const step: Process["step"] = (state, input, me) => {
    states.push(new WeakRef(state), new WeakRef(me));
    return Clerk.step(state, input, me);
  };
  const simulator = simulatorOf({ ...protocol, processes: { Clerk: { ...Clerk, step } } });
  simulator.run(1);
  const early = states.splice(0);
  const countKept = async (): Promise<number> => {
    // A weak reference keeps its target until the current job ends.
    await setImmediate();
    collectGarbage();
    return early.filter((state) => state.deref()).length;
  };
  expect(await countKept()).toBeGreaterThan(400);
  // The caches are dropped after 25 runs of 400 steps.
  for (let runs = 0; runs < 25; runs++) simulator.run(1);
  expect(await countKept()).toBe(0);
  expect(simulator.run(1).steps).toBe(400);
});

it("forgets the states of earlier runs, which does not change a later one", { tags: "slow" }, () => {
  let recoveries = 0;
  const recover: Process["recover"] = (disk, me) => {
    recoveries++;
    return server.recover(disk, me);
  };
  const simulator = simulatorOf(lockWith({ ...server, recover }));
  const { steps } = simulator.run(1);
  const before = recoveries;
  // The same run needs no further call until the cache is dropped.
  for (let runs = 0; runs < 20; runs++) simulator.run(1);
  expect(recoveries).toBe(before);
  for (let runs = 0; runs < 10; runs++) expect(simulator.run(1).steps).toBe(steps);
  expect(recoveries).toBe(2 * before);
});

it("checks a timeout that the reply always cancels", async () => {
  const model = modelOf(`model Call
message Ask { id: 1..2 } from Client to Server
message Answer from Server to Client
network set
process Client as c {
  volatile phase: Idle | Waiting | Done = Idle
  action call when phase = Idle { phase := Waiting; send Ask { id: 1 } to server }
  on Answer { phase := Done }
}
process Server as server {
  volatile seen: Bool = False
  on Ask when not seen { seen := True; reply Answer }
}
terminal when c.phase = Done`);
  const clientWith = (retryId: number): Process => ({
    recover: () => ({ phase: "Idle" }),
    step({ phase }, { type }) {
      const ask = { type: "Ask", id: 1, to: "server" };
      if (type === "call" && phase === "Idle")
        return { state: { phase: "Waiting" }, send: ask, later: { type: "retry", after: 30_000 } };
      if (type === "Answer") return { state: { phase: "Done" }, later: { type: "retry", after: null } };
      return type === "retry" ? { send: { ...ask, id: retryId } } : undefined;
    },
  });
  const reportWith = (id: number) => failureOf(simulate({ model, grow: [], processes: { Client: clientWith(id) } }));
  expect(await reportWith(2)).toContain("fails with seed 1");
  expect(await reportWith(1)).toBe("it passes");
});

it("leaves room for requests between fast timers", () => {
  const model = modelOf(`model Beat
param Max = 20
process Node as node {
  volatile count: 0..Max = 0
  volatile flip: Bool = False
  action work bound count < Max { count += 1 }
  action beat { flip := not flip }
}`);
  let most = 0;
  const later = { type: "beat", after: 1 };
  const step: Process["step"] = (state, { type }) => {
    most = Math.max(most, state.count);
    if (type === "work") return { state: { ...state, count: state.count + 1 } };
    return type === "beat" ? { state: { ...state, flip: !state.flip }, later } : { later };
  };
  const Node = { inputs: () => [{ type: "work", from: "client" }], recover: () => ({ count: 0, flip: false }), step };
  simulatorOf({ model, grow: ["Max"], processes: { Node } }).run(2);
  expect(most).toBeGreaterThan(50);
});

it("does not enlarge a choice for an uncompared variable along with a counter", () => {
  const model = modelOf(`model Pick
param Max = 3
param Size = 2
process Node as node {
  volatile count: 0..Max = 0
  volatile hidden: 0..Size = 0
  action roll bound count < Max { pick a in 0..Size; hidden := a; count += 1 }
}`);
  const Node: Process = {
    inputs: () => [{ type: "roll", from: "client" }],
    recover: () => ({ count: 0 }),
    step: ({ count }, { type }) => (type === "roll" ? { state: { count: count + 1 } } : undefined),
    uncompared: ["hidden"],
  };
  const simulator = simulatorOf({ model, grow: ["Max", "Size"], maxMatchStates: 200, processes: { Node } });
  expect(simulator.run(1)).toMatchObject({ steps: 400, isCutShort: false });
});

it("finds a bundled model by the name that `use` has for it", async () => {
  const { values, set, grow, waits, processes } = paxos;
  const protocol = { model: "lockstep/models/paxos.spec", values, set, grow, waits, processes, sizes: [] };
  expect((await simulate(protocol, { seeds: 1 })).runs).toBe(1);
});

it.each([3, 15, 60])(
  "tries a request that must be refused while a reply is pending, after %i other steps",
  async (steps) => {
    const model = modelOf(`model Cart
message Pay from Client to Server
message Paid from Server to Client
network unordered
process Client as c {
  volatile n: 0..${steps + 2} = 0
  action go when n <= ${steps} { n += 1; if n = ${steps + 1} { send Pay to server } }
  action cancel when n > ${steps + 2} { n := 0 }
  on Paid { n := ${steps + 2} }
}
process Server as server { on Pay { reply Paid } }
terminal when c.n = ${steps + 2}`);
    const step: Process["step"] = ({ n }, { type }) => {
      if (type === "cancel" && n === steps + 1) return { state: { n: -1 } };
      if (type === "Paid") return { state: { n: steps + 2 } };
      if (type !== "go" || n > steps) return undefined;
      return { state: { n: n + 1 }, send: n === steps ? { type: "Pay", to: "server" } : [] };
    };
    const protocol = { model, grow: [], processes: { Client: { recover: () => ({ n: 0 }), step } } };
    for (const seed of [1, 2, 3])
      expect(await failureOf(simulate(protocol, { seed, seeds: 1 }))).toMatch(
        /does not allow.*cancel.*fails with seed/s,
      );
  },
);
