/**
 * Finds the arguments that the domain of an action's parameter excludes, but that a caller can still pass. A domain such
 * as `id in paid` is a guard in another form, so the code has to check it.
 */

import { cached } from "../../../base/support/index.ts";
import { ImmutableSet, type Machine, type State, type Value } from "../../../checker/interpreter/index.ts";
import {
  type Action,
  type Binder,
  cardinality,
  conjunctsOf,
  type Expr,
  type Model,
  mentions,
} from "../../../language/ir/index.ts";
import type { Processes, Report } from "../../protocol/definition/index.ts";
import { readsOnlyEnvironment, rolesIn } from "./environment-reads.ts";
import { examplesOf, neighboursOf } from "./nearby-values.ts";

/** Where a domain is evaluated. `locals` has the earlier arguments. */
export interface DomainScope {
  readonly machine: Machine;
  readonly state: State;
  readonly self: string | undefined;
  readonly locals: ReadonlyMap<number, Value>;
}

/** The most combinations of an action's checked parameters to enumerate. Each is a call in every state of the node. */
const maxCombinations = 256;

/** Returns the values to offer for a parameter besides `included`, which are those of its domain. */
export function excludedArguments(
  action: Action,
  parameter: Binder,
  included: readonly Value[],
  scope: DomainScope,
): readonly Value[] {
  const checked = checkedParametersOf(action).get(parameter);
  if (!checked) return [];
  const { type } = parameter.local;
  const candidates =
    checked === "sampled"
      ? [...included, ...examplesOf(type)].flatMap((value) => [value, ...neighboursOf(type, value)])
      : (scope.machine.items(checked, scope.state) ?? []);
  const seen = ImmutableSet(included).asMutable();
  return candidates.filter((value) => seen.size < seen.add(value).size).filter(possibleIn(parameter.domain, scope));
}

/** Returns what a verdict says about the excluded requests that are not offered. */
export function unofferedRequestsOf(
  { actions }: Model,
  processes: Processes,
): Pick<Report, "assumedValid" | "sampled"> {
  const [assumedValid, sampled]: [string[], string[]] = [[], []];
  for (const [kind, { also = [], inputs, assumeValid }] of Object.entries(processes))
    for (const action of inputs ? [] : actions) {
      if (action.kind !== "action" || !action.process || ![kind, ...also].includes(action.process.name)) continue;
      const name = `${action.process.name}.${action.name}`;
      if (assumeValid?.includes(action.name)) assumedValid.push(name);
      else sampled.push(...sampledParameters(action).map((parameter) => `${name}(${parameter})`));
    }
  return { assumedValid, sampled };
}

/** The names of the parameters that get only some of the values outside their domains. */
export const sampledParameters = (action: Action): readonly string[] =>
  [...checkedParametersOf(action)].flatMap(([{ local }, checked]) => (checked === "sampled" ? local.name : []));

const known = new WeakMap<Action, ReadonlyMap<Binder, Expr | "sampled">>();

/** Maps each parameter whose domain the code has to check to the set of all values of its type, unless that is too large. */
function checkedParametersOf(action: Action): ReadonlyMap<Binder, Expr | "sampled"> {
  return cached(known, action, () => {
    const ids = action.parameters.map(({ local }) => local.id);
    const checked = new Map<Binder, Expr | "sampled">();
    const sizeOf = ({ local }: Binder): number => Math.min(cardinality(local.type), Number.MAX_VALUE);
    let combinations = 1;
    for (const parameter of action.parameters.toSorted((one, other) => sizeOf(one) - sizeOf(other))) {
      const { local, domain } = parameter;
      if (isGiven(domain, ids)) continue;
      combinations *= sizeOf(parameter);
      const all: Expr = { kind: "domain", of: local.type, type: { kind: "set", item: local.type }, span: domain.span };
      checked.set(parameter, combinations <= maxCombinations ? all : "sampled");
    }
    return checked;
  });
}

/** Whether code may rely on an expression: it is about the environment, or depends on neither the state nor `locals`. */
const isGiven = (expr: Expr, locals: Iterable<number>): boolean =>
  readsOnlyEnvironment(expr) || (rolesIn(expr).length === 0 && !mentions(expr, new Set(locals)));

/** Returns a test that rules out only what the given parts of a domain do, such as `self` in `members ∖ {self}`. */
function possibleIn(domain: Expr, scope: DomainScope): (value: Value) => boolean {
  const { machine, state, self, locals } = scope;
  const given = (expr: Expr): boolean => isGiven(expr, locals.keys());
  const evaluate = (expr: Expr, bound = locals): Value | undefined =>
    machine.value(expr, state, undefined, bound, self);
  if (given(domain)) {
    const items = ImmutableSet(machine.items(domain, state, undefined, locals, self));
    return (value) => items.has(value);
  }
  switch (domain.kind) {
    case "range": {
      const [low, high] = [domain.low, domain.high].map((end) => (given(end) ? (evaluate(end) as number) : undefined));
      return (value) => (value as number) >= (low ?? -Infinity) && (value as number) <= (high ?? Infinity);
    }
    case "setOperation": {
      const [left, right] = [possibleIn(domain.left, scope), possibleIn(domain.right, scope)];
      if (domain.operator === "union") return (value) => left(value) || right(value);
      if (domain.operator === "intersect") return (value) => left(value) && right(value);
      return given(domain.right) && domain.type.kind === "set" ? (value) => left(value) && !right(value) : left;
    }
    case "setOf": {
      const { local, domain: source } = domain.binders[0]!;
      if (domain.binders.length > 1 || domain.value.kind !== "local" || domain.value.local.id !== local.id) break;
      const [isInSource, conditions] = [possibleIn(source, scope), conjunctsOf(domain.where).filter(given)];
      return (value) =>
        isInSource(value) && conditions.every((one) => evaluate(one, new Map(locals).set(local.id, value)));
    }
    case "if":
      if (given(domain.condition))
        return possibleIn(evaluate(domain.condition) ? domain.then : domain.otherwise, scope);
      break;
    case "apply": {
      const passed = domain.arguments.map((one) => evaluate(one));
      if (passed.includes(undefined) || (domain.self && domain.self.kind !== "self")) break;
      const { parameters, body } = domain.define;
      return possibleIn(body, { ...scope, locals: new Map(parameters.map(({ id }, at) => [id, passed[at]!])) });
    }
  }
  return () => true;
}
