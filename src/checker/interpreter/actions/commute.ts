/**
 * Checks that a step does not depend on the order of unordered members. A loop over them must have the same effect in
 * every order, and the processes of a round must not see each other's changes. If static analysis (`loop-order.ts` in
 * the IR) cannot prove this, it is checked at run time by running the other orders and comparing the results. Any
 * difference is a model error.
 */

import type { Span } from "../../../base/source/index.ts";
import type { Local, OrderProof } from "../../../language/ir/index.ts";
import { Scope } from "../expressions/scope.ts";
import { forEachBranch } from "../states/choices.ts";
import { fail, ModelFailure } from "../states/failure.ts";
import { Branch, type Flow, keyOf } from "../states/state.ts";

interface Repetition<Row> {
  readonly rows: readonly Row[];
  /** Whether to run all orders, or only the reverse order. */
  readonly proof: Exclude<OrderProof, "text">;
  readonly run: (rows: readonly Row[], branch: Branch, scope: Scope) => Flow;
  /** The `var`s whose final values are part of the effect. */
  readonly locals?: readonly Local[];
  /** A description for error messages, such as "the loop over Server". */
  readonly what: string;
  readonly span: Span;
}

/**
 * Throws a model error if another order has different effects. A failure in every order is left for the real run to
 * report. A failure in only some orders is an order error, because it depends on member names, which symmetry reduction
 * may change.
 */
export function checkCommutes<Row>(repetition: Repetition<Row>, scope: Scope, branch: Branch): void {
  const inOrder = (rows: readonly Row[]) => effects(repetition, rows, scope, branch);
  const { rows, proof, what, span } = repetition;
  const expected = inOrder(rows);
  for (const order of proof === "all" ? otherOrders(rows) : [rows.toReversed()]) {
    const found = inOrder(order);
    if (sameItems(expected, found)) continue;
    const cause = expected.has(failed) === found.has(failed) ? undefined : "some-orders";
    const does = cause ? "fails only in some orders" : "has a different effect in another order";
    fail("order", `${what} ${does}, but its members are unordered`, span, [], cause);
  }
}

/** Yields all permutations of `rows` except the given order. */
function* otherOrders<Row>(rows: readonly Row[]): Generator<readonly Row[]> {
  const arrange = function* (before: readonly Row[], left: readonly Row[]): Generator<readonly Row[]> {
    if (left.length === 0) yield before;
    for (const [at, row] of left.entries()) yield* arrange([...before, row], left.toSpliced(at, 1));
  };
  const orders = arrange([], rows);
  orders.next();
  yield* orders;
}

const failed = "failed";

/** Returns every outcome of running the rows in this order, as a string of the control flow and the state's key. */
function effects<Row>(
  repetition: Repetition<Row>,
  rows: readonly Row[],
  scope: Scope,
  from: Branch,
): ReadonlySet<string> {
  const found = new Set<string>();
  // These are trial runs, so the observer sees only their cost, and the channels on which their outcome depends.
  const { observer } = scope.evaluator;
  const { sending, working } = observer ?? {};
  const tried = (): void => working?.(1);
  const unobserved = {
    ...scope.evaluator,
    observer: observer && { evaluated: tried, executed: tried, working, sending },
  };
  forEachBranch((choices) => {
    const branch = new Branch(from, choices);
    const inner = new Scope(unobserved, branch, {
      before: scope.before,
      self: scope.self,
      locals: new Map(scope.locals),
      inboxes: scope.inboxes,
    });
    try {
      const flow = repetition.run(rows, branch, inner);
      if (flow === "blocked") return;
      if (flow === "cut") {
        found.add(flow);
        return;
      }
      const live = flow === "next" ? (repetition.locals ?? []) : [];
      const values = live.map(({ id }) => scope.universe.order.text(inner.locals.get(id)!));
      found.add(`${flow} ${values}\n${keyOf(scope.universe, branch)}`);
    } catch (problem) {
      if (!(problem instanceof ModelFailure)) throw problem;
      found.add(failed);
    }
  });
  return found;
}

const sameItems = (left: ReadonlySet<string>, right: ReadonlySet<string>): boolean =>
  left.size === right.size && [...left].every((item) => right.has(item));
