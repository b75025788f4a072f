/** Lists the lock-step searches that the tests run for a protocol. */
import { lockstep, type Options, type Protocol, type Search } from "lockstep";
import { withSearch } from "../../../src/conformance/protocol/definition/index.ts";
import type { Subject } from "./subject.ts";

export interface TestSearch {
  /** The name of a named search, or the settings of another. */
  readonly title: string;
  /** The expected number of product states. */
  readonly pairs: number;
  /** Whether the search is one in which planted bugs are looked for. */
  readonly isForBugs: boolean;
  /** Returns the protocol, or an edited copy of it, with the settings of this search. */
  applyTo(protocol: Protocol): Protocol;
}

const withOnly = (protocol: Protocol, search: Search): Protocol => ({
  ...withSearch(protocol, search),
  searches: undefined,
});

/** Runs a protocol as one of several searches, so that it need not take every action by itself. */
export const runAsOneSearch = (protocol: Protocol, options: Options = {}) =>
  lockstep({ ...protocol, searches: { chosen: {}, other: {} } }, {}, { ...options, search: "chosen" });

/** The entries of `searches` in their order, followed by the other named searches. */
export function testSearchesOf({ searches, named, bugs }: Subject): readonly TestSearch[] {
  return [...new Set([...searches, ...Object.keys(named)])].map((entry) => {
    if (typeof entry !== "string") {
      const [set, pairs, within] = entry;
      const title = `${JSON.stringify(set)}${within ? " with its own bound" : ""}`;
      // These settings exist to expose bugs of the code, and the design need not hold with them.
      return {
        title,
        pairs,
        isForBugs: true,
        applyTo: (protocol) => withOnly(protocol, { set, within, unchecked: "all" }),
      };
    }
    const pairs = named[entry];
    if (pairs === undefined) throw new Error(`the search \`${entry}\` is not listed in \`named\``);
    return {
      title: entry,
      pairs,
      isForBugs: searches.includes(entry) || Object.values(bugs).some(({ search }) => search === entry),
      applyTo: (protocol) => withOnly(protocol, protocol.searches![entry]!),
    };
  });
}
