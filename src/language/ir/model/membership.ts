/**
 * Decides which sets are tested for membership structurally, without being built. `s ∈ subsets(S)` tests each element
 * of s against S, and `(a, b) ∈ { (x, y) for x in A, y in B }` tests a against A and b against B. Both evaluators
 * follow these decisions.
 */
import { cached } from "../../../base/support/index.ts";
import { comparison, conjunctionOf, literalOf, localOf } from "./builders.ts";
import { canFail } from "./failing.ts";
import { mentions } from "./mentions.ts";
import type { Expr, Local } from "./model.ts";
import { cardinality, sizeOf } from "./type-facts.ts";
import { bool, integer } from "./types.ts";

export type SetComprehension = Extract<Expr, { kind: "setOf" }>;

/** Building a set of up to this many elements is about as fast as a structural test. */
const maxCheapItems = 64;
/** A comprehension that can fail is built up to this many items, so that a model error for any item is reported. */
const maxCheckedItems = 1024;

/** An upper bound on the number of elements that building the set enumerates. */
function maxItems(set: Expr): number {
  if (isSubsets(set)) return 2 ** maxItems(set.arguments[0]!);
  if (set.kind === "set") return set.items.length;
  // The domains before an empty one are still enumerated.
  if (set.kind === "setOf")
    return set.binders.reduce((product, { domain }) => product * Math.max(1, maxItems(domain)), 1);
  if (set.kind === "domain") return cardinality(set.of);
  const operands = operandSets(set);
  return operands.length > 0 ? operands.reduce((sum, operand) => sum + maxItems(operand), 0) : sizeOf(set.type);
}

const isSubsets = (set: Expr): set is Extract<Expr, { kind: "builtin" }> & { name: "subsets" } =>
  set.kind === "builtin" && set.name === "subsets";

/** The sets that `set` is combined from or evaluates to. */
function operandSets(set: Expr): readonly Expr[] {
  switch (set.kind) {
    case "setOperation":
      return [set.left, set.right];
    case "if":
      return [set.then, set.otherwise];
    case "match":
      return set.arms.map(({ body }) => body);
    case "old":
      return [set.operand];
    case "apply":
      return [set.define.body];
    default:
      // Without operands, the set is built, which is always correct.
      return [];
  }
}

const decisions = new WeakMap<Expr, boolean>();

/** Whether `∈`, `∉` and `⊆` test this set structurally instead of evaluating it. */
export function isTestedByStructure(set: Expr): boolean {
  if (set.type.kind !== "set") return false;
  return cached(decisions, set, () => {
    if (isSubsets(set)) return true;
    if (set.kind === "range" || set.kind === "domain") return maxItems(set) > maxCheapItems;
    if (set.kind !== "setOf") return operandSets(set).some(isTestedByStructure);
    return maxItems(set) > (canFail(set) ? maxCheckedItems : maxCheapItems) && inverseOf(set).parts.size > 0;
  });
}

/** Whether building the set may be expensive although a membership test is cheap. */
export const isTooLargeToBuild = (set: Expr): boolean => isTestedByStructure(set) && maxItems(set) > maxCheckedItems;

/** The operands of `left ⊆ right`, simplified: `subsets(A) ⊆ subsets(B)` is `A ⊆ B`. */
export const subsetOperands = (left: Expr, right: Expr): readonly [Expr, Expr] =>
  isSubsets(left) && isSubsets(right) ? subsetOperands(left.arguments[0]!, right.arguments[0]!) : [left, right];

/**
 * Describes how to recover a comprehension's bound variables from a candidate element, which the expressions read from
 * `candidate`.
 */
export interface Inverse {
  readonly candidate: Local;
  /**
   * Whether the candidate has the cases and lengths of the comprehension's value expression. `parts` is defined only if
   * it does.
   */
  readonly hasShape: Expr;
  /**
   * For each bound variable id, the component of the candidate that it must equal. The other variables are enumerated.
   */
  readonly parts: ReadonlyMap<number, Expr>;
  /** If this holds in the current state, the set is small enough to be built normally. */
  readonly isSmall: Expr | undefined;
}

const inverses = new WeakMap<SetComprehension, Inverse>();

