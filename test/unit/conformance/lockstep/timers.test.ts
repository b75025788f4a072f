/** Timers of the code that are called like actions of the model: these come at any moment, but not with whatever the timer has. */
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

/** The client with another timer, and something that it must not do when that one fires. */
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

const mistakes: { readonly [what: string]: Process } = {
  "with a field of its own": wrong({ again: true }, ({ again }) => again === true),
  "that it tells from a client's input": wrong({}, ({ from }) => from === "asker"),
  "beside inputs of its own": { ...wrong({}, () => true), inputs: () => [{ type: "ask", from: "client" }] },
  "for what only the model knows": wrong({ type: "giveUp" }, () => false),
};

it("follows a client that tries again", async () => {
  expect((await lockstep("retry.spec", { Client: client })).never).toEqual([]);
});

it.each(Object.entries(mistakes))("finds a timer %s", async (_what, process) => {
  expect(await failureOf("retry.spec", { Client: process })).toContain("the code does what the model can't");
});
