/**
 * Coverage marks against vacuity: what has to be seen at least once while all states are visited, or part of the model says
 * nothing: each action taken, a forged message received, each `pick` with several ways on, what each implication is about.
 * Whoever visits the states has a byte for each mark, 0 until it is seen; here is which byte is whose.
 */
import type { Span } from "../../../base/source/index.ts";
import { readsState } from "../model/mentions.ts";
import type { Action, Binder, Expr, Model, Stmt } from "../model/model.ts";
import { blocksOf, partsOf } from "../model/parts.ts";
import { antecedentsOf, type ImpliedBy } from "./antecedents.ts";

export type Pick = Extract<Stmt, { kind: "pick" }>;

/** A property's implications at one place of the source. */
export interface ImplicationMark {
  readonly mark: number;
  /** In the model's list of properties. */
  readonly property: number;
  /** Of what stands left of the implication. */
  readonly span: Span;
  /** It was seen when one of them was true. */
  readonly formulas: readonly Expr[];
  /** Of each of them: conditions over parameters that it stands behind. */
  readonly fixed: readonly (readonly Expr[])[];
}

export interface CoverageMarks {
  /** How many there are. */
  readonly count: number;
  /** Taken, or cut by a bound. */
  readonly actions: ReadonlyMap<Action, number>;
  /** A forged message was received. */
  readonly forged: number;
  /** Reached with a way on, and with several. */
  readonly picks: ReadonlyMap<Pick, { readonly reached: number; readonly several: number }>;
  readonly implications: readonly ImplicationMark[];
}

const known = new WeakMap<Model, CoverageMarks>();

export function coverageMarksOf(model: Model): CoverageMarks {
  let marks = known.get(model);
  if (!marks) {
    marks = survey(model);
    known.set(model, marks);
  }
  return marks;
}

function survey(model: Model): CoverageMarks {
  let count = 0;
  const take = (): number => count++;
  const actions = new Map(model.actions.map((action) => [action, take()]));
  const forged = take();
  const picks = new Map(picksOf(model).map((pick) => [pick, { reached: take(), several: take() }]));
  const implications: ImplicationMark[] = [];
  for (const [property, { kind, formula }] of model.properties.entries()) {
    if (kind !== "invariant" && kind !== "step invariant") continue;
    const places = new Map<string, ImpliedBy[]>();
    for (const item of antecedentsOf(formula)) {
      const { path } = item.span.source;
      const name = `${path} ${item.span.start} ${item.span.end}`;
      places.set(name, [...(places.get(name) ?? []), item]);
    }
    for (const items of places.values()) {
      const [first] = items;
      if (!first) continue;
      const formulas = items.map((item) => item.formula);
      implications.push({ span: first.span, formulas, fixed: items.map(({ fixed }) => fixed), property, mark: take() });
    }
  }
  return { count, actions, forged, picks, implications };
}

/** Every `pick` whose ways on depend on the state. */
function picksOf({ actions }: Model): readonly Pick[] {
  const found = new Set<Pick>();
  const visited = new Set<readonly Stmt[]>();
  const visit = (block: readonly Stmt[]): void => {
    // Procedures are called from many places.
    if (visited.has(block)) return;
    visited.add(block);
    for (const statement of block) {
      if (statement.kind === "pick" && depends(statement)) found.add(statement);
      blocksOf(statement).forEach(visit);
    }
  };
  for (const { body, rounds = [] } of actions) {
    visit(body);
    for (const round of rounds) visit(round.body);
  }
  return [...found];
}

function depends({ binders, where }: Pick): boolean {
  const own = new Set(binders.map(({ local }) => local.id));
  const parts = [...binders.map(({ domain }: Binder) => domain), ...(where ? [where] : [])];
  return parts.some((part) => readsState(part) || mentionsOthers(part, own));
}

/** Whether it mentions a name from outside: what that stands for may come from the state. */
function mentionsOthers(expr: Expr, own: ReadonlySet<number>): boolean {
  if (expr.kind === "local") return !own.has(expr.local.id);
  const bound = "binders" in expr ? new Set([...own, ...expr.binders.map(({ local }) => local.id)]) : own;
  return partsOf(expr).some((part) => mentionsOthers(part, bound));
}
