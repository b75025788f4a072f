/** A failure that 0.7.0 saved replays, although its run reads PostgreSQL's settings in ways that a search now refuses. */
import { readFileSync } from "node:fs";
import { afterAll, expect, it } from "vitest";
import { systemOf } from "../integration/explore/databases/scripts.ts";
import { startPostgres } from "../integration/explore/databases/servers.ts";
import { counterexampleOf, outcomeOf } from "../unit/explore/outcomes.ts";
import { fixtures } from "./fixtures.ts";

const db = await startPostgres("create table t (n int)");
afterAll(() => db.close());

const lines = [
  "show all",
  "select * from pg_settings",
  "select name from pg_show_all_settings()",
  "insert into t values (1)",
];
const system = systemOf(db, [lines], { atEnd: ({ db }) => db.t.length === 0 });
const replay = JSON.parse(readFileSync(`${fixtures}/a2a68938/explore-settings/all-settings.json`, "utf8"));

it("replays it, and keeps its format", async () => {
  const found = await counterexampleOf({ ...system, replay });
  expect([found.violation.kind, found.replay]).toEqual(["atEnd", replay]);
});

it.each([undefined, { ...replay, format: "lockstep/explore/5" }])("refuses the same SQL otherwise", async (replay) =>
  expect(JSON.stringify(await outcomeOf({ ...system, replay }))).toContain("cannot control `SHOW ALL`"),
);
