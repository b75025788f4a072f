/**
 * Checks that `lockstep` and `simulate` reject unless every requested check is decided, and list each one in `checks`.
 */
import { describe, expect, it } from "vitest";
import { programProcess } from "../../../src/conformance/compare/index.ts";
import {
  type CheckItem,
  lockstep,
  type Process,
  type Protocol,
  rules,
  simulate,
  type Workload,
} from "../../../src/index.ts";
import { simulatorOf } from "../../unit/conformance/simulation/simulators.ts";

const model = new URL("../../unit/api/switch.spec", import.meta.url);
const lamp: Process = {
  recover: ({ lit = false }) => ({ lit }),
  step: ({ lit }, { type }) => (type === "toggle" ? { state: { lit: !lit }, store: { lit: !lit } } : undefined),
};
const idle: Process = { recover: () => ({ lit: false }), step: () => undefined };
const protocolOf = (code: Process, more: Partial<Protocol> = {}): Protocol => ({
  model,
  processes: { Lamp: { matching: "inferred", ...code } },
  ...more,
});

interface Checks {
  readonly checks: readonly CheckItem[];
}
const listOf = ({ checks }: Checks) =>
  checks.map(({ name, verdict, reason }) => `${name}: ${verdict}${reason ? `: ${reason}` : ""}`);
/** Lists the `checks` of the rejection. */
const rejected = (result: Promise<Checks>) => result.then((found) => ["resolved", ...listOf(found)], listOf);
const verdicts = async (result: Promise<Checks>) => (await result).checks.map(({ verdict }) => verdict);

describe("lockstep", () => {
  const goal = { missing: () => undefined };

  it("lists the checks in a field that JSON keeps", async () => {
    const result = await lockstep(protocolOf(lamp, { contract: { any: () => undefined }, goal }));
    expect(listOf(result)).toEqual([
      "conforms to Switch: holds",
      "satisfies its contract: holds",
      "reaches its goal: holds",
    ]);
    expect(JSON.parse(JSON.stringify(result)).checks).toEqual(result.checks);
  });

  it("lists what `partial` excludes, and still requires one step", async () => {
    expect(await verdicts(lockstep(protocolOf(lamp), {}, { maxStates: 3, partial: true }))).toEqual([
      "holds",
      "not requested",
    ]);
    expect((await rejected(lockstep(protocolOf(lamp), {}, { maxStates: 1, partial: true })))[0]).toMatch(
      /undecided: .* no step/,
    );
    expect(await rejected(lockstep(protocolOf(lamp, { goal }), {}, { maxStates: 3 }))).toEqual([
      expect.stringContaining("undecided: more product states remain"),
      expect.stringContaining("undecided: more product states remain"),
    ]);
  });

  it("does not count a restart as a step", async () => {
    expect(await rejected(lockstep(protocolOf(idle)))).toEqual([
      expect.stringContaining("undecided: the code does not react to any event"),
    ]);
  });

  it("leaves the goal undecided when a run is abandoned, and decides it with more steps", async () => {
    const counting: Process = {
      recover: (disk, me) => ({ ...lamp.recover(disk, me), ticks: 0 }),
      step(state, input) {
        if (input.type === "toggle") return { state: { ...state, lit: !state.lit }, store: { lit: !state.lit } };
        if (input.type === "count") return { state: { ...state, ticks: state.ticks + 1 } };
      },
    };
    const requests = [{ type: "count" }];
    const answering: Process = {
      ...counting,
      step: (state, input, me) =>
        input.type === "count" && state.ticks >= 3100
          ? { send: { type: "done", to: input.from } }
          : [counting.step(state, input, me) ?? {}, { later: { type: "toggle", after: 1 } }].flat(),
    };
    const slow = { ...goal, requests };
    const error = await lockstep(protocolOf(answering, { goal: slow })).catch((problem) => problem);
    expect(listOf(error)[1]).toBe(
      "reaches its goal: undecided: a fault-free run did not reach the goal within 3,000 steps",
    );
    expect(error.message).not.toContain("✗");
    const patient = { ...slow, maxSteps: 10_000 };
    expect(await verdicts(lockstep(protocolOf(answering, { goal: patient })))).toEqual(["holds", "holds"]);
  });

  it("reports an exception of the goal as an error of the definition", async () => {
    const missing = () => JSON.parse("{");
    await expect(lockstep(protocolOf(lamp, { goal: { missing } }))).rejects.toThrow("the goal throws SyntaxError");
  });

  it("rejects with the reason of a signal that is aborted during the goal check", async () => {
    const controller = new AbortController();
    const aborting = { missing: () => void controller.abort(new Error("enough")) };
    await expect(lockstep(protocolOf(lamp, { goal: aborting }), {}, { signal: controller.signal })).rejects.toThrow(
      "enough",
    );
  });

  it("rejects a saved test in a newer format, and names the format", async () => {
    const replay = ["lamp: toggle from client"];
    for (const format of [{}, { replayFormat: "lockstep/replay/1" }, { replayFormat: "lockstep/replay/2" }])
      expect(await verdicts(lockstep(protocolOf(lamp), {}, { replay, ...format }))).toEqual(["holds"]);
    const newer = { replay, replayFormat: "lockstep/replay/3", unknownOption: true };
    await expect(lockstep(protocolOf(lamp), {}, newer)).rejects.toThrow("`lockstep/replay/3` by a newer version");
  });
});

