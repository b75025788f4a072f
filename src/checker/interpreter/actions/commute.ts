/**
 * Whether an order counts that members do not have: a loop over unordered members has to do the same in every order, and
 * the processes of a round must not see each other's changes. Where the text does not prove it (`ir/row-order.ts`), it is
 * checked where it happens, by running all orders and comparing everything that can be observed afterwards. What differs is
 * a model error.
 */

import type { Span } from "../../../base/source/index.ts";
import type { OrderProof } from "../../../language/ir/index.ts";
import { Scope } from "../expressions/scope.ts";
import { everyWay } from "../states/choices.ts";
import { fail, ModelFailure } from "../states/failure.ts";
import { Branch, type Flow, keyOf } from "../states/state.ts";

interface Repetition<Row> {
  readonly rows: readonly Row[];
  /** Whether all orders are run, or only the opposite one. */
  readonly proof: Exclude<OrderProof, "text">;
  readonly run: (rows: readonly Row[], branch: Branch, scope: Scope) => Flow;
  /** "the loop over Server". */
  readonly what: string;
  readonly span: Span;
}

/**
 * Ends the branch with a model error if another order has other effects. What fails in all orders is left to the run itself;
 * what fails in some depends on names, also on those of a state that stands for others.
 */
export function checkCommutes<Row>(repetition: Repetition<Row>, scope: Scope, branch: Branch): void {
  const inOrder = (rows: readonly Row[]) => effects(repetition, rows, scope, branch);
  const { rows, proof, what, span } = repetition;
  const expected = inOrder(rows);
  for (const order of proof === "all" ? otherOrders(rows) : [rows.toReversed()]) {
    const found = inOrder(order);
    if (sameItems(expected, found)) continue;
    const does =
      expected.has(failed) === found.has(failed) ? "does something else in another order" : "fails in some orders only";
    fail("order", `${what} ${does}, and its members have none`, span);
  }
}

/** All but the given one. */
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

/** Every way in which the rows can end, as a text: the state, and how the list ended. */
function effects<Row>(
  repetition: Repetition<Row>,
  rows: readonly Row[],
  scope: Scope,
  from: Branch,
): ReadonlySet<string> {
  const found = new Set<string>();
  // None of this is what the model does.
  const unobserved = { ...scope.evaluator, observer: undefined };
  everyWay((choices) => {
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
      found.add(`${flow}\n${keyOf(scope.universe, branch)}`);
    } catch (problem) {
      if (!(problem instanceof ModelFailure)) throw problem;
      found.add(failed);
    }
  });
  return found;
}

const sameItems = (left: ReadonlySet<string>, right: ReadonlySet<string>): boolean =>
  left.size === right.size && [...left].every((item) => right.has(item));
