/** Builds the start of a fault-free run from a row, without decoding the row. */
import type { InFlightMessage } from "../goal/fault-free-calls.ts";
import type { Environment, FaultFreeStart } from "../goal/fault-free-run.ts";
import { readSetOf } from "../memo/read-set.ts";
import type { FaultFreeStarts } from "../product/fault-free-starts.ts";
import type { Sides } from "../product/outcome.ts";
import type { Message } from "./inbox-column.ts";
import { RowTable } from "./row-table.ts";
import type { Cursor } from "./transition.ts";

/** Returns a function that computes the start for the cursor's row, given the id of its running timers. */
export function rowStarts(
  cursor: Cursor,
  { model, nodes }: Sides,
  starts: FaultFreeStarts,
): (timers: number) => FaultFreeStart {
  const { layout, row } = cursor;
  const environments = new RowTable<Environment>(
    layout,
    readSetOf(model.machine.model, { variables: model.memory.has }),
  );
  const learnEnvironment = () => starts.environmentOf(cursor.state);
  const known = new Map<Message, InFlightMessage>();
  const convert = (message: Message): InFlightMessage => {
    let converted = known.get(message);
    if (!converted) {
      converted = starts.messageOf(message.envelope, cursor.state);
      known.set(message, converted);
    }
    return converted;
  };
  return (timers) => {
    const columns = nodes.map((_node, at) => layout.variables[at]!.values[row[at]!]!);
    return starts.startOf(
      columns.map(({ node }) => node!),
      (at) => columns[at]!.isWaiting,
      timers,
      starts.deliversMessages ? layout.messagesOf(row).map(convert) : [],
      environments.get(row, learnEnvironment),
    );
  };
}
