/** The verdict names an upsert exactly where a second unique index could raise 23505. */
import { afterAll, expect, it } from "vitest";
import { explore } from "../../../../src/index.ts";
import { systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const db = await startPostgres(`
  create table plain (id int primary key, email text);
  create table "Users" (id int primary key, email text unique);
  create table counted (id serial primary key, email text unique);
  create table lowered (id int primary key, email text);
  create unique index on lowered (lower(email)) where email <> ''`);
afterAll(() => db.close());

async function isNamed(...statements: string[]): Promise<boolean> {
  const scripts = statements.map((sql) => [sql]);
  const { omissions = [] } = await explore(systemOf(db, scripts));
  return omissions.some(({ kind }) => kind === "secondIndex");
}

it.each([
  [true, `insert into "Users" values (1, 'a') on conflict (id) do nothing`],
  [true, `insert into public."Users" as u (id, email) select 1, 'a' on conflict (email) do update set id = u.id`],
  [true, `insert into "Users" values (1, 'a') on conflict on constraint "Users_pkey" do nothing`],
  [true, "insert into lowered values (1, 'a') on conflict (id) do nothing"],
  [true, "insert into counted values (1, 'a') on conflict (email) do nothing"],
  [false, `insert into "Users" values (1, 'a') on conflict do nothing`],
  [false, "insert into plain values (1, 'a') on conflict (id) do nothing"],
  [false, "insert into counted (email) values ('a') on conflict (email) do nothing"],
  [false, "insert into counted (email, id) values (concat('a', 'b'), default) on conflict (email) do nothing"],
])("is %s for two sessions that run %s", async (expected, sql) => expect(await isNamed(sql, sql)).toBe(expected));

it("is not named without another writer of its table", async () => {
  const upsert = `insert into "Users" values (1, 'a') on conflict (id) do nothing`;
  expect(await isNamed(upsert, "insert into plain values (1)")).toBe(false);
});
