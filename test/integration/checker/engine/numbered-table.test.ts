/**
 * Tests the numbered fingerprint table, which is used when the search records the state graph. A fingerprint must keep
 * its number as the table grows.
 */
import { describe, expect, it } from "vitest";
import {
  type TableExports,
  tableBytes,
  tableCapacity,
  tablePages,
  wholeLines,
} from "../../../../src/checker/engine/index.ts";
import { createTable } from "../../../unit/checker/engine/growing-table.ts";

/**
 * Pseudo-random non-zero fingerprints from a mixed linear congruential generator. `high` overrides their upper 32 bits.
 */
function fingerprints(count: number, high?: (at: number) => bigint): bigint[] {
  let state = 7n;
  return Array.from({ length: count }, (_none, at) => {
    state = BigInt.asUintN(64, state * 0x5851f42d4c957f2dn + 0x14057b7ef767814fn);
    const mixed = BigInt.asUintN(64, (state ^ (state >> 29n)) * 0xbf58476d1ce4e5b9n);
    const low = mixed & 0xffffffffn;
    return BigInt.asIntN(64, (((high?.(at) ?? mixed >> 32n) & 0xffffffffn) << 32n) | low) || 1n;
  });
}

const wrong = (table: TableExports, items: readonly bigint[]) =>
  items.filter((item, at) => table.number(item, 0) !== at + 1).length;

function enter(table: TableExports, items: readonly bigint[], from = 0): void {
  for (const [at, item] of items.entries()) expect(table.number(item, from + at + 1)).toBe(from + at + 1);
}

describe("the numbered table of visited states", () => {
  it("starts empty and does not insert on lookup", () => {
    const { table } = createTable(1000, "numbered");
    const [item = 1n] = fingerprints(1);
    expect(table.number(item, 0)).toBe(0);
    expect(table.number(item, 0)).toBe(0);
    expect(table.number(item, 12)).toBe(12);
    expect(table.number(item, 99)).toBe(12);
  });

  it("keeps numbers when full lines overflow into the following ones", () => {
    const { table } = createTable(1000, "numbered");
    // All fingerprints hash to three lines, so most of them overflow.
    const items = fingerprints(400, (at) => BigInt(at % 3) << 26n);
    enter(table, items);
    expect(wrong(table, items)).toBe(0);
  });

  it.each([1.12, 1.3, 1.5, 2, 4])(
    "keeps numbers while it repeatedly grows by a factor of %d",
    { tags: "slow" },
    (factor) => {
      let entries = 1000;
      const { table, resize } = createTable(entries, "numbered");
      const items = fingerprints(40_000);
      let entered = 0;
      while (entered < items.length) {
        const most = Math.min(items.length, Math.floor(table.capacity() * 0.75));
        enter(table, items.slice(entered, most), entered);
        entered = most;
        if (entered % 3 === 0) expect(wrong(table, items.slice(0, entered))).toBe(0);
        entries *= factor;
        resize(entries);
      }
      expect(wrong(table, items)).toBe(0);
      expect(
        fingerprints(40_100)
          .slice(40_000)
          .every((item) => table.number(item, 0) === 0),
      ).toBe(true);
    },
  );

  it("keeps numbers when all fingerprints hash to the last line or to the first", () => {
    for (const high of [0xffffffffn, 0n]) {
      const { table, resize } = createTable(1000, "numbered");
      const items = fingerprints(700, () => high);
      enter(table, items);
      for (const entries of [1100, 1500, 9000]) {
        resize(entries);
        expect(wrong(table, items)).toBe(0);
      }
    }
  });

  it("allocates whole lines of five entries and can fill its memory", () => {
    expect(wholeLines(1004, "numbered")).toBe(1000);
    expect(tableBytes(1000, "numbered")).toBe(200 * 64);
    expect(tablePages(tableCapacity(65536, "numbered"), "numbered")).toBeLessThanOrEqual(65536);
    expect(tableCapacity(65536, "numbered")).toBeGreaterThan(330_000_000);
  });
});
