/** Tests maps whose key range grows with a bound of the model. */
import { Map as ImmutableMap } from "immutable";
import { lockstep, type Process } from "lockstep";
import { expect, it } from "vitest";
import type { Json } from "../../../../src/base/log/index.ts";
import { traceEntries } from "../../../../src/conformance/protocol/runtime/trace-values.ts";
import { joinEvents } from "../../../../src/traces/logs/log/joined-events.ts";

const shelf = (content: (slot: number) => boolean): Process => ({
  recover: (disk) => ({ slots: {}, used: 0, ...disk }),
  step({ slots, used }, { type }) {
    if (type !== "fill") return undefined;
    const state = { used: used + 1, slots: { ...slots, [used + 1]: content(used + 1) } };
    return { state, store: state, send: { type: "Inventory", to: "shelf", slots: { 1: true } } };
  },
});

it("cuts off a step beyond the last key, unless the step is also wrong in a larger model", async () => {
  expect(await lockstep("shelves.spec", { Shelf: shelf(() => true) }, { grow: ["Slots"] })).toMatchObject({
    pairs: 3,
    cut: 1,
  });
  await expect(lockstep("shelves.spec", { Shelf: shelf((slot) => slot < 3) })).rejects.toThrow(
    "the model does not allow",
  );
});

it("logs only the changed entries of a map, unless an entry was removed", () => {
  const one = ImmutableMap([[1, "a"]]);
  expect(traceEntries(one, one.set(2, "b"))).toEqual({ "#put": [[2, "b"]] });
  expect(traceEntries(one.set(2, "b"), one)).toEqual({ 1: "a" });
});

it("merges the `#put` entries of the lines of one step", () => {
  const line = (slots: Json) =>
    ({ kind: "event", line: 1, event: { node: "shelf", i: 1, action: null, set: { slots } } }) as const;
  const [a, b] = [
    [1, "a"],
    [2, "b"],
  ];
  const joined = (first: Json) => joinEvents(line(first), line({ "#put": [b] })).event.set.slots;
  expect(joined({ "#put": [a] })).toEqual({ "#put": [a, b] });
  expect(joined({ 1: "a" })).toEqual({ 1: "a", 2: "b" });
});
