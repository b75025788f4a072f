/** The fault `outage`, and `late` at the expiry of a key, in every kind of search. */
import { pbkdf2 } from "node:crypto";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { afterAll, describe, expect, it } from "vitest";
import { counterexampleOf, endsOf, outcomeOf, sleep } from "../../../unit/explore/outcomes.ts";
import { nodeOf as redisNodeOf, systemOf as redisSystemOf } from "./redis-scripts.ts";
import { outcomesOf, systemOf } from "./scripts.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

const db = await startPostgres(
  "create table item (id int primary key); create table lease as select null as holder, null::timestamptz as at",
);
const cache = await startRedis();
afterAll(() => Promise.all([db.close(), cache.close()]));

const faults = { outage: 1 };
const searches = [{}, { delays: 1 }, { seeds: 300 }, { reduce: false }];
const kindsOf = ({ omissions = [] }) => omissions.map(({ kind }) => kind);
const attempt =
  (lines) =>
  ({ script }) =>
    script(lines).catch(({ code }) => [code]);

async function expectReplayedFailure(system, search) {
  const { replay, steps } = await counterexampleOf({ ...system, ...search });
  expect(replay.format).toBe("lockstep/explore/5");
  expect((await counterexampleOf({ ...system, replay })).steps).toEqual(steps);
  return steps.map(({ event }) => event.status ?? event.kind);
}

