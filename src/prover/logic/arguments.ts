/**
 * Names the computed arguments of a call, so that the call can be a trigger. The result is equivalent to the formula.
 *
 * In `∀ n, a, b: inFlight(M(n, epoch(n), a, b)) → P`, no trigger has a or b, and Z3 would try all pairs of known values.
 * It becomes `∀ n, e, a, b: inFlight(M(n, e, a, b)) ∧ e = epoch(n) → P`.
 */
import { cached } from "../../base/support/index.ts";
import { all, and, apply, between, bind, Int, not, rebuild, same, type Term, variable } from "./terms.ts";
import { callsIn, candidatesIn, isMerged, isTriggerArgument } from "./triggers.ts";

export function withNamedArguments(root: Term): Term {
  const done = new Map<number, Term>();
  let count = 0;
  const newVariable = ({ sort }: Term) => variable(sort, `a${count++}`);

  const convertUniversal = (quantifier: Term): Term => {
    const [variables, conjuncts]: [Term[], Term[]] = [[], []];
    mapConjuncts(quantifier, variables, (conjunct) => {
      conjuncts.push(conjunct);
      return conjunct;
    });
    const covered = conjuncts.flatMap(candidatesIn).flatMap(({ free }) => free);
    const missed = new Set(variables.filter((one) => !covered.includes(one)));
    // For one variable, the known values are few enough, and they find instances that a trigger would not.
    if (missed.size < 2) missed.clear();
    return mapConjuncts(quantifier, [], (conjunct) => {
      const calls = callsIn(conjunct).filter(({ operands }) => operands.filter((one) => missed.delete(one)).length > 0);
      return named(visit(conjunct, false), calls, newVariable);
    });
  };
  const convert = (term: Term, isPositive: boolean): Term => {
    const [first, second] = term.operands as readonly [Term, Term];
    if (term.operator === "not") return not(visit(first, !isPositive));
    if (term.operator === "and") return all(term.operands.map((part) => visit(part, isPositive)));
    if (term.operator !== "exists") return term;
    return isPositive ? bind(first, visit(second, true)) : convertUniversal(term);
  };
  const visit = (term: Term, isPositive: boolean): Term =>
    cached(done, 2 * term.id + Number(isPositive), () => convert(term, isPositive));
  return visit(root, true);
}

/** Converts the conjuncts of the existentials that are printed as one quantifier, and adds their variables to the list. */
function mapConjuncts(term: Term, variables: Term[], convert: (conjunct: Term) => Term): Term {
  if (term.operator === "and") return all(term.operands.map((part) => mapConjuncts(part, variables, convert)));
  if (term.operator !== "exists" || !isMerged(term, variables)) return convert(term);
  const [bound, body] = term.operands as readonly [Term, Term];
  variables.push(bound);
  return bind(bound, mapConjuncts(body, variables, convert));
}

/** `∃ v: v = t ∧ formula`, with a new v in place of each computed argument t of the calls. */
function named(formula: Term, calls: readonly Term[], newVariable: (argument: Term) => Term): Term {
  if (calls.length === 0) return formula;
  const names = new Map<Term, Term>();
  const nameOf = (argument: Term) =>
    isTriggerArgument(argument) ? argument : cached(names, argument, () => newVariable(argument));
  const done = new Map(calls.map((one) => [one, apply(one.symbol!, one.operands.map(nameOf))]));
  const replace = (term: Term): Term =>
    term.operator === "exists" || term.free.length === 0
      ? term
      : cached(done, term, () => rebuild(term, term.operands.map(replace)));
  // Z3 would solve an equation, and so undo this. It matches a nested call by itself, but not arithmetic.
  const isNamed = (name: Term, argument: Term) =>
    name.sort === Int ? between(argument, name, argument) : same(name, argument);
  return [...names].reduce(
    (body, [argument, name]) => bind(name, and(isNamed(name, argument), body)),
    replace(formula),
  );
}
