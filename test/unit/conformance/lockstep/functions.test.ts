/** Code has to be a function of plain data, or the search would be about nothing: it is told so before anything is explored. */
import { Set as ImmutableSet } from "immutable";
import { expect, it } from "vitest";
import { lockstep, type Process, persistentMap } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";
import { server } from "./lock.ts";

const refuse = (from: string) => ({ send: { type: "Refuse", to: from } });
const seen = new Set<string>();
let last = "";

const impure: { readonly [what: string]: readonly [step: Process["step"], shows: string] } = {
  "keeps what it has seen": [
    (_state, { from }) => (seen.add(from).size > 1 ? refuse(from) : undefined),
    "server is no function",
  ],
  "minds what came before": [
    (_state, { type, from }) => {
      const before = last;
      last = type;
      return type === "Request" && before === "Release" ? refuse(from) : undefined;
    },
    "server is no function",
  ],
  "reads a clock by the hour": [
    () => ({ state: { holder: null, since: new Date().getHours() } }),
    "server is no function",
  ],
  "seldom draws a number that matters": [
    (_state, { from }) => (Math.random() > 0.999 ? refuse(from) : undefined),
    "server is no function",
  ],
  "has private fields in its state": [
    () => ({ state: { holder: new (class Holder {})() } }),
    "is an instance of Holder, and no plain data",
  ],
  "keeps something in `me`": [
    (_state, _input, me) => void Object.assign(me, { holder: "c1" }),
    "server throws TypeError",
  ],
};

it.each(Object.entries(impure))("finds code that %s", async (_what, [step, shows]) => {
  const either: Process = {
    ...server,
    step: (state, input, me) => step(state, input, me) ?? server.step(state, input, me),
  };
  const card = await failureOf("lock.spec", { Server: either });
  expect(card).toContain(shows);
  expect(card).toMatch(/\n {2}[01] pairs? · 0 steps/);
});

/** Whoever waits is in a set or a map, and the first member has waited for the longest time. */
const lineIn = (collect: (names: readonly string[]) => object): Process => ({
  recover: () => ({ holder: null, line: collect([]) }),
  step({ holder, line }, { type, from }) {
    if (type === "Request" && holder === null)
      return { state: { holder: from, line }, send: { type: "Grant", to: from } };
    if (type === "Request") return { state: { holder, line: collect([...line.keys(), from]) } };
    const [next = null, ...others] = line.keys();
    const state = { holder: next, line: collect(others) };
    return next === null ? { state } : { state, send: { type: "Grant", to: next } };
  },
});

it.each([
  ["sets", lineIn((names) => new Set(names))],
  ["persistent maps", lineIn((names) => persistentMap(names.map((name) => [name, name])))],
  ["sets of `immutable`", lineIn((names) => ImmutableSet(names))],
])("tells equal %s apart when the code does", async (_what, line) => {
  expect(await lockstep("line.spec", { Server: line })).toMatchObject({ pairs: 182, never: [] });
});
