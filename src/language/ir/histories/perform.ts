/**
 * Translates an object's operations to one pure function from (state, call) to (new state, effect). Each assignment
 * becomes a new binding, and the code after a branch is duplicated into each arm.
 */
import { InternalError } from "../../../base/support/index.ts";
import { comparison, countOf, isIn, literalOf, localOf } from "../model/builders.ts";
import type { Define, Expr, Local, PathStep, Stmt, TypedObject, TypedOperation, Variable } from "../model/model.ts";
import { blocksOf, mapParts } from "../model/parts.ts";
import { includes } from "../model/relations.ts";
import { sizeOf } from "../model/type-facts.ts";
import type { Case, Type, VariantType } from "../model/types.ts";
import type { ExprBuilder } from "./expr-builder.ts";

/** The types of `ModelHistory.perform`. `holds` is the object's state. */
export interface Signature {
  readonly holds: Type;
  readonly call: VariantType;
  readonly effect: VariantType;
  /** For each operation, the index of its case in `effect`. */
  readonly effects: readonly number[];
}

export function signatureOf({ name, fields, operations }: TypedObject): Signature {
  const named = (items: readonly (Local | Variable)[]) => items.map(({ name, type }) => ({ name, type }));
  const cases: Case[] = [{ name: "NotYet", fields: [] }];
  // Operations with the same result type share a case, which keeps the set of candidate linearizations small.
  const effects = operations.map(({ result }) => {
    const isSame = ({ fields: [other] }: Case) =>
      result && other ? includes(result.type, other.type) && includes(other.type, result.type) : !result && !other;
    const known = cases.findLastIndex(isSame);
    if (known > 0) return known;
    return (
      cases.push({ name: `Done${cases.length}`, fields: result ? [{ name: "result", type: result.type }] : [] }) - 1
    );
  });
  const calls = operations.map((one) => ({ name: one.name, fields: named(one.parameters) }));
  return {
    holds: { kind: "record", fields: named(fields) },
    call: { kind: "variant", name: `a call of ${name}`, cases: calls },
    effect: { kind: "variant", name: `an effect of ${name}`, cases },
    effects,
  };
}

/** The current expression for each field, and for each local by id, at some point in an operation. */
type Values = ReadonlyMap<Variable | number, Expr>;
type Continuation = (values: Values) => Expr;

export function performOf(terms: ExprBuilder, object: TypedObject, signature: Signature): Define {
  const fields = [
    { name: "holds", type: signature.holds },
    { name: "effect", type: signature.effect },
  ];
  const outcome: Type = { kind: "record", fields };
  const impossible = terms.case({ kind: "option", item: outcome }, 0);
  const bodyOf = ({ name, result, body, span }: TypedOperation, at: number, before: Expr): Expr => {
    if (pathsOf(body) > maxPaths) {
      terms.context.report("object", span, `\`${name}\` has more than ${maxPaths} execution paths`, {
        hint: "use shorter loops, or replace statements with `if … then … else` expressions and comprehensions",
      });
      return impossible;
    }
    const done: Continuation = (values) => {
      const holds = terms.record(Object.fromEntries(object.fields.map((one) => [one.name, values.get(one)!])));
      const effect = terms.case(signature.effect, signature.effects[at]!, ...(result ? [values.get(result)!] : []));
      return terms.some(terms.as(outcome, terms.record({ holds, effect })));
    };
    const first = new Map(object.fields.map((one) => [one, terms.field(before, one.name)]));
    return new Translation(terms, done, impossible).block(body, first, done);
  };
  return terms.define("perform", [signature.holds, signature.call], (holds, call) =>
    terms.match(
      call,
      object.operations.map((one, at) => ({ caseIndex: at, binds: one.parameters, body: bodyOf(one, at, holds) })),
    ),
  );
}

/**
 * Removes the ranges and capacities of the object from a result of `performOf`, but keeps each `require`. Only the
 * interpreter can evaluate it, because its values may exceed their types.
 */
export function withoutLimits(perform: Define): Define {
  // The type that `#ifInRange` tests against has the span of the history, unlike any that the object's text names.
  const isLimit = (test: Expr): boolean =>
    test.kind === "setOperation" && test.right.kind === "domain" && test.right.span === perform.span;
  const strip = (expr: Expr): Expr => {
    if (expr.kind === "checked") return strip(expr.operand);
    return expr.kind === "if" && isLimit(expr.condition) ? strip(expr.then) : mapParts(expr, strip);
  };
  return { ...perform, body: strip(perform.body) };
}

const maxPaths = 256;
type Loop = Extract<Stmt, { kind: "for" }>;
const maxIterationsOf = ({ binders }: Loop): number =>
  binders.reduce((all, { domain }) => all * sizeOf(domain.type), 1);

/** Counts the execution paths through `statements`. `after` is the number of paths through the code that follows. */
function pathsOf(statements: readonly Stmt[], after = 1): number {
  return statements.reduceRight((rest, statement) => {
    if (statement.kind === "leave") return 1;
    if (statement.kind !== "for") return blocksOf(statement).reduce((sum, one) => sum + pathsOf(one, rest), 0) || rest;
    let paths = rest;
    for (let iteration = maxIterationsOf(statement); iteration > 0 && paths <= maxPaths; iteration--)
      paths = rest + pathsOf(statement.body, paths);
    return paths;
  }, after);
}

