/** Takes the choice of an id from the observed variable that stores it, instead of trying every member of its type. */
import { cached } from "../../base/support/index.ts";
import {
  ImmutableSet,
  isCollection,
  type State,
  type StepFilter,
  type Value,
  type Variant,
} from "../../checker/interpreter/index.ts";
import {
  type Action,
  type Expr,
  eachStatement,
  type Local,
  partsOf,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";

/** A type with up to this many members is enumerated. */
const fewMembers = 8;

/** Returns the candidates for the chosen ids that the action always stores in an observed variable, if there are any. */
export function observedIds(state: State, { action, self, observe }: StepFilter): StepFilter["candidates"] {
  const stores = cached(knownStores, action, () => storesOf(action));
  const observation = stores.size > 0 ? observe?.() : undefined;
  if (!observation || observation.extent === "intermediate") return undefined;
  return ({ local }, domain) => {
    const variable = stores.get(local);
    const target = observation.targets.find(
      (one) => one.variable === variable && (!variable.process || one.owner === self),
    );
    if (!target) return undefined;
    const possible = [target.value, state.get(target.variable, target.owner)];
    return [...ImmutableSet(possible.flatMap(membersIn))].filter(domain.has);
  };
}

const knownStores = new WeakMap<Action, ReadonlyMap<Local, Variable>>();

/** For each id, a variable of the acting process or a global one that contains it after every step of the action. */
function storesOf({ body }: Action): ReadonlyMap<Local, Variable> {
  const statements: Stmt[] = [];
  eachStatement(body, (one) => statements.push(one));
  const stores = new Map<Local, Variable>();
  const visit = (statement: Stmt): void => {
    if (statement.kind === "pick") statement.body.forEach(visit);
    if (statement.kind !== "assign" || statement.place.path.length > 0) return;
    const { variable, owner } = statement.place.root;
    const writes = statements.filter((one) => one.kind === "assign" && one.place.root.variable === variable);
    if (writes.length === 1 && variable.role === "field" && (!owner || owner.kind === "self"))
      for (const local of idsIn(statement.value)) if (!stores.has(local)) stores.set(local, variable);
  };
  if (!statements.some(({ kind }) => kind === "leave")) body.forEach(visit);
  return stores;
}

/** The locals of large symmetric types whose values are part of the expression's value. */
function idsIn(expr: Expr): readonly Local[] {
  const { kind, type } = expr;
  if (kind === "local") return type.kind === "symmetric" && type.members.length > fewMembers ? [expr.local] : [];
  const isAddition = kind === "builtin" && type.kind !== "bag" && (expr.name === "insert" || expr.name === "append");
  return isAddition || ["checked", "construct", "record", "tuple"].includes(kind) ? partsOf(expr).flatMap(idsIn) : [];
}

function membersIn(value: Value): readonly Value[] {
  if (typeof value !== "object") return typeof value === "string" ? [value] : [];
  const parts = isCollection(value)
    ? (value.values() as Iterable<Value>)
    : ((value as Partial<Variant>).arguments ?? []);
  return [...parts].flatMap(membersIn);
}
