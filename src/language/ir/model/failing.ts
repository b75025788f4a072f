/** Conservatively determines whether evaluating an expression can cause a model error, from its structure and types. */
import { unreachable } from "../../../base/support/index.ts";
import type { Expr } from "./model.ts";
import { type OperationExpr, operationOf } from "./operations.ts";
import { partsOf } from "./parts.ts";
import { includes } from "./relations.ts";
import { cardinality } from "./type-facts.ts";
import { fieldNamed, type Type } from "./types.ts";

/** The maximum number of elements that evaluators enumerate. Exceeding it is a model error. */
const maxItems = 2 ** 20;

/** The maximum number of nested calls in a group of recursive definitions. Exceeding it is a model error. */
export const maxRecursionDepth = 200;

const isAlwaysInteger = (type: Type): boolean =>
  type.kind === "int" && type.low >= -Number.MAX_SAFE_INTEGER && type.high <= Number.MAX_SAFE_INTEGER;

const failingBodies = new WeakMap<Expr, boolean>();

export function canFail(expr: Expr): boolean {
  switch (expr.kind) {
    case "checked":
    case "choose":
    case "valueOf":
    case "slice":
    case "mapOf":
    case "sent":
    case "with":
    case "enabled":
    case "urgent":
    case "recurse":
      return true;
    case "caseField": {
      const { type } = expr.operand;
      if (type.kind !== "variant" || type.cases.some(({ fields }) => !fieldNamed(fields, expr.name, 0))) return true;
      break;
    }
    case "index":
      if (expr.collection.type.kind !== "map" || !includes(expr.collection.type.key, expr.index.type)) return true;
      break;
    case "aggregate":
      if (!isAlwaysInteger(expr.type)) return true;
      break;
    case "range":
    case "domain":
      if (expr.type.kind !== "set" || cardinality(expr.type.item) > maxItems) return true;
      break;
    case "logic":
    case "not":
    case "negate":
    case "arithmetic":
    case "compare":
    case "setOperation":
    case "builtin":
      if (!isTotal(expr)) return true;
      break;
    case "apply": {
      const { body } = expr.define;
      if (!failingBodies.has(body)) failingBodies.set(body, canFail(body));
      if (failingBodies.get(body)) return true;
      break;
    }
    case "literal":
    case "member":
    case "self":
    case "local":
    case "read":
    case "inbox":
    case "construct":
    case "record":
    case "tuple":
    case "set":
    case "sequence":
    case "setOf":
    case "sequenceOf":
    case "quantifier":
    case "if":
    case "match":
    case "letIn":
    case "fold":
    case "is":
    case "field":
    case "old":
    case "temporal":
    case "taken":
      break;
    default:
      unreachable(expr);
  }
  return partsOf(expr).some(canFail);
}

/** Whether the operation is evidently defined for all values of its operands. */
function isTotal(expr: OperationExpr): boolean {
  const { requires, isAssumedToFail } = operationOf(expr);
  if (isAssumedToFail) return false;
  switch (requires) {
    case "nothing":
      return true;
    case "no overflow":
      return isAlwaysInteger(expr.type);
    case "non-zero divisor":
      return Boolean(constantOf(partsOf(expr)[1]!)) && isAlwaysInteger(expr.type);
    case "non-negative operands":
      return partsOf(expr).every(({ type }) => type.kind === "int" && type.low >= 0);
    case "existing member":
      return isMember(partsOf(expr)[0]!, expr.type);
    case "non-empty collection":
    case "present item":
    case "small set":
      return false;
    default:
      return unreachable(requires);
  }
}

/** The value of a constant integer expression: a literal, or the `len` of a type. */
function constantOf(expr: Expr): number | undefined {
  if (expr.kind === "literal" && typeof expr.value === "number") return expr.value;
  const [of] = expr.kind === "builtin" && expr.name === "len" ? expr.arguments : [];
  return of?.kind === "domain" && of.of.kind !== "never" ? cardinality(of.of) : undefined;
}

/** Recognizes `Replica[n mod len(Replica)]`, which is valid for every n if replicas are numbered from 0. */
function isMember(index: Expr, type: Type): boolean {
  if (index.kind !== "arithmetic" || index.operator !== "mod") return false;
  const [kind, ...others] = type.kind === "process" ? type.kinds : [];
  const count = constantOf(index.right) ?? 0;
  return kind?.firstIndex === 0 && others.length === 0 && count > 0 && count <= kind.members.length;
}
