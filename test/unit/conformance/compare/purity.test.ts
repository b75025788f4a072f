/**
 * Checks that impure code is rejected before the search starts. The search is sound only for pure functions of plain
 * data.
 */
// @module-tag node

import { Set as ImmutableSet } from "immutable";
import { expect, it } from "vitest";
import { lockstep, type Process, type Protocol, persistentMap } from "../../../../src/index.ts";
import { resultOf } from "../../../outcome.ts";
import { server } from "./lock.ts";

const refuse = (from: string) => ({ send: { type: "Refuse", to: from } });
const seen = new Set<string>();
let last = "";

const impure: { readonly [what: string]: readonly [step: Process["step"], shows: string] } = {
  "remembers earlier senders in a module variable": [
    (_state, { from }) => (seen.add(from).size > 1 ? refuse(from) : undefined),
    "server is not deterministic",
  ],
  "depends on the previous call": [
    (_state, { type, from }) => {
      const before = last;
      last = type;
      return type === "Request" && before === "Release" ? refuse(from) : undefined;
    },
    "server is not deterministic",
  ],
  "reads the hour from the clock": [
    () => ({ state: { holder: null, since: new Date().getHours() } }),
    "server is not deterministic",
  ],
  "rarely depends on a random number": [
    (_state, { from }) => (Math.random() > 0.999 ? refuse(from) : undefined),
    "server is not deterministic",
  ],
  "has a class instance in its state": [
    () => ({ state: { holder: new (class Holder {})() } }),
    "is an instance of Holder, which is not plain data",
  ],
  "stores data in `me`": [(_state, _input, me) => void Object.assign(me, { holder: "c1" }), "server throws TypeError"],
};

it.each(Object.entries(impure))("finds code that %s", async (_what, [step, shows]) => {
  const either: Process = {
    ...server,
    step: (state, input, me) => step(state, input, me) ?? server.step(state, input, me),
  };
  const { message, result } = await lockstep("lock.spec", { Server: either }).catch((error) => error);
  expect(message).toContain(shows);
  expect([result.pairs <= 1, result.steps]).toEqual([true, 0]);
});

/**
 * A lock server that keeps waiting clients in a set or map, and relies on its iteration order to serve the oldest
 * first.
 */
const queueingServer = (collect: (names: readonly string[]) => object): Process => ({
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
  ["sets", queueingServer((names) => new Set(names))],
  ["persistent maps", queueingServer((names) => persistentMap(names.map((name) => [name, name])))],
  ["sets of `immutable`", queueingServer((names) => ImmutableSet(names))],
])("distinguishes equal %s if the code depends on their order", async (_what, line) => {
  expect(await lockstep("line.spec", { Server: line })).toMatchObject({ pairs: 182, never: [] });
});

/** The server, with a list in its state that a step leaves unsorted. */
const listing: Process = {
  recover: (disk) => ({ holder: disk.holder, names: [] }),
  step(state, input, me) {
    const step = server.step(state, input, me) as { readonly state?: object } | undefined;
    return step?.state ? { ...step, state: { ...step.state, names: ["b", "a"] } } : step;
  },
};

type Look = (state: { names: string[] }) => unknown;

it.each<[string, (look: Look) => Partial<Protocol>]>([
  [
    "shows",
    (look) => ({ processes: { Server: { ...listing, shows: { holder: (state) => look(state) && state.holder } } } }),
  ],
  ["contract", (look) => ({ contract: { sorts: ({ after }) => void look(after) } })],
  ["within", (look) => ({ within: (states) => [...states.values()].every(look) })],
])("warns if `%s` modifies a state", async (_name, partsWith) => {
  const warningsWith = async (look: Look) =>
    (await resultOf(lockstep({ model: "lock.spec", processes: { Server: listing }, ...partsWith(look) }))).warnings ??
    [];
  expect(await warningsWith(({ names }) => names.toSorted())).toEqual([]);
  expect(await warningsWith(({ names }) => names.sort())).toMatchObject([
    { rule: "side-effect", message: expect.stringContaining("a result of server was modified") },
  ]);
});
