/** Decides which parts of a bundled protocol apply to a definition that spreads it. */
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { OptionSyntax } from "../base/options/index.ts";
import { type Protocol, withSearch } from "../conformance/protocol/definition/index.ts";
import type { Files } from "../host/files.ts";
import { bundledOriginalOf, configOf, fileOfModel } from "../host/model-path.ts";
import { isOwn } from "../host/own-modules.ts";
import type { Model } from "../language/ir/index.ts";
import { sequencesProblem, withoutLabels } from "../traces/matching/index.ts";
import type { ModelChoice } from "./jobs.ts";

/** Returns an error message if `sequences` names an unknown action. An inherited entry may, and then matches nothing. */
export function validateSequences(model: Model, protocol: Protocol): string | undefined {
  const inherited = bundledOriginalOf(protocol)?.sequences ?? [];
  const own = protocol.sequences?.filter((items) => !inherited.includes(items)) ?? [];
  return sequencesProblem(withoutLabels(own), model);
}

const isBundledModel = (original: Protocol, path: string, files: Files): boolean =>
  resolve(path) === resolve(files.packageFolder, String(fileOfModel(original.model)));

/** Whether the user has no file to paste a line into, as with a bundled protocol or `--run`. */
export const usesFlags = (file: string, syntax: OptionSyntax = "flags"): boolean =>
  syntax === "flags" && (file.endsWith(".spec") || isOwn(resolve(file)));

/** The `grow` of a definition for the model at `path`. That of a bundled protocol applies only to the bundled model. */
export function suitedGrow(protocol: Protocol, path: string, files: Files): Protocol["grow"] {
  const original = bundledOriginalOf(protocol);
  return original && original.grow === protocol.grow && !isBundledModel(original, path, files)
    ? undefined
    : protocol.grow;
}

/** The `partialDesign` of a definition. That of a bundled protocol applies only to the model and settings of its searches. */
export function suitedPartialDesign(protocol: Protocol, path: string, choice: ModelChoice, files: Files): boolean {
  if (protocol.partialDesign !== undefined) return protocol.partialDesign;
  const original = bundledOriginalOf(protocol);
  if (!original?.partialDesign || !isBundledModel(original, path, files)) return false;
  if (choice.settings?.length || choice.faults?.length) return false;
  return [{}, ...Object.values(original.searches ?? {})]
    .map((search) => withSearch(original, search))
    .some((one) => configOf(one) === choice.config && isDeepStrictEqual({ ...one.set }, { ...choice.set }));
}