class Translation {
  readonly #terms: ExprBuilder;
  readonly #done: Continuation;
  readonly #impossible: Expr;

  constructor(terms: ExprBuilder, done: Continuation, impossible: Expr) {
    this.#terms = terms;
    this.#done = done;
    this.#impossible = impossible;
  }

  block([statement, ...others]: readonly Stmt[], values: Values, after: Continuation): Expr {
    if (!statement) return after(values);
    const terms = this.#terms;
    const rest: Continuation = (changed) => this.block(others, changed, after);
    const named = (name: Variable | number, value: Expr) =>
      terms.let(value, (known) => rest(new Map(values).set(name, known)));
    switch (statement.kind) {
      case "let":
        return this.#ifInRange(substitute(statement.value, values), (value) => named(statement.local.id, value));
      case "setLocal": {
        const {
          local: { id, name, type },
          path,
          span,
        } = statement;
        return this.#ifInRange(substitute(statement.value, values), (value) => {
          const changes = [{ path: substituteInPath(path, values), value }];
          const whole: Expr = path.length === 0 ? value : { kind: "with", base: values.get(id)!, changes, type, span };
          const next = terms.name(name, type);
          return terms.bind(next, whole, rest(new Map(values).set(id, next)));
        });
      }
      case "assign": {
        const { root, path, span } = statement.place;
        const { type } = root.variable;
        return this.#ifInRange(substitute(statement.value, values), (value) => {
          if (path.length === 0) return named(root.variable, terms.as(type, value));
          const changes = [{ path: substituteInPath(path, values), value }];
          return named(root.variable, { kind: "with", base: values.get(root.variable)!, changes, type, span });
        });
      }
      case "require":
        return terms.if(substitute(statement.condition, values), rest(values), this.#impossible);
      case "if": {
        const { condition, then, otherwise } = statement;
        return terms.if(
          substitute(condition, values),
          this.block(then, values, rest),
          this.block(otherwise, values, rest),
        );
      }
      case "match": {
        const arms = statement.arms.map(({ caseIndex, binds, body }) => {
          const inner = new Map(values);
          // Use fresh locals, because an unrolled loop nests an arm inside a copy of itself.
          const fresh = binds.map((local) => {
            if (!local) return undefined;
            const name = terms.name(local.name, local.type);
            inner.set(local.id, name);
            return name.local;
          });
          return { caseIndex, binds: fresh, body: this.block(body, inner, rest) };
        });
        return terms.match(substitute(statement.subject, values), arms);
      }
      case "for":
        return this.#unrolled(statement, values, rest);
      case "leave":
        return this.#done(values);
      default:
        throw new InternalError(`an object has no \`${statement.kind}\``);
    }
  }

  /** A range or capacity violation is not a model error here. It only rules out this order of operations. */
  #ifInRange(value: Expr, rest: (value: Expr) => Expr): Expr {
    if (value.kind !== "checked") return rest(value);
    const terms = this.#terms;
    return terms.let(value.operand, (raw) =>
      terms.if(isIn(raw, terms.all(value.type), value.span), rest(terms.as(value.type, raw)), this.#impossible),
    );
  }

  #unrolled(loop: Loop, values: Values, rest: Continuation): Expr {
    const terms = this.#terms;
    const { binders, where, span } = loop;
    const max = maxIterationsOf(loop);
    const row = terms.record(Object.fromEntries(binders.map(({ local }) => [local.name, localOf(local, span)])));
    const all: Expr = {
      kind: "sequenceOf",
      value: row,
      binders,
      where,
      type: { kind: "seq", item: row.type, max },
      span,
    };
    const outer = new Map(values);
    for (const { local } of binders) outer.delete(local.id);
    return terms.let(substitute(all, outer), (rows) => {
      const from = (iteration: number, before: Values): Expr => {
        if (iteration > max) return rest(before);
        const index = literalOf(iteration, span);
        const item: Expr = { kind: "index", collection: rows, index, type: row.type, span };
        const inner = new Map(before);
        for (const { local } of binders) inner.set(local.id, terms.field(item, local.name));
        const more = this.block(loop.body, inner, (changed) => from(iteration + 1, changed));
        return terms.if(comparison("<=", index, countOf(rows, span), span), more, rest(before));
      };
      return from(1, values);
    });
  }
}

function substitute(expr: Expr, values: Values): Expr {
  if (expr.kind !== "read" && expr.kind !== "local") return mapParts(expr, (part) => substitute(part, values));
  const value = values.get(expr.kind === "read" ? expr.variable : expr.local.id);
  return value ? { ...value, span: expr.span } : expr;
}

const substituteInPath = (path: readonly PathStep[], values: Values): readonly PathStep[] =>
  path.map((step) => (step.kind === "index" ? { ...step, index: substitute(step.index, values) } : step));
