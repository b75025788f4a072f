/**
 * Explains why a history is not linearizable: the longest linearizable prefix, one linearization of it, and why each
 * operation that is open at the end of the prefix cannot be linearized next.
 *
 * The prefix ends just before the completion of an operation that no order of the earlier operations can accommodate.
 * Operations invoked within the prefix may be linearized in it, with the results that they return later.
 */
import type { Datum } from "./datum.ts";
import type { Operation } from "./operation.ts";
import type { OperationTable } from "./operation-table.ts";
import type { Linearization } from "./search.ts";
import type { Effect, SequentialObject } from "./sequential-object.ts";
import type { States } from "./state-table.ts";

/** An open operation that is not in the linearization. */
interface OpenOperation {
  readonly operation: Operation;
  readonly text: string;
  /**
   * Why it cannot come next, for each linearization of the prefix. Empty if it could come next but a later operation
   * would fail.
   */
  readonly reasons: readonly string[];
}

interface LinearizedOperation {
  readonly operation: Operation;
  readonly text: string;
  /** A sentence that describes the object's state after the operation. */
  readonly state: string;
}

export interface Anomaly {
  /** The operation at whose completion no linearization remains. */
  readonly operation: Operation;
  readonly text: string;
  /**
   * False if the search could not determine whether a longer prefix is linearizable. The whole history is not, in
   * either case.
   */
  readonly exact: boolean;
  /** A longest linearization of the prefix. */
  readonly order: readonly LinearizedOperation[];
  /** A sample of the states that the object can have after the prefix. */
  readonly states: readonly string[];
  /** The operations that are open at the end of the prefix, starting with the failing one. */
  readonly unplaced: readonly OpenOperation[];
  /**
   * For a read of an earlier state: the indices in `order` of the operations that wrote and overwrote its result. `write`
   * is absent for the initial value.
   */
  readonly stale?: { readonly write?: number; readonly overwrite: number };
}

export function anomalyOf(
  progress: Linearization,
  table: OperationTable,
  states: States,
  object: SequentialObject,
  exact: boolean,
): Anomaly {
  const { operations, effect, byEnd, endOf, begin, ended } = table;
  const effectOf = (number: number) => table.effects[effect[number] ?? 0];
  const operation = (number: number) => operations[number] as Operation;
  const text = (number: number) => effectOf(number)?.text ?? "";
  // Blame the next completed operation, not a pending one that only has an inferred deadline.
  const rest = [...byEnd.subarray(progress.reached)];
  const failing = rest.find((number) => operation(number).outcome === "ok") ?? 0;
  const limit = endOf[table.rank[failing] ?? 0] ?? 0;
  const { deadEnds } = progress;
  let state: Datum = object.initial;
  const read = effectOf(failing)?.isReadOnly ? effectOf(failing) : undefined;
  const readFits = [read?.apply(state) !== undefined];
  const order = (deadEnds[0]?.order ?? []).map((number): LinearizedOperation => {
    const after = effectOf(number)?.apply(state);
    // `null` is a state: a free lock, or a key without a value.
    if (after !== undefined) state = after;
    readFits.push(read?.apply(state) !== undefined);
    return { operation: operation(number), text: text(number), state: object.describe(state) };
  });
  const first = new Set(deadEnds[0]?.order);
  const open = [...effect.keys()].filter((number) => {
    const overBefore = number < ended && (table.rank[number] ?? 0) < progress.reached;
    if (table.predecessors[number]?.some((before) => !first.has(before))) return false;
    return number !== failing && !first.has(number) && !overBefore && (begin[number] ?? 0) < limit;
  });
  const unplaced = [failing, ...open].map((number): OpenOperation => {
    const reasons = deadEnds.flatMap((end) => {
      const there = states.state(end.state);
      const fits = end.order.includes(number) || effectOf(number)?.apply(there) !== undefined;
      return fits ? [] : [effectOf(number)?.refusal(there) || object.describe(there)];
    });
    return { operation: operation(number), text: text(number), reasons: [...new Set(reasons)] };
  });
  return {
    operation: operation(failing),
    text: text(failing),
    exact,
    order,
    states: deadEnds.map((end) => object.describe(states.state(end.state))),
    unplaced,
    ...staleField(read, (deadEnds[0]?.order ?? []).map(effectOf), readFits),
  };
}

/**
 * `readFits[n]` says whether the failing read is valid after the first n effects of `order`. A state that is built up,
 * like that of a queue or a counter, is not the value of any one operation.
 */
function staleField(
  read: Effect | undefined,
  order: readonly (Effect | undefined)[],
  readFits: readonly boolean[],
): Pick<Anomaly, "stale"> {
  const overwrites = (effect: Effect | undefined): boolean => effect?.registerStep === "write";
  const overwrite = readFits.lastIndexOf(true);
  if (read?.registerStep !== "read" || !overwrites(order[overwrite])) return {};
  const write = order.findLastIndex((effect, at) => at < overwrite && !effect?.isReadOnly);
  if (write < 0) return { stale: { overwrite } };
  return overwrites(order[write]) ? { stale: { write, overwrite } } : {};
}

/** Says which write a stale read returned. `describe` names an operation. */
export function staleReadText(
  { stale, order }: Pick<Anomaly, "stale" | "order">,
  describe: (operation: LinearizedOperation) => string,
): string | undefined {
  if (!stale) return undefined;
  const source = stale.write === undefined ? "the initial value" : `the value of ${describe(order[stale.write]!)}`;
  return `it returned ${source}, which ${describe(order[stale.overwrite]!)} replaced`;
}
