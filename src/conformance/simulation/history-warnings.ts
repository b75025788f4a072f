/** Warns of the parts of a run's history that the check for linearizability leaves out or has to guess. */

import { type History, mixedTypes, type SequentialObject } from "../../traces/histories/index.ts";
import type { ProtocolWarning } from "../compare/index.ts";

/** The messages have no values, so that all runs give the same ones. The hints have an example. */
export function historyWarnings(
  { operations, events }: History,
  object: SequentialObject,
  lines: number,
): readonly ProtocolWarning[] {
  const warnings: ProtocolWarning[] = [];
  const warn = (message: string, hint: string) => warnings.push({ rule: "history-unchecked", message, hint });
  if (events < lines)
    warn(
      "a history is checked only up to an operation that cannot be read",
      "give each operation of the `workload` a `kind`",
    );
  const ambiguous = operations.flatMap((operation) => {
    const ambiguity = object.ambiguity(operation);
    return ambiguity ? { ...ambiguity, operation } : [];
  });
  for (const { operation, problem, isInResult } of [...ambiguous, ...(object.unclearResults ?? [])]) {
    const remedy = isInResult
      ? 'make the `workload` report what the object returns, or "ok" if it returns nothing'
      : "give each operation exactly the arguments that the object declares";
    warn(
      `the ${isInResult ? "results" : "arguments"} of \`${operation.call.name}\` are not fully checked`,
      `${problem}; ${remedy}`,
    );
  }
  for (const { problem, hint } of mixedTypes(operations))
    warn("a history has a key or an argument in two types", `${problem}; ${hint}`);
  return warnings;
}
