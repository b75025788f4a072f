/** Checks that the search merges two states if and only if the code cannot distinguish them. */
// biome-ignore-all lint/suspicious/noExplicitAny: tests build data of any shape
import { Set as ImmutableSet } from "immutable";
import { lockstep, type Process, type Protocol, persistentMap, program, simulate } from "lockstep";
import { describe, expect, it } from "vitest";
import { parseAnswer, questionText } from "../../../../src/conformance/compare/program/program-json.ts";
import { exactText } from "../../../../src/conformance/compare/purity/exact-text.ts";
import { Domain, Variants } from "../../../../src/conformance/compare/purity/variants.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";
import { server } from "../../../unit/conformance/compare/lock.ts";

const lockModel = "test/unit/conformance/compare/lock.spec";

const violation = "takes a step that the model does not allow";
const [shared, idle] = [{ n: 1 }, { phase: "idle" }];

/** Pairs of equal values, each with a predicate that is true only for the second. */
const differences: { readonly [what: string]: readonly [() => unknown, () => unknown, (data: any) => boolean] } = {
  "an undefined field": [() => ({}), () => ({ k: undefined }), (data) => "k" in data],
  "a hole": [() => [undefined], () => Array(1), (data) => !(0 in data)],
  "a trailing hole": [() => [], () => Array(1), (data) => data.length === 1],
  "-0": [() => 0, () => -0, (data) => 1 / data < 0],
  "-0 in a typed array": [() => Float64Array.of(0), () => Float64Array.of(-0), ([data]) => 1 / data < 0],
  NaN: [() => null, () => Number.NaN, Number.isNaN],
  "the order of keys": [
    () => ({ a: 1, b: 2, c: 3 }),
    () => ({ b: 2, a: 1, c: 3 }),
    (data) => Object.keys(data)[1] === "a",
  ],
  "a key that looks like two": [() => ({ a: 1, b: 2 }), () => ({ "a: 1, b": 2 }), (data) => !data.a],
  "the order of a Set": [() => new Set([1, 2, 3]), () => new Set([2, 1, 3]), (data) => [...data][1] === 1],
  "the order of a Map in a Set": [
    () => new Set([new Map([1, 2, 3].map((n) => [n, n]))]),
    () => new Set([new Map([2, 1, 3].map((n) => [n, n]))]),
    ([data]) => [...data.keys()][1] === 1,
  ],
  "the order of a persistent map": [
    () => persistentMap([1, 2, 3].map((n) => [n, n])),
    () => persistentMap([2, 1, 3].map((n) => [n, n])),
    (data) => [...data.keys()][1] === 1,
  ],
  "the order of an immutable set": [
    () => ImmutableSet([1, 2, 3]),
    () => ImmutableSet([2, 1, 3]),
    (data) => [...data][1] === 1,
  ],
  "the kind of map": [() => new Map(), () => persistentMap(), (data) => !(data instanceof Map)],
  "a missing prototype": [() => ({}), () => Object.create(null), (data) => !("toString" in data)],
  "a symbol key": [() => ({}), () => ({ [Symbol.for("k")]: 1 }), (data) => Symbol.for("k") in data],
  "a property of an array": [() => [1], () => Object.assign([1], { k: 1 }), (data) => data.k === 1],
  "an alias": [() => [{ n: 1 }, { n: 1 }], () => Array(2).fill({ ...shared }), ([one, other]) => one === other],
  "a sentinel object": [() => ({ ...idle }), () => idle, (data) => data === idle],
};

/**
 * A lock server whose `extra` changes from `first` to `later` at the first release. It wrongly refuses requests if
 * `isWrong(extra)`.
 */
function serverWith(
  first: () => unknown,
  later: () => unknown,
  isWrong: (data: unknown) => boolean,
  where: "state" | "disk",
): Process {
  const deep = (data: unknown) => ({ list: [{ data }] });
  return {
    recover: (disk) => ({ holder: disk.holder ?? null, extra: disk.extra ?? deep(first()) }),
    step(state, { type, from }) {
      if (type === "Release") {
        const extra = where === "state" ? deep(later()) : state.extra;
        const stored = deep(where === "disk" ? later() : first());
        return { state: { holder: null, extra }, store: { holder: null, extra: stored } };
      }
      if (type !== "Request") return undefined;
      if (state.holder || isWrong(state.extra.list[0].data)) return { send: { type: "Refuse", to: from } };
      const store = { holder: from, extra: deep(first()) };
      return { state: { ...state, holder: from }, store, send: { type: "Grant", to: from } };
    },
  };
}

const set = { Clients: 1 };

describe.each(Object.entries(differences))("%s", (_what, [first, later, isWrong]) => {
  it.each(["state", "disk"] as const)("is found in the %s", async (where) => {
    expect(await failureOf(lockModel, { Server: serverWith(first, later, isWrong, where) }, { set })).toContain(
      violation,
    );
  });
});

it("merges variants that the code does not distinguish", async () => {
  const [first, later] = differences["the order of a Set"]!;
  const [same, reordered] = [first, later].map((data) => serverWith(first, data, () => false, "state"));
  expect(await lockstep(lockModel, { Server: reordered! })).toEqual(await lockstep(lockModel, { Server: same! }));
});

