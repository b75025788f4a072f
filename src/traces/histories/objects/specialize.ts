/**
 * Reduces an operation on a single-field object to a primitive by symbolic execution, with concrete arguments and a
 * symbolic field. This succeeds if exactly one sufficiently simple path yields the logged result. Any unsupported
 * construct makes it fail.
 */
import {
  type Expr,
  type Local,
  partsOf,
  type Stmt,
  type Type,
  type TypedOperation,
  type Variable,
} from "../../../language/ir/index.ts";
import { addIntegers, type Datum, isInteger, sameDatum } from "../datum.ts";
import type { Precondition, Primitive, Update } from "./primitive.ts";

/**
 * A symbolic value in terms of the field's previous value: an update of it, its first item, its items (empty for
 * `None`), or a test on it.
 */
type Term = (Update | { readonly kind: "head" | "items" } | { readonly kind: "test"; readonly need: Precondition }) & {
  /** The value is wrapped in `Some`. */
  readonly isSome?: boolean;
};

interface Path {
  readonly needs: Precondition[];
  readonly terms: Map<Variable | Local, Term>;
}

const known = (value: Datum): Term => ({ kind: "set", value });
const keep = { kind: "keep" } as const;
// A shared empty array, because a long history keeps one primitive per operation.
const noItems: readonly Datum[] = [];
const notEmpty: Precondition = { kind: "isNot", value: noItems };
const ofField = { head: { kind: "head" }, tail: { kind: "tail" } } as const;
/** An unsatisfiable primitive, for a result that the operation never returns. */
export const impossibleAnswer: Primitive = {
  preconditions: [
    { kind: "is", value: null },
    { kind: "isNot", value: null },
  ],
  update: keep,
};

/** A capacity that no log reaches. */
const unboundedCapacity = 1e9;

/**
 * Whether the type's values have a single representation and no log can exceed its bounds. `open` holds the types that
 * accept any value.
 */
export function isUnbounded(type: Type, open: ReadonlySet<Type>): boolean {
  if (type.kind === "option") return type.item.kind !== "option" && isUnbounded(type.item, open);
  if (type.kind === "seq") return type.max >= unboundedCapacity && open.has(type.item);
  if (type.kind === "int") return type.low === Number.NEGATIVE_INFINITY && type.high === Number.POSITIVE_INFINITY;
  return type.kind === "bool" || open.has(type);
}

export class Specializer {
  readonly #field: Variable;
  readonly #open: ReadonlySet<Type>;

  constructor(field: Variable, open: ReadonlySet<Type>) {
    this.#field = field;
    this.#open = open;
  }

  get initial(): Datum | undefined {
    const term = this.#term(this.#field.initial.value, { needs: [], terms: new Map() });
    return term?.kind === "set" ? term.value : undefined;
  }

  primitive(
    { parameters, body, result }: TypedOperation,
    given: readonly Datum[],
    isCompleted: boolean,
    answer: Datum | undefined,
  ): Primitive | undefined {
    const terms: Path["terms"] = new Map(parameters.map((parameter, at) => [parameter, known(given[at]!)]));
    const paths = this.#paths(body, { needs: [], terms: terms.set(this.#field, keep) });
    if (!paths) return undefined;
    const found: Primitive[] = [];
    for (const path of paths) {
      const update = path.terms.get(this.#field)!;
      if (!isUpdate(update)) return undefined;
      // A pending operation that changes nothing is equivalent to one that never happened.
      if (!isCompleted && update.kind === "keep") continue;
      const fits = result && answer !== undefined ? equality(path.terms.get(result)!, known(answer)) : known(true);
      if (!fits) return undefined;
      if (fits.kind === "test") path.needs.push(fits.need);
      if (fits.kind !== "set" || fits.value) found.push({ preconditions: path.needs.slice(), update });
    }
    if (found.length > 1) return undefined;
    return found[0] ?? (isCompleted ? impossibleAnswer : { preconditions: [], update: keep });
  }

  #paths(statements: readonly Stmt[], path: Path): readonly Path[] | undefined {
    for (const [at, statement] of statements.entries()) {
      if (statement.kind === "leave") break;
      if (statement.kind === "if") {
        const rest = statements.slice(at + 1);
        const test = this.#term(statement.condition, path);
        const then = this.#given(test, [...statement.then, ...rest], path);
        const otherwise = this.#given(opposite(test), [...statement.otherwise, ...rest], path);
        return then && otherwise && [...then, ...otherwise];
      }
      if (statement.kind === "require")
        return this.#given(this.#term(statement.condition, path), statements.slice(at + 1), path);
      if (statement.kind !== "let" && (statement.kind !== "assign" || statement.place.path.length > 0))
        return undefined;
      const term = this.#term(statement.value, path);
      if (!term) return undefined;
      path.terms.set(statement.kind === "let" ? statement.local : statement.place.root.variable, term);
    }
    return [path];
  }

