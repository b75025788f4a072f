/** Remembers which columns a move changes, so that the exhaustive search can make most moves without `Transitions.apply`. */
import type { NodeMove } from "./node-column.ts";
import { columns, type Row } from "./rows.ts";
import type { System } from "./system.ts";
import { isPromptTimer } from "./timer-keys.ts";

/** Makes a move with one look-up, if `addShortcut` has seen it in an equivalent row. Returns whether it has. */
export function takeShortcut(row: Row, move: NodeMove, target: Row): boolean {
  const shortcut = move.shortcuts?.get(row[move.keyColumn]!);
  const time = row[columns.time]!;
  if (shortcut === undefined || (shortcut.time !== time && shortcut.time >= 0)) return false;
  target.set(row);
  target[move.keyColumn] = shortcut.keyValue;
  target[shortcut.ownerColumn] = shortcut.ownerValue;
  return true;
}

/** Remembers the only outcome of the move that `Transitions.apply` has just made, unless it involves other nodes. */
export function addShortcut(system: System, row: Row, move: NodeMove, target: Row): void {
  const { owner, kind, call } = move;
  const { lastStep, lastStoreStep } = system.transitions;
  if (!owner || target[columns.violation] !== 0 || lastStep?.edits.length) return;
  // Whether a wait may be slow depends on the other nodes.
  if (lastStep?.openings.length) return;
  if (call?.request.hasCallback || isPromptTimer(move, owner.valueIn(row))) return;
  if (move.ending?.refusalLimit || (kind === "crash" && owner.callerEdits.crash(owner.valueIn(row).state))) return;
  if (kind === "connect" || kind === "refuse") return;
  if ((kind === "arrive" || kind === "start") && system.stages) return;
  const dependsOnTime = lastStep?.dependsOnTime ?? lastStoreStep?.readsClock ?? false;
  const ownerColumn = columns.actors + owner.index;
  if (kind === "arrive") move.keyColumn = columns.actors + call!.target;
  else if (kind === "crash" || kind === "fail") move.keyColumn = columns[kind];
  else move.keyColumn = dependsOnTime ? columns.time : columns.violation;
  move.shortcuts ??= new Map();
  move.shortcuts.set(row[move.keyColumn]!, {
    ownerColumn,
    ownerValue: target[ownerColumn]!,
    keyValue: target[move.keyColumn]!,
    time: dependsOnTime ? row[columns.time]! : -1,
  });
}
