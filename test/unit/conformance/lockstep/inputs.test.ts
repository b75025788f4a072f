/** Inputs are all that may come, whatever it is in the model that decides on it. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

const taker = (most: number): Process => ({
  recover: () => ({ taken: 0 }),
  step: ({ taken }, { type, number }) =>
    type === "take" && taken === 0 ? { state: { taken: Math.min(number, most) } } : undefined,
});

it("come from each state that the model may be in", async () => {
  expect((await lockstep("pool.spec", { Taker: taker(3) })).steps).toBe(3);
  expect(await failureOf("pool.spec", { Taker: taker(2) })).toMatch(/number of take +2, and is asked for 3 +3/);
});

it("ask for one value, and the model does not write two to come to another", async () => {
  const writer = (written: (next: number) => number): Process => ({
    recover: () => ({ mark: 0 }),
    step: (_, { type, next }) => (type === "write" ? { state: { mark: written(next) } } : undefined),
  });
  await lockstep("mark.spec", { Board: writer((next) => next) });
  for (const wrong of [0, 2])
    expect(await failureOf("mark.spec", { Board: writer((next) => (next === wrong ? 1 : next)) })).toMatch(
      new RegExp(`next of write +1, and is asked for ${wrong} `),
    );
});

it("need not be taken where the model only writes ghosts", async () => {
  const lamp: Process = {
    recover: () => ({ lit: false }),
    step: (_, { type }) => (type === "light" ? { state: { lit: true } } : undefined),
  };
  expect((await lockstep("lamp.spec", { Lamp: lamp })).never).toEqual(["dim"]);
});

it("are not enough when the code does nothing with any of them", async () => {
  const deaf: Process = { ...taker(3), step: () => undefined };
  expect(await failureOf("pool.spec", { Taker: deaf })).toContain(
    "inconclusive: the code does nothing, whatever comes to it",
  );
});
