/** Tests that the schedules of lock-step run to their ends. The search would silently stop earlier. */
import { expect, it } from "vitest";
import { Run } from "./schedule.ts";
import * as schedules from "./schedules.ts";

it.each([
  ["newerFirst", 3, 3, { phase: "Leading", next: 4 }],
  ["olderFirst", 3, 2, { phase: "Leading", round: 2, executed: 1, next: 5 }],
  ["fiveServers", 5, 4, { phase: "Preparing", round: 2 }],
] as const)("the schedule %s runs to its end", (name, Servers, node, expected) => {
  const run = new Run({ Servers, Window: 3, Batch: 2 });
  schedules[name](run);
  expect(run.history.at(-1)![node - 1]).toMatchObject(expected);
});
