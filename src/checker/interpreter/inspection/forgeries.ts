/**
 * Finds the forged messages that a result depends on. `sent` is true of all that a Byzantine process could send, so the
 * result is computed again with fewer and fewer of them.
 */
import { cached } from "../../../base/support/index.ts";
import { allCodeIn, type Expr, type Stmt } from "../../../language/ir/index.ts";
import { patternOf } from "../expressions/pattern.ts";
import { type Evaluator, evaluate, holds, Scope } from "../expressions/scope.ts";
import { attempt } from "../states/failure.ts";
import { forgersOf, type Pattern, sentLike } from "../states/network.ts";
import type { Envelope } from "../states/steps.ts";
import { equal, type Value } from "../values/values.ts";

/** A forged message. Its receiver and fields are undefined where any value would do. */
export interface Forged extends Pattern {
  readonly from: string;
}

type Query = Extract<Expr, { kind: "sent" }>;

/**
 * Without a forgery, an expression may go on to search a huge domain. A trial is given up, and the message kept, once it
 * takes this much more work than the original evaluation.
 */
const trialWork = { base: 200_000, factor: 10 };

class TrialTooLong extends Error {}

type Outcome = (evaluator: Evaluator) => string | undefined;

/** Returns a set of forgeries that suffices for the result of `outcome`, and of which none can be left out. */
export function neededForgeries(plain: Evaluator, outcome: Outcome): readonly Forged[] {
  const asked = new Map<string, Forged>();
  const record = (candidates: readonly Forged[]): boolean => {
    for (const one of candidates) {
      const fields = one.fields.map((field) => (field === undefined ? "" : plain.universe.order.text(field)));
      asked.set(`${one.message.id} ${one.from} ${one.to} ${fields}`, one);
    }
    return true;
  };
  return minimized<Forged>(plain, asked, (evaluator, allowed) =>
    outcome(restricted(evaluator, allowed ? isAmong(allowed) : record)),
  );
}

/** Returns such a set of the steps whose messages `outcome` needs besides `forgeries`. */
export function neededSends(
  plain: Evaluator,
  outcome: Outcome,
  forgeries: readonly Forged[],
  sentIn: (envelope: Envelope) => number | undefined,
): readonly number[] {
  const asked = new Set<number>();
  return minimized<number>(plain, asked, (evaluator, allowed) => {
    const isKept = (envelope: Envelope): boolean => {
      const step = sentIn(envelope);
      if (step === undefined) return true;
      asked.add(step);
      return allowed?.includes(step) ?? true;
    };
    return outcome(restricted(evaluator, isAmong(forgeries), isKept));
  });
}

/** Runs `trial` without a restriction, which fills `asked`, and then drops from that all that its result does not need. */
function minimized<T>(
  plain: Evaluator,
  asked: { values(): Iterable<T> },
  trial: (evaluator: Evaluator, allowed?: readonly T[]) => string | undefined,
): readonly T[] {
  let [work, maxWork] = [0, Infinity];
  const working = (amount: number): void => {
    work += amount;
    if (work > maxWork) throw new TrialTooLong();
  };
  const metered: Evaluator = {
    ...plain,
    observer: { evaluated: () => working(1), executed: () => working(1), working },
  };
  const expected = trial(metered);
  if (expected === undefined) return [];
  maxWork = trialWork.base + trialWork.factor * work;
  const suffices = (allowed: readonly T[]): boolean => {
    work = 0;
    try {
      return trial(metered, allowed) === expected;
    } catch (problem) {
      if (problem instanceof TrialTooLong) return false;
      throw problem;
    }
  };
  let needed = [...asked.values()];
  for (let size = needed.length; size > 0; size >>= 1)
    for (let end = needed.length; end > 0; end -= size) {
      const fewer = needed.filter((_, at) => at < end - size || at >= end);
      if (suffices(fewer)) needed = fewer;
    }
  return needed;
}

const fits = (given: Value | undefined, wanted: Value | undefined): boolean =>
  wanted === undefined || (given !== undefined && equal(given, wanted));

const answers = (given: Forged, wanted: Forged): boolean =>
  given.message === wanted.message &&
  given.from === wanted.from &&
  fits(given.to, wanted.to) &&
  wanted.fields.every((field, at) => fits(given.fields[at], field));

const isAmong =
  (allowed: readonly Forged[]) =>
  (candidates: readonly Forged[]): boolean =>
    candidates.some((one) => allowed.some((given) => answers(given, one)));

/**
 * Returns an evaluator that asks `isSent` whenever a query is true only if one of the candidates is forged. Its queries
 * see only the real messages that `isKept` accepts.
 */
