/** Tests `readings`: the time and random values that lock-step, simulation and clusters add to the inputs of a step. */
// @module-tag node
import { describe, expect, it } from "vitest";
import {
  type Call,
  lockstep,
  type Process,
  type Protocol,
  program,
  type Readings,
  rules,
  type Step,
  simulate,
} from "../../../../src/index.ts";
import { RunningSystem } from "../../../unit/conformance/cluster/running-system.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";

const limiterModel = "test/unit/conformance/compare/limiter.spec";

const limiter = (readings: Readings["admit"]): Process => ({
  readings: { admit: { now: { clock: "now", unit: 1000 }, pause: { integer: [1, 2] }, ...readings } },
  recover: (disk) => ({ next: disk.next ?? 0 }),
  shows: { next: ({ next }) => next / 1000 },
  step: rules({
    admit({ state, keep }, { now, pause }) {
      if (now >= state.next) keep({ next: now + pause * 1000 });
    },
  }),
});

/** A node that only takes the input `look`. */
const looking = (readings: Readings["look"], step: Process["step"], more: Partial<Protocol> = {}): Protocol => ({
  model: "test/unit/conformance/compare/poke.spec",
  accept: ["never-exercised go"],
  processes: {
    Node: {
      readings: { look: readings },
      inputs: () => [{ type: "look", from: "client" }],
      recover: (disk) => ({ ...disk, hasLooked: false }),
      step(state, input, me) {
        const result = input.type === "look" ? (step(state, input, me) as Step | undefined) : undefined;
        return result?.state ? { ...result, state: { ...result.state, hasLooked: true } } : result;
      },
    },
  },
  ...more,
});

const keep = (fields: object) => ({ state: fields, store: fields });

const errorOf = (promise: Promise<unknown>) =>
  promise.then(
    () => expect.unreachable("nothing was found"),
    (error: Error & { replay: string[] }) => error,
  );

/** Runs both engines, which must agree. */
async function compared(protocol: Protocol) {
  const result = await lockstep(protocol);
  expect(await lockstep(protocol, {}, { engine: "interpreter" })).toEqual(result);
  return result;
}

describe("the model's clock", () => {
  it("is read in every state, by both engines, and the result states the domains", { tags: "slow" }, async () => {
    const { readings, never } = await compared({ model: limiterModel, processes: { Server: limiter({}) } });
    expect(never).toEqual([]);
    expect(readings).toEqual([
      { process: "Server", field: "now", values: "the model's now × 1000 ms" },
      { process: "Server", field: "pause", values: "1..2" },
    ]);
  });

  it.each(["tables", "interpreter"] as const)(
    "keys the %s: a bug at one time and one draw is found",
    async (engine) => {
      const correct = limiter({});
      const step: Process["step"] = (state, input, me) =>
        input.now === 2000 && input.pause === 2 ? keep({ next: 1000 }) : correct.step(state, input, me);
      const { message, replay } = await errorOf(lockstep(limiterModel, { Server: { ...correct, step } }, { engine }));
      expect(replay).toEqual(["model: wait", "model: wait", "s1: admit from client, reads { now: 2000, pause: 2 }"]);
      expect(message).toMatch(/input admit, reads/);
      expect(await failureOf(limiterModel, { Server: { ...correct, step } }, { replay })).toContain("does not allow");
      await lockstep(limiterModel, { Server: correct }, { replay });
    },
  );

  it("may differ between nodes", { tags: "slow" }, async () => {
    const seen = new Set<string>();
    const code = limiter({});
    const readings = { ...code.readings, restart: { now: { clock: "skewed", unit: 5 } } };
    const processes = { Server: { ...code, readings } };
    const record = ({ me, input }: Call) => void (input?.type === "restart" && seen.add(`${me.name} ${input.now}`));
    await compared({ model: limiterModel, processes, contract: { record } });
    expect([...seen].sort()).toEqual(["s1 0", "s1 5", "s2 0", "s2 5"]);
  });
});

