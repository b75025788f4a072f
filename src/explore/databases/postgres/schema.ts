/** What the machine knows about the user's schema: its tables and sequences, and the code that a statement may run. */
import { cached } from "../../../base/support/index.ts";
import { textOf } from "../core/bytes.ts";
import type { Backend } from "./backend.ts";
import type { ServerEvent } from "./instrumentation.ts";
import { type Sort, type SortedTable, sortsIn } from "./sort-order.ts";
import { channelsIn, clockKeywordIn, codeOf, codeTextsIn, computesSql, refusalOf, refusalText } from "./sql-text.ts";
import type { UniqueIndex } from "./upserts.ts";

export interface Table extends SortedTable {
  readonly oid: string;
  /** The name for conditions, with its schema unless that is `public`. */
  readonly name: string;
  readonly sqlName: string;
  /** False for a partitioned table, whose rows are in other tables. */
  readonly hasStorage: boolean;
  readonly isReferenced: boolean;
  /** The names of the functions that its triggers, defaults, constraints and policies call. */
  readonly calledByWrites: readonly string[];
  /** The columns that are not generated, as SQL. */
  readonly columns: string | null;
  readonly primaryKey: readonly string[];
  /** Includes partial indexes, those of expressions, and exclusion constraints. */
  readonly uniqueIndexes: readonly UniqueIndex[];
  /** Whether a default stores the time with more than milliseconds. */
  readonly hasClockDefault: boolean;
  readonly parents: readonly string[];
}

export const isUsers = (namespace: string): string =>
  `${namespace}::regnamespace::text !~ '^(pg_|(lockstep|information_schema)$)'`;

const clockFunctions = `array(select oid from pg_proc where proname in
  ('now', 'transaction_timestamp', 'statement_timestamp', 'current_timestamp', 'localtimestamp', 'current_time', 'localtime'))`;

const tablesSql = `select json_build_object(
    'oid', oid, 'sqlName', oid::regclass, 'hasStorage', relkind = 'r',
    'name', (select concat_ws('.', nullif(nspname, 'public'), relname) from pg_namespace where oid = relnamespace),
    'isReferenced', oid in (select confrelid from pg_constraint),
    'calledByWrites', array(select distinct proname from pg_depend part join pg_depend used using (classid, objid)
      join pg_proc p on p.oid = used.refobjid and used.refclassid = 'pg_proc'::regclass
      where part.refclassid = 'pg_class'::regclass and part.refobjid = c.oid and part.deptype in ('a', 'i') and ${isUsers("pronamespace")}),
    'columns', (select string_agg(quote_ident(attname), ',' order by attnum) from pg_attribute
      where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = ''),
    'primaryKey', array(select attname from pg_index join pg_attribute on attrelid = indrelid and attnum = any (indkey)
      where indrelid = c.oid and indisprimary order by array_position(indkey, attnum)),
    'columnNames', array(select attname from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped),
    'textColumns', array(select attname from pg_attribute where attrelid = c.oid and attcollation = '"default"'::regcollation),
    'uniqueKeys', array(select to_json(array(select attname from pg_attribute where attrelid = indrelid and attnum = any (indkey)))
      from pg_index where indrelid = c.oid and indisunique and indpred is null and indexprs is null),
    'uniqueIndexes', array(select json_build_object('freshColumns', array(select attname from pg_attribute
        left join pg_attrdef on adrelid = attrelid and adnum = attnum where attrelid = indrelid and attnum = any (indkey)
        and (attidentity <> '' or pg_get_expr(adbin, adrelid) ~ 'nextval|random|uuid_generate_v[14]|uuidv[47]')))
      from pg_index where indrelid = c.oid and (indisunique or indisexclusion)),
    'hasClockDefault', exists (select from pg_attribute
      left join pg_attrdef d on adrelid = attrelid and adnum = attnum
      join pg_depend on classid = case when d.oid is null then 'pg_type'::regclass else 'pg_attrdef'::regclass end
        and objid = coalesce(d.oid, atttypid)
      where attrelid = c.oid and atttypmod not between 0 and 3 and atttypid <> 'date'::regtype and refobjid = any (${clockFunctions})),
    'parents', array(select inhparent from pg_inherits where inhrelid = c.oid))
  from pg_class c where relkind in ('r', 'p') and ${isUsers("relnamespace")} order by oid::regclass::text`;

const sequencesSql = `select oid::regclass::text from pg_class
  where relkind = 'S' and (${isUsers("relnamespace")} or oid = 'lockstep.draws'::regclass) order by 1`;

/** Code, and the name by which a statement reaches it. Triggers, rules, policies and defaults run without being named. */
const codeSql = `select proname, prosrc || coalesce(pg_get_function_sqlbody(oid), '') || ' ' || coalesce(proconfig::text, '')
    from pg_proc where ${isUsers("pronamespace")}
  union select case ev_type when '1' then relname else '' end, pg_get_ruledef(r.oid)
    from pg_rewrite r join pg_class c on c.oid = ev_class where ${isUsers("relnamespace")}
  -- A BEFORE ROW trigger can skip a row without these words: NEW is null in a DELETE, and other languages differ.
  union select '', 'return null' from pg_trigger join pg_proc p on p.oid = tgfoid join pg_language l on l.oid = prolang
    where tgtype & 3 = 3 and (tgtype & 8 = 8 or lanname <> 'plpgsql')
  union select '', 'statement_timestamp' from pg_depend
    where refclassid = 'pg_proc'::regclass and refobjid = 'statement_timestamp()'::regprocedure
  union select '', proname from pg_depend join pg_proc on refobjid = oid and refclassid = 'pg_proc'::regclass
    where classid not in ('pg_proc'::regclass, 'pg_rewrite'::regclass) and ${isUsers("pronamespace")}`;

