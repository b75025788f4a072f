/** Each PostgreSQL client runs unchanged, with its pool at module level. */
// @module-tag slow
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { counterexampleOf, endsOf, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { clientFile, startPostgres } from "./servers.ts";

const db = await startPostgres(
  "create table account (id int primary key, balance int); insert into account values (1, 100)",
);

const drivers = ["pg.js", "pg-pool.cjs", "postgres.js", "drizzle.ts", "kysely.js", "knex.js", "prisma.js"];

describe.each([...drivers.map((name) => `drivers/${name}`), "prisma-6/prisma.js"])("%s", (name) => {
  const file = clientFile(name);
  function systemOf(locks) {
    const node = ({ load }) => load(file).withdraw(locks);
    return {
      stores: { db },
      env: { DATABASE_URL: db.url },
      nodes: { a: node, b: node },
      atEnd: ({ db }) => db.account[0].balance === 80,
    };
  }

  it("loses an update, in a trace with one step for each statement", async () => {
    const { steps } = await counterexampleOf(systemOf(false));
    expect(steps.filter(({ event }) => !event.call?.statement)).toEqual([]);
    expect(steps.length).toBeLessThanOrEqual(10);
    const line =
      readFileSync(file, "utf8")
        .split("\n")
        .findIndex((text) => text.endsWith("// writes")) + 1;
    expect(steps.find(({ changes }) => changes.length > 0)).toMatchObject({
      event: { call: { source: { file: `test/clients/${name}`, line } } },
      changes: [{ path: "account[id 1].balance", before: "100", after: "90" }],
    });
  });

  it("holds with a lock", async () => expect(await outcomeOf(systemOf(true))).toMatchObject({ verdict: "holds" }));
});

it.each([
  ["pg", "Connection terminated unexpectedly"],
  ["postgres", "CONNECTION_CLOSED"],
])("lets %s insist on TLS, and reports a broken connection once", async (name, closed) => {
  const a = ({ load }) =>
    load(clientFile("tls.js"))
      .clients[name]()
      .catch(({ code, message }) => code ?? message);
  const system = { stores: { db }, env: { DATABASE_URL: db.url }, nodes: { a }, faults: { fail: 1 } };
  expect(await endsOf(system, ({ a }) => a)).toEqual([`"${closed}"`, '"ECONNRESET"', "100"]);
});
