/**
 * Finds the variables that an action only increases or only decreases. Once such a variable has passed the value that
 * the code gave it, no further action can bring it back. Integers and booleans are ordered as usual, sets by inclusion,
 * sequences by prefix, and maps and records component by component.
 */
import { cached } from "../../base/support/index.ts";
import {
  commonPrefix,
  type ImmutableMap,
  type ImmutableSet,
  isSubset,
  type List,
  type MapValue,
  type Value,
} from "../../checker/interpreter/index.ts";
import {
  type Action,
  blocksOf,
  conjunctsOf,
  type Expr,
  eachStatement,
  type Place,
  type Stmt,
  type Type,
  type Variable,
} from "../../language/ir/index.ts";

export type Trend = "up" | "down" | "any";

export const combined = (one: Trend | undefined, other: Trend): Trend =>
  one === undefined || one === other ? other : "any";

/** False only if no series of increases leads from `low` to `high`. */
export function mayRise(type: Type, low: Value, high: Value): boolean {
  if (low === high) return true;
  switch (type.kind) {
    case "int":
    case "bool":
      return low <= high;
    case "set":
      return isSubset(low as ImmutableSet<Value>, high as ImmutableSet<Value>);
    case "seq": {
      const [short, long] = [low as List<Value>, high as List<Value>];
      if (short.size > long.size) return false;
      for (let at = commonPrefix(short, long); at < short.size; at++)
        if (!mayRise(type.item, short.get(at)!, long.get(at)!)) return false;
      return true;
    }
    case "map": {
      const { entries } = high as MapValue;
      return (low as MapValue).entries.every((item, key) => mayRise(type.value, item, entries.get(key) ?? item));
    }
    case "record": {
      const [one, other] = [low as ImmutableMap<string, Value>, high as ImmutableMap<string, Value>];
      return type.fields.every((field) => mayRise(field.type, one.get(field.name)!, other.get(field.name)!));
    }
    default:
      // Monotonic assignments never change a value of another type, but only names are cheap to compare.
      return typeof low !== "string";
  }
}

/** A symbolic value: an unknown plus a constant. Equal unknowns have equal values. */
interface Term {
  readonly base: string;
  readonly offset: number;
}

/** Pairs of terms of which the first is known to be at most the second. */
type Facts = readonly (readonly [low: Term, high: Term])[];

export interface Writes {
  /** The trend of every variable that the action may write. */
  readonly trends: ReadonlyMap<Variable, Trend>;
  /** The assignments that always change their variable. */
  readonly strict: ReadonlySet<Stmt>;
}

export const unchecked = (expr: Expr): Expr => (expr.kind === "checked" ? unchecked(expr.operand) : expr);

/** Whether a variable is global or belongs to the executing process. */
export const isOwn = ({ owner }: { readonly owner?: Expr }): boolean => owner === undefined || owner.kind === "self";

export function writesOf({ guard, body }: Action): Writes {
  const walk = new SymbolicWalk();
  walk.block(body, walk.factsOf(guard, true));
  return walk;
}

/** Executes a body symbolically. Each assignment gives its variable a new version, which outdates the facts about it. */
class SymbolicWalk {
  readonly trends = new Map<Variable, Trend>();
  readonly strict = new Set<Stmt>();
  readonly #versions = new Map<Variable, number>();
  readonly #locals = new Map<number, Term>();
  #unknowns = 0;

