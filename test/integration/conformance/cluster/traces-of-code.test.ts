/**
 * Checks the traces of real nodes against their model. With correct code, a trace conforms wherever a node is killed.
 * It does not conform if the code replies before writing, or omits the write.
 */
import { afterEach, describe, expect, it } from "vitest";
import type { Process, Protocol } from "../../../../src/index.ts";
import { RunningSystem } from "../../../unit/conformance/cluster/running-system.ts";
import { server, workload } from "../../../unit/conformance/compare/lock.ts";
import { registerWith } from "../../../unit/conformance/simulation/register.ts";

const lock = (code: Process): Protocol => ({ model: "lock.spec", processes: { Server: code } });

/** The lock server, with its step for a granted request changed by `change`. */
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

/**
 * `c1` requests the lock, and the server dies after `dieAfter` effects and restarts. Then `c2` requests the lock.
 * Returns the trace's verdict.
 */
async function killed(code: Process, dieAfter: number): Promise<string> {
  running = await RunningSystem.start(lock(code), "test/unit/conformance/compare/lock.spec");
  await running.kill("server");
  await running.begin("server", dieAfter);
  await running.ask("c1: Request server");
  await running.kill("server");
  await running.begin("server");
  await running.ask("c2: Request server");
  // Allowing duplication in the model must not hide the bug: this network duplicates nothing.
  const verdict = await running.verdict("duplication.total = 1");
  await running.remove();
  return verdict;
}

describe("a lock server that is killed", () => {
  it("before any of its effects leaves a trace that conforms to the model", { tags: "slow" }, async () => {
    for (const dieAfter of [1, 2, 3, 4])
      expect(`${dieAfter} ${await killed(server, dieAfter)}`).toBe(`${dieAfter} accepted`);
  });

  it("is caught replying before it writes", { tags: "slow" }, async () => {
    expect(await killed(answersFirst, 9)).toBe("accepted"); // the bug has no effect without a crash mid-step
    expect(await killed(answersFirst, 3)).toBe("rejected");
  });

  it("is caught omitting the write", async () => {
    expect(await killed(forgets, 9)).toBe("rejected");
  });
});

it("workload clients run as the model's client processes, and are limited to their number", async () => {
  const protocol: Protocol = {
    ...lock(server),
    set: { Clients: 4 },
    object: "lock",
    workload,
  };
  running = await RunningSystem.start(protocol, "test/unit/conformance/compare/lock.spec");
  expect(await running.ask("acquire")).toBe("true");
  // In the model, a client that holds the lock does not request it. This one keeps it until the user types `release`.
  expect(await running.ask("acquire")).toBe("false");
  expect(await running.ask("load 8 4")).toMatch(
    /^this needs 4 clients, but only 3 .*\nthe number of clients in Lock is 4 .*`--set Clients=…`/,
  );
  expect(await running.ask("load 8 3")).toMatch(/^8 done, 0 unknown/);
  // The next request may be sent before the server's death is noticed.
  expect(await running.ask("release")).toBe("true");
  expect(await running.ask("load 8 4")).toMatch(/^8 done, 0 unknown/);
  expect(await running.ask("c4: Request servr")).toContain("there is no node `servr`");
  await running.kill("server");
  expect(await running.ask("acquire")).toBe("no answer: the operation may or may not have taken effect");
  await running.begin("server");
  // A release gets no reply, so the server may have died before receiving it.
  expect(await running.ask("acquire")).toMatch(/^(true|false)$/);
  expect(await running.verdict()).toBe("accepted");
});

describe("replicas of a register", () => {
  it("serve clients, and conform to the model", async () => {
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
