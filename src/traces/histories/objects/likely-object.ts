/** Guesses the object of a history from the names of its operations and, where names leave a choice, from its values. */
import { isFields, isInteger, isList } from "../datum.ts";
import type { Operation } from "../operation.ts";
import type { Specification } from "../sequential-object.ts";
import { isTransaction, modeOf } from "../transactions.ts";
import { nameFor } from "./logged-call.ts";

/**
 * Returns the first candidate that supports the most operation names, preferring exact names to synonyms. Iteration
 * stops at a perfect match.
 */
export function likelyObject<Candidate extends Pick<Specification, "operations">>(
  candidates: Iterable<Candidate>,
  operations: readonly Operation[],
): Candidate | undefined {
  const words = [...new Set(operations.map(({ call }) => call.name))];
  let best: { readonly candidate: Candidate; readonly lacks: number } | undefined;
  for (const candidate of candidates) {
    const others = words.filter((word) => !candidate.operations.includes(word));
    const lacks = others.length + words.length * others.filter((word) => !nameFor(word, candidate.operations)).length;
    if (!best || lacks < best.lacks) best = { candidate, lacks };
    if (lacks === 0) break;
  }
  return best?.candidate;
}

/**
 * Returns the built-in object that the values imply, in cases where the operation names alone would select a different
 * one.
 */
export function objectByValues(operations: readonly Operation[]): string | undefined {
  const names = new Set(operations.map(({ call }) => call.name));
  const hasOnly = (...words: string[]) => [...names].every((name) => words.includes(name));
  if (names.has("drain") && hasOnly("enqueue", "dequeue", "drain")) return "queue";
  if (names.has("add") && hasOnly("add", "read", "get")) {
    const isOfSet = ({ call: { name, value = null }, result }: Operation) =>
      name === "add" ? value !== null && !isInteger(value) && typeof value !== "number" : holdsList(result);
    return operations.some(isOfSet) ? "set" : undefined;
  }
  if (hasOnly("txn")) {
    const micros = operations.flatMap(({ call, result }) =>
      [call.value, call.more?.all, result].flatMap((one) => (isTransaction(one) ? one : [])),
    );
    if (micros.some((micro) => modeOf(micro) === "w")) return undefined;
    return micros.some((micro) => modeOf(micro) === "append" || isList(micro[2])) ? "lists" : undefined;
  }
  const isKeyless = operations.every(
    ({ call }) => call.key === undefined && (call.name !== "get" || call.value === undefined),
  );
  return isKeyless && hasOnly("get", "put", "cas") ? "register" : undefined;
}

const holdsList = (result: Operation["result"]): boolean =>
  isList(result) || (isFields(result) && Object.values(result).some(isList));
