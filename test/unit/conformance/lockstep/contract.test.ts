/** What the code owes beside its model: each rule is kept by all steps, and the first one that breaks it is told. */
import { expect, it } from "vitest";
import { type Call, lockstep, type Process, type Protocol } from "../../../../src/index.ts";
import { server } from "./lock.ts";

const sent = ({ steps }: Call): readonly { readonly type: string; readonly to: string }[] =>
  steps.flatMap(({ send }) => send ?? []);

const lock: Protocol = {
  model: new URL("lock.spec", import.meta.url),
  processes: { Server: server },
  contract: {
    "who asks is answered": (call) =>
      call.input?.type === "Request" && !sent(call).some(({ to }) => to === call.input.from)
        ? `${call.input.from} asks, and hears nothing`
        : undefined,
    "what does not change is not written": ({ before, steps, after }) =>
      before && steps.some(({ store }) => store) && before.holder === after.holder
        ? "the holder is written, and is the same"
        : undefined,
    "nobody holds the lock at first": ({ input, after, me }) =>
      !input && me.name !== "server" && after.holder ? "somebody holds it" : undefined,
  },
};
const failureOf = (processes: { readonly Server: Process }, contract = lock.contract): Promise<string> =>
  lockstep({ ...lock, contract }, processes).then(
    () => "nothing was found",
    ({ message }: Error) => message,
  );

it("is kept by every step", async () => {
  expect((await lockstep(lock)).pairs).toBe(129);
});

it("finds what no model misses, with the way to it", async () => {
  // The model may refuse a client as often as it likes: its network loses nothing, but nobody has to answer twice.
  const wasteful: Process = {
    ...server,
    step(state, input, me) {
      const step = server.step(state, input, me);
      return input.type === "Request" && state.holder ? { ...step, store: { holder: state.holder } } : step;
    },
  };
  const card = await failureOf({ Server: wasteful });
  expect(card).toContain("the holder is written, and is the same");
  expect(card).toContain("what does not change is not written");
  expect(card).toMatch(/4 +server +receives Request from/);
});

it("is held against steps that change nothing, and against a start", async () => {
  const silent = {
    "every input is answered": (call: Call) => (call.input && !sent(call)[0] ? "no answer" : undefined),
  };
  expect(await failureOf({ Server: server }, silent)).toContain("no answer");
  const strict = {
    "a node starts with a holder": ({ input, after }: Call) => (input || after.holder ? undefined : "none"),
  };
  expect(await failureOf({ Server: server }, strict)).toMatch(/contract: none .*\n +at the start/);
  const patient = {
    "a server begins to wait": ({ input }: Call) => (input?.type === "start" ? "it does not" : undefined),
  };
  expect(await failureOf({ Server: server }, patient)).toMatch(/1 +server +starts/);
});

it("tells a step that breaks it with what it was in the model", async () => {
  const mean = { "nobody is granted anything": ({ after }: Call) => (after.holder ? "somebody has it" : undefined) };
  expect(await failureOf({ Server: server }, mean)).toMatch(/2 +server +receives Request from c1 +on Request +holder/);
});

it("says what is wrong with a rule", async () => {
  const broken = { odd: ({ before }: Call) => before.holder };
  expect(await failureOf({ Server: server }, broken)).toContain("`odd` throws TypeError");
  const wordless = { odd: () => false as never };
  expect(await failureOf({ Server: server }, wordless)).toContain("has to say why");
});
