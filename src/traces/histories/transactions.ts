/** Transactions as Elle, Knossos and Maelstrom write them: lists of micro-operations such as `[:r :x nil]` and `[:append 1 5]`. */
import { type Datum, isList, sameDatum, wordOf } from "./datum.ts";
import type { InvalidOperation, Operation } from "./operation.ts";

export type MicroOperation = readonly [mode: Datum, key: Datum, value: Datum];

const modes = new Map<Datum | undefined, string>(
  Object.entries({ r: "r", read: "r", w: "w", write: "w", append: "append" }).flatMap(([word, mode]) => [
    [word, mode],
    [`:${word}`, mode],
  ]),
);

/** `r`, `w` or `append`. */
export const modeOf = ([mode]: readonly Datum[]): string | undefined =>
  modes.get(mode) ?? modes.get(wordOf(mode).toLowerCase());

export const isTransaction = (value: Datum | undefined): value is readonly MicroOperation[] =>
  isList(value) && value.length > 0 && value.every((item) => isList(item) && item.length === 3 && modeOf(item));

/**
 * Completes each read that is invoked without a placeholder, from `[:r :x]` to `[:r :x nil]`, also in the pair
 * `[key transaction]`. Any other value is returned as it is.
 */
export function withReadPlaceholders(invoked: Datum): Datum {
  if (!isList(invoked)) return invoked;
  if (invoked.length === 2 && !isList(invoked[0])) return [invoked[0]!, withReadPlaceholders(invoked[1]!)];
  const whole = invoked.map((one) => (isList(one) && one.length === 2 && modeOf(one) === "r" ? [...one, null] : one));
  return isTransaction(whole) ? whole : invoked;
}

const shortened = (micro: MicroOperation): MicroOperation =>
  /^(?:read|write)$/.test(wordOf(micro[0])) ? [`:${modeOf(micro)}`, micro[1], micro[2]] : micro;

/** Gives Jepsen's transactions the name `txn` and the modes `r` and `w`. Some workloads call them `read` and `write`. */
export function normalizeTransactions(operations: readonly Operation[], checkpoint?: () => void): readonly Operation[] {
  const areAll = operations.every(({ call }) => isTransaction(call.value));
  const isRenamed = areAll && operations.some(({ call }) => call.name === "read");
  return operations.map((operation) => {
    checkpoint?.();
    const { call, result, isJepsen } = operation;
    if (!isJepsen || !isTransaction(call.value) || !(isRenamed || call.name === "txn")) return operation;
    return {
      ...operation,
      call: { ...call, name: "txn", value: call.value.map(shortened) },
      result: isTransaction(result) ? result.map(shortened) : result,
    };
  });
}

/** The completion of a transaction repeats its invocation, with the values of its reads filled in. */
export function repeatsInvocation(invoked: readonly MicroOperation[], result: Datum | undefined): boolean {
  const matches = (micro: MicroOperation, other: MicroOperation) =>
    modeOf(micro) === modeOf(other) &&
    sameDatum(micro[1], other[1]) &&
    (modeOf(micro) === "r" || sameDatum(micro[2], other[2]));
  return (
    isTransaction(result) &&
    result.length === invoked.length &&
    invoked.every((micro, at) => matches(micro, result[at]!))
  );
}

export function validateTransaction(operation: Operation): InvalidOperation | undefined {
  const { call, result, outcome, isJepsen } = operation;
  const invoked = call.value;
  if (!isJepsen || call.name !== "txn" || outcome !== "ok" || !isTransaction(invoked)) return undefined;
  if (repeatsInvocation(invoked, result)) return undefined;
  const hint = "a completion repeats the invocation, with the values of the reads filled in";
  return {
    operation,
    problem: "this transaction completes with different micro-operations than it was invoked with",
    hint,
  };
}
