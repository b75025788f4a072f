/** A lease in PostgreSQL runs out in every time zone of the client, whichever side has written its end. */
import { expect, it } from "vitest";
import { slowIf } from "../../../tiers.ts";
import { counterexampleOf, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { inEachZone } from "../zones.ts";
import { systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const db = await startPostgres(`
  create table jobs (done bool, plain timestamp, zoned timestamptz);
  insert into jobs values (false);
  create table payouts (job int)`);

const claims = {
  server: (column) => [
    `update jobs set ${column} = now() + interval '30 s' where not done and (${column} is null or ${column} < now())`,
  ],
  client: (column) => [
    `update jobs set ${column} = $2 where not done and (${column} is null or ${column} < $1)`,
    [new Date(), new Date(Date.now() + 30_000)],
  ],
};

function leaseSystemOf(writer, column, isFenced) {
  const worker = ({ withClient }) =>
    withClient(async (client) => {
      if ((await client.query(...claims[writer](column))).rowCount)
        await client.query(`with finished as (update jobs set done = true where not (done and ${isFenced}) returning 1)
          insert into payouts select * from finished`);
    });
  return systemOf(db, [worker, worker], { faults: { late: 1 }, always: ({ db }) => db.payouts.length <= 1 });
}

inEachZone(() => {
  for (const [writer, column] of [
    ["server", "plain"],
    ["client", "plain"],
    ["client", "zoned"],
  ])
    it(`the ${writer} writes the column ${column}`, slowIf(writer === "client"), async () => {
      await counterexampleOf(leaseSystemOf(writer, column, false));
      expect(await outcomeOf(leaseSystemOf(writer, column, true))).toMatchObject({ verdict: "holds", warnings: [] });
    });
});
