/** Compares `matching: "exact"` with a plain statement of its rule, on random models and mutated code. */
import { expect, it } from "vitest";
import { createRandom, type Random } from "../../../../src/conformance/simulation/random.ts";
import { lockstep, type Process, simulate } from "../../../../src/index.ts";
import { inlineModels } from "./inline-model.ts";

const modelOf = inlineModels();
/** A state is `2 * shown + secret`. */
const states = [0, 1, 2, 3, 4, 5];
const requests = ["a1", "a2", "b1", "b2"];

/** For each request and for the urgent action `u`: the outcomes in each state. */
type Table = Record<string, number[][]>;
type Code = Record<string, number[]>;

function randomTable(random: Random): Table {
  const outcomes = () => Array.from({ length: random.pick([0, 1, 1, 2]) }, () => random.pick(states));
  const table: Table = Object.fromEntries(requests.map((name) => [name, states.map(outcomes)]));
  table.a1![0] = [2];
  // The urgent action lowers the state, so it comes to an end.
  return {
    ...table,
    u: states.map((at) => (at > 0 && at !== 2 && random.chance(0.3) ? [random.between(0, at - 1)] : [])),
  };
}

function textOf(table: Table): string {
  const edges = (name: string, n: number) => table[name]!.flatMap((all, at) => all.map((to) => 100 * n + 10 * at + to));
  const body = (n: string, all: number[]) =>
    `{ pick s in 0..2, h in 0..1 where 100 * ${n} + 20 * shown + 10 * secret + 2 * s + h in {${[99, ...new Set(all)]}}; shown := s; secret := h }`;
  return `model Random
process Box as box {
  volatile shown: 0..2 = 0
  volatile secret: 0..1 = 0
  ${["a", "b"].map((name) => `action ${name}(n in 1..2) ${body("n", [...edges(`${name}1`, 1), ...edges(`${name}2`, 2)])}`).join("\n  ")}
  urgent action u ${body("0", edges("u", 0))}
}`;
}

function outcomesOf(table: Table, request: string, state: number): number[] {
  const settle = (at: number): number[] => (table.u![at]!.length === 0 ? [at] : table.u![at]!.flatMap(settle));
  const outcomes = table[request]![state]!;
  return (outcomes.length > 0 ? outcomes : [state]).flatMap(settle);
}

function conforms(table: Table, code: Code, view: (state: number) => number): boolean {
  const seen = new Map<string, [number, number[]]>([["0 0", [0, [0]]]]);
  for (const [state, position] of seen.values())
    for (const request of requests) {
      const next = code[request]![state]!;
      const all = new Set(position.flatMap((one) => outcomesOf(table, request, one)));
      const kept = [...all].filter((one) => view(one) === view(next)).sort();
      if (kept.length === 0) return false;
      seen.set(`${next} ${kept}`, [next, kept]);
    }
  return true;
}

it("gives the verdicts of the reference", { tags: "slow", timeout: 300_000 }, async () => {
  const verdicts: boolean[] = [];
  const passes = (check: Promise<unknown>) =>
    check.then(
      () => true,
      ({ message }: Error) => {
        expect(message).toMatch(/does not allow|must take an urgent/);
        return false;
      },
    );
  for (let seed = 1; seed <= 60; seed++) {
    const random = createRandom(seed);
    const table = randomTable(random);
    const model = modelOf(textOf(table));
    const isHidden = seed % 3 > 0;
    for (const mutations of [0, 1, 2]) {
      const code: Code = Object.fromEntries(
        requests.map((name) => [name, states.map((state) => random.pick(outcomesOf(table, name, state)))]),
      );
      for (let count = 0; count < mutations; count++) {
        const [row, at] = [code[random.pick(requests)]!, random.pick(states)];
        row[at] = random.pick([at, row[at]! ^ 1, random.pick(states)]);
      }
      const Box: Process = {
        matching: "exact",
        uncompared: isHidden ? ["secret"] : [],
        recover: () => ({ shown: 0, secret: 0 }),
        step({ shown, secret }, { type, n }) {
          const next = code[`${type}${n}`]?.[2 * shown + secret];
          return next === undefined ? undefined : { state: { shown: next >> 1, secret: next & 1 } };
        },
      };
      const expected = conforms(table, code, (state) => (isHidden ? state >> 1 : state));
      verdicts.push(expected);
      const definition = { model, processes: { Box } };
      for (const engine of ["tables", "interpreter"] as const)
        expect(await passes(lockstep(definition, {}, { engine })), `${seed} ${mutations} ${engine}`).toBe(expected);
      if (seed <= 5) expect(await passes(simulate(definition, { seeds: 2 })), `${seed} ${mutations}`).toBe(expected);
    }
  }
  for (const verdict of [true, false]) expect(verdicts.filter((one) => one === verdict).length).toBeGreaterThan(40);
});
