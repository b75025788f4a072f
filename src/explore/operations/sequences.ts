/**
 * Advances each sequence of PostgreSQL by an amount of its own. A value that then moves by that amount is an id from that
 * sequence, even in a column without a foreign key, in a text or in another store.
 */
import { connect } from "node:net";
import { groupBy } from "../../base/support/index.ts";
import { oneQuerySession } from "../databases/index.ts";

export interface Sequence {
  readonly store: string;
  /** As SQL. */
  readonly name: string;
  readonly shift: number;
}

/** Two rows that differ only in their ids may be confused, so a shift is recognized within this distance. */
const shiftTolerance = 20;

/** Small enough for a `smallint`, in a schema of up to 150 sequences. */
export const shiftAt = (index: number): number => 211 * (index + 1);

export const sequenceWithShift = (sequences: readonly Sequence[], shift: number): Sequence | undefined =>
  sequences.find((sequence) => Math.abs(sequence.shift - shift) <= shiftTolerance);

/** Runs in a node, whose `world` has the addresses of the stores. */
export async function shiftSequences(world: object, sequences: readonly Sequence[]): Promise<void> {
  for (const [store, own] of groupBy(sequences, (sequence) => sequence.store)) {
    const { host, port, user, database } = Reflect.get(world, store);
    const calls = own.map(({ name, shift }) => {
      const literal = `'${name.replaceAll("'", "''")}'`;
      return `(setval(${literal}, nextval(${literal}) + ${shift}, false))`;
    });
    const session = oneQuerySession(user, database, `values ${calls.join(", ")}`);
    const socket = connect(port, host).setEncoding("latin1");
    await new Promise((resolve, reject) => {
      socket.on("error", reject).on("close", resolve).write(session.opening, "latin1");
      socket.on("data", (bytes: string) => socket.write(session.answer(bytes), "latin1"));
    });
  }
}
