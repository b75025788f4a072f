/**
 * Finds where the value of a name is used in a state other than the one in which it was computed: in an operand of
 * `old` or of a temporal operator. The search follows the value through other names and through calls.
 */
import { cached } from "../../../base/support/index.ts";
import { localOf } from "./builders.ts";
import { mentions } from "./mentions.ts";
import type { Define, Expr, Local, Procedure } from "./model.ts";
import { polarityOf } from "./operations.ts";
import { mapParts, partsOf } from "./parts.ts";
import { bodyOf, type Code, childrenOf, isExpr } from "./traversal.ts";

/** A name, and the expression that gives it its value. The value of an `element` is the collection that it ranges over. */
export interface Binding {
  readonly kind: "let" | "argument" | "element";
  readonly local: Local;
  readonly value: Expr;
}

/** A use of a value in another state. */
export interface OtherStateUse {
  /** The innermost `old` or temporal operator around the use. */
  readonly operator: Extract<Expr, { kind: "old" | "temporal" }>;
  readonly operand: Expr;
  /** The innermost comparison around the use, if `operand` has one. */
  readonly comparison?: Expr;
}

export function calleeOf(code: Code): Define | Procedure | undefined {
  if (code.kind === "apply") return code.define;
  if (code.kind === "recurse") return code.target();
  return code.kind === "call" ? code.procedure : undefined;
}

/** The `p` of a call `p.f(…)`, as a parameter of `f`. No real local has a negative id. */
const ownerOf = ({ id }: Define, { type }: Expr): Local => ({ id: -1 - id, name: "self", type });

/** The code that `call` runs, in which `self` is the local that `bindingsOf` gives for it. Undefined if it is no call. */
export function calledCode(call: Code): readonly Code[] | undefined {
  const callee = calleeOf(call);
  if (call.kind !== "apply" || !call.self) return callee && bodyOf(callee);
  const withOwner = (expr: Expr): Expr =>
    expr.kind === "self" ? localOf(ownerOf(call.define, expr), expr.span) : mapParts(expr, withOwner);
  return [withOwner(call.define.body)];
}

/** The names to which `code` itself gives a value, including the parameters of what it calls. */
export function bindingsOf(code: Code): readonly Binding[] {
  switch (code.kind) {
    case "let":
    case "letIn":
    case "setLocal":
      return [{ kind: "let", local: code.local, value: code.value }];
    case "match":
      return code.arms
        .flatMap(({ binds }) => binds)
        .flatMap((local) => (local ? { kind: "let", local, value: code.subject } : []));
    case "apply":
    case "recurse":
    case "call": {
      const passed = (calleeOf(code)?.parameters ?? []).flatMap((local, at): readonly Binding[] =>
        code.arguments[at] ? [{ kind: "argument", local, value: code.arguments[at] }] : [],
      );
      if (code.kind !== "apply" || !code.self) return passed;
      return [...passed, { kind: "argument", local: ownerOf(code.define, code.self), value: code.self }];
    }
    default: {
      // Every other node that binds a name has binders, which are found here by their shape.
      const binders = code.kind === "choose" ? [code.binder] : "binders" in code ? code.binders : [];
      const bound = binders.map(
        ({ local, domain }): Binding =>
          code.kind === "quantifier" && code.isLet
            ? { kind: "let", local, value: partsOf(domain)[0]! }
            : { kind: "element", local, value: domain },
      );
      if (code.kind !== "fold") return bound;
      return [
        ...bound,
        ...[code.initial, code.body].map((value): Binding => ({ kind: "let", local: code.local, value })),
      ];
    }
  }
}

/** Whether `test` holds for a part of `code` or of what it calls. Parts for which `skips` holds are not searched. */
export function reaches(code: Code, test: (part: Code) => boolean, skips?: (part: Code) => boolean): boolean {
  // The set grows during the iteration.
  const parts = new Set([code]);
  for (const part of parts) {
    if (skips?.(part)) continue;
    if (test(part)) return true;
    const callee = calleeOf(part);
    for (const inner of childrenOf(part)) parts.add(inner);
    if (callee) for (const inner of bodyOf(callee)) parts.add(inner);
  }
  return false;
}

/** The uses in other states, within `scope`, of `local` and of the names whose values are computed from it. */
export function usesInOtherStates(local: Local, scope: readonly Code[]): readonly OtherStateUse[] {
  const uses: OtherStateUse[] = [];
  const carriers = new Set([local.id]);
  const visit = (code: Code, around?: OtherStateUse): void => {
    if (code.kind === "local" && around && carriers.has(code.local.id)) uses.push(around);
    if (code.kind === "old" || (code.kind === "temporal" && code.operator !== "initially")) {
      for (const operand of partsOf(code)) visit(operand, { operator: code, operand });
      return;
    }
    const before = carriers.size;
    for (const binding of bindingsOf(code)) if (mentions(binding.value, carriers)) carriers.add(binding.local.id);
    if (carriers.size > before) for (const part of calledCode(code) ?? []) visit(part);
    const inner = around && isComparison(code) ? { ...around, comparison: code } : around;
    for (const child of childrenOf(code)) visit(child, inner);
  };
  for (const code of scope) visit(code);
  return uses;
}

const isComparison = (code: Code): code is Extract<Expr, { kind: "compare" | "setOperation" | "logic" }> =>
  code.kind === "compare" ||
  (code.kind === "setOperation" && code.type.kind === "bool") ||
  (code.kind === "logic" && polarityOf(code, 0) === "none");

/** Whether a use compares the name with `value` itself, as in `let first = x in always x >= first`. */
export function comparesWith({ comparison }: OtherStateUse, value: Expr): boolean {
  const isValue = (part: Code) => part.kind === value.kind && isExpr(part) && shapeOf(part) === shapeOf(value);
  return comparison !== undefined && reaches(comparison, isValue);
}

const shapes = new WeakMap<Expr, string>();

/** A key that ignores locations and which locals are used, because a call gives the same values other names. */
const shapeOf = (expr: Expr): string =>
  cached(shapes, expr, () =>
    JSON.stringify(expr, (key, part) => {
      if (key === "span" || key === "type" || key === "local") return undefined;
      return part?.kind === "self" ? { kind: "local" } : (part?.id ?? part);
    }),
  );
