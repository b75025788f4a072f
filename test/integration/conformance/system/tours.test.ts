/** Compares the calls of the tours with the pairs that a plain search of a random automaton lists. */
import { expect, it } from "vitest";
import { createRandom } from "../../../../src/conformance/simulation/index.ts";
import { counter, toured } from "./systems.ts";

it.each([1, 2, 3, 4, 5, 6, 7, 8])("tries every pair of random automaton %i", async (seed) => {
  const random = createRandom(seed);
  const [size, names] = [12, ["a", "b", "c"]];
  // An odd seed has no cycles, and so needs many runs.
  const target = (from) => (from > 0 && random.chance(0.4) ? from : random.between(seed % 2 ? from : 0, size - 1));
  const next = Object.fromEntries(names.map((name) => [name, Array.from({ length: size }, (_, n) => target(n))]));
  const actions = names.map((name) => `action ${name} { n := [${next[name]}][n + 1] }`);

  const wanted = new Set<string>();
  const arrivals = new Map([["start 0", 0]]);
  for (const [arrival, n] of arrivals)
    for (const name of names) {
      wanted.add(`${arrival} ${name}`);
      for (const kept of names.filter((one) => next[one][n] === n)) wanted.add(`kept ${kept} ${n} ${name}`);
      if (next[name][n] !== n) arrivals.set(`${name} ${next[name][n]}`, next[name][n]);
    }

  const made = new Set<string>();
  const handler = (name) => (s) => {
    const n = next[name][s.n];
    if (n === s.n || s.kept.length === 0) made.add(`${s.by} ${s.n} ${name}`);
    for (const kept of s.kept) made.add(`kept ${kept} ${s.n} ${name}`);
    Object.assign(s, n === s.n ? { kept: [...s.kept, name] } : { n, by: name, kept: [] });
  };
  const { pairs } = await toured(`state n: 0..${size} = 0\n${actions.join("\n")}`, {
    start: () => ({ n: 0, by: "start", kept: [] }),
    actions: Object.fromEntries(names.map((name) => [name, handler(name)])),
    shows: ({ n }) => ({ n }),
  });
  expect(made).toEqual(wanted);
  expect(pairs).toBe(new Set(arrivals.values()).size);
});

it("names the pairs behind a choice that the system does not repeat", async () => {
  const model = `state n: 0..3 = 0
    action add when n = 0 { pick k in 1..2 { n := k } }
    action clear when n > 0 { n := 3 }`;
  let calls = 0;
  const system = counter({ add: (s) => (s.n ||= calls++ === 0 ? 2 : 1), clear: (s) => (s.n &&= 3) });
  const { notChecked } = await toured(model, system);
  expect(notChecked).toContainEqual(
    expect.objectContaining({ name: "1 pair", reason: expect.stringContaining("did not repeat") }),
  );
});
