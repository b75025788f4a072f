/** The final step of every checking function of the library, which rejects exactly when its command fails. */

import { secretMask } from "../host/secrets.ts";
import {
  conclusionOf,
  diagnosticText,
  type Evidence,
  exitCodes,
  type JudgedWarnings,
  printableLines,
  type ResultRecord,
  verdictText,
  type Warning,
  type WithCheckLists,
  warningFailureSummary,
} from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import { style } from "./model-file.ts";

/** The report of a run as the command prints it. It is empty exactly if the run passes, because tests may assert on nothing else. */
export function reportOf(
  { summary }: ResultRecord,
  { checks, failing }: JudgedWarnings,
  evidenceOf: () => Evidence,
): string {
  const { exit } = conclusionOf(checks);
  if (exit === exitCodes.holds) return "";
  const { messages = [], ...evidence } = evidenceOf();
  const textOf = (one: Warning): string => one.details?.() ?? diagnosticText(one, style.paint, style.width, "warning");
  // The evidence on code or logs has its own warnings.
  const others = failing.filter(({ listedIn }) => listedIn !== "report").map(textOf);
  const texts = [
    verdictText(summary, { ...evidence, messages: [...messages, ...others] }, style),
    ...(exit === exitCodes.warning ? [verdictText(warningFailureSummary(failing), {}, style)] : []),
  ];
  return printableLines(texts.join("\n"));
}

/**
 * An error with `report` as its message, and with these further properties. Like `message` and `cause`, they are not
 * enumerable, because a test runner would print them below the report.
 */
export function failureOf(caller: Caller, report: string, properties: object): Error {
  const error = errorAt(caller, report);
  for (const [name, value] of Object.entries(properties))
    if (value !== undefined) Object.defineProperty(error, name, { value, configurable: true, writable: true });
  return error;
}

/** Returns `result`, with secrets masked, if `report` is empty. Otherwise throws an error that has it, and `ofError`. */
export function concludeCall<Result extends WithCheckLists>(
  caller: Caller,
  given: Result,
  report: string,
  ofError: (result: Result) => object = () => ({}),
): Result {
  const result = secretMask().certain.data(given);
  if (report === "") return result;
  throw failureOf(caller, report, { result, checks: result.checks, notChecked: result.notChecked, ...ofError(result) });
}
