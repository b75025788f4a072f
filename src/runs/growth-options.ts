/** The options of `check` that cannot be combined with `grow`. */
import { type OptionName, type OptionSyntax, optionNamer } from "../base/options/index.ts";
import type { Diagnostic } from "../base/source/index.ts";

const choosesWalks = "it takes guided walks of its own, and more in each round";
const staysInMemory = "its searches stay in memory; search one larger size on disk instead";
const measuresOneSize = "measure one size at a time";

const conflicts: { readonly [Name in OptionName<"check">]?: string } = {
  all: "an `expect` clause is about its own sizes; name the configurations to grow",
  mutate: "grow the sizes first, and mutate in a separate run",
  simulate: choosesWalks,
  guided: choosesWalks,
  walks: choosesWalks,
  depth: choosesWalks,
  sampleAbove: choosesWalks,
  engine: "guided walks need the compiled engine",
  disk: staysInMemory,
  resume: staysInMemory,
  checkpointEvery: staysInMemory,
  replay: "a replay does not search",
  scenario: "scenarios run only with the settings in the file",
  dot: "a graph shows one size",
  profile: measuresOneSize,
  coverage: measuresOneSize,
};

/** Returns a usage error if `options` has `grow`, and another option that cannot work with it. */
export function growthConflict(options: object, syntax: OptionSyntax): Diagnostic | undefined {
  const given = options as { readonly grow?: readonly string[] } & Readonly<Record<string, unknown>>;
  if (!given.grow?.length) return undefined;
  const isGiven = (name: string): boolean =>
    name === "engine" ? given.engine === "interpreter" : given[name] !== undefined && given[name] !== false;
  const name = (Object.keys(conflicts) as OptionName<"check">[]).find(isGiven);
  if (name === undefined) return undefined;
  const nameOf = optionNamer("check", syntax);
  const other = nameOf(name, name === "engine" ? "interpreter" : undefined);
  return { rule: "usage", message: `${nameOf("grow")} cannot be combined with ${other}`, hint: conflicts[name] };
}
