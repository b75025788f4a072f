/**
 * Tests the replay of a saved trace. It fails until the code is fixed, and also fails if the trace is no longer
 * possible.
 */
import { expect, it } from "vitest";
import { savedTestText } from "../../../../src/conformance/compare/saved-test.ts";
import { lockstep, type Options, type Process, type Protocol } from "../../../../src/index.ts";
import { server } from "./lock.ts";
import { coordinator, manager } from "./two-phase-commit.ts";

type Failure = Error & { readonly replay: readonly string[] };

const failureOf = (protocol: Protocol, processes: Protocol["processes"], options?: Options): Promise<Failure> =>
  lockstep(protocol, processes, options).then(
    () => Object.assign(new Error("nothing was found"), { replay: [] }),
    (error: Failure) => error,
  );

const lock: Protocol = { model: new URL("lock.spec", import.meta.url), processes: { Server: server } };
/** The server with its steps changed by `change`. */
const changed = (change: (step: ReturnType<Process["step"]>, type: string) => unknown): Process => ({
  ...server,
  step: (state, input, me) => change(server.step(state, input, me), input.type) as ReturnType<Process["step"]>,
});
const forgetful = changed((step) => ({ ...step, store: undefined }));
const hasty = changed((step) => (step && "send" in step ? [{ send: step.send }, { ...step, send: undefined }] : step));
const deaf = changed((step, type) => (type === "Release" ? undefined : step));

it.each([
  ["a message", forgetful, ["c1: ask", "server: Request from c1"]],
  ["a crash in the middle of a step", hasty, ["c1: ask", "server: Request from c1, crash after 1"]],
  [
    "steps of the model",
    deaf,
    ["c1: ask", "server: Request from c1", "c1: on Grant from server", "c1: release", "server: Release from c1"],
  ],
])("replays a divergence with %s until the code is fixed", async (_what, wrong, way) => {
  const { message, replay } = await failureOf(lock, { Server: wrong });
  expect(replay).toEqual(way);
  const again = await failureOf(lock, { Server: wrong }, { replay });
  expect(again.replay).toEqual(way);
  const counterexample = (text: string) => text.slice(0, text.indexOf("✗ Server does not conform to"));
  expect(counterexample(again.message)).toBe(counterexample(message));
  expect((await lockstep(lock, {}, { replay })).pairs).toBe(1);
});

it("replays a trace after which the code waits forever", async () => {
  const goal = {
    missing: (states: ReadonlyMap<string, object>) => JSON.stringify([...states]).match(/Open|Prepared/)?.[0],
  };
  const trusting: Process = {
    ...manager,
    step: (state, input, me) => {
      const step = manager.step(state, input, me);
      return step && { ...step, later: undefined };
    },
  };
  const commit: Protocol = {
    model: "models/two-phase-commit.spec",
    config: "recovers",
    set: { Managers: 1 },
    processes: { Coordinator: coordinator, ResourceManager: manager },
    goal,
  };
  const { replay } = await failureOf(commit, { ResourceManager: trusting });
  expect((await failureOf(commit, { ResourceManager: trusting }, { replay })).message).toContain(
    "does not reach its goal",
  );
  expect((await lockstep(commit, {}, { replay })).pairs).toBe(1);
});

it("reports a saved trace that is no longer possible", async () => {
  const replay = ["c1: ask", "server: Request from c1", "c1: on Refuse from server"];
  const { message } = await failureOf(lock, {}, { replay });
  expect(message).toMatch(
    /^\? the next step of the saved trace is no longer possible: c1: on Refuse from server {4}2 steps/,
  );
  expect(message).toContain("could  c1: on Grant from server · c2: ask · server: crash");
});

it("formats a saved trace as a test file", () => {
  const text = savedTestText({
    runner: "node:test",
    report: "✗ a report */",
    code: { definition: "./lock/index.js" },
    programs: { Client: "node client.js" },
    options: { set: { Clients: 2 } },
    failures: [{ title: "the code takes a step that the model does not allow", steps: ["c1: ask"] }],
  });
  expect(text).toBe(`/**
 * Saved by Lockstep. This test fails until the code is fixed:
 *
 * ✗ a report * /
 */
import { lockstep, program } from "lockstep";
import { test } from "node:test";
import definition from "./lock/index.js";

test("the code takes a step that the model does not allow", () =>
  lockstep(definition, { Client: program("node client.js") }, {
    set: {"Clients":2},
    replayFormat: "lockstep/replay/2",
    replay: [
      "c1: ask",
    ],
  }));
`);
});

it("rejects with the reason of an abort signal", async () => {
  await expect(lockstep(lock, {}, { signal: AbortSignal.abort("enough") })).rejects.toBe("enough");
  const soon = new AbortController();
  setTimeout(() => soon.abort("later"), 1);
  await expect(lockstep(lock, {}, { signal: soon.signal })).rejects.toBe("later");
});
