/** Tests the deferred hashing of short states against the exact search, which calls `emit` for each successor. */
import { expect, it } from "vitest";
import { toPlain } from "../../../../src/checker/driver/search/plain-states.ts";
import { compile } from "../../../../src/checker/engine/compile.ts";
import { assemble, withSufficientCapacity } from "../../../../src/checker/engine/index.ts";
import { asSearchable, createMachine } from "../../../../src/checker/interpreter/index.ts";
import { Explorer } from "../../../../src/checker/search/compiled/explorer.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";

/** Each `far` takes a word. `jump` has more successors than a batch, and many steps change nothing. */
const modelOf = (words) =>
  modelIn(`model M
  state x: 0..299 = 0
  state y: 0..5 = 0
  ${Array.from(
    { length: words - 1 },
    (_none, at) => `state far${at}: 0..2000000000 = 0
    action move${at} when x = ${7 * at} { far${at} := 2000000000 }`,
  ).join("\n")}
  action rest { }
  action jump(k in 0..299) when x < 2 { x := k }
  action raise(k in 0..5) when k <= y + 1 { y := k }`);

/** Returns the states in the order of their discovery, and the step by which each was reached. */
const search = (model, exact) =>
  withSufficientCapacity(model, async (layout) => {
    let isDeferred: boolean | undefined;
    const compiler = (...inputs) => {
      const compiled = compile(...inputs);
      isDeferred = compiled.emitsInline;
      return compiled;
    };
    const options = { memoryBytes: 2 ** 26, seed: 1, watch: { environment: { now: () => 0 } } };
    const explorer = new Explorer(assemble(model, layout, { exact, compiler }), options);
    const [initial] = asSearchable(createMachine(model)).initial().states;
    explorer.offer(layout.encode(toPlain(layout, initial)), 0);
    const words = [];
    for (;;) {
      explorer.finishLevel();
      explorer.startLevel();
      if (!explorer.canExplore) break;
      for (const chunk of explorer.chunks()) words.push(chunk.join());
      while (explorer.canExplore) explorer.explore(true, 1000);
    }
    const arrivals = Array.from({ length: explorer.states / 30 }, (_none, at) =>
      explorer.predecessors.arrival(30 * at),
    );
    return { kind: "done", isDeferred, found: { counts: explorer.instance.counts, words, arrivals } };
  });

it.each([1, 2, 3, 4, 5])(
  "finds the same states of %i words, in the same order and by the same steps",
  async (words) => {
    const model = modelOf(words);
    const [fast, exact] = [await search(model, false), await search(model, true)];
    expect([fast.isDeferred, exact.isDeferred]).toEqual([words <= 4, false]);
    expect(exact.found.counts.states).toBeGreaterThanOrEqual(1800);
    expect(fast.found).toEqual(exact.found);
  },
);
