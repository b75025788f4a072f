/** Knossos takes a read of `nil` to mean that the value is not known. `--ignore-nil-reads` does the same. */
import type { Operation } from "./operation.ts";
import { asPending } from "./pairing.ts";
import { isTransaction, modeOf } from "./transactions.ts";

export const isNilRead = ({ call, outcome, result }: Operation): boolean =>
  outcome === "ok" && result === null && (call.name === "read" || call.name === "get");

export function withoutNilReads(operation: Operation): Operation {
  const { call, result } = operation;
  if (isNilRead(operation)) return asPending(operation);
  if (!isTransaction(call.value) || !isTransaction(result) || result.length !== call.value.length) return operation;
  const isKept = (_: unknown, at: number) => modeOf(result[at]!) !== "r" || result[at]![2] !== null;
  return { ...operation, call: { ...call, value: call.value.filter(isKept) }, result: result.filter(isKept) };
}
