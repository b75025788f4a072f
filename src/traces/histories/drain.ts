/**
 * Jepsen's `drain` dequeues until the queue is empty and returns the items. It is not atomic, so it is checked as a chain of
 * dequeues between its invocation and its completion, the last of which finds the queue empty.
 */
import { canonical, type Datum, isList, isSet, wordOf } from "./datum.ts";
import type { InvalidOperation, Operation } from "./operation.ts";
import { isAnswer } from "./result-words.ts";

export function validateDrain(operation: Operation): InvalidOperation | undefined {
  const { call, outcome, result, taggedResult } = operation;
  if (call.name !== "drain" || outcome !== "ok") return undefined;
  if (taggedResult && !isAnswer(wordOf(taggedResult.kind), "drain"))
    return {
      operation,
      problem: "the result of this `drain` does not report success",
      hint: "log it as `fail` or `info`",
    };
  if (isList(result) && !result.includes(null) && !(isSet(result) && result.length > 1)) return undefined;
  const hint = "log the items as a vector, in the order in which they were dequeued";
  return { operation, problem: "the result of this `drain` is not a sequence of items", hint };
}

/** Expands each `drain` into dequeues. A pending drain may have taken any item that no completed operation returned. */
export function expandDrains(operations: readonly Operation[], initial: Datum | undefined): readonly Operation[] {
  const unclaimed = new Map<string, number>();
  const keyOf = ({ call }: Operation) => canonical(call.key ?? null);
  for (const operation of operations) {
    const { call, outcome, result = null } = operation;
    const taken =
      call.name === "drain" && isList(result) ? result.length : call.name === "dequeue" && result !== null ? 1 : 0;
    const before =
      unclaimed.get(keyOf(operation)) ?? (isList(initial) ? initial.length : initial === undefined ? 0 : 1);
    unclaimed.set(keyOf(operation), before + (call.name === "enqueue" && outcome !== "fail" ? 1 : 0) - taken);
  }
  return operations.flatMap((operation): Operation[] => {
    if (operation.call.name !== "drain") return [operation];
    const dequeue = { ...operation, call: { ...operation.call, name: "dequeue" }, taggedResult: undefined };
    if (operation.outcome === "fail") return [dequeue];
    if (operation.outcome === "pending")
      return Array.from({ length: Math.max(1, unclaimed.get(keyOf(operation)) ?? 0) }, () => ({ ...dequeue }));
    const items = isList(operation.result) ? operation.result : [];
    return [...items, null].map((result) => ({ ...dequeue, result, chain: operation.chain ?? operation.begin }));
  });
}
