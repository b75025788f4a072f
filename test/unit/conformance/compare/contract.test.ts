/** Tests the `contract`: postconditions that every step must satisfy in addition to conforming to the model. */
import { expect, it } from "vitest";
import { type Call, lockstep, type Process, type Protocol } from "../../../../src/index.ts";
import { server } from "./lock.ts";

const sent = ({ steps }: Call): readonly { readonly type: string; readonly to: string }[] =>
  steps.flatMap(({ send }) => send ?? []);

const lock: Protocol = {
  model: new URL("lock.spec", import.meta.url),
  processes: { Server: server },
  contract: {
    "every request gets a reply": (call) =>
      call.input?.type === "Request" && !sent(call).some(({ to }) => to === call.input.from)
        ? `${call.input.from} got no reply`
        : undefined,
    "no redundant writes": ({ before, steps, after }) =>
      before && steps.some(({ store }) => store) && before.holder === after.holder
        ? "the holder was written without changing"
        : undefined,
    "the lock is initially free": ({ input, after, me }) =>
      !input && me.name !== "server" && after.holder ? "the lock is held" : undefined,
  },
};
const failureOf = (processes: { readonly Server: Process }, contract = lock.contract): Promise<string> =>
  lockstep({ ...lock, contract }, processes).then(
    () => "nothing was found",
    ({ message }: Error) => message,
  );

it("passes when every step satisfies the contract", async () => {
  expect((await lockstep(lock)).pairs).toBe(129);
});

it("finds a violation that the model allows, and shows the trace", async () => {
  // The model cannot see a write that stores the same value again.
  const wasteful: Process = {
    ...server,
    step(state, input, me) {
      const step = server.step(state, input, me);
      return input.type === "Request" && state.holder ? { ...step, store: { holder: state.holder } } : step;
    },
  };
  const report = await failureOf({ Server: wasteful });
  expect(report).toContain("the holder was written without changing");
  expect(report).toContain("no redundant writes");
  expect(report).toMatch(/4 +server +receives Request from/);
});

it("also checks steps that change nothing, and the start of a node", async () => {
  const silent = {
    "every input is answered": (call: Call) => (call.input && !sent(call)[0] ? "no answer" : undefined),
  };
  expect(await failureOf({ Server: server }, silent)).toContain("no answer");
  const strict = {
    "a node starts with a holder": ({ input, after }: Call) => (input || after.holder ? undefined : "none"),
  };
  expect(await failureOf({ Server: server }, strict)).toMatch(/contract: none .*\n +in the initial state/s);
  const patient = {
    "the server is never started": ({ input }: Call) => (input?.type === "start" ? "it was started" : undefined),
  };
  expect(await failureOf({ Server: server }, patient)).toMatch(/1 +server +starts/);
});

it("shows the model action that matches the violating step", async () => {
  const mean = { "the lock is never granted": ({ after }: Call) => (after.holder ? "the lock is held" : undefined) };
  expect(await failureOf({ Server: server }, mean)).toMatch(/2 +server +receives Request from c1 +on Request +holder/);
});

it("reports a rule that throws or returns an invalid value", async () => {
  const broken = { odd: ({ before }: Call) => before.holder };
  expect(await failureOf({ Server: server }, broken)).toContain("`odd` threw TypeError");
  const wordless = { odd: () => false as never };
  expect(await failureOf({ Server: server }, wordless)).toContain("must return an error message or undefined");
});

it("finds that a step has kept a part of the state, which a rule compares by identity", async () => {
  const auditing = (isRecorded: boolean): Process => ({
    recover: (disk, me) => ({ ...server.recover(disk, me), audit: [] }),
    step(state, input, me) {
      const step = server.step(state, input, me);
      if (!step?.state) return step;
      return { ...step, state: { ...step.state, audit: isRecorded ? [input.type] : state.audit } };
    },
  });
  const contract = {
    "the first grant is audited": ({ before, input, after }: Call) =>
      input?.type === "Request" && !before.holder && after.audit === before.audit ? "no audit entry" : undefined,
  };
  expect(await failureOf({ Server: auditing(false) }, contract)).toMatch(/no audit entry +2 steps/);
  expect(await failureOf({ Server: auditing(true) }, contract)).toBe("nothing was found");
});
