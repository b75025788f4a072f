/** Compiles reads of the state so that each depends on the smallest part that decides it: `s.log[i].term`, `i ≤ len(s.log)`. */

import type { ComparisonOperator, Expr } from "../../../language/ir/index.ts";
import { sizeOfCollection } from "../expressions/builtins.ts";
import { fieldOf } from "../expressions/paths.ts";
import type { CaseValue } from "../values/values.ts";
import { Cell, has, isAbove, isBelow, itemAt, type Projection } from "./cells.ts";
import type { Code, Context } from "./context.ts";
import { inputsOf } from "./inputs.ts";
import type { TrackedState } from "./tracked-state.ts";

const field: Projection = (record, name) => fieldOf(record, name as string);
const optionValue: Projection = (option) => (option as CaseValue).arguments.get(0);
const length: Projection = (collection) => sizeOfCollection(collection);

/** The test of the left operand against the right one, and the outcome for which the comparison holds. */
const orderTests: Partial<Record<ComparisonOperator, readonly [Projection, boolean]>> = {
  "<": [isBelow, true],
  ">=": [isBelow, false],
  ">": [isAbove, true],
  "<=": [isAbove, false],
};

/** Returns undefined unless the expression is a part of a variable, or a test of such a part. */
export function compileStateRead(context: Context, expr: Expr): Code | undefined {
  if (expr.kind === "compare") return compileOrderTest(context, expr);
  if (expr.kind === "setOperation") return compileMembership(context, expr);
  const locate = compilePath(context, expr);
  if (!locate) return undefined;
  const { graph, meter } = context;
  return (scope) => {
    meter.charge(1);
    const cell = locate(scope);
    graph.read(cell);
    return cell.value!;
  };
}

/**
 * Compiles code that finds the cell of a part. A part that is not stored is left to the interpreter, which fails or, for
 * a map with too many keys to list, knows its value.
 */
function compilePath(context: Context, expr: Expr): Code<Cell> | undefined {
  const { graph, universe, exactKey } = context;
  const partOf = (whole: Expr, project: Projection, argumentOf: () => Code): Code<Cell> | undefined => {
    const locate = compilePath(context, whole);
    if (!locate) return undefined;
    const argument = argumentOf();
    const interpreted = context.interpret(expr);
    return (scope) => {
      const parent = locate(scope);
      const value = argument(scope);
      const cell = parent.part(graph, project, value, exactKey(value));
      // The new cell never changes. The interpreter reads the whole collection, which records the dependency.
      return cell.value === undefined ? new Cell(interpreted(scope)) : cell;
    };
  };
  switch (expr.kind) {
    case "read": {
      const { variable } = expr;
      const owner = expr.owner && (context.compile(expr.owner) as Code<string>);
      return (scope) => (scope.view as TrackedState).cells[universe.slot(variable, owner?.(scope))]!;
    }
    case "index":
      return partOf(expr.collection, itemAt, () => context.compile(expr.index));
    case "field":
      return partOf(expr.record, field, () => () => expr.name);
    case "valueOf":
      return partOf(expr.option, optionValue, () => () => 0);
    case "builtin": {
      const [collection] = expr.arguments;
      if (expr.name !== "len" || !collection || collection.type.kind === "bag") return undefined;
      return partOf(collection, length, () => () => 0);
    }
    case "old": {
      const locate = compilePath(context, expr.operand);
      return locate && ((scope) => locate(scope.past()));
    }
    case "apply": {
      // A define may be another name for a part of the state. Under `satisfies … for`, it has an unused parameter.
      const { body } = expr.define;
      const isAlias = expr.arguments.every(({ kind }) => kind === "local") && inputsOf(body).locals.length === 0;
      const locate = isAlias ? compilePath(context, body) : undefined;
      if (!locate || !expr.self) return locate;
      const self = context.compile(expr.self) as Code<string>;
      return (scope) => locate(scope.as(self(scope)));
    }
    default:
      // It is no path, so it is evaluated as usual and depends on the whole of each operand.
      return undefined;
  }
}

/**
 * Tracks the outcome of an ordering test instead of the value. Incrementing a counter then invalidates `i ≤ counter`
 * for only one `i`.
 */
function compileOrderTest(context: Context, { operator, left, right }: Extract<Expr, { kind: "compare" }>) {
  const test = orderTests[operator];
  if (!test || left.type.kind !== "int" || inputsOf(left).readsState === inputsOf(right).readsState) return undefined;
  const [project, outcome] = test;
  return inputsOf(left).readsState
    ? compileTest(context, left, right, project, outcome, "path first")
    : compileTest(context, right, left, project === isBelow ? isAbove : isBelow, outcome, "argument first");
}

function compileMembership(context: Context, { operator, left, right }: Extract<Expr, { kind: "setOperation" }>) {
  if ((operator !== "in" && operator !== "notin") || right.type.kind !== "set") return undefined;
  return compileTest(context, right, left, has, operator === "in", "argument first");
}

/** `order` is the order of the operands in the source, which determines the error if both fail. */
function compileTest(
  context: Context,
  path: Expr,
  other: Expr,
  project: Projection,
  outcome: boolean,
  order: "path first" | "argument first",
): Code | undefined {
  const locate = compilePath(context, path);
  if (!locate) return undefined;
  const { graph, meter, exactKey } = context;
  const argument = context.compile(other);
  return (scope) => {
    meter.charge(1);
    const early = order === "path first" ? locate(scope) : undefined;
    const value = argument(scope);
    const whole = early ?? locate(scope);
    // The number of tests is not bounded by the size of the state.
    const cell = graph.isFull ? undefined : whole.part(graph, project, value, exactKey(value));
    graph.read(cell ?? whole);
    return (cell ? cell.value : project(whole.value!, value)) === outcome;
  };
}
