/** Builds a history from the operation lines of a trace that is already in memory. */
import type { OperationLine } from "../../base/log/index.ts";
import { EventReader } from "./history-event.ts";
import type { History } from "./operation.ts";
import { Pairing } from "./pairing.ts";

/** Line numbers start at 1, so an event's position in the history is its line number minus one. */
export function historyOfLines(lines: readonly OperationLine[]): History {
  const [events, pairing] = [new EventReader(), new Pairing()];
  for (const [at, line] of lines.entries()) {
    const event = events.read({ ...line } as never);
    if (!("value" in event) || pairing.add(event.value, at + 1)) break;
  }
  return pairing.history();
}
