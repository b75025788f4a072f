/** Objects that code uses as ids of a symmetric type. */
import { expect, it } from "vitest";
import type { SymmetricType } from "../../../../src/language/ir/index.ts";
import { ValueReader } from "../../../../src/traces/logs/values.ts";

const type = { kind: "symmetric", name: "User", members: ["u1", "u2"], ordered: false } as unknown as SymmetricType;

it("tells URLs apart", () => {
  const values = new ValueReader(new Map(), "code");
  expect(["x:a", "x:b", "x:a"].map((text) => values.read(type, new URL(text)))).toEqual(["u1", "u2", "u1"]);
});

it("tells objects with only private fields apart by their text", () => {
  class Id {
    readonly #text;
    constructor(text) {
      this.#text = text;
    }
    toString() {
      return this.#text;
    }
  }
  const values = new ValueReader(new Map(), "code");
  expect(["a", "b", "a"].map((text) => values.read(type, new Id(text)))).toEqual(["u1", "u2", "u1"]);
});
