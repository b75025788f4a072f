/**
 * Determines how the value of an expression changes when more of its `sent` queries become true. Booleans are ordered
 * with False below True, and sets by inclusion. A query that can avert a model error has no direction.
 */
import { cached } from "../../../base/support/index.ts";
import { isFixed } from "../model/mentions.ts";
import type { Binder, Define, Expr, Local } from "../model/model.ts";
import { conjunctsOf, partsOf } from "../model/parts.ts";
import { includes } from "../model/relations.ts";
import { allCodeIn, type Code } from "../model/traversal.ts";
import type { Type } from "../model/types.ts";

export type Query = Extract<Expr, { kind: "sent" }>;

/** 1 if the value can only rise, -1 if it can only fall, and 0 if it may do either. */
export type Direction = 1 | -1 | 0;

export interface Influence {
  readonly query: Query;
  readonly direction: Direction;
}

/** A process that an expression names directly. */
type Subject = Local | "self";

interface Known {
  readonly correct: readonly Subject[];
  readonly locals: ReadonlyMap<Local, readonly Influence[]>;
}

export type Sizes = "one size" | "all sizes";

type Selector = (query: Query, isFromCorrect: boolean, isToCorrect: boolean) => boolean;

export class Influences {
  readonly #counts: Selector;
  readonly #sizes: Sizes | undefined;
  readonly #hasQuery = new Map<Define, boolean>();

  /**
   * `counts` selects the queries. Its arguments say whether the sender and the receiver are evidently correct.
   * For `one size`, it skips what the integer types of this configuration make constant. For `all sizes`, an index may
   * outgrow the keys of its map.
   */
  constructor(counts: Selector, sizes?: Sizes) {
    this.#counts = counts;
    this.#sizes = sizes;
  }

  /** For the code of an action, which only a correct process runs. */
  onCode(expr: Expr): readonly Influence[] {
    return this.#on(expr, { correct: ["self"], locals: new Map() });
  }

  onFormula(expr: Expr): readonly Influence[] {
    return this.#on(expr, { correct: [], locals: new Map() });
  }

