/** What whole applications do around their database clients. */
import { describe, expect, it } from "vitest";
import { endsOf, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { project } from "../../../unit/explore/project.ts";
import { clientFile, startPostgres } from "./servers.ts";

const schema = "create table account (id int primary key, balance int); insert into account values (1, 100)";
const db = await startPostgres(schema);
const withdraw = ({ load }) => load(clientFile("drivers/knex.js")).withdraw(true);
const balancesOf = (options: object) => endsOf(options, ({ db }) => db.account[0].balance);

describe("a package's slow timer beside the fast timer of a pool", () => {
  /** The slow timer withdraws once more in the given round. */
  function systemOf(round: number) {
    const file = project({ "node_modules/slow/index.js": "exports.every = (run) => setInterval(run, 30_000)" });
    function app({ load }) {
      let rounds = 0;
      load(file).every(() => ++rounds === round && withdraw({ load }));
      return withdraw({ load });
    }
    return { stores: { db }, env: { DATABASE_URL: db.url }, nodes: { app }, maxDepth: 500, delays: 0 };
  }

  it("lets the run end if it does nothing", async () => expect(await balancesOf(systemOf(0))).toEqual(["90"]));
  it("is awaited if it has work", async () => expect(await balancesOf(systemOf(2))).toEqual(["80"]));
});

describe("the default port", () => {
  const system = { env: { DATABASE_URL: `postgres://postgres@localhost/${db.database}` }, nodes: { app: withdraw } };

  it("leads to the only store of its kind", async () =>
    expect(await balancesOf({ ...system, stores: { db } })).toEqual(["90"]));

  it("is refused if there are two", async () => {
    const { message } = await outcomeOf({ ...system, stores: { db, other: await startPostgres(schema) } });
    expect(message).toContain("connects to localhost:5432");
  });
});
