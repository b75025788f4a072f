/** Tests code against a model with a network attacker: in lock-step, in simulation, and by validating its logs. */
import { describe, expect, it } from "vitest";
import { lockstep, type Process, type Protocol, simulate } from "../../../../src/index.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

const doorModel = "test/unit/conformance/compare/door.spec";

const tagOf = (nonce: string) => ({ Mac: ["key1", nonce] });

const owner: Process = {
  recover: () => ({}),
  step: (_state, { type, from, nonce }) =>
    type === "Challenge" ? { send: { type: "Response", to: from, tag: tagOf(nonce) } } : undefined,
};

type Accepts = (nonce: string, pending: string) => boolean;

const lock = (
  accepts: Accepts = (nonce, pending) => nonce === pending,
  nonceOf = (count: number) => count,
): Process => ({
  recover: (disk) => ({ pending: null, count: 0, ...disk }),
  step({ pending, count }, { type, tag }, { parameters }) {
    if (type === "challenge" && pending === null && count < parameters.Nonces) {
      const state = { pending: `n${nonceOf(count + 1)}`, count: count + 1 };
      return { state, store: state, send: { type: "Challenge", to: "owner", nonce: state.pending } };
    }
    if (type !== "Response" || pending === null || !accepts(tag.Mac[1], pending)) return undefined;
    return { state: { pending: null, count }, store: { pending: null } };
  },
});

const acceptsOldAnswers = lock((nonce, pending) => nonce === pending || nonce === "n1");

describe.each(["tables", "interpreter"] as const)("lock-step with %s", (engine) => {
  it("accepts correct code, which receives exactly the derivable messages", { tags: "slow" }, async () => {
    const tags = new Set<string>();
    const contract: Protocol["contract"] = {
      listens: ({ input, before }) => void (input?.tag && tags.add(`${before.count} ${input.tag.Mac[1]}`)),
    };
    const { pairs } = await lockstep(
      { model: doorModel, processes: { Lock: lock(), Owner: owner }, contract },
      {},
      { engine },
    );
    expect([...tags].sort()).toEqual(["0 n0", "1 n0", "1 n1", "2 n0", "2 n1", "2 n2"]);
    expect(pairs).toBe(76);
  });

  it("finds code that accepts a replayed answer", async () => {
    const report = await failureOf(doorModel, { Lock: acceptsOldAnswers, Owner: owner }, { engine });
    expect(report).toMatch(/receives forged/);
  });

  it("finds code that reuses a nonce", async () => {
    const report = await failureOf(doorModel, { Lock: lock(undefined, () => 1), Owner: owner }, { engine });
    expect(report).toMatch(/lock.pending +Some\(n1\) +Some\(n2\)/);
  });
});

describe("simulation", () => {
  const protocol = (Lock: Process): Protocol => ({
    model: doorModel,
    processes: { Lock, Owner: owner },
    runs: { Nonces: 12 },
    properties: () => ({ runs: () => undefined }),
  });

  it("replays messages, and validation accepts the logs", async () => {
    const { sizes } = await simulate(protocol(lock()), { seeds: 8, validate: "all" });
    expect(sizes[0]!.validated).toHaveLength(8);
  });

  it("finds code that accepts a replayed answer", async () => {
    const contract: Protocol["contract"] = {
      "opens only for the current nonce": ({ before, input, after }) =>
        input?.tag && before.pending !== after.pending && input.tag.Mac[1] !== before.pending ? "it opens" : undefined,
    };
    const run = simulate({ ...protocol(lock(() => true)), contract }, { seeds: 50, validate: "none" });
    await expect(run).rejects.toThrow(/replayed messages/);
  });
});

it.each([
  ["n0", "accepted"],
  ["n1", "rejected"],
])("a log in which the owner receives the unsent nonce %s is %s", (nonce, verdict) => {
  const logged = { variables: [], args: true, msg: true, pre: false, faults: true };
  const header = { trace: "lockstep/1", model: "Door", constants: {}, nodes: ["lock", "owner"], logged, order: ["vc"] };
  const msg = {
    received: { message: "Challenge", from: "lock", to: "owner", fields: { nonce } },
    sent: [{ message: "Response", from: "owner", to: "lock", fields: { tag: tagOf(nonce) } }],
  };
  const event = { node: "owner", i: 1, action: "on Challenge", msg, vc: { owner: 1 } };
  const text = [header, event, { end: { owner: 1, lock: 0 } }].map((line) => `${JSON.stringify(line)}\n`).join("");
  expect(verdictOf(checkLog(doorModel, text))).toBe(verdict);
});

it("a log may draw more fresh values than the model has, even if it does not show them", () => {
  const logged = { variables: [], args: true, msg: false, pre: false, faults: true };
  const header = { trace: "lockstep/1", model: "Tickets", constants: {}, nodes: ["office"], logged, order: [] };
  const events = [1, 2, 3].map((i) => ({ node: "office", i, action: "issue" }));
  const text = [header, ...events, { end: { office: 3 } }].map((line) => `${JSON.stringify(line)}\n`).join("");
  expect(verdictOf(checkLog("test/unit/conformance/compare/tickets.spec", text))).toBe("accepted");
});