export function inverseOf(set: SetComprehension): Inverse {
  return cached(inverses, set, () => {
    const { span } = set;
    // A negative id cannot clash with the model's locals.
    const candidate: Local = { id: -1, name: "candidate", type: set.value.type };
    const bound = new Set(set.binders.map(({ local }) => local.id));
    const guards: Expr[] = [literalOf(true, span)];
    const parts = new Map<number, Expr>();
    const visit = (pattern: Expr, part: Expr): void => {
      const field = (item: Expr, name: string) =>
        visit(item, { kind: "field", record: part, name, type: item.type, span });
      if (pattern.kind === "local" && bound.has(pattern.local.id)) parts.set(pattern.local.id, part);
      else if (pattern.kind === "checked") visit(pattern.operand, part);
      else if (pattern.kind === "record") for (const { name, value } of pattern.fields) field(value, name);
      else if (pattern.kind === "tuple") for (const [at, item] of pattern.items.entries()) field(item, String(at));
      else if (pattern.kind === "sequence") {
        guards.push(comparison("=", lengthOf(part), literalOf(pattern.items.length, span), span));
        for (const [at, item] of pattern.items.entries())
          visit(item, { kind: "index", collection: part, index: literalOf(at + 1, span), type: item.type, span });
      } else if (pattern.kind === "construct") {
        const { caseIndex } = pattern;
        guards.push({ kind: "is", operand: part, caseIndex, type: bool, span });
        for (const [at, item] of pattern.arguments.entries()) {
          const argument: Local = { id: -2, name: "argument", type: item.type };
          const binds = pattern.arguments.map((_item, position) => (position === at ? argument : undefined));
          const arms = [{ caseIndex, binds, body: localOf(argument, span) }];
          visit(item, { kind: "match", subject: part, arms, type: item.type, span });
        }
      }
    };
    visit(set.value, localOf(candidate, span));
    const isSmall = canFail(set) ? hasAtMost(set, maxCheckedItems) : undefined;
    return { candidate, hasShape: conjunctionOf(guards, span), parts, isSmall };
  });
}

const lengthOf = (collection: Expr): Expr => ({
  kind: "builtin",
  name: "len",
  arguments: [collection],
  type: integer(0, sizeOf(collection.type)),
  span: collection.span,
});

/** A cheap condition under which building the set enumerates at most `limit` elements. Undefined if there is none. */
function hasAtMost(set: Expr, limit: number): Expr | undefined {
  const { span } = set;
  const isWithinLimit = (size: Expr, max: number) => comparison("<=", size, literalOf(max, span), span);
  if (maxItems(set) <= limit) return literalOf(true, span);
  if (isSubsets(set)) return hasAtMost(set.arguments[0]!, Math.floor(Math.log2(limit)));
  if (set.kind === "domain") return undefined;
  if (set.kind === "range") {
    const { low, high } = set;
    if (low.type.kind !== "int" || high.type.kind !== "int" || high.type.low - low.type.high >= limit) return undefined;
    const type = integer(high.type.low - low.type.high, high.type.high - low.type.low);
    return isWithinLimit({ kind: "arithmetic", operator: "-", left: high, right: low, type, span }, limit - 1);
  }
  if (set.kind !== "setOf") return isTooLargeToBuild(set) ? undefined : isWithinLimit(lengthOf(set), limit);
  const bound = new Set(set.binders.map(({ local }) => local.id));
  const share = Math.floor(limit ** (1 / set.binders.length));
  const conditions: Expr[] = [];
  for (const { domain } of set.binders) {
    const condition = hasAtMost(domain, share);
    // A later domain is evaluated only if the earlier ones are non-empty, so its condition must not be able to fail.
    if (!condition || mentions(condition, bound) || (conditions.length > 0 && canFail(condition))) return undefined;
    conditions.push(condition);
  }
  return conjunctionOf(conditions, span);
}

/** The types used as sets that a membership test in `set` never enumerates. */
export function testedTypes(set: Expr): readonly Expr[] {
  if (set.kind === "domain") return [set];
  if (!isTestedByStructure(set)) return [];
  if (isSubsets(set)) return testedTypes(set.arguments[0]!);
  if (set.kind !== "setOf") return operandSets(set).flatMap(testedTypes);
  const { parts, isSmall } = inverseOf(set);
  return isSmall ? [] : set.binders.flatMap(({ local, domain }) => (parts.has(local.id) ? testedTypes(domain) : []));
}