  block(statements: readonly Stmt[], facts: Facts): void {
    for (const statement of statements) {
      if (statement.kind === "assign") this.#assign(statement, facts);
      else if (statement.kind === "let") this.#locals.set(statement.local.id, this.#term(statement.value));
      else if (statement.kind === "if") {
        const [then, otherwise] = [true, false].map((truth) => this.factsOf(statement.condition, truth));
        this.block(statement.then, [...facts, ...then!]);
        this.block(statement.otherwise, [...facts, ...otherwise!]);
      } else if (statement.kind === "call") {
        const given = statement.arguments.map((argument) => this.#term(argument));
        // Forget the binders of an earlier call, which may have had other values.
        const outer = new Map(this.#locals);
        for (const [at, { id }] of statement.procedure.parameters.entries()) this.#locals.set(id, given[at]!);
        this.block(statement.procedure.body, facts);
        for (const id of this.#locals.keys()) if (!outer.has(id)) this.#locals.delete(id);
      } else {
        if (statement.kind === "for")
          eachStatement(statement.body, (inner) => inner.kind === "assign" && this.#outdate(inner.place));
        const where = statement.kind === "for" || statement.kind === "pick" ? statement.where : undefined;
        const known = statement.kind === "pick" ? [...facts, ...this.factsOf(where, true)] : facts;
        for (const inner of blocksOf(statement)) this.block(inner, known);
      }
    }
  }

  /** Returns what follows from a condition having this truth value. */
  factsOf(condition: Expr | undefined, truth: boolean): Facts {
    return (truth || !condition ? conjunctsOf(condition) : [condition]).flatMap((part): Facts => {
      if (part.kind === "not") return this.factsOf(part.operand, !truth);
      if (part.kind !== "compare" || part.operator === "=" || part.operator === "!=") return [];
      const [left, right] = [this.#term(part.left), this.#term(part.right)];
      return [part.operator.startsWith("<") === truth ? [left, right] : [right, left]];
    });
  }

  #assign(statement: Extract<Stmt, { readonly kind: "assign" }>, facts: Facts): void {
    const { place } = statement;
    const { variable } = place.root;
    const value = unchecked(statement.value);
    const [old, now] = [this.#placeTerm(place), this.#term(value)];
    const isAppend = value.kind === "builtin" && value.name === "append";
    const trend = isOwn(place.root) ? this.#trendOf(place.type, value, old, now, facts) : "any";
    if (trend !== "any" && (isAppend || (now.base === old.base && now.offset !== 0))) this.strict.add(statement);
    this.trends.set(variable, combined(this.trends.get(variable), trend));
    this.#outdate(place);
  }

  #trendOf({ kind }: Type, value: Expr, old: Term, now: Term, facts: Facts): Trend {
    const isOld = (expr: Expr) => isAtMost(this.#term(expr), old) && isAtMost(old, this.#term(expr));
    if (kind === "bool") return value.kind === "literal" ? (value.value ? "up" : "down") : "any";
    if (kind === "int") {
      const isBelow = (low: Term, high: Term) =>
        isAtMost(low, high) || facts.some(([one, other]) => isAtMost(low, one) && isAtMost(other, high));
      if (isBelow(old, now)) return "up";
      if (isBelow(now, old)) return "down";
      if (value.kind === "builtin" && value.arguments.some(isOld))
        return value.name === "max" ? "up" : value.name === "min" ? "down" : "any";
      if (value.kind !== "arithmetic" || !isOld(value.left)) return "any";
      if (value.right.type.kind !== "int" || value.right.type.low < 0) return "any";
      return value.operator === "+" ? "up" : value.operator === "-" ? "down" : "any";
    }
    const [name, first] =
      value.kind === "builtin"
        ? [value.name, value.arguments[0]]
        : value.kind === "setOperation"
          ? [value.operator, value.left]
          : [];
    if (!first || !isOld(first)) return "any";
    if (kind === "seq") return name === "append" || name === "concat" ? "up" : "any";
    if (kind !== "set") return "any";
    return name === "insert" || name === "union" ? "up" : name === "remove" || name === "minus" ? "down" : "any";
  }

  #outdate({ root }: Place): void {
    this.#versions.set(root.variable, this.#unknowns++);
  }

  #placeTerm({ root, path }: Place): Term {
    const steps = path.map((step) => (step.kind === "field" ? `.${step.name}` : `[${this.#text(step.index)}]`));
    return { base: this.#read(root) + steps.join(""), offset: 0 };
  }

  #read(read: Place["root"]): string {
    return isOwn(read) ? `${read.variable.id}@${this.#versions.get(read.variable)}` : this.#unknown().base;
  }

  #unknown = (): Term => ({ base: `?${this.#unknowns++}`, offset: 0 });

  #text(expr: Expr): string {
    const { base, offset } = this.#term(expr);
    return offset === 0 ? base : `(${base}+${offset})`;
  }

  #term(given: Expr): Term {
    const expr = unchecked(given);
    switch (expr.kind) {
      case "literal":
        return { base: "", offset: Number(expr.value) };
      case "self":
        return { base: "self", offset: 0 };
      case "local":
        return expr.local.isMutable ? this.#unknown() : cached(this.#locals, expr.local.id, this.#unknown);
      case "read":
        return { base: this.#read(expr), offset: 0 };
      case "field":
        return { base: `${this.#text(expr.record)}.${expr.name}`, offset: 0 };
      case "index":
        return { base: `${this.#text(expr.collection)}[${this.#text(expr.index)}]`, offset: 0 };
      case "arithmetic": {
        const [left, right] = [this.#term(expr.left), this.#term(expr.right)];
        if (right.base !== "" || (expr.operator !== "+" && expr.operator !== "-")) return this.#unknown();
        return { base: left.base, offset: left.offset + (expr.operator === "+" ? right.offset : -right.offset) };
      }
      default:
        return this.#unknown();
    }
  }
}

const isAtMost = (low: Term, high: Term): boolean => low.base === high.base && low.offset <= high.offset;
