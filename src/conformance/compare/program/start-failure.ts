/**
 * Describes an external program that failed before its first answer. That is a mistake in the set-up, not a finding.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import { truncate } from "../../../base/support/index.ts";

const limits = { lines: 5, lineLength: 300 };

/** Stack frames, and the other lines that Node and Python print around an error's message. */
const noise =
  /^(?:\s+(?:at \S+(?: .*)?(?:\)|:\d+)(?: \{)?$|File "|from \S+:\d+)|\s*[}^~]+\s*$|node:internal\/|Node\.js v|Traceback \(|stack backtrace:)/;

/** The last lines of a program's standard error, joined into one, without stack traces. */
export function errorSummary(stderr: string): string {
  const all = stderr
    .replace(/^goroutine \d+ [\s\S]*/m, "")
    .split(/\r?\n/)
    .filter((line) => line.trim() !== "");
  // The last frame of a Python traceback is the place of the error.
  const place = all.findLastIndex((line) => /^\s+File "/.test(line));
  let isNoise = false;
  const messages = all.filter((line, at) => {
    // An indented line belongs to the line above it, which may be a frame or a message.
    isNoise = noise.test(line) || (isNoise && /^\s/.test(line));
    return at === place || !isNoise;
  });
  return (messages.length > 0 ? messages : all)
    .slice(-limits.lines)
    .map((line) => truncate(line, limits.lineLength).trim())
    .join(" · ");
}

/** `problem` says what the program did. It was still `running` if it was silent or printed something other than JSON. */
export function startFailure(
  command: string,
  problem: string,
  output: string,
  state: "missing" | "ended" | "running",
): Diagnostic {
  const found = errorSummary(output);
  const isMissing = state === "missing";
  const hint = isMissing
    ? "check the program's name, path and permissions; a script needs its interpreter, as in `python3 server.py`"
    : state === "ended"
      ? "fix the command or the program; run it by itself to see all of its output"
      : "a program must answer each line of its input with one line of JSON, and flush its output";
  const message = `\`${command}\` ${isMissing ? problem : `did not start: it ${problem}`}`;
  return { rule: "usage", message, ...(found !== "" && { found }), hint };
}
