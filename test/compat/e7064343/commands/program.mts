// Uses the functions and types that this release added.
import assert from "node:assert/strict";
import { type AsyncService, asyncProcess, type ExploreError, type ExploreResult, explore, type NodeHandles, type Remote, type SavedFailure } from "lockstep";

class Counter {
  values = new Map<string, number>();
  get(key: string) { return this.values.get(key) ?? 0; }
  set(key: string, value: number) { this.values.set(key, value); }
}

const increment = async (db: Remote<Counter>) => db.set("n", (await db.get("n")) + 1);
const client = ({ db }: NodeHandles<{ db: Counter }>) => increment(db);
await client({ db: { get: async () => 0, set: async () => {} } });

const options = { stores: { db: new Counter() }, nodes: { a: client, b: client }, faults: { crash: 1 }, ordered: true };
const result: ExploreResult = await explore({ ...options, mergeIdle: true, always: ({ db }) => db.get("n") <= 3 });
assert.deepEqual([result.verdict, result.mode, result.warnings], ["holds", "exhaustive", []]);

const failureOf = (more: { seeds?: number; replay?: SavedFailure }) =>
  explore({ ...options, ...more, atEnd: ({ db }) => db.get("n") >= 2 }).then(() => assert.fail(), (error: ExploreError) => error);
const { replay } = await failureOf({ seeds: 50 });
assert.equal((await failureOf({ replay })).verdict, "violated");
assert.equal((await explore({ ...options, seeds: 20 })).statistics.transitions, 238);

export const service: AsyncService<Counter> = { start: () => new Counter(), receive() {}, shows: () => ({}) };
assert.throws(() => asyncProcess("./absent.mjs", { maxHistory: 3 }), /absent/);
console.log("done");
