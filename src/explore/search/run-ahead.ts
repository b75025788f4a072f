/**
 * A breadth-first search jumps between states, so a server would be reset and given a whole history for nearly every new
 * request. After such a request, this follows the run further while it keeps leading to new ones. It only fills tables.
 */

import { isRefusal } from "../stores/index.ts";
import { columns, type Row } from "../system/rows.ts";
import type { System } from "../system/system.ts";

const maxSteps = 40;

/** Overwrites `system.enabled.moves`. Returns false if a step was refused, which is too slow to repeat. */
export function runAhead(system: System, start: Row): boolean {
  let [row, target]: [Row, Row] = [start.slice(), system.newRow()];
  try {
    for (let steps = 0; steps < maxSteps && row[columns.violation] === 0; steps++) {
      system.enabled.list(row);
      const moves = system.enabled.moves.slice(0, system.enabled.regularCount);
      const requests = moves.filter(({ kind, call }) => kind === "arrive" && call!.request.connection);
      const other = moves.find((move) => !requests.includes(move));
      const known = system.serverRequests;
      if (!requests.some((move) => system.transitions.apply(row, move, 0, target) && system.serverRequests > known)) {
        if (!other) break;
        system.transitions.apply(row, other, 0, target);
      }
      [row, target] = [target, row];
    }
  } catch (problem) {
    // The search meets the same problem later, unless a shorter run fails first.
    if (!isRefusal(problem)) throw problem;
    return false;
  }
  return true;
}
