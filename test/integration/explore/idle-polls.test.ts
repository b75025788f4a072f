/** Idle polls. `polling.suite.ts` compares folded with unfolded searches. */
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { slowIf } from "../../tiers.ts";
import { counterexampleOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";
import { bank, queueOf, workerOf } from "./workers.mjs";

const hour = 3_600_000;
const folding = expect.stringContaining("a series of idle polls");
const skipping = expect.stringContaining("polled only about once a minute");

const system = (handler: string, lease: number) => ({
  stores: { queue: queueOf({ lease }), bank },
  nodes: { worker: workerOf({ handler }) },
  faults: { crash: 1 },
  until: lease + 5000,
  always: ({ bank }) => bank.charges <= 1,
  atUntil: ({ queue }) => queue.isDone,
});

describe("recovery after four hours", { tags: "slow" }, () => {
  it("fails at its exact time, in a short trace that can be replayed", async () => {
    const options = system("checksFirst", 4 * hour + 17_000);
    const { result: outcome, message, replay } = await explore(options).catch((error) => error);
    const { steps, violation } = outcome.counterexample;
    expect([violation.kind, steps.at(-1).time]).toEqual(["always", 4 * hour + 17_000]);
    expect(message.match(/^ {2}\d+ /gm).length).toBeLessThan(30);
    expect(message).toMatch(/[\d,]+ idle steps/);
    expect(replay.steps).toContainEqual(expect.stringMatching(/^skip timer/));
    expect((await counterexampleOf({ ...options, replay })).steps).toEqual(steps);
  });

  it("passes within the default limits, and names its assumptions", async () => {
    const { assumptions } = await explore({ ...system("idempotent", 4 * hour), delays: 0, reduce: true });
    expect(assumptions).toEqual(expect.arrayContaining([folding, skipping]));
  });

  it("fits into a random run", async () => {
    const { statistics } = await explore({ ...system("idempotent", 4 * hour), faults: {}, seeds: [1] });
    expect(statistics.cut).toBe(1);
  });
});

describe("folding", { tags: "slow" }, () => {
  it("makes the number of schedules independent of the number of polls", async () => {
    const schedules = async (lease: number, reduce: boolean) =>
      (await explore({ ...system("idempotent", lease), delays: 1, reduce })).statistics.schedules;
    expect(await schedules(80_000, true)).toBe(await schedules(20_000, true));
    expect(await schedules(20_000, false)).toBeGreaterThan(await schedules(20_000, true));
  });

  it("is not assumed by a small search, which finds a bug in one particular poll", async () => {
    async function worker({ log, queue }) {
      if ((await log.add("start")) > 1 && Date.now() % 60_000 === 15_000) await log.add("bug");
      for (;;) await queue.has("job").then(() => sleep(1000));
    }
    const options = { stores: { log: new Log(), queue: new Set() }, nodes: { worker }, faults: { crash: 1 } };
    const bounded = { ...options, until: 30_000, delays: 0 };
    expect((await explore(bounded)).assumptions).toEqual([]);
    const always = ({ log }) => !log.entries.includes("bug");
    await counterexampleOf({ ...bounded, always });
    expect((await explore({ ...bounded, always, reduce: true })).assumptions).toEqual([folding]);
  });

  it("does not apply to a timer that changes data", async () => {
    async function worker({ log, counter }) {
      await log.add(await counter.get("n"));
      for (let n = 1; ; n++) await counter.set("n", n).then(() => sleep(1000));
    }
    const stores = { log: new Log(), counter: new Map([["n", 0]]) };
    const always = ({ log }) => !log.entries.includes(20);
    await counterexampleOf({
      stores,
      nodes: { worker },
      faults: { crash: 1 },
      until: 30_000,
      delays: 0,
      reduce: true,
      always,
    });
  });
});

describe("a renewed lease is free when a rival asks once", () => {
  const system = (time: number, renewal: number) => ({
    stores: { queue: queueOf({ lease: 5000 }) },
    nodes: {
      async holder({ queue }) {
        const token = await queue.claim().catch(() => 1);
        setInterval(() => queue.renew(token).catch(() => {}), renewal);
      },
      async rival({ queue }) {
        // This round ends the idle stretch too, but a pause that is chosen for it ends too early.
        await sleep(time - 4000).then(() => queue.renew(0).catch(() => {}));
        await sleep(4000).then(() => queue.claim().catch(() => 0));
      },
    },
    until: time + 30_000,
    delays: 0,
    reduce: true,
    always: ({ queue }) => queue.token < 2,
  });

  for (const time of [60_500, 700_500])
    it(`after a pause shortly before ${time} ms`, slowIf(time > 100_000), async () => {
      const { steps } = await counterexampleOf({ ...system(time, 1000), faults: { pause: 1 }, maxPause: 10_000 });
      expect(steps.find(({ event }) => event.kind === "pause").time).toBeGreaterThanOrEqual(time - 10_000);
    });

  it("after the last renewal has failed", async () => {
    const { steps } = await counterexampleOf({ ...system(62_500, 4000), faults: { fail: 1 } });
    expect(steps.find(({ event }) => event.kind === "fail").time).toBe(60_000);
  });
});

it("delays two heartbeats when they first meet", async () => {
  const beat =
    (ms: number) =>
    async ({ db }, name: string) => {
      for (await sleep(ms / 2); ; await sleep(ms))
        await db.set("beats", { ...(await db.get("beats")), [name]: Date.now() });
    };
  const always = ({ db }) => Object.values(db.get("beats")).every((time) => Date.now() - Number(time) <= 11_000);
  const options = { stores: { db: new Map([["beats", {}]]) }, nodes: { a: beat(7000), b: beat(11_000) }, always };
  const { steps } = await counterexampleOf({ ...options, until: 60_000, delays: 1, reduce: true });
  expect(steps.at(-1).time).toBeGreaterThan(38_500);
});

it("shows a timer in a folded trace that changes only its node's memory", async () => {
  async function worker({ queue, log }) {
    let isSent = false;
    setTimeout(() => {
      isSent = false;
    }, 20_500);
    for (; ; await sleep(1000)) if (!(await queue.has("stop")) && !isSent) isSent = (await log.add("mail")) > 0;
  }
  const always = ({ log }) => log.entries.length <= 1;
  const options = { stores: { queue: new Set(), log: new Log() }, nodes: { worker }, until: 30_000, always };
  await expect(explore(options)).rejects.toThrow(/idle steps[\s\S]*20,500 ms timer fires/);
});

describe("a skip", { tags: "slow" }, () => {
  const options = { until: hour / 2, delays: 0, reduce: true };

  it("does not make code late that counts its polls", async () => {
    async function worker({ log, queue }) {
      for (let polls = 0; polls < 1500; polls++) await queue.has("job").then(() => sleep(1000));
      await log.add("gave up");
    }
    const stores = { log: new Log(), queue: new Set() };
    const atUntil = ({ log }) => log.entries.length === 1;
    expect(await outcomeOf({ ...options, stores, nodes: { worker }, atUntil })).toMatchObject({ verdict: "holds" });
  });

  it("does not let a heartbeat grow stale", async () => {
    const worker = ({ db }) => void setInterval(() => db.set("beat", Date.now()), 1000);
    const always = ({ db }) => !db.has("beat") || Date.now() - db.get("beat") <= 1000;
    const outcome = await explore({ ...options, stores: { db: new Map() }, nodes: { worker }, always });
    expect(outcome.assumptions).not.toContainEqual(skipping);
  });

  it("ends before another timer", async () => {
    const poller = async ({ queue, log }) => {
      while (!(await queue.has("job"))) await sleep(1000);
      await log.add(performance.now());
    };
    const producer = ({ queue }) => sleep(1_000_500).then(() => void queue.add("job"));
    const stores = { log: new Log(), queue: new Set() };
    const atUntil = ({ log }) => expect(log.entries).toEqual([1_001_000]);
    const outcome = await explore({ ...options, stores, nodes: { poller, producer }, atUntil });
    expect(outcome.assumptions).toContainEqual(skipping);
  });
});
