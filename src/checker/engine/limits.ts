/**
 * Reports, before compilation, what the engine cannot handle: very large states, and types or forged messages whose
 * values it cannot enumerate. The interpreter handles most of these, but slowly.
 */

import { type Diagnostic, type Span, spanText } from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import {
  type Code,
  type CodeHolder,
  calledBodyOf,
  cardinality,
  childrenOf,
  codeOf,
  type Expr,
  isTestedByStructure,
  type Message,
  type Model,
  suspectsOf,
  type Type,
  testedTypes,
} from "../../language/ir/index.ts";
import { makeCapacities } from "./layout/capacities.ts";
import { contentType } from "./layout/plan.ts";
import { maxBits, Shapes } from "./layout/shapes.ts";
import { maxContents } from "./network/envelopes.ts";
import { canEnumerate } from "./values/enumeration.ts";
import { maxCell } from "./values/integers.ts";
import { itemTypeOf } from "./values/items.ts";

/** The maximum number of cells in one variable or message. */
export const maxCells = 2 ** 16;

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
  for (const { abstraction } of model.properties)
    if (abstraction) found.push(...limitsOf(abstraction.model), ...envelopeLimitsOf(abstraction.model));
  for (const message of model.messages) measure(message.name, contentType(message), 1, message.span);
  if (found.length > 0) return found;
  const formulas = model.properties.map(({ formula }) => formula);
  for (const expr of domainsIn([model.actions, formulas, model.terminal, model.constraints])) {
    if (isSupported(shapes, expr)) continue;
    const { span } = expr;
    const message = `the ${expr.kind === "mapOf" ? "keys" : "values"} of \`${spanText(span)}\` cannot be enumerated`;
    found.push({ rule: "uncounted-values", span, message, hint });
  }
  for (const { name, span } of model.messages.filter((message) => hasTooManyForgeries(model, shapes, message))) {
    found.push({
      rule: "uncounted-values",
      span,
      message: `the \`${name}\` messages that a Byzantine process can forge cannot be enumerated`,
      hint: "use smaller types for its fields",
    });
  }
  return found;
}

/** Whether the model receives forgeries of a message that has more contents than the engine can number. */
export function hasTooManyForgeries({ byzantine, actions }: Model, shapes: Shapes, message: Message): boolean {
  if (!byzantine?.forges.includes(message) || suspectsOf(byzantine, message.from).length === 0) return false;
  const contents = shapes.space(contentType(message));
  if (actions.some(({ receives }) => receives?.message === message)) return contents > maxContents;
  // A round chooses among the contents and silence, and keeps the number of alternatives in one cell.
  return contents >= maxCell && actions.some(({ rounds = [] }) => rounds.some(({ reads }) => reads.includes(message)));
}

/** Whether the engine can evaluate an expression that is not part of the model, under the same limits. */
export const canEvaluate = (expr: Expr, shapes: Shapes): boolean =>
  shapes.cells(expr.type) <= maxCells && domainsIn(expr).every((part) => isSupported(shapes, part));

/**
 * Whether the engine can compile the expression. For a map comprehension, it must be able to number the keys. A key
 * type with more than `maxBits` values is accepted too, because building such a map is always a model error.
 */
function isSupported(shapes: Shapes, expr: Domain): boolean {
  if (expr.kind === "domain") return canEnumerate(shapes, expr.of);
  const keys = itemTypeOf(expr.type);
  return Number.isFinite(shapes.space(keys)) || cardinality(keys) > maxBits;
}

/** An expression that enumerates a type. */
type Domain = Extract<Expr, { kind: "domain" | "mapOf" }>;
type SetOperation = Extract<Expr, { kind: "setOperation" }> & { readonly operator: "in" | "notin" | "subset" };

/** Matches `x in T` and `s subset T`, which need only inspect the value and not enumerate the type. */
const isMembership = (code: Code): code is SetOperation =>
  code.kind === "setOperation" && ["in", "notin", "subset"].includes(code.operator);

/** Returns every type that has to be enumerated as a set of values, also to initialize a variable that the code uses. */
function domainsIn(holder: CodeHolder): readonly Domain[] {
  const found = new Set<Domain>();
  // A definition may be used for a membership test in one place and enumerated in another, so track visited nodes per
  // kind of use.
  const known = new Map<ReadonlySet<Expr>, Set<Code>>();
  const visit = (code: Code, tested: ReadonlySet<Expr>): void => {
    const visited = cached(known, tested, () => new Set());
    if (visited.has(code)) return;
    visited.add(code);
    if (code.kind === "mapOf" || (code.kind === "domain" && !tested.has(code))) found.add(code);
    if (code.kind === "read") visit(code.variable.initial.value, none);
    if (code.kind === "assign") visit(code.place.root.variable.initial.value, none);
    if (isMembership(code)) {
      const types = code.operator !== "subset" || isTestedByStructure(code.right) ? testedTypes(code.right) : [];
      visit(code.left, none);
      visit(code.right, types.length > 0 ? new Set(types) : none);
    } else for (const part of [...calledBodyOf(code), ...childrenOf(code)]) visit(part, tested);
  };
  const none = new Set<Expr>();
  for (const code of codeOf(holder)) visit(code, none);
  return [...found];
}

/** An image has one bit for each envelope that the abstract model could send. */
function envelopeLimitsOf(abstract: Model): readonly Diagnostic[] {
  const shapes = new Shapes(abstract, makeCapacities(abstract, []).items);
  const countOf = ({ from, to, fields }: Message) => shapes.product([from, to, ...fields.map(({ type }) => type)]);
  return abstract.networks.flatMap(({ id, span }): readonly Diagnostic[] => {
    const carried = abstract.messages.filter(({ network }) => network === id);
    if (carried.reduce((sum, message) => sum + countOf(message), 0) <= maxBits) return [];
    const message = `the abstract model ${abstract.name} has too many possible messages`;
    return [{ rule: "state-size", span, message, expected: `at most ${maxBits} on one network`, hint }];
  });
}
