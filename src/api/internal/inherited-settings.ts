/**
 * Fits the settings that a definition inherits from a bundled protocol to the definition's own model. That model may be
 * older than a parameter which the protocol sets. Settings that the user wrote are never changed or skipped.
 */
import { basename, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type Protocol, withSearch } from "../../conformance/protocol/definition/index.ts";
import { createLibrary, type Files } from "../../host/files.ts";
import { bundledOriginalOf, configOf, fileOfModel } from "../../host/model-path.ts";
import {
  declaresParameter,
  droppedParameter,
  gainedParameters,
  link,
  type Model,
  missingParameter,
} from "../../language/ir/index.ts";
import type { InapplicableSearch } from "../../output/report/conformance/index.ts";
import { sequencesProblem, withoutLabels } from "../../traces/matching/index.ts";
import type { ModelChoice } from "./jobs.ts";

type Settings = NonNullable<Protocol["set"]>;

/**
 * Says why each inherited entry of `sizes` that the model at `path` cannot follow must be skipped. A definition that
 * lists only such entries has chosen them, and keeps them.
 */
export function unsuitedSizes(protocol: Protocol, path: string, files: Files): ReadonlyMap<Settings, string> {
  const { sizes = [] } = protocol;
  const inherited = sizes.filter((set) => bundledOriginalOf(protocol)?.sizes?.includes(set));
  const unsuited = inherited.flatMap((set) => {
    const reason = reasonToSkip(protocol, path, set, files);
    return reason === undefined ? [] : [[set, reason] as const];
  });
  return new Map(unsuited.length < sizes.length ? unsuited : []);
}

/**
 * Returns the definition without the inherited entries of `set` and `runs` for parameters that its model lacks. An
 * object of the user's may be a spread copy, so it loses an entry with the bundled value too, but never one that names
 * a parameter of the user's own.
 */
export function withSuitedSettings(protocol: Protocol, path: string, files: Files): Protocol {
  const original = bundledOriginalOf(protocol);
  const unsuited = unsuitedParameters(protocol, path, Object.keys({ ...original?.set, ...original?.runs }), files);
  if (unsuited.length === 0) return protocol;
  const suited = (key: "set" | "runs"): Settings => {
    const isLeftOut = (name: string, value: unknown): boolean => {
      const kind = unsuited.find((one) => one.name === name)?.kind;
      if (kind === "shadowed") return protocol[key] === original?.[key];
      return kind === "absent" && original?.[key]?.[name] === value;
    };
    return Object.fromEntries(Object.entries(protocol[key] ?? {}).filter(([name, value]) => !isLeftOut(name, value)));
  };
  return { ...protocol, set: suited("set"), runs: suited("runs") };
}

/**
 * Separates the inherited searches that cannot apply to the model from the other `selected` ones. A search runs anyway
 * if the caller has `named` it, or if no other would.
 */
export function suitedSearches(
  protocol: Protocol,
  path: string,
  { selected, named }: { readonly selected: readonly string[]; readonly named: readonly string[] },
  files: Files,
): { readonly names: readonly string[]; readonly inapplicable: readonly InapplicableSearch[] } {
  const inapplicable = selected.flatMap((name) => {
    const set = protocol.searches?.[name]?.set;
    const isInherited = set !== undefined && set === bundledOriginalOf(protocol)?.searches?.[name]?.set;
    const reason = isInherited && !named.includes(name) ? reasonToSkip(protocol, path, set, files) : undefined;
    return reason === undefined ? [] : [{ name, reason }];
  });
  const names = selected.filter((name) => !inapplicable.some((one) => one.name === name));
  return names.length > 0 ? { names, inapplicable } : { names: selected, inapplicable: [] };
}

/** Returns an error message if `sequences` names an unknown action. An inherited entry may, and then matches nothing. */
export function validateSequences(model: Model, protocol: Protocol): string | undefined {
  const inherited = bundledOriginalOf(protocol)?.sequences ?? [];
  const own = protocol.sequences?.filter((items) => !inherited.includes(items)) ?? [];
  return sequencesProblem(withoutLabels(own), model);
}

const isBundledModel = (original: Protocol, path: string, files: Files): boolean =>
  resolve(path) === resolve(files.packageFolder, String(fileOfModel(original.model)));

/** The `grow` of a definition for the model at `path`. That of a bundled protocol applies only to the bundled model. */
export function suitedGrow(protocol: Protocol, path: string, files: Files): Protocol["grow"] {
  const original = bundledOriginalOf(protocol);
  return original && original.grow === protocol.grow && !isBundledModel(original, path, files)
    ? undefined
    : protocol.grow;
}

/** Whether a definition is or spreads a bundled protocol, but is used with a model or settings that no search of it has. */
export function hasAdaptedDesign(protocol: Protocol, path: string, choice: ModelChoice, files: Files): boolean {
  const original = bundledOriginalOf(protocol);
  if (!original) return false;
  if (choice.settings?.length || choice.faults?.length) return true;
  if (!isBundledModel(original, path, files)) return true;
  return ![{}, ...Object.values(original.searches ?? {})]
    .map((search) => withSearch(original, search))
    .some((one) => configOf(one) === choice.config && isDeepStrictEqual({ ...one.set }, { ...choice.set }));
}

function reasonToSkip(protocol: Protocol, path: string, set: Settings, files: Files): string | undefined {
  const [first] = unsuitedParameters(protocol, path, Object.keys(set), files);
  return first && `it comes from the bundled protocol, and ${first.reason}`;
}

interface UnsuitedParameter {
  readonly name: string;
  readonly reason: string;
  /** The model has no parameter of this name, or has its own, or has the bundled one and ignores it in a replacement. */
  readonly kind: "absent" | "shadowed" | "ignored";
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
  return gained.flatMap((name): readonly UnsuitedParameter[] => {
    const missing = missingParameter(program, unit, file, name);
    const reason = missing ?? droppedParameter(program, unit, name);
    if (reason === undefined) return [];
    if (missing === undefined) return [{ name, reason, kind: "ignored" }];
    return [{ name, reason, kind: declaresParameter(unit, name) ? "shadowed" : "absent" }];
  });
}
