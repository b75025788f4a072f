/** Stops the phases that follow a search. The clock counts the interpreter's expansions, so nothing depends on timing. */
import { expect, it } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import type { CheckerEnvironment } from "../../../../src/checker/driver/request/environment.ts";
import { checkModel } from "../../../../src/checker/driver/search/check-model.ts";
import { simulateModel } from "../../../../src/checker/driver/walks/simulate.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { usualRequest } from "../../../unit/checker/search/liveness/check.ts";

const dials = "model Dials process Dial as d[1..4] { durable x: 0..9 = 0 action turn { x := (x + 1) mod 10 } }";
const display = { show() {}, clear() {} };
const idle: CheckerEnvironment = {
  now: () => 0,
  onInterrupt: () => () => {},
  yieldToEventLoop: async () => {},
  cancellable: (work) => ({ value: work() }),
};

it.each(["time", "interrupted"])("shrinking a walk stops, and keeps the violation (%s)", async (limit) => {
  const machine = createMachine(modelIn(`${dials} invariant P: ∀ p ∈ Dial: p.x < 9`));
  const handlers: (() => void)[] = [];
  let isShrinking = false;
  let expansions = 0;
  const expand: typeof machine.expand = (state) => {
    if (isShrinking && ++expansions === 5 && limit === "interrupted") for (const handler of handlers) handler();
    return machine.expand(state);
  };
  const request = { ...usualRequest, walks: 1, maxTime: limit === "time" ? 5 : undefined };
  const { verdict, simulation } = await simulateModel(
    { ...machine, expand },
    request,
    new Supervisor(
      {
        ...idle,
        now: () => 1000 * expansions,
        onInterrupt(handler) {
          handlers.push(handler);
          return () => {};
        },
        showProgress(phase) {
          isShrinking ||= phase === "shrinking the trace";
          return display;
        },
      },
      request,
    ),
  );
  expect([verdict.findings[0]?.kind, simulation.found?.shortest]).toEqual(["violated", false]);
  // Reordering the trace takes one more swap, of two expansions.
  expect(expansions).toBe(7);
});

/** An environment in which a second passes whenever the clock is read, so every step is slow. */
function slow(): CheckerEnvironment {
  let readings = 0;
  return { ...idle, now: () => 1000 * readings++ };
}

it.each([false, true])("a slow walk yields before each step, and stops there (guided: %s)", async (guided) => {
  const machine = createMachine(modelIn(`${dials} invariant P: ∀ p ∈ Dial: p.x < 10`));
  const handlers: (() => void)[] = [];
  let yields = 0;
  const { verdict, simulation } = await simulateModel(
    machine,
    { ...usualRequest, guided },
    new Supervisor({
      ...slow(),
      onInterrupt(handler) {
        handlers.push(handler);
        return () => {};
      },
      async yieldToEventLoop() {
        if (++yields === 3) for (const handler of handlers) handler();
      },
    }),
  );
  expect([verdict.limit, simulation.walks]).toEqual(["interrupted", 1]);
  expect(simulation.steps).toBeLessThanOrEqual(4);
});

it.each([false, true])("cancelling a walk keeps the violation of an earlier one (guided: %s)", async (guided) => {
  const machine = createMachine(modelIn(`${dials} invariant P: ∀ p ∈ Dial: p.x < 2`));
  let slices = 0;
  // The violation takes at most five steps, so the tenth slice lies in the first few walks.
  const cancellable: CheckerEnvironment["cancellable"] = (work) =>
    ++slices === 10 ? { ended: "interrupted" } : { value: work() };
  const { verdict, simulation } = await simulateModel(
    machine,
    { ...usualRequest, guided },
    new Supervisor({ ...slow(), cancellable }),
  );
  expect([verdict.limit, verdict.findings[0]?.kind, simulation.found?.walk]).toEqual(["interrupted", "violated", 1]);
  expect(simulation.walks).toBeLessThan(8);
});

