/**
 * Rewrites a formula so that the solver finds the instances of its quantifiers. Z3 instantiates a universal only when a
 * term matches one of its triggers, and a plain translation of a lemma often has none that fits. The result is
 * equivalent to the formula, given that `seen` is true of everything and given the axioms of the projections.
 */
import { withNamedArguments } from "./arguments.ts";
import {
  type Axiom,
  all,
  and,
  any,
  apply,
  axiom,
  Bool,
  bind,
  call,
  conjunctsOf,
  exists,
  type FunctionSymbol,
  Int,
  implies,
  literal,
  nodeCountOf,
  not,
  or,
  rebuild,
  substitute,
  type Term,
} from "./terms.ts";

/** Marks a term as a candidate for the variables that have no other trigger. */
export const seen = (term: Term): Term => call("seen", Bool, [term]);

/** How many clauses the splitting of one quantifier may produce. */
const maxClauses = 24;
/** A conjunct with more nodes is not copied into several clauses, or nested quantifiers would grow exponentially. */
const maxCopiedNodes = 200;

export const withClauses = (formula: Term): Term =>
  withNamedArguments(splitQuantifiers(withoutKnown(formula, new Set())));

const isDisjunction = ({ operator, operands }: Term): boolean => operator === "not" && operands[0]!.operator === "and";
const disjunctsOf = (disjunction: Term): readonly Term[] => disjunction.operands[0]!.operands.map(not);
const mentions = (term: Term, bound: Term): boolean => term.free.includes(bound);

/** Removes the comparisons that an enclosing conjunction already states. Most of them are range checks. */
function withoutKnown(root: Term, known: ReadonlySet<Term>): Term {
  const done = new Map<Term, Term>();
  const isComparison = (term: Term) => (term.operator === "not" ? term.operands[0]! : term).operator === "<=";
  const convert = (term: Term): Term => {
    if (isComparison(term)) return known.has(term) || known.has(not(term)) ? literal(known.has(term)) : term;
    if (term.operator === "exists") {
      const [bound, body] = term.operands as readonly [Term, Term];
      return bind(bound, withoutKnown(body, new Set([...known].filter((fact) => !mentions(fact, bound)))));
    }
    if (term.operator === "and") {
      const facts = term.operands.filter((part) => isComparison(part) && !known.has(part));
      const inner = facts.length > 0 && new Set([...known, ...facts]);
      return all(term.operands.map((part) => (inner && !isComparison(part) ? withoutKnown(part, inner) : visit(part))));
    }
    const isConnective = term.operator === "not" || (term.operator === "ite" && term.sort === Bool);
    return isConnective ? rebuild(term, term.operands.map(visit)) : term;
  };
  const visit = (term: Term): Term => done.get(term) ?? done.set(term, convert(term)).get(term)!;
  return visit(root);
}

function splitQuantifiers(root: Term): Term {
  const done = new Map<number, Term>();
  const convert = (term: Term, isPositive: boolean): Term => {
    const [first, second, third] = term.operands as readonly [Term, Term, Term];
    switch (term.operator) {
      case "not":
        return not(visit(first, !isPositive));
      case "and":
        return all(term.operands.map((part) => visit(part, isPositive)));
      case "ite":
        return visit(or(and(first, second), and(not(first), third)), isPositive);
      case "=":
        return first.sort === Bool ? visit(or(and(first, second), and(not(first), not(second))), isPositive) : term;
      case "exists":
        return splitExistential(first, visit(second, isPositive), isPositive);
      default:
        // Splitting is optional: an unchanged term keeps its meaning.
        return term;
    }
  };
  const visit = (term: Term, isPositive: boolean): Term => {
    const key = 2 * term.id + Number(isPositive);
    return done.get(key) ?? done.set(key, convert(term, isPositive)).get(key)!;
  };
  return visit(root, true);
}

