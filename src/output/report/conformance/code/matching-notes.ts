/** Words what inferred matching has let pass. */
import { distinct, groupBy } from "../../../../base/support/index.ts";
import type { DeclinedRequests } from "../../../../conformance/compare/index.ts";
import type { Sequences } from "../../../../traces/matching/index.ts";
import { listFact, type Verbosity } from "../../summary/facts.ts";
import { count, plural } from "../../text/numbers.ts";
import { sequenceFact } from "./assumptions.ts";

interface Matching {
  readonly sequences: Sequences;
  readonly declined: readonly DeclinedRequests[];
  readonly hiddenRequestStates?: number;
}

export const sumOfMatching = (all: readonly Matching[]): Matching => ({
  sequences: distinct(
    all.flatMap(({ sequences }) => sequences),
    (one) => one.join(" "),
  ),
  declined: all.flatMap(({ declined }) => declined),
  hiddenRequestStates: all.find((one) => one.hiddenRequestStates !== undefined)?.hiddenRequestStates,
});

export function matchingFacts(
  { sequences, declined, hiddenRequestStates }: Matching,
  verbosity: Verbosity,
): readonly (string | false | undefined)[] {
  const actionsWith = (field: "declined" | "hidden"): readonly string[] =>
    [...groupBy(declined, ({ action }) => action)].flatMap(([action, all]) => {
      const times = all.reduce((sum, one) => sum + one[field], 0);
      return times === 0 ? [] : verbosity.verbose ? `${count(times)} ${action}` : action;
    });
  return [
    sequenceFact(sequences, verbosity),
    listFact("declined or deferred", actionsWith("declined")),
    listFact("requests with a hidden effect, which it may have declined or repeated", actionsWith("hidden")),
    hiddenRequestStates !== undefined &&
      `beyond the first ${plural(hiddenRequestStates, "state")}, the model may take hidden requests that nobody made`,
  ];
}

export function matchingAdvice({ sequences, declined }: Matching): string | undefined {
  const processes = [...new Set(declined.flatMap(({ process, canBeExact }) => (canBeExact ? process : [])))];
  const place = declined.length === 0 && sequences.length > 0 ? "the process" : processes.join(", ");
  return place === "" ? undefined : `to require just the requested action, add \`matching: "exact"\` to ${place}`;
}

/** The fields for JSON. Empty lists are left out. */
export const matchingFields = ({ sequences, declined, hiddenRequestStates }: Matching): object => ({
  ...(hiddenRequestStates !== undefined && { hiddenRequestStates }),
  ...(sequences.length > 0 && { sequences }),
  ...(declined.length > 0 && { declinedRequests: declined.map(({ canBeExact: _, ...fields }) => fields) }),
});
