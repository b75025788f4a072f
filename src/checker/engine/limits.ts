/**
 * What the engine cannot do with a model, told before anything is compiled: states of very many numbers, and types whose
 * values it cannot go through one by one. The interpreter can, for who is patient.
 */

import { cached, type Diagnostic, type Span, spanText } from "../../base/source/index.ts";
import { type Expr, isTestedByStructure, type Model, type Type, testedTypes } from "../../language/ir/index.ts";
import { contentType } from "./layout/plan.ts";
import { makeRoom } from "./layout/room.ts";
import { Shapes } from "./layout/shapes.ts";
import { canGoThrough } from "./values/enumeration.ts";

/** Numbers that one variable or message may consist of. */
const mostCells = 2 ** 16;

const hint = "smaller sizes; or `--engine interpreter`, which is slow";

export function limitsOf(model: Model): readonly Diagnostic[] {
  const shapes = new Shapes(model, makeRoom(model, []).items);
  const found: Diagnostic[] = [];
  const measure = (name: string, type: Type, members: number, span: Span): void => {
    const cells = shapes.cells(type) * members;
    if (cells <= mostCells) return;
    const size = Number.isFinite(cells) ? `${cells} numbers` : "more numbers than can be said";
    found.push({
      rule: "state-size",
      span,
      message: `\`${name}\` is too large: every state would hold ${size} for it`,
      expected: `${mostCells} at most`,
      hint,
    });
  };
  for (const { name, type, process, span } of model.variables) measure(name, type, process?.members.length ?? 1, span);
  for (const { abstraction } of model.properties) if (abstraction) found.push(...limitsOf(abstraction.model));
  for (const message of model.messages) measure(message.name, contentType(message), 1, message.span);
  if (found.length > 0) return found;
  for (const { of, span } of domainsIn([model.actions, model.properties, model.terminal, model.constraints])) {
    if (canGoThrough(shapes, of)) continue;
    const message = `the values of \`${spanText(span)}\` cannot be gone through one by one`;
    found.push({ rule: "uncounted-values", span, message, hint });
  }
  return found;
}

/** The same of an expression that is no part of the model. */
export const canEvaluate = (expr: Expr, shapes: Shapes): boolean =>
  shapes.cells(expr.type) <= mostCells && domainsIn(expr).every(({ of }) => canGoThrough(shapes, of));

type Domain = Extract<Expr, { kind: "domain" }>;
type SetOperation = Extract<Expr, { kind: "setOperation" }>;

/** `x in T`, `s subset T`: whether a value is of a type can be seen by the value. */
const isMembership = (value: object): value is SetOperation =>
  "kind" in value &&
  value.kind === "setOperation" &&
  ["in", "notin", "subset"].includes((value as SetOperation).operator);

/** Every type that is used as a set of values. */
function domainsIn(code: object): readonly Domain[] {
  const found = new Set<Domain>();
  // A define may be tested in one place and enumerated in another: what was visited is remembered for each kind of use.
  const known = new Map<ReadonlySet<Expr>, Set<object>>();
  const visit = (value: unknown, tested: ReadonlySet<Expr>): void => {
    const visited = cached(known, tested, () => new Set());
    if (typeof value !== "object" || value === null || visited.has(value)) return;
    visited.add(value);
    // Places in the source are no part of the model, and types have no expressions.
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