/**
 * Distributes `∃ bound: body` over the disjunctions in `body`, and solves `bound = t`. Under a negation, this splits a
 * universal into clauses, each with its own triggers. A positive existential only gets a constant, which is marked.
 */
function splitExistential(bound: Term, body: Term, isPositive: boolean): Term {
  const isProjectable = (part: Term) =>
    part.symbol?.role === "message" &&
    bound.sort.role === "process" &&
    part.operands.includes(bound) &&
    part.operands.filter((operand) => mentions(operand, bound)).length === 1;
  const close = (part: Term): Term => {
    const [own, ...others] = conjunctsOf(part).filter((one) => mentions(one, bound));
    if (!own) return part;
    if (others.length === 0 && isProjectable(own)) {
      const rest = conjunctsOf(part).filter((one) => one !== own);
      return and(...rest, projection(own.symbol!, own.operands, own.operands.indexOf(bound)));
    }
    if (isPositive) return bind(bound, and(part, seen(bound)));
    // The other disjunctions move out, so that an enclosing quantifier can be split at them.
    const outer = conjunctsOf(part).filter((one) => isDisjunction(one) && !mentions(one, bound));
    return and(...outer, bind(bound, all(conjunctsOf(part).filter((one) => !outer.includes(one)))));
  };
  const hidesProjection = (part: Term) =>
    isDisjunction(part) && disjunctsOf(part).some((branch) => conjunctsOf(branch).some(isProjectable));
  if (isPositive && !conjunctsOf(body).some(hidesProjection)) return close(body);

  let budget = maxClauses;
  const split = (part: Term): Term => {
    const parts = conjunctsOf(part);
    for (const { operator, operands } of parts) {
      const other = operator === "=" && operands.includes(bound) && operands.find((side) => !mentions(side, bound));
      if (other) return substitute(part, bound, other);
    }
    const [shortest] = parts
      .filter((one) => mentions(one, bound) && isDisjunction(one))
      .sort((a, b) => disjunctsOf(a).length - disjunctsOf(b).length);
    if (shortest && shortest !== part) budget -= disjunctsOf(shortest).length;
    if (!shortest || (shortest !== part && budget < 0)) return close(part);
    const rest = parts.filter((one) => one !== shortest);
    if (rest.some((one) => nodeCountOf(one) > maxCopiedNodes)) return close(part);
    return any(disjunctsOf(shortest).map((branch) => split(and(...rest, branch))));
  };
  return split(body);
}

/**
 * "Some process sent this message", as a predicate of the other arguments. As a quantifier, each use would create a new
 * process, which triggers the lemmas again without end.
 */
function projection(whole: FunctionSymbol, operands: readonly Term[], position: number): Term {
  const axioms = (part: FunctionSymbol) => [
    axiom(whole.parameters, (...variables) => {
      const full = apply(whole, variables);
      return {
        triggers: [[full]],
        body: implies(full, apply(part, variables.toSpliced(position, 1))),
        isVerbatim: true,
      };
    }),
    axiom(part.parameters, (...variables) => {
      const projected = apply(part, variables);
      const full = exists(whole.parameters[position]!, (one) => apply(whole, variables.toSpliced(position, 0, one)));
      return { triggers: [[projected]], body: implies(projected, full), isVerbatim: true };
    }),
  ];
  const name = `${whole.name}.any${position}#${whole.id}`;
  return call(name, Bool, operands.toSpliced(position, 1), { role: "message", axioms });
}

/** The axiom that marks the values of a constant, or of a function whose values are not integers. */
export function seenValuesOf(symbol: FunctionSymbol): Axiom | undefined {
  if (symbol.sort === Bool || symbol.role === "parameter" || (symbol.sort === Int && symbol.parameters.length > 0))
    return undefined;
  return axiom(symbol.parameters, (...variables) => {
    const value = apply(symbol, variables);
    return { triggers: [[value]], body: seen(value) };
  });
}
