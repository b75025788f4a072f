/** `operations` finds the races of an ordinary service, and raises no alarm for its fixes and its generated values. */
import { expect, it } from "vitest";
import type { Sample } from "../../../sample.ts";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

const setup = `
  create table members (id uuid primary key default gen_random_uuid(), email text unique, code text, joined timestamptz default now());
  create table rooms (id int primary key, free int, rate int);
  create table bookings (id int generated always as identity primary key, guest text);
  create table nights (id serial primary key, booking int references bookings, guest text);
  create table notes (id int primary key, text text, version int);
  create table bills (id int primary key, paid bool);
  create table reviews (id serial primary key, author text);
  create table replies (review int references reviews, author text);
  create table events (text text, at timestamptz);
  insert into members (email) values ('cy');
  insert into rooms values (1, 5, 80);
  insert into notes values (1, '', 1);
  insert into bills values (1, false)`;
const http = {
  charges: new Set(),
  fetch(_, { body }) {
    this.charges.add(body);
    return { status: 200 };
  },
};
const file = clientFile("operations/store.js");

let servers: { db: { url: string }; cache: { url: string } } | undefined;

async function caseOf(names: readonly string[], FIXED?: string) {
  servers ??= { db: await startPostgres(setup), cache: await startRedis() };
  const { db, cache } = servers;
  const operations = Object.fromEntries(names.map((name) => [name, ({ load }, who) => load(file)[name](who)]));
  const env = { DATABASE_URL: db.url, REDIS_URL: cache.url, FIXED };
  const options = { stores: { db, cache, http }, env, operations, idempotent: names, case: names };
  return (await outcomeOf(options)).operations.cases[0];
}
const ignoredBy = ({ ignored }) => ignored.map(({ path, reason }) => `${path} ${reason}`);

const races = [
  [["register", "register"], /^register2?$/, ["db.members.id random"]],
  [["reserve", "reserve"], /^db.rooms\[id 1\].free$/, ["db.bookings.id id", "db.nights.booking id"]],
  [["amend", "amend"], /^db.notes\[id 1\].text$/, ["amend conflict"]],
  [["settle", "settle"], /^http.charges$/, []],
  [["rate", "setRate"], /^cache.rate$/, []],
] as const;

const correct = [
  [
    ["review", "review"],
    ["db.events.text id", "cache.review:* id"],
  ],
  [
    ["logIn", "register"],
    ["cache.session:* random", "db.members.code random"],
  ],
  [["warm", "refresh"], ["cache.page absent"]],
] as const;

export function operationTests(sample: Sample): void {
  const share = <Case>(all: readonly Case[]) => (sample.isExtended ? all.slice(1) : all.slice(0, 1));

  it.each(share(races))("finds the race of %j, and accepts its fix", async (names, path, ignored) => {
    expect((await caseOf(names)).race.differences[0].path).toMatch(path);
    const fixed = await caseOf(names, "1");
    expect(fixed.outcome.verdict).toBe("holds");
    expect(ignoredBy(fixed)).toEqual(expect.arrayContaining(ignored));
  });

  it.each(share(correct))("accepts %j, and lists what it has ignored", async (names, ignored) => {
    const found = await caseOf(names);
    expect(found.race?.differences ?? found.outcome.verdict).toBe("holds");
    expect(ignoredBy(found)).toEqual(expect.arrayContaining(ignored));
  });

  if (!sample.isExtended) {
    it("starts a service that stores and compares times only for the runs that a verdict needs", async () => {
      const db = await startPostgres(setup);
      const { operations } = await outcomeOf({
        stores: { db },
        env: { DATABASE_URL: db.url },
        nodes: { app: ({ load }) => ({ stamp: load(file).stamp }) },
        operations: { a: ({ app }) => app.stamp("a"), b: ({ app }) => app.stamp("b") },
        delays: 0,
      });
      const { verdict, statistics } = operations.cases.at(-1).outcome;
      // Two starts find that the clock is shown and that `setup` has stored it, two are serial runs, and one tests for
      // nondeterminism. Each schedule runs twice, the second time with requests that take time.
      expect([verdict, statistics.schedules, statistics.starts]).toEqual(["holds", 3, 2 + 2 + 1 + 2 * 3]);
    });
    return;
  }

  it.each([
    ["announce", "db.reviews"],
    ["stream", "cache.authors"],
  ])("finds that the last event of %s contradicts the data, and accepts its fix", async (name, path) => {
    expect((await caseOf([name, name])).race.differences).toMatchObject([{ path, contradicts: expect.any(String) }]);
    expect((await caseOf([name, name], "1")).outcome.verdict).toBe("holds");
  });

  it("does not take a key that is incremented for a cache entry", async () => {
    expect((await caseOf(["vote", "tally"])).outcome.verdict).toBe("violated");
  });

  it("compares the expiry of a key", async () => {
    expect((await caseOf(["save", "extend"])).race.differences).toMatchObject([{ path: 'cache.draft["(expiry)"]' }]);
  });

  it("compares a reference by the row that it refers to", async () => {
    expect((await caseOf(["reply", "reply"])).race.differences.map(({ path }) => path)).toContain("db.replies");
  });

  it("finds that a retry after a crash charges twice, unless the charge has a key", async () => {
    const { race, outcome } = await caseOf(["settle"]);
    expect(race.differences).toMatchObject([{ path: "http.charges", isItem: true }]);
    expect(outcome.counterexample.steps.map(({ event }) => event.kind)).toContain("crash");
    expect((await caseOf(["settle"], "1")).outcome.verdict).toBe("holds");
  });
}