  #on(expr: Expr, known: Known): readonly Influence[] {
    if (this.#sizes === "one size" && isDecidedByRanges(expr)) return [];
    if (expr.kind === "local") return known.locals.get(expr.local) ?? [];
    if (expr.kind === "apply") return this.#onCall(expr, known);
    if (expr.kind === "letIn") {
      const locals = new Map(known.locals).set(expr.local, this.#on(expr.value, known));
      return this.#on(expr.body, { ...known, locals });
    }
    const ofParts = partsOf(expr).flatMap((part, at) => {
      const correct = [...known.correct, ...correctIn(expr, at)];
      return this.#on(part, { ...known, correct }).flatMap((one) =>
        scaled([one], canAvertError(expr, part, at, one.direction, this.#sizes) ? 0 : directionOf(expr, part, at)),
      );
    });
    const counts = expr.kind === "sent" && this.#counts(expr, isCorrect(expr.from, known), isCorrect(expr.to, known));
    return counts ? [{ query: expr, direction: 1 }, ...ofParts] : ofParts;
  }

  #onCall({ define, self, arguments: values }: Extract<Expr, { kind: "apply" }>, known: Known): readonly Influence[] {
    const ofSelf = self ? scaled(this.#on(self, known), 0) : [];
    const locals = new Map(define.parameters.map((local, at) => [local, this.#on(values[at]!, known)]));
    const hasQuery = cached(this.#hasQuery, define, () => allCodeIn(define.body).some(({ kind }) => kind === "sent"));
    if (!hasQuery && [...locals.values()].flat().length === 0) return ofSelf;
    const correct: Subject[] = define.parameters.filter((_, at) => isCorrect(values[at], known));
    if (self ? isCorrect(self, known) : known.correct.includes("self")) correct.push("self");
    return [...ofSelf, ...this.#on(define.body, { correct, locals })];
  }
}

const scaled = (influences: readonly Influence[], by: Direction): readonly Influence[] =>
  influences.map(({ query, direction }) => ({ query, direction: (direction * by) as Direction }));

/** How `expr` changes when `part`, its part number `at`, rises. */
function directionOf(expr: Expr, part: Expr, at: number): Direction {
  const ofTwo = (left: Direction, right: Direction): Direction => (at === 0 ? left : right);
  const other = partsOf(expr)[1 - at];
  switch (expr.kind) {
    case "checked":
      return includes(expr.type, part.type) ? 1 : 0;
    case "not":
    case "negate":
      return -1;
    case "logic":
      return ({ and: 1, or: 1, implies: ofTwo(-1, 1), iff: 0 } as const)[expr.operator];
    case "quantifier":
      return part === expr.body || expr.quantifier === "exists" ? 1 : -1;
    case "if": {
      if (at > 0) return 1;
      const difference = constantOf(expr.then) - constantOf(expr.otherwise);
      return difference >= 0 ? 1 : difference < 0 ? -1 : 0;
    }
    case "match":
    case "setOf":
      return ofTwo(0, 1);
    case "aggregate":
      return expr.operator === "count" ? (part === expr.value ? 0 : 1) : ofTwo(1, 0);
    case "compare": {
      if (expr.operator === ">" || expr.operator === ">=") return ofTwo(1, -1);
      if (expr.operator === "<" || expr.operator === "<=") return ofTwo(-1, 1);
      return ((expr.operator === "=" ? 1 : -1) * directionOfEquality(part, other!)) as Direction;
    }
    case "setOperation":
      return (
        {
          in: ofTwo(0, 1),
          notin: ofTwo(0, -1),
          subset: ofTwo(-1, 1),
          union: 1,
          intersect: 1,
          minus: ofTwo(1, -1),
        } as const
      )[expr.operator];
    case "arithmetic": {
      const byFactor = constantOf(other!) >= 0 ? 1 : 0;
      return ({ "+": 1, "-": ofTwo(1, -1), "*": byFactor, div: ofTwo(byFactor, 0), mod: 0 } as const)[expr.operator];
    }
    case "builtin":
      if (expr.name === "min" || expr.name === "max") return expr.arguments.length > 1 ? 1 : 0;
      return ["len", "subsets", "isQuorum"].includes(expr.name) ? ofTwo(1, 0) : 0;
    default:
      // 0 claims nothing.
      return 0;
  }
}

const avertedErrors = new WeakMap<Expr, Map<string, boolean>>();

/** Whether `skippedBy` has code that can fail. Cached, since it is asked for each query and each call of a definition. */
function canAvertError(expr: Expr, part: Expr, at: number, direction: Direction, sizes?: Sizes): boolean {
  const known = cached(avertedErrors, expr, () => new Map<string, boolean>());
  return cached(known, `${at} ${direction} ${sizes}`, () =>
    skippedBy(expr, part, at, direction).some((code) => isPartial(code, sizes)),
  );
}

/** The code that `expr` may no longer evaluate when `part`, its part number `at`, moves in this direction. */
function skippedBy(expr: Expr, part: Expr, at: number, direction: Direction): readonly Code[] {
  if (expr.kind === "logic")
    return direction === (expr.operator === "or" ? 1 : -1) ? allCodeIn(expr.operands.slice(at + 1)) : [];
  if (!("binders" in expr)) return [];
  const mayStop = expr.kind === "quantifier" && part === expr.body;
  if (!mayStop) return direction === -1 ? allCodeIn(partsOf(expr).filter((other) => other !== part)) : [];
  if (direction !== (expr.quantifier === "exists" ? 1 : -1)) return [];
  // The first iteration has evaluated those operands of a leading query or call that are the same in all.
  const isBound = (code: Code) => code.kind === "local" && expr.binders.some(({ local }) => local === code.local);
  const [first = part] = conjunctsOf(part);
  const operands = first.kind === "sent" || first.kind === "apply" ? partsOf(first) : [];
  const evaluated = allCodeIn(operands.filter((operand) => !allCodeIn(operand).some(isBound)));
  return allCodeIn(part).filter((code) => !evaluated.includes(code));
}

/** Whether the operation is undefined for some operands. */
const isPartial = (code: Code, sizes?: Sizes): boolean =>
  (code.kind === "checked" && !fits(code.operand, code.type, sizes)) ||
  ["valueOf", "caseField", "choose", "slice"].includes(code.kind) ||
  (code.kind === "index" &&
    !(code.collection.type.kind === "map" && fits(code.index, code.collection.type.key, sizes))) ||
  (code.kind === "builtin" && ["head", "last", "tail", "indexOf"].includes(code.name)) ||
  (code.kind === "builtin" && ["min", "max"].includes(code.name) && code.arguments.length === 1) ||
  (code.kind === "arithmetic" && ["div", "mod"].includes(code.operator) && !isFixed(code.right));

/** An integer local is taken to fit, because the type of a parameter, or of `i in n+1..N`, overstates its range. */
const fits = ({ kind, type }: Expr, wanted: Type, sizes?: Sizes): boolean =>
  (sizes === "all sizes" && wanted.kind === "int" ? type === wanted : includes(wanted, type)) ||
  (kind === "local" && type.kind === "int");

/** An equality is monotone if `other` is the least or the greatest value of `part`. */
function directionOfEquality({ type }: Expr, other: Expr): Direction {
  if (other.kind === "set" && other.items.length === 0) return -1;
  const isEveryone = other.kind === "domain" && other.of.kind === "process" && includes(other.type, type);
  return isEveryone ? 1 : 0;
}

/** The value of a literal that is the same for all parameters of a proof, or NaN. */
const constantOf = (expr: Expr): number =>
  expr.kind === "literal" && typeof expr.size !== "object" ? Number(expr.value) : Number.NaN;

/** Recognizes a quantifier over a range that is always empty, and a conjunction with an `a ≤ b` that is always false. */
function isDecidedByRanges(expr: Expr): boolean {
  const exceeds = ({ type: one }: Expr, { type: other }: Expr): boolean =>
    one.kind === "int" && other.kind === "int" && one.low > other.high;
  if (expr.kind === "quantifier")
    return expr.binders.some(({ domain }) => domain.kind === "range" && exceeds(domain.low, domain.high));
  return conjunctsOf(expr).some(
    (part) => part.kind === "compare" && part.operator === "<=" && exceeds(part.left, part.right),
  );
}

// Correct processes

const subjectsOf = (expr: Expr | undefined): readonly Subject[] =>
  expr?.kind === "self" ? ["self"] : expr?.kind === "local" ? [expr.local] : [];

const isCorrect = (expr: Expr | undefined, { correct }: Known): boolean =>
  subjectsOf(expr).some((subject) => correct.includes(subject));

const isByzantineSet = (expr: Expr): boolean => expr.kind === "read" && expr.variable.role === "byzantine";

/** The processes that are correct whenever part number `at` of `expr` affects its value. */
function correctIn(expr: Expr, at: number): readonly Subject[] {
  if ("binders" in expr) return expr.binders.filter(rangesOverCorrect).map(({ local }) => local);
  if (expr.kind !== "logic" || expr.operator === "iff") return [];
  return expr.operands.flatMap((other, position) =>
    position === at ? [] : correctIf(other, expr.operator === "implies" ? position === 0 : expr.operator === "and"),
  );
}

/** The processes that are correct if `condition` has this value. */
export function correctIf(condition: Expr, value: boolean): readonly Subject[] {
  if (condition.kind === "not") return correctIf(condition.operand, !value);
  if (condition.kind === "logic" && condition.operator === (value ? "and" : "or"))
    return condition.operands.flatMap((operand) => correctIf(operand, value));
  const isTest = condition.kind === "setOperation" && condition.operator === "in" && isByzantineSet(condition.right);
  return isTest && !value ? subjectsOf(condition.left) : [];
}

const rangesOverCorrect = ({ domain }: Binder): boolean =>
  domain.kind === "setOf" &&
  domain.where !== undefined &&
  correctIf(domain.where, true).some((subject) => subjectsOf(domain.value).includes(subject));
