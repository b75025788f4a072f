/**
 * Reports, before compilation, what the engine cannot handle: very large states, and types whose values it cannot
 * enumerate. The interpreter handles both, but slowly.
 */

import { cached, type Diagnostic, type Span, spanText } from "../../base/source/index.ts";
import { type Expr, isTestedByStructure, type Model, type Type, testedTypes } from "../../language/ir/index.ts";
import { makeCapacities } from "./layout/capacities.ts";
import { contentType } from "./layout/plan.ts";
import { Shapes } from "./layout/shapes.ts";
import { canEnumerate } from "./values/enumeration.ts";

/** The maximum number of cells in one variable or message. */
const maxCells = 2 ** 16;

const hint = "use smaller sizes, or `--engine interpreter`, which is slow";

export function limitsOf(model: Model): readonly Diagnostic[] {
  const shapes = new Shapes(model, makeCapacities(model, []).items);
  const found: Diagnostic[] = [];
  const measure = (name: string, type: Type, members: number, span: Span): void => {
    const cells = shapes.cells(type) * members;
    if (cells <= maxCells) return;
    const size = Number.isFinite(cells) ? `${cells} numbers` : "too many numbers to count";
    found.push({
      rule: "state-size",
      span,
      message: `\`${name}\` is too large: storing it would take ${size} in every state`,
      expected: `at most ${maxCells}`,
      hint,
    });
  };
  for (const { name, type, process, span } of model.variables) measure(name, type, process?.members.length ?? 1, span);
  for (const { abstraction } of model.properties) if (abstraction) found.push(...limitsOf(abstraction.model));
  for (const message of model.messages) measure(message.name, contentType(message), 1, message.span);
  if (found.length > 0) return found;
  for (const { of, span } of domainsIn([model.actions, model.properties, model.terminal, model.constraints])) {
    if (canEnumerate(shapes, of)) continue;
    const message = `the values of \`${spanText(span)}\` cannot be enumerated`;
    found.push({ rule: "uncounted-values", span, message, hint });
  }
  return found;
}

/** Whether the engine can evaluate an expression that is not part of the model, under the same limits. */
export const canEvaluate = (expr: Expr, shapes: Shapes): boolean =>
  shapes.cells(expr.type) <= maxCells && domainsIn(expr).every(({ of }) => canEnumerate(shapes, of));

type Domain = Extract<Expr, { kind: "domain" }>;
type SetOperation = Extract<Expr, { kind: "setOperation" }>;

/** Matches `x in T` and `s subset T`, which need only inspect the value and not enumerate the type. */
const isMembership = (value: object): value is SetOperation =>
  "kind" in value &&
  value.kind === "setOperation" &&
  ["in", "notin", "subset"].includes((value as SetOperation).operator);

/** Returns every type that has to be enumerated as a set of values. */
function domainsIn(code: object): readonly Domain[] {
  const found = new Set<Domain>();
  // A definition may be used for a membership test in one place and enumerated in another, so track visited nodes per
  // kind of use.
  const known = new Map<ReadonlySet<Expr>, Set<object>>();
  const visit = (value: unknown, tested: ReadonlySet<Expr>): void => {
    const visited = cached(known, tested, () => new Set());
    if (typeof value !== "object" || value === null || visited.has(value)) return;
    visited.add(value);
    // Source locations are not part of the model, and types contain no expressions.
    if ("source" in value) return;
    if ("kind" in value && value.kind === "domain" && !tested.has(value as Domain)) found.add(value as Domain);
    if (isMembership(value)) {
      const types = value.operator !== "subset" || isTestedByStructure(value.right) ? testedTypes(value.right) : [];
      visit(value.left, none);
      visit(value.right, types.length > 0 ? new Set(types) : none);
      return;
    }
    for (const [name, part] of Object.entries(value)) if (name !== "type" && name !== "of") visit(part, tested);
  };
  const none = new Set<Expr>();
  visit(code, none);
  return [...found];
}
