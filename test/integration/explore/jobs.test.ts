/** `atUntil`, the fault `pause`, and where faults are placed. */
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";
import { bank, queueOf, workerOf } from "./workers.mjs";

const chargesOnce = ({ bank }) => bank.charges === 1;
const kindsOf = ({ steps }) => steps.map(({ event }) => event.kind);

describe("atUntil", () => {
  const system = (handler: string, lease = 3000) => ({
    stores: { queue: queueOf({ lease }), bank },
    nodes: { worker: workerOf({ handler }) },
    faults: { crash: 1 },
    until: 5000,
  });

  it("passes a worker that never stops, and fails one that loses its job", { tags: "slow" }, async () => {
    const { checked, statistics } = await explore({ ...system("idempotent"), atUntil: chargesOnce });
    expect(checked).toContain("atUntil");
    expect(statistics.ends).toBe(0);
    const lost = { ...system("marksFirst"), atUntil: chargesOnce };
    const { violation, replay, steps } = await counterexampleOf(lost);
    expect(violation.kind).toBe("atUntil");
    expect((await counterexampleOf({ ...lost, replay })).steps).toEqual(steps);
  });

  it("sees the time `until` in a run that has ended earlier", async () => {
    const times = new Set();
    const atUntil = ({ log }) => void times.add(`${log.entries} ${Date.now() - Date.UTC(2030, 0, 1)}`);
    await explore({ stores: { log: new Log() }, nodes: { a: ({ log }) => log.add("a") }, until: 700, atUntil });
    expect([...times]).toEqual(["a 700"]);
  });

  it("points to `faultsUntil` if a fault leaves no time, and passes with it", async () => {
    async function node({ db }) {
      await db.set("ready", false).then(() => sleep(1000));
      for (let beats = 0; ; beats++) await db.set("ready", beats + 1).then(() => sleep(1000));
    }
    const options = { stores: { db: new Map() }, nodes: { node }, faults: { crash: 1 }, until: 4000 };
    const atUntil = ({ db }) => db.get("ready") > 0;
    expect((await outcomeOf({ ...options, atUntil })).warnings).toEqual([expect.stringContaining("`faultsUntil`")]);
    expect((await explore({ ...options, atUntil, faultsUntil: 3000 })).bounds.faultsUntil).toBe(3000);
  });

  it("needs `until`", () =>
    expect(explore({ nodes: { a() {} }, atUntil: () => true })).rejects.toThrow("`atUntil` needs `until`"));

  it.each([{}, { delays: 0 }, { seeds: 5 }])(
    "is the advice if `atEnd` is false in a cut run, with %o",
    async (mode) => {
      async function worker({ queue }) {
        while (!(await queue.get("done"))) {
          if (await queue.has("claimed")) await sleep(1000);
          else await queue.set("claimed", true).then(() => queue.set("done", true));
        }
      }
      const options = { stores: { queue: new Map() }, nodes: { worker }, faults: { crash: 1 }, until: 3000, ...mode };
      expect(await outcomeOf({ ...options, atEnd: ({ queue }) => queue.has("done") })).toMatchObject({
        verdict: "inconclusive",
        cause: "unfinishedRun",
        advice: expect.stringContaining("`atUntil`"),
      });
      expect(await outcomeOf({ ...options, atEnd: ({ queue }) => queue.has("claimed") })).toMatchObject({
        verdict: "holds",
      });
    },
  );
});

