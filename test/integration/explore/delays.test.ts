/** The delay-bounded search. `test/integration/explore/reference.suite.ts` compares it with the reference. */
import { createServer } from "node:http";
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";

const writer =
  (count: number) =>
  async ({ log }, name: string) => {
    for (let at = 0; at < count; at++) await log.add(name);
  };
const writers = (names: string, count: number) => ({
  stores: { log: new Log() },
  nodes: Object.fromEntries([...names].map((name) => [name, writer(count)])),
});
const ordersOf = async (options: object) =>
  (await endsOf(options, ({ log }) => log.entries.join(""))).map((text) => JSON.parse(text));

describe("the schedules within a bound", () => {
  it("are the two sequential orders and taking turns, without a delay", async () => {
    expect(await ordersOf({ ...writers("abc", 2), delays: 0 })).toEqual(["aabbcc", "abcabc", "ccbbaa"]);
  });

  it("interrupt one node for each delay", async () => {
    const one = ["aaabbb", "aabbba", "ababab", "abbbaa", "baaabb", "bbaaab", "bbbaaa"];
    const two = ["aababb", "aabbab", "abaabb", "abbaab", "baabba", "babbaa", "bbaaba", "bbabaa"];
    expect(await ordersOf({ ...writers("ab", 3), delays: 1 })).toEqual(one);
    expect(await ordersOf({ ...writers("ab", 3), delays: 2 })).toEqual([...one, ...two].sort());
  });

  it("interrupt either request to a server that is still starting when it listens", async () => {
    function app({ log }) {
      const started = new Promise(setImmediate);
      createServer(async (request, response) => {
        await started;
        await writer(3)({ log }, request.url.slice(1));
        response.end();
      }).listen(80);
    }
    const client = async (_, name) => void (await fetch(`http://app/${name}`));
    const orders = await ordersOf({ stores: { log: new Log() }, nodes: { app, a: client, b: client }, delays: 1 });
    expect(orders).toEqual(expect.arrayContaining(["aabbba", "abbbaa", "baaabb", "bbaaab"]));
  });

  it("hold a delayed answer back while its node runs immediates", async () => {
    const app = async ({ log }) => {
      const seen = [];
      const slow = log.add("a").then((position) => seen.push(`slow ${position}`));
      for (let round = 0; round < 3; round++) {
        await log.add("b");
        await Promise.all([new Promise(setImmediate), new Promise(setImmediate)]);
      }
      seen.push("fast");
      await slow;
      return seen.join();
    };
    const ends = await endsOf({ stores: { log: new Log() }, nodes: { app }, delays: 1 }, ({ app }) => app);
    expect(ends).toContain('"fast,slow 1"');
  });
});

describe("no delay is spent on", () => {
  const single = (a, options) => ordersOf({ stores: { log: new Log() }, nodes: { a }, delays: 0, ...options });

  it("crashes", async () => {
    expect(await single(writer(1), { faults: { crash: 2 } })).toEqual(["a", "aa", "aaa"]);
  });

  it("failures, or the loss of a failed call", async () => {
    const a = async ({ log }) => {
      for (const entry of "xy") await log.add(entry).catch(() => {});
    };
    expect(await single(a, { faults: { fail: 2 } })).toEqual(["", "x", "xy", "y", "yx"]);
  });

  it("a call that outlasts several timers", async () => {
    const a = ({ log }) =>
      Promise.race([
        log.add("x"),
        sleep(10)
          .then(() => sleep(10))
          .then(() => log.add("t")),
      ]);
    expect(await single(a, {})).toEqual(["xt"]);
    expect(await single(a, { faults: { late: 1 } })).toEqual(["tx", "xt"]);
  });

  it("random values", async () => {
    const a = ({ log }) => log.add(4 * Math.random()).then(() => log.add(4 * Math.random()));
    expect(await single(a, { random: [0, 0.25, 0.5] })).toEqual("00 01 02 10 11 12 20 21 22".split(" "));
  });
});

