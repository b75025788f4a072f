/** Divides a model's properties into those that are evaluated along a log, and the others. */

import {
  type Expr,
  type Formula,
  isFixed,
  type Model,
  type Property,
  propertyUsesHistory,
  type TemporalProperty,
} from "../../../language/ir/index.ts";

export interface UnevaluatedProperty {
  readonly property: Pick<Property | TemporalProperty, "kind" | "name" | "span">;
  /**
   * `ignored`: the mapping excludes it. `history`: it needs a history's monitor, which scales only to a few clients and
   * values. `refinement`: a log would exceed the bounds of its abstract model. `irrefutable`: no finite log violates it.
   * `unsupported`: a log could violate it. `ghost field`: it depends on a ghost field of a message.
   */
  readonly cause: "ignored" | "history" | "ghost field" | "refinement" | "irrefutable" | "unsupported";
}

interface LogProperties {
  readonly evaluated: readonly Property[];
  readonly unevaluated: readonly UnevaluatedProperty[];
}

/** A property such as `always P and eventually Q` is in both lists, with `P` as an invariant of the same name. */
export function logProperties(model: Model, ignored: readonly string[]): LogProperties {
  const evaluated: Property[] = [];
  const unevaluated: UnevaluatedProperty[] = [];
  const isExcluded = (property: Property | TemporalProperty): boolean => {
    const needsMonitor = model.histories.some((history) => propertyUsesHistory(property, history, model));
    const lacking = needsMonitor ? "history" : property.needsGhostField && "ghost field";
    const cause = ignored.includes(property.name) ? "ignored" : lacking;
    if (cause) unevaluated.push({ property, cause });
    return cause !== undefined;
  };
  for (const property of model.properties) {
    if (isExcluded(property)) continue;
    if (property.kind === "reachable") unevaluated.push({ property, cause: "irrefutable" });
    else if (property.kind === "refinement") unevaluated.push({ property, cause: "refinement" });
    else evaluated.push(property);
  }
  for (const property of model.behaviours.properties) {
    if (isExcluded(property)) continue;
    const { invariant, rest } = splitTemporalProperty(property, model);
    if (invariant) evaluated.push(invariant);
    if (rest) unevaluated.push({ property, cause: rest });
  }
  return { evaluated, unevaluated };
}

/** Returns what a temporal property requires of every state, as an invariant, and the kind of any other part. */
export function splitTemporalProperty(
  { name, kind, cites, span, formula }: TemporalProperty,
  model: Model,
): { readonly invariant?: Property; readonly rest?: "irrefutable" | "unsupported" } {
  if (kind === "possible" || kind === "refinement") return { rest: "irrefutable" };
  const { invariants, rest } = new InvariantFinder(model.behaviours.atoms, span).split(formula, false);
  const invariant: Property = { name, kind: "invariant", formula: joined("and", invariants, span), cites, span };
  if (rest.length === 0) return { invariant };
  return { ...(invariants.length > 0 && { invariant }), rest: rest.some(isRefutable) ? "unsupported" : "irrefutable" };
}

const bool = { kind: "bool" } as const;

const joined = (operator: "and" | "or", operands: readonly Expr[], span: Expr["span"]): Expr =>
  operands.length > 1
    ? { kind: "logic", operator, operands, type: bool, span }
    : (operands[0] ?? { kind: "literal", value: operator === "and", type: bool, span });

const not = (operand: Formula): Formula => ({ kind: "not", operand });

/** Moves an outermost negation inward by one operator, if that operator has a dual. */
function withInnerNegation(formula: Formula): Formula {
  if (formula.kind !== "not") return formula;
  const { operand } = formula;
  switch (operand.kind) {
    case "not":
      return withInnerNegation(operand.operand);
    case "and":
    case "or":
      return { kind: operand.kind === "and" ? "or" : "and", operands: operand.operands.map(not) };
    case "always":
    case "eventually":
      return { kind: operand.kind === "always" ? "eventually" : "always", operand: not(operand.operand) };
    default:
      return formula;
  }
}

/** Whether a finite run may violate the formula, however it continues. */
function isRefutable(given: Formula): boolean {
  const formula = withInnerNegation(given);
  switch (formula.kind) {
    case "eventually":
    case "canReach":
      return false;
    case "always":
      return isRefutable(formula.operand);
    case "and":
      return formula.operands.some(isRefutable);
    case "or":
      return formula.operands.every(isRefutable);
    default:
      return true;
  }
}

class InvariantFinder {
  readonly #atoms: readonly Expr[];
  readonly #span: Expr["span"];

  constructor(atoms: readonly Expr[], span: Expr["span"]) {
    this.#atoms = atoms;
    this.#span = span;
  }

  /** Returns the predicates that a formula requires of every state, and its other parts. */
  split(given: Formula, isUnderAlways: boolean): { invariants: readonly Expr[]; rest: readonly Formula[] } {
    const formula = withInnerNegation(given);
    const predicate = this.#predicateOf(formula);
    if (predicate && (isUnderAlways || isFixed(predicate))) return { invariants: [predicate], rest: [] };
    if (formula.kind === "always") return this.split(formula.operand, true);
    if (formula.kind === "and") {
      const parts = formula.operands.map((operand) => this.split(operand, isUnderAlways));
      return { invariants: parts.flatMap((part) => part.invariants), rest: parts.flatMap((part) => part.rest) };
    }
    // A condition on parameters, or the range of a `forall`, is an alternative that is the same in every state.
    const operands = formula.kind === "or" ? formula.operands : [];
    const fixed = operands.map((one) => this.#predicateOf(one)).map((one) => (one && isFixed(one) ? [one] : []));
    const [claim, another] = operands.filter((_, at) => fixed[at]!.length === 0);
    if (!claim || another) return { invariants: [], rest: [formula] };
    const { invariants, rest } = this.split(claim, isUnderAlways);
    return { invariants: invariants.map((one) => joined("or", [...fixed.flat(), one], this.#span)), rest };
  }

  /** Undefined unless the formula is about a single state. */
  #predicateOf(formula: Formula): Expr | undefined {
    const span = this.#span;
    switch (formula.kind) {
      case "constant":
        return { kind: "literal", value: formula.value, type: bool, span };
      case "state":
        return this.#atoms[formula.atom];
      case "not": {
        const operand = this.#predicateOf(formula.operand);
        return operand && { kind: "not", operand, type: bool, span };
      }
      case "and":
      case "or": {
        const operands = formula.operands.flatMap((operand) => this.#predicateOf(operand) ?? []);
        return operands.length === formula.operands.length ? joined(formula.kind, operands, span) : undefined;
      }
      default:
        return undefined;
    }
  }
}
