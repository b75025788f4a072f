/** Gives each item of a suite its own name in JUnit and SARIF, because CI servers show only one of those that share a name. */
import { groupBy, truncate } from "../../../base/support/index.ts";
import { type Checked, fileOf } from "./checked.ts";

/**
 * Items that share a name are told apart by their source line or their file, which stay the same when lines move, and then
 * by a number: `warning … (invariant A: n = 2 => n < 3)`.
 */
export function distinctNames(checks: readonly Checked[]): ReadonlyMap<Checked, string> {
  const names = new Map(checks.map((check) => [check, check.name]));
  for (const qualifierOf of [originOf, (_check: Checked, at: number) => String(at + 1)])
    for (const alike of groupBy(checks, (check) => JSON.stringify([check.suite, names.get(check)])).values()) {
      const qualifiers = alike.map(qualifierOf);
      if (new Set(qualifiers).size > 1)
        for (const [at, check] of alike.entries()) names.set(check, `${names.get(check)} (${qualifiers[at]})`);
    }
  return names;
}

function originOf({ file, place }: Checked): string {
  if (!place || !("source" in place)) return place ? fileOf(place) : file;
  const { text } = place.source;
  return truncate(
    text
      .slice(text.lastIndexOf("\n", place.start) + 1)
      .split("\n", 1)[0]!
      .trim(),
    60,
  );
}
