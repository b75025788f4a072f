/** Checks two-phase commit against the bundled model, first correct and then with textbook bugs. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";
import { coordinator, manager } from "../../../unit/conformance/compare/two-phase-commit.ts";

const model = "models/two-phase-commit.spec";
const options = { config: "recovers", set: { Managers: 2 } };
const right = { Coordinator: coordinator, ResourceManager: manager };

it("conforms to the model, with crashes", async () => {
  const report = await lockstep(model, right, options);
  expect(report).toMatchObject({ pairs: 632, steps: 2305, cut: 0, unsent: 0, never: [] });
});

type Changes = {
  [type: string]: (step: Exclude<ReturnType<Process["step"]>, readonly unknown[]>, state: { vote?: string }) => unknown;
};
const changed = (process: Process, changes: Changes): Process => ({
  ...process,
  step(state, input, me) {
    const step = process.step(state, input, me) as never;
    return (changes[input.type]?.(step, state) ?? step) as ReturnType<Process["step"]>;
  },
});

const plantedBugs: { readonly [name: string]: readonly [processes: Partial<typeof right>, shows: string] } = {
  "a vote that is sent but not written": [
    { ResourceManager: changed(manager, { prepare: (step) => ({ ...step, store: {} }) }) },
    "r1.vote on disk  Working   Prepared",
  ],
  "a vote that is sent before it is written": [
    { ResourceManager: changed(manager, { prepare: (step) => step && [{ send: step.send }, { ...step, send: [] }] }) },
    "r1.vote   Working   Prepared",
  ],
  "a manager that changes its vote": [
    {
      ResourceManager: changed(manager, {
        chooseToAbort: (_step, { vote }) =>
          vote === "Prepared" ? { state: { vote: "Aborted" }, store: { vote: "Aborted" } } : undefined,
      }),
    },
    "vote = Working is false",
  ],
  "a commit that is sent but not written": [
    { Coordinator: changed(coordinator, { Ready: (step) => step && { ...step, store: undefined } }) },
    "coordinator.committed on disk  False     True",
  ],
  "a commit after the first vote": [
    {
      Coordinator: changed(coordinator, {
        Ready: (step) =>
          step?.state && {
            state: { ...step.state, committed: true, decision: "Committed" },
            store: { committed: true },
            send: { type: "Commit", to: ["r1", "r2"] },
          },
      }),
    },
    "coordinator.decision",
  ],
  "a decision that is written but not recovered": [
    {
      Coordinator: {
        ...coordinator,
        recover: ({ committed = false }) => ({ committed, decision: "Open", prepared: [] }),
      },
    },
    "coordinator.decision  Open      Committed",
  ],
  "an abort after a restart with a commit on the disk": [
    { Coordinator: changed(coordinator, { restart: () => ({ send: { type: "Abort", to: ["r1", "r2"] } }) }) },
    "coordinator ─Abort→ r1, r2",
  ],
};

it.each(Object.entries(plantedBugs))("finds %s", async (_name, [processes, shows]) => {
  expect(await failureOf(model, { ...right, ...processes }, options)).toContain(shows);
});
