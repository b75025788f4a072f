/** Reports the fields of logged records and variants that the object's types lack. The conversion drops them. */
import { shellQuote } from "../../../base/options/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import type { Datum } from "../datum.ts";
import type { Operation } from "../operation.ts";
import { isMetadata, isSuccessFlag, meansSuccess } from "../result-words.ts";
import type { LoggedCall } from "./logged-call.ts";
import type { ResultContext } from "./logged-result.ts";
import { LoggedValues } from "./logged-values.ts";

/** Metadata and acknowledgements in a result are listed as unchecked. Any other field makes its operation unclear. */
export function reportUnknownFields(
  calls: ReadonlyMap<Operation, LoggedCall>,
  hasStrings: boolean,
  { open, ignoredFields, uncheckedFields, unclearResults }: ResultContext,
): void {
  const values = new LoggedValues(open, hasStrings);
  const report = (operation: Operation, type: Type, logged: Datum, isInResult: boolean): void => {
    const { name } = operation.call;
    values.value(type, logged);
    for (const [field, value] of values.unknownFields.splice(0)) {
      if (ignoredFields?.includes(field)) continue;
      const isSuccess = value === true ? isSuccessFlag(field) : typeof value === "string" && meansSuccess(value);
      if (isInResult && (isSuccess || isMetadata(field))) uncheckedFields.add(field);
      else if (!unclearResults.has(name))
        unclearResults.set(name, {
          operation,
          problem: `the type of ${isInResult ? "the result" : "an argument"} of \`${name}\` has no field \`${field}\`, so it is not checked`,
          hint: `use the same field names in the object and the history; \`--ignore-field ${field}\` drops it`,
          accept: `--ignore-field ${shellQuote(field)}`,
          isInResult,
        });
    }
  };
  const seen = new Set<LoggedCall>();
  for (const [operation, call] of calls) {
    if (operation.outcome === "fail" || seen.has(call)) continue;
    seen.add(call);
    const { parameters, result } = call.operation;
    for (const [at, { type }] of parameters.entries()) report(operation, type, call.given[at]!, false);
    if (result && call.answer !== undefined) report(operation, result.type, call.answer, true);
  }
}
