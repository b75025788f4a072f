/**
 * The SQL that makes a database deterministic and observable. It runs before `setup`, so that the user's schema binds to the
 * replaced functions. Clocks and the random source are sequences, which no transaction can roll back or lock.
 *
 * The sessions of a search have `lockstep.searching` on, and report events as INFO messages, which nodes never see.
 */
import { clockKeywords } from "./sql-text.ts";

/** The SQLSTATE of those messages. */
export const eventCode = "LS001";

/** A request pauses: before a commit, before DDL, before it writes to a table, or after it has written the row `content`. */
export type PauseEvent = readonly [
  kind: "pause",
  point: "commit" | "ddl" | "table" | "row",
  oid: string,
  name: string,
  content: string | null,
  position: string | null,
];

export type ServerEvent =
  | PauseEvent
  /** A statement is about to write to a table. */
  | readonly [kind: "table", oid: string, isTruncate: boolean]
  /** A row has changed. Its versions are JSON, and `position` is the new one's `ctid`. */
  | readonly [
      kind: "row",
      oid: string,
      name: string,
      before: string | null,
      after: string | null,
      position: string | null,
      /** Of both versions as text, which tells NULL from the null of JSON. */
      digest: string,
    ]
  | readonly [kind: "ddl"]
  | readonly [kind: "random", isReadOnly: boolean]
  /** `clock_timestamp()` has been called. */
  | readonly [kind: "clock", tick: number]
  /** A text such as `'now'` has become a time. */
  | readonly [kind: "timeWord", isInFunction: boolean]
  /** The transaction has read its own id, or with null, the ids of others. */
  | readonly [kind: "transactionId", realId: string | null]
  /** A function is about to run dynamic SQL. */
  | readonly [kind: "sql", text: string]
  /** `pg_notify` has been called. */
  | readonly [kind: "notify", channel: string]
  /** `set_config` has changed a timeout. */
  | readonly [kind: "timeout", name: string, value: string]
  /** The column `source` of a redirected setting has been read in `pg_settings`. */
  | readonly [kind: "settingSource", name: string]
  | readonly [kind: "refused", name: string];

/** The sequences through which a request learns what `counters.ts` has chosen for it. */
const inputSequences = [
  "clock",
  "tick",
  "statement_start",
  "transaction_start",
  "transaction_id",
  "snapshot_end",
  "snapshot_mask",
  "seed",
] as const;
export type Inputs = Readonly<Partial<Record<(typeof inputSequences)[number], number | bigint>>>;

export const inputsSql = (inputs: Inputs): string =>
  `select ${Object.entries(inputs).map(([name, value]) => `setval('lockstep.${name}', ${value})`)}`;

/** The tick before the first reading of the clock. Three digits make a tick easy to recognize in an answer. */
export const initialTick = 100;

export const isSearching = "real_current_setting('lockstep.searching') = 'on'";
export const report = (parts: string): string =>
  `raise info using errcode = '${eventCode}', message = json_build_array(${parts})::text`;
export const valueIn = (sequence: string): string => `pg_sequence_last_value('lockstep.${sequence}')`;
const timeAtTick = (tick: string): string => `lockstep.time_at(${valueIn("clock")} * 1000 + ${tick})`;
const timeIn = (sequence: string): string => `lockstep.time_at(${valueIn(sequence)})`;
const orInSetup = (time: string): string =>
  `case when ${isSearching} then ${time} else ${timeAtTick("lockstep.transaction_tick()")} end`;
/**
 * After `commit; begin` in one query, the new transaction has the time of that query. After a COMMIT in a procedure, it has
 * a later time.
 */
const transactionTime = `case when real_now() < real_statement_timestamp() then ${timeIn("transaction_start")}
  when real_now() > real_statement_timestamp() then ${timeAtTick("lockstep.transaction_tick()")} else ${timeIn("statement_start")} end`;
const uuid = (version: number, hex = "lockstep.draw()"): string =>
  `overlay(overlay(${hex} placing '${version}' from 13) placing '8' from 17)::uuid`;
const fraction = "(('x' || left(lockstep.draw(), 13))::bit(52)::int8 / 2::float8 ^ 52)";
const drawCount = `(${valueIn("draws")} + real_current_setting('lockstep.draws')::int)`;
/** The counter has 12 bits, and carries into the milliseconds, so that the values ascend. */
const timedUuid = `lpad(to_hex(${valueIn("clock")} + ${drawCount} / 4096), 12, '0') || '7' || lpad(to_hex(${drawCount} % 4096), 3, '0') || left(lockstep.draw(), 16)`;

