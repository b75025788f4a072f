/** Tests that the compact queue states behave like plain arrays: same contents, same equality and same pruning. */
import { expect, it } from "vitest";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";
import type { Datum } from "../../../../src/traces/histories/index.ts";
import { layOutOperations } from "../../../../src/traces/histories/operation-table.ts";
import { QueueStates } from "../../../../src/traces/histories/queue-states.ts";
import { LinearizationSearch } from "../../../../src/traces/histories/search.ts";
import type { DequeueInterval, QueueStep } from "../../../../src/traces/histories/sequential-object.ts";
import { noState } from "../../../../src/traces/histories/state-table.ts";
import { objectOf } from "../../../unit/traces/histories/objects.ts";
import { createHistory } from "../../../unit/traces/histories/random-history.ts";

function plainStep(items: readonly Datum[], step: QueueStep): readonly Datum[] | undefined {
  if (step.kind === "enqueue") return [...items, step.item];
  if (step.kind === "findEmpty") return items.length === 0 ? items : undefined;
  return items.length > 0 && step.accepts(items[0]!) ? items.slice(1) : undefined;
}

it("gives two queues the same number exactly when their contents are equal", () => {
  const steps: QueueStep[] = [
    { kind: "enqueue", item: 1 },
    { kind: "enqueue", item: "1" },
    { kind: "dequeue", accepts: () => true },
    { kind: "dequeue", accepts: (head) => head === 1 },
    { kind: "findEmpty" },
  ];
  for (let seed = 1; seed <= 10; seed++) {
    const random = createRandom(seed);
    const initial = Array.from({ length: 3 * (seed - 1) }, () => 1);
    const states = new QueueStates(steps, initial);
    const visited: [number, readonly Datum[]][] = [[states.initial, initial]];
    const numbers = new Map<string, number>();
    for (let turn = 0; turn < 1000; turn++) {
      const [state, items] = random.chance(0.9) ? visited.at(-1)! : random.pick(visited);
      const effect = random.between(0, steps.length - 1);
      const [next, expected] = [states.next(state, effect), plainStep(items, steps[effect]!)];
      expect(next === noState ? undefined : states.state(next)).toEqual(expected);
      if (!expected) continue;
      expect(next).toBe(numbers.get(JSON.stringify(expected)) ?? next);
      numbers.set(JSON.stringify(expected), next);
      visited.push([next, expected]);
    }
  }
});

it("prunes a queue exactly when its new item must be dequeued before an item ahead of it", () => {
  const random = createRandom(1);
  const stays = Array.from({ length: 3000 }, (_, at): DequeueInterval => {
    const from = at + random.between(-60, 60);
    return { from, to: from + random.between(0, 90) };
  });
  const steps = stays.map((_, item): QueueStep => ({ kind: "enqueue", item }));
  const dequeue = steps.push({ kind: "dequeue", accepts: () => true }) - 1;
  const states = new QueueStates(steps, [], (item) => stays[item as number]);
  let state = states.initial;
  let pruned = 0;
  for (const [item, { to }] of stays.entries()) {
    const isInOrder = (states.state(state) as number[]).every((before) => stays[before]!.from <= to);
    const next = states.next(state, item);
    expect(states.isViable(next)).toBe(isInOrder);
    if (isInOrder) state = next;
    else pruned++;
    while (random.chance(0.47) && state !== states.initial) state = states.next(state, dequeue);
  }
  expect(pruned).toBeGreaterThan(50);
});

it("gives the same search results as states stored in arrays", () => {
  const shape = { object: "queue", clients: 4, operations: 60, values: 3, pending: 0.05, failing: 0 } as const;
  for (let seed = 1; seed <= 40; seed++) {
    const operations = createHistory(seed, { ...shape, lies: seed % 2, unique: seed % 4 < 2 });
    const { table } = layOutOperations(operations, objectOf("queue", operations), false);
    const effects = table.effects.map((effect) => ({ ...effect, queueStep: undefined }));
    const compact = new LinearizationSearch(table, [], false);
    const plain = new LinearizationSearch({ ...table, effects }, [], false);
    expect(compact.states).toBeInstanceOf(QueueStates);
    expect(plain.states).not.toBeInstanceOf(QueueStates);
    compact.advance(3000);
    plain.advance(3000);
    expect(compact.progress).toEqual(plain.progress);
  }
});
