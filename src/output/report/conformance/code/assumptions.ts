/** Lists what a verdict about code leaves out: uncompared variables, merged states, and requests that were not offered. */

import type { MergedStates, Report } from "../../../../conformance/protocol/definition/index.ts";
import type { Checked, CheckOutcome } from "../../checks/checked.ts";
import { printable } from "../../text/escape.ts";
import { count, plural } from "../../text/numbers.ts";

export type Assumptions = Pick<Report, "merged" | "uncompared" | "assumedValid" | "sampled">;

const criteria: Readonly<Record<MergedStates["by"], string>> = {
  id: "states with the same id are merged",
  shows: "states that show the same are merged",
  unchanged: "inputs that the program reports as `unchanged` are dropped",
};

/** They are checks, so that every output lists them. */
export const assumptionChecks = (
  { merged = [], uncompared = [], assumedValid = [], sampled = [] }: Assumptions,
  item: (name: string, outcome: CheckOutcome) => Checked,
): readonly Checked[] => [
  ...(uncompared.length === 0
    ? []
    : [
        item(`comparison of ${uncompared.join(", ")}`, {
          verdict: "not requested",
          reason: "listed as `uncompared`, or `optional` in the model",
        }),
      ]),
  ...assumedValid.map((action) =>
    item(`invalid arguments of ${action}`, { verdict: "not requested", reason: "listed in `assumeValid`" }),
  ),
  ...sampled.map((parameter) =>
    item(`every invalid argument of ${parameter}`, {
      verdict: "not checked",
      reason: "its type is large, so only values near its domain were offered",
    }),
  ),
  ...merged.map(({ process, by, assumption, merges, tested }) =>
    item(`every input history of ${process}`, {
      verdict: "not requested",
      reason: `${printable(assumption ?? criteria[by])}; ${count(tested)} of ${plural(merges, "merge")} tested with a second history`,
    }),
  ),
];

/** The fields for JSON and for the library's results. Empty lists are left out. */
export const assumptionFields = ({
  merged = [],
  uncompared = [],
  assumedValid = [],
  sampled = [],
}: Assumptions): Assumptions => ({
  ...(merged.length > 0 && { merged }),
  ...(uncompared.length > 0 && { uncompared }),
  ...(assumedValid.length > 0 && { assumedValid }),
  ...(sampled.length > 0 && { sampled }),
});

/** Lists the matches that an input's name does not imply. Each entry begins with its input, as in `sequences`. */
export function sequenceNotes(sequences: readonly (readonly string[])[]): readonly string[] {
  const texts = sequences.map(([request, ...actions]) => printable(`${request} ${actions.join(", ")}`));
  return texts.length === 0 ? [] : [`inferred matches: ${texts.join(" · ")}`];
}