describe("declared domains", () => {
  it("give every order of instants that does not go backwards, even across a crash", async () => {
    const seen = new Set<string>();
    const record = ({ before, input }: Call) =>
      void (input?.type === "look" && seen.add(`${before.last} ${input.now}`));
    await compared(
      looking({ now: { clock: [0, 5, 9] } }, (_, { now }) => keep({ last: now }), { contract: { record } }),
    );
    const fromStart = ["undefined 0", "undefined 5", "undefined 9"];
    expect([...seen].sort()).toEqual(["0 0", "0 5", "0 9", "5 5", "5 9", "9 9", ...fromStart]);
  });

  it("give every combination of random values", async () => {
    const readings = {
      a: { oneOf: ["x", { y: 1 }] },
      b: { integer: [0, 99], samples: [0, 7, 99] },
      c: { fraction: [0, 0.5] },
    };
    const protocol = looking(readings, (_, { a, b, c }) => ({ state: { a, b, c } }), { set: { "crash.total": 0 } });
    const result = await compared(protocol);
    expect(result.pairs).toBe(1 + 2 * 3 * 2);
    expect(result.readings!.map(({ values }) => values)).toEqual([
      '"x", { y: 1 }',
      "0, 7, 99 of 0..99",
      "0, 0.5 of [0, 1)",
    ]);
  });

  it("never repeat a nonce, even after a crash, and cut the steps beyond the limit", async () => {
    const step: Process["step"] = ({ used = [] }, { id }) => keep({ used: [...used, id] });
    const isFresh = ({ before, input }: Call) => (before?.used?.includes(input.id) ? "repeated" : undefined);
    const { cutBy } = await compared(looking({ id: { nonce: 2 } }, step, { contract: { isFresh } }));
    expect(cutBy.map(({ bound }) => bound)).toEqual(["`nonce: 2`"]);
  });

  it("cut a step before its nonce is converted to a value of the model", async () => {
    const code: Process = {
      readings: { issue: { id: { nonce: 2 } } },
      inputs: () => [{ type: "issue", from: "client" }],
      recover: () => ({ last: null }),
      step: (_, { type, id }) =>
        type === "issue" ? { state: { last: id }, send: { type: "Ticket", to: "reader", id } } : undefined,
    };
    const values = { Id: (n: number) => `issuer#${n}` };
    const { cutBy } = await compared({
      model: "test/unit/conformance/compare/issuing.spec",
      processes: { Issuer: code },
      values,
    });
    expect(cutBy.map(({ bound }) => bound)).toEqual(["`nonce: 2`"]);
  });

  it("count only the nonces that a step uses", async () => {
    const step: Process["step"] = ({ id: first, count = 0 }, { id }) =>
      keep({ id: first ?? id, count: Math.min(3, count + 1) });
    const result = await compared(looking({ id: { nonce: 1 } }, step, { set: { "crash.total": 0 } }));
    expect(result).toMatchObject({ pairs: 4, cut: 0 });
  });

  it("reach an external program that replaces the code", { tags: "slow" }, async () => {
    const script = `require("readline").createInterface(process.stdin).on("line", (line) => { const { input } = JSON.parse(line); console.log(JSON.stringify(!input ? { next: 0 } : input.pause === 2 ? { state: { next: 5 } } : null)); })`;
    const protocol = { model: limiterModel, processes: { Server: limiter({}) } };
    const Server: Process = { ...program(`node -e '${script}'`), matching: "inferred" };
    const { replay } = await errorOf(lockstep(protocol, { Server }));
    expect(replay).toEqual(["s1: admit from client, reads { now: 0, pause: 2 }"]);
  });
});

describe("a goal", () => {
  const goal = { requests: [{ type: "look" }], missing: () => undefined };
  const answer = { state: { isDone: true }, send: { type: "done", to: "client" } };

  it("is reached by code that answers only after time has passed", async () => {
    await compared(
      looking({ now: { clock: [0, 70_000] } }, (_, { now }) => (now > 60_000 ? answer : undefined), { goal }),
    );
    const { message } = await errorOf(lockstep(looking({ now: { clock: [0] } }, () => undefined, { goal })));
    expect(message).toContain("does not reach its goal");
  });

  it("is reached by code that retries a random choice, but not if no choice helps", async () => {
    const tossing = (wanted: number) =>
      looking(
        { die: { integer: [1, 6] } },
        (_, { die }) => (die === wanted ? answer : { later: { type: "look", after: 10 } }),
        { goal },
      );
    for (const wanted of [1, 6]) await compared(tossing(wanted));
    expect((await errorOf(lockstep(tossing(7)))).message).toContain("the run cycles forever");
  });
});

