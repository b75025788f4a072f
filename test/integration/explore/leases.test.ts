/** A rival arrives after a lease has run out, however the lease is stored and however the rival gets there. */
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { describe, expect, it } from "vitest";
import { counterexampleOf, endsOf, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";

const start = Date.UTC(2030, 0, 1);

/** Each `claim` returns whether the caller has got the lease. */
const leases = {
  "its end": {
    end: 0,
    claim() {
      return this.end < Date.now() && Boolean(Object.assign(this, { end: Date.now() + 30_000 }));
    },
  },
  "its end, five hours ahead": {
    end: 0,
    claim() {
      return this.end < Date.now() && Boolean(Object.assign(this, { end: Date.now() + 5 * 3_600_000 }));
    },
  },
  "its end in seconds": {
    end: 0,
    claim() {
      const seconds = Math.floor(Date.now() / 1000);
      return this.end < seconds && Boolean(Object.assign(this, { end: seconds + 30 }));
    },
  },
  "its end in JSON": {
    text: '{"end":"1999-01-01T00:00:00Z"}',
    claim() {
      const text = JSON.stringify({ end: new Date(Date.now() + 30_000) });
      return new Date(JSON.parse(this.text).end) < new Date() && Boolean(Object.assign(this, { text }));
    },
  },
  "its beginning": {
    takenAt: new Date(0),
    claim() {
      return Date.now() - this.takenAt > 30_000 && Boolean(Object.assign(this, { takenAt: new Date() }));
    },
  },
};

const mailer = {
  sent: 0,
  isDone: false,
  wasSent() {
    return this.isDone;
  },
  send(isFenced) {
    if (!isFenced || this.sent === 0) this.sent++;
  },
  finish() {
    this.isDone = true;
  },
};

const workOf =
  (isFenced) =>
  async ({ lease, mailer }, wait = undefined) => {
    if (!(await lease.claim())) return;
    if (typeof wait === "number") await sleep(wait);
    if (await mailer.wasSent()) return;
    await mailer.send(isFenced);
    await mailer.finish();
  };

const rivals = {
  "a start": (work) => ({ a: work, b: work }),
  "a start with a wait": (work) => ({ a: work, b: (handles) => sleep(100).then(() => work(handles)) }),
  "a start, if the holder waits": (work) => ({
    a: (handles) => work(handles, 100),
    b: (handles) => work(handles, 100),
  }),
  "a timer": (work) => {
    const job = (handles) => void setTimeout(() => work(handles), 1000);
    return { a: job, b: job };
  },
  "a request with a timeout": (work) => {
    const service = (handles) => ({ work: () => work(handles) });
    const client = ({ a, b }) => Promise.race([Promise.all([a.work(), b.work()]), sleep(5000)]);
    return { a: service, b: service, client };
  },
  "a later request of a client": (work) => ({
    a: work,
    b: (handles) => ({ ping() {}, work: () => work(handles) }),
    client: ({ b }) => b.ping().then(() => b.work()),
  }),
  "an HTTP request": (work) => ({
    a: work,
    b: (handles) => void createServer((_, response) => work(handles).then(() => response.end())).listen(80),
    client: async () => (await fetch("http://b/")).status,
  }),
};

const systemOf = (lease, rival, fault, isFenced = false) => ({
  stores: { lease: leases[lease], mailer },
  nodes: rivals[rival](workOf(isFenced)),
  faults: { [fault]: 1 },
  ...(fault === "pause" && lease.includes("five hours") && { maxPause: 6 * 3_600_000 }),
  always: ({ mailer }) => mailer.sent <= 1,
});

describe.each(["pause", "late"])("with %s", (fault) => {
  const cases = [
    ...Object.keys(leases).map((lease) => [lease, "a start"]),
    ...Object.keys(rivals)
      .slice(1)
      .map((rival) => ["its beginning", rival]),
  ];

  it.each(cases)("a lease that stores %s runs out before %s", async (lease, rival) => {
    const system = systemOf(lease, rival, fault);
    const { replay, steps } = await counterexampleOf(system);
    expect(replay.format).toBe("lockstep/explore/5");
    expect((await counterexampleOf({ ...system, replay })).steps).toEqual(steps);
    expect((await outcomeOf({ ...systemOf(lease, rival, fault, true), delays: 1 })).verdict).toBe("holds");
  });

  it.each([{ delays: 1 }, { seeds: 200 }, { until: 40_000 }])("is found with %o", async (search) => {
    await counterexampleOf({ ...systemOf("its beginning", "a start, if the holder waits", fault), ...search });
  });

  it("replays a saved failure", async () => {
    const replay = JSON.parse(readFileSync(`test/compat/fixtures/fca27e01/explore-format/lease-${fault}.json`, "utf8"));
    expect(replay.steps.join()).toContain(fault === "pause" ? "defer " : "outlast ");
    expect((await counterexampleOf({ ...systemOf("its end", "a timer", fault), replay })).replay).toEqual(replay);
  });

  it("is a race between operations", { tags: "slow" }, async () => {
    const { stores, faults } = systemOf("its end", "a start", fault);
    const system = { stores, faults, ignore: ["lease"] };
    expect((await outcomeOf({ ...system, operations: { send: workOf(false) } })).verdict).toBe("violated");
    expect((await outcomeOf({ ...system, operations: { send: workOf(true) } })).verdict).toBe("holds");
  });

  it("does not run out before `until`", async () => {
    expect((await outcomeOf({ ...systemOf("its end", "a start", fault), until: 29_000 })).verdict).toBe("holds");
  });
});

it("lets a rival arrive in a pause after a lease that only a timer ends", async () => {
  function lease() {
    const holders = new Set();
    const expire = () => holders.clear();
    return { claim: () => holders.size === 0 && Boolean(holders.add(setTimeout(expire, 30_000))) };
  }
  const { nodes, ...system } = systemOf("its end", "a start", "pause");
  await counterexampleOf({ ...system, stores: { mailer }, nodes: { lease, ...nodes } });
});

it("does not let a request to a running node time out in another node's pause", async () => {
  const client = ({ server }) => Promise.race([server.ping(), sleep(50).then(() => "timeout")]);
  const nodes = { server: () => ({ ping: () => "pong" }), client, other: ({ log }) => log.add(1).then(() => {}) };
  const system = { stores: { log: new Set() }, nodes, faults: { pause: 1 } };
  const { steps } = await counterexampleOf({ ...system, atEnd: ({ client }) => client === "pong" });
  expect(steps.find(({ event }) => event.kind === "pause").actor).not.toBe("other");
});

it("names the limit of a start that waits for a pause", async () => {
  const ticks =
    (count) =>
    async ({ log }) => {
      for (let tick = 0; tick < count; tick++) await sleep(10).then(() => log.add(tick));
    };
  const assumptionsOf = async (count) => {
    const nodes = { a: ticks(count), b: ({ log }) => log.has(0) };
    return (await outcomeOf({ stores: { log: new Set() }, nodes, faults: { pause: 1 }, delays: 0 })).assumptions;
  };
  expect(await assumptionsOf(5)).toEqual([]);
  expect(await assumptionsOf(6)).toEqual([expect.stringContaining("waits for at most 5 timers")]);
});

describe("a slow call", () => {
  const timesOf = (db, write) => {
    const a = async ({ db }) => {
      if (write !== undefined) await db.set("time", Date.now() + write);
      return db.has("time").then(() => performance.now());
    };
    const system = { stores: { db }, nodes: { a }, faults: { late: 1 } };
    return endsOf(system, ({ a }) => a).then((times) => times.map(Number).sort((one, other) => one - other));
  };

  it("stops just after a stored time, and as long as a pause after it", async () => {
    expect(await timesOf(new Map(), 500)).toEqual([0, 501, 3_600_501]);
    expect(await timesOf(new Map([["time", start + 500]]), undefined)).toEqual([0, 501, 3_600_501]);
  });

  it("does not outlast a session", async () => {
    expect(await timesOf(new Map(), 7 * 86_400_000)).toEqual([0]);
    expect(await timesOf(new Map([["session", start + 3_600_000]]), 500)).toEqual([0, 501, 3_599_999]);
  });

  it("ignores the times at which the initial data was created", async () => {
    expect(await timesOf(new Map([["time", start]]), undefined)).toEqual([0]);
  });

  it("names its limit, if the run has stored a time", async () => {
    const kindsOf = async (system) => (await outcomeOf(system)).omissions?.map(({ kind }) => kind) ?? [];
    expect(await kindsOf(systemOf("its end", "a start", "late", true))).toContain("longLease");
    expect(await kindsOf(systemOf("its end", "a start", "pause", true))).not.toContain("longLease");
  });
});
