/** Tests that the code gets the requests that the domain of a parameter excludes. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { lockstep, type Process, type Protocol, simulate } from "../../../../src/index.ts";

const folder = mkdtempSync(join(tmpdir(), "excluded-"));
afterAll(() => rmSync(folder, { recursive: true }));
let models = 0;

function protocolOf(text: string, Shop: Process): Protocol {
  const model = join(folder, `shop-${models++}.spec`);
  writeFileSync(model, `model Refunds\n${text}\nterminal when True\n`);
  return { model, processes: { Shop } };
}

/** The orders 1 and 2 are paid, and each can be refunded once. */
const shop = (domain: string, checks: boolean, others: Partial<Process> = {}, last = 2): Protocol =>
  protocolOf(
    `type Id = 1..${last}
state open: Set<1..2> = {1, 2}
process Shop as shop {
  volatile paid: Set<Id, 2> = {1, 2}
  volatile refunds: 0..2 = 0
  define refundable = paid
  action refund(id in ${domain}) { remove id from paid; remove id from open; refunds += 1 }
}`,
    {
      recover: () => ({ paid: [1, 2], refunds: 0 }),
      step({ paid, refunds }, { type, id }) {
        if (type !== "refund" || (checks && !paid.includes(id))) return undefined;
        return { state: { paid: paid.filter((one: number) => one !== id), refunds: refunds + 1 } };
      },
      ...others,
    },
  );

const advice = /outside\s+its\s+domain.*assumeValid:\s+\["refund"\]/s;

describe("a repeated refund", () => {
  it.each(["paid", "refundable", "open", "Id ∖ (Id ∖ paid)", "{ i for i in Id where i in paid }"])(
    "is found with the domain %s",
    async (domain) => {
      await expect(lockstep(shop(domain, false))).rejects.toThrow(advice);
      expect(await lockstep(shop(domain, true))).toMatchObject({ pairs: 4 });
    },
  );

  it("is found by the reference search, a replay and a simulation", async () => {
    const wrong = shop("paid", false);
    const { message, replay } = await lockstep(wrong, undefined, { engine: "interpreter" }).catch((error) => error);
    expect(message).toMatch(advice);
    await expect(lockstep(wrong, undefined, { replay })).rejects.toThrow(advice);
    await lockstep(shop("paid", true), undefined, { replay });
    await expect(simulate(wrong, { seeds: 3 })).rejects.toThrow("refund");
    await simulate(shop("paid", true), { seeds: 3 });
  });

  it("is found in a large type, which the result names", async () => {
    await expect(lockstep(shop("paid", false, {}, 100_000))).rejects.toThrow(advice);
    expect((await lockstep(shop("paid", true, {}, 100_000))).sampled).toEqual(["Shop.refund(id)"]);
  });

  it("is not requested with `assumeValid`", async () => {
    const { checks } = await lockstep(shop("paid", false, { assumeValid: ["refund"] }));
    expect(checks.at(-1)).toMatchObject({ name: "invalid arguments of Shop.refund", verdict: "not requested" });
  });

  it.each([
    [{ assumeValid: ["refnd"] }, "did you mean refund?"],
    [{ assumeValid: "refund" }, "must be a list of action names"],
    [{ assumeValid: ["refund"], inputs: () => [] }, "has no effect"],
  ])("rejects %j", async (others, message) => {
    await expect(lockstep(shop("paid", true, others as Partial<Process>))).rejects.toThrow(message);
  });
});

describe("the offered arguments", { tags: "slow" }, () => {
  it.each([
    ["x in 1..small", 3, 0],
    ["x in 1..large", 6, 0],
    ["x in {1, 3}", 3, 2],
    ["x in {1, 3} ∖ {small}", 1, 2],
    ["a in 1..1, x in (1..2) ∖ {a}", 1, 3],
    ["x in { k for k in 1..2 where flags[k] }", 2, 3],
    ["x in { (large, small) }", [6, 1], [6, 2]],
    ["x in { { size: Some(large) } }", { size: 4 }, { size: 3 }],
    ["x in subsets(known)", ["p1"], ["p3"]],
    ["x in known ∖ {p2}", "p1", "p2"],
    ["x in { p for p in known where up(p) = (p = p1) }", "p1", "p2"],
  ])("for %s include %j, but not %j", async (parameters, offered, withheld) => {
    const failingOn = (value: unknown) =>
      protocolOf(
        `process Peer as p[1..2] ordered { }
fault crash { total: 0 }
process Shop as shop {
  volatile small: 0..3 = 1
  volatile large: 0..100000 = 5
  volatile flags: Map<1..2, Bool> = { k: k = 1 for k in 1..2 }
  volatile known: Set<Peer> = {}
  volatile done: Bool = False
  action finish { done := True }
  action ask(${parameters}) { done := True }
}`,
        {
          matching: "inferred",
          recover: () => ({ small: 1, large: 5, flags: { 1: true, 2: false }, known: [], done: false }),
          step(state, { type, x }) {
            if (JSON.stringify(x) === JSON.stringify(value)) throw new Error("offered");
            return type === "finish" ? { state: { ...state, done: true } } : undefined;
          },
        },
      );
    await expect(lockstep(failingOn(offered))).rejects.toThrow("throws Error: offered");
    await lockstep(failingOn(withheld));
  });
});

describe("a guard about both the environment and an argument", () => {
  const giver = (guard: string, limit: number): Protocol =>
    protocolOf(
      `process Peer as peer { volatile idle: Bool = True }
process Shop as shop {
  volatile given: 0..3 = 0
  define mayGive(amount: 1..3) = ¬up(peer) ∧ amount ≤ 2
  define isAllowed(amount: 1..3) = amount ≥ 1 ∧ mayGive(amount)
  action give(n in 1..3) when ${guard} { given := n }
}
fault crash { of: Peer, total: 1 }`,
      {
        recover: () => ({ given: 0 }),
        step: (_state, { type, n }) => (type === "give" && n <= limit ? { state: { given: n } } : undefined),
      },
    );

  it.each(["¬up(peer) ∧ n ≤ 2", "mayGive(n)", "isAllowed(n)", "∃ p ∈ Peer: ¬up(p) ∧ n ≤ 2"])(
    "leaves the argument to the code: %s",
    async (guard) => {
      await expect(lockstep(giver(guard, 3))).rejects.toThrow("the model does not allow");
      expect((await lockstep(giver(guard, 2))).never).toEqual([]);
    },
  );
});
