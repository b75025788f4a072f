/** The report of a race shows what differs, however large the data is. */
// @module-tag slow
import { expect, it } from "vitest";
import { raceSummary } from "../../../src/explore/operations/index.ts";
import { exploredTrace } from "../../../src/output/report/explore/exploration-trace.ts";
import { outcomeOf } from "../../unit/explore/outcomes.ts";

const fields = (value: (at: number) => unknown = (at) => at) =>
  Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`field${at}`, value(at)]));
const many = Object.keys(fields());
const long = "x".repeat(300);

/** Two operations that both read a counter, and then `write` with it. In a serial run, the second one reads 1. */
async function raceOf(write: (db: Map<string, unknown>, n: number) => unknown) {
  async function add({ db }) {
    const n = (await db.get("n")) ?? 0;
    await db.set("n", n + 1);
    return write(db, n);
  }
  const options = { stores: { db: new Map() }, operations: { add }, ignore: ["db.n"] };
  return (await outcomeOf(options)).operations.cases[0];
}

/** The value is JSON in a string, whose lists are ordered. */
const storing = (value: (n: number) => unknown) => async (db, n: number) =>
  void (await db.set("v", JSON.stringify({ part: value(n) })));

it.each<[string, (n: number) => unknown, string]>([
  ["a short value", (n) => [1, n], "is [1, 0], not [1, 1]"],
  ["an extra field", (n) => ({ ...fields(), ...(!n && { y: 9 }) }), "has an extra { y: 9 }"],
  ["a missing field", (n) => ({ ...fields(), ...(n && { y: 9 }) }), "lacks { y: 9 }"],
  ["other keys", (n) => ({ ...fields(), [`k${n}`]: 9 }), "is { …, k0: 9 }, not { …, k1: 9 }"],
  ["generated fields", (n) => ({ ...fields(Math.random), [`k${n}`]: 9 }), "is { …, k0: 9 }, not { …, k1: 9 }"],
  ["a missing item", (n) => [...many, ...(n ? ["y"] : [])], 'lacks "y"'],
  ["another order", (n) => [...many, n, 1 - n], "is […, 0, 1], not […, 1, 0]"],
  ["a wide item", (n) => [{ ...fields(), n }], "is [{ …, n: 0 }], not [{ …, n: 1 }]"],
  ["a long string", (n) => long + n, `is …${long.slice(-30)}0", not …${long.slice(-30)}1"`],
])("shows the difference in %s", async (_, value, text) => {
  expect(raceSummary((await raceOf(storing(value))).race)).toBe(`db.v.part ${text}`);
});

it("keeps the whole values in the outcome", async () => {
  const { race } = await raceOf(storing((n) => [...many, n]));
  const textWith = (n: number) => JSON.stringify([...many, n]).replaceAll(",", ", ");
  expect(race.differences).toMatchObject([{ actual: textWith(0), serial: textWith(1) }]);
});

it("leaves out the nulls and generated times of a wide row", async () => {
  const row = () => ({ at: new Date().toISOString(), ...fields(() => null), long, name: "ann" });
  const { race } = await raceOf(async (db, n) => void (await db.set("rows", n ? [row()] : [])));
  expect(raceSummary(race)).toBe(`db.rows lacks { long: "${long.slice(-39)}…, name: "ann", … }`);
});

it("begins the summary with a status", async () => {
  const { race } = await raceOf(async (db, n) => {
    for (const key of "abc") await db.set(key, n);
    return new Response(null, { status: n ? 400 : 201 });
  });
  expect(raceSummary(race)).toMatch(/^add2? ends with 201, not 400; db\.a is 0, not 1/);
});

it("ends with the keys that differ, if a store has many", async () => {
  const { outcome } = await raceOf(storing((n) => n));
  const value = `{ ${many.map((key) => `${key}: { a: 1 }`).join(", ")}, v: { part: 0 } }`;
  const counterexample = { ...outcome.counterexample, finalState: { db: value } };
  const { end } = exploredTrace({ ...outcome, counterexample }, (file) => file)!;
  expect([end[0], end[1], end.at(-1)]).toEqual(["db.v = { part: 0 }", "db.field0 = { a: 1 }", "… and 35 more in db"]);
});

it.each([
  ["src/groups/create.js", "groups/create.js"],
  ["users/index.ts", "users/index.ts"],
  ["src/index.ts", "index.ts"],
  ["create.js", "create.js"],
  ["src/groups/membership.js", "membership.js"],
  ["node_modules/shop/api/index.js", "shop/index.js"],
])("names the source %s as %s", async (path, name) => {
  const { outcome } = await raceOf(storing((n) => n));
  const moved = JSON.parse(JSON.stringify(outcome), (key, value) => (key === "file" ? path : value));
  const names = exploredTrace(moved, (file) => file)!.rows.flatMap(({ actions }) => actions);
  expect(new Set(names.map((one) => one.split(":")[0]))).toEqual(new Set([name]));
});
