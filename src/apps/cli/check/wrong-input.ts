/** Suggests the right command for a file that `check` cannot parse because it is code or a log. */
import { shellQuote } from "../../../base/options/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";

/** The error that replaces the file's syntax errors, or undefined if its name does not say what it is. */
export function wrongInputError(path: string, command: string): Diagnostic | undefined {
  const line = (words: string): string => `\`${command} ${words} ${shellQuote(path)}\``;
  const error = (hint: string): Diagnostic => ({ rule: "syntax", message: `\`${path}\` is not a model`, hint });
  if (/\.[cm]?[jt]sx?$/.test(path))
    return error(`for a protocol definition, run ${line("compare")}; for async code, ${line("explore")}`);
  if (/\.(?:jsonl|ndjson|log)$/.test(path))
    return error(`for a log, run ${line("conform MODEL")}; for client operations, ${line("history")}`);
  return path.endsWith(".itf.json") ? error(`to replay a trace, run ${line("--replay")}`) : undefined;
}
