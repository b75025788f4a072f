/**
 * The deduction rules of the network attacker, as typed expressions and statements: what it learns from a message, and
 * which values it can derive. Its knowledge is one hidden set for each secret type and each hash type.
 */

import type { Span } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import { conjunctionOf, insertion, isIn, literalOf, localOf, negation, readOf } from "../model/builders.ts";
import type { Binder, Expr, MatchArm, Stmt } from "../model/model.ts";
import { bool, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Knowledge } from "../names/names.ts";

/** The types of the values that a value of this type directly contains. The keys of a map are fixed, and not among them. */
export function componentTypes(type: Type): readonly Type[] {
  switch (type.kind) {
    case "variant":
      return type.cases.flatMap(({ fields }) => fields.map((field) => field.type));
    case "record":
      return type.fields.map((field) => field.type);
    case "tuple":
      return type.items;
    case "map":
      return [type.value];
    case "option":
    case "set":
    case "seq":
    case "bag":
      return [type.item];
    case "bool":
    case "int":
    case "symmetric":
    case "process":
    case "never":
      return [];
    default:
      return unreachable(type);
  }
}

/** Builds one result from those of a value's components. */
interface Fold<Result> {
  component(value: Expr): Result;
  all(results: readonly Result[]): Result;
  cases(subject: Expr, arms: readonly MatchArm<Result>[]): Result;
  each(binder: Binder, result: Result): Result;
}

export class Deduction {
  readonly #context: Context;
  readonly #knowledge: Knowledge;
  readonly #span: Span;

  constructor(context: Context, knowledge: Knowledge, span: Span) {
    this.#context = context;
    this.#knowledge = knowledge;
    this.#span = span;
  }

  /** Whether the attacker can derive `value`. */
  canDerive(value: Expr): Expr {
    const span = this.#span;
    if (!this.isProtected(value.type)) return literalOf(true, span);
    const fromComponents = this.#fold<Expr>(value, {
      component: (component) => this.canDerive(component),
      all: (results) => (results.length === 0 ? literalOf(true, span) : conjunctionOf(results, span)),
      cases: (subject, arms) => ({ kind: "match", subject, arms, type: bool, span }),
      each: (binder, body) => ({ kind: "quantifier", quantifier: "forall", binders: [binder], body, type: bool, span }),
    });
    const entry = this.#knowledge.get(value.type);
    if (!entry) return fromComponents;
    const isKnown = isIn(value, readOf(entry.known, undefined, span), span);
    if (!entry.isHash && !entry.pool) return isKnown;
    const isNew = entry.pool ? [negation(isIn(value, readOf(entry.pool, undefined, span), span), span)] : [];
    const operands = [isKnown, conjunctionOf([...isNew, fromComponents], span)];
    return { kind: "logic", operator: "or", operands, type: bool, span };
  }

  /** Adds the secrets and hashes in `value` to the attacker's knowledge, except for those inside a hash. */
  overhear(value: Expr): readonly Stmt[] {
    const entry = this.#knowledge.get(value.type);
    const inner = entry?.isHash ? [] : this.#forComponents(value, (component) => this.overhear(component));
    return entry ? [insertion(entry.known, value, this.#span), ...inner] : inner;
  }

  /** Records the fresh values in a received message that no process has drawn: the attacker drew them. */
  claimFresh(value: Expr): readonly Stmt[] {
    const span = this.#span;
    const inner = this.#forComponents(value, (component) => this.claimFresh(component));
    const { known, pool } = this.#knowledge.get(value.type) ?? {};
    if (!known || !pool) return inner;
    const condition = negation(isIn(value, readOf(pool, undefined, span), span), span);
    return [{ kind: "if", condition, then: [insertion(known, value, span)], otherwise: [], span }, ...inner];
  }

  /** Whether values of the type can contain a secret or a hash. */
  isProtected = (type: Type): boolean => this.#knowledge.has(type) || componentTypes(type).some(this.isProtected);

  #forComponents(value: Expr, component: (value: Expr) => readonly Stmt[]): readonly Stmt[] {
    const span = this.#span;
    return this.#fold<readonly Stmt[]>(value, {
      component,
      all: (results) => results.flat(),
      cases: (subject, arms) =>
        arms.some(({ body }) => body.length > 0) ? [{ kind: "match", subject, arms, span }] : [],
      // The body only inserts into sets, so the order does not matter.
      each: (binder, body) =>
        body.length > 0 ? [{ kind: "for", binders: [binder], body, unordered: false, span }] : [],
    });
  }

  /** Folds over the components that can contain a secret or a hash. */
  #fold<Result>(value: Expr, { component, all, cases, each }: Fold<Result>): Result {
    const span = this.#span;
    const { type } = value;
    const ofAll = (values: readonly Expr[]) => all(values.filter((one) => this.isProtected(one.type)).map(component));
    const field = (name: string, of: Type): Expr => ({ kind: "field", record: value, name, type: of, span });
    const arm = (types: readonly Type[], caseIndex: number): MatchArm<Result> => {
      const binds = types.map((one) => this.#context.local("part", one));
      return { caseIndex, binds, body: ofAll(binds.map((local) => localOf(local, span))) };
    };
    if (!componentTypes(type).some(this.isProtected)) return all([]);
    switch (type.kind) {
      case "record":
        return ofAll(type.fields.map((one) => field(one.name, one.type)));
      case "tuple":
        return ofAll(type.items.map((item, at) => field(String(at), item)));
      case "option":
        return cases(value, [[], [type.item]].map(arm));
      case "variant":
        return cases(value, type.cases.map(({ fields }) => fields.map((one) => one.type)).map(arm));
      case "map": {
        const local = this.#context.local("key", type.key);
        const domain: Expr = { kind: "domain", of: type.key, type: { kind: "set", item: type.key }, span };
        const entry: Expr = { kind: "index", collection: value, index: localOf(local, span), type: type.value, span };
        return each({ local, domain }, component(entry));
      }
      case "set":
      case "seq":
      case "bag": {
        const local = this.#context.local("item", type.item);
        return each({ local, domain: value }, component(localOf(local, span)));
      }
      case "bool":
      case "int":
      case "symmetric":
      case "process":
      case "never":
        return all([]);
      default:
        return unreachable(type);
    }
  }
}
