/**
 * Notices the requests that could overlap in ways for which the search has no pause, so that the verdict can name them.
 * The patterns here only select advice. They never affect which schedules run.
 */
import type { Overlap, ServerOmission } from "../core/server.ts";
import type { ServerEvent } from "./instrumentation.ts";
import { decodeAll, type Message } from "./messages.ts";
import type { Schema } from "./schema.ts";
import type { Session } from "./session.ts";
import { codeOf } from "./sql-text.ts";
import { hasSecondIndex } from "./upserts.ts";

/** An open transaction that has tried to write or to lock something. */
interface Writer {
  /** The oids of the tables to which it has tried to write. */
  readonly tables: Set<string>;
  /** Whether one of its requests has written several rows, and whether one has written what a query had selected. */
  writesSeveralRows: boolean;
  writesFromQuery: boolean;
  /** Whether another writer has ended since the latter. */
  isOvertaken: boolean;
}

/** A request, as far as it has run. */
export interface RequestProgress {
  readonly sql: string;
  readonly schema: Schema;
  readonly events: readonly ServerEvent[];
  readonly output: readonly Message[];
}

const locking = /\bfor (?:update|share|no key|key share)\b|advisory_xact_lock/;
const query = /\b(?:select|using)\b|(?<!\bdelete )\bfrom\b/;
/** A call such as `from total()` reads no table itself. */
const reading = /\b(?:from|join) (?![\w."]+ ?\()|(?:^|[;(])table |\b(?:update|merge|execute) /;

/** Whether code may read tables in several statements. The rule of a view is part of the statement that names it. */
function readsRepeatedly(code: string): boolean {
  const reads = code.split(";").filter((text) => reading.test(text) && !/^ ?create /.test(text)).length;
  return reads > (/\bloop\b/.test(code) ? 0 : 1);
}

/** Whether a statement may call a function that reads a table more than once, as in `select total(1), total(2)`. */
function callsReaderRepeatedly(sql: string, schema: Schema, returnedRows: number): boolean {
  const calls = Array.from(codeOf(sql).matchAll(/(?<!\bfrom [\w.]*)\b(\w+)\(/g), ([, name]) => name!);
  const readers = calls.filter((name) => reading.test(schema.codeReachedBy(name).named));
  return readers.length > (returnedRows > 1 && /\bfrom\b/.test(codeOf(sql)) ? 0 : 1);
}

export class MissedOverlaps {
  readonly #overlap: Overlap;
  readonly #writers = new WeakMap<Session, Writer>();

  constructor(overlap: Overlap) {
    this.#overlap = overlap;
  }

  /** Call it after each step of a request. `open` are all sessions. */
  after(session: Session, open: Iterable<Session>, { sql, schema, events, output }: RequestProgress): ServerOmission[] {
    const code = schema.codeReachedBy(sql).named;
    const unnamedCode = schema.codeReachedBy(schema.unnamedSqlOf(events)).named;
    const others = [...open].flatMap((other) => (other !== session && this.#writers.get(other)) || []);
    const writtenRows = events.filter(([kind]) => kind === "row").length;
    const returnedRows = output.filter(({ type }) => type === "D").length;
    const triesToWrite = events.some(([kind]) => kind === "table");
    const locks = locking.test(code) || locking.test(unnamedCode);
    const missed: ServerOmission[] = [];
    if (triesToWrite || locks) {
      const own = this.#writers.get(session) ?? {
        tables: new Set<string>(),
        writesSeveralRows: false,
        writesFromQuery: false,
        isOvertaken: false,
      };
      this.#writers.set(session, own);
      for (const event of events) if (event[0] === "table") own.tables.add(event[1]);
      const contended = [...own.tables].filter((oid) => others.some(({ tables }) => tables.has(oid)));
      if (contended.flatMap((oid) => schema.familyOf(oid)).some((one) => hasSecondIndex(`${code};${unnamedCode}`, one)))
        missed.push("secondIndex");
      own.writesSeveralRows ||= writtenRows > 1;
      own.writesFromQuery ||= writtenRows > 0 && query.test(`${code};${unnamedCode}`);
      // A statement can miss one commit, and yet write after a later one. A pause before its commit cannot show that.
      const hasGap = (other: Writer): boolean => own.writesSeveralRows || other.writesSeveralRows || other.isOvertaken;
      if (this.#overlap !== "rows" && others.some(hasGap))
        missed.push([own, ...others].some((one) => one.writesSeveralRows) ? "severalRows" : "oldSnapshot");
    }
    const hasSeveralSnapshots = session.isolation !== "repeatable read" && session.isolation !== "serializable";
    const mayDisagree = () =>
      readsRepeatedly(`${code};${unnamedCode}`) || callsReaderRepeatedly(sql, schema, returnedRows);
    if (others.length > 0 && hasSeveralSnapshots && mayDisagree()) missed.push("severalReads");
    // A request that tests a lock does not wait for it, so the holder never commits between its snapshot and that test.
    // READ COMMITTED would then read a locked row again, which leaves only advisory locks.
    const lockTest = hasSeveralSnapshots ? /try_advisory_xact/ : /try_advisory_xact|skip locked|nowait/;
    if (others.length > 0 && lockTest.test(code) && reading.test(code) && !(triesToWrite && this.#overlap === "rows"))
      missed.push(triesToWrite ? "oldSnapshot" : "queryLocks");
    // A real commit takes time after its serialization check. Until it is visible, each retry of the loser fails again.
    if (decodeAll("E", output).some(({ message }) => message.includes("read/write dependencies")))
      missed.push("repeatedConflict");
    // A query takes its locks at once. Outside a transaction, it also releases them before any other request runs.
    if (locks && !triesToWrite && returnedRows > (session.isInTransaction ? 1 : 0)) missed.push("queryLocks");
    if (!session.isInTransaction && this.#writers.delete(session))
      for (const other of others) other.isOvertaken ||= other.writesFromQuery;
    return missed;
  }
}