it.each([
  [false, 9, 1],
  [false, 10, 0],
  [true, 9, 1],
  [true, 10, 0],
])(
  "the speed of walks does not change their result (guided: %s, x < %i)",
  { tags: "slow" },
  async (guided, limit, findings) => {
    const machine = createMachine(modelIn(`${dials} invariant P: ∃ p ∈ Dial: p.x < ${limit}`));
    const resultWith = async (environment: CheckerEnvironment) => {
      const { verdict, simulation } = await simulateModel(
        machine,
        { ...usualRequest, guided, walks: 600 },
        new Supervisor(environment),
      );
      expect(verdict.findings).toHaveLength(findings);
      return { ...simulation, seconds: 0 };
    };
    expect(await resultWith(slow())).toEqual(await resultWith(idle));
  },
);

it("an interrupt is reported as one if the workers of a simulation are stuck", async () => {
  const machine = createMachine(modelIn(`${dials} invariant P: True`));
  const handlers: (() => void)[] = [];
  const computer: CheckerEnvironment["computer"] = {
    cores: 2,
    freeMemory: () => 2 ** 30,
    cpuSeconds: () => undefined,
    peakMemory: () => undefined,
    async sleep() {
      for (const handler of handlers) handler();
    },
    startWorker: () => ({ send() {}, onReport() {}, onEnd() {}, async end() {} }),
  };
  const onInterrupt = (handler: () => void) => {
    handlers.push(handler);
    return () => {};
  };
  const { verdict } = await simulateModel(
    machine,
    { ...usualRequest, workers: 2 },
    new Supervisor({ ...idle, computer, onInterrupt }),
  );
  expect(verdict).toMatchObject({ limit: "interrupted", findings: [] });
});

it.each(["building the state graph", "behaviours"])("cancelling %s keeps the result of the search", async (stopped) => {
  const machine = createMachine(
    modelIn(`${dials} invariant P: True property Q: always eventually (∀ p ∈ Dial: p.x = 0)`),
  );
  let isStopped = false;
  const verdict = await checkModel(
    machine,
    { ...usualRequest, exact: true },
    new Supervisor({
      ...idle,
      cancellable: (work) => (isStopped ? { ended: "time" } : { value: work() }),
      showProgress(phase) {
        isStopped ||= phase === stopped;
        return display;
      },
    }),
  );
  expect(verdict).toMatchObject({ limit: "time", properties: [{ verdict: "holds" }, { verdict: "unknown" }] });
});

/** A machine that counts the expansions that could not be cancelled. */
function watched(text: string, cancels: boolean) {
  const machine = createMachine(modelIn(`${dials} ${text}`));
  const seen = { depth: 0, uncancellable: 0 };
  const expand: typeof machine.expand = (state) => {
    if (seen.depth === 0) seen.uncancellable++;
    else if (cancels) throw seen;
    return machine.expand(state);
  };
  const cancellable: CheckerEnvironment["cancellable"] = (work) => {
    seen.depth++;
    try {
      return { value: work() };
    } catch (error) {
      if (error !== seen) throw error;
      return { ended: "time" };
    } finally {
      seen.depth--;
    }
  };
  return { machine: { ...machine, expand }, environment: { ...idle, cancellable }, seen };
}

it("cancelling the replay of a walk names the violation", async () => {
  const { machine, environment } = watched("invariant P: ∀ p ∈ Dial: p.x < 9", true);
  const { verdict } = await simulateModel(machine, { ...usualRequest, walks: 1 }, new Supervisor(environment));
  expect(verdict).toMatchObject({ limit: "time", found: ["P"], findings: [] });
});

it("can cancel building and validating a behaviour", async () => {
  const { machine, environment, seen } = watched("property Q: always eventually (∀ p ∈ Dial: p.x = 0)", false);
  const { findings } = await checkModel(machine, usualRequest, new Supervisor(environment));
  expect([findings[0]?.kind, seen.uncancellable]).toEqual(["liveness", 0]);
});

it("reports the time that the progress line shows, which includes compilation", async () => {
  let time = 0;
  const cancellable: CheckerEnvironment["cancellable"] = (work) => {
    time = 5000;
    return { value: work() };
  };
  const machine = createMachine(modelIn(`${dials} invariant P: ∀ p ∈ Dial: p.x = 0`));
  const verdict = await checkModel(machine, usualRequest, new Supervisor({ ...idle, now: () => time, cancellable }));
  expect(verdict.statistics.seconds).toBe(5);
});
