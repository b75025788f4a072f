/**
 * Tests timers that are named after actions of the model. Such an action is offered at any time anyway, but without the
 * timer's own fields and sender, so the timer must be explored, too.
 */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

const client: Process = {
  recover: () => ({ tries: 0, answered: false, gone: false }),
  step(state, { type }) {
    const ask = (tries: number) => ({ state: { ...state, tries }, send: { type: "Ask", to: "server" } });
    if (type === "ask" && state.tries === 0) return { ...ask(1), later: { type: "retry", after: 100 } };
    if (type === "retry" && state.tries === 1 && !state.answered) return ask(2);
    if (type === "giveUp") return { state: { ...state, gone: true } };
    return type === "Yes" ? { state: { ...state, answered: true } } : undefined;
  },
};

/** The client with `timer` merged into its timer, and a bug that is triggered by the inputs that `isMeant` selects. */
const wrong = (
  timer: object,
  isMeant: (input: { readonly from: string; readonly again?: true }) => boolean,
): Process => ({
  ...client,
  step(state, input, me) {
    if (input.type === "retry" && isMeant(input)) return { state: { ...state, tries: 0 } };
    const step = client.step(state, input, me);
    return input.type === "ask" && step ? { ...step, later: { type: "retry", after: 100, ...timer } } : step;
  },
});

const plantedBugs: { readonly [what: string]: Process } = {
  "with an extra field": wrong({ again: true }, ({ again }) => again === true),
  "that the code distinguishes from a client's input": wrong({}, ({ from }) => from === "asker"),
  "in a process that defines `inputs`": { ...wrong({}, () => true), inputs: () => [{ type: "ask", from: "client" }] },
  "for an action whose guard only the model can evaluate": wrong({ type: "giveUp" }, () => false),
};

it("accepts a client that retries", async () => {
  expect((await lockstep("retry.spec", { Client: client })).never).toEqual([]);
});

it.each(Object.entries(plantedBugs))("finds a bug behind a timer %s", async (_what, process) => {
  expect(await failureOf("retry.spec", { Client: process })).toContain(
    "the code takes a step that the model does not allow",
  );
});

it("checks the contract for a timer's own sender", async () => {
  const check = (isBroken: (state: { readonly tries: number }) => boolean) =>
    lockstep({
      model: "retry.spec",
      processes: { Client: client },
      contract: {
        "the timer": ({ me, before, input }) =>
          input?.type === "retry" && input.from === me.name && isBroken(before) ? "it fired" : undefined,
      },
    });
  await expect(check(({ tries }) => tries === 1)).rejects.toThrow("it fired");
  // The timer is not running before the first request.
  await check(({ tries }) => tries === 0);
});

it("accepts code that throws for a timer that cannot be running", async () => {
  const step: Process["step"] = (state, input, me) => {
    if (input.type === "retry" && input.from === me.name && state.tries === 0) throw new Error("not running");
    return client.step(state, input, me);
  };
  await lockstep("retry.spec", { Client: { ...client, step } });
});

it.each(["retry", "again"])("ends a timer `%s` that has a `from` when it fires", async (timer) => {
  const check = (isRepeated: boolean) =>
    lockstep({
      model: "ping.spec",
      sequences: [["again"]],
      processes: {
        Sender: {
          inputs: () => ["ask", "again"].map((type) => ({ type, from: "client" })),
          recover: () => ({ asked: false }),
          step({ asked }, input) {
            const [send, later] = [
              { type: "Hello", to: "receiver" },
              { ...input, type: timer, after: 100 },
            ];
            if (input.type === "ask" && !asked) return { state: { asked: true }, send, later };
            return input.type === timer && asked ? { send, ...(isRepeated && { later }) } : undefined;
          },
        },
        Receiver: {
          recover: () => ({ got: false }),
          step: (_state, { type }) => (type === "Hello" ? { state: { got: true } } : undefined),
        },
      },
      goal: { missing: (all) => (all.get("sender").asked && !all.get("receiver").got ? "no greeting" : undefined) },
    });
  await expect(check(false)).rejects.toThrow("no greeting");
  await check(true);
});
