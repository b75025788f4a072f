/** Tests that the schedules of lock-step run to their ends. The search would silently stop earlier. */
import { expect, it } from "vitest";
import { Run } from "./schedule.ts";
import * as schedules from "./schedules.ts";

it.each([
  ["newerFirst", schedules.newerFirst, 3, 3, { phase: "Leading", next: 4 }],
  ["olderFirst", schedules.olderFirst, 3, 2, { phase: "Leading", round: 2, executed: 1, next: 4 }],
  ["fiveServers", schedules.fiveServers, 5, 4, { phase: "Preparing", round: 2 }],
] as const)("the schedule %s runs to its end", (_name, schedule, Servers, node, expected) => {
  const run = new Run({ Servers, Window: 3, Batch: 2 });
  schedule(run);
  expect(run.history.at(-1)![node - 1]).toMatchObject(expected);
});
