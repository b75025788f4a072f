/** Checks a typical lock server against its model, and the reports for bugs planted in it. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";
import { server } from "./lock.ts";

it("conforms to lock.spec", async () => {
  const report = await lockstep(new URL("lock.spec", import.meta.url), { Server: server });
  expect(report).toMatchObject({ pairs: 129, steps: 131, cut: 0, unsent: 10, never: [] });
  // The form of the model that `check types` generates.
  expect(await lockstep({ file: "lock.spec" }, { Server: server }, { set: { Clients: 1 } })).toMatchObject({
    pairs: 30,
  });
});

/** The server with its steps changed by `change`. */
const changed = (change: (step: ReturnType<Process["step"]>, type: string) => unknown): Process => ({
  ...server,
  step: (state, input, me) => change(server.step(state, input, me), input.type) as ReturnType<Process["step"]>,
});
const reportOf = (process: Process) => failureOf("lock.spec", { Server: process });

it("finds a missing write", async () => {
  const forgetful = changed((step) => ({ ...step, store: undefined }));
  expect(await reportOf(forgetful)).toBe(`✗ the code takes a step that the model does not allow    2 steps, shortest
  differ
    variable               the code  the model
    server.holder on disk  None      Some(c1)
  #  who     what happens              model       what changed, messages
  1  c1      takes a step              ask         phase: Idle → Waiting
                                                   c1 ─Request→ server
  2  server  receives Request from c1  on Request  holder: None → Some(c1)
                                                   server ─Grant→ c1
  code   if the model is right: \`step\` of Server must \`store\` holder on Request, before sending
         anything
  model  if the code is right: holder need not survive a crash, so declare it \`volatile\` instead of
         \`durable holder\` (line 13), if the invariants still hold then
  within    Clients=2 · at most 1 crash (only Server), at most 4 messages in flight

✗ Server does not conform to Lock: the code takes a step that the model does not allow`);
});

it.each(["c2", null])("does not take a write of the wrong value %s for a missing one", async (holder) => {
  const report = await reportOf(changed((step) => (step && "store" in step ? { ...step, store: { holder } } : step)));
  expect(report).toContain("does store holder on Request");
  expect(report).not.toMatch(/volatile|before sending/);
});

it("finds a reply that is sent before the write", async () => {
  const hasty = changed((step) =>
    step && "send" in step ? [{ send: step.send }, { ...step, send: undefined }] : step,
  );
  expect(await reportOf(hasty)).toBe(`✗ the code takes a step that the model does not allow    2 steps, shortest
  differ
    variable       the code  the model
    server.holder  None      Some(c1)
  #  who     what happens                model               what changed, messages
  1  c1      takes a step                ask                 phase: Idle → Waiting
                                                             c1 ─Request→ server
  2  server  receives Request from c1,   on Request · crash  server ─Grant→ c1
               crashes after 1 of 2
               writes and messages
  code   if the model is right: \`step\` of Server must \`store\` holder on Request, before sending
         anything
  model  if the code is right: holder need not survive a crash, so declare it \`volatile\` instead of
         \`durable holder\` (line 13), if the invariants still hold then
  within    Clients=2 · at most 1 crash (only Server), at most 4 messages in flight

✗ Server does not conform to Lock: the code takes a step that the model does not allow`);
});

it("finds an ignored message", async () => {
  const deaf = changed((step, type) => (type === "Release" ? undefined : step));
  expect(await reportOf(deaf)).toBe(`✗ the code takes a step that the model does not allow    5 steps, shortest
  could  the model could instead take \`on Release\`: holder: Some(c1) → None
  differ
    variable       the code  the model
    server.holder  Some(c1)  None
  #  who     what happens                model       what changed, messages
  1  c1      takes a step                ask         phase: Idle → Waiting
                                                     c1 ─Request→ server
  2  server  receives Request from c1    on Request  holder: None → Some(c1)
                                                     server ─Grant→ c1
  3  c1      receives Grant from server  on Grant    phase: Waiting → Holding
  4  c1      takes a step                release     phase: Holding → Idle
                                                     c1 ─Release→ server
  5  server  receives Release from c1    on Release
  code   if the model is right: \`step\` of Server must set server.holder to None on Release
  model  if the code is right: \`holder := None\` in the handler of Release (line 23) must set it to
         Some(c1)
  within    Clients=2 · at most 1 crash (only Server), at most 4 messages in flight

✗ Server does not conform to Lock: the code takes a step that the model does not allow`);
});

it("reports impure code, and shows the call", async () => {
  let calls = 0;
  const counting = changed((step) => (step ? { ...step, state: { holder: null, calls: calls++ } } : step));
  expect(await reportOf(counting)).toMatch(
    /server is not deterministic: .*\n {2}call {3}step\(\{\}, \{ from: "c1", type: "Request" \}\)\n/s,
  );
  const careless: Process = {
    ...server,
    step(state, input) {
      if (input.type === "Request") state.holder = input.from;
      return { state };
    },
  };
  expect(await reportOf(careless)).toMatch(
    /server modifies its arguments; .* {2}call {3}step\(\{\}, \{ from: "c1", type: "Request" \}\)/s,
  );
  const throwing = changed((step, type) => (type === "Request" ? [""].at(1)!.length : step));
  expect(await reportOf(throwing)).toContain("server throws TypeError");
  expect(await reportOf({ ...server, recover: async () => ({}) })).toContain("is a promise");
});

it("reports invalid arguments", async () => {
  const fail = (processes: object, model = "lock.spec") => failureOf(model, processes as { Server: Process });
  expect(await fail({ Sever: server })).toBe("Lock has no process Sever; did you mean Server?");
  expect(await fail({ Server: { step: server.step } })).toBe("the code of Server has no function `recover`");
  expect(await fail({ Server: { ...server, timers: [] } })).toContain("has `timers`, which is not supported");
  expect(await failureOf("lock.spec", { Server: server }, { retry: 2 } as object)).toContain("unknown option `retry`");
  expect(await fail({ Server: server }, "look.spec")).toContain("cannot find the model look.spec");
});

it("reports a value that is not in the model's type", async () => {
  expect(await reportOf({ ...server, recover: () => ({ holder: "c7" }) })).toMatch(
    /server.holder +"c7" where the model expects c1, c2 +None/,
  );
});

it("is inconclusive when it reaches the limit on product states", async () => {
  expect(await failureOf("lock.spec", { Server: server }, { maxStates: 20 })).toContain("inconclusive");
  expect((await lockstep("lock.spec", { Server: server }, { maxStates: 20, partial: true })).pairs).toBeGreaterThan(19);
});

it("throws an error whose stack starts at the calling test", async () => {
  const failed = await lockstep("lock.spec", { Sever: server }).catch((error: Error) => error);
  expect((failed as Error).stack).toMatch(/^Error: Lock has no process Sever.*\n +at .*lock\.test\.ts:\d+:\d+/);
});
