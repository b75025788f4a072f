/**
 * Explains why a counterexample violates a temporal property. It descends through the formula to the state predicates at fault,
 * and says when they hold: in one state, on every pass of the loop, or from some step on.
 */

import { allCodeIn, type Expr, type TemporalProperty } from "../../language/ir/index.ts";
import type { Machine } from "../interpreter/index.ts";
import { endsInStuttering } from "./behaviours/behaviour.ts";
import { LassoValues, type Term } from "./behaviours/lasso-values.ts";
import type { Trace } from "./behaviours/trace.ts";
import { evidenceOf, explainValue, type Reason } from "./explain.ts";
import { type Origins, originsOf } from "./origins.ts";
import { isStateless } from "./reads.ts";
import { substitutedText } from "./text/expressions.ts";

/** Facts about a behaviour, and when they hold: `after step 3`, `from step 3 on, forever`. */
export interface TimedReason extends Reason {
  readonly when: string;
  readonly origins?: Origins;
  /** Whether the facts hold in every behaviour, as `¬(False)` does. */
  readonly isConstant?: boolean;
}

const maxReasons = 4;

/** The first few facts that make `property` false on `trace`. Empty if the trace alone does not show which part is at fault. */
export function whyViolated(property: TemporalProperty, trace: Trace, machine: Machine): readonly TimedReason[] {
  if (!property.written) return [];
  const root = { expression: property.written(), scope: { bindings: new Map(), names: [] } };
  // An invariant that uses `canReach` is violated in the trace's last state, so evaluate it there.
  const at = property.kind === "invariant" ? trace.steps.length : 0;
  const found = new TemporalDescent(trace, machine).blame(root, false, at, false);
  // `p ⇝ ¬p` would state the same facts for one position and then for all that follow.
  const isRepeated = (one: TimedReason, index: number): boolean =>
    found.slice(index + 1).some((later) => later.from === found[index]?.from && `${later.facts}` === `${one.facts}`);
  return found.filter((one, index) => !isRepeated(one, index)).slice(0, maxReasons);
}

interface Found extends TimedReason {
  /** The first position that the facts are about. */
  readonly from: number;
}

class TemporalDescent {
  readonly #trace: Trace;
  readonly #machine: Machine;
  readonly #lasso: LassoValues;

  constructor(trace: Trace, machine: Machine) {
    this.#trace = trace;
    this.#machine = machine;
    this.#lasso = new LassoValues(trace, machine);
  }

  /**
   * Returns facts that show that `term` has the value `truth` at position `at`. If `recurs` is set, the facts must hold
   * on every pass of the loop.
   */
  blame(term: Term, truth: boolean, at: number, recurs: boolean): readonly Found[] {
    const { expression, scope, negated } = term;
    if (negated) return this.blame({ expression, scope }, !truth, at, recurs);
    if (!this.#lasso.isTemporal(expression))
      return this.#timed(
        this.#reason(term, truth, at),
        this.#whenText(at, recurs),
        at,
        this.#originFields(term, truth, at),
      );
    if (expression.kind === "temporal")
      return this.#blameOperation(this.#lasso.expanded(expression), term, truth, at, recurs);
    if (expression.kind === "taken") {
      const when =
        at < this.#trace.steps.length ? `in step ${at + 1}${recurs ? onEveryPass : ""}` : this.#whenText(at, recurs);
      return this.#timed(this.#quoted(term, truth), when, at);
    }
    const junction = this.#lasso.junction(term, at);
    if (!junction) return [];
    const { isConjunction, operands, condition } = junction;
    const needed =
      isConjunction === truth ? operands : this.#witness(operands, (operand) => this.#lasso.value(operand, at), truth);
    return [
      ...(condition ? this.blame(condition, true, at, recurs) : []),
      ...needed.slice(0, maxReasons).flatMap((operand) => this.blame(operand, truth, at, recurs)),
    ];
  }