describe("outage", () => {
  const leader = attempt(["select pg_try_advisory_lock(1)", 1000]);
  const leaders = systemOf(db, [leader, leader], { atEnd: ({ a, b }) => a[0] !== true || b[0] !== true });

  it.each(searches)("releases a session lock under its holder: %j", async (search) => {
    const events = await expectReplayedFailure({ ...leaders, faults }, search);
    expect(events).toEqual(expect.arrayContaining(["outage", "recovered", "ended"]));
  });

  it("is suggested for a session lock, and for no other lock", { tags: "slow" }, async () => {
    expect((await outcomeOf(leaders)).assumptions[0]).toMatch(/`select pg_try_advisory_lock\(1\)`.*outage: 1/);
    expect(kindsOf(await outcomeOf(systemOf(db, [leader], { faults })))).toEqual([]);
    expect(kindsOf(await outcomeOf(systemOf(db, [["begin", "select pg_advisory_xact_lock(1)"]])))).toEqual([]);
  });

  it("reaches the idle pool of a node that has returned", async () => {
    const pool =
      (event) =>
      async ({ createPool }) =>
        void (await createPool({ idleTimeoutMillis: 0 })
          .on(event, () => {})
          .query("select 1")
          .catch(() => {}));
    const { violation } = await counterexampleOf(systemOf(db, [pool("connect")], { faults }));
    expect(violation.message).toMatch(/administrator command.*listener/);
    expect(await outcomeOf(systemOf(db, [pool("error")], { faults }))).toMatchObject({
      verdict: "holds",
      warnings: [],
    });
  });

  const insert = attempt(["insert into item values (1) returning id"]);

  it("keeps what has committed, whose answer may be lost", async () => {
    const ends = await endsOf(systemOf(db, [insert], { faults }), ({ a, db }) => [db.item.length, ...a]);
    expect(ends).toEqual(['[0,"57P01"]', '[0,"57P03"]', '[0,"ECONNREFUSED"]', "[0,null]", "[1,1]", "[1,null]"]);
  });

  it("rolls back paused and waiting statements, with and without merging", { tags: "slow" }, async () => {
    const merged = await outcomesOf(db, [insert, insert], { faults });
    expect(merged).toEqual(await outcomesOf(db, [insert, insert], { faults, reduce: false }));
    expect(merged.filter(({ a, b }) => `${a}${b}` === "57P0157P01").map(({ db }) => db.item)).toEqual([[]]);
  });

  const retry =
    (ms: number) =>
    async ({ script }) => {
      let refusals = 0;
      for (; (await script([]).catch(({ code }) => code)) === "ECONNREFUSED"; refusals++) if (ms) await sleep(ms);
      return refusals;
    };

  it.each([
    [3, 100, {}],
    [12, 100, { refusals: 12 }],
    [0, 100, { refusals: 0 }],
    [10, 0, {}],
  ])(
    "refuses up to %i attempts that are %i ms apart with %j, and says so",
    { tags: "slow" },
    async (most, ms, options) => {
      const system = systemOf(db, [retry(ms)], { faults, ...options });
      expect(await endsOf(system, ({ a }) => a)).toEqual(Array.from({ length: most + 1 }, (_, at) => `${at}`).sort());
      expect(kindsOf(await outcomeOf(system))).toEqual(["longOutage"]);
    },
  );

  it.each(["crash", "fail", "late", "outage"])(
    "combines with %s, while ioredis reconnects",
    { tags: "slow" },
    async (fault) => {
      const file = clientFile("redis/ioredis.js");
      const a = ({ load }) => load(file).client.incr("count");
      const system = { stores: { cache }, env: { REDIS_URL: cache.url }, nodes: { a }, refusals: 1 };
      const both = fault === "outage" ? { outage: 2 } : { ...faults, [fault]: 1 };
      const counts = await endsOf({ ...system, faults: both }, ({ cache }) => Number(cache.count));
      expect(counts).toEqual(fault === "late" ? ["1", "2"] : ["1", "2", "3"]);
    },
  );

  it("is new work for a node whose other work is delayed, so that a delay of it costs another `late`", {
    tags: "slow",
  }, async () => {
    const { port } = cache;
    /** Connects at `start`. Records the times at which the connection opens and ends, and at which a task completes. */
    const watcher = (start: number) => async () => {
      const times = {};
      const note = (name: string) => () => Object.assign(times, { [name]: performance.now() });
      if (start > 0) await sleep(start);
      const socket = connect(port, "127.0.0.1", note("open")).on("error", () => {});
      socket.on("close", note("end")).resume();
      if (start === 0) socket.on("connect", () => pbkdf2("key", "salt", 1, 1, "sha256", note("task")));
      else await sleep(10);
      return times;
    };
    // `b` shows that the outage comes at 10, when the task of `a` is already delayed. With a refusal, `b` could lose its
    // connection at 10 in the handshake, after an earlier outage.
    const atEnd = ({ a, b }) => `${[a.open, a.task, a.end, b.open, b.end]}` !== "0,20,20,10,10";
    const system = { stores: { cache }, nodes: { a: watcher(0), b: watcher(10) }, atEnd, refusals: 0 };
    expect(await outcomeOf({ ...system, faults: { outage: 1, late: 1 } })).toMatchObject({ verdict: "holds" });
    expect(await outcomeOf({ ...system, faults: { outage: 1, late: 2 } })).toMatchObject({ verdict: "violated" });
  });

  it("warns if there is no server", async () => {
    const { warnings } = await outcomeOf({
      stores: { db: { connect() {} } },
      nodes: { a: ({ db }) => db.connect() },
      faults,
    });
    expect(warnings).toEqual([expect.stringContaining("`faults.outage` had no effect")]);
  });
});

