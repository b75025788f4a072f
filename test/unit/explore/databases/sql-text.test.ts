/** The lexer and the rewriting of SQL. `respelling.test.ts` in the integration tier runs the results on a server. */
// @module-tag node
import { expect, it } from "vitest";
import { tokensOf } from "../../../../src/explore/databases/postgres/lexer.ts";
import { codeOf, refusalOf, withVirtualClock } from "../../../../src/explore/databases/postgres/sql-text.ts";

it.each([
  ["A/* /* */ ' */b--c\rd", ["a", "b", "d"]],
  [String.raw`'a''\' E'\'\x41\101\n' "A""b"`, ["a'\\", "'AA\n", 'A"b']],
  ["'a' -- c\n 'b' 'c'", ["ab", "c"]],
  ["$1 a$b$ $x$ $$ $X$ $x$", ["$1", "a$b$", " $$ $X$ "]],
  [String.raw`U&"\0061\\" u&'!+000062' UESCAPE '!'`, ["a\\", "b"]],
  ["1..2 'open", ["1", ".", ".2", "'open"]],
])("splits %j", (sql, values) => expect(tokensOf(sql).map(({ value }) => value)).toEqual(values));

it.each([
  "select t.current_date, 1 current_time, 'localtime', \"current_date\" -- current_date",
  "update t set lock_timeout = 1",
  "execute prepared (1)",
  "do $$ begin grant execute on function f to public; execute 'select 1'; end $$",
  "select current_setting('app.tenant')",
])("leaves %j as it is", (sql) => expect(withVirtualClock(sql)).toBe(sql));

it("rewrites a definition that has been read back from the server only once", () => {
  const once = withVirtualClock("do $$ begin set lock_timeout = 1; execute a || current_date into b; end $$");
  expect(codeOf(once)).toBe(
    "do ;begin set lockstep.lock_timeout='';execute lockstep.dynamic_sql((a||pg_catalog.current_date())::text)into b;end;",
  );
  expect(withVirtualClock(once)).toBe(once);
});

it("requires a seed for each sample", () => {
  const seeded = "t tablesample system ((1)) repeatable (1)";
  expect(refusalOf(`select from ${seeded}`)).toBeUndefined();
  expect(refusalOf(`select from u tablesample system (1), ${seeded}`)).toContain("TABLESAMPLE");
});