it("does not report a variant that is reachable only on another path", async () => {
  // Only states with a holder have `{ k: undefined }`, and the code tests for the key only when there is no holder.
  const Server: Process = {
    recover: (disk) => ({ holder: disk.holder ?? null, extra: {} }),
    step(state, input, me) {
      if (!state.holder && "k" in state.extra) throw new Error("unreachable");
      const step = server.step(state, input, me) as any;
      return step?.state
        ? { ...step, state: { ...step.state, extra: step.state.holder ? { k: undefined } : {} } }
        : step;
    },
  };
  expect(await lockstep(lockModel, { Server })).toMatchObject({ never: [] });
});

it("finds a difference that only `shows` or the contract sees", async () => {
  const [first, later, isWrong] = differences["an undefined field"]!;
  const Server = serverWith(first, later, () => false, "state");
  const isBad = (state: any) => isWrong(state.extra.list[0].data);
  const shows = { holder: (state: any) => (isBad(state) ? "c1" : state.holder) };
  expect(await failureOf(lockModel, { Server: { ...Server, shows } }, { set })).toContain(violation);
  const contract = { tidy: ({ before }: any) => (before && isBad(before) ? "a key is left" : undefined) };
  await expect(lockstep({ model: lockModel, processes: { Server }, contract, set })).rejects.toThrow("a key is left");
});

it("finds such a difference in simulated runs, too", async () => {
  const Server = serverWith(...differences["an undefined field"]!, "state");
  await expect(simulate({ model: lockModel, processes: { Server } }, { seeds: 5 })).rejects.toThrow(violation);
});

describe("the extra fields of a message", () => {
  const orders = [
    ["a", "b", "c"],
    ["b", "a", "c"],
  ];
  const parcels = (weightOf: (goods: Set<string>) => number): Protocol => ({
    model: new URL("../../../unit/conformance/compare/parcel.spec", import.meta.url),
    messages: { Parcel: () => ({ weight: 3 }) },
    processes: {
      Sender: {
        recover: () => ({ posted: 0 }),
        inputs: () => orders.map((order) => ({ type: "post", order })),
        step: ({ posted }, { type, order }) =>
          type === "post"
            ? { state: { posted: posted + 1 }, send: { type: "Parcel", to: "receiver", goods: new Set(order) } }
            : undefined,
      },
      Receiver: {
        recover: () => ({ weight: 0 }),
        step: (_state, { type, goods }) => (type === "Parcel" ? { state: { weight: weightOf(goods) } } : undefined),
      },
    },
  });

  it("are distinguished if the receiver distinguishes them", async () => {
    const weightOf = (goods: Set<string>) => (goods && [...goods][1] === "a" ? 2 : 3);
    await expect(lockstep(parcels(weightOf))).rejects.toThrow(violation);
  });

  it("may otherwise be in flight in two orders at once", async () => {
    expect(await lockstep({ ...parcels(() => 3), set: { Parcels: 2 }, grow: ["Parcels"] })).toMatchObject({
      never: [],
    });
  });
});

it("runs a function exactly once on every combination of variants, in whatever order they are discovered", () => {
  const variants = new Variants();
  const domain = new Domain(variants);
  const orders = ["abc", "acb", "bac", "bca", "cab", "cba"];
  const add = (order: string, tag: string) => domain.variantOf({ [tag]: new Set(order) }, "a set");
  const given = [add("abc", "left"), add("abc", "right")];
  add("acb", "left");
  const runs: string[] = [];
  variants.require(
    given,
    (one: any, other: any) => runs.push(`${[...one.left].join("")} ${[...other.right].join("")}`) > 0,
  );
  for (const order of orders) for (const tag of ["right", "left"]) add(order, tag);
  expect(runs.sort()).toEqual(orders.flatMap((one) => orders.map((other) => `${one} ${other}`)).slice(1));
  expect(domain.isExact).toBe(false);
});

describe("a child program", () => {
  it.each([
    '{"line":{"2":true,"1":true}}',
    '[{"a":[1.0,2]},{"b":{"10":{"3":1,"2":2},"9":null}}]',
    '{"id":9007199254740993,"text":"\\"7\\": {"}',
    '{"zero":[-0]}',
  ])("receives %s exactly as it wrote it", (text) => {
    const state = parseAnswer(text);
    expect(state).toEqual(JSON.parse(text));
    expect(questionText({ state })).toBe(`{"state":${text}}`);
    expect(exactText(state)).not.toBe(exactText(JSON.parse(JSON.stringify(state))));
  });

  it("is found to depend on the order of integer keys", { tags: "slow" }, async () => {
    const script = `
      require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
        const { disk, state, input } = JSON.parse(line);
        const isReordered = line.indexOf(JSON.stringify("2")) < line.indexOf(JSON.stringify("1"));
        const keys = (...all) => "{" + all.map((key) => JSON.stringify(key) + ":0") + "}";
        const write = (answer, order) => console.log(JSON.stringify(answer).replace(JSON.stringify("KEYS"), order));
        if (!input) return write({ holder: disk.holder ?? null, seen: "KEYS" }, keys("1", "2"));
        if (input.type === "Release") return write({ state: { holder: null, seen: "KEYS" }, store: { holder: null } }, keys("2", "1"));
        if (input.type !== "Request") return write(null);
        if (state.holder || isReordered) return write({ send: { type: "Refuse", to: input.from } });
        const won = { holder: input.from };
        write({ state: { ...won, seen: "KEYS" }, store: won, send: { type: "Grant", to: input.from } }, keys("1", "2"));
      });`;
    const Server = program(`"${process.execPath}" -e '${script.replaceAll("\n", " ")}'`);
    const report = await failureOf(lockModel, { Server }, { set: { ...set, "crash.total": 0 } });
    expect(report).toContain(violation);
    expect(report).toContain("Release");
  });
});
