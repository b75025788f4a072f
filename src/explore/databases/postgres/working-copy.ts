/**
 * The database in which a search runs: a copy of the one that `setup` has filled. Only the tables that were written are read
 * again and restored, so the size of the schema hardly matters. After DDL, the copy must be replaced.
 */
import { digest } from "../core/bytes.ts";
import { type Entry, ServerError, type ServerOmission } from "../core/server.ts";
import { Backend, quoted, quotedName, SqlError } from "./backend.ts";
import type { Reading } from "./clock.ts";
import type { Cluster } from "./cluster.ts";
import { DeadRows } from "./dead-rows.ts";
import { type Inputs, initialTick, inputsSql, type ServerEvent, valueIn } from "./instrumentation.ts";
import { isUsers, Schema, type Table } from "./schema.ts";
import { omissionsOfSort, type Sort } from "./sort-order.ts";
import { clockKeywordIn, computesSql, realTimeoutIn, refusalText, withVirtualClock } from "./sql-text.ts";
import { adminName } from "./statistics.ts";
import { TableReads } from "./table-reads.ts";

export interface TableData extends Entry {
  readonly oid: string;
  /** Identifies the rows and their physical order. */
  readonly digest: string;
  /** The result of `positionOf` for each row, unless the table has no storage. */
  readonly positions: readonly number[];
}

export interface CommittedData {
  readonly tables: readonly TableData[];
  readonly sequences: string;
}

/** Converts a `ctid` to a number with the same order. */
export function positionOf(ctid: string): number {
  const [page, offset] = ctid.slice(1, -1).split(",");
  return Number(page) * 2 ** 16 + Number(offset);
}

const adminSettings = Object.entries({
  application_name: adminName,
  session_replication_role: "replica",
  default_transaction_isolation: "read committed",
  default_transaction_read_only: "off",
  search_path: "pg_catalog",
  client_min_messages: "error",
  // A table that a session has locked exclusively cannot be read.
  lock_timeout: "1",
})
  .map((pair) => `${pair.join("\0")}\0`)
  .join("");

/** Holds the initial rows of a table. Tools that list the user's tables skip its schema. */
const backupOf = (oid: string): string => `information_schema.lockstep_t${oid}`;

/** TRUNCATE leaves dead rows in the catalog. */
const resetsPerVacuum = 100;

/**
 * Changes with any row of the database's own catalog. TRUNCATE rewrites rows of `pg_class`, and ANALYZE changes them in
 * place, so those are compared by content.
 */
const catalogVersionSql = `select array(select query_to_xml(
      format('select count(*), sum(xmin::text::int8) from %s', oid::regclass), true, true, '')::text
    from pg_class where relnamespace = 'pg_catalog'::regnamespace and relkind = 'r' and not relisshared
      and relname <> 'pg_class' order by oid),
  array(select md5((to_jsonb(c) - '{relfilenode, relfrozenxid, relminmxid}'::text[])::text)
    from pg_class c where relkind in ('r', 'p') and ${isUsers("relnamespace")} order by oid)`;

export class WorkingCopy {
  readonly database: string;
  readonly admin: Backend;
  readonly deadRows: DeadRows;
  readonly reads = new TableReads();
  schema: Schema;
  hasDdl = false;
  /** The last reading of the clock in `setup`. Its `now` is NaN if there was none. */
  endOfSetup!: Reading;
  #hasCollation = false;
  readonly #cluster: Cluster;
  /** What `#version` returned when the copy was new. */
  #initialVersion = "";
  readonly #written = new Map<string, Table>();
  readonly #initial = new Map<string, TableData>();
  readonly #prepared = new Map<string, string>();
  /** By table, the statement that inserts its initial rows. */
  readonly #refills = new Map<string, string>();
  #resetSequences = "";
  #inputs: Inputs = {};
  #resets = 0;

