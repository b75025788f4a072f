/**
 * Runs actions along one path, with an unknown in the place of each integer that they choose from a large or open
 * domain. It is the ordinary interpreter with other operations. Ranges, capacities, bounds and assertions are ignored,
 * so the caller must take the step again with the values that it finds.
 */

import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { unreachable } from "../../../base/support/index.ts";
import { type Binder, conjunctsOf, type Expr, type Stmt, type Type } from "../../../language/ir/index.ts";
import { execute } from "../actions/execute.ts";
import { actors, contentOf, eachInstance } from "../actions/instances.ts";
import { runRound } from "../actions/rounds.ts";
import { itemsOf } from "../expressions/bind.ts";
import { type Evaluator, evaluate, holds, Scope, type SymbolicHooks } from "../expressions/scope.ts";
import { Branch, type Flow, StoredState } from "../states/state.ts";
import type { Envelope } from "../states/steps.ts";
import { type CaseValue, MapOrBag, none, some, type Value, variant } from "../values/values.ts";
import type { ObservedStep, SolvedChoices } from "./observation.ts";
import { isIn, operate, union } from "./operations.ts";
import type { SymbolicPath } from "./path.ts";
import { asValue, isSymbolic, isTerm, plus, sparseOf, type Term, Unsupported } from "./terms.ts";

/** A choice that was made on the path. */
export interface MadeChoice {
  readonly binder: Binder;
  readonly value: Value;
  /** Each integer in the value, with the range that the model declares for it. */
  readonly integers: ChosenInteger[];
}

interface ChosenInteger {
  readonly term: Term;
  readonly type: Type;
  readonly low: Term;
  readonly high: Term;
}

export class SymbolicExecution implements SymbolicHooks {
  readonly made: MadeChoice[] = [];
  /** The messages that all steps so far have sent. They are kept out of the networks, which sort their contents. */
  readonly sent: Envelope[] = [];
  readonly #path: SymbolicPath;
  readonly #concrete: Evaluator;
  readonly #evaluator: Evaluator;
  readonly #solved: SolvedChoices;
  readonly #observedKeys: () => readonly number[];

  /** `observedKeys` must include the unusual keys of every observed map. */
  constructor(concrete: Evaluator, path: SymbolicPath, solved: SolvedChoices, observedKeys: () => readonly number[]) {
    this.#path = path;
    this.#concrete = concrete;
    this.#solved = solved;
    this.#observedKeys = observedKeys;
    const compute = (expr: Expr, scope: Scope): Value => this.#compute(expr, scope);
    this.#evaluator = { ...concrete, compute, symbolic: this, isExplaining: true };
  }

