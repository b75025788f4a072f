/** Compares the search that merges orders of requests and of collections with the unreduced one, on generated services. */
import { expect, it } from "vitest";
import { sfc32 } from "../../../src/base/random/index.ts";
import { compareGenerated, NothingCompared } from "../../comparisons.ts";
import type { Sample } from "../../sample.ts";
import { slowIf } from "../../tiers.ts";
import { counterexampleOf, outcomeOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

/** Statements of a request handler that wait. `seen` becomes its answer, and `key` is the caller's name. */
const waits = [
  "await db.set(key, seen.length);",
  "await db.set(key, 1);",
  'seen.push(await db.get("a"));',
  'seen.push(await db.delete("b"));',
  "await db.set(key, 0); seen.push(await db.keys());",
  "await new Promise((resolve) => setTimeout(resolve, 10));",
  "await new Promise((resolve) => setTimeout(resolve, 0));",
  "await new Promise(setImmediate);",
  "seen.push(await (flight ??= db.get(key).then(() => key).finally(() => { flight = undefined; })));",
  "await (queue = queue.then(() => db.set(key, count++)));",
];

/** Statements through which requests affect each other in memory, some of them without a lasting trace in any field. */
const effects = [
  "seen.push(count++);",
  "seen.push(count);",
  "count = 1 - count;",
  "seen.push(this.#last); this.#last = key;",
  "seen.push([...cache.keys()]); cache.set(key, 1);",
  "if (slot) { box = slot; slot = undefined; } else slot = box;",
  "if (slot) { box = slot; slot = undefined; } else slot = box;",
  "seen.push(box.value); box.value = key;",
  "seen.push(box.value); box.value = key;",
  "seen.push(crypto.randomUUID().slice(0, 4));",
  "seen.push(Date.now() % 100);",
  'events.emit("note", key); events.once("note", (other) => seen.push(other));',
  "seen.push(weak.get(this)); weak.set(this, key);",
  "seen.push(globalThis.lastCaller); globalThis.lastCaller = key;",
  "seen.push(process.env.LAST_CALLER); process.env.LAST_CALLER = key;",
  "clearTimeout(timer); timer = setTimeout(() => count++, 5);",
  "seen.push(numbers.next().value);",
  'seen.push(require("./counter.cjs").next());',
];

function generate(seed: number) {
  const next = sfc32([seed, 5, 6], 12);
  const pick = <Item>(items: readonly Item[]): Item => items[next() % items.length]!;
  const effect = () => pick(["", pick(effects)]);
  const text = `const { EventEmitter } = require("node:events");
    const [cache, weak, events] = [new Map(), new WeakMap(), new EventEmitter()];
    const numbers = (function* () { for (let n = 0; ; n++) yield n; })();
    let [count, queue, flight, slot, timer] = [0, Promise.resolve()];
    exports.Service = class {
      #last;
      constructor(db) { this.db = db; }
      async run(key) {
        const [{ db }, seen] = [this, []];
        let box = {};
        ${[effect(), pick(waits), effect(), pick(waits), effect()].join("\n")}
        return seen;
      }
    };`;
  const file = project({ "service.cjs": text, "counter.cjs": "let n = 0; exports.next = () => n++;" });
  const key = pick([undefined, "a"]);
  const client = ({ server }, name) => server.run(key ?? name).catch(() => "failed");
  const options = {
    stores: { db: pick([new Map(), new Map(), () => new Map()]) },
    nodes: { server: ({ db, load }) => new (load(file).Service)(db), a: client, b: client },
    faults: pick([{}, {}, {}, { fail: 1 }, { late: 1 }, { crash: 1 }]),
    ordered: pick([false, false, true]),
  };
  const iterates = pick([false, false, false, true]);
  const observe = ({ db, a, b }) => JSON.stringify([iterates ? [...db] : [db.get("a"), db.get("b")], a, b]);
  return { text, options, observe, mergeIdle: pick([false, false, false, true]) };
}

async function search(options: object, observe: (world: never) => string) {
  const [all, ends] = [new Set<string>(), new Set<string>()];
  const outcome = await outcomeOf({
    ...options,
    always: (world) => void all.add(observe(world)),
    atEnd: (world) => void ends.add(observe(world)),
  });
  return { outcome, last: [...all].at(-1), seen: { all: [...all].sort(), ends: [...ends].sort() } };
}

export function reductionTests(sample: Sample): void {
  for (const services of sample.isExtended ? [20] : [5, 20])
    for (let batch = 0; batch < (sample.isExtended ? 15 : 1); batch++)
      it(
        `finds the same states, ends and shortest paths in ${services} random services, batch ${batch + 1}`,
        slowIf(services > 5),
        async () => {
          const reduced = await compareGenerated(services, async (run) => {
            const { text, options, observe, mergeIdle } = generate(sample.seed(1000 * batch + run));
            const plain = await search({ ...options, reduce: false, maxStates: 2500 }, observe);
            if (plain.outcome.cause === "maxStates")
              throw new NothingCompared("the unreduced search reached its limit");
            const merged = await search({ ...options, reduce: true, mergeIdle }, observe);
            for (const { outcome } of [plain, merged])
              expect(outcome.message ?? outcome.reason ?? outcome.verdict, text).toBe("holds");
            // The search would hide a wrong merge that it notices, by starting again without merging.
            expect(merged.outcome.warnings, text).toEqual(plain.outcome.warnings);
            expect(merged.seen, text).toEqual(plain.seen);
            const failing = { ...options, always: (world) => observe(world) !== plain.last };
            const lengthOf = async (reduce: boolean) => (await counterexampleOf({ ...failing, reduce })).steps.length;
            if (run % 3 === 0) expect(await lengthOf(true), text).toBe(await lengthOf(false));
            return merged.outcome.assumptions.some((one) => one.includes("independent requests"));
          });
          expect(reduced).toContain(true);
        },
      );
}
