/** The facts that the verdicts of several commands have, so that each has one spelling. */
import { groupBy } from "../../../base/support/index.ts";
import type { Checked } from "../checks/checked.ts";
import { isOmitted } from "../checks/conclusion.ts";
import { firstItems } from "../text/lists.ts";
import { count, plural } from "../text/numbers.ts";
import { crop } from "../text/width.ts";

export interface Verbosity {
  /** Adds the statistics of the search, and shortens no list. */
  readonly verbose?: boolean | undefined;
}

/** The length of a fact that fits on one line of 80 columns. */
export const factLength = 68;

/** As many names as fit in `length` characters, but at least one: `A, B and 3 more`. */
export function nameList(names: readonly string[], length: number, { verbose }: Verbosity = {}): string {
  if (verbose) return names.join(", ");
  const cropped = names.map((name) => crop(name, Math.max(length, factLength)));
  // A name takes at least three characters with its separator.
  for (let shown = Math.min(names.length, Math.ceil(length / 3)); ; shown--) {
    const text = firstItems(cropped, shown).join(" ");
    if (text.length <= length || shown <= 1) return text;
  }
}

/** `never taken: A, B`, or undefined if there are no names. */
export const listFact = (title: string, names: readonly string[] = []): string | undefined =>
  names.length > 0 ? `${title}: ${names.join(", ")}` : undefined;

export const stepsBeyondFact = (bounds: readonly string[]): string | undefined =>
  bounds.length > 0 ? `steps beyond ${[...new Set(bounds)].join(", ")}` : undefined;

/** `16 properties: ElectionSafety, LeaderAppendOnly and 14 more`. */
export function propertiesFact(names: readonly string[], verbosity?: Verbosity, where = ""): string | undefined {
  const title = `${plural(names.length, "property", "properties")}${where}: `;
  return names.length > 0 ? title + nameList(names, factLength - title.length, verbosity) : undefined;
}

export const holdsEverywhere = (limits: readonly string[]): string =>
  `in every state${limits.length > 0 ? " within these limits" : ""}`;

/** Beyond this length, the properties that are left out are counted instead of named. */
const maxPropertiesLength = 100;

/**
 * Words the omissions among `checks`. Those with one reason share a fact: `A, B: REASON`. Omissions of a kind that has a
 * `summary` get that wording if they would not fit on a line.
 */
export function omissionFacts(checks: readonly Checked[], verbosity: Verbosity = {}): readonly string[] {
  const omitted = checks.filter(isOmitted);
  const properties = omitted.filter(({ brief }) => brief);
  if (verbosity.verbose || namedOmissions(properties, verbosity).join("").length <= maxPropertiesLength)
    return namedOmissions(omitted, verbosity);
  const counts = [...groupBy(properties, ({ brief }) => brief)].map(
    ([brief, items]) => `${count(new Set(items.flatMap(({ name }) => name.split(", "))).size)} ${brief}`,
  );
  const others = omitted.filter(({ brief }) => !brief);
  return [...namedOmissions(others, verbosity), `properties: ${counts.join(", ")}`];
}

function namedOmissions(omitted: readonly Omitted[], verbosity: Verbosity): readonly string[] {
  const kinds = groupBy(omitted, ({ summary }) => summary?.reason);
  const isLong = (reason?: string): boolean =>
    kinds.get(reason)!.reduce((sum, one) => sum + one.name.length + one.reason.length + 2, 0) > factLength;
  const worded = omitted.map((one) =>
    !verbosity.verbose && isLong(one.summary?.reason) ? { ...one, ...one.summary } : one,
  );
  return [...groupBy(worded, ({ reason }) => reason)].map(([reason, items]) => {
    const labels = [...new Set(items.map(({ name, label = name }) => label))];
    return items[0]!.isNote ? reason : `${nameList(labels, 2 * factLength, verbosity)}: ${reason}`;
  });
}

type Omitted = Extract<Checked, { readonly verdict: "not requested" | "not checked" }>;

/** Words the items that a limit or a doubt has left undecided. Those with one reason share a fact. */
export function undecidedFacts(checks: readonly Checked[]): readonly string[] {
  const open = checks.flatMap((one) => (one.verdict === "undecided" && one.cause !== "violation" ? one : []));
  return [...groupBy(open, ({ reason }) => reason)].map(
    ([reason, items]) => `undecided: ${[...new Set(items.map(({ name }) => name))].join(", ")}: ${reason}`,
  );
}
