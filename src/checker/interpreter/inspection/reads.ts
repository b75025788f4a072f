/** Records which parts of the state decide the value of an expression, down to map entries and record fields. */
import { type Set as ImmutableSet, List } from "immutable";
import type { Expr, Type, Variable } from "../../../language/ir/index.ts";
import { assignments, bind, itemsOf } from "../expressions/bind.ts";
import { fieldOf } from "../expressions/paths.ts";
import { patternOf } from "../expressions/pattern.ts";
import { type Evaluator, evaluate, Scope } from "../expressions/scope.ts";
import type { Pattern } from "../states/network.ts";
import type { View } from "../states/state.ts";
import { type CaseValue, equal, MapOrBag, type Value } from "../values/values.ts";

/** A field of a record, tuple, option or variant, or the key of a map, bag or sequence. Only a key has a `keyType`. */
interface Selector {
  readonly key: Value;
  readonly keyType?: Type;
  /** For an option or a variant: the position of the field in each case, or -1. */
  readonly positions?: readonly number[];
  /** Selects whether a set contains `key`. */
  readonly isMember?: true;
}

/** A variable, or the part of it at `path`. */
export interface Location {
  readonly variable: Variable;
  readonly owner: string | undefined;
  readonly path: readonly Selector[];
}

export interface Read {
  readonly of: Location | Pattern;
  readonly view: View;
}

/** Returns the part of `value` at `path`, or undefined if it is not stored. */
export function partAt(value: Value | undefined, [first, ...rest]: Location["path"]): Value | undefined {
  if (value === undefined || !first) return value;
  if (first.isMember) return (value as ImmutableSet<Value>).has(first.key);
  if (first.positions) {
    const { index, arguments: fields } = value as CaseValue;
    const position = first.positions[index]!;
    return position < 0 ? undefined : partAt(fields.get(position), rest);
  }
  if (value instanceof MapOrBag) return partAt(value.entries.get(first.key) ?? value.rest?.value, rest);
  if (first.keyType && List.isList(value)) return partAt(value.get((first.key as number) - 1), rest);
  return partAt(fieldOf(value, first.key as string), rest);
}

/** Returns an evaluator that appends to `reads`. Its scopes must have no memo table, which would hide reads. */
export function recordingReads(plain: Evaluator, reads: Read[]): Evaluator {
  /** The operands of the enclosing expression of whose value only the part at `path` is used. */
  let selection: Selection | undefined;
  /** The index of the first read of the expression that was completed last. */
  let lastStart = 0;

  function compute(expr: Expr, scope: Scope): Value {
    const [outer, start] = [selection, reads.length];
    selection = undefined;
    try {
      const value = computeFor(outer?.operands.includes(expr) ? outer.path : [], expr, scope);
      if (isDecidedByLast(expr, value)) {
        reads.splice(start, lastStart - start);
        if (expr.kind === "quantifier" && expr.binders[0]!.domain.kind !== "domain")
          itemsOf(expr.binders[0]!.domain, scope);
      }
      return value;
    } catch (problem) {
      // An expression that fails has no value to trace.
      reads.length = start;
      throw problem;
    } finally {
      [selection, lastStart] = [outer, start];
    }
  }

  function computeFor(path: Location["path"], expr: Expr, scope: Scope): Value {
    const { view } = scope;
    const [first, ...rest] = path;
    if (first && (expr.kind === "mapOf" || expr.kind === "record")) {
      const unrecorded = new Scope(plain, view, scope);
      const part = bindPart(expr, first.key, unrecorded);
      if (part) {
        selection = { operands: [part], path: rest };
        evaluate(part, scope);
        return evaluate(expr, unrecorded);
      }
    }
    if (expr.kind === "sent") reads.push({ of: patternOf(expr, scope), view });
    if (expr.kind === "read") {
      const owner = expr.owner && (evaluate(expr.owner, scope) as string);
      const isAbsent = path.at(-1)?.isMember && !partAt(evaluate(expr, new Scope(plain, view, scope)), path);
      reads.push({ of: { variable: expr.variable, owner, path: isAbsent ? path.slice(0, -1) : path }, view });
    }
    selection = selectionIn(expr, path, scope);
    return plain.compute(expr, scope);
  }

  return { ...plain, compute };
}

interface Selection {
  readonly operands: readonly Expr[];
  readonly path: Location["path"];
}

function selectionIn(expr: Expr, path: Location["path"], scope: Scope): Selection | undefined {
  switch (expr.kind) {
    case "field":
      return { operands: [expr.record], path: [{ key: expr.name }, ...path] };
    case "index":
      return {
        operands: [expr.collection],
        path: [{ key: evaluate(expr.index, scope), keyType: expr.index.type }, ...path],
      };
    case "setOperation": {
      const { operator, left, right } = expr;
      if ((operator !== "in" && operator !== "notin") || right.type.kind !== "set") return undefined;
      return { operands: [right], path: [{ key: evaluate(left, scope), keyType: left.type, isMember: true }] };
    }
    case "valueOf":
      return { operands: [expr.option], path: [{ key: "value", positions: [-1, 0] }, ...path] };
    case "caseField": {
      const cases = expr.operand.type.kind === "variant" ? expr.operand.type.cases : [];
      const positions = cases.map(({ fields }) => fields.findIndex(({ name }) => name === expr.name));
      return { operands: [expr.operand], path: [{ key: expr.name, positions }, ...path] };
    }
    case "apply":
      return { operands: [expr.define.body], path };
    case "if":
      return { operands: [expr.then, expr.otherwise], path };
    case "match":
      return { operands: expr.arms.map(({ body }) => body), path };
    case "letIn":
      return { operands: [expr.body], path };
    case "checked":
    case "old":
      return { operands: [expr.operand], path };
    default:
      // Any other expression may use the whole of its operands.
      return undefined;
  }
}

/** Returns the expression that computes one field or entry, with its variables bound in `scope`. */
function bindPart(expr: Extract<Expr, { kind: "mapOf" | "record" }>, key: Value, scope: Scope): Expr | undefined {
  if (expr.kind === "record") return expr.fields.find(({ name }) => name === key)?.value;
  const { local } = expr.binders[0]!;
  // The domain may be too large to list.
  const isKeyBound = expr.binders.length === 1 && expr.key.kind === "local" && expr.key.local.id === local.id;
  for (const row of isKeyBound ? [[key]] : assignments(expr.binders, expr.where, scope)) {
    bind(expr.binders, row, scope);
    if (equal(evaluate(expr.key, scope), key)) return expr.value;
  }
  return undefined;
}

/** Whether the operand or member that was evaluated last gives `expr` its value, whatever the earlier ones are. */
function isDecidedByLast(expr: Expr, value: Value): boolean {
  if (expr.kind === "quantifier") return value === (expr.quantifier === "exists");
  return expr.kind === "logic" && expr.operator !== "iff" && value === (expr.operator !== "and");
}
