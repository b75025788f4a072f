/** One fault can hit both operations of a pair. That is no race, and does not excuse one. */
import { createServer } from "node:http";
import { expect, it } from "vitest";
import type { Sample } from "../../sample.ts";
import { counterexampleOf, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";

const db = {
  n: 0,
  add() {
    return this.n++;
  },
  get() {
    return this.n;
  },
  set(n) {
    this.n = n;
  },
};
const lease = {
  end: 0,
  claim() {
    return this.end < Date.now() && Boolean(Object.assign(this, { end: Date.now() + 1000 }));
  },
  release() {
    this.end = 0;
  },
};

const atomic = ({ db }) => db.add();
const racy = async ({ db }) => db.set((await db.get()) + 1);

const serviceOf = (work) => (handles) => {
  const memory = {};
  createServer(async (_, response) => {
    await work(handles, memory).catch(() => response.writeHead(500));
    response.end();
  }).listen(80);
};
const hit = () => fetch("http://app/", { method: "POST", signal: AbortSignal.timeout(5000) });
const systemOf = (work, faults) => ({ stores: { db }, nodes: { app: serviceOf(work) }, operations: { hit }, faults });

async function sharingRead({ db }, memory) {
  memory.reading ??= db.get().finally(() => delete memory.reading);
  await memory.reading;
  await db.add();
}
async function leased({ db, lease }) {
  while (!(await lease.claim())) await sleep(600);
  await racy({ db });
  await lease.release();
}
async function restoring({ db }) {
  const old = await db.add();
  await db.get().catch(() => db.set(old));
}
async function fallingBack({ db }) {
  const isDown = (await db.get().catch(() => {})) === undefined;
  await (isDown ? racy : atomic)({ db });
}
const queued = (handles, memory) => (memory.last = Promise.race([memory.last, sleep(100)]).then(() => racy(handles)));
const withLease = { stores: { db, lease }, ignore: ["lease"], maxPause: 2000 };

/** Each passes without its fault. The standard sample has the first two. */
const races = Object.entries({
  "the holder of a lease pauses": { ...withLease, operations: { leased }, faults: { pause: 1 } },
  "a service's rollback erases the other write": systemOf(restoring, { fail: 1 }),
  "a client's rollback does": { stores: { db }, operations: { restoring }, faults: { fail: 1 } },
  "a lease runs out": { ...systemOf(leased, { late: 1 }), ...withLease },
  "the wait for a mutex times out": systemOf(queued, { late: 1 }),
  "a fallback is not atomic": systemOf(fallingBack, { fail: 1 }),
});

export function operationFaultTests(sample: Sample) {
  const { isExtended } = sample;
  const verdictOf = async (system) => (await outcomeOf(system)).verdict;
  const modes = isExtended ? [{ delays: 0 }, { delays: "all" }, { seeds: 20 }, { faultsUntil: 5000 }] : [{}];

  it.each(["crash", "late", "pause"].flatMap((fault) => modes.map((mode) => [fault, mode] as const)))(
    "an atomic request is no race with %s and %j",
    async (fault, mode) => expect(await verdictOf({ ...systemOf(atomic, { [fault]: 1 }), ...mode })).toBe("holds"),
  );

  it.each(isExtended ? ["crash", "fail", "pause"] : ["late"])("a lost update is a race with %s", async (fault) => {
    await counterexampleOf(systemOf(racy, { [fault]: 1 }));
  });

  it("names the assumption if only a fault in each serial operation explains an outcome", async () => {
    async function reserve({ db }) {
      const old = await db.add();
      const isInTime = await Promise.race([db.get().then(() => true), sleep(500)]);
      if (!isInTime) await db.set(old);
      return { isInTime };
    }
    const system = { stores: { db }, operations: { reserve }, faults: { late: 1 } };
    const assumption = expect.stringContaining("only with a fault in each operation");
    expect((await outcomeOf(system)).assumptions).toContainEqual(assumption);
    expect((await outcomeOf({ ...system, faults: {} })).assumptions).not.toContainEqual(assumption);
    await counterexampleOf({ ...system, bodies: true });
  });

  it("two requests may share a call that fails", async () => {
    expect(await verdictOf(systemOf(sharingRead, { fail: 1, late: Number(isExtended) }))).toBe("holds");
  });

  it.each(isExtended ? races.slice(2) : races.slice(0, 2))("finds a race if %s", async (_, given) => {
    const system = { ...given, delays: 2 };
    expect(await verdictOf({ ...system, faults: {} })).toBe("holds");
    const { violation, replay } = await counterexampleOf(system);
    expect(violation.message).toContain("db.n");
    expect((await counterexampleOf({ ...system, replay })).violation).toEqual(violation);
  });
}
