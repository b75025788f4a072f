/** Turns an explored system into the result or the error of the library's `explore`. */

import { fileURLToPath } from "node:url";
import { isOwnSource } from "../host/own-modules.ts";
import { wholeEvidence } from "../output/report/explore/index.ts";
import { jsonText } from "../output/report/index.ts";
import { type ExplorationHost, type ExploredSystem, showPath } from "../runs/exploration.ts";
import type { Caller } from "./caller.ts";
import { concludeCall, reportOf } from "./conclude.ts";
import { style } from "./model-file.ts";
import { emitAdvice } from "./warnings.ts";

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

/** Returns the result if the system passes, and otherwise throws an `ExploreError`. */
export function concludeExploration(explored: ExploredSystem, caller: Caller): ExploredSystem["record"] {
  const { record, saved, thrown } = explored;
  const report = reportOf(record, explored, () => {
    const { messages = [], ...evidence } = wholeEvidence(explored, style);
    const files = saved.map(({ kind, path, error }) => `  ${error?.message ?? `${kind} saved to ${showPath(path)}`}`);
    return { ...evidence, messages: [...messages, ...files] };
  });
  const passed = concludeCall(caller, record, report, ({ verdict }) => ({
    verdict,
    replay: record.verdict === "violated" ? record.counterexample.replay : undefined,
    cause: withoutOwnFrames(thrown),
  }));
  emitAdvice(explored.warnings);
  return passed;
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
