/** With servers, every search begins with the schedules that have few delays. */
// @module-tag slow
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { applications, setup, ticketSystem } from "../../../clients/tickets/system.js";
import { counterexampleOf, Log, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const db = await startPostgres(setup);
const statementsIn = (steps) => steps.flatMap(({ event }) => (event.call?.statement ? event.call : []));

it.each(Object.entries(applications))("finds a lost update among five requests on %s", async (_, file) => {
  const { counterexample, statistics, message, reason } = await outcomeOf(ticketSystem(db, file, false));
  expect(counterexample, message ?? reason).toMatchObject({ violation: { kind: "atEnd" }, isShortest: false });
  expect(statistics.states).toBeLessThan(500);
  // The trace has only the application's statements, each with the line that caused it.
  const lines = readFileSync(file, "utf8").split("\n");
  const causes = {
    SELECT: ".find",
    START: ".transaction(",
    UPDATE: ".update(",
    INSERT: "Ticket",
    COMMIT: ".transaction(",
  };
  for (const { statement, source } of statementsIn(counterexample.steps)) {
    expect(file.pathname, statement.text).toContain(source.file);
    expect(lines[source.line - 1], statement.text).toContain(causes[/\w+/.exec(statement.text)[0]]);
  }
});

it("names the application's lines if the search is stopped while it shortens a failure", async () => {
  const controller = new AbortController();
  const system = ticketSystem(db, applications.Sequelize, false);
  const atEnd = ({ db }) => {
    controller.abort("stopped");
    return db.tickets.length === 0;
  };
  const { steps } = await counterexampleOf({ ...system, atEnd, seeds: 1, signal: controller.signal });
  const files = new Set(statementsIn(steps).map(({ source }) => source.file));
  expect([...files]).toEqual(["test/clients/tickets/sequelize.js"]);
});

const sale = Array(3).fill("update shows set seats = seats - 1");

it("goes on to a failure that needs more than one delay, unless `delays` is given", async () => {
  const reads = Array(3).fill("select seats from shows");
  const system = systemOf(db, [reads, sale], { atEnd: ({ a }) => a.join() !== "4,2,1" });
  expect(await outcomeOf({ ...system, delays: 1 })).toMatchObject({ verdict: "holds", mode: "bounded" });
  expect(await counterexampleOf(system)).toMatchObject({ isShortest: true });
});

it("names the covered bound if the exhaustive search reaches a limit", async () => {
  const system = systemOf(db, [sale, sale, sale, sale]);
  const { states, schedules } = (await outcomeOf({ ...system, delays: 1 })).statistics;
  expect(await outcomeOf({ ...system, maxStates: states })).toMatchObject({
    mode: "exhaustive",
    cause: "maxStates",
    covered: { delays: 1, schedules },
    advice: expect.stringContaining("`delays: 1` stops"),
  });
});

it("finds an early failure although the first schedules never end", async () => {
  const poll = ({ withClient }) =>
    withClient(async (client) => {
      for (;;) await client.query("select seats from shows");
    });
  const system = systemOf(db, [poll, sale], { always: ({ db }) => db.shows[0].seats === 4 });
  expect(await counterexampleOf(system)).toMatchObject({ isShortest: true, steps: { length: 1 } });
});

it("reports a failure that takes fewer steps than a refusal in the first schedule", async () => {
  const node = async ({ log }, name) => {
    for (let calls = 0; calls < 30; calls++) await log.add(name);
    execFileSync(process.execPath, ["--version"]);
  };
  const system = { stores: { db, log: new Log() }, nodes: { a: node, b: node, c: node, d: node } };
  const always = ({ log }) => log.entries.join("") !== "dcbadcb";
  expect(await counterexampleOf({ ...system, always })).toMatchObject({ isShortest: true });
  // The bounded search does not look that far, and a limit must not hide the refusal.
  for (const limit of [{ delays: 1 }, { maxStates: 500 }])
    expect((await outcomeOf({ ...system, always, ...limit })).verdict).toBe("error");
});

it("lists a server that was never used, and assumes nothing about it", async () => {
  const [unused, used] = [await outcomeOf(systemOf(db, [[10]])), await outcomeOf(systemOf(db, [sale]))];
  expect([unused.unusedServers, used.unusedServers]).toEqual([["db"], undefined]);
  expect(String(unused.assumptions)).not.toMatch(/\bdb\b/);
  expect(String(used.assumptions)).toMatch(/in db, .*states of db/);
});

it("is inconclusive if a user of a database never listens, and `http` answers for it", async () => {
  const system = systemOf(db, [["select 1"]], { delays: 1 });
  const stores = { db, http: { fetch: () => ({ status: 200 }) } };
  const nodes = { ...system.nodes, client: async () => (await fetch("http://a/")).status };
  expect(await outcomeOf({ ...system, stores, nodes })).toMatchObject({
    verdict: "inconclusive",
    cause: "neverListened",
  });
  const { a, client } = nodes;
  expect(await outcomeOf({ ...system, stores, nodes: { a, b: a, client } })).toMatchObject({ cause: "neverListened" });
  expect(await outcomeOf({ ...system, stores, nodes: { b: a, client } })).toMatchObject({ verdict: "holds" });
});

const tables = "select count(*) from pg_tables t, pg_namespace n";
it.each([
  [
    ["set time zone 'UTC'", tables],
    ["set search_path = public", "set time zone 'UTC'"],
  ],
  [[], [tables, "create table extra ()"]],
  [[], ["select count(*) from pg_tables t, shows s"]],
])("leaves %j out of a trace, and shows %j", async (hidden, shown) => {
  const { steps } = await counterexampleOf(systemOf(db, [[...hidden, ...shown]], { atEnd: ({ a }) => !a }));
  expect(statementsIn(steps).map(({ statement }) => statement.text)).toEqual(shown);
});
