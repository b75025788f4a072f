/**
 * Tests that the fast representations of sets (bit masks, and sizes for grow-only sets) give the same verdicts as the
 * interpreter.
 */
import { expect, it } from "vitest";
import { loadObject } from "../../../../src/api/internal/objects.ts";
import {
  checkHistory,
  locateViolation,
  type Operation,
  type SequentialObject,
} from "../../../../src/conformance/histories/index.ts";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";
import { isFull } from "../../../sample.ts";
import { createFakeHost } from "../../apps/cli/fake-host.ts";
import { objectOf, specified } from "./objects.ts";

/** The bundled set object with a second field, which forces it to run in the interpreter. */
const interpreted = loadObject(
  "set.spec",
  createFakeHost(
    new Map([
      [
        "set.spec",
        `theory T
type Value
object S {
  state all: Set<Value> = {}
  state unused: Bool = False
  op add(one: Value) { insert one into all }
  op remove(one: Value) { remove one from all }
  op contains(one: Value): Bool { return one ∈ all }
  op read(): Set<Value> { return all }
}`,
      ],
    ]),
  ),
).value!;

/** Runs operations on a real set at times 0, 1, 2, …, and widens each time into an interval. */
function history(seed: number, length: number, isGrowing: boolean, initial: readonly number[] = []): Operation[] {
  const random = createRandom(seed);
  const set = new Set(initial);
  const names = isGrowing ? ["add", "add", "add", "read"] : ["add", "add", "remove", "contains", "read"];
  return Array.from({ length }, (_, at): Operation => {
    const name = random.pick(names);
    const value = isGrowing ? at : random.between(0, 2);
    const outcome = random.chance(0.2) ? "pending" : random.chance(0.1) ? "fail" : "ok";
    const happens = outcome === "ok" || (outcome === "pending" && random.chance(0.5));
    if (happens && name === "add") set.add(value);
    if (happens && name === "remove") set.delete(value);
    const result =
      outcome !== "ok" ? undefined : name === "read" ? [...set] : name === "contains" ? set.has(value) : undefined;
    const [begin, end] = [at - random.between(0, 2) - 0.25, at + random.between(0, 2) + 0.25];
    const call = name === "read" ? { name } : { name, value };
    return {
      client: `c${at}`,
      call,
      result,
      outcome,
      begin,
      end: outcome === "pending" ? Infinity : end,
      firstLine: at + 1,
    };
  });
}

/** Adds an element to the result of one read, or removes one. */
function falsify(operations: Operation[], seed: number): void {
  const random = createRandom(seed);
  const reads = [...operations.keys()].filter((at) => Array.isArray(operations[at]!.result));
  if (reads.length === 0) return;
  const [at, element] = [random.pick(reads), random.between(-1, 5)];
  const result = operations[at]!.result as number[];
  const changed = result.includes(element) ? result.filter((one) => one !== element) : [...result, element];
  operations[at] = { ...operations[at]!, result: changed };
}

it.each([true, false])("agrees with the interpreter (grow-only: %s)", (isGrowing) => {
  const runs = isFull ? 5000 : 250;
  let violated = 0;
  for (let seed = 1; seed <= runs; seed++) {
    const initial = seed % 5 === 0 ? [-1] : [];
    const operations = history(seed, 8, isGrowing, initial);
    if (seed % 3 > 0) falsify(operations, seed);
    const fast = specified("set").objectFor(operations, initial) as SequentialObject;
    const plain = interpreted.objectFor(operations, { all: initial }) as SequentialObject;
    expect([fast.narrow?.(operations) !== undefined || !isGrowing, typeof fast.initial, plain.narrow]).toEqual([
      true,
      "bigint",
      undefined,
    ]);
    const [found, expected] = [fast, plain].map((object) => {
      const { verdict, partitions } = checkHistory(operations, { object });
      return { seed, verdict, reached: partitions[0]?.reached };
    });
    expect(found).toEqual(expected);
    if (expected?.verdict === "violated") violated++;
  }
  expect(violated).toBeGreaterThan(runs / 8);
});

it("decides a long history with hundreds of pending insertions in a few configurations each", () => {
  const operations = history(1, 1500, true);
  const question = (some: readonly Operation[]) => ({ object: objectOf("set", some), maxConfigurations: 5000 });
  expect(checkHistory(operations, question(operations)).verdict).toBe("linearizable");
});

it("finds the first read that lacks an element, after many pending insertions", () => {
  const whole = history(1, 300, true);
  const lost = whole.findLast(({ call, outcome }, at) => at < 250 && call.name === "add" && outcome === "ok")!;
  const operations = whole.map((one) =>
    Array.isArray(one.result) ? { ...one, result: one.result.filter((item) => item !== lost.call.value) } : one,
  );
  const reads = operations.filter(({ result }) => result !== undefined).sort((a, b) => a.end - b.end);
  const result = checkHistory(operations, { object: objectOf("set", operations) });
  expect(result.partitions[0]?.violation?.exact).toBe(false);
  const { violation } = locateViolation(result, operations, specified("set").objectFor).partitions[0]!;
  expect(violation).toMatchObject({ exact: true, operation: reads.find(({ begin }) => begin > lost.end) });
  expect(violation?.unplaced[0]?.reasons[0]).toMatch(new RegExp(`also holds .*\\b${lost.call.value}\\b`));
});

it("names the element that is missing from a read", () => {
  const operations = [1, 2, undefined].map(
    (value, at): Operation => ({
      client: "c",
      ...(value ? { call: { name: "add", value } } : { call: { name: "read" }, result: [2] }),
      outcome: "ok",
      begin: 2 * at,
      end: 2 * at + 1,
      firstLine: at + 1,
    }),
  );
  const violation = checkHistory(operations, { object: objectOf("set", operations) }).partitions[0]?.violation;
  expect(violation?.order.map(({ state }) => state)).toEqual(["the set holds 1", "the set holds 1, 2"]);
  expect(violation?.unplaced[0]?.reasons).toEqual(["the set also holds 1"]);
});
