/**
 * Tests the `goal`, which finds code that waits forever. The model allows each step of such code, so the bug shows only
 * in a fault-free run.
 */
import { expect, it } from "vitest";
import { lockstep, type Process, type Protocol, type Step } from "../../../../src/index.ts";
import { coordinator, manager } from "../../../unit/conformance/compare/two-phase-commit.ts";

interface Outcome {
  readonly decision?: string;
  readonly vote?: string;
}
const protocol: Protocol = {
  model: "models/two-phase-commit.spec",
  config: "recovers",
  set: { Managers: 2, "crash.total": 1 },
  processes: { Coordinator: coordinator, ResourceManager: manager },
  goal: {
    requests: ["r1", "r2"].map((to) => ({ type: "prepare", to, once: true })),
    missing(states: ReadonlyMap<string, Outcome>) {
      const open = [...states].find(([, { decision, vote }]) => !["Committed", "Aborted"].includes(decision ?? vote!));
      return open && `${open[0]} has no decision`;
    },
  },
};
const failureOf = (processes: Protocol["processes"], goal = protocol.goal): Promise<string> =>
  lockstep({ ...protocol, goal }, processes).then(
    () => "nothing was found",
    ({ message }: Error) => message,
  );
const changed = (process: Process, change: (step: Step | undefined, type: string) => Step | undefined): Process => ({
  ...process,
  step: (state, input, me) => change(process.step(state, input, me) as Step | undefined, input.type),
});

it("passes when the goal is reached from every product state", async () => {
  expect((await lockstep(protocol)).pairs).toBe(261);
});

it("delivers each timer with the name of its own node, even if another node runs an equal timer", async () => {
  const contract: Protocol["contract"] = {
    "timers are local": ({ me, input }) =>
      input?.type === "inquiry" && input.from !== me.name ? `${me.name} got the timer of ${input.from}` : undefined,
  };
  expect((await lockstep({ ...protocol, contract })).pairs).toBe(261);
});

it("finds code that stops making progress", async () => {
  const trusting = changed(manager, (step) => step && { ...step, later: undefined });
  const report = await failureOf({ ResourceManager: trusting });
  expect(report).toMatch(
    /^✗ the code does not reach its goal: r\d has no decision {4}from a state reached in \d steps?/,
  );
  expect(report).toMatch(/ {2}end {4}after \d+ steps? without faults: no message is in flight and no timer is running/);
  expect(report.replace(/\s+/g, " ")).toContain(
    "fails when checked against TwoPhase (recovers): the code does not reach its goal",
  );
});

it("finds code that cycles forever", async () => {
  const deaf = changed(manager, (step, type) => (type === "Commit" || type === "Abort" ? undefined : step));
  const report = await failureOf({ ResourceManager: deaf });
  expect(report).toContain("the state repeats, so the run cycles forever");
  expect(report).toMatch(/r1 +timer inquiry/);
});

it("finds unanswered requests, and contract violations that occur only in the fault-free phase", {
  tags: "slow",
}, async () => {
  const goal = { missing: () => undefined, requests: [{ type: "outcome" }] };
  expect(await failureOf({}, goal)).toContain("no node answered outcome");
  const answering: Process = {
    ...coordinator,
    step: (state, input, me) =>
      input.type === "outcome" ? { send: { type: "outcome", to: input.from } } : coordinator.step(state, input, me),
  };
  expect(await failureOf({ Coordinator: answering }, goal)).toBe("nothing was found");
  const never = { ...goal, isAnswer: ({ type }: { readonly type: string }) => type !== "outcome" };
  expect(await failureOf({ Coordinator: answering }, never)).toContain("no node answered outcome");
  const contract = {
    "outcome is never requested": ({ input }: { readonly input?: { readonly type: string } }) =>
      input?.type === "outcome" ? "outcome is requested" : undefined,
  };
  const broken = lockstep({ ...protocol, goal, contract });
  await expect(broken).rejects.toThrow(
    /contract: outcome is requested .* rule +outcome is never requested.* receives request outcome /s,
  );
});

it("requires code for every process type", async () => {
  const some = lockstep({ ...protocol, processes: { ResourceManager: manager } });
  await expect(some).rejects.toThrow("a `goal` needs code for every process, but Coordinator has none");
});
