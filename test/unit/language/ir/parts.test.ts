/**
 * The type checker ensures that `partsOf` handles every kind of expression, but not that it returns every
 * subexpression. This test finds the subexpressions by reflection, in models that use the whole language.
 */
import { expect, it } from "vitest";
import { allCodeIn, type Expr, partsOf } from "../../../../src/language/ir/index.ts";
import { variablesOf } from "../../../../src/traces/matching/index.ts";
import { constructs } from "../../checker/engine/constructs.ts";
import { modelOf } from "./program.ts";

const isExpression = (value: object): value is Expr => "kind" in value && "type" in value && "span" in value;

/** Properties of an expression that do not hold subexpressions. */
const apart = new Set(["type", "of", "span", "local", "variable", "define", "message", "actions"]);

function expressionsIn(value: unknown): readonly Expr[] {
  if (typeof value !== "object" || value === null) return [];
  return isExpression(value) ? [value] : insideOf(value);
}

const insideOf = (value: object): readonly Expr[] =>
  Object.entries(value).flatMap(([name, part]) => (apart.has(name) ? [] : expressionsIn(part)));

const models = constructs.map(([name, text]) => [name, modelOf(text)] as const);

it("partsOf returns exactly the subexpressions of every expression", () => {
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
  for (const [, model] of models) visit(model);
  expect([...wrong]).toEqual([]);
  // All kinds except `temporal` and `taken`, which never occur in a fully lowered model.
  expect(kinds.size).toBe(44);
});

it("allCodeIn reaches every expression of every action", () => {
  const declarations = new Set(["type", "of", "span", "local", "variable", "message"]);
  for (const [name, { actions }] of models) {
    // The set grows during the iteration.
    const objects = new Set<object>([actions]);
    for (const object of objects)
      for (const [key, part] of Object.entries(object))
        if (typeof part === "object" && part !== null && !declarations.has(key)) objects.add(part);
    const reached = new Set<object>(allCodeIn(actions));
    const missed = [...objects].filter((part) => isExpression(part) && !reached.has(part));
    expect(missed, name).toHaveLength(0);
  }
});

it("an assignment reads its owner and its indices, but not its variable", () => {
  const { actions } = modelOf(`model M
process Server as s[1..2] { shared seen: Map<Bool, Bool> = { b: False for b in Bool } }
state leader: Server in Server
state key: Bool = False
action mark { leader.seen[key] := True }`);
  expect([...variablesOf(actions)].map(({ name }) => name)).toEqual(["leader", "key"]);
});