const unsupportedSql = `select 'the foreign table ' || ftrelid::regclass from pg_foreign_table
  union select 'the CACHE of the sequence ' || seqrelid::regclass from pg_sequence where seqcache > 1
  -- The script of an extension is not rewritten. The operations 0 to 8 are CURRENT_DATE and its relatives.
  union select 'the real clock in a default of ' || adrelid::regclass from pg_attrdef where adbin::text ~ 'SQLVALUEFUNCTION :op [0-8] '`;

/** How stored code that has not been rewritten may read the real clock. */
const realClockIn = (source: string): string | undefined =>
  clockKeywordIn(source) ?? (computesSql(source) ? "EXECUTE" : undefined);

export interface ReachableCode {
  /** The result of `codeOf` for a request, followed by that of the functions and views that it names, directly or not. */
  readonly named: string;
  /** Also includes what may run without being named, and all strings, which may be dynamic SQL. */
  readonly all: string;
  /** The message for the first feature in the named code that the search cannot control. */
  readonly refusal: string | undefined;
  readonly sorts: readonly Sort<Table>[];
  /** The channels of all NOTIFY statements that may run. */
  readonly channels: readonly string[];
}

export class Schema {
  readonly tables: ReadonlyMap<string, Table>;
  readonly sequences: readonly string[];
  /** Names the first object that the search cannot control. */
  readonly unsupported: string | undefined;
  readonly #code: readonly (readonly string[])[];
  readonly #reachable = new Map<string, ReachableCode>();

  static async read(admin: Backend): Promise<Schema> {
    const results: string[][][] = [];
    for (const sql of [tablesSql, sequencesSql, codeSql, unsupportedSql]) results.push(await admin.query(sql));
    return new Schema(results);
  }

  private constructor([tables, sequences, code, unsupported]: string[][][]) {
    this.tables = new Map(tables!.map(([json]) => JSON.parse(json!) as Table).map((table) => [table.oid, table]));
    this.sequences = sequences!.flat();
    this.unsupported = unsupported![0]?.[0];
    this.#code = code!;
  }

  /** The tables whose rows may change with those of this one: itself, and its relatives by inheritance or partitioning. */
  familyOf(oid: string): readonly Table[] {
    const family = new Set([oid]);
    for (const one of family)
      for (const { oid: other, parents } of this.tables.values())
        if (other === one || parents.includes(one)) for (const member of [other, ...parents]) family.add(member);
    return [...family].flatMap((one) => this.tables.get(one) ?? []);
  }

  /** What a request has run apart from its own text: dynamic SQL, and the names of the functions that its writes call. */
  unnamedSqlOf(events: readonly ServerEvent[]): string {
    const texts = events.flatMap((event) =>
      event[0] === "sql" ? event[1] : (event[0] === "table" && this.tables.get(event[1])?.calledByWrites) || [],
    );
    return [...new Set(texts)].join("\n;");
  }

  codeReachedBy(sql: string): ReachableCode {
    return cached(this.#reachable, sql, () => {
      const unnamed = this.#code.flatMap(([name, source]) => (name === "" ? source! : []));
      const texts = this.#withNamedCode([sql, ...unnamed]);
      const all = texts.flatMap((text) => [codeOf(text), text]);
      const named = this.#withNamedCode([sql]);
      const tablesNamed = (name: string) =>
        [...this.tables.values()].filter((table) => `.${table.name}`.endsWith(`.${name}`));
      const keyword = named.slice(1).map(realClockIn).find(Boolean);
      return {
        refusal: keyword
          ? refusalText(
              `\`${keyword}\` in a function or view of an extension`,
              "create the extension in `setup`, and redefine such a view there",
            )
          : named.map(refusalOf).find(Boolean),
        sorts: named.flatMap(codeTextsIn).flatMap((text) => sortsIn(text, tablesNamed)),
        // The SQL of a request is bytes, and that of the schema is text.
        channels: [textOf(sql), ...texts].filter((text) => /notify/i.test(text)).flatMap(channelsIn),
        named: named.map(codeOf).join(";"),
        all: all.join(";").replace(/\s+/g, " ").toLowerCase(),
      };
    });
  }

  #withNamedCode(roots: readonly string[]): string[] {
    const texts = new Set(roots);
    const wordsOf = (text: string) => text.toLowerCase().match(/\w+/g) ?? [];
    for (const text of texts) {
      const words = new Set<string>(wordsOf(`${text} ${codeOf(text)}`));
      for (const [name, source] of this.#code)
        if (name && wordsOf(name).every((word) => words.has(word))) texts.add(source!);
    }
    return [...texts];
  }
}
