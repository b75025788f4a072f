/** Compares every setting that Lockstep redirects or overrides, and the functions that it replaces for times, with a plain server. */
import { afterAll, describe, expect, it } from "vitest";
import { redirectedSettings } from "../../../../src/explore/databases/postgres/timeouts.ts";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { startOrdinaryPostgres } from "./ordinary-postgres.ts";
import { outcomesOf, systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const plain = await startOrdinaryPostgres({ hasDefaults: true });
const admin = await plain.connect();
const version = Number.parseInt((await admin.query("show server_version")).rows[0].server_version, 10);

const timeouts = [
  "statement_timeout",
  "lock_timeout",
  "idle_in_transaction_session_timeout",
  "transaction_timeout",
  "idle_session_timeout",
  "deadlock_timeout",
];
const existing = timeouts.filter((name) => name !== "transaction_timeout" || version >= 17);

const setupOf = (name: string) => `
  create function with_${name}() returns text language sql set ${name} = 120000 as $$ select current_setting('${name}') $$;
  create function sets_${name}() returns text language plpgsql as $$
    begin set local ${name} to 180000; return current_setting('${name}'); end $$;
  create function formats_${name}(value text) returns text language plpgsql as $$
    begin execute format('set local ${name} = %L', value); return current_setting('${name}'); end $$;
  alter role tuned set ${name} = 240000;
  alter role tuned_here set ${name} = 240000;
  do $$ begin execute format('alter role tuned_here in database %I set ${name} = %s', current_database(), 300000); end $$;`;
const setup = `create role app login; create role tuned login; create role tuned_here login; grant all on schema public to app;
  alter role tuned set search_path = "a b", public;
  create function run(sql text) returns void language plpgsql as $$ begin execute sql; end $$;
  create function ask(sql text) returns text language plpgsql as $$ declare a text; begin execute sql into a; return a; end $$;
  ${existing.map(setupOf).join("")}`;
await admin.query(setup);
const db = await startPostgres(setup);
afterAll(() => admin.end().then(plain.stop));

type Line = string | { text: string; values: unknown[] };

async function repliesOf(client, lines: readonly Line[]) {
  const replies: unknown[] = [];
  for (const line of lines)
    try {
      for (const { command, fields, rows } of [await client.query(line)].flat())
        replies.push({ line, command, columns: fields.map(({ name, dataTypeID }) => `${name} ${dataTypeID}`), rows });
    } catch ({ code, message, hint }) {
      replies.push({ line, code, message, hint });
    }
  return JSON.parse(JSON.stringify(replies));
}

/** The URL would take precedence over `user`. */
const configOf = (store, config) => {
  const { host, port, user, password, database } = store;
  return { connectionString: undefined, host, port, user, password, database, ...config };
};
const nodeOf =
  (lines: readonly Line[], config = {}, store = db) =>
  ({ withClient }) =>
    withClient((client) => repliesOf(client, lines), configOf(store, config));
const explored = async (lines: readonly Line[], config = {}, store = db) =>
  (await outcomesOf(store, [nodeOf(lines, config, store)]))[0].a;

async function real(lines: readonly Line[], config = {}) {
  const client = await plain.connect(config);
  return repliesOf(client, lines).finally(() => client.end());
}

const expectSame = async (lines: readonly Line[], config = {}, store = db) =>
  expect(await explored(lines, config, store)).toEqual(await real(lines, config));

const columns = "name, setting, unit, vartype, context, min_val, max_val, boot_val, reset_val";
const readsOf = (name: string) => [
  `show ${name}`,
  `select current_setting('${name}'), ${columns} from pg_settings where name = '${name}'`,
];

it("has cases for every redirected setting", () => expect(timeouts).toEqual(redirectedSettings));

// The real server's timers run, so every valid value here is long, unless it is 0.
const values = [
  ...["0", "60000", "+ 61000", "060000", "60000.5", "60001.5", "6e4", "2147483647", "2147483648", "-1", "-0", "1, 2"],
  ...['"2min"', "on", "soon", "5s", "default"],
  ...["90s", " 2 min ", "1.51min", "36h", "1d", "25d", ".5h", " .5h", "60000500us", "400us", "0x10000", "0200000", "08"]
    .concat("1e2s", "1e", "5 secs", "5S", "1min 1s", "", "-5s", "NaN", "1e400")
    .map((text) => `'${text}'`),
];

describe.each(timeouts)("%s", (name) => {
  const show = `show ${name}`;
  const reads = readsOf(name);

  it("takes the same values", () =>
    expectSame([
      ...values.map((value) => `set ${name} = ${value}; ${show}`),
      ...["90000", "1.5h", "0", "-1", "5 secs", null].map((value) => ({
        text: "select set_config($1, $2, false), current_setting($1, true)",
        values: [name, value],
      })),
    ]));

  it("keeps a value for as long", () =>
    expectSame([
      ...reads,
      ...[`SET SESSION ${name.toUpperCase()} TO 60000`, `SHOW "${name}"`, ...reads],
      ...[`begin; set local ${name} = '2min'`, ...reads, "commit", show],
      `set local ${name} = '2min'`,
      `begin; set ${name} = '3min'; savepoint a; set ${name} = '4min'; rollback to a; ${show}; rollback; ${show}`,
      `begin; set ${name} = '3min'; ${reads[1]}; commit; ${show}`,
      `begin; ${show}; set transaction isolation level serializable; commit`,
      ...[`begin; set ${name} = '5min'; set ${name} = 'soon'`, show, "commit", show],
      ...[`set ${name} from current`, `reset ${name}`, "reset all", "discard all"].flatMap((line) => [
        `set ${name} = '1h'`,
        line,
        show,
      ]),
      ...[`update pg_settings set setting = 120000 where name = '${name}'`, show],
    ]));

  describe.runIf(existing.includes(name))("on a server that has it", () => {
    it("is the same in functions and dynamic SQL", () =>
      expectSame([
        ...[`with_${name}()`, `sets_${name}()`, `formats_${name}('60000')`, `formats_${name}('5 secs')`].flatMap(
          (call) => [`select ${call}`, show],
        ),
        `select run('set ${name} = 60000'), ask('${show}'), ask('select current_setting(''${name}'')')`,
        `set "${name.toUpperCase()}" = 90000; show "${name.toUpperCase()}"`,
        `select run('reset ${name}'), ask('${show}')`,
        `create function bad() returns int language sql set ${name} = '5 secs' as 'select 1'`,
      ]));

    it.each([
      { options: `-c ${name}=60000` },
      { options: `-c application_name=${name} --${name.replaceAll("_", "-")}=120\\ s` },
      { options: `-c${name}=60000`, statement_timeout: 120000, lock_timeout: 180000 },
      { user: "tuned" },
      { user: "tuned_here" },
      { user: "tuned", options: "-c statement_timeout=1h", lock_timeout: 60000 },
    ])("starts from the same value with %j", { tags: "slow" }, (config) =>
      expectSame([...reads, `set ${name} = '1d'`, ...reads, "reset all", show, "show search_path"], config),
    );

    it("needs the same privileges", () =>
      expectSame([`set ${name} = '1h'`, `select set_config('${name}', '2h', false)`, `reset ${name}`, show], {
        user: "app",
      }));
  });
});

it("starts from the settings of the parameters, the role and the database", async () => {
  const alter = `do $$ begin ${existing.map((name) => `execute format('alter database %I set ${name} = 60000', current_database());`).join("")} end $$`;
  await admin.query("create database other");
  await real([alter], { database: "other" });
  const store = await startPostgres(alter);
  const lines = existing.flatMap(readsOf);
  const config = { statement_timeout: 120000, options: "--lock-timeout=180\\ s" };
  expect(await explored(lines, config, store)).toEqual(await real(lines, { ...config, database: "other" }));
  await expectSame([...lines, "show search_path"], { user: "tuned" });
});

describe("a wait for a lock", () => {
  const lock = "select pg_advisory_xact_lock(1)";
  const holder = ["select pg_advisory_lock(1)", 5000];

  it.each([
    [`set lock_timeout = 50; ${lock}; reset lock_timeout`],
    [`set lock_timeout = 50; ${lock}; set lock_timeout = 0`],
    [`${lock}; set lock_timeout = 50`],
    [`begin; set local statement_timeout = '0.05s'; ${lock}; commit`],
    [`begin; set lock_timeout = 50; rollback; ${lock}`],
    ["set lock_timeout = 50", `reset lock_timeout; ${lock}`],
    ["set lock_timeout = 50", `reset all; ${lock}`],
    ["set lock_timeout = '0x32'", `begin; set local lock_timeout = 0; rollback; ${lock}`],
    ["select run('set lock_' || 'timeout = 50')", lock],
    ["update pg_settings set setting = 50 where name = 'lock_timeout'", lock],
  ])("ends in the same way after %j", async (...lines) => {
    await admin.query("select pg_advisory_lock(1)");
    // The lock is released only if the server has no timer that would end the wait.
    const probe = lines.map((line) =>
      line.replace(lock, "select current_setting('lock_timeout') || current_setting('statement_timeout') as timers"),
    );
    const hasTimer = (await real(probe)).some(({ code, rows }) => code === "57014" || rows[0]?.timers?.includes("ms"));
    if (!hasTimer) await admin.query("select pg_advisory_unlock_all()");
    const expected = await real(lines);
    await admin.query("select pg_advisory_unlock_all()");
    const waiter = async (scripts) => (await scripts.script([1])) && nodeOf(lines)(scripts);
    expect((await outcomesOf(db, [waiter, holder])).map(({ a }) => a)).toEqual([expected]);
  });

  it("is refused if it is unknown which statement waits, and a timeout may end it", async () => {
    const lines = [1, `${lock}; set lock_timeout = 50; ${lock}`];
    expect((await outcomeOf(systemOf(db, [lines, holder]))).message).toContain("a timeout that changes between");
    expect(await outcomesOf(db, [lines, ["select pg_advisory_lock(1)", 10]])).toMatchObject([{ a: ["", ""] }]);
  });
});

it.each([
  ["`SHOW ALL`", ["show all"]],
  ["`pg_show_all_settings()`", ["select name from pg_show_all_settings()"]],
  ["the `source` of `lock_timeout`", ["select * from pg_settings where name = 'lock_timeout'"]],
  ["`lock_timeout` as the catalog stores it", ["select pg_get_functiondef('with_lock_timeout'::regproc)"]],
  ["as the catalog stores it", ["select rolconfig from pg_roles"]],
  ["`lock_timeout` in this spelling", ["select run('select 1; set lock_timeout = 1')"]],
  ["`ALTER ROLE`", ["alter role app set lock_timeout = 1"]],
  ['invalid value for parameter "lock_timeout"', ["select 1"], { options: "-c lock_timeout=5secs" }],
  ...(version < 16 ? [] : [["`lock_timeout` in this spelling", ["set lock_timeout = 60_000"]]]),
  ...(version < 17 ? [] : [["an invalid time in JSON", [`select json_value('"x"', '$' returning date)`]]]),
])("refuses %s", async (text, lines, config = {}) =>
  expect((await outcomeOf(systemOf(db, [nodeOf(lines, config)]))).message).toContain(text),
);

it("refuses another role if `postgres` has settings of its own", { tags: "slow" }, async () => {
  const store = await startPostgres("create role app login; alter role postgres set work_mem = '1MB'");
  expect(await explored(["show work_mem"], {}, store)).toMatchObject([{ rows: [{ work_mem: "1MB" }] }]);
  const { message } = await outcomeOf(systemOf(store, [nodeOf(["show work_mem"], { user: "app" }, store)]));
  expect(message).toContain("the `work_mem` of the role `postgres`");
});

/** What the private server really runs with, and another value if a session can change it. */
const overridden = {
  autovacuum: ["off"],
  dynamic_shared_memory_type: ["mmap"],
  fsync: ["off"],
  full_page_writes: ["off"],
  jit: ["off", "on"],
  log_checkpoints: ["off"],
  log_min_messages: ["log", "error"],
  max_parallel_workers_per_gather: ["0", "1"],
  max_wal_senders: ["0"],
  max_wal_size: ["32MB"],
  min_wal_size: ["4MB"],
  plan_cache_mode: ["force_custom_plan", "auto"],
  shared_buffers: ["16MB"],
  synchronize_seqscans: ["off", "on"],
  TimeZone: ["UTC", "Japan"],
  track_counts: ["off", "on"],
  wal_level: ["minimal"],
  wal_segment_size: ["2MB"],
};
/** These name the server's folder, or the server computes them from the others. */
const derived =
  /_(?:file|directory|directories|buffers)$|^shared_memory_size|^(?:num_os_semaphores|io_max_concurrency)$/;

it("differs from a plain server only in the overridden settings", async () => {
  // PL/pgSQL adds its settings when it is first used.
  const lines = ["do $$ begin end $$", `select current_setting(name), ${columns} from pg_settings`];
  const [[, { rows: ours }], [, { rows: theirs }]] = [await explored(lines), await real(lines)];
  const others = (rows) => rows.filter(({ name }) => !(name in overridden || derived.test(name)));
  expect(others(ours)).toEqual(others(theirs));
  expect(Object.fromEntries(ours.map((row) => [row.name, row.current_setting]))).toMatchObject(
    Object.fromEntries(Object.entries(overridden).map(([name, [value]]) => [name, value])),
  );
});

it("changes an overridden setting like a plain server that has its value", async () => {
  const entries = Object.entries(overridden);
  const options = entries.flatMap(([name, [value, other]]) => (other ? `-c ${name}=${value}` : [])).join(" ");
  const lines = entries.flatMap(([name, [value, other]]) =>
    other
      ? [`set ${name} = '${other}'; show ${name}; reset ${name}; show ${name}`, `set ${name} = 'no such'`]
      : `set ${name} = '${value}'`,
  );
  expect(await explored(lines)).toEqual(await real(lines, { options }));
  await expectSame(["show plan_cache_mode"], { options: "-c plan_cache_mode=auto" });
});

it.runIf(version >= 16)("reports invalid times as soft errors", () =>
  expectSame(
    ["timestamptz", "date", "time", "timestamp[]", "tstzrange", "int", "no_type", "numeric(0)"].flatMap((type) =>
      ["nope", "today", "2030-13-01", "{nope}", "[nope,)", "1", null].map((value) => ({
        text: "select pg_input_is_valid($1, $2), * from pg_input_error_info($1, $2)",
        values: [value, type],
      })),
    ),
  ),
);

it.runIf(version >= 18)("makes ascending values with uuidv7()", () => {
  const sql = `select count(*) from (select id, lag(id) over (order by n) as previous
    from (select n, uuidv7() as id from generate_series(1, 5000) n) ids) pairs where id <= previous`;
  return expectSame([sql, `begin read only; ${sql}; commit`]);
});