  /** Takes a step from `slots`, with the networks of the step's concrete state, and returns the new slots. */
  step(step: ObservedStep, slots: readonly Value[]): readonly Value[] {
    const { action, parameters } = step.filter;
    const path = this.#path;
    const before = new StoredState(this.#concrete.universe, slots, (step.state as StoredState).networks);
    const self = step.filter.self ?? path.oneOf(actors(action));
    const scope = new Scope(this.#evaluator, before, { self });
    for (const binder of action.parameters) this.#choose(binder, scope, parameters?.get(binder.local.name));
    if (action.receives) {
      const envelope = this.#received(step, self);
      scope.locals.set(action.receives.sender.id, envelope.from).set(action.receives.content.id, contentOf(envelope));
    }
    for (const { condition } of action.conditions) this.#assume(condition, scope);
    this.#assume(action.guard, scope);
    const branch = new Branch(before, path.choices);
    const inner = new Scope(this.#evaluator, branch, { before, self, locals: scope.locals });
    if (action.rounds) path.require(runRound(action, inner, branch) === "next");
    path.require(execute(action.body, inner, branch) !== "blocked");
    return branch.slots;
  }

  execute(statement: Stmt, scope: Scope, branch: Branch): Flow | undefined {
    switch (statement.kind) {
      case "pick":
        for (const binder of statement.binders) this.#choose(binder, scope);
        this.#assume(statement.where, scope);
        return execute(statement.body, scope, branch);
      case "require":
        if (!statement.cuts) this.#assume(statement.condition, scope);
        return "next";
      case "assert":
        return "next";
      case "send": {
        const fields = List(statement.fields.map((field) => evaluate(field, scope)));
        const [from, to] = [evaluate(statement.from, scope) as string, evaluate(statement.to, scope)];
        for (const one of typeof to === "string" ? [to] : (to as ImmutableSet<string>))
          this.sent.push({ message: statement.message, from, to: one, fields });
        return "next";
      }
      case "if":
      case "match":
      case "assign":
      case "let":
      case "setLocal":
      case "for":
      case "discard":
      case "call":
      case "leave":
        return undefined;
      default:
        return unreachable(statement);
    }
  }

  items(collection: Value): void {
    if (collection instanceof MapOrBag && collection.rest && isSymbolic(collection.rest.value)) throw new Unsupported();
    const ordered = collection instanceof MapOrBag ? List(collection.entries.keys()) : collection;
    if (!List.isList(collection) && isSymbolic(ordered)) throw new Unsupported();
  }

  key(collection: Value, key: Value): Value {
    const path = this.#path;
    if (!(collection instanceof MapOrBag)) {
      if (!isSymbolic(key)) return key;
      const position = path.choices.choose(Math.max(1, (collection as List<Value>).size)) + 1;
      path.require(path.constraints.equate(key as Term, position));
      return position;
    }
    const open = isSymbolic(collection) ? [...collection.entries.keys()].filter(isSymbolic) : [];
    const same = path.find(ImmutableSet(open), key);
    if (same !== undefined || !isSymbolic(key)) return same ?? key;
    if (!isTerm(key) || collection.kind === "bag") throw new Unsupported();
    // All keys with the usual value share one path, on which the key stays symbolic. That value must be concrete.
    const sparse = sparseOf(collection);
    const unusual = isSymbolic(sparse.usual) ? [...collection.entries.keys()] : sparse.keys;
    const keys = [...unusual.filter((one) => !isSymbolic(one)), ...this.#observedKeys()];
    return path.find(ImmutableSet(keys), key) ?? key;
  }

  entry(map: MapOrBag, key: Value): Value | undefined {
    return isSymbolic(key) ? sparseOf(map).usual : undefined;
  }

  #compute(expr: Expr, scope: Scope): Value {
    const path = this.#path;
    if (expr.kind === "enabled" || expr.kind === "urgent") return path.anyBoolean();
    if (expr.kind === "sent") {
      const isOpen = expr.fields.some((field) => field && isSymbolic(evaluate(field, scope)));
      if (isOpen || expr.inFlight || this.sent.some(({ message }) => message === expr.message))
        return expr.copies ? asValue(path.anyInteger()) : path.anyBoolean();
    }
    const value = (operate(expr, scope, path) ?? this.#concrete.compute(expr, scope)) as Value;
    if (isTerm(value)) return asValue(path.constraints.resolve(value));
    if (expr.kind === "mapOf") this.items(value);
    if ((expr.kind !== "set" && expr.kind !== "setOf") || !isSymbolic(value)) return value;
    if (value instanceof MapOrBag) throw new Unsupported();
    return union(ImmutableSet(), value as ImmutableSet<Value>, path);
  }

  /** Requires a condition. The usual forms become constraints directly, which saves the paths on which they are false. */
  #assume(condition: Expr | undefined, scope: Scope): void {
    const path = this.#path;
    for (const part of conjunctsOf(condition)) {
      const absence = absenceOf(part);
      if (part.kind === "compare" && part.left.type.kind === "int" && /^[<>]/.test(part.operator)) {
        const [lower, higher] = part.operator.startsWith("<") ? [part.left, part.right] : [part.right, part.left];
        const least = plus(evaluate(lower, scope) as Term, part.operator.endsWith("=") ? 0 : 1);
        path.require(path.constraints.atMost(least, evaluate(higher, scope) as Term));
      } else if (absence && !isSymbolic(evaluate(absence.right, scope))) {
        const items = evaluate(absence.right, scope) as ImmutableSet<Value>;
        path.require(path.constraints.exclude(evaluate(absence.left, scope) as Term, (one) => items.has(one)));
      } else path.require(holds(part, scope));
    }
  }

  #choose(binder: Binder, scope: Scope, given?: Value): void {
    const { local, domain } = binder;
    const path = this.#path;
    const isOpen = this.#solved.get(local);
    if (!isOpen) {
      const value = given ?? path.choices.among(() => itemsOf(domain, scope));
      path.require(value !== undefined && (given === undefined || isIn(domain, given, scope, path)));
      scope.locals.set(local.id, value!);
      return;
    }
    const integers: ChosenInteger[] = [];
    const integer = (type: Type, low: Term, high: Term, known: Value | undefined): Value => {
      const term = (known as number | undefined) ?? path.constraints.unknown();
      path.require(isOpen(type, "low") || path.constraints.atMost(low, term));
      path.require(isOpen(type, "high") || path.constraints.atMost(term, high));
      integers.push({ term, type, low, high });
      return asValue(term);
    };
    const build = (type: Type, known: Value | undefined): Value => {
      const { index, arguments: items } = (known ?? {}) as Partial<CaseValue>;
      const part = (key: string | number) => (known as ImmutableMap<string | number, Value> | undefined)?.get(key);
      switch (type.kind) {
        case "int":
          return integer(type, type.low, type.high, known);
        case "option":
          return (index ?? path.choices.choose(2)) === 0 ? none : some(build(type.item, items?.first()));
        case "tuple":
          return List(type.items.map((item, at) => build(item, part(at))));
        case "record":
          return ImmutableMap(type.fields.map((field) => [field.name, build(field.type, part(field.name))]));
        case "variant": {
          const chosen = index ?? path.choices.choose(type.cases.length);
          const { name, fields } = type.cases[chosen]!;
          const parts = fields.map((field, at) => build(field.type, items?.get(at)));
          return variant(name, chosen, parts);
        }
        default:
          // Trying each concrete value is exact for any type.
          return known ?? path.oneOf(scope.universe.domain(type, domain.span).items);
      }
    };
    const value =
      domain.kind === "range"
        ? integer(local.type, evaluate(domain.low, scope) as Term, evaluate(domain.high, scope) as Term, given)
        : build((domain as Extract<Expr, { kind: "domain" }>).of, given);
    this.made.push({ binder, value, integers });
    scope.locals.set(local.id, value);
  }

  /** A message that the concrete state can deliver, or one that an earlier step on this path has sent. */
  #received({ state, filter, observation }: ObservedStep, self: string | undefined): Envelope {
    const path = this.#path;
    const envelope = path.choices.among(() => {
      const found = this.sent.filter(
        ({ message, to, fields }) => message === filter.action.receives!.message && to === self && isSymbolic(fields),
      );
      const bare = { ...filter.action, parameters: [], conditions: [], guard: undefined, bound: undefined };
      const scope = new Scope(this.#concrete, state as StoredState, { self });
      eachInstance(bare, self, scope, (instance) => instance.envelope && found.push(instance.envelope), filter);
      return found;
    });
    path.require(envelope !== undefined);
    for (const [at, field] of observation?.received?.entries() ?? [])
      path.require(field === undefined || path.isEqual(envelope!.fields.get(at)!, field));
    return envelope!;
  }
}

/** The operands of a condition that says that an integer is not in a set variable. */
function absenceOf(condition: Expr): { readonly left: Expr; readonly right: Expr } | undefined {
  const test = condition.kind === "not" ? condition.operand : condition;
  if (test.kind !== "setOperation" || test.operator !== (test === condition ? "notin" : "in")) return undefined;
  return test.left.type.kind === "int" && test.right.kind === "read" && test.right.type.kind === "set"
    ? test
    : undefined;
}