  /**
   * Returns the first candidate with the value `truth`, or else the only one whose value is unknown. The caller knows
   * that some candidate has that value.
   */
  #witness<T>(candidates: readonly T[], evaluate: (candidate: T) => boolean | undefined, truth: boolean): readonly T[] {
    const open: T[] = [];
    for (const candidate of candidates) {
      const value = evaluate(candidate);
      if (value === truth) return [candidate];
      if (value === undefined) open.push(candidate);
    }
    return open.length === 1 ? open : [];
  }

  #blameOperation(
    { operator, operands }: Extract<Expr, { kind: "temporal" }>,
    whole: Term,
    truth: boolean,
    at: number,
    recurs: boolean,
  ): readonly Found[] {
    const [left, right] = operands.map((expression): Term => ({ expression, scope: whole.scope }));
    if (operator === "canReach" || !left)
      return this.#timed(this.#quoted(whole, truth), this.#whenText(at, recurs), at);
    if (operator === "initially") return this.blame(left, truth, at, recurs);
    const sometime = (term: Term, value: boolean): readonly Found[] =>
      this.#witness(this.#lasso.from(at), (later) => this.#lasso.value(term, later), value).flatMap((later) =>
        this.blame(term, value, later, recurs || later < at),
      );
    if (!right) return (operator === "always") === truth ? this.#forever(left, truth, at) : sometime(left, truth);
    if (truth) return sometime(right, true);
    const end = this.#lasso.from(at).find((later) => this.#lasso.value(left, later) !== true);
    if (end === undefined) return this.#forever(right, false, at);
    if (this.#lasso.value(left, end) === undefined) return [];
    const isPending = this.#lasso.value(right, end) === false;
    return [left, ...(isPending ? [right] : [])].flatMap((term) => this.blame(term, false, end, recurs || end < at));
  }

  /** Explains that `term` has the value `truth` at every position from `at` on. */
  #forever(term: Term, truth: boolean, at: number): readonly Found[] {
    // A finite prefix says nothing about what follows it.
    if (this.#trace.loop === undefined) return [];
    const { loop, length } = this.#lasso;
    const isState = !this.#lasso.isTemporal(term.expression);
    if (!isState && !this.#lasso.hasStep(term.expression)) return this.blame(term, truth, Math.max(at, loop), true);
    const since = at === 0 ? "from the start on" : isState ? `from step ${at} on` : `after step ${at}`;
    const reasons = isState ? this.#lasso.from(at).map((later) => this.#reason(term, truth, later)) : [];
    const [first] = reasons;
    const isConstant = (part: "facts" | "values"): boolean =>
      reasons.every((one) => `${one?.[part]}` === `${first?.[part]}`);
    if (first && isConstant("facts")) {
      const fields = this.#originFields(term, truth, this.#trace.steps.length);
      const varying = !isConstant("values") && { values: [], origins: { ...fields.origins, writes: [] } };
      return this.#timed(first, `${since}, forever`, at, { ...fields, ...varying });
    }
    const example = isState
      ? this.blame(term, truth, endsInStuttering(this.#trace) ? length - 1 : Math.max(at, loop), true)
      : [];
    return [...this.#timed(this.#quoted(term, true), `${since}, ${truth ? "always" : "never"}`, at), ...example];
  }

  #reason({ expression, scope }: Term, truth: boolean, at: number): Reason | undefined {
    const reason = explainValue(this.#machine, expression, truth, this.#lasso.state(at), undefined, scope);
    return reason && { ...reason, bindings: [...scope.names, ...reason.bindings] };
  }

  #originFields(term: Term, truth: boolean, at: number): { origins: Origins; isConstant: boolean } {
    const evidence = evidenceOf(this.#machine, term, truth, this.#lasso.state(at));
    // A bound name may stand for a value of the state.
    const isConstant = evidence.every(
      ({ expression }) => isStateless(expression) && allCodeIn(expression).every(({ kind }) => kind !== "local"),
    );
    return { origins: originsOf(evidence, this.#trace, at, false, this.#machine), isConstant };
  }

  /** Uses the formula's source text as the only fact. */
  #quoted({ expression, scope }: Term, truth: boolean): Reason {
    const text = substitutedText(expression, scope, this.#machine);
    return { facts: [truth ? text : `¬${text}`], bindings: scope.names, span: expression.span, values: [] };
  }

  #whenText(at: number, recurs: boolean): string {
    const isLast = this.#trace.loop !== undefined && endsInStuttering(this.#trace) && at === this.#trace.steps.length;
    if (isLast && recurs) return "in the last state, forever";
    return `${at === 0 ? "at the start" : `after step ${at}`}${recurs ? onEveryPass : ""}`;
  }

  #timed(reason: Reason | undefined, when: string, from: number, more?: Partial<TimedReason>): readonly Found[] {
    return reason ? [{ ...reason, ...more, when, from }] : [];
  }
}

const onEveryPass = " and on every pass of the loop";
