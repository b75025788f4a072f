/** Compares the specialized set object with the interpreted one on random histories. */
import { expect, it } from "vitest";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";
import { loadObject } from "../../../../src/runs/objects.ts";
import { checkHistory, type Operation, type SequentialObject } from "../../../../src/traces/histories/index.ts";
import type { Sample } from "../../../sample.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { specified } from "../../../unit/traces/histories/objects.ts";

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
export function history(
  seed: number,
  length: number,
  isGrowing: boolean,
  initial: readonly number[] = [],
): Operation[] {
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

export function setHistoryTests(sample: Sample): void {
  it.each([true, false])("agrees with the interpreter (grow-only: %s)", (isGrowing) => {
    const runs = sample.isExtended ? 5000 : 250;
    let violated = 0;
    for (const seed of sample.seeds(runs)) {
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
}
