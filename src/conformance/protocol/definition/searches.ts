/** The named lock-step searches of a definition: their selection, and how one combines with the definition. */
import { closest } from "../../../base/source/index.ts";
import type { Protocol, Search } from "./protocol.ts";

/** The name that selects every search. No search may have it. */
export const allSearches = "all";

/** Returns the definition with the settings of `search` in place of its own. */
export function withSearch<Settings extends Pick<Protocol, keyof Search>>(
  protocol: Settings,
  search: Search,
): Settings {
  const { config = protocol.config, partial = protocol.partial } = search;
  const { within = protocol.within, unchecked = protocol.unchecked } = search;
  const maxStates = search.maxStates ?? protocol.maxStates;
  return {
    ...protocol,
    config,
    maxStates,
    partial,
    unchecked,
    set: { ...protocol.set, ...search.set },
    within: within ?? undefined,
  };
}

/** Resolves the names that a user asked for, in the definition's order. Returns an error message if one is unknown. */
export function selectSearches(
  { searches = {} }: Pick<Protocol, "searches">,
  wanted: readonly string[],
): { readonly names: readonly string[] } | { readonly problem: string } {
  const names = Object.keys(searches);
  const unknown = wanted.find((name) => name !== allSearches && !names.includes(name));
  if (unknown === undefined)
    return { names: wanted.includes(allSearches) ? names : names.filter((name) => wanted.includes(name)) };
  const problem = `the protocol has no search \`${unknown}\``;
  if (names.length === 0) return { problem: `${problem}; its definition has no \`searches\`` };
  const suggestion = closest(unknown, names);
  return { problem: `${problem}; ${suggestion ? `did you mean \`${suggestion}\`? It` : "it"} has ${names.join(", ")}` };
}
