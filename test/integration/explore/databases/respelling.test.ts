/** The spelling of SQL must not change a verdict. `../respelling.test.ts` does the same for JavaScript. */
import { expect, it } from "vitest";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { outcomesOf, systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const db = await startPostgres(
  String.raw`
  create table lease as select 'now'::timestamptz - interval '1 hour' as until, 0 as takers, 0 as lock_timeout;
  create function run(sql text) returns text language plpgsql as $$
    declare result text; copy text; begin execute 'select ' || sql into result; copy := result; return copy; end $$;
  create function escaped() returns date language sql as E'select \'é\';\nselect current\x5fdate';
  create function continued() returns date language sql as 'select current_'
    'date';
  create function atomic() returns date begin atomic select current_date; end;
  create function literal() returns timestamptz language plpgsql as $é$ begin return 'now'; end $é$;
  create function looped() returns date language plpgsql as $$
    declare day date; begin for day in execute concat('select local', 'timestamp') loop return day; end loop; end $$;
  do language 'plpgsql' $$ begin execute 'create view' || ' made as select current_date as day'; end $$`,
  { now: "2090-06-15T12:00Z" },
);

const resultOf = async (...lines) => (await outcomesOf(db, [lines]))[0].a;
const computed = (sql) => ({ text: "select run($1)", values: [sql] });

it.each([
  "CURRENT_TIMESTAMP /* ' */ (2)",
  "/* a /* b */ it's */ localtimestamp",
  "-- it's\r current_date",
  String.raw`case when E'\'' <> '\' and $a$ $$ ' $a$ <> '' then current_date end`,
  String.raw`U&"n\006fw"()`,
  "coalesce(null::timestamptz, ' NOW() ')",
  "timestamp 'Today 10:00'",
  "date 'tomorrow' - 1",
  "('yester' || 'day')::date + 1",
  "('{now}'::timestamptz[])[1]",
  "lower('[now,)'::tstzrange)",
  `(json_populate_record(null::lease, '{"until": "now"}')).until`,
  "case when 'now'::time = localtime and 'now'::timetz = current_time then now() end",
  "date '2000-01-01' + age(timestamp '2000-01-01')",
  "timeofday()",
  "escaped()",
  "continued()",
  "atomic()",
  "literal()",
  "looped()",
  "(table made)",
])("%s reads the virtual clock, also in dynamic SQL", async (expression) => {
  const day = `(${expression})::date::text`;
  expect(await resultOf(`select ${day}`, computed(day))).toEqual(["2090-06-15", "2090-06-15"]);
});

it.each([
  "'select current_timestamp' || '(3)'",
  "format('select localtimestamp%s', '(3)')",
  "'select current_time' || 'stamp'",
  "'select current_date' || '_utc from (select now() as current_date_utc) t'",
])("joins the parts of %s before it rewrites them", { tags: "slow" }, async (sql) => {
  const block = `do $$ declare day date; begin execute ${sql} into day; update lease set until = day; end $$`;
  expect((await resultOf(block, "select until::date::text from lease")).at(-1)).toBe("2090-06-15");
});

it("reads the virtual clock for a parameter, and in the query of a built-in function", async () => {
  expect(await resultOf({ text: "select now() = $1", values: ["now()"] })).toEqual([true]);
  expect(String(await resultOf("select query_to_xml('select current_date', true, true, '')"))).toContain("2090-06-15");
});

it.each([
  ["'today' as date_label", "today"],
  ["'now()'", "now()"],
  ["'current_date' as current_date", "current_date"],
  ["$$; copy t from stdin; current_time$$", "; copy t from stdin; current_time"],
  [`'pg_stat_database' as "tablesample" /* /* */ ; create role x */`, "pg_stat_database"],
  ["date_in from (select 'now' as date_in) time_in (date_in)", "now"],
  ["pg_stat_total from (select 'set lock_timeout = 1' as pg_stat_total) t", "set lock_timeout = 1"],
])("leaves %s alone", { tags: "slow" }, async (sql, value) =>
  expect(await resultOf(`select ${sql}`, computed(sql))).toEqual([value, value]),
);

it("keeps the errors of invalid times, and a column with the name of a timeout", async () =>
  expect(
    await resultOf("select date 'not now'", "select time 'today'", "update lease set lock_timeout = 1 returning 1"),
  ).toEqual(["22007", "22007", 1]));

/** Each changes the spelling of statements whose tokens are separated by spaces. None uses the lexer under test. */
const respellings = {
  capitals: (sql) => sql.replace(/'.*?'|\w+/g, (text) => (text[0] === "'" ? text : text.toUpperCase())),
  "nested comments": (sql) => ` ${sql}`.replaceAll(" ", "/* /* */ it's $$ */"),
  "line comments": (sql) => ` ${sql}`.replaceAll(" ", '-- " /*\n\t'),
  "quoted names": (sql) => sql.replace(/ (lease|lock_timeout|timezone|pg_\w+|set_config|jobs)\b/g, '"$1"'),
  "Unicode names": (sql) => sql.replace(/ (pg|set|lock)_(\w+)/g, ' U&"$1\\005f$2"'),
  "dollar quotes": (sql) => sql.replaceAll("'", () => "$q$"),
  escapes: (sql) =>
    sql.replace(/'(.)(.*?)'/g, (_, first, rest) => `E'\\${first.charCodeAt(0).toString(8).padStart(3, "0")}${rest}'`),
};

const take = "update lease set takers = takers + 1 , until = current_timestamp + '1h' where until < 'now' returning 1";
const holder = ["begin ; select 1 from lease for update", 5000, "commit"];
it.each([
  ["a lease", [[take], [take]], ["1|", "|1"]],
  ["SET", [holder, [1, `set lock_timeout = '1s' ; ${take}`]], ["1|55P03"]],
  ["set_config", [holder, [1, `select set_config ( 'lock_timeout' , '1s' , true ) ; ${take}`]], ["1|55P03"]],
  [
    "a session's setting",
    [
      ["set timezone = 'Japan'", "show timezone"],
      [1, "show timezone"],
    ],
    ["Japan|UTC"],
  ],
  ["LISTEN", [["listen jobs", 10], ["notify jobs , 'new'"]], ["new|", "|"]],
  ["a session's lock", Array(2).fill(["select pg_try_advisory_lock ( 1 )", 10]), ["false|true", "true|false"]],
])("%s has the same outcomes in every spelling", { tags: "slow" }, async (_, scripts, expected) => {
  for (const [name, respell] of Object.entries({ original: String, ...respellings })) {
    const respelled = scripts.map((lines) => lines.map((line) => (typeof line === "string" ? respell(line) : line)));
    const outcomes = await outcomesOf(db, respelled);
    expect([...new Set(outcomes.map(({ a, b }) => `${a}|${b}`))].sort(), name).toEqual(expected);
  }
});

it.each([
  ["pg_stat_database", [computed("count(*) from pg_stat_database")]],
  ["standard_conforming_strings", ["set standard_conforming_strings = off", String.raw`select '\'', current_date, ''`]],
])("refuses %s where the lexer cannot see it", { tags: "slow" }, async (name, script) =>
  expect((await outcomeOf(systemOf(db, [script]))).message).toContain(name),
);

const inner = "do $x$ declare sql text := ''select current_date''; begin execute sql; end $x$";
it.each([
  ["dynamic SQL within dynamic SQL", `do $$ declare block text := '${inner}'; begin execute block; end $$`],
  ["dynamic SQL within dynamic SQL", computed("query_to_xml('select current_' || 'date', true, true, '')")],
  ["`date_in()`", "select date_in('today')"],
  ["`timestamptz_in()`", `select pg_catalog."timestamptz_in"('now', 0, least(-1, 0))`],
  ["`time_in()`", computed("TIME_IN('now', 0, -1)")],
])("refuses %s, which could read the real clock", async (name, line) =>
  expect((await outcomeOf(systemOf(db, [[line]]))).message).toContain(`cannot control ${name}`),
);

it("reads the virtual clock in nested dynamic SQL whose outer part is a literal", async () => {
  const nested =
    "declare day date; sql text := 'select current_date'; begin execute sql into day; update lease set until = day; end";
  const block = `do $$ begin execute $y$ do $x$ ${nested} $x$ $y$ || ''; end $$`;
  expect((await resultOf(block, "select until::date::text from lease")).at(-1)).toBe("2090-06-15");
});
