/** Checks a model with and without dead-data removal, and compares the results. */
import { deepStrictEqual, ok } from "node:assert/strict";
import { Supervisor } from "../../../src/base/support/index.ts";
import { type Finding, findingKind, type Verdict } from "../../../src/checker/counterexample/index.ts";
import type { CheckerEnvironment } from "../../../src/checker/driver/index.ts";
import { checkSafety } from "../../../src/checker/driver/search/safety.ts";
import { limitsOf } from "../../../src/checker/engine/index.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { coverageMarksOf, deadDataOf, type Model, symmetryOf } from "../../../src/language/ir/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { reachableStates } from "../reachable-states.ts";

export const idle: CheckerEnvironment = {
  now: () => 0,
  onInterrupt: () => () => {},
  yieldToEventLoop: async () => {},
  cancellable: (work) => ({ value: work() }),
};

export const checker = { checkSafety, createMachine };

/** Which of two errors at the same depth comes first is not specified, so errors have no location here. */
const summaryOf = (finding: Finding): string =>
  `${findingKind(finding)} ${"property" in finding ? finding.property?.name : ""} ${"trace" in finding ? finding.trace?.steps.length : ""}`;

function marksOfActionsWithoutStep(model: Model): readonly number[] {
  const stepless = new Map(coverageMarksOf(model).actions);
  for (const { expansion } of reachableStates(createMachine(model)))
    for (const { label } of expansion?.steps ?? []) {
      stepless.delete(label.action);
      if (label.handshake) stepless.delete(label.handshake.handler);
    }
  return [...stepless.values()];
}

/** `run` selects the options. Throws an `AssertionError` if the results differ. `reducing` may have a planted bug. */
export async function compareRemoval(model: Model, run: number, reducing = checker) {
  if (limitsOf(model).length > 0) throw new NothingCompared("the engine does not support the model");
  if (!deadDataOf(model, false)) throw new NothingCompared("the model has no dead data");
  const { sorts } = symmetryOf(model);
  const request = {
    engine: "compiled",
    exact: false,
    continue: run % 4 !== 3,
    deadlock: run % 5 !== 4,
    renaming: run % 3 === 2 ? { sorts, fewStates: 0, use: { types: [], refused: [], exact: true } } : undefined,
  } as const;
  const { verdict: whole } = await checkSafety(
    createMachine(model),
    { ...request, maxStates: 5000 },
    new Supervisor(idle),
  );
  if (whole.limit) throw new NothingCompared("the model is too large");
  const forced = { ...request, removesDeadData: "always" } as const;
  const { verdict: reduced } = await reducing.checkSafety(reducing.createMachine(model), forced, new Supervisor(idle));
  const findingsOf = ({ findings }: Verdict) => findings.map(summaryOf).sort();
  deepStrictEqual(findingsOf(reduced), findingsOf(whole));
  if (request.continue) deepStrictEqual(reduced.properties, whole.properties);
  deepStrictEqual(reduced.statistics.fullNetworks, whole.statistics.fullNetworks);
  const lostMarks = [...(whole.marks?.keys() ?? [])].filter((at) => whole.marks![at]! > reduced.marks![at]!);
  if (lostMarks.length > 0) {
    // An action that a full network cuts counts as enabled. With more room, it may turn out to have no step.
    const stepless = marksOfActionsWithoutStep(model);
    ok(
      lostMarks.every((mark) => stepless.includes(mark)),
      "the removal adds no false vacuity warning",
    );
  }
  return { whole, reduced, isMerged: reduced.statistics.states < whole.statistics.states };
}
