/** Reduces the spellings of a conditional assignment to one form, in which `updates.ts` looks for an update. */
import { canFail } from "../model/failing.ts";
import type { Expr, Local, PathStep, Stmt } from "../model/model.ts";
import { conjunctsOf, mapParts, partsOf } from "../model/parts.ts";
import { includes } from "../model/relations.ts";
import { type Access, accessOf, isSameStep, isSameValue, type Root } from "./locations.ts";

export interface Target {
  readonly root: { readonly variable: Root; readonly owner?: Expr };
  readonly path: readonly PathStep[];
}

/** Stores `value` if all `conditions` hold. */
export interface Store {
  readonly place: Target;
  readonly value: Expr;
  readonly conditions: readonly Expr[];
  /** For a store to every entry of a map: the local that ranges over the keys. */
  readonly key?: Local;
}

type Assignment = Extract<Stmt, { kind: "assign" | "setLocal" }>;

export function accessTo({ root, path }: Target): Access {
  const steps = path.map((step: PathStep) => (step.kind === "field" ? step.name : step.index));
  return { root: root.variable, steps: root.owner ? [root.owner, ...steps] : steps };
}

export function plainStore(assignment: Assignment): Store {
  const place =
    assignment.kind === "assign" ? assignment.place : { root: { variable: assignment.local }, path: assignment.path };
  return { place, value: assignment.value, conditions: [] };
}

/** The store that has the same effect as the whole block, if any. */
export function storeOf([first, ...rest]: readonly Stmt[]): Store | undefined {
  if (first?.kind === "let") return inlined(first, storeOf(rest));
  if (!first || rest.length > 0) return undefined;
  if (first.kind === "assign") return entryStore(first) ?? plainStore(first);
  if (first.kind === "setLocal" && !first.declares) return plainStore(first);
  if (first.kind !== "if") return undefined;
  const [store, other] = [storeOf(first.then), storeOf(first.otherwise)];
  if (first.otherwise.length > 0) return store && other && merged(first.condition, store, other);
  return store && { ...store, conditions: [...conjunctsOf(first.condition), ...store.conditions] };
}

/** Replaces a local by the location that it copies. A store evaluates everything before it writes. */
function inlined({ local, value }: Extract<Stmt, { kind: "let" }>, store: Store | undefined): Store | undefined {
  if (!store || !accessOf(value) || canFail(value)) return undefined;
  const isLocal = (expr: Expr): boolean => expr.kind === "local" && expr.local.id === local.id;
  const hasLocal = (expr: Expr): boolean => isLocal(expr) || partsOf(expr).some(hasLocal);
  const replace = (expr: Expr): Expr =>
    isLocal(expr) ? value : expr.kind === "old" || !hasLocal(expr) ? expr : mapParts(expr, replace);
  const result = { ...store, value: replace(store.value), conditions: store.conditions.map(replace) };
  const parts = [...accessTo(store.place).steps, result.value, ...result.conditions];
  return parts.some((part) => typeof part !== "string" && hasLocal(part)) ? undefined : result;
}

/** Treats `m := { k: e for k in Key }` as `m[k] := e`. */
function entryStore({ place, value: map, span }: Extract<Stmt, { kind: "assign" }>): Store | undefined {
  if (map.kind !== "mapOf" || map.where || map.binders.length !== 1) return undefined;
  const { local, domain } = map.binders[0]!;
  if (map.key.kind !== "local" || map.key.local !== local || domain.kind !== "domain" || canFail(domain))
    return undefined;
  if (![place, map].every(({ type }) => type.kind === "map" && includes(domain.of, type.key))) return undefined;
  const path: readonly PathStep[] = [...place.path, { kind: "index", index: map.key, span }];
  return { place: { root: place.root, path }, value: map.value, conditions: [], key: local };
}

/** Treats `if a { x := Some(e) } else if b { x := Some(e) }` as one store under `a ∨ b`. */
function merged(test: Expr, store: Store, other: Store): Store | undefined {
  if (store.value.kind !== "construct" || store.conditions.length > 0 || other.conditions.length !== 1)
    return undefined;
  const [one, two] = [accessTo(store.place), accessTo(other.place)];
  if (one.root !== two.root || one.steps.length !== two.steps.length) return undefined;
  if (!one.steps.every((step, at) => isSameStep(step, two.steps[at]!)) || !isSameValue(store.value, other.value))
    return undefined;
  const operands = [test, ...other.conditions];
  return { ...store, conditions: [{ kind: "logic", operator: "or", operands, type: test.type, span: test.span }] };
}
