/** Finds and reads the saved tests that a definition lists in `knownFailures`. */
import { validateOptions } from "../base/options/index.ts";
import { isUrl } from "../base/support/index.ts";
import { validateReplayFormat } from "../conformance/compare/index.ts";
import type { Options } from "../conformance/protocol/definition/index.ts";
import { type KnownFailure, SetupError } from "../conformance/system/index.ts";
import { type Files, readSource } from "../host/files.ts";
import { pathOfModel } from "../host/model-path.ts";
import { secretMask } from "../host/secrets.ts";
import { literalCalls } from "../instrumentation/javascript/index.ts";
import type { LoadedSystem } from "./definition.ts";

export interface KnownTest extends KnownFailure {
  /** The settings with which it was saved. */
  readonly options: Pick<Options, "search" | "config" | "set">;
}

/** `path` is undefined for a missing file. A test in another folder finds the files from the model's. */
export const knownFailureFiles = ({ system, file: program, model }: LoadedSystem, files: Pick<Files, "kind">) =>
  (system.knownFailures ?? []).map((entry) => {
    const { file, everywhere = false } = typeof entry === "string" || isUrl(entry) ? { file: entry } : entry;
    return { file, everywhere, path: pathOfModel(file, program, files) ?? pathOfModel(file, model, files) };
  });

/** Throws `SetupError`. */
export function readKnownTests(definition: LoadedSystem, files: Files): readonly KnownTest[] {
  return knownFailureFiles(definition, files).flatMap(({ file, everywhere, path }) => {
    const refuse = (problem: string, hint?: string): never => {
      throw new SetupError(`\`knownFailures\` names \`${path ?? file}\`, but ${problem}`, hint);
    };
    if (path === undefined) return refuse("there is no such file next to the definition or in the folders above it");
    const read = readSource(files, path);
    if ("diagnostic" in read) return refuse(read.diagnostic.message);
    // The file imports the definition and a test runner, so it cannot be run here.
    const calls = literalCalls(read.source.text, path, "lockstep") ?? refuse("that has a syntax error");
    const tests = calls.flatMap(({ title = path, arguments: [, , given] }) => {
      if (!Object.hasOwn(Object(given), "replay")) return [];
      const valid = validateOptions("compare", given);
      const options = given as Options;
      const problem = validateReplayFormat(options.replayFormat) ?? ("problem" in valid ? valid.problem : undefined);
      if (problem !== undefined || !options.replay)
        return refuse(`its test cannot be read: ${problem ?? "`replay` must be a list of texts"}`);
      return { file: path, title, everywhere, options, calls: options.replay.map(secretMask().restored) };
    });
    return tests[0] ? tests : refuse("that has no saved test", "write one with `--test-out`, or remove the entry");
  });
}
