/** The framing of PostgreSQL's wire protocol, whose bytes may arrive in pieces of any size and may hold any data. */
// @module-tag node
import { describe, expect, it } from "vitest";
import { isReady } from "../../../../src/explore/databases/postgres/backend.ts";
import { int32, message } from "../../../../src/explore/databases/postgres/messages.ts";
import { createSetupFilter, withVirtualClock } from "../../../../src/explore/databases/postgres/sql-text.ts";

const ready = message("Z", "I");
const rowOf = (field: string) => message("D", `\0\x01${int32(field.length)}${field}`);

it.each([
  ["ordinary data", "text"],
  ["the bytes of ReadyForQuery", ready],
])("an answer with %s is complete only at its last byte", (_, field) => {
  const answer = rowOf(field) + message("C", "SELECT 1\0") + ready;
  const lengths = Array.from({ length: answer.length + 1 }, (_, length) => length);
  expect(lengths.filter((length) => isReady(answer.slice(0, length)))).toEqual([answer.length]);
});

describe("the SQL of `setup`", () => {
  const start = message("", `${int32(3 << 16)}user\0postgres\0\0`);
  const sql = "create table t (day date default current_date)";
  const sessionOf = (text: string) => start + message("p", "secret\0") + message("Q", `${text}\0`) + message("X");

  it.each([1, 7, 1000])("gets the virtual clock if it arrives in pieces of %i bytes", (size) => {
    const filter = createSetupFilter();
    const pieces = sessionOf(sql).match(new RegExp(`.{1,${size}}`, "gs"))!;
    expect(withVirtualClock(sql)).not.toBe(sql);
    expect(pieces.map(filter).join("")).toBe(sessionOf(withVirtualClock(sql)));
  });
});
