// Uses the functions and types that this release added.
import assert from "node:assert/strict";
import { type Capacity, type ConformOptions, type ConformResult, conform, explore, type LogEvent, type LogSource, type Mapping, type Membership, type OperationsOutcome, type PostgresOptions, type Protocol } from "lockstep";

export const options: PostgresOptions = { overlap: "rows", collation: "C", allow: [] };
export const capacity: Capacity = { data: ({ log }) => ({ "the log": log }), timeouts: ["election"], remedy: "delete keys" };
export const membershipOf = (protocol: Protocol): Membership | undefined => protocol.membership;

const mapping: Mapping = { read: ({ order: key, step }): LogEvent => ({ key, action: step, args: step === "ship" ? {} : { cents: 4999 } }) };
const log: LogSource = { lines: [{ order: "A", step: "create" }, { order: "A", step: "pay" }, { order: "B", step: "create" }] };
const asked: ConformOptions = { mapping, maxStates: 1000 };
const checked: ConformResult = await conform("order.spec", log, asked);
assert.deepEqual([checked.verdict, checked.events, checked.neverTaken], ["accepted", 3, ["ship"]]);

const result = await explore({
  stores: { db: new Map([["n", 0]]) },
  nodes: {},
  operations: { reset: ({ db }) => void db.set("n", 1), show: ({ db }) => db.get("n") },
  idempotent: ["reset"],
  standIns: {},
  delays: "all",
});
const operations: OperationsOutcome | undefined = result.operations;
assert.equal(result.verdict, "holds");
assert.deepEqual(operations?.unexplored, []);
console.log("done");
