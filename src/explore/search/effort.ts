/**
 * Measures the effort of a search in counted work, so that a budget ends at the same step on every machine. The unit is
 * one to three milliseconds of CPU time.
 */
import type { System } from "../system/system.ts";

const costs = { state: 0.005, nodeStep: 0.05, storeStep: 0.1, sourceCharacter: 1 / 50_000, serverRequest: 5 };

/** The effort that has gone into a system's tables, plus that of checking this many states. */
export function effortOf(system: System, states = 0): number {
  let effort =
    states * costs.state +
    system.transitions.storeSteps * costs.storeStep +
    system.serverRequests * costs.serverRequest;
  for (const { table } of system.nodes) {
    const { steps, replayedSteps } = table.statistics;
    effort += (steps + replayedSteps) * costs.nodeStep + table.evaluatedSource * costs.sourceCharacter;
  }
  return effort;
}
