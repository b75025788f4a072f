/** The guesses about timestamps and timers hide no race, whatever the time zone and the size of a count. */
import { describe, expect, it } from "vitest";
import { dateAt } from "../../../src/explore/runtime/index.ts";
import { nextCheckpoint } from "../../../src/explore/system/checkpoints.ts";
import { counterexampleOf, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";
import { inEachZone } from "./zones.ts";

const now = Date.UTC(2030, 0, 1);

/** Requests add to a count in memory, which a timer saves. */
const quotaOf = (initial, isAtomic) => ({
  now,
  stores: { db: new Map([["bytes", initial]]) },
  nodes: {
    app({ db }) {
      let bytes = initial;
      setInterval(() => db.set("bytes", bytes), 5000);
      return {
        async upload() {
          const old = bytes;
          await db.set("file", "x");
          bytes = (isAtomic ? bytes : old) + 500;
        },
      };
    },
  },
  operations: { upload: ({ app }) => app.upload() },
  delays: 0,
});

it.each([
  ["nine digits", 200_000_000],
  ["ten digits", 3_000_000_000],
  ["thirteen digits", 3_000_000_000_000],
  ["the value of a recent time in seconds", now / 1000 - 86_400],
  ["the value of a near time in milliseconds", now + 86_400_000],
])("finds a lost update of a count with %s", async (_, initial) => {
  expect((await counterexampleOf(quotaOf(initial, false))).violation.message).toContain("bytes");
  expect((await outcomeOf(quotaOf(initial, true))).verdict).toBe("holds");
});

it("does not widen the tolerance for a time because a timer writes another key later", async () => {
  const app = ({ db }) => {
    setInterval(() => db.set("report", "done"), 3_600_000);
    return { pay: async () => db.set("paidUntil", ((await db.get("paidUntil")) ?? Date.now()) + 1_800_000) };
  };
  const system = { stores: { db: new Map() }, nodes: { app }, operations: { pay: ({ app }) => app.pay() } };
  expect((await counterexampleOf({ ...system, until: 3_600_000 })).violation.message).toContain("paidUntil");
});

describe("data that an endless timer changes", () => {
  const db = {
    credits: 10,
    beats: 0,
    get() {
      return this.credits;
    },
    set(credits) {
      this.credits = credits;
    },
    add(key, amount) {
      this[key] += amount;
    },
  };
  const racy = async (db) => {
    const old = await db.get();
    await sleep(100);
    await db.set(old - 3);
  };
  const atomic = async (db) => {
    await sleep(100);
    await db.add("credits", -3);
  };
  const systemOf = (spend, key, period) => ({
    stores: { db },
    nodes: {
      app({ db }) {
        setInterval(() => db.add(key, 1), period);
        return { spend: () => spend(db) };
      },
    },
    operations: { spend: ({ app }) => app.spend() },
    delays: 0,
  });

  it("is compared if the timer cannot have fired", { tags: "slow" }, async () => {
    expect((await counterexampleOf(systemOf(racy, "credits", 60_000))).violation.message).toContain("db.credits");
  });

  it.each([
    ["atomic", atomic, "holds"],
    ["racy", racy, "violated"],
  ])("leaves a search of %s code undecided, and the advised `until` decides it", async (_, spend, verdict) => {
    const system = systemOf(spend, "credits", 70);
    const outcome = await outcomeOf(system);
    expect(outcome).toMatchObject({ verdict: "inconclusive", cause: "timerData" });
    const until = Number(/`until: (\d+)`/.exec(outcome.advice)[1]);
    expect((await outcomeOf({ ...system, until })).verdict).toBe(verdict);
  });

  it("does not fail a search if no operation changes it", { tags: "slow" }, async () => {
    expect((await outcomeOf(systemOf(atomic, "beats", 70))).verdict).toBe("holds");
  });
});

inEachZone(() => {
  const withoutZone = (time) => new Date(time).toISOString().slice(0, -1);
  const clocks = {
    UTC: (time) => withoutZone(time),
    "local time": (time) => withoutZone(time - 60_000 * new Date(time).getTimezoneOffset()),
  };

  it.each(Object.entries(clocks))("a lease ends whose text has no zone and means %s", async (_, textOf) => {
    const lease = {
      end: "",
      payouts: 0,
      isDone: false,
      claim(start, end) {
        return !this.isDone && this.end < start && Boolean(Object.assign(this, { end }));
      },
      pay(isFenced) {
        if (!isFenced || !this.isDone) this.payouts++;
        this.isDone = true;
      },
    };
    const systemOf = (isFenced) => {
      const worker = async ({ lease }) =>
        (await lease.claim(textOf(Date.now()), textOf(Date.now() + 30_000))) && lease.pay(isFenced);
      const always = ({ lease }) => lease.payouts <= 1;
      return { stores: { lease }, nodes: { a: worker, b: worker }, faults: { late: 1 }, always };
    };
    await counterexampleOf(systemOf(false));
    expect(await outcomeOf(systemOf(true))).toMatchObject({ verdict: "holds", warnings: [] });
  });

  it("samples an idle timer at the full hours of both UTC and local time", () => {
    const samples = [0];
    for (const at of [0, 1, 2, 3]) samples.push(nextCheckpoint(samples[at], 1_000_000, false));
    const dates = samples.slice(1).map((time) => new Date(dateAt(time)));
    expect(dates.map((date) => date.getMinutes())).toContain(0);
    expect(dates.map((date) => date.getUTCMinutes())).toContain(0);
  });
});
