/** Jepsen's independent keys: `jepsen.independent` replaces the value of every operation with a pair `[key value]`. */
import { type Datum, isList, sameDatum } from "./datum.ts";
import type { InvalidOperation, Operation } from "./operation.ts";
import { isTransaction } from "./transactions.ts";

const observers = new Set(["read", "get"]);
const withoutArgument = new Set([...observers, "dequeue", "drain", "acquire", "release", "lock", "unlock", "delete"]);
const compareAndSet = new Set(["cas", "compare-and-set", "compare-and-swap"]);

/** A compare-and-set may also be written `[key expected new]`. */
function pairIn(name: string, value: Datum | undefined): readonly [Datum, Datum] | undefined {
  if (!isList(value)) return undefined;
  if (value.length === 3 && compareAndSet.has(name)) return [value[0]!, value.slice(1)];
  return value.length === 2 ? [value[0]!, value[1]!] : undefined;
}

/**
 * Detects independent keys. `certain`: no other interpretation uses every argument. `possible`: the pairs could also be
 * plain values.
 */
export function detectKeys(operations: readonly Operation[]): "certain" | "possible" | undefined {
  let found: "certain" | "possible" | undefined;
  let hasKeylessCall = false;
  for (const { call, isJepsen, outcome, result } of operations) {
    const { name, value } = call;
    if (!isJepsen || call.key !== undefined || isTransaction(value)) return undefined;
    const pair = pairIn(name, value === undefined && outcome === "ok" ? result : value);
    if (value === undefined) hasKeylessCall = true;
    if (!pair) {
      if (value === undefined && outcome !== "ok") continue;
      return undefined;
    }
    const [key, inner] = pair;
    if (compareAndSet.has(name) && !(isList(inner) && inner.length === 2)) return undefined;
    const isProof =
      (withoutArgument.has(name) && value !== undefined && inner === null) ||
      (key !== null && !isList(key) && (compareAndSet.has(name) || isTransaction(inner)));
    if (isProof) found = "certain";
    else if (value === undefined) found ??= "possible";
  }
  return found === "certain" && hasKeylessCall ? "possible" : found;
}

/** Takes the key out of each value. An operation that was invoked without a value has its key in the result. */
export function splitKeys(
  operations: readonly Operation[],
  checkpoint?: () => void,
): { operations: Operation[]; misfits: InvalidOperation[] } {
  const split: Operation[] = [];
  const misfits: InvalidOperation[] = [];
  for (const operation of operations) {
    checkpoint?.();
    const { call, outcome, result } = operation;
    const { name } = call;
    const [invoked, completed] = [pairIn(name, call.value), pairIn(name, result)];
    const pair = call.value === undefined ? completed : invoked;
    const refuse = (problem: string) =>
      misfits.push({ operation, problem, hint: "`--no-keyed` reads values without splitting them" });
    if (!operation.isJepsen) split.push(operation);
    else if (!pair && (outcome === "fail" || (outcome === "pending" && observers.has(name)))) continue;
    else if (!pair || (outcome === "ok" && !completed))
      refuse("with independent keys, a value must be a [key value] pair");
    else if (completed && !sameDatum(completed[0], pair[0]))
      refuse("this operation completes with a different key than it was invoked with");
    else {
      const value = name === "write" || name === "put" ? invoked?.[1] : (invoked?.[1] ?? undefined);
      split.push({ ...operation, call: { ...call, key: pair[0], value }, result: completed?.[1] });
    }
  }
  return { operations: split, misfits };
}
