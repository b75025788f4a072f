/** Seeded random runs, and the replay of saved failures. */
// @module-tag node
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import yields from "../../compat/fixtures/587ab68e/explore-format/yields.mjs";
import { counterexampleOf, Log, outcomeOf } from "../../unit/explore/outcomes.ts";
import { Bank, Checkout } from "./checkout.mjs";

const checkout = (keyOf?: (order: string) => string) => ({
  stores: { db: new Map(), bank: new Bank() },
  nodes: { shop: ({ db, bank }) => new Checkout(db, bank, keyOf).pay("o1").catch(() => {}) },
  faults: { crash: 1, fail: 1 },
  always: ({ bank }) => Object.keys(bank.charges).length < 2,
});
const fixed = checkout((order) => order);

describe("random runs", () => {
  it("find a bug, shorten the run, and find it again by its seed or its steps", async () => {
    const found = await counterexampleOf({ ...checkout(), seeds: Array.from({ length: 100 }, (_, at) => at + 1) });
    expect(found.isShortest).toBe(false);
    expect(found.steps.length).toBeLessThan(14);
    expect(await counterexampleOf({ ...checkout(), seeds: [found.seed] })).toEqual(found);
    expect((await counterexampleOf({ ...checkout(), seeds: 100, replay: found.replay })).steps).toEqual(found.steps);
  });

  it("pass as a sample, and do not depend on the runs before them", async () => {
    const { mode, statistics } = await explore({ ...fixed, seeds: 6 });
    const parts = [await explore({ ...fixed, seeds: [6, 5, 4] }), await explore({ ...fixed, seeds: [3, 2, 1] })];
    expect([mode, statistics.runs]).toEqual(["random", 6]);
    expect(statistics.states).toBe(parts[0].statistics.states + parts[1].statistics.states);
  });

  it("vary the values of Math.random", async () => {
    const nodes = { app: ({ log }) => log.add(Math.random() < 0.1) };
    const options = { stores: { log: new Log() }, nodes, always: ({ log }) => !log.entries[0] };
    const { replay } = await counterexampleOf({ ...options, seeds: 100 });
    await counterexampleOf({ ...options, replay });
  });

  it("are inconclusive if one does not end", async () => {
    const app = async ({ db }) => {
      while (!(await db.get("ready")));
    };
    expect((await outcomeOf({ stores: { db: new Map() }, nodes: { app }, seeds: 2, maxDepth: 30 })).cause).toBe(
      "maxDepth",
    );
  });
});

describe("a saved failure", () => {
  const replay = new URL("../../compat/fixtures/e7064343/explore-format/pays-twice.1.json", import.meta.url);

  it("of format 1 fails until the code is fixed", async () => {
    expect((await counterexampleOf({ ...checkout(), replay })).steps.length).toBe(9);
    const result = await explore({ ...fixed, replay, atEnd: ({ db }) => db.get("o1") === "paid" });
    expect(result).toMatchObject({ mode: "replay", statistics: { ends: 1 } });
  });

  it.each([1, 2])("of format %i with an immediate and a timeout of 0 fails", async (version) => {
    const saved = new URL(`../../587ab68e/explore-format/yields.${version}.json`, replay);
    const { steps } = await counterexampleOf({ ...yields, replay: saved });
    expect(steps.at(-1).time).toBe(version === 1 ? 10 : 11);
  });

  it("that no longer fits is inconclusive", async () => {
    const { cause, reason } = await outcomeOf({ ...checkout(), faults: {}, replay });
    expect([cause, reason]).toEqual(["staleReplay", expect.stringContaining('"crash shop", cannot be taken')]);
  });

  it.each([
    [{ format: "lockstep/explore/6", steps: [] }, "by a newer version of Lockstep"],
    [{ steps: [] }, "is not a saved failure"],
    [{ format: "lockstep/explore/1", steps: [1] }, "is damaged"],
    ["missing.json", "cannot read the saved failure `missing.json`"],
    ["checkout.mjs", "is not a saved failure"],
  ])("is refused if it is %j", async (replay, message) => {
    await expect(explore({ ...checkout(), replay })).rejects.toThrow(message);
  });
});
