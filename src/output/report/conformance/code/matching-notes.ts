/** The notes on what inferred matching has let pass. */
import type { DeclinedRequests } from "../../../../conformance/compare/index.ts";
import type { Sequences } from "../../../../traces/matching/index.ts";
import { count, plural } from "../../text/numbers.ts";
import { sequenceNotes } from "./assumptions.ts";

interface Matching {
  readonly sequences: Sequences;
  readonly declined: readonly DeclinedRequests[];
  readonly hiddenRequestStates?: number;
}

export function matchingNotes({ sequences, declined, hiddenRequestStates }: Matching): readonly string[] {
  const counted = (label: string, field: "declined" | "hidden"): readonly string[] => {
    const texts = declined.filter((one) => one[field] > 0).map((one) => `${count(one[field])} ${one.action}`);
    return texts.length === 0 ? [] : [`${label}: ${texts.join(", ")}`];
  };
  const processes = [...new Set(declined.flatMap(({ process, canBeExact }) => (canBeExact ? process : [])))];
  const place = declined.length === 0 && sequences.length > 0 ? "the process" : processes.join(", ");
  return [
    ...sequenceNotes(sequences),
    ...counted("enabled requests that the code declined or deferred", "declined"),
    ...counted("enabled requests whose effect is hidden, so the code may have declined or repeated them", "hidden"),
    ...(hiddenRequestStates === undefined
      ? []
      : [
          `beyond the first ${plural(hiddenRequestStates, "state")}, the model may take hidden requests that nobody made`,
        ]),
    ...(place === "" ? [] : [`to require just the requested action, add \`matching: "exact"\` to ${place}`]),
  ];
}

/** The fields for JSON. Empty lists are left out. */
export const matchingFields = ({ sequences, declined, hiddenRequestStates }: Matching): object => ({
  ...(hiddenRequestStates !== undefined && { hiddenRequestStates }),
  ...(sequences.length > 0 && { sequences }),
  ...(declined.length > 0 && { declinedRequests: declined.map(({ canBeExact: _, ...fields }) => fields) }),
});
