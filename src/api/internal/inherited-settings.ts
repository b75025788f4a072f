/**
 * Fits the settings that a definition inherits from a bundled protocol to the definition's own model. That model may be
 * older than a parameter which the protocol sets. Settings that the user wrote are never changed or skipped.
 */
import { basename } from "node:path";
import type { Protocol } from "../../conformance/protocol/definition/index.ts";
import { createLibrary, type Files } from "../../host/files.ts";
import { bundledOriginalOf, fileOfModel } from "../../host/model-path.ts";
import { droppedParameter, gainedParameters, link, missingParameter } from "../../language/ir/index.ts";
import type { InapplicableSearch } from "../../output/report/conformance/index.ts";

type Settings = NonNullable<Protocol["set"]>;

/** Says why the model at `path` does not suit an entry of `sizes`, or the `set` of a search, if that is inherited. */
export function unsuitedSettings(protocol: Protocol, path: string, set: Settings, files: Files): string | undefined {
  const { sizes = [], searches = {} } = bundledOriginalOf(protocol) ?? {};
  if (!sizes.includes(set) && !Object.values(searches).some((search) => search.set === set)) return undefined;
  const [first] = unsuitedParameters(protocol, path, Object.keys(set), files);
  return first && `it comes from the bundled protocol, and ${first.reason}`;
}

/** Returns the definition without the inherited entries of `set` and `runs` for parameters that its model lacks. */
export function withSuitedSettings(protocol: Protocol, path: string, files: Files): Protocol {
  const original = bundledOriginalOf(protocol);
  const names = Object.keys({ ...original?.set, ...original?.runs });
  const missing = unsuitedParameters(protocol, path, names, files).flatMap((one) => (one.isMissing ? one.name : []));
  if (missing.length === 0) return protocol;
  const suited = (key: "set" | "runs"): Settings =>
    Object.fromEntries(
      Object.entries(protocol[key] ?? {}).filter(
        ([name, value]) => !missing.includes(name) || original?.[key]?.[name] !== value,
      ),
    );
  return { ...protocol, set: suited("set"), runs: suited("runs") };
}

/** Separates the selected searches that cannot apply to the model. If none applies, all of them run as requested. */
export function suitedSearches(
  protocol: Protocol,
  path: string,
  selected: readonly string[],
  files: Files,
): { readonly names: readonly string[]; readonly inapplicable: readonly InapplicableSearch[] } {
  const inapplicable = selected.flatMap((name) => {
    const reason = unsuitedSettings(protocol, path, protocol.searches?.[name]?.set ?? {}, files);
    return reason === undefined ? [] : [{ name, reason }];
  });
  const names = selected.filter((name) => !inapplicable.some((one) => one.name === name));
  return names.length > 0 ? { names, inapplicable } : { names: selected, inapplicable: [] };
}

interface UnsuitedParameter {
  readonly name: string;
  readonly reason: string;
  /** False if the model has the parameter, but a replacement ignores it. */
  readonly isMissing: boolean;
}

function unsuitedParameters(
  protocol: Protocol,
  path: string,
  names: readonly string[],
  files: Files,
): readonly UnsuitedParameter[] {
  const original = bundledOriginalOf(protocol);
  const file = original ? basename(String(fileOfModel(original.model))) : "";
  const gained = names.filter((name) => gainedParameters[`models/${file}`]?.includes(name));
  const program = gained.length > 0 ? link(path, createLibrary(files)).value : undefined;
  const unit = program?.units.find(({ kind }) => kind === "model");
  if (!program || !unit) return [];
  return gained.flatMap((name) => {
    const missing = missingParameter(program, unit, file, name);
    const reason = missing ?? droppedParameter(program, unit, name);
    return reason === undefined ? [] : [{ name, reason, isMissing: missing !== undefined }];
  });
}