  static async of(cluster: Cluster, template: string): Promise<WorkingCopy> {
    const database = await cluster.copy(template, `${template}_search`);
    const admin = await Backend.open(cluster.server, database, adminSettings);
    await rewriteFunctions(admin);
    const deadRows = new DeadRows(await Backend.open(cluster.server, database, adminSettings));
    const copy = new WorkingCopy(cluster, database, admin, deadRows, await Schema.read(admin));
    await copy.#prepare().catch(async (problem: unknown) => {
      await cluster.drop(database);
      throw problem;
    });
    return copy;
  }

  private constructor(cluster: Cluster, database: string, admin: Backend, deadRows: DeadRows, schema: Schema) {
    this.#cluster = cluster;
    this.database = database;
    this.admin = admin;
    this.deadRows = deadRows;
    this.schema = schema;
  }

  note(event: ServerEvent): void {
    this.hasDdl ||= event[0] === "ddl";
    if (event[0] === "table" && !this.#written.has(event[1]))
      for (const table of this.schema.familyOf(event[1])) this.#written.set(table.oid, table);
    if (event[0] === "row" || (event[0] === "table" && event[2]))
      for (const { oid } of this.schema.familyOf(event[1])) this.reads.noteChange(oid);
    if (event[0] === "row" && event[3] !== null)
      for (const { name } of this.schema.familyOf(event[1])) this.deadRows.noteDeadRowIn(name);
  }

  async setInputs(inputs: Inputs): Promise<void> {
    const changed = Object.entries(inputs).filter(([name, value]) => this.#inputs[name as keyof Inputs] !== value);
    if (changed.length > 0) await this.admin.query(inputsSql(Object.fromEntries(changed)));
    this.#inputs = inputs;
  }

  /** What these sorts leave out. The session has uncommitted rows in the tables `written`, which only it can read. */
  async omissionsOf(
    sorts: readonly Sort<Table>[],
    written: readonly string[],
    parameters: readonly (string | null)[],
  ): Promise<ServerOmission[]> {
    const omissions: ServerOmission[] = [];
    for (const sort of sorts) {
      const { oid, sqlName } = sort.table;
      const read = async (columns: readonly string[]) => {
        if (this.schema.familyOf(oid).some((table) => written.includes(table.oid))) return undefined;
        const sql = `select ${columns.map(quotedName)} from ${sqlName}`;
        return unlessLocked(this.#readOnce(oid, sql, () => this.admin.query(sql)));
      };
      omissions.push(...(await omissionsOfSort(sort, this.#hasCollation, parameters, read)));
    }
    return omissions;
  }

  /** Restores the initial rows. No transaction may be open. DELETE would be faster, but makes the order of later rows vary. */
  async reset(): Promise<void> {
    const tables = [...this.#written.values()].filter(({ hasStorage }) => hasStorage);
    for (const oid of this.#written.keys()) this.reads.forget(oid);
    this.reads.settle();
    this.#written.clear();
    // A CHECK constraint that reads the clock advances it.
    this.#inputs = { ...this.#inputs, tick: -1 };
    // TRUNCATE insists on the tables that refer to one, unless it appears to have no triggers.
    const referenced = tables.flatMap(({ isReferenced, oid }) => (isReferenced ? oid : []));
    const setTriggers = (value: boolean) =>
      referenced.map((oid) => `update pg_class set relhastriggers = ${value} where oid = ${oid}`);
    const truncate = tables.length > 0 ? `truncate ${tables.map(({ sqlName }) => `only ${sqlName}`)}` : "";
    const refills = tables.map(({ oid }) => this.#refills.get(oid));
    await this.admin.query(
      [...setTriggers(false), truncate, ...setTriggers(true), ...refills, this.#resetSequences].join(";"),
    );
    await this.deadRows.keep();
    if (++this.#resets % resetsPerVacuum === 0) await this.admin.query("vacuum pg_class");
  }

  /**
   * Resets the copy for another search, and returns whether it is like a new one. Some changes of the catalog are not
   * reported as DDL, such as REASSIGN OWNED, or ANALYZE in a function.
   */
  async renew(): Promise<boolean> {
    if (this.hasDdl) return false;
    const version = this.reset().then(() => this.#version());
    // A failure must not outlast its search. If the server has stopped, the new copy reports that.
    return (await version.catch(() => undefined)) === this.#initialVersion;
  }

  async #version(): Promise<string> {
    return digest(this.#cluster.outsideUses, await this.query(catalogVersionSql));
  }

  /** Call it after each request once `hasDdl` is set. */
  async refreshSchema(): Promise<void> {
    this.schema = (await unlessLocked(Schema.read(this.admin))) ?? this.schema;
    this.#refuseUnsupported();
  }

  /** Undefined if an exclusive lock is in the way. `known` are the tables, if no transaction has committed since they were read. */
  read(known: readonly TableData[] | undefined): Promise<CommittedData | undefined> {
    const readAll = async () => {
      const tables = [...(known ?? [])];
      for (const table of known ? [] : this.schema.tables.values())
        tables.push(
          this.hasDdl || this.#written.has(table.oid)
            ? await this.#readOnce(table.oid, "rows", () => this.#readTable(table))
            : this.#initial.get(table.oid)!,
        );
      const values = this.schema.sequences.map((name) => `pg_sequence_last_value(${quoted(name)})`);
      return { tables, sequences: String(await this.query(`select array[${values}]`)) };
    };
    return unlessLocked(readAll());
  }

  /** Runs a frequent statement. */
  async query(sql: string, parameter?: string): Promise<string[][]> {
    return this.admin.query(
      `${await this.#statementFor(sql)}${parameter === undefined ? "" : `(${quoted(parameter)})`}`,
    );
  }

  async #statementFor(sql: string): Promise<string> {
    if (!this.#prepared.has(sql)) {
      const name = `s${this.#prepared.size}`;
      await this.admin.query(`prepare ${name} as ${sql}`);
      this.#prepared.set(sql, `execute ${name}`);
    }
    return this.#prepared.get(sql)!;
  }

  /** DDL changes rows without reporting them. While a read can prune pages, a replay must make the same reads. */
  #readOnce<Result>(oid: string, query: string, read: () => Promise<Result>): Promise<Result> {
    return this.hasDdl || !this.deadRows.areKept ? read() : this.reads.resultOf(oid, query, read);
  }

  async #readTable({ oid, name, sqlName, primaryKey, hasStorage }: Table): Promise<TableData> {
    const order = [...primaryKey.map((column) => `"row$".${quotedName(column)}`), '"row$".tableoid', '"row$".ctid'];
    // The first key rules out an index scan, which would mark the entries of rolled-back rows as reusable.
    const rows = await this.query(
      `select ctid, "row$"::text, to_json("row$") from ${sqlName} "row$" order by "row$".ctid is null, ${order}`,
    );
    const stored = (hasStorage ? rows : []).map(([ctid, text]) => ({ position: positionOf(ctid!), text }));
    stored.sort((one, other) => one.position - other.position);
    return {
      oid,
      name,
      json: `[${rows.map(([, , json]) => json)}]`,
      digest: digest(
        name,
        stored.map(({ text }) => text),
      ),
      positions: stored.map(({ position }) => position),
    };
  }

  #refuseUnsupported(): void {
    if (this.schema.unsupported) throw new ServerError(refusalText(this.schema.unsupported, "remove it in `setup`"));
  }

  /** The first run must find the same files and statistics as later ones, so every table that has any is reset. */
  async #prepare(): Promise<void> {
    const { admin, schema } = this;
    this.#refuseUnsupported();
    const [now, tick, collation] = (
      await admin.query(`select ${valueIn("clock")}, ${valueIn("tick")}, current_setting('lockstep.locale', true)`)
    ).flat();
    this.endOfSetup = { now: Number(tick) > initialTick ? Number(now) : Number.NaN, tick: Number(tick) };
    this.#hasCollation = collation !== "";
    const used = (
      await admin.query(
        "select oid from pg_class where relkind = 'r' and oid >= 16384 and (reltuples >= 0 or pg_relation_size(oid) > 0)",
      )
    ).flat();
    for (const table of schema.tables.values()) {
      const { oid, sqlName, columns } = table;
      await admin.query(`select lockstep.watch(${oid})`);
      if (!used.includes(oid)) continue;
      await admin.query(`create table ${backupOf(oid)} as select ${columns ?? ""} from only ${sqlName}`);
      this.#refills.set(
        oid,
        `insert into ${sqlName} ${columns ? `(${columns})` : ""} overriding system value table ${backupOf(oid)}`,
      );
      this.#written.set(oid, table);
    }
    // Tools that list the user's triggers skip internal ones, and so does DISABLE TRIGGER USER.
    await admin.query("update pg_trigger set tgisinternal = true where tgname ~ '^lockstep_'");
    // Drivers list all array types when they connect, and those of the new tables have other ids in each copy.
    await admin.query("delete from pg_type where typname ~ '^_lockstep_t[0-9]+$' and typcategory = 'A'");
    // The first CLUSTER in `catalog-order.ts` would set this, which would count as a change of the catalog.
    await admin.query("update pg_index set indisclustered = true where indexrelid = 'pg_class_oid_index'::regclass");
    const sequences = await admin.query(
      schema.sequences
        .map((name) => `select ${quoted(name)}::regclass::oid, last_value, is_called from ${name};`)
        .join(""),
    );
    this.#resetSequences = await this.#statementFor(`select setval(oid, value, is_called)
      from (values ${sequences.map(([oid, value, isCalled]) => `(${oid}, ${value}, ${isCalled === "t"})`)}) s (oid, value, is_called)
      where pg_sequence_last_value(oid) is distinct from case when is_called then value end`);
    await this.reset();
    for (const table of schema.tables.values()) this.#initial.set(table.oid, await this.#readTable(table));
    this.#initialVersion = await this.#version();
  }
}

/** Gives the virtual clock to the functions whose text no client has sent: those of extensions and of dynamic SQL. */
async function rewriteFunctions(admin: Backend): Promise<void> {
  const functions = await admin.query(`select p.oid, prosrc from pg_proc p join pg_language l on l.oid = prolang
    where lanname in ('sql', 'plpgsql') and ${isUsers("pronamespace")}`);
  for (const [oid, source = ""] of functions)
    if (computesSql(source) || clockKeywordIn(source) || realTimeoutIn(source))
      await admin.query(`update pg_proc set prosrc = ${quoted(withVirtualClock(source, "body"))} where oid = ${oid}`);
}

const unlessLocked = <Result>(work: Promise<Result>): Promise<Result | undefined> =>
  work.catch((problem: unknown) => {
    if (problem instanceof SqlError && problem.code === "55P03") return undefined;
    throw problem;
  });