describe("running nodes", () => {
  const readings = { now: { clock: [0] }, id: { nonce: 1 }, die: { integer: [1, 600], samples: [1] } };
  const echo: Process["step"] = (_, { from, now, id, die }) => ({ send: { type: "saw", to: from, now, id, die } });

  it("get virtual time and seeded values in simulation", async () => {
    const inputsOf = async (seed: number) => {
      const runs: { now: number; id: string; die: number }[][] = [];
      const timing = (clock: () => number) => {
        const inputs: (typeof runs)[number] = [];
        runs.push(inputs);
        return {
          "reads the virtual clock": ({ input }: Call) =>
            input?.type === "look" && inputs.push(input) && input.now !== Math.floor(clock()) ? "wrong" : undefined,
        };
      };
      await simulate(
        looking(readings, (_, { id }) => keep({ id }), { timing }),
        { seed, seeds: 5, validate: "none" },
      );
      return runs.slice(-5).flat();
    };
    const inputs = await inputsOf(1);
    expect(inputs.length).toBeGreaterThan(3);
    expect(new Set(inputs.map(({ id }) => id)).size).toBe(inputs.length);
    expect(inputs.every(({ die }) => die >= 1 && die <= 600) && inputs.some(({ die }) => die > 1)).toBe(true);
    expect(await inputsOf(1)).toEqual(inputs);
    expect(await inputsOf(6)).not.toEqual(inputs);
  });

  it("get the real clock and fresh nonces in a cluster", async () => {
    const system = await RunningSystem.start(looking(readings, echo), "test/unit/conformance/compare/poke.spec");
    try {
      const before = Date.now();
      const answers = [await system.ask("look node"), await system.ask("look node")];
      const [first, second] = answers.map((text) => /\b[0-9a-f]{32}\b/.exec(text)![0]);
      expect(first).not.toBe(second);
      const now = Number(/now\W+(\d+)/.exec(answers[0]!)![1]);
      expect(now).toBeGreaterThanOrEqual(before);
      expect(now).toBeLessThanOrEqual(Date.now());
    } finally {
      await system.remove();
    }
  });
});

it.each([
  [{ now: "clock" }, "`now` of `admit` must be an object with one of `clock`,"],
  [{ now: { clock: "nov" } }, "did you mean now?"],
  [{ now: { clock: [] } }, "needs a list of instants"],
  [{ now: { clock: [0], unit: 5 } }, "has `unit`"],
  [{ later: { clock: [0] } }, "`admit` reads the clock twice"],
  [{ pause: { integer: [0, 100] } }, "as in `samples: [0, 100]`"],
  [{ pause: { integer: [0, 1], samples: [2] } }, "integers from 0 to 1"],
  [{ pause: { integer: [2, 1] } }, "needs a range"],
  [{ pause: { oneOf: [] } }, "at least one value"],
  [{ pause: { fraction: [1] } }, "excluding 1"],
  [{ pause: { nonce: 0 } }, "the number of nonces"],
  [{ pause: { nonce: 1, samples: [] } }, "does not go with `nonce`"],
  [{ from: { nonce: 1 } }, "has a reserved name"],
])("rejects the readings %j", async (readings, expected) => {
  expect((await failureOf(limiterModel, { Server: limiter(readings as never) })).replace(/\s+/g, " ")).toContain(
    expected,
  );
});

it("is suggested for code that calls Date.now() or Math.random()", async () => {
  for (const [read, reading] of [
    [() => Date.now(), "clock"],
    [() => Math.random(), "fraction"],
  ] as const) {
    const { message } = await errorOf(lockstep(looking({}, () => ({ state: { value: read() } }))));
    expect(message).toMatch(new RegExp(`\`readings\`[^]*${reading}:`));
  }
});
