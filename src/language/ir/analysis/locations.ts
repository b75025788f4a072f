/** The locations that code reads and writes, and whether two locations or expressions are evidently the same. */
import type { Expr, Local, Variable } from "../model/model.ts";
import { boundBy, partsOf } from "../model/parts.ts";
import { includes } from "../model/relations.ts";

/** A state variable or a local. */
export type Root = Variable | Local;

/** An owner, an index or the name of a field. */
export type Step = Expr | string;

export interface Access {
  readonly root: Root;
  /** The owner, if any, followed by the path. */
  readonly steps: readonly Step[];
}

/** The location read by a chain of indices and fields, if it starts at a variable or a local. */
export function accessOf(expr: Expr): Access | undefined {
  if (expr.kind === "read") return { root: expr.variable, steps: expr.owner ? [expr.owner] : [] };
  if (expr.kind === "local") return { root: expr.local, steps: [] };
  if (expr.kind !== "index" && expr.kind !== "field") return undefined;
  const inner = accessOf(expr.kind === "index" ? expr.collection : expr.record);
  return inner && { root: inner.root, steps: [...inner.steps, expr.kind === "index" ? expr.index : expr.name] };
}

/** Whether `expr` reads exactly this location, if steps are compared with `isSame`. */
export function isReadOf(
  { root, steps }: Access,
  expr: Expr,
  isSame: (one: Step, other: Step, at: number) => boolean = isSameStep,
): boolean {
  const read = accessOf(expr);
  return (
    read?.root === root &&
    read.steps.length === steps.length &&
    steps.every((step, at) => isSame(step, read.steps[at]!, at))
  );
}

export const isSameStep = (one: Step, other: Step): boolean =>
  typeof one === "string" || typeof other === "string" ? one === other : isSameValue(one, other);

/** Whether two expressions have the same result in the same state. `renamed` pairs the locals that they bind. */
export function isSameValue(one: Expr, other: Expr, renamed = new Map<Local, Local | undefined>()): boolean {
  if (one === other && renamed.size === 0) return true;
  if (one.kind === "local" && other.kind === "local") return (renamed.get(one.local) ?? one.local) === other.local;
  if (one.kind !== other.kind || headOf(one) !== headOf(other)) return false;
  if (!includes(one.type, other.type) || !includes(other.type, one.type)) return false;
  const inner = new Map([...renamed, ...boundBy(one).map((local, at) => [local, boundBy(other)[at]] as const)]);
  const [parts, others] = [partsOf(one), partsOf(other)];
  return parts.length === others.length && parts.every((part, at) => isSameValue(part, others[at]!, inner));
}

/** What distinguishes expressions that have the same kind, type and parts. */
function headOf(expr: Expr): unknown {
  switch (expr.kind) {
    case "self":
    case "checked":
    case "domain":
    case "range":
    case "index":
    case "valueOf":
    case "tuple":
    case "set":
    case "setOf":
    case "if":
    case "not":
    case "negate":
    case "old":
      return undefined;
    case "literal":
      return expr.value;
    case "read":
      return expr.variable;
    case "inbox":
      return expr.message;
    case "apply":
      return expr.define;
    case "construct":
    case "is":
      return expr.caseIndex;
    case "member":
    case "field":
    case "caseField":
    case "builtin":
      return expr.name;
    case "logic":
    case "arithmetic":
    case "compare":
    case "setOperation":
    case "aggregate":
      return expr.operator;
    default:
      // Any other expression is the same only as itself.
      return expr;
  }
}
