/**
 * Enumerates the orders in which rows are run to test whether the order matters: all permutations or, if there are too
 * many, the given order and its reverse.
 */
import { maxComparedIterations, type OrderProof } from "../../../language/ir/index.ts";
import type { Routine } from "../code/routine.ts";
import { countedLoop } from "../code/values.ts";
import { type Code, i32, local, select } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop } from "../wasm/structure.ts";

/** Maps a position to the index of the row at that position. */
export type RowAt = (position: Code) => Code;

export const identityOrder: RowAt = (position) => position;

/** Runs `body` for each order. Order 0 is the given one. `rows` is repeatable code for the number of rows. */
export function eachOrder(
  routine: Routine,
  rows: Code,
  proof: Exclude<OrderProof, "text">,
  body: (rowAt: RowAt, number: Code) => Code,
): Code {
  if (proof === "some") {
    const last = i32.sub(rows, i32.const(1));
    return countedLoop(routine, i32.const(0), i32.const(2), (number) =>
      body((position) => select(i32.sub(last, position), position, number), number),
    );
  }
  const list = routine.temporary(maxComparedIterations);
  const [number, rest, other, row] = [routine.local(), routine.local(), routine.local(), routine.local()];
  const cell = (position: Code): Code => i32.add(list.base, i32.shl(position, i32.const(2)));
  const rowAt: RowAt = (position) => i32.load(cell(position), list.offset);
  // Decode the order number as a factorial-base Fisher–Yates shuffle: swap the first row with any row, the second with
  // any of the rest, and so on.
  const arrange = [
    local.set(rest, local.get(number)),
    countedLoop(routine, i32.const(0), rows, (at) => i32.store(cell(at), at, list.offset)),
    countedLoop(routine, i32.const(0), rows, (at) => {
      const left = i32.sub(rows, at);
      return [
        local.set(other, i32.add(at, i32.remU(local.get(rest), left))),
        local.set(rest, i32.divU(local.get(rest), left)),
        local.set(row, rowAt(at)),
        i32.store(cell(at), rowAt(local.get(other)), list.offset),
        i32.store(cell(local.get(other)), local.get(row), list.offset),
      ];
    }),
  ];
  const [again, done] = [new Label("orders"), new Label("no more orders")];
  return [
    local.set(number, i32.const(0)),
    block(
      done,
      loop(again, [
        arrange,
        jumpIf(local.get(rest), done),
        body(rowAt, local.get(number)),
        local.set(number, i32.add(local.get(number), i32.const(1))),
        jump(again),
      ]),
    ),
  ];
}