describe("pause", () => {
  const system = (handler: string, faults: object) => {
    const worker = workerOf({ handler, heartbeat: 1000 });
    return {
      stores: { queue: queueOf({ lease: 1500 }), bank },
      nodes: { a: worker, b: worker },
      faults,
      until: 4000,
      always: ({ bank }) => bank.charges <= 1,
    };
  };

  it.each([{}, { delays: 0 }, { seeds: 30 }])(
    "lets two workers run one job, with %o",
    { tags: "slow" },
    async (mode) => {
      const options = { ...system("checksFirst", { pause: 1 }), ...mode };
      const failure = await counterexampleOf(options);
      expect(kindsOf(failure)).toContain("pause");
      expect((await counterexampleOf({ ...options, replay: failure.replay })).steps).toEqual(failure.steps);
    },
  );

  it("is survived with a fencing token, or if it is shorter than the lease", { tags: "slow" }, async () => {
    expect((await explore({ ...system("fenced", { pause: 1 }), delays: 1 })).bounds.maxPause).toBe(4000);
    await explore({ ...system("checksFirst", { pause: 1 }), delays: 1, maxPause: 1400 });
  });

  it("can fall between a reading of the clock and the call that it guards", async () => {
    const a = async ({ log }) => void (performance.now() < 100 && (await log.add("a")));
    const b = ({ log }) => sleep(200).then(() => void log.add("b"));
    const options = { stores: { log: new Log() }, nodes: { a, b } };
    const orders = (faults: object) => endsOf({ ...options, faults }, ({ log }) => log.entries.join(""));
    expect(await orders({})).toEqual(['"ab"']);
    expect(await orders({ pause: 1 })).toEqual(['"ab"', '"ba"']);
    const atEnd = ({ log }) => log.entries[0] === "a";
    const { steps } = await counterexampleOf({ ...options, faults: { pause: 1 }, atEnd });
    expect(steps).toContainEqual(expect.objectContaining({ actor: "a", event: { kind: "resume", ms: 200 } }));
  });

  it("keeps a service from answering, and its memory", async () => {
    function server() {
      let count = 0;
      return { next: () => ++count };
    }
    const client = async ({ server }) => [
      await server.next(),
      await Promise.race([server.next(), sleep(50).then(() => "timeout")]),
    ];
    const ends = await endsOf({ nodes: { server, client }, faults: { pause: 1 } }, ({ client }) => client);
    expect(ends).toEqual(['[1,"timeout"]', "[1,2]"]);
  });

  // Pausing a client delays only its own call, so only a pause of the service can delay both.
  it.each([{}, { delays: 1 }])(
    "holds the calls of all clients of a service until it resumes, with %o",
    { tags: "slow" },
    async (mode) => {
      const server = () => ({ time: () => performance.now() });
      const client = ({ server }) => sleep(10).then(() => server.time());
      const options = { nodes: { server, a: client, b: client }, maxPause: 50, ...mode };
      const times = (faults: object) => endsOf({ ...options, faults }, ({ a, b }) => [a, b]);
      expect(await times({})).toEqual(["[10,10]"]);
      expect(await times({ pause: 1 })).toContain("[60,60]");
      const atEnd = ({ a, b }) => a === 10 || b === 10;
      const { steps } = await counterexampleOf({ ...options, faults: { pause: 1 }, atEnd });
      expect(steps.filter(({ event }) => event.kind === "pause").map(({ actor }) => actor)).toEqual(["server"]);
    },
  );
});

describe("faults", () => {
  const lateJob = {
    stores: { queue: queueOf({ delay: 30_000, lease: 1000 }), bank },
    nodes: { worker: workerOf({ handler: "checksFirst" }) },
    faults: { crash: 1 },
    until: 35_000,
    always: ({ bank }) => bank.charges <= 1,
  };

  it("reach a late write within a few seeds, and the saved steps repeat the run", { tags: "slow" }, async () => {
    const { seed, steps, replay } = await counterexampleOf({ ...lateJob, seeds: 6 });
    // A run with placed faults has no seed.
    expect(seed).toBeUndefined();
    expect((await counterexampleOf({ ...lateJob, replay })).steps).toEqual(steps);
  });

  it("are not placed for a list of seeds", async () => {
    expect((await explore({ ...lateJob, seeds: [1, 2, 3, 4, 5, 6] })).statistics.runs).toBe(6);
  });

  it("are spread over a run with more writes than seeds", { tags: "slow" }, async () => {
    async function writer({ log }) {
      for (let at = await log.add("start"); at < 100; ) at = await log.add("item");
    }
    const always = ({ log }) => log.entries.lastIndexOf("start") < 70;
    const options = { stores: { log: new Log() }, nodes: { writer }, faults: { crash: 1 }, always };
    expect((await counterexampleOf({ ...options, seeds: 10 })).seed).toBeUndefined();
  });
});