describe("the outcome", () => {
  const avoiding =
    (order: string) =>
    ({ log }) =>
      log.entries.join("") !== order;

  it("states the bound and the number of schedules", async () => {
    const result = await explore({ ...writers("ab", 2), delays: 0, atEnd: avoiding("abba") });
    expect(result).toMatchObject({ mode: "bounded", bounds: { delays: 0 }, statistics: { schedules: 3 } });
    expect(result.checks.at(-1)).toMatchObject({ name: "other schedules", verdict: "not requested" });
  });

  it("has a shortest trace for a small system", async () => {
    const options = { ...writers("ab", 3), always: ({ log }) => !log.entries.includes("b") };
    expect(await counterexampleOf({ ...options, delays: 0 })).toEqual(await counterexampleOf(options));
  });

  it("has a trace that replays, and is not called shortest, for a large system", { tags: "slow" }, async () => {
    const large = writers("abcdefgh", 8);
    const options = { ...large, stores: { log: { add() {} } }, delays: 1, atEnd: ({ a }) => a !== undefined };
    const { isShortest, steps, replay } = await counterexampleOf(options);
    expect(isShortest).toBe(false);
    expect((await counterexampleOf({ ...options, replay })).steps).toEqual(steps);
  });

  it("is inconclusive at a limit, and names the bound that is covered", async () => {
    const { states, schedules } = (await explore({ ...writers("abc", 2), delays: 1 })).statistics;
    const error = await explore({ ...writers("abc", 2), delays: 3, maxStates: states }).catch((error) => error);
    expect(error.result).toMatchObject({ cause: "maxStates", covered: { delays: 1, schedules } });
    expect(error.message).toContain("`delays: 1` stops at the covered bound");
    expect((await outcomeOf({ ...writers("abc", 2), delays: 3, maxStates: states - 1 })).covered.delays).toBe(0);
  });

  it("is inconclusive beyond `maxDepth`, unless another schedule fails", async () => {
    const options = { ...writers("ab", 2), delays: 1 };
    expect(await outcomeOf({ ...options, maxDepth: 10 })).toMatchObject({ verdict: "holds" });
    const cut = await outcomeOf({ ...options, maxDepth: 9 });
    expect([cut.cause, cut.covered]).toEqual(["maxDepth", undefined]);
    await counterexampleOf({ ...options, maxDepth: 9, always: avoiding("baa") });
  });

  it("is a failure if one takes fewer steps than a refusal", async () => {
    const a = ({ log }) => writer(3)({ log }, "a").then(() => fetch("http://unknown.invalid"));
    const options = { stores: { log: new Log() }, nodes: { a, b: writer(1) }, delays: 0 };
    expect(await outcomeOf(options)).toMatchObject({ verdict: "error", steps: { length: 6 } });
    await counterexampleOf({ ...options, always: avoiding("b") });
  });

  it("is no pass for a node that is not deterministic", async () => {
    const hidden = new URLSearchParams();
    const a = ({ log }) => log.add(hidden.append("x", "") ?? hidden.size);
    expect((await outcomeOf({ stores: { log: new Log() }, nodes: { a }, delays: 0 })).verdict).toMatch(
      /error|inconclusive/,
    );
  });

  it.each([
    [{ delays: -1 }, 'expected a whole number of at least 0, or "all"'],
    [{ delays: 1, seeds: 5 }, "`delays` and `seeds` select different searches"],
  ])("is an error for %j", async (options, message) => {
    await expect(explore({ ...writers("a", 1), ...options })).rejects.toThrow(message);
  });
});

it("does not start a node again for each step of a trace", async () => {
  const starts = [];
  const app = ({ log }) => {
    starts.push(1);
    const service = { done: 0, stop() {} };
    void (async () => {
      for (; service.done < 40; service.done++) await log.add(1);
    })();
    return service;
  };
  const { steps } = await counterexampleOf({
    stores: { log: new Log() },
    nodes: { app },
    delays: 0,
    atEnd: ({ log }) => !log,
  });
  expect(steps.at(-1).changes).toEqual([{ path: "app.done", before: "39", after: "40" }]);
  expect(starts.length).toBeLessThan(6);
});
