/** Tests how a node handles invalid requests, values that its disk cannot store, and a growing log. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { type Identity, isFailure, openNodeLog } from "../../../../src/conformance/cluster/index.ts";
import { ClientRegistry } from "../../../../src/conformance/cluster/node/client-registry.ts";
import { DurableData, writtenShape } from "../../../../src/conformance/cluster/node/durable-data.ts";
import { codecOf } from "../../../../src/conformance/cluster/node/encoding.ts";
import { InputValidator } from "../../../../src/conformance/cluster/node/input-validator.ts";
import { Timers } from "../../../../src/conformance/cluster/node/timers.ts";
import type { Process, Protocol } from "../../../../src/index.ts";
import { server } from "../compare/lock.ts";
import { Memory } from "./memory.ts";
import { RunningSystem, systemWith } from "./running-system.ts";

let running: RunningSystem | undefined;
afterEach(() => running?.remove());

async function lock(changes: Partial<Process>, more: Partial<Protocol> = {}): Promise<RunningSystem> {
  const code = { ...server, ...changes } as Process;
  running = await RunningSystem.start(
    { model: "lock.spec", processes: { Server: code }, ...more },
    "test/unit/conformance/compare/lock.spec",
  );
  return running;
}

describe("an invalid request", () => {
  const reasons = [
    ["c1: Grant server", "Grant is sent by nodes, not by clients"],
    ["c1: Request count=3 server", "invalid Request: there is no field `count`"],
    ["c1: restart server", "a client cannot request a restart"],
  ] as const;

  it("is not sent, and the reason is reported", async () => {
    const system = await lock(
      {},
      {
        object: "lock",
        *workload() {
          yield { to: "server", request: { type: "Request", count: 3 }, within: 1000 };
        },
      },
    );
    for (const [line, reason] of reasons) expect(await system.ask(line)).toBe(reason);
    expect(await system.ask("server: Request server")).toContain("`server` cannot send Request");
    expect(await system.ask("c1: Request server")).toBe("server: Grant c1");
    expect(await system.ask("acquire")).toBe(
      "the workload sent server an invalid request: invalid Request: there is no field `count`",
    );
  });

  it("is rejected by the node, regardless of the sender", () => {
    const system = systemWith(
      { model: "lock.spec", processes: { Server: server } },
      "test/unit/conformance/compare/lock.spec",
    );
    const gate = new InputValidator(system, system.nodes[0]!);
    const problemOf = (client: string, message: object) =>
      gate.request({ client, request: { message: { ...message, from: client } } });
    const messages = [{ type: "Grant" }, { type: "Request", count: 3 }, { type: "restart" }];
    for (const [at, message] of messages.entries())
      expect(problemOf("c1", message)).toEqual({ client: "c1", problem: reasons[at]?.[1] });
    expect(problemOf("server", { type: "Request" })).toEqual({
      client: "server",
      problem: "server is the name of a node",
    });
  });

  it("is reported if the code throws, and has no effect", async () => {
    const system = await lock({
      step(state, input, me) {
        if (input.type === "Release") throw new Error("what now?");
        return server.step(state, input, me);
      },
    });
    await system.ask("c1: Request server");
    expect(await system.ask("c1: Release server")).toContain("what now?");
    expect(await system.ask("c2: Request server")).toBe("server: Refuse c2");
  });
});

describe("the disk of a node", () => {
  const holding = (holder: unknown): Partial<Process> => ({
    step: (_, { type }) => (type === "Request" ? { store: { holder } } : undefined),
  });

  it("rejects a value that JSON would silently change", async () => {
    const system = await lock(holding(new Set(["c1"])));
    await system.ask("c1: Request server");
    expect(system.output.join("\n")).toContain("server has ended: store.holder cannot store Set");
  });

  it("forgets a field that is stored as `undefined`", async () => {
    const system = await lock({
      step: (state, input, me) =>
        input.type === "Release"
          ? { state: { holder: undefined }, store: { holder: undefined } }
          : server.step(state, input, me),
    });
    await system.ask("c1: Request server");
    await system.ask("c1: Release server");
    await system.kill("server");
    await system.begin("server");
    expect(await system.ask("c2: Request server")).toBe("server: Grant c2");
    expect(await system.verdict()).toBe("accepted");
  });

  it("stores any value with a custom encoding", async () => {
    const encoding: Protocol["encoding"] = {
      encode: (value) =>
        new TextEncoder().encode(JSON.stringify(value, (_, one) => (one instanceof Set ? { set: [...one] } : one))),
      decode: (bytes) => JSON.parse(new TextDecoder().decode(bytes), (_, one) => (one?.set ? new Set(one.set) : one)),
    };
    let found: unknown;
    const recover: Process["recover"] = (disk) => {
      found = disk.holder;
      return disk;
    };
    const system = await lock({ ...holding(new Set(["c1"])), recover }, { encoding });
    await system.ask("c1: Request server");
    await system.kill("server");
    await system.begin("server");
    expect(found).toEqual(new Set(["c1"]));
    expect(readFileSync(path.join(system.folder, "server/log"), "utf8")).not.toContain("holder");
  });

  it("compacts its log when the log is much larger than the data", () => {
    const memory = new Memory();
    const identity: Identity = { lockstep: "log/1", protocol: "Lock", node: "server", nodes: ["server"] };
    const open = () => {
      const log = openNodeLog(memory, identity, writtenShape, "log");
      if (isFailure(log)) throw new Error(log.failure);
      return log;
    };
    const log = open();
    log.begin({ boot: "one", traced: false });
    const data = new DurableData(log, codecOf(undefined), 2);
    const text = "x".repeat(1000);
    let largest = 0;
    for (let number = 1; number <= 1000; number++) {
      data.write({ fields: { text, number }, items: number === 1 ? { all: [1] } : {} }, []);
      data.sync();
      largest = Math.max(largest, memory.bytes.length);
    }
    expect(largest).toBeLessThan(300_000);
    const again = open();
    expect(again.starts).toHaveLength(1);
    expect(() => new DurableData(again, codecOf(undefined))).toThrow("its data has version 2");
    expect(new DurableData(again, codecOf(undefined), 2).content).toEqual({ text, number: 1000, all: [1] });
  });
});

it("`verify` waits for a workload that runs in the background", async () => {
  const system = await lock(
    {},
    {
      *workload() {
        yield { within: 100 };
        return (yield { request: { type: "Request" }, within: 5000 })?.type;
      },
      output: { "nothing is granted": ({ responses }) => (responses.length > 0 ? "it is" : undefined) },
    },
  );
  const [, verdict] = await Promise.all([system.ask("run"), system.ask("verify")]);
  expect(verdict).toBe("✗ final output: nothing is granted: it is");
});

it("a message that the model cannot lose waits until its receiver is connected", async () => {
  const received: unknown[] = [];
  const hello = (n: number) => ({ state: { done: n }, store: { done: n }, send: { type: "Hello", n, to: "b" } });
  const processes: Protocol["processes"] = {
    A: {
      recover: () => ({ done: 0 }),
      step: (_, { type }) => (type === "start" ? hello(1) : type === "second" ? hello(2) : undefined),
    } as Process,
    B: {
      recover: () => ({ got: 0, count: 0 }),
      step: (_, { type, n }) => void (type === "Hello" && received.push(n)),
    } as Process,
  };
  running = await RunningSystem.start({ model: "pair.spec", processes }, "test/unit/conformance/cluster/pair.spec");
  await expect.poll(() => received).toEqual([1]);
  await running.kill("b");
  await running.ask("second");
  await running.begin("b");
  await expect.poll(() => received).toEqual([1, 2]);
});

it("a node remembers a bounded number of clients", () => {
  const clients = new ClientRegistry();
  const heard: unknown[] = [];
  for (let number = 0; number <= 10_000; number++) clients.remember(`c${number}`, (value) => heard.push(value));
  clients.answer("c0", {});
  clients.answer("c1", { message: 1 });
  expect(heard).toEqual([{ client: "c1", answer: { message: 1 } }]);
});

it("a node sends its reply for an unknown client on every open client connection", () => {
  const clients = new ClientRegistry();
  const heard: string[] = [];
  const programs = ["one", "other", "gone"].map((name) => () => heard.push(name));
  for (const program of programs) clients.addConnection(program);
  clients.removeConnection(programs[2]!);
  clients.answer("ann", {});
  clients.remember("ann", programs[1]!);
  clients.answer("ann", {});
  expect(heard).toEqual(["one", "other", "other"]);
});

it("a timer runs for its whole duration, even beyond the limit of `setTimeout`", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const month = 30 * 86_400_000;
  const expired: string[] = [];
  const timers = new Timers((timer) => expired.push(timer));
  timers.start("month", [month, month]);
  timers.start("never", [Infinity, Infinity]);
  vi.advanceTimersByTime(month - 1);
  expect(expired).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(expired).toEqual(["month"]);
});

it("a timer that sends messages which the model cannot lose waits for them before it fires again", async () => {
  let [sent, received, lead] = [0, 0, 0];
  const hello = { send: { type: "Hello", n: 1, to: "b" } };
  const again = { later: { type: "first", after: 0 } };
  const send = () => {
    lead = Math.max(lead, sent - received);
    sent += 3;
    return [hello, hello, hello, ...(sent < 600 ? [again] : [])];
  };
  const processes: Protocol["processes"] = {
    A: { recover: () => ({ done: 0 }), step: (_, { type }) => (type === "first" ? send() : undefined) } as Process,
    B: {
      recover: () => ({ got: 0, count: 0 }),
      step: (_, { type }) => void (type === "Hello" && received++),
    } as Process,
  };
  running = await RunningSystem.start({ model: "pair.spec", processes }, "test/unit/conformance/cluster/pair.spec");
  await running.ask("first");
  await expect.poll(() => received).toBe(600);
  expect(lead).toBeLessThan(100);
});
