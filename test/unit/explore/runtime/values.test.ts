/** Values are copied through text without losing their kind. */
// @module-tag node
import { describe, expect, it } from "vitest";
import { decode, describeValue, encode } from "../../../../src/explore/runtime/index.ts";

class Money {
  amount = 5n;
  doubled() {
    return this.amount * 2n;
  }
}
class NotFound extends Error {
  code = "ENOENT";
}

describe("a copied value", () => {
  it.each([
    [{ b: [1, "x", null], a: true }, '{ b: [1, "x", null], a: true }'],
    [{ missing: undefined }, "{ missing: undefined }"],
    [[undefined, -0, Number.NaN, -Infinity, 2n ** 70n], "[undefined, -0, NaN, -Infinity, 1180591620717411303424n]"],
    [new Date(0), "1970-01-01T00:00:00.000Z"],
    [new Map([[{ id: 1 }, new Set(["a"])]]), 'Map { { id: 1 } => Set { "a" } }'],
    [Buffer.from("hi"), "Buffer <6869>"],
    [new Uint16Array([1, 2, 3]).subarray(1), "Uint16Array <02000300>"],
    [new Uint8Array([7]).buffer, "ArrayBuffer <07>"],
    [/a+/gi, "/a+/gi"],
    [new URL("http://localhost/a"), 'URL("http://localhost/a")'],
    [{ $: "Date", value: 0 }, '{ $: "Date", value: 0 }'],
    ['{"$":"undefined"}', '"{\\"$\\":\\"undefined\\"}"'],
    [Object.assign(Object.create(null), { a: 1 }), "{ a: 1 }"],
    [new Money(), "Money { amount: 5n }"],
    [new NotFound("no key"), 'NotFound: no key { code: "ENOENT" }'],
    [new TypeError("outer", { cause: new Error("inner") }), "TypeError: outer { cause: Error: inner }"],
    [new DOMException("late", "TimeoutError"), "TimeoutError: late"],
  ])("equals its original, and is described as case %#", (value, text) => {
    const copy = decode(encode(value));
    expect(copy).toStrictEqual(value);
    expect(encode(copy)).toBe(encode(value));
    expect(describeValue(encode(value))).toBe(text);
  });

  it("is JSON if it can be", () => {
    expect(encode({ a: [1, { b: "c" }] })).toBe('{"a":[1,{"b":"c"}]}');
  });

  it("keeps the methods of its class", () => {
    expect(decode(encode(new Money())).doubled()).toBe(10n);
    expect(decode(encode(new NotFound()))).toBeInstanceOf(NotFound);
  });

  it("keeps a field named __proto__ as a field", () => {
    const copy = decode(encode([undefined, JSON.parse('{"__proto__":{"admin":true}}')]))[1];
    expect([copy.admin, Object.keys(copy)]).toEqual([undefined, ["__proto__"]]);
  });

  it("leaves out the fields of an error that cannot be copied", () => {
    const error = Object.assign(new Error("failed"), { retry() {}, status: 503 });
    expect(describeValue(encode(Object.assign(error, { self: error })))).toBe("Error: failed { status: 503 }");
  });

  const cycle = { items: [] };
  cycle.items.push(cycle);
  it.each([
    [{ run() {} }, "a function (in .run) cannot be copied"],
    [[Promise.resolve()], "a Promise (in [0]) cannot be copied"],
    [cycle, "an object that contains itself (in .items[0]) cannot be copied"],
  ])("is refused in case %#", (value, message) => {
    expect(() => encode(value)).toThrow(message);
  });
});