describe("a broken connection", () => {
  /** Retries every error except the one that matches. */
  const retryExcept =
    (unknown: RegExp) =>
    async ({ withClient }) => {
      for (;;) {
        const seen = { place: "handshake", rows: 0 };
        try {
          return await withClient((client) => {
            seen.place = "request";
            client.connection.on("dataRow", () => seen.rows++);
            return client.query("select generate_series(1, 2)").then(() => true);
          });
        } catch ({ message }) {
          if (unknown.test(`${seen.place}, ${seen.rows} rows: ${message}`)) return false;
          await sleep(10);
        }
      }
    };
  const systemWith = (unknown: RegExp, options: object) =>
    systemOf(db, [retryExcept(unknown)], { refusals: 2, atEnd: ({ a }) => a, ...options });

  describe.each([
    ["outage", /shutting down/, "stopping in the handshake"],
    ["outage", /starting up/, "starting in the handshake"],
    ["outage", /handshake.*terminated unexpectedly/, "closed in the handshake"],
    ["fail", /handshake.*terminated unexpectedly/, "closed in the handshake"],
    ["fail", /handshake.*ECONNRESET/, "reset in the handshake"],
    ["fail", /request, 0.*terminated unexpectedly/, "closed"],
    ["fail", /request, 1.*terminated unexpectedly/, "closed within the answer"],
  ])("under `%s`, with %s", (fault, unknown, label) => {
    it.each([{}, { seeds: 30 }])("is found with %j, and replays", async (search) => {
      const system = systemWith(unknown, { faults: { [fault]: 1 } });
      const { replay, steps } = await counterexampleOf({ ...system, ...search });
      expect(replay.format).toBe("lockstep/explore/5");
      expect(replay.steps).toContainEqual(expect.stringMatching(`#\\d ${label}$`));
      expect((await counterexampleOf({ ...system, replay })).steps).toEqual(steps);
    });
  });

  it.each([
    ["broken-handshake", "fail", /handshake.*ECONNRESET/],
    ["split-answer", "fail", /request, 1/],
    ["starting-server", "outage", /starting up/],
  ])("replays the saved failure %s", { tags: "slow" }, async (name, fault, unknown) => {
    const replay = JSON.parse(readFileSync(`test/compat/fixtures/fca27e01/explore-format/${name}.json`, "utf8"));
    const { violation } = await counterexampleOf(systemWith(unknown, { faults: { [fault]: 1 }, replay }));
    expect(violation.kind).toBe("atEnd");
  });

  it.each(["fail", "outage"])(
    "is survived under `%s` by a loop that retries every error",
    { tags: "slow" },
    async (fault) =>
      expect(await outcomeOf(systemWith(/^$/, { faults: { [fault]: 1 } }))).toMatchObject({ verdict: "holds" }),
  );

  it.each([false, true])("is seen by a caller that joins the attempt to connect; it retries: %s", async (retries) => {
    const app = ({ withClient }) => {
      let shared: Promise<boolean> | undefined;
      const attempt = () => withClient(() => true).catch(() => false);
      return {
        async open() {
          if (shared) return (await shared) || retries;
          shared = attempt();
          if (!(await shared)) shared = attempt();
          return shared;
        },
      };
    };
    const open = ({ a }) => a.open().catch(() => true);
    const { nodes, ...system } = systemOf(db, [app], { faults: { fail: 1 }, atEnd: ({ b, c }) => b && c });
    const outcome = await outcomeOf({ ...system, nodes: { ...nodes, b: open, c: open } });
    expect(outcome.verdict).toBe(retries ? "holds" : "violated");
    if (!retries) expect(outcome.counterexample.replay.steps.join()).toMatch(/in the handshake.*slow wait/);
  });

  it("takes no step to connect without these faults", async () => {
    const { replay } = await counterexampleOf(systemWith(/^$/, { atEnd: ({ a }) => !a }));
    expect(replay.steps.join()).not.toContain("connect");
  });

  it.each([
    [["loading"], ["GET a"], faults],
    [[], ["INFO", "GET a"], faults],
    [[], ["GET a"], { fail: 1 }],
  ])("names %j for the Redis commands %j with %j", async (kinds, lines, faults) => {
    const a = (handles) => redisNodeOf(cache, lines)(handles).catch(() => []);
    const outcome = await outcomeOf({ stores: { cache }, nodes: { a }, faults, refusals: 0 });
    expect(kindsOf(outcome).filter((kind) => kind === "loading")).toEqual(kinds);
  });
});

