/**
 * Assigns the coverage marks used to detect vacuity. A mark is something that must happen at least once in an
 * exhaustive search: each action is taken, a forged message is received, each `pick` has several choices, each
 * antecedent is true, and each invariant needs a conclusion. The search keeps one byte per mark, which is 0 until it is
 * covered; this file assigns the byte indices. Further marks record which networks have refused a send or a duplicate.
 */
import { type Span, spanKey } from "../../../base/source/index.ts";
import { readsState } from "../model/mentions.ts";
import type { Action, Binder, Expr, Model, Network, Property, Stmt } from "../model/model.ts";
import { duplicatesWaitForRoom, hasExtraRoom } from "../model/network-room.ts";
import { blocksOf, boundBy, partsOf } from "../model/parts.ts";
import { type Antecedent, antecedentsOf } from "./antecedents.ts";
import { type ConclusionTest, conclusionTestOf } from "./conclusions.ts";

export type PickStmt = Extract<Stmt, { kind: "pick" }>;

/**
 * A mark whose formulas are evaluated along with a property. A step invariant may say that nothing changes in a state
 * that has no steps. So the stuttering step of an expanded state counts too, if the invariant's formula is true of it
 * and no bound has cut a step there.
 */
export interface ConditionMark {
  readonly mark: number;
  /** The index in the model's properties. */
  readonly property: number;
  /** The mark is covered when any of these formulas is true. */
  readonly formulas: readonly Expr[];
}

/** The mark for a property's implications at one source location. */
interface ImplicationMark extends ConditionMark {
  /** The span of the implication's left side. */
  readonly span: Span;
  /** For each formula, the conditions with which parameters can disable it. */
  readonly switches: readonly (readonly Expr[])[];
  readonly conclusion: Antecedent["conclusion"];
}

export interface CoverageMarks {
  /** The total number of marks. */
  readonly count: number;
  /** Covered when the action is taken. A step that a bound cuts is not; see also `mustStayInside`. */
  readonly actions: ReadonlyMap<Action, number>;
  /** Covered when a forged message is received. */
  readonly forged: number;
  /** Covered when the `pick` is reached with at least one choice (`reached`) and with more than one (`several`). */
  readonly picks: ReadonlyMap<PickStmt, { readonly reached: number; readonly several: number }>;
  readonly implications: readonly ImplicationMark[];
  /** Covered when an invariant needs one of its conclusions. These marks follow all of the above. */
  readonly conclusions: readonly (ConditionMark & ConclusionTest)[];
  /** The marks of `implications` and `conclusions`. */
  readonly conditions: readonly ConditionMark[];
  /**
   * By network id: covered when a full network blocks a step or drops a message of one, or when a duplicate is refused
   * because the network is beyond its declared capacity. These have the highest numbers.
   */
  readonly fullNetworks: ReadonlyMap<number, number>;
}

/**
 * Whether a property is an invariant or step invariant that a search of this model is meant to test. A lemma serves a
 * proof for all sizes, and an axiom serves many models.
 */
export const isOwnInvariant = ({ kind, isLemma, theory }: Property): boolean =>
  (kind === "invariant" || kind === "step invariant") && !isLemma && theory === undefined;

/**
 * Whether a step of the action covers its mark only if the next state satisfies the constraints. Faults are exempt,
 * because a constraint is a way to switch one off.
 */
export const mustStayInside = ({ constraints }: Model, { kind }: Action): boolean =>
  constraints.length > 0 && (kind === "action" || kind === "step" || kind === "handler");

const known = new WeakMap<Model, CoverageMarks>();

export function coverageMarksOf(model: Model): CoverageMarks {
  let marks = known.get(model);
  if (!marks) {
    marks = assignMarks(model);
    known.set(model, marks);
  }
  return marks;
}

/** The marks of a search that started before full networks had any. */
export const withoutNetworkMarks = (marks: CoverageMarks): CoverageMarks => ({
  ...marks,
  count: marks.count - marks.fullNetworks.size,
  fullNetworks: new Map(),
});

/** The marks of a search that started before conclusions had any. `marks` must have none for networks. */
export const withoutConclusionMarks = (marks: CoverageMarks): CoverageMarks => ({
  ...marks,
  count: marks.count - marks.conclusions.length,
  conclusions: [],
  conditions: marks.implications,
});

function assignMarks(model: Model): CoverageMarks {
  let count = 0;
  const take = (): number => count++;
  const actions = new Map(model.actions.map((action) => [action, take()]));
  const forged = take();
  const picks = new Map(picksOf(model).map((pick) => [pick, { reached: take(), several: take() }]));
  const implications: ImplicationMark[] = [];
  for (const [property, { kind, formula }] of model.properties.entries()) {
    if (kind !== "invariant" && kind !== "step invariant") continue;
    const byLocation = new Map<string, Antecedent[]>();
    for (const item of antecedentsOf(formula)) {
      const name = spanKey(item.span);
      byLocation.set(name, [...(byLocation.get(name) ?? []), item]);
    }
    for (const items of byLocation.values()) {
      const [first] = items;
      if (!first) continue;
      const formulas = items.map((item) => item.formula);
      const { span, conclusion } = first;
      const switches = items.map((item) => item.switches);
      implications.push({ span, formulas, switches, conclusion, property, mark: take() });
    }
  }
  const conclusions = model.properties.flatMap((one, property) => {
    const test = isOwnInvariant(one) && conclusionTestOf(one.formula);
    return test ? { ...test, formulas: [test.formula], property, mark: take() } : [];
  });
  const conditions = [...implications, ...conclusions];
  const limitsSends = ({ capacity, overflow, handshake }: Network): boolean =>
    capacity !== undefined && !handshake && ["drop", "block"].includes(overflow);
  const limiting = model.networks.filter(
    (one) => limitsSends(one) || (hasExtraRoom(one) && duplicatesWaitForRoom(model)),
  );
  const fullNetworks = new Map(limiting.map(({ id }) => [id, take()]));
  return { count, actions, forged, picks, implications, conclusions, conditions, fullNetworks };
}

/** All `pick` statements whose choices may depend on the state. */
function picksOf({ actions }: Model): readonly PickStmt[] {
  const found = new Set<PickStmt>();
  const visited = new Set<readonly Stmt[]>();
  const visit = (block: readonly Stmt[]): void => {
    // A procedure's body may be reached from many call sites.
    if (visited.has(block)) return;
    visited.add(block);
    for (const statement of block) {
      if (statement.kind === "pick" && dependsOnState(statement)) found.add(statement);
      blocksOf(statement).forEach(visit);
    }
  };
  for (const { body, rounds = [] } of actions) {
    visit(body);
    for (const round of rounds) visit(round.body);
  }
  return [...found];
}

function dependsOnState({ binders, where }: PickStmt): boolean {
  const own = new Set(binders.map(({ local }) => local.id));
  const parts = [...binders.map(({ domain }: Binder) => domain), ...(where ? [where] : [])];
  return parts.some((part) => readsState(part) || usesOuterLocal(part, own));
}

/** Whether `expr` uses a local that is not in `own`, whose value may come from the state. */
function usesOuterLocal(expr: Expr, own: ReadonlySet<number>): boolean {
  if (expr.kind === "local") return !own.has(expr.local.id);
  const bound = new Set([...own, ...boundBy(expr).map(({ id }) => id)]);
  return partsOf(expr).some((part) => usesOuterLocal(part, bound));
}
