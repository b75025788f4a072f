/** Tests synchronous rounds: all nodes step together, and receive the messages of the previous round. */
import { expect, it } from "vitest";
import { lockstep, type Options, type Process } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { failureOf } from "./failure.ts";

const model = new URL("flood-set.spec", import.meta.url);

/** A node that decides in round `last`. */
const node = (last: number): Process => ({
  recover: ({ values, decided = null }, { name }) => ({ values: values ?? [Number(name.slice(1)) % 2], decided }),
  step(state, { type, round, inbox }, { peers }) {
    if (type !== "round") return undefined;
    const heard = Object.values(inbox.Heard ?? {}) as readonly { readonly values: readonly number[] }[];
    const values = [...new Set([...state.values, ...heard.flatMap((one) => one.values)])].sort();
    const after = { values, decided: round === last ? Math.min(...values) : state.decided };
    return { state: after, store: after, ...(round < 2 ? { send: { type: "Heard", values, to: peers } } : {}) };
  },
});

it.each<readonly [pairs: number, set: NonNullable<Options["set"]>]>([
  [4, {}],
  [16, { "byzantine.atOnce": 1, Nodes: 2 }],
  [16, { "partition.total": 1, Nodes: 2 }],
])("has %i product states, one per model state, with %o", async (pairs, set) => {
  expect(await lockstep(model, { Node: node(2) }, { set })).toMatchObject({ pairs, cut: 0, unsent: 0 });
  expect((await check(model, { set })).states).toBe(pairs);
});

it("compares crashes during a round only if the model can lose the unsent messages", async () => {
  const set = { "crash.total": 1, Nodes: 2 };
  expect((await lockstep(model, { Node: node(2) }, { set })).unsent).toBe(4);
  expect((await lockstep(model, { Node: node(2) }, { set: { ...set, "loss.total": 3 } })).unsent).toBe(0);
});

it("finds nodes that decide too early", async () => {
  const report = await failureOf("flood-set.spec", { Node: node(1) });
  expect(report).toMatch(/2 +all +run a round +round/);
  expect(report).toMatch(/n1.decided +Some\(0\) +None/);
});

it("finds a node that ignores the messages of a round", async () => {
  const deaf: Process = {
    ...node(2),
    step: (state, input, me) => node(2).step(state, { ...input, inbox: input.round === 1 ? {} : input.inbox }, me),
  };
  expect(await failureOf("flood-set.spec", { Node: deaf })).toMatch(/messages of n1/);
});
