/**
 * Distinguishes the user's statements from a package's own. A package's statement has a line of the user's too, such as that of
 * `queue.start()`. But that line has run once and has led to many statements, while a query leads to a few.
 */
import { cached } from "../../base/support/index.ts";
import { packageOf } from "../../instrumentation/interception/index.ts";
import type { StatementSite } from "../runtime/index.ts";

const maxStatementsPerCall = 5;

/** `sites` has an item for each statement of a run, or of a part of it. Returns those of the user's statements. */
export function userStatementsAmong(sites: Iterable<StatementSite>): ReadonlySet<StatementSite> {
  const calls = new Map<string, Set<StatementSite>>();
  for (const site of sites)
    if (site.file !== undefined && packageOf(site.file) === undefined)
      cached(calls, `${site.file}:${site.line} ${site.step}`, () => new Set()).add(site);
  return new Set([...calls.values()].flatMap((one) => (one.size > maxStatementsPerCall ? [] : [...one])));
}