describe("late", () => {
  it.each([
    [{ connectionTimeoutMillis: 1000 }, ["false", "true"]],
    [{}, ["true"]],
  ])("fires the timeout of a driver that connects with %j", async (options, ends) => {
    const a = async ({ createPool }) => {
      const client = await createPool(options)
        .connect()
        .catch(() => undefined);
      client?.release();
      return client !== undefined;
    };
    expect(await endsOf(systemOf(db, [a], { faults: { late: 1 }, delays: 2 }), ({ a }) => a)).toEqual(ends);
  });

  it("fires a socket's timeout while it connects, although the client never clears it", async () => {
    const { port } = cache;
    const a = () =>
      new Promise((resolve) =>
        connect(port, "127.0.0.1", () => resolve("connect")).setTimeout(5000, () => resolve("timeout")),
      );
    const ends = await endsOf({ stores: { cache }, nodes: { a }, faults: { late: 1 } }, ({ a }) => a);
    expect(ends).toEqual(['"connect"', '"timeout"']);
  });

  const lock = ["SET lock 1 NX PX 5000"];
  const locks = redisSystemOf(cache, [lock, lock], { faults: { late: 1 }, atEnd: ({ a, b }) => a[0] !== b[0] });

  it.each(searches)("lets a key expire although no timer runs: %j", async (search) => {
    expect(await expectReplayedFailure(locks, search)).toContain("time");
  });

  it.each([{ faults: {} }, { until: 4999 }])("reaches no expiry with %j", async (options) => {
    expect(await outcomeOf({ ...locks, ...options })).toMatchObject({ verdict: "holds" });
  });

  // The expected values were recorded with a release in which `late` reached only timers.
  it("replays a saved failure that has no step for an expiry", { tags: "slow" }, async () => {
    const scripts = [
      ["SET k 0 PX 50", "INCR k", "INCR k", "INCR k"],
      ["INCR k", 100],
    ];
    const system = redisSystemOf(cache, scripts, { faults: { late: 1 } });
    const replay = {
      format: "lockstep/explore/2",
      steps: [
        "start a",
        "arrive a > cache.send #1",
        "answer a > cache.send #1",
        "arrive a > cache.send #2",
        "answer a > cache.send #2",
        "arrive a > cache.send #3",
        "answer a > cache.send #3",
        "start b",
        "arrive b > cache.send #1",
        "answer b > cache.send #1",
        "advance to the next timer",
        "arrive a > cache.send #4",
        "answer a > cache.send #4",
        "arrive a > cache.close #1",
        "timer b",
        "arrive b > cache.close #1",
      ],
    };
    expect((await counterexampleOf({ ...system, replay, atEnd: ({ a }) => a[3] !== ":1\r\n" })).replay).toEqual(replay);
  });

  it("stops at each expiry before a timer, for one fault", async () => {
    const lines = ["MULTI\r\nSET p 1 PX 10\r\nSET q 1 PX 20\r\nSET r 1 PX 30\r\nEXEC", "EXISTS p q r"];
    const ends = await endsOf(redisSystemOf(cache, [lines, [100]], { faults: { late: 1 } }), ({ a }) =>
      Number(a.at(-1)[1]),
    );
    expect(ends).toEqual(["0", "1", "2", "3"]);
  });
});

describe.each(["pause", "late"])("a rival with %s", (fault) => {
  const claims = (isFree: string, stamp: string) => (name: string) => [
    `update lease set holder = '${name}', at = ${stamp} where at is null or ${isFree} returning 'claimed'`,
    "select holder from lease",
  ];
  const postgresSystem = (claim) => ({
    ...systemOf(db, [claim("a"), claim("b")]),
    atEnd: ({ a }) => String(a) !== "claimed,b",
  });
  const lock = (name: string) => [`SET lock ${name} NX PX 30000`, "GET lock"];
  const systems = {
    "a key's expiry": redisSystemOf(cache, [lock("a"), lock("b")], {
      atEnd: ({ a }) => a[0] !== "+OK\r\n" || !a[1].includes("b"),
    }),
    "a stored end": postgresSystem(claims("at < now()", "now() + interval '30 s'")),
    "a stored beginning": postgresSystem(claims("at < now() - interval '30 s'", "now()")),
  };

  it.each(Object.keys(systems))("takes a lease from its holder after %s", async (name) => {
    const system = { ...systems[name], faults: { [fault]: 1 } };
    const { replay, steps } = await counterexampleOf({ ...system, delays: 1 });
    expect((await counterexampleOf({ ...system, replay })).steps).toEqual(steps);
    expect(await outcomeOf({ ...system, delays: 0, until: 29_000 })).toMatchObject({ verdict: "holds" });
  });
});
