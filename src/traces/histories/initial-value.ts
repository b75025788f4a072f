/**
 * Infers an object's initial value for a hint. If the first read of every key returns the same value that was never
 * written, the history is probably correct and the assumed initial value is wrong.
 */

import { HistoryCheck } from "./check.ts";
import { canonical, type Datum, sameDatum } from "./datum.ts";
import type { Operation } from "./operation.ts";
import type { Conventions, Specification } from "./sequential-object.ts";

export interface InferredInitialValue {
  readonly value: Datum;
  /** Whether the history is linearizable with this initial value, or undefined if the check was inconclusive. */
  readonly explains: boolean | undefined;
}

const reads = new Set(["read", "get"]);
/** The maximum number of configurations to spend on a hint. */
const maxConfigurations = 200_000;

export function inferInitialValue(
  operations: readonly Operation[],
  specification: Specification,
  conventions?: Conventions,
): InferredInitialValue | undefined {
  const keys = new Map<string, Operation[]>();
  for (const operation of operations) {
    const key = canonical(operation.call.key ?? null);
    const known = keys.get(key);
    if (known) known.push(operation);
    else keys.set(key, [operation]);
  }
  const unknown = [...keys.values()].flatMap((own) => {
    const answered = own.filter(({ call, outcome }) => reads.has(call.name) && outcome === "ok");
    const first = answered.reduce<Operation | undefined>(
      (one, other) => (one && one.end < other.end ? one : other),
      undefined,
    );
    return first && !own.some((other) => mayExplain(other, first)) ? [first] : [];
  });
  const value = unknown[0]?.result;
  if (value === undefined || value === null) return undefined;
  if (!unknown.every(({ result = null }) => sameDatum(result, value))) return undefined;
  const [usual, object] = [
    specification.objectFor(operations, undefined, conventions),
    specification.objectFor(operations, value, conventions),
  ];
  if (typeof usual === "string" || typeof object === "string" || sameDatum(usual.initial, object.initial))
    return undefined;
  const check = new HistoryCheck(operations, { object, maxConfigurations });
  check.advance(Number.POSITIVE_INFINITY);
  const { verdict } = check;
  return { value, explains: verdict === "unknown" ? undefined : verdict === "linearizable" };
}

/**
 * Whether this operation on the same key could have produced the value read: it wrote that value or modified the
 * previous one.
 */
function mayExplain({ call, begin }: Operation, read: Operation): boolean {
  if (begin > read.end || reads.has(call.name)) return false;
  return ["append", "add", "increment"].includes(call.name) || sameDatum(call.value ?? null, read.result ?? null);
}