/** Patterns of signatures, and the expressions that replace those functions. The first match counts. Null refuses a call. */
const replacements: readonly (readonly [RegExp, string | null])[] = [
  [/(now|transaction_timestamp)\(\)/, orInSetup(transactionTime)],
  [/statement_timestamp\(\)/, orInSetup(timeIn("statement_start"))],
  [/clock_timestamp\(\)/, timeAtTick("lockstep.next_tick()")],
  [/timeofday\(\)/, `to_char(clock_timestamp(), 'Dy Mon DD HH24:MI:SS.US YYYY TZ')`],
  [/age\(timestamp[^,]*\)/, "age(now()::date, $1)"],
  [/(txid_current|pg_current_xact_id)\(\)/, "lockstep.transaction_id(real_pg_current_xact_id())"],
  [
    /(txid_current|pg_current_xact_id)_if_assigned\(\)/,
    "lockstep.transaction_id(real_pg_current_xact_id_if_assigned())",
  ],
  [/(txid|pg)_current_snapshot\(\)/, "lockstep.snapshot()"],
  [/pg_backend_pid\(\)/, "lockstep.backend_pid()"],
  [/random\(\)/, fraction],
  [/random\((integer|bigint), .*/, `$1 + floor(${fraction}::numeric * ($2::numeric - $1 + 1))`],
  [/(gen_random_uuid|uuidv4|uuid_generate_v4)\(\)/, uuid(4)],
  [/uuid_generate_v1(mc)?\(\)/, uuid(1)],
  [/uuidv7\(\)/, uuid(7, timedUuid)],
  [
    /gen_random_bytes\(.*/,
    "(select substr(decode(string_agg(lockstep.draw(), ''), 'hex'), 1, $1) from generate_series(0, $1 / 16))",
  ],
  [
    /(random|random_normal|setseed|uuidv7|array_shuffle|array_sample|gen_salt|pgp_\w+_encrypt\w*|dblink_(connect|exec))\(.*/,
    null,
  ],
  [/(pg_sleep\w*|pg_(cancel|terminate)_backend|pg_export_snapshot|pg_(postmaster_start|conf_load)_time)\(.*/, null],
  [/((txid|pg_xact)_status|pg_current_wal_\w+|lo_(creat|create|from_bytea|import|put|unlink|open))\(.*/, null],
];

const replacementRows = replacements.map(
  ([{ source }, sql], at) => `(${at}, '^${source}$', ${sql && `$e$ ${sql} $e$`})`,
);

export const instrumentation = `
create schema lockstep;
grant usage on schema lockstep to public;
alter function current_setting(text) rename to real_current_setting;
alter function current_setting(text, bool) rename to real_current_setting;
${[...inputSequences, "draws"].map((name) => `create sequence lockstep.${name} minvalue ${-(2n ** 63n)}; select setval('lockstep.${name}', 0);`).join("")}
grant all on all sequences in schema lockstep to public;

-- 32 hexadecimal digits. nextval would change lastval, and a read-only transaction must count in a setting.
create function lockstep.draw() returns text language plpgsql as $$
declare
  read_only bool := real_current_setting('transaction_read_only');
begin
  if ${isSearching} then ${report("'random', read_only")}; end if;
  if read_only then perform set_config('lockstep.draws', (real_current_setting('lockstep.draws')::int + 1)::text, true);
  elsif ${isSearching} then perform setval('lockstep.draws', ${valueIn("draws")} + 1);
  else return md5(nextval('lockstep.draws')::text);
  end if;
  return md5(concat_ws(' ', ${valueIn("seed")}, ${valueIn("draws")}, real_current_setting('lockstep.draws')));
end $$;

-- A float8 cannot hold the microseconds of every year.
create function lockstep.time_at(microseconds int8) returns timestamptz language plpgsql as $$
begin
  return to_timestamp(microseconds / 1000000) + microseconds % 1000000 * interval '1 us';
end $$;

-- A new tick for each call. A read-only transaction cannot change a sequence, so it counts in a setting.
create function lockstep.next_tick() returns int8 language plpgsql as $$
declare
  tick int8 := greatest(${valueIn("tick")}, real_current_setting('lockstep.latest_tick')::int8) + 1;
begin
  perform real_set_config('lockstep.latest_tick', tick::text, true);
  if ${isSearching} then ${report("'clock', tick")};
  elsif not real_current_setting('transaction_read_only')::bool then perform setval('lockstep.tick', tick);
  end if;
  return tick;
end $$;

-- Outside a search, and after a COMMIT in a procedure, a transaction takes a tick when it first needs one.
create function lockstep.transaction_tick() returns int8 language plpgsql as $$
begin
  return coalesce(nullif(real_current_setting('lockstep.transaction_tick'), '0'),
    real_set_config('lockstep.transaction_tick', lockstep.next_tick()::text, true));
end $$;

create function lockstep.transaction_id(real_id xid8) returns text strict language plpgsql as $$
begin
  if not ${isSearching} then return lockstep.transaction_tick(); end if;
  ${report("'transactionId', real_id::text")};
  return ${valueIn("transaction_id")};
end $$;

-- The transaction's own id counts for the start of a snapshot, but is not in its list.
create function lockstep.snapshot() returns text language plpgsql as $$
declare
  last int8 := ${valueIn("snapshot_end")};
begin
  if not ${isSearching} then return format('%s:%1$s:', lockstep.transaction_tick()); end if;
  ${report("'transactionId', null")};
  return format('%s:%s:%s', coalesce(min(last - n), last), last,
      string_agg((last - n)::text, ',' order by n desc) filter (where last - n <> ${valueIn("transaction_id")}))
    from generate_series(1, 62) n where ${valueIn("snapshot_mask")} >> n & 1 = 1;
end $$;

-- It does not fail, because a statement that reads pg_stat_activity or pg_locks may compare it with their ids.
create function lockstep.backend_pid() returns int language plpgsql as $$
begin
  if ${isSearching} then ${report("'refused', 'pg_backend_pid'")}; end if;
  return real_pg_backend_pid();
end $$;

-- A built-in function cannot be redefined, so it is renamed, and a new one takes its name.
create function lockstep.replace_functions() returns void language plpgsql as $$
declare
  f record;
begin
  for f in
    select distinct on (p.oid) p.oid, proname, pronamespace::regnamespace::text as schema, provolatile, expression,
      (select string_agg('$' || n, ',') from generate_series(1, pronargs) n) as arguments
    from pg_proc p join (values ${replacementRows}) r (rank, pattern, expression)
      on proname || '(' || oidvectortypes(proargtypes) || ')' ~ pattern
    where proname ~ '^(now|age|.*time|.*random|uuid|setseed|array_s|gen_|pgp_|dblink|pg_|txid|lo_)'
      and (p.oid < 16384 or prolang = (select oid from pg_language where lanname = 'c'))
    order by p.oid, rank
  loop
    execute format('alter function %s rename to %I', f.oid::regprocedure, 'real_' || f.proname);
    execute format('create function %s.%I(%s) returns %s %s language plpgsql as %L',
      f.schema, f.proname, pg_get_function_arguments(f.oid), pg_get_function_result(f.oid),
      case f.provolatile when 'v' then 'volatile' else 'stable' end,
      coalesce('begin return ' || f.expression || '; end', format(
        $b$begin if ${isSearching} then ${report("'refused', %L")}; raise 'refused'; end if; %s %s.%I(%s); end$b$,
        f.proname, case pg_get_function_result(f.oid) when 'void' then 'perform' else 'return' end,
        f.schema, 'real_' || f.proname, f.arguments)));
  end loop;
end $$;
select lockstep.replace_functions();

alter function pg_notify rename to real_pg_notify;
create function pg_catalog.pg_notify(text, text) returns void language plpgsql as $$
begin
  perform real_pg_notify($1, $2);
  if ${isSearching} then ${report("'notify', $1")}; end if;
end $$;

${Object.entries(clockKeywords)
  .map(
    ([name, type]) => `create function pg_catalog."${name}"(digits int default 6) returns ${type} stable language sql
      as $$ select pg_catalog.timestamptz(pg_catalog.now(), least(digits, 6))::${type} $$;`,
  )
  .join("\n")}

create function lockstep.report_write() returns trigger language plpgsql as $$
begin
  if tg_level = 'STATEMENT' then ${report("'table', tg_relid, tg_op = 'TRUNCATE'")};
  else ${report("'row', tg_relid, tg_table_name, to_json(old)::text, to_json(new)::text, case when tg_op <> 'DELETE' then new.ctid end, md5(concat(old, new))")};
  end if;
  if tg_level = 'STATEMENT' then perform lockstep.pause_at_next_ddl(); end if;
  if tg_level = 'ROW' or tg_op = 'TRUNCATE' then perform lockstep.pause_at_commit();
  elsif ${valueIn("pause_rows")} is not null then perform lockstep.pause('table', tg_relid);
  end if;
  return null;
end $$;

create function lockstep.watch(t regclass) returns void language plpgsql as $$
declare
  create_trigger text := $t$create trigger %1$s %2$s on %3$s for each %4$s when (${isSearching})
    execute function lockstep.report_write(); alter table only %3$s enable always trigger %1$s$t$;
begin
  execute format(create_trigger, 'lockstep_table', 'before insert or update or delete or truncate', t, 'statement');
  if (select relkind = 'r' from pg_class where oid = t) then
    execute format(create_trigger, 'lockstep_row', 'after insert or update or delete', t, 'row');
    perform lockstep.pause_at_rows(t);
  end if;
end $$;

create function lockstep.report_ddl() returns event_trigger language plpgsql as $$
begin
  if tg_tag = 'CREATE EXTENSION' then perform lockstep.replace_functions(); end if;
  if not ${isSearching} then return; end if;
  if tg_event = 'sql_drop' then ${report("'ddl'")};
  elsif exists (select from pg_event_trigger_ddl_commands()) then
    ${report("'ddl'")};
    perform lockstep.watch(objid) from pg_event_trigger_ddl_commands() where object_type = 'table' and command_tag ~ '^(CREATE|SELECT)';
  else return;
  end if;
  perform lockstep.pause_at_commit();
end $$;
create event trigger lockstep_ddl on ddl_command_end execute function lockstep.report_ddl();
create event trigger lockstep_drop on sql_drop execute function lockstep.report_ddl();
alter event trigger lockstep_ddl enable always;
alter event trigger lockstep_drop enable always;`;
