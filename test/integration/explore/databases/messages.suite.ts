/** In `operations`, published messages and committed notifications are part of the outcome, without any subscriber. */
import { expect, it } from "vitest";
import type { Sample } from "../../../sample.ts";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

const setup = `
  create table orders (id int primary key, status text);
  create table events (id serial primary key);
  insert into orders values (1, 'open');
  create function announce() returns trigger language plpgsql as $$ begin notify "Größe", 'é'; return null; end $$;
  create trigger announce after update on orders for each row execute function announce()`;
const file = clientFile("operations/messages.js");

type Steps = readonly string[] | readonly (readonly string[])[];
let servers: { db: { url: string }; bus: { url: string } } | undefined;

/** If `isGuarded`, the serial runs send once, and two overlapping copies twice. Otherwise all runs send twice. */
async function outcomeFor(steps: Steps, isGuarded: boolean, options = {}) {
  servers ??= { db: await startPostgres(setup), bus: await startRedis() };
  const server = typeof steps[0] === "string" ? servers.db : servers.bus;
  const close = async ({ flags, load }) => {
    if (isGuarded && (await flags.get("closed"))) return;
    await flags.set("closed", true);
    await load(file).send(steps);
  };
  const env = { DATABASE_URL: server.url, REDIS_URL: server.url };
  return outcomeOf({ stores: { server, flags: new Map() }, env, operations: { close }, ...options });
}

const script = "redis.call(ARGV[1] .. 'lish', 'closed', 'a \"b\"\\n')";

/** The steps, and the message that they send. The first two of each list are in the standard sample. */
const sent: readonly (readonly [Steps, string, string])[] = [
  [["update orders set status = 'closed'"], "NOTIFY Größe", '"é"'],
  [[["multi"], ["eval", script, "0", "pub"], ["exec"]], "PUBLISH closed", '"a \\"b\\"\\n"'],
  [["notify closed"], "NOTIFY closed", '""'],
  [["select pg_notify('clo' || 'sed', '{\"id\": 1}')"], "NOTIFY closed", "{ id: 1 }"],
  [["begin", "notify Late, '1'", "notify late, '1'", "commit"], "NOTIFY late", '"1"'],
  [["do $$ begin execute format('notify %I', 'a b'); end $$"], "NOTIFY a b", '""'],
  [["begin", "notify a", "savepoint s", "notify b", "rollback to s", "commit"], "NOTIFY a", '""'],
  [[["publish", "closed", "é"]], "PUBLISH closed", '"é"'],
  [[["spublish", "closed", "1"]], "SPUBLISH closed", '"1"'],
  [[["multi"], ["publish", "closed", "1"], ["exec"]], "PUBLISH closed", '"1"'],
];

const unsent: readonly Steps[] = [
  ["begin", "select pg_notify('closed', '1')", "notify closed", "rollback"],
  [["multi"], ["publish", "closed", "1"], ["discard"]],
  ["select pg_notify('closed', '1'); select 1 / 0"],
  ["begin", "notify closed"],
];

const generated: readonly Steps[] = [
  [
    `with added as (insert into events default values returning id)
      select pg_notify('added', json_build_object('id', id, 'at', now(), 'token', gen_random_uuid())::text) from added`,
  ],
  [["publish", "reply:$uuid", '{"at":$now,"id":"$uuid"}']],
];

export function messageTests(sample: Sample): void {
  const share = <Case>(all: readonly Case[]) => (sample.isExtended ? all.slice(2) : all.slice(0, 2));

  it.each(share(sent))("finds that %j sends twice", async (steps, effect, actual) => {
    const { operations } = await outcomeFor(steps, true);
    expect(operations.cases[0].race.differences).toMatchObject([{ effect, actual }]);
  });

  it.each(share(unsent).map((steps) => [steps]))("finds that %j sends nothing", async (steps) => {
    expect((await outcomeFor(steps, true)).verdict).toBe("holds");
  });

  if (!sample.isExtended) return;

  it.each(generated.map((steps) => [steps]))("overlooks the generated parts of %j", async (steps) => {
    expect((await outcomeFor(steps, false)).verdict).toBe("holds");
  });

  it("accepts the line that it prints", async () => {
    expect((await outcomeFor(["notify closed"], true, { ignore: ["server.NOTIFY:closed"] })).verdict).toBe("holds");
  });

  it("names the signal of a job queue, and does not count it", async () => {
    const { verdict, omissions } = await outcomeFor(["select pg_notify('jobs:insert', random()::text)"], true);
    expect([verdict, omissions[0].subject]).toEqual(["holds", "NOTIFY jobs:insert"]);
  });
}