function restricted(
  plain: Evaluator,
  isSent: (candidates: readonly Forged[]) => boolean,
  isKept: (envelope: Envelope) => boolean = () => true,
): Evaluator {
  function answer(pattern: Pattern, from: Value | undefined, { universe, view }: Scope): boolean {
    const forgers = forgersOf(universe, view, pattern.message).filter((one) => fits(one, from));
    const real = sentLike(view, pattern);
    if (real.some(({ envelope }) => isKept(envelope))) return true;
    return forgers.length === 0 ? real.length === 0 : isSent(forgers.map((one) => ({ ...pattern, from: one })));
  }

  /** The processes that `excuse` finds to be Byzantine, if it holds. */
  function excusedBy(excuse: Expr, scope: Scope): readonly Value[] {
    const found: Value[] = [];
    const watching = computingWith(scope, (part, inner) => {
      const value = plain.compute(part, inner);
      if (value === true && part.kind === "setOperation" && part.operator === "in" && isByzantineSet(part.right))
        found.push(evaluate(part.left, inner));
      return value;
    });
    return holds(excuse, watching) ? found : [];
  }

  function compute(expr: Expr, scope: Scope): Value {
    const value = plain.compute(expr, scope);
    if (value !== true) return value;
    const query = queryOf(expr);
    if (query) {
      const pattern = patternOf(query, scope);
      // A search of the record binds the sender first, and stops at its witness.
      const search = expr.kind === "logic" ? expr.operands[1] : undefined;
      const witness = search?.kind === "quantifier" ? scope.locals.get(search.binders[0]!.local.id) : undefined;
      return answer(pattern, pattern.from ?? witness, scope);
    }
    if (expr.kind !== "logic") return true;
    const { excuses, others } = cached(alternatives, expr, () => alternativesOf(expr));
    if (excuses.length === 0) return true;
    const result = attempt(() => {
      const excused = excuses.flatMap((one) => excusedBy(one, scope));
      const othersHold = (isSentBy: (pattern: Pattern, inner: Scope) => boolean): boolean => {
        const assuming = computingWith(scope, (part, inner) => {
          const asked = queryOf(part);
          const pattern = asked && patternOf(asked, inner);
          return pattern?.from && excused.includes(pattern.from)
            ? isSentBy(pattern, inner)
            : plain.compute(part, inner);
        });
        return others.some((one) => holds(one, assuming));
      };
      // Being Byzantine stands for the forgeries that would satisfy another alternative, if there are any.
      return (
        excused.length === 0 ||
        !othersHold(() => true) ||
        othersHold((pattern, inner) => answer(pattern, pattern.from, inner))
      );
    });
    // The model does not evaluate these operands, so they may have no value.
    return "failure" in result || result.value;
  }

  return { ...plain, compute };
}

/** Recognizes `sent(…)`, also in the form that reads a record of forgeries (see `byzantine/records.ts`). */
function queryOf(expr: Expr): Query | undefined {
  if (expr.kind === "sent") return expr.inFlight || expr.copies || expr.before ? undefined : expr;
  if (expr.kind !== "logic" || expr.operator !== "or") return undefined;
  const [real, recorded] = expr.operands;
  if (real?.kind !== "sent" || recorded?.span !== real.span) return undefined;
  return allCodeIn(recorded).some((code) => code.kind === "read" && code.variable.role === "forged") ? real : undefined;
}

/** The new scope has no memo table, whose values would come from another `compute`. */
const computingWith = (
  { evaluator, view, before, self, locals, inboxes }: Scope,
  compute: Evaluator["compute"],
): Scope => new Scope({ ...evaluator, compute }, view, { before, self, locals, inboxes });

const isByzantineSet = (code: Expr | Stmt): boolean => code.kind === "read" && code.variable.role === "byzantine";

/** The disjuncts of a formula like `byzantine(p) or voted(p)`. The excuses ask who is Byzantine, but not what was sent. */
interface Alternatives {
  readonly excuses: readonly Expr[];
  readonly others: readonly Expr[];
}

const alternatives = new WeakMap<Expr, Alternatives>();

function alternativesOf({ operator, operands, type, span }: Extract<Expr, { kind: "logic" }>): Alternatives {
  const asks = (one: Expr): boolean => allCodeIn(one).some(({ kind }) => kind === "sent");
  if ((operator !== "or" && operator !== "implies") || !operands.some(asks)) return { excuses: [], others: [] };
  const all = operands.map(
    (operand, at): Expr => (operator === "implies" && at === 0 ? { kind: "not", operand, type, span } : operand),
  );
  const excuses = all.filter((one) => !asks(one) && allCodeIn(one).some(isByzantineSet));
  return { excuses, others: all.filter((one) => !excuses.includes(one)) };
}
