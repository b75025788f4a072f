/** Checks that the code is offered every input that the model allows, whichever part of the model enables it. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

const taker = (most: number): Process => ({
  matching: "inferred",
  recover: () => ({ taken: 0 }),
  step: ({ taken }, { type, number }) =>
    type === "take" && taken === 0 ? { state: { taken: Math.min(number, most) } } : undefined,
});

it("takes inputs from every state that the model may be in", async () => {
  expect((await lockstep("pool.spec", { Taker: taker(3) })).steps).toBe(3);
  expect(await failureOf("pool.spec", { Taker: taker(2) })).toMatch(
    /number of take +2, although the input requests 3 +3/,
  );
});

it("does not explain a wrong value by chaining two model actions", async () => {
  const writer = (written: (next: number) => number): Process => ({
    matching: "inferred",
    recover: () => ({ mark: 0 }),
    step: (_, { type, next }) => (type === "write" ? { state: { mark: written(next) } } : undefined),
  });
  await lockstep("mark.spec", { Board: writer((next) => next) });
  for (const wrong of [0, 2])
    expect(await failureOf("mark.spec", { Board: writer((next) => (next === wrong ? 1 : next)) })).toMatch(
      new RegExp(`next of write +1, although the input requests ${wrong} `),
    );
});

it("lets the code ignore an input whose action writes only ghost variables", async () => {
  const lamp: Process = {
    matching: "inferred",
    recover: () => ({ lit: false }),
    step: (_, { type }) => (type === "light" ? { state: { lit: true } } : undefined),
  };
  const accept = ["never-exercised dim"];
  expect((await lockstep({ model: "lamp.spec", processes: { Lamp: lamp }, accept })).never).toEqual(["dim"]);
});

it("is inconclusive if the code ignores all inputs", async () => {
  const deaf: Process = { ...taker(3), step: () => undefined };
  expect(await failureOf("pool.spec", { Taker: deaf })).toContain(
    "is inconclusive: the code does not react to any event",
  );
});
