/** Says which instance of a model a run is checked against. */
import type { Phase, Span } from "../../../base/source/index.ts";
import {
  type Action,
  type End,
  type Expr,
  faultActionKinds,
  type Model,
  type Network,
  placeKey,
  type Resizing,
} from "../../../language/ir/index.ts";
import type { Setting, Unit } from "../../../language/syntax/index.ts";

/** A model with the user's settings, which can be lowered again at other sizes. */
export interface ModelSource {
  readonly unit: Unit;
  /** What replaces the defaults of the unit. */
  readonly settings?: readonly Setting[] | undefined;
  /** The model before anything has grown. */
  readonly written: Model;
  /** The parameters that may grow. If undefined, none does, and a run that exceeds a size is undecided. */
  readonly grow: readonly string[] | undefined;
  /** Whether the user has no file in which to write `grow`, and has to pass `--grow`. */
  readonly usesFlags?: boolean | undefined;
  lower(raised: readonly RaisedBound[], resizing?: Resizing): Phase<Model>;
}

export interface RaisedBound {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** A larger limit for one type, as if that number were written in its declaration. */
export interface ResizedLimit {
  readonly declaration: Span;
  readonly end: End;
  readonly from: number;
  readonly to: number;
}

export const limitKey = ({ declaration, end }: Pick<ResizedLimit, "declaration" | "end">): string =>
  `${end} ${placeKey(declaration)}`;

export const dropsWhenFull = ({ capacity, overflow }: Network): boolean =>
  capacity !== undefined && overflow === "drop";

/** Removes the search limits: `bound` clauses, constraints, the capacities of networks and the budgets of faults. */
export function withoutBounds(model: Model, hasDrops = false): Model {
  return {
    ...model,
    networks: model.networks.map((network) =>
      hasDrops && dropsWhenFull(network)
        ? { ...network, maxDuplicates: Infinity }
        : { ...network, capacity: undefined },
    ),
    actions: model.actions.map((action) => ({
      ...action,
      bound: undefined,
      conditions: action.conditions.filter(({ condition }) => !isBudget(action, condition)),
    })),
    constraints: [],
    allowsDeepRecursion: true,
    allowsLargeMaps: true,
  };
}

/**
 * Whether a condition limits a fault's total or concurrent count. These are the only comparisons among a fault's
 * conditions.
 */
const isBudget = ({ kind }: Action, condition: Expr): boolean =>
  (kind === "restart" || faultActionKinds.has(kind)) && condition.kind === "compare" && condition.operator === "<";
