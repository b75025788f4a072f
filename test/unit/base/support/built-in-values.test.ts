/** Tests that the predicates give the same answers for objects of this realm and of another. */
import { runInNewContext, runInThisContext } from "node:vm";
import { expect, it } from "vitest";
import * as predicates from "../../../../src/base/support/built-in-values.ts";

const cases = [
  ["new Map()", "isNativeMap"],
  ["new (class extends Map { [Symbol.toStringTag] = 'Cache' })()", "isNativeMap"],
  ["new Set()", "isNativeSet"],
  ["new (class extends TypeError { [Symbol.toStringTag] = 'QueryError' })()", "isError"],
  ["Object.create(Error.prototype)", "isError"],
  ["(async () => {})()", "isPromise"],
  ["new (class extends Date {})()", "isDate"],
  ["new Uint8Array(1)", "isUint8Array"],
  ["({ constructor: Map })", "isPlainObject"],
  ["Object.create(null)", "isPlainObject"],
  ...["new (class Map {})()", "new WeakMap()", "new Int8Array(1)", "[]", "Error", "null", "1"].map((text) => [text]),
];

it.each(cases)("classifies %s", (text, expected = undefined) => {
  for (const value of [runInThisContext(text), runInNewContext(text)])
    expect(Object.entries(predicates).flatMap(([name, holds]) => (holds(value) === true ? name : []))).toEqual(
      expected ? [expected] : [],
    );
});
