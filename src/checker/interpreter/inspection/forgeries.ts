/**
 * Finds the forged messages that a result depends on. `sent` is true of all that a Byzantine process could send, so the
 * result is computed again with fewer and fewer of them.
 */
import { allCodeIn, type Expr } from "../../../language/ir/index.ts";
import { patternOf } from "../expressions/pattern.ts";
import { type Evaluator, evaluate, holds, type Scope } from "../expressions/scope.ts";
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
    const excused = excusedQuery(expr);
    if (!excused) return true;
    const result = attempt(() => {
      const pattern = patternOf(excused.query, scope);
      return (
        pattern.from !== evaluate(excused.sender, scope) ||
        excused.others.some((one) => holds(one, scope)) ||
        answer(pattern, pattern.from, scope)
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

/** Recognizes `byzantine(p) or sent(… from p)` and `correct(p) implies sent(… from p)`, which assume a forgery. */
function excusedQuery(expr: Expr): { query: Query; sender: Expr; others: readonly Expr[] } | undefined {
  if (expr.kind !== "logic") return undefined;
  const [first, ...rest] = expr.operands;
  const disjuncts =
    expr.operator === "implies" && first?.kind === "not"
      ? [first.operand, ...rest]
      : expr.operator === "or"
        ? expr.operands
        : [];
  const asking = disjuncts.find(queryOf);
  for (const test of asking ? disjuncts : []) {
    if (test.kind !== "setOperation" || test.operator !== "in") continue;
    if (test.right.kind !== "read" || test.right.variable.role !== "byzantine") continue;
    const others = disjuncts.filter((one) => one !== test && one !== asking);
    return { query: queryOf(asking!)!, sender: test.left, others };
  }
  return undefined;
}
