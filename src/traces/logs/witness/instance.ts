/** Says which instance of a model a run is checked against, and lowers that instance for a replay. */
import type { Phase, Span } from "../../../base/source/index.ts";
import {
  type Action,
  type End,
  type Expr,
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
  /** The parameters that may grow. If undefined, they are guessed. */
  readonly grow: readonly string[] | undefined;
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

export interface Sizes {
  readonly raised: readonly RaisedBound[];
  /** Empty if the user has said what may grow. */
  readonly resized: readonly ResizedLimit[];
  /** Whether the networks with `overflow drop` keep their capacity, because the run has lost a message there. */
  readonly hasDrops?: boolean;
}

export const limitKey = ({ declaration, end }: Pick<ResizedLimit, "declaration" | "end">): string =>
  `${end} ${placeKey(declaration)}`;

export function resizingOf(resized: readonly ResizedLimit[]): Resizing {
  const limits = new Map(resized.map((one) => [limitKey(one), one.to]));
  return limits.size === 0 ? {} : { limitOf: (declaration, end) => limits.get(limitKey({ declaration, end })) };
}

/** Lowers the model afresh, without its search limits. Undefined if it is invalid, or if `grow` forbids these sizes. */
export function instanceOf(
  source: ModelSource,
  { raised, resized, hasDrops }: Sizes,
  more?: Resizing,
): Model | undefined {
  const { grow } = source;
  if (grow && (resized.length > 0 || raised.some(({ name }) => !grow.includes(name)))) return undefined;
  const { value } = source.lower(raised, { ...resizingOf(resized), ...more });
  return value && withoutBounds(value, hasDrops);
}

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

const faults = new Set<Action["kind"]>([
  "crash",
  "restart",
  "pause",
  "loss",
  "duplication",
  "disconnect",
  "partition",
  "drift",
]);

/**
 * Whether a condition limits a fault's total or concurrent count. These are the only comparisons among a fault's
 * conditions.
 */
const isBudget = ({ kind }: Action, condition: Expr): boolean =>
  faults.has(kind) && condition.kind === "compare" && condition.operator === "<";
