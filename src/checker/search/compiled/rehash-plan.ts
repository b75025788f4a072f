/**
 * Divides the growth of a visited table into pieces that several threads can work on, without locking entries.
 *
 * A table that grows by a factor f moves an entry from line x to about f·x. So once the lines from E on have been
 * rehashed, those from E/f to E move to places that hold no old entry. They form a round. Only neighbouring pieces of a
 * round can write to the same line, so a round has two phases: its even pieces, and then its odd ones.
 */
import { type EntryKind, entriesAddress, lineBytes, type TableExports, tableEnd } from "../../engine/index.ts";

/** A piece overflows into its neighbour's lines by at most two. Even a growth of 5% gives that neighbour fifty more. */
const minPieceBytes = 1 << 16;
export const maxPieces = 2048;

interface Piece {
  readonly from: number;
  readonly to: number;
  readonly isNew?: boolean;
}

/** Returns the phases in order. The pieces of one phase touch disjoint memory. */
export function phasesOf(table: TableExports, kind: EntryKind, before: number): (readonly Piece[])[] {
  const [oldEnd, newEnd] = [tableEnd(before, kind), tableEnd(table.capacity(), kind)];
  const factor = table.capacity() / before;
  const pieceBytes = minPieceBytes * Math.ceil(newEnd / maxPieces / minPieceBytes);
  const added: Piece[] = [];
  for (let from = oldEnd; from < newEnd; from += pieceBytes)
    added.push({ from, to: Math.min(newEnd, from + pieceBytes), isNew: true });
  const rounds: Piece[][] = [];
  for (let to = oldEnd; to > entriesAddress; ) {
    const from = table.runStart(Math.max(entriesAddress, to - pieceBytes)) >>> 0;
    const lowestTarget = entriesAddress + factor * (from - entriesAddress) - lineBytes;
    const round = rounds.at(-1);
    if (round && lowestTarget >= round[0]!.to) round.push({ from, to });
    else rounds.push([{ from, to }]);
    to = from;
  }
  return [added, ...rounds.flatMap((round) => [0, 1].map((parity) => round.filter((_piece, at) => at % 2 === parity)))];
}
