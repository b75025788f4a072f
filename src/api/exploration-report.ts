/** Turns an explored system into the result or the error of the library's `explore`. */

import { fileURLToPath } from "node:url";
import type { SystemOutcome } from "../explore/operations/index.ts";
import { isOwnSource } from "../host/own-modules.ts";
import { explorationText } from "../output/report/explore/index.ts";
import { acceptedField, allHold, jsonText } from "../output/report/index.ts";
import { type ExplorationHost, type ExploredSystem, showPath } from "../runs/exploration.ts";
import type { Caller } from "./caller.ts";
import { type WithChecks, withChecks } from "./code-checks.ts";
import { failureOf } from "./conclude.ts";
import { paint, width } from "./model-file.ts";
import { emitAdvice, unlistedTexts } from "./warnings.ts";

/** How the report of a library call names the system, and says to run a failure again. */
export const libraryWording = (caller: Caller, name = "the code"): Pick<ExplorationHost, "subject" | "again"> => ({
  subject: {
    name,
    file: caller.file === undefined ? "" : showPath(caller.file),
    showPath,
    againOf: ({ operations }) => `explore({ …, case: [${operations.map((one) => jsonText(one)).join(", ")}] })`,
  },
  again({ mode, counterexample: { seed } }, saved) {
    if (mode === "replay") return undefined;
    if (saved !== undefined) return `explore({ …, replay: ${jsonText(showPath(saved))} })`;
    if (seed !== undefined) return `explore({ …, seeds: [${seed}] })`;
    return 'save this trace with `traceOut: "failure.json"`, then run it with `replay: "failure.json"`';
  },
});

export const explorationResult = ({ outcome, warnings, checks }: ExploredSystem): SystemOutcome & WithChecks =>
  withChecks({ ...outcome, ...acceptedField(warnings) }, checks);

/** Returns the result if the system passes, and otherwise throws an `ExploreError`. */
export function concludeExploration(explored: ExploredSystem, caller: Caller): SystemOutcome & WithChecks {
  const { outcome, checks, warnings, failing, saved, thrown } = explored;
  const result = explorationResult(explored);
  if (allHold(checks)) {
    emitAdvice(warnings);
    return result;
  }
  const report = [
    explorationText(explored, paint, width),
    ...unlistedTexts(failing),
    ...saved.map(({ kind, path, error }) => `  ${error?.message ?? `${kind} saved to ${showPath(path)}`}`),
  ];
  const error = failureOf(caller, checks, result, report.join("\n"));
  const verdict = outcome.verdict !== "holds" ? outcome.verdict : failing.length > 0 ? "inconclusive" : "error";
  const replay = outcome.verdict === "violated" ? outcome.counterexample.replay : undefined;
  for (const [key, value] of Object.entries({ verdict, replay, cause: withoutOwnFrames(thrown) }))
    if (value !== undefined) Object.defineProperty(error, key, { value, configurable: true, writable: true });
  throw error;
}

/** Removes the frames of Lockstep and Node from the stack of a thrown error, because test runners print a `cause` in full. */
function withoutOwnFrames(thrown: unknown): unknown {
  const stack: unknown = Object(thrown).stack;
  if (typeof stack !== "string") return thrown;
  const isOwnFrame = (line: string) => {
    const file = /^\s+at (?:.*? \(|async )?(.+?):\d+:\d+\)?$/.exec(line)?.[1] ?? "";
    // Built-in functions have no file, and the script that enforces the time limit has no name.
    if (/^\s+at .*<anonymous>(?:\)|:\d+:\d+)$/.test(line)) return true;
    return file.startsWith("node:") || isOwnSource(file.startsWith("file:") ? fileURLToPath(file) : file);
  };
  const lines = stack.split("\n").filter((line) => !isOwnFrame(line));
  Reflect.set(thrown as object, "stack", lines.join("\n"));
  return thrown;
}
