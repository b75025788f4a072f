/**
 * The type checker sees to it that `partsOf` knows every kind of expression, and not that it names every part of each. So
 * here are all expressions of models that use the whole language, found by looking at every object in them.
 */
import { expect, it } from "vitest";
import { type Expr, partsOf } from "../../../../src/language/ir/index.ts";
import { constructs } from "../../checker/engine/constructs.ts";
import { modelOf } from "./program.ts";

const isExpression = (value: object): value is Expr => "kind" in value && "type" in value && "span" in value;

/** What hangs on an expression without being part of it. */
const apart = new Set(["type", "of", "span", "local", "variable", "define", "message", "actions"]);

function expressionsIn(value: unknown): readonly Expr[] {
  if (typeof value !== "object" || value === null) return [];
  return isExpression(value) ? [value] : insideOf(value);
}

const insideOf = (value: object): readonly Expr[] =>
  Object.entries(value).flatMap(([name, part]) => (apart.has(name) ? [] : expressionsIn(part)));

it("lists every part of every expression, and nothing else", () => {
  const kinds = new Set<string>();
  const wrong = new Set<string>();
  const seen = new Set<object>();
  const visit = (value: unknown): void => {
    if (typeof value !== "object" || value === null || seen.has(value)) return;
    seen.add(value);
    if (isExpression(value)) {
      kinds.add(value.kind);
      const [listed, found] = [partsOf(value), insideOf(value)];
      if (listed.length !== found.length || !found.every((part) => listed.includes(part))) wrong.add(value.kind);
    }
    for (const [name, part] of Object.entries(value)) if (name !== "span") visit(part);
  };
  for (const [, text] of constructs) visit(modelOf(text));
  expect([...wrong]).toEqual([]);
  // All but `temporal` and `taken`, which no finished model has in it.
  expect(kinds.size).toBe(41);
});
