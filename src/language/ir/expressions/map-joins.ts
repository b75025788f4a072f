/**
 * Checks the keys of maps where several expressions get one type, as the branches of `if` and the elements of a set do.
 * That type has the expected keys, or else those of the first operand. A map with other keys is a model error, unless
 * it is only indexed, counted or compared.
 */
import { cached } from "../../../base/support/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import { localOf } from "../model/builders.ts";
import { haveSameValues, pairedKeys, withKeysOf } from "../model/map-keys.ts";
import type { Define, Expr, Local, MatchArm } from "../model/model.ts";
import { widenAt } from "../model/paths.ts";
import { compatible, join } from "../model/relations.ts";
import { boundedPartsOf, sizeOf } from "../model/type-facts.ts";
import { bool, integer, never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { findLocal, type Scope } from "../names/scope.ts";
import { evaluateUnpinned } from "../program/constants.ts";

/** For an expression whose operands got or contain checks, the same expression without its own. */
const unchecked = new WeakMap<Expr, Expr>();
/** The expressions `if` with a constant condition. They have the keys of the branch that it selects. */
const decided = new WeakSet<Expr>();
/** For what the name of a `let` stands for, the locals that hold its alternatives. */
const namedOptions = new WeakMap<Expr, readonly Expr[]>();
/** For a definition whose body has alternatives, one definition for each. */
const splitDefines = new WeakMap<Define, readonly Define[]>();

/** Whether the maps in `given` have the keys of those in `type`. For a proof, they must have them at every size. */
export function hasKeysOf({ sizes }: Context, given: Type, type: Type): boolean {
  const growAlike = (a: Type, b: Type): boolean => {
    if (a.kind !== "int") return [a, b].flatMap(boundedPartsOf).length === 0;
    const bounds = sizes?.bounds.get(a);
    return bounds !== undefined && JSON.stringify(bounds) === JSON.stringify(sizes?.bounds.get(b));
  };
  const areSame = pairedKeys(type, given).every(([a, b]) => haveSameValues(a, b) && (!sizes || growAlike(a, b)));
  // Incompatible types have been reported.
  return areSame || !compatible(type, given);
}

/** `operand`, with a run-time check unless its maps have the keys of those in `type`. */
export const checkedKeys = (context: Context, operand: Expr, type: Type): Expr =>
  hasKeysOf(context, operand.type, type)
    ? operand
    : { kind: "checked", operand, type: withKeysOf(operand.type, type), span: operand.span };

/** Adds the checks that the operands of `expr` need. `node` is its source. */
export function withExactKeys(context: Context, scope: Scope, node: Expression, expr: Expr, expected?: Type): Expr {
  if (node.kind === "with" && expr.kind === "with") return checkChanges(context, expr);
  const named = node.kind === "name" ? findLocal(scope, node.name)?.standsFor : undefined;
  const options = named && namedOptions.get(named);
  if (options)
    return chosenOf(
      context,
      options.map((option) => ({ ...option, span: expr.span })),
      expected ?? expr.type,
    );
  let isDecided = false;
  const result = checkJoin(context, useBranches(context, expr), () => {
    if (expected || node.kind !== "if" || expr.kind !== "if") return expected;
    const condition = evaluateUnpinned(node.condition, scope.names);
    isDecided = condition !== undefined && !context.sizes && !unchecked.has(condition ? expr.then : expr.otherwise);
    return condition === false ? expr.otherwise.type : undefined;
  });
  if (isDecided) decided.add(result);
  return result;
}

/**
 * The locals that `let local = value` binds, and the one that its name then denotes. A choice between maps with different
 * keys has no type that could hold it, so each alternative gets a local of its own.
 */
export function bindingsOf(
  context: Context,
  local: Local,
  value: Expr,
): { readonly bindings: readonly { readonly local: Local; readonly value: Expr }[]; readonly named: Local } {
  const bindings = alternativesOf(context, value)?.map((one) => ({
    local: context.local(local.name, one.type),
    value: one,
  }));
  if (!bindings) return { bindings: [{ local, value }], named: local };
  const options = bindings.map((one) => localOf(one.local, value.span));
  const standsFor = chosenOf(context, options, local.type);
  namedOptions.set(standsFor, options);
  return { bindings, named: { ...local, standsFor } };
}

/** If `expr` chooses between maps with different keys: for each of them, an option that holds it if it is chosen. */
function alternativesOf(context: Context, expr: Expr): readonly Expr[] | undefined {
  const { span } = expr;
  if (expr.type.kind !== "map" || decided.has(expr) || context.declaredTypes.has(expr)) return undefined;
  if (expr.kind === "apply") {
    const { define } = expr;
    const parts = cached(splitDefines, define, () =>
      (alternativesOf(context, define.body) ?? []).map((body) => ({ ...define, id: context.number(), body })),
    );
    return parts.length === 0 ? undefined : parts.map((part) => ({ ...expr, define: part, type: part.body.type }));
  }
  const choice = unchecked.get(expr);
  if (choice?.kind !== "if" && choice?.kind !== "match") return undefined;
  const branches = choice.kind === "if" ? [choice.then, choice.otherwise] : choice.arms.map(({ body }) => body);
  return branches.flatMap((branch) => {
    const some: Expr = {
      kind: "construct",
      caseIndex: 1,
      arguments: [branch],
      type: { kind: "option", item: branch.type },
      span,
    };
    return (alternativesOf(context, branch) ?? [some]).map((option) => {
      const none: Expr = { kind: "construct", caseIndex: 0, arguments: [], type: option.type, span };
      return mapJoined({ ...choice, type: option.type }, (other) => (other === branch ? option : none));
    });
  });
}

/** The value of the one option that has a value, checked for the keys of `expected`. */
function chosenOf(context: Context, options: readonly Expr[], expected: Type): Expr {
  const option = options[0]!;
  const { span, type } = option;
  const then: Expr = { kind: "valueOf", option, type: type.kind === "option" ? type.item : never, span };
  if (options.length === 1) return then;
  const otherwise = chosenOf(context, options.slice(1), expected);
  const condition: Expr = { kind: "is", operand: option, caseIndex: 1, type: bool, span };
  const choice: Expr = { kind: "if", condition, then, otherwise, type: join(then.type, otherwise.type), span };
  return checkJoin(context, choice, () => expected);
}

/** Each change fits the base. But where that has only `None` or `{}`, an earlier change determines the keys. */
function checkChanges(context: Context, expr: Extract<Expr, { kind: "with" }>): Expr {
  const changes = expr.changes.map(({ path, value }, at) => {
    let joined: Type = never;
    widenAt(expr.type, path, never, (part) => {
      joined = part;
      return part;
    });
    return { path, value: at === 0 ? value : checkedKeys(context, value, joined) };
  });
  return { ...expr, changes };
}

function checkJoin(context: Context, given: Expr, preferredType?: () => Type | undefined): Expr {
  const expr = given.kind === "caseField" ? separateCases(context, given) : given;
  let needsChecks = false;
  mapJoined(expr, (operand, type) => {
    if (!hasKeysOf(context, operand.type, type)) needsChecks = true;
    if (unchecked.has(operand) && !unchecked.has(expr)) unchecked.set(expr, expr);
    return operand;
  });
  if (!needsChecks) return expr;
  const preferred = preferredType?.();
  const type = preferred && compatible(expr.type, preferred) ? withKeysOf(expr.type, preferred) : expr.type;
  const result = mapJoined({ ...expr, type }, (operand, joined) => checkedKeys(context, operand, joined));
  unchecked.set(result, expr);
  return result;
}

/** Replaces the operands whose types are joined in that of `expr`. `change` also gets the joined type. */
function mapJoined(expr: Expr, change: (operand: Expr, type: Type) => Expr): Expr {
  const { type } = expr;
  if (expr.kind === "if") return { ...expr, then: change(expr.then, type), otherwise: change(expr.otherwise, type) };
  if (expr.kind === "match")
    return { ...expr, arms: expr.arms.map((arm) => ({ ...arm, body: change(arm.body, type) })) };
  if ((expr.kind === "set" || expr.kind === "sequence") && "item" in type)
    return { ...expr, items: expr.items.map((item) => change(item, type.item)) };
  if (expr.kind === "setOperation" && expr.operator === "union")
    return { ...expr, left: change(expr.left, type), right: change(expr.right, type) };
  if (expr.kind === "builtin" && expr.name === "concat")
    return { ...expr, arguments: expr.arguments.map((argument) => change(argument, type)) };
  return expr;
}

/** Turns the read of a field into a `match`, if its maps have different keys in different cases. */
function separateCases(context: Context, expr: Extract<Expr, { kind: "caseField" }>): Expr {
  const { operand, name, type, span } = expr;
  const cases = operand.type.kind === "variant" ? operand.type.cases : [];
  const named = cases.flatMap(({ fields }) => fields.filter((field) => field.name === name));
  if (named.every((field) => hasKeysOf(context, field.type, type))) return expr;
  const arms = cases.map(({ fields }, caseIndex): MatchArm<Expr> => {
    const binds = fields.map((field) => (field.name === name ? context.local(name, field.type) : undefined));
    const bound = binds.find((local) => local !== undefined);
    // In a case without the field, the original expression reports the error.
    return { caseIndex, binds, body: bound ? localOf(bound, span) : expr };
  });
  return { kind: "match", subject: operand, arms, type, span };
}

/**
 * Moves an operation that accepts maps with any keys into the branches of its operand, which then need no common type:
 * `(if c then a else b)[k]` becomes `if c then a[k] else b[k]`.
 */
function useBranches(context: Context, expr: Expr): Expr {
  const inBranches = (operand: Expr, use: (branch: Expr) => Expr): Expr | undefined => {
    const options = operand.kind === "apply" ? alternativesOf(context, operand) : undefined;
    const choice = unchecked.get(options ? chosenOf(context, options, operand.type) : operand);
    if (choice?.kind !== "if" && choice?.kind !== "match") return undefined;
    let type: Type = never;
    const moved = mapJoined(choice, (branch) => {
      const result = useBranches(context, use(branch));
      type = join(type, result.type);
      return result;
    });
    return checkJoin(context, { ...moved, type, span: expr.span });
  };
  if (expr.kind === "index" && expr.collection.type.kind === "map") {
    const entry = (collection: Expr): Expr =>
      collection.type.kind === "map" ? { ...expr, collection, type: collection.type.value } : collection;
    return inBranches(expr.collection, entry) ?? expr;
  }
  if (expr.kind === "builtin" && expr.name === "len")
    return (
      inBranches(expr.arguments[0]!, (of) => ({ ...expr, arguments: [of], type: integer(0, sizeOf(of.type)) })) ?? expr
    );
  if (expr.kind === "compare" || (expr.kind === "setOperation" && expr.type.kind === "bool")) {
    const listed = unchecked.get(expr.right);
    // The elements of a set literal are compared one by one, without building the set.
    if ((expr.operator === "in" || expr.operator === "notin") && listed?.kind === "set" && listed.type.kind === "set")
      return useBranches(context, { ...expr, right: listed });
    return (
      inBranches(expr.left, (left) => ({ ...expr, left })) ??
      inBranches(expr.right, (right) => ({ ...expr, right })) ??
      expr
    );
  }
  return expr;
}
