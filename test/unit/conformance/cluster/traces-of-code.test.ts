/**
 * What real nodes write is a behaviour of their model, wherever one of them is killed, if the code is right; and it is none when the
 * code answers before it has written, or forgets to write.
 */
import { afterEach, describe, expect, it } from "vitest";
import type { Process, Protocol } from "../../../../src/index.ts";
import { server, workload } from "../lockstep/lock.ts";
import { registerWith } from "../simulation/register.ts";
import { RunningSystem } from "./running-system.ts";

const lock = (code: Process): Protocol => ({ model: "lock.spec", processes: { Server: code } });

/** The same code, whose answer to a request is changed. */
const changed = (change: (step: { readonly [part: string]: unknown }) => unknown): Process => ({
  ...server,
  step: (state, input, me) => {
    const step = server.step(state, input, me) as { readonly [part: string]: unknown } | undefined;
    return (step?.store && input.type === "Request" ? change(step) : step) as ReturnType<Process["step"]>;
  },
});
const answersFirst = changed(({ send, ...rest }) => [{ send }, rest]);
const forgets = changed(({ store: _, ...rest }) => rest);

let running: RunningSystem | undefined;
afterEach(() => running?.remove());

/** `c1` asks for the lock, and the server dies after so many of the things that it does, but comes back. */
async function killed(code: Process, dieAfter: number): Promise<string> {
  running = await RunningSystem.start(lock(code), "test/unit/conformance/lockstep/lock.spec");
  await running.kill("server");
  await running.begin("server", dieAfter);
  await running.ask("c1: Request server");
  await running.kill("server");
  await running.begin("server");
  await running.ask("c2: Request server");
  // That a network may double messages excuses nothing: this one does not.
  const verdict = await running.verdict("duplication.total = 1");
  running.remove();
  return verdict;
}

describe("a lock server that is killed", () => {
  it("before any of the things that it does leaves a trace that its model can explain", async () => {
    for (const dieAfter of [1, 2, 3, 4])
      expect(`${dieAfter} ${await killed(server, dieAfter)}`).toBe(`${dieAfter} accepted`);
  });

  it("is found to have answered before it has written", async () => {
    expect(await killed(answersFirst, 9)).toBe("accepted"); // there is nothing wrong as long as it lives
    expect(await killed(answersFirst, 3)).toBe("rejected");
  });

  it("is found to forget", async () => {
    expect(await killed(forgets, 9)).toBe("rejected");
  });
});

it("clients of a workload are processes of the model, where it has some, and nobody else", async () => {
  const protocol: Protocol = {
    ...lock(server),
    set: { Clients: 4 },
    object: "lock",
    workload,
  };
  running = await RunningSystem.start(protocol, "test/unit/conformance/lockstep/lock.spec");
  expect(await running.ask("acquire")).toBe("true");
  // Who holds the lock does not ask for it in the model, and keeps it as long as people want.
  expect(await running.ask("acquire")).toBe("false");
  expect(await running.ask("load 8 4")).toMatch(
    /^this needs 4 clients, and only 3 .*\nLock has 4, .*`--set Clients=…`/,
  );
  expect(await running.ask("load 8 3")).toMatch(/^8 done, 0 unknown/);
  // What is asked next may still be sent before the server's death is noticed.
  expect(await running.ask("release")).toBe("true");
  expect(await running.ask("load 8 4")).toMatch(/^8 done, 0 unknown/);
  expect(await running.ask("c4: Request servr")).toContain("there is no node `servr`");
  await running.kill("server");
  expect(await running.ask("acquire")).toBe("nobody answered: it may have happened, or not");
  await running.begin("server");
  // Nobody answers a release: the server may have died before it came.
  expect(await running.ask("acquire")).toMatch(/^(true|false)$/);
  expect(await running.verdict()).toBe("accepted");
});

describe("replicas of a register", () => {
  it("do what clients want, and what the model can", async () => {
    running = await RunningSystem.start(registerWith(30_000), "test/unit/conformance/simulation/register.spec");
    expect(await running.ask("write 7")).toBe("true");
    expect(await running.ask("read")).toBe("7");
    expect(await running.ask("load 20 3")).toMatch(/^\d+ done, /);
    await running.kill("r3");
    expect(await running.ask("write 8")).toBe("true");
    await running.begin("r3");
    await running.connected();
    expect(await running.ask("read")).toBe("8");
    expect(await running.verdict()).toBe("accepted");
  });
});
