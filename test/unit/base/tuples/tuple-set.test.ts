import { expect, test } from "vitest";
import { TupleSet } from "../../../../src/base/tuples/index.ts";

test("interned rows are numbered in insertion order, without duplicates", () => {
  const known = new TupleSet(2);
  for (let at = 0; at < 5000; at++) expect(known.add(Uint32Array.of(at, at * 7))).toBe(true);
  for (let at = 0; at < 5000; at++) expect(known.add(Uint32Array.of(at, at * 7))).toBe(false);
  expect(known.add(Uint32Array.of(0, 1))).toBe(true);
  expect([...known.row(4999)]).toEqual([4999, 34993]);
  expect(known.size).toBe(5001);
});

test("signed and unsigned words with the same bits are one tuple", () => {
  const known = new TupleSet(2);
  expect(known.lookUp(Int32Array.of(-1, 5))).toBeUndefined();
  expect(known.intern(Int32Array.of(9, -1, 5), 1)).toBe(0);
  expect(known.lookUp(Uint32Array.of(0xffffffff, 5))).toBe(0);
  const signed = new Int32Array(2);
  known.read(0, signed);
  expect([...signed, ...known.row(0)]).toEqual([-1, 5, 0xffffffff, 5]);
});

test("consecutive tuples are interned and copied across pages", () => {
  const known = new TupleSet(3);
  const words = Uint32Array.from({ length: 9000 }, (_, at) => -at);
  expect(known.internAll(words).at(-1)).toBe(2999);
  expect(known.wordsFrom(1000)).toEqual(words.slice(3000));
  expect(known.bytes).toBeGreaterThan(words.byteLength);
});
