/** Tests that simulated runs reach the states, timers, clients and crashes that their checks are about. */
// @module-tag essential
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { simulate } from "lockstep";
import { afterAll, expect, it } from "vitest";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-reach-"));
afterAll(() => rmSync(home, { recursive: true }));

let models = 0;
function modelOf(text: string): string {
  const file = path.join(home, `model-${++models}.spec`);
  writeFileSync(file, text);
  return file;
}

const switches = (faults = "") =>
  modelOf(`model Switches
param Nodes = 2
process Node as n[1..Nodes] {
  durable lit: Bool = False
  action light { lit := True }
}
${faults}`);

/** Nodes whose states must never be `bad`. */
const nodesWith = (step, more = {}) => ({
  model: switches(),
  processes: { Node: { matching: "inferred", recover: (disk) => ({ lit: false, ...disk }), step } },
  properties: () => ({ Good: (states) => ([...states.values()].some(({ bad }) => bad) ? "it is bad" : undefined) }),
  sizes: [],
  ...more,
});

const lit = (state) => ({ state: { ...state, lit: true }, store: { lit: true } });

it("checks the properties of a state that is modified in place", async () => {
  const protocol = nodesWith((state, { type }) => {
    if (type !== "light") return undefined;
    if (!state.lit) return lit(state);
    state.bad = true;
    return { state };
  });
  await expect(simulate(protocol, { seeds: 1, seed: 1 })).rejects.toThrow("Good does not hold");
  const alone = { ...protocol, set: { Nodes: 1 } };
  await expect(simulate(alone, { seeds: 3 })).rejects.toThrow("Good does not hold");
});

it("warns of a variable that is modified in place, which validation cannot see", async () => {
  const unlighting = (isInPlace: boolean) =>
    nodesWith((state, { type }) => {
      if (type !== "light") return undefined;
      return state.lit ? { state: Object.assign(isInPlace ? state : {}, { lit: false }) } : lit(state);
    });
  const options = { seeds: 2, validate: "all" } as const;
  await expect(simulate(unlighting(false), options)).rejects.toThrow("does not allow");
  await expect(simulate(unlighting(true), options)).rejects.toThrow("modifies its state in place");
});

it("warns of stored data that is modified in place, which no crash can lose", async () => {
  const counting = (isInPlace: boolean) =>
    nodesWith((state, { type }) => {
      if (type !== "light") return undefined;
      const fields = { lit: true, seen: { count: 0 } };
      if (!state.lit) return { state: fields, store: fields };
      const seen = Object.assign(isInPlace ? state.seen : {}, { count: state.seen.count + 1 });
      return { state: { ...state, seen } };
    });
  await simulate(counting(false), { seeds: 2 });
  await expect(simulate(counting(true), { seeds: 2 })).rejects.toThrow("survives a crash");
});

const lobby = () =>
  modelOf(`model Lobby
param Clients = 2
message Join from Client to Server
process Server as s[1..2] { on Join { } }
process Client as c[1..Clients] { action join { pick server in Server; send Join to server } }`);

it("gives the properties of a model-driven run the nodes that have not taken a step", async () => {
  const protocol = {
    model: lobby(),
    processes: {
      Server: {
        recover: () => ({ leads: true }),
        step: (_state, { type }) => (type === "Join" ? { state: { leads: false } } : undefined),
      },
    },
    properties: () => ({
      One: (states) => ([...states.values()].filter(({ leads }) => leads).length > 1 ? "two leaders" : undefined),
    }),
  };
  await expect(simulate(protocol, { seeds: 2 })).rejects.toThrow("two leaders");
});

it("runs the workload on as many clients as the model has", async () => {
  const protocol = {
    model: lobby(),
    processes: {
      Server: {
        recover: () => ({ guests: 0 }),
        step: ({ guests }, { type }) => (type === "Join" ? { state: { guests: guests + 1 } } : undefined),
      },
    },
    *workload() {
      yield { to: "s1", request: { type: "Join" }, within: 0 };
    },
    properties: () => ({ Room: (states) => (states.get("s1")?.guests > 3 ? "too many guests" : undefined) }),
    sizes: [],
  };
  await simulate(protocol, { seeds: 2 });
  await expect(simulate(protocol, { seeds: 2, set: { Clients: 4 } })).rejects.toThrow("too many guests");
});

/** Nodes that go bad when a timer expires. They also have a heartbeat if `beat` is set. */
const expiring =
  (after: number, beat?: number) =>
  (state, { type }) => {
    const heartbeat = beat ? [{ type: "beat", after: beat }] : [];
    if (type === "start") return { later: [{ type: "expire", after }, ...heartbeat] };
    if (type === "beat") return { later: heartbeat };
    return type === "expire" ? { state: { ...state, bad: true } } : lit(state);
  };

