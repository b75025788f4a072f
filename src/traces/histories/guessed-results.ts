/** A field such as `output` is only guessed to hold the result. If it does not fit, it may be an annotation. */

import type { EventOptions } from "./history-event.ts";
import type { HistoryFile } from "./history-file.ts";
import type { Doubt, InvalidOperation, Operation } from "./operation.ts";

export const guessedFieldOf = ({ resultField, outcome }: Operation, options: EventOptions): string | undefined =>
  outcome === "ok" && resultField !== options.resultField ? resultField : undefined;

/** Interpreting a history copies and renumbers its operations, and several may share a line. */
const placeOf = ({ lastLine, call }: Operation): string => `${lastLine} ${call.name}`;

/** The file in which the guessed results of the `dropped` operations are stray fields. Undefined if they have none. */
export function withoutGuessedResults(
  file: HistoryFile,
  dropped: readonly Operation[],
  options: EventOptions,
): HistoryFile | undefined {
  const places = new Set(dropped.map(placeOf));
  const strayFields = new Map(file.strayFields);
  let isChanged = false;
  const operations = file.history.operations.map((operation) => {
    const field = guessedFieldOf(operation, options);
    if (!field || !places.has(placeOf(operation))) return operation;
    isChanged = true;
    if (!strayFields.has(field)) strayFields.set(field, operation.lastLine!);
    return { ...operation, result: undefined, taggedResult: undefined, resultField: undefined };
  });
  return isChanged ? { ...file, history: { ...file.history, operations }, strayFields } : undefined;
}

export function unclearResultDoubt(
  { operation, problem, hint, accept, isInResult }: InvalidOperation,
  options: EventOptions,
): Doubt {
  if (!isInResult) return { line: operation.firstLine, problem, hint, accept };
  const field = guessedFieldOf(operation, options);
  const remedy = field ? `if \`${field}\` is not the result, pass \`--ignore-field ${field}\`; ${hint}` : hint;
  return { line: operation.lastLine!, problem, hint: remedy, accept };
}
