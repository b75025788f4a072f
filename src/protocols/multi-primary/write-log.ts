/** The write log with its two views of the data (Terry et al., §7): that of the stable writes, and that of all. */
import { type Database, empty, execute, type Request } from "./database.ts";

export interface Write {
  readonly time: number;
  readonly origin: string;
  readonly request: Request;
}

/** Up to which time all writes of each primary are there. */
export type Vector = { readonly [primary: string]: number };

export interface WriteLog {
  readonly stable: readonly Write[];
  readonly tentative: readonly Write[];
  readonly committed: Database;
  readonly full: Database;
}

export const emptyLog: WriteLog = { stable: [], tentative: [], committed: empty, full: empty };

export const writesOf = ({ stable, tentative }: WriteLog): readonly Write[] => [...stable, ...tentative];

export const beyond = (vector: Vector, writes: readonly Write[]): readonly Write[] =>
  writes.filter(({ time, origin }) => time > vector[origin]!);

const rankOf = ({ origin }: Write): number => Number(origin.slice(1));

/** §5: tentative writes are undone, and redone in order with the new ones. §6: those that all clocks have passed are stable. */
export function extended(log: WriteLog, news: readonly Write[], vector: Vector): WriteLog {
  const open = [...log.tentative, ...news].sort((one, other) => one.time - other.time || rankOf(one) - rankOf(other));
  const horizon = Math.min(...Object.values(vector));
  const settled = open.filter(({ time }) => time <= horizon);
  const tentative = open.slice(settled.length);
  const committed = settled.reduce(execute, log.committed);
  return { stable: [...log.stable, ...settled], tentative, committed, full: tentative.reduce(execute, committed) };
}