it.each([
  [600_000, {}],
  [200, { longestDelay: 100 }],
])("waits for a timer of %i ms with %j", async (after, more) => {
  await expect(simulate(nodesWith(expiring(after), more), { seeds: 2 })).rejects.toThrow("Good does not hold");
});

it("delivers the messages of a long timer", async () => {
  const protocol = nodesWith((state, { type }, { peers }) => {
    if (type === "start") return { later: { type: "expire", after: 600_000 } };
    if (type === "expire") return { send: { type: "Expired", to: peers } };
    return type === "Expired" ? { state: { ...state, bad: true } } : lit(state);
  });
  await expect(simulate(protocol, { seeds: 2, validate: "none" })).rejects.toThrow("Good does not hold");
});

it("warns of a timer that a run cannot wait for", async () => {
  const options = { seeds: 1, validate: "none" } as const;
  await expect(simulate(nodesWith(expiring(86_400_000, 1000)), options)).rejects.toThrow("`expire` is too long");
});

/** A server with a workload, whose timer should set `phase` to 2 and sets it to `phase`. */
const leasing = (after: number, phase: number, more = {}) => ({
  model: modelOf(`model Lease
param Clients = 3
message Ping from Client to Server
process Client as c[1..Clients] { action ping { send Ping to server } }
process Server as server {
  volatile phase: 0..2 = 0
  on Ping { phase := 1 }
  action expire when phase = 1 { phase := 2 }
}`),
  processes: {
    Server: {
      recover: () => ({ phase: 0 }),
      step: (_state, { type }) => {
        if (type === "Ping") return { state: { phase: 1 }, later: { type: "expire", after } };
        return type === "expire" ? { state: { phase } } : undefined;
      },
    },
  },
  *workload() {
    yield { request: { type: "Ping" }, within: 0 };
  },
  properties: () => ({}),
  ...more,
});

it.each([
  [300_000, {}],
  [1000, { longestDelay: 500 }],
])("validates the step of a timer of %i ms with %j and a workload", async (after, more) => {
  const options = { seeds: 2 };
  await simulate(leasing(after, 2, more), options);
  await expect(simulate(leasing(after, 0, more), options)).rejects.toThrow("does not allow");
});

it("warns of a timer that expires only after the requests of the goal have ended the trace", async () => {
  const goal = { requests: [{ type: "status", once: true }], missing: () => undefined };
  const options = { seeds: 2 };
  await simulate(leasing(3000, 2, { goal }), options);
  await expect(simulate(leasing(300_000, 0, { goal }), options)).rejects.toThrow("`expire` is too long");
});

/** A server whose session ends after a timer, with the model as its client. It begins a new one in state `next`. */
const session = (after: number, next: number, beat?: number) => ({
  model: modelOf(`model Session
message Ping from Client to Server
process Client as client { action ping { send Ping to server } }
process Server as server {
  volatile phase: 0..2 = 0
  volatile blinks: Bool = False
  on Ping { if phase = 0 { phase := 1 } else if phase = 2 { phase := 0 } }
  action expire when phase = 1 { phase := 2 }
  action beat { blinks := ¬blinks }
}`),
  processes: {
    Server: {
      inputs: () => [],
      recover: () => ({ phase: 0, blinks: false }),
      step: (state, { type }) => {
        const to = (phase) => ({ state: { ...state, phase } });
        const later = beat ? { type: "beat", after: beat } : [];
        if (type === "start") return { later };
        if (type === "beat") return { state: { ...state, blinks: !state.blinks }, later };
        if (type === "expire") return state.phase === 1 ? to(2) : undefined;
        if (type === "Ping" && state.phase === 0) return { ...to(1), later: { type: "expire", after } };
        return type === "Ping" && state.phase === 2 ? to(next) : undefined;
      },
    },
  },
});

it("waits for a long timer in a model-driven run", async () => {
  const options = { seeds: 1 };
  await simulate(session(30_000, 0), options);
  await expect(simulate(session(30_000, 1), options)).rejects.toThrow("server.phase");
  await expect(simulate(session(86_400_000, 0, 1000), options)).rejects.toThrow("`expire` is too long");
}, 30_000);

/** A register on the first node. It replies to a read in `field`, and to nothing if it has more than `maxPeers` peers. */
const register = (field: string, maxPeers: number) =>
  nodesWith(
    (state, { type, from, value }, { peers }) => {
      if (peers.length > maxPeers) return undefined;
      if (type === "read") return { send: { type: "Done", to: from, [field]: state.value ?? null } };
      if (type === "write") return { ...lit({ ...state, value }), send: { type: "Done", to: from, value: "ok" } };
      return undefined;
    },
    {
      object: "register",
      *workload({ kind, value }) {
        return kind === "cas" ? undefined : (yield { to: "n1", request: { type: kind, value }, within: 2000 })?.value;
      },
    },
  );