it.each([
  ["lockstep", (protocol: Protocol) => lockstep(protocol, {}, { maxTime: 0.05 })],
  ["simulate", (protocol: Protocol) => simulate(protocol, { maxTime: 0.05 })],
])("%s interrupts a step that never returns at `maxTime`", async (_name, check) => {
  const step = () => {
    for (;;);
  };
  expect(await rejected(check(protocolOf({ ...lamp, step })))).toEqual([
    expect.stringContaining("undecided: the time limit"),
  ]);
});

describe("simulate", () => {
  const workload: Workload = function* (operation) {
    return (yield { request: { type: "call", ...operation }, within: 40 })?.result;
  };
  const serving = (answer: (input: { readonly kind: string }) => object | undefined): Process => ({
    ...lamp,
    step(state, input) {
      if (input.type !== "call") return undefined;
      const fields = answer(input);
      return { state: { lit: !state.lit }, send: fields && { type: "answer", to: input.from, ...fields } };
    },
  });
  const properties = () => ({ Any: () => undefined });
  const unanswered = expect.stringContaining("undecided: no client received a result");
  const conforms = "conforms to Switch in validated runs: holds";

  it.each([
    ["answers nothing", serving(() => undefined)],
    ["answers only with errors", serving(() => ({ error: "busy" }))],
  ])("is undecided for a server that %s", async (_what, server) => {
    for (const seeds of [1, 5])
      expect(await rejected(simulate(protocolOf(server, { workload, object: "register" }), { seeds }))).toEqual([
        "satisfies its rules in simulated runs: holds",
        unanswered,
        unanswered,
        conforms,
      ]);
  });

  it("is not deceived by a workload that makes up results", async () => {
    const trusting: Workload = function* ({ kind }) {
      if (kind !== "write") return undefined;
      yield { request: { type: "call" }, within: 40 };
      return null;
    };
    const protocol = protocolOf(
      serving(() => undefined),
      { workload: trusting, object: "register" },
    );
    expect((await rejected(simulate(protocol, { seeds: 2 })))[2]).toEqual(unanswered);
  });

  it("needs answers without an object too, unless the client does not wait", { tags: "slow" }, async () => {
    const sending = (within: number): Workload =>
      function* () {
        yield { request: { type: "call" }, within };
      };
    const mute = serving(() => undefined);
    expect((await rejected(simulate(protocolOf(mute, { workload: sending(40), properties }))))[1]).toEqual(unanswered);
    expect(await verdicts(simulate(protocolOf(mute, { workload: sending(0), properties })))).toEqual([
      "holds",
      "holds",
      "holds",
    ]);
  });

  it("passes one seed in which correct code happens to answer nothing", async () => {
    const hasty: Workload = function* () {
      return (yield { request: { type: "call" }, within: 8 })?.type;
    };
    const protocol = protocolOf(
      serving(() => ({})),
      { workload: hasty, properties },
    );
    const simulator = simulatorOf(protocol);
    const seed = Array.from({ length: 50 }, (_, at) => at + 1).find((one) => !simulator.run(one).isAnswered);
    expect(seed).toBeDefined();
    const result = await simulate(protocol, { seed, seeds: 1 });
    expect([result.runs, ...listOf(result).slice(1)]).toEqual([1, "responds to its clients: holds", conforms]);
  });

  it("is undecided for an object without a workload, and for a workload without requests", async () => {
    expect((await rejected(simulate(protocolOf(lamp, { object: "register" }), { seeds: 2 })))[1]).toMatch(
      /undecided: .* no `workload`/,
    );
    const passing: Workload = function* () {};
    const found = await rejected(simulate(protocolOf(lamp, { workload: passing, object: "register" }), { seeds: 2 }));
    expect(found[2]).toBe("responds to its clients: undecided: the `workload` sent no requests");
  });

  it.each([
    ["alone", { properties }, [expect.stringContaining("not requested: the runs have no events")]],
    ["together with its model", {}, []],
  ])("is undecided for code that takes no step %s", async (_how, more, validation) => {
    expect(await rejected(simulate(protocolOf(idle, more), { seeds: 3 }))).toEqual([
      expect.stringContaining("undecided: the code never changes its state or sends a message"),
      ...validation,
    ]);
    expect(new Set(await verdicts(simulate(protocolOf(lamp, more), { seeds: 3 })))).toEqual(new Set(["holds"]));
  });

  it("is undecided for a history with too many orders", async () => {
    // No `add` is acknowledged, so any subset of them may have happened, in any order, before the first item is taken.
    const bin: Process = {
      recover: () => ({ lit: false, added: 0 }),
      step(state, { type, kind, from }) {
        if (type !== "call") return undefined;
        if (kind === "add") return { state: { ...state, added: state.added + 1 } };
        return state.added < 14 ? undefined : { send: { type: "answer", to: from, result: 424_242 } };
      },
    };
    const protocol = protocolOf(bin, { workload, object: new URL("./pile.spec", import.meta.url) });
    expect((await rejected(simulate(protocol, { seed: 2, seeds: 1 })))[1]).toMatch(
      /undecided: .* too many orders to search \(seed 2\)/,
    );
  });

  it("is undecided for a run that is cut short", async () => {
    const timers = Array.from({ length: 150 }, (_, id) => ({ type: "poll", id, after: 1 }));
    const busy: Process = {
      ...lamp,
      step: (state, input, me) =>
        input.type === "poll"
          ? { later: timers[input.id] }
          : input.from === me.name && input.type !== "toggle"
            ? { later: timers }
            : lamp.step(state, input, me),
    };
    const goal = { missing: () => "never" };
    const cut = expect.stringContaining("undecided: a run was cut short after 200,000 steps (seed 1)");
    expect(await rejected(simulate(protocolOf(busy, { goal }), { seeds: 1 }))).toEqual([cut, cut, cut]);
  });

  it("does not pass a rule that uses its turn in a promise", async () => {
    const step = rules({
      toggle(turn) {
        turn.keep({ lit: !turn.state.lit });
        void Promise.resolve().then(() => turn.keep({ lit: false }));
      },
    });
    await expect(simulate(protocolOf({ ...lamp, step }), { seeds: 1 })).rejects.toThrow(/after\s+(its|the)\s+rule/);
  });

  it.each([0, -1, Number.NaN])("refuses %d seeds", async (seeds) => {
    await expect(simulate(protocolOf(lamp), { seeds })).rejects.toThrow("expected a number of runs");
  });

  it.each([
    ["alone", { properties }],
    ["together with its model", {}],
  ])("does not query an unresponsive program again, %s", async (_how, more) => {
    const events: string[] = [];
    const silent = programProcess("silent", () => ({
      ask(line) {
        if (!line.includes('"toggle"')) return { answer: line.includes('"input"') ? "null" : '{"lit":false}' };
        events.push("silence");
        return { problem: "did not answer within 20 s", isSilent: true };
      },
      end: () => ({}),
      kill() {},
    }));
    for (const checks of [1, 2]) {
      await expect(simulate(protocolOf(silent, more))).rejects.toThrow("did not answer within 20 s");
      expect(events).toHaveLength(checks);
    }
  });
});
