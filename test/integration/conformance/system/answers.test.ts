/** A definition must say which ghosts are answers, if the model seems to have any. */
import { expect, it } from "vitest";
import { lockstep, simulate } from "../../../../src/index.ts";
import { definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

const modelWith = (ghost: string, update: string) => `state free: 0..2 = 2
${ghost}
action book when free > 0 { free -= 1; ${update} }
action cancel when free < 2 { free += 1 }`;

const seats = modelWith("ghost answer: SoldOut | Booked = SoldOut", "answer := Booked");

/** It confirms a booking even when it is sold out. */
const office = {
  start: () => ({ free: 2 }),
  actions: {
    book(s) {
      s.free = Math.max(0, s.free - 1);
      return "Booked";
    },
    cancel: (s) => (s.free = Math.min(2, s.free + 1)),
  },
  shows: ({ free }) => ({ free }),
};

it("refuses a definition without `answers`, and prints both lines", async () => {
  for (const check of [() => toured(seats, office), () => simulate(definitionOf(seats, office), { seeds: 1 })])
    expect((await rejectionOf(check())).text).toMatch(/write `answers: \["answer"\]`.*write `answers: \[\]`/);
  expect((await failureOf(seats, { ...office, answers: ["answer"] })).checks[0].verdict).toBe("violated");
});

it.each([{ answers: [] }, { uncompared: ["answer"] }])("compares no answer with %j", async (declared) => {
  expect((await toured(seats, { ...office, ...declared })).system.answered).toEqual([]);
});

it.each([
  ["ghost booked: 0..3 = 0", "booked := min(booked + 1, 3)"],
  ["ghost seen: Set<0..2> = {}", "insert free into seen"],
  ["ghost last: 0..2 = 0\nurgent action note when free = 0 { last := free; free := 1 }", "last := free"],
])("does not take `%s` for an answer", async (ghost, update) => {
  const book = (s) => (s.free = Math.max(ghost.includes("urgent") ? 1 : 0, s.free - 1));
  const system = { ...office, actions: { ...office.actions, book } };
  expect((await toured(modelWith(ghost, update), system)).system.answered).toEqual([]);
});

it("replays saved calls without `answers`", async () => {
  const { system } = await lockstep(definitionOf(seats, office), {}, { replay: ["book {}", "cancel {}"] });
  expect(system.method).toBe("replay");
});