it("does not pass a size at which the code does nothing", async () => {
  const options = { seeds: 3, sizes: [{ Nodes: 3 }] };
  await simulate(register("value", 2), options);
  await expect(simulate(register("value", 1), options)).rejects.toThrow("was skipped: the code never changes");
});

it("warns if only the writes of a history get results", async () => {
  await simulate(register("value", 1), { seeds: 10 });
  await expect(simulate(register("other", 1), { seeds: 10 })).rejects.toThrow("no operation that reads");
});

it("crashes between two writes of a step although the model loses no messages", async () => {
  const writing = (stores) =>
    nodesWith(
      (state, { type }) => (type === "light" ? [lit(state), ...stores.map((store) => ({ store }))] : undefined),
      { model: switches("fault crash { total: 1 }") },
    );
  await simulate(writing([{ bad: false }, { count: 1 }]), { seeds: 10, validate: "all" });
  await expect(simulate(writing([{ bad: true }, { bad: false }]), { seeds: 10 })).rejects.toThrow("Good does not hold");
});

it("does not take an earlier reply for the answer to a goal's request", async () => {
  const answering = (types: readonly string[]) =>
    nodesWith(
      (state, { type }) => (types.includes(type) ? { ...lit(state), send: { type: "Ok", to: "client" } } : undefined),
      { goal: { requests: [{ type: "read" }], missing: () => undefined } },
    );
  await simulate(answering(["light", "read"]), { seeds: 2 });
  await expect(simulate(answering(["light"]), { seeds: 2 })).rejects.toThrow("no node answered read");
});

it("offers a process with exact matching every disabled request in every state", async () => {
  const model = modelOf(`model Gate
message Ping from Server to Peer
message Pong from Peer to Server
network unordered capacity 2
process Server as server {
  volatile waiting: Bool = False
  volatile done: 0..3 = 0
  volatile level: 0..99 = 0
  action begin when ¬waiting ∧ done < 3 { waiting := True; send Ping to peer }
  action setLevel(n in 0..99) when ¬waiting { level := n }
  on Pong { waiting := False; done += 1 }
}
process Peer as peer { on Ping { reply Pong } }`);
  function step(state, { type, n }) {
    const { waiting, done, level } = state;
    if (type === "begin" && !waiting && done < 3)
      return { state: { ...state, waiting: true }, send: { type: "Ping", to: "peer" } };
    if (type === "Pong") return { state: { ...state, waiting: false, done: done + 1 } };
    const isBug = done === 2 && level >= 90 && n === 0;
    if (type === "setLevel" && n >= 0 && n <= 99 && (!waiting || isBug)) return { state: { ...state, level: n } };
  }
  const Server = { matching: "exact", recover: () => ({ waiting: false, done: 0, level: 0 }), step };
  const Peer = {
    recover: () => ({}),
    step: (_, { type, from }) => (type === "Ping" ? { send: { type: "Pong", to: from } } : undefined),
  };
  const protocol = { model, grow: [], processes: { Server, Peer }, properties: () => ({ Any: () => undefined }) };
  await expect(simulate(protocol)).rejects.toThrow("setLevel");
});

it("warns of an action with too many arguments to offer", async () => {
  const model = modelOf(`model Wide
process Node as n[1..2] {
  durable lit: Bool = False
  action light { lit := True }
  action put(x in 1..2000000000) { lit := x > 1 }
}`);
  const protocol = nodesWith((state, { type }) => (type === "light" ? lit(state) : undefined), { model });
  await simulate(protocol, { seeds: 1, accept: ["incomplete-simulation inputs"] });
  await expect(simulate(protocol, { seeds: 1 })).rejects.toThrow("every request put");
});

it("warns of a process without code that a workload cannot stand for", async () => {
  const protocol = {
    model: modelOf(`model Backed
message Put from Client to Server
message Copy from Server to Backup
message Ack from Backup to Server
process Client as client { action put { send Put to server } }
process Backup as backup { on Copy { reply Ack } }
process Server as server {
  on Put { send Copy to backup }
  on Ack { }
}`),
    processes: {
      Server: {
        recover: () => ({}),
        step: (_state, { type }) => (type === "Put" ? { send: { type: "Copy", to: "backup" } } : undefined),
      },
    },
    properties: () => ({ Good: () => undefined }),
    *workload() {
      yield { request: { type: "Put" }, within: 0 };
    },
  };
  await expect(simulate(protocol, { seeds: 1, validate: "none" })).rejects.toThrow("Backup has no code");
});