  /** The paths on which `test` is true. */
  #given(test: Term | undefined, statements: readonly Stmt[], { needs, terms }: Path): readonly Path[] | undefined {
    if (test?.kind === "test") return this.#paths(statements, { needs: [...needs, test.need], terms: new Map(terms) });
    if (test?.kind !== "set") return undefined;
    return test.value ? this.#paths(statements, { needs: [...needs], terms: new Map(terms) }) : [];
  }

  #term(expr: Expr, path: Path): Term | undefined {
    if (expr.kind === "match")
      return this.#term(expr.subject, path) === keep && isOrEmpty(expr) ? { kind: "items" } : undefined;
    if (expr.kind === "read" || expr.kind === "local")
      return path.terms.get(expr.kind === "read" ? expr.variable : expr.local);
    const parts = partsOf(expr).map((part) => this.#term(part, path));
    if (parts.includes(undefined)) return undefined;
    const [first, second] = parts as [Term, Term];
    switch (expr.kind) {
      case "literal":
        return known(expr.value);
      case "sequence":
        return parts.length === 0 ? known(noItems) : undefined;
      case "checked":
        return isUnbounded(expr.type, this.#open) ? first : undefined;
      case "construct":
        if (expr.type.kind !== "option" || expr.type.item.kind === "option") return undefined;
        return expr.caseIndex === 0 ? known(null) : { ...first, isSome: true };
      case "compare":
        return expr.operator === "="
          ? equality(first, second)
          : expr.operator === "!="
            ? opposite(equality(first, second))
            : undefined;
      case "arithmetic":
        if (first !== keep || second.kind !== "set" || !isInteger(second.value)) return undefined;
        if (expr.operator !== "+" && expr.operator !== "-") return undefined;
        return { kind: "add", value: expr.operator === "+" ? second.value : -second.value };
      case "builtin":
        if (first === keep && (expr.name === "head" || expr.name === "tail")) {
          if (!path.needs.includes(notEmpty)) path.needs.push(notEmpty);
          return ofField[expr.name];
        }
        if (expr.name !== "append" && expr.name !== "concat") return undefined;
        if ((first !== keep && first.kind !== "items") || second.kind !== "set") return undefined;
        return { kind: "append", value: expr.name === "append" ? [second.value] : second.value };
      default:
        return undefined;
    }
  }
}

const isUpdate = (term: Term): term is Update => !["head", "items", "test"].includes(term.kind);

/** `match x { Some(items): items, None: [] }` */
const isOrEmpty = ({ arms }: Extract<Expr, { kind: "match" }>): boolean =>
  arms.some(({ caseIndex }) => caseIndex === 1) &&
  arms.every(({ caseIndex, binds, body }) =>
    caseIndex === 1
      ? body.kind === "local" && body.local.id === binds[0]?.id
      : body.kind === "sequence" && body.items.length === 0,
  );

function equality(left: Term, right: Term): Term | undefined {
  if (right.kind !== "set") return left.kind === "set" ? equality(right, left) : undefined;
  const { value } = right;
  if (left.kind === "set") return known(sameDatum(left.value, value));
  if (left.isSome && value === null) return known(false);
  if (left.kind === "test") return value ? { kind: "test", need: left.need } : opposite(left);
  if (left.kind === "add")
    return isInteger(value)
      ? { kind: "test", need: { kind: "is", value: addIntegers(value, -left.value) } }
      : known(false);
  if (left.kind !== "keep" && left.kind !== "head") return undefined;
  return { kind: "test", need: { kind: left.kind === "keep" ? "is" : "head", value } };
}

function opposite(test: Term | undefined): Term | undefined {
  if (test?.kind === "set") return known(!test.value);
  if (test?.kind !== "test" || test.need.kind === "head") return undefined;
  if (test.need.kind === "is" && test.need.value === noItems) return { kind: "test", need: notEmpty };
  return { kind: "test", need: { kind: test.need.kind === "is" ? "isNot" : "is", value: test.need.value } };
}
