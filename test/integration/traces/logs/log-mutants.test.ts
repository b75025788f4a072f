/**
 * Mutation tests for log validation. Each mutant is an accepted log, written by separate processes, with one value
 * altered, one event dropped or two events swapped. A raw edit of the file is nearly always detected. If event numbers,
 * clocks and the `end` line are repaired too, some mutants are valid behaviours; `couldHaveBeen` defines which, and the
 * tests check it.
 */
// @module-tag slow
import { expect, it } from "vitest";
import type { EventLine, TraceLine, VectorClock } from "../../../../src/base/log/index.ts";
import { standardSample } from "../../../sample.ts";
import { logMutantTests } from "./log-mutants.suite.ts";
import { couldHaveBeen } from "./log-mutants.ts";

it("explains a dropped abort by the restart that aborts again", () => {
  const toManagers = ["r1", "r2"].map((to) => ({ message: "Abort", from: "coordinator", to, fields: {} }));
  const aborted = { decision: "Aborted" };
  const hears = (node: string, vc: VectorClock): TraceLine => ({
    ...{ node, i: 1, action: "on Abort", set: { vote: "Aborted" }, vc },
    msg: { received: { message: "Abort", from: "coordinator", to: node, fields: {} } },
  });
  const abort = { node: "coordinator", i: 1, action: "abort", set: aborted, msg: { sent: toManagers } } as const;
  const lines: readonly TraceLine[] = [
    { ...abort, vc: { coordinator: 1 } },
    { fault: "crash", node: "coordinator", i: 1 },
    { fault: "restart", node: "coordinator", i: 1, set: { ...aborted, prepared: [] }, msg: { sent: toManagers } },
    hears("r1", { coordinator: 1, r1: 1 }),
  ];
  const dropped = { kind: "dropped event", what: "abort", lines: [], events: [lines[0] as EventLine] } as const;
  expect(couldHaveBeen(dropped, lines)).toBe(true);
  expect(couldHaveBeen(dropped, lines.with(2, { fault: "heal" }))).toBe(false);
});

logMutantTests(standardSample);
