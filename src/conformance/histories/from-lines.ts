/** The history that the lines of a trace tell, without a file. */
import type { OperationLine } from "../../base/log/index.ts";
import { EventReader } from "./history-event.ts";
import type { History } from "./operation.ts";
import { Pairing } from "./pairing.ts";

/** Lines are numbered from 1: so are the places of operations, which have one less. */
export function historyOfLines(lines: readonly OperationLine[]): History {
  const [events, pairing] = [new EventReader(), new Pairing()];
  for (const [at, line] of lines.entries()) {
    const event = events.read({ ...line } as never);
    if (!("value" in event) || pairing.add(event.value, at + 1)) break;
  }
  return pairing.history();
}
