/** Tests that a simulated run is deterministic, stops at the first violation, and is minimized for its report. */
import { describe, expect, it } from "vitest";
import type { Process, Protocol } from "../../../../src/index.ts";
import { register } from "./register.ts";
import { firstViolationOf, runs, simulatorOf } from "./simulators.ts";

/** Two nodes share a counter by repeatedly sending their value to each other. */
const counter: Process = {
  recover: (disk) => ({ count: 0, heard: 0, ...disk }),
  step(state, { type, from, count: told }, { peers }) {
    const later = { type: "again", after: "retry" };
    if (type === "start" || type === "restart") return { later };
    if (type === "up" && state.count < 3) return add(state, state.count + 1);
    if (type === "again") return { send: { type: "Count", to: peers, count: state.count }, later };
    if (type === "Count" && told > state.count) return add(state, told);
    return type === "Count" && from ? { state: { ...state, heard: told } } : undefined;
  },
};
const add = (state: object, count: number) => ({ state: { ...state, count }, store: { count } });
const counting: Protocol = {
  model: "count.spec",
  processes: { Node: counter },
  waits: { retry: [20, 40] },
  goal: {
    missing: (states) => (new Set([...states.values()].map(({ count }) => count)).size > 1 ? "they differ" : undefined),
  },
};
const but = (changes: Partial<Process>): Protocol => ({ ...counting, processes: { Node: { ...counter, ...changes } } });

describe("a run", () => {
  it("is deterministic for a given seed", () => {
    const traceOf = (seed: number) => {
      const lines: string[] = [];
      simulatorOf(register).run(seed, (line) => lines.push(line));
      return lines.join("\n");
    };
    expect(traceOf(7)).toBe(traceOf(7));
    expect(traceOf(7)).not.toBe(traceOf(8));
  });

  it("generates spontaneous inputs if the protocol has no workload", async () => {
    const { failure, steps } = await runs(counting, 20);
    expect(failure).toBeUndefined();
    expect(steps).toBeGreaterThan(1000);
  });

  it("fails if the code never reaches its goal", () => {
    const step: Process["step"] = (state, input, me) =>
      input.type === "restart" ? undefined : counter.step(state, input, me);
    expect(firstViolationOf(but({ step }), 40)).toBe("goal: they differ");
  });

  it("fails if a property is violated", () => {
    const properties = () => ({
      Small: (states: ReadonlyMap<string, { count: number }>) =>
        [...states.values()].some(({ count }) => count > 2) ? "somebody counts to 3" : undefined,
    });
    expect(firstViolationOf({ ...counting, properties }, 20)).toBe("Small: somebody counts to 3");
  });

  it("reports implementation errors", () => {
    const step =
      (part: object | undefined): Process["step"] =>
      (_state, { type }) =>
        type === "start" ? part : undefined;
    expect(firstViolationOf(but({ step: () => ({ sent: {} }) as object }), 1)).toContain(
      "has the unknown field `sent`; a step may have state, store",
    );
    expect(firstViolationOf(but({ step: step({ later: { type: "again", after: "soon" } }) }), 1)).toContain(
      "which `waits` does not define; it defines retry",
    );
    const restless: Process["step"] = () => ({ later: { type: "again", after: 0 } });
    expect(firstViolationOf(but({ step: restless }), 1)).toContain("repeats a state without time advancing");
    const hasty = () => {
      throw new Error("not yet");
    };
    expect(firstViolationOf(but({ recover: hasty }), 1)).toContain("throws Error: not yet");
  });
});

describe("a failing run", () => {
  it("is reported with only the faults that it needs", async () => {
    const forgetful: Process["step"] = (state, input, me) => {
      const step = counter.step(state, input, me);
      return step && { ...step, store: undefined };
    };
    const properties = () => {
      const most = new Map<string, number>();
      return {
        Grows: (states: ReadonlyMap<string, { count: number }>) => {
          for (const [name, { count }] of states) {
            if (count < (most.get(name) ?? 0)) return `${name} has ${count} again`;
            most.set(name, count);
          }
          return undefined;
        },
      };
    };
    const { failure } = await runs({ ...but({ step: forgetful }), properties }, 20);
    expect(failure).toMatchObject({ violation: { rule: "Grows" }, explanation: { run: { needed: ["1 crash"] } } });
    expect(JSON.stringify(failure?.explanation)).toContain("restarts");
  });
});

it("checks histories only for parameters that promise linearizability", () => {
  const deaf: Protocol = {
    ...register,
    *workload({ kind }) {
      yield { request: { type: "read" }, within: 1 };
      return kind === "read" ? "never written" : true;
    },
  };
  expect(firstViolationOf({ ...deaf, linearizable: ({ Replicas }) => Replicas > 1 }, 1)).toContain("no order");
  expect(firstViolationOf({ ...deaf, linearizable: ({ Replicas }) => Replicas === 1 }, 1)).toBe("nothing was found");
});
