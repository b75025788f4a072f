/** Tests code that is unaware of the model's bounds. */
import { lockstep, type Process } from "lockstep";
import { expect, it } from "vitest";

const table: Process = {
  recover: () => ({ slots: {} }),
  step: ({ slots }, { type, n }) => (type === "fill" ? { state: { slots: { ...slots, [n]: true } } } : undefined),
};

it("treats a missing key in a map of options as None", async () => {
  expect(await lockstep("slots.spec", { Table: table })).toMatchObject({ pairs: 8 });
  const forgetful: Process = { ...table, step: (_state, input, me) => table.step({ slots: {} }, input, me) };
  await expect(lockstep("slots.spec", { Table: forgetful })).rejects.toThrow("table.slots");
});

it('stays inside `within`, and checks the step that leaves it only for "edge"', async () => {
  const upTo = (beyond: false | "edge", Table: Process) =>
    lockstep({
      model: "slots.spec",
      processes: { Table },
      within: (states) => !states.get("table").slots[3] || beyond,
    });
  const wrong: Process = {
    ...table,
    step: (state, input, me) => (input.n === 3 ? { state: { slots: { 3: 7 } } } : table.step(state, input, me)),
  };
  expect(await upTo("edge", table)).toMatchObject({ pairs: 4, cut: 4 });
  expect(await upTo(false, wrong)).toMatchObject({ pairs: 4, cut: 4 });
  await expect(upTo("edge", wrong)).rejects.toThrow("table.slots");
});
