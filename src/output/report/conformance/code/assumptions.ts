/** Lists what a verdict about code leaves out: uncompared variables, merged states, and requests that were not offered. */

import type { MergedStates, Report } from "../../../../conformance/protocol/definition/index.ts";
import { type Checked, type Omission, omissions, type Suite } from "../../checks/checked.ts";
import { factLength, type Verbosity } from "../../summary/facts.ts";
import { printable } from "../../text/escape.ts";
import { count, plural } from "../../text/numbers.ts";

export type Assumptions = Pick<Report, "merged" | "uncompared" | "assumedValid" | "sampled">;

const criteria: Readonly<Record<MergedStates["by"], string>> = {
  id: "states with the same id are merged",
  shows: "states that show the same are merged",
  unchanged: "inputs that the program reports as `unchanged` are dropped",
};

export function assumptionChecks(
  { merged = [], uncompared = [], assumedValid = [], sampled = [] }: Assumptions,
  suite: Suite,
): readonly Checked[] {
  const declared: readonly Omission[] = [
    uncompared.length > 0 && [
      `comparison of ${uncompared.join(", ")}`,
      "listed as `uncompared`, or `optional` in the model",
    ],
    ...assumedValid.map((action): Omission => [`invalid arguments of ${action}`, "listed in `assumeValid`"]),
    ...merged.map(
      ({ process, by, assumption, merges, tested }): Omission => [
        `every input history of ${process}`,
        `${printable(assumption ?? criteria[by])}; ${count(tested)} of ${plural(merges, "merge")} tested with a second history`,
      ],
    ),
  ];
  const reason = "its type is large, so only values near its domain were offered";
  const large = sampled.map((parameter): Omission => [`every invalid argument of ${parameter}`, reason]);
  return [...omissions(suite, declared, "not requested"), ...omissions(suite, large)];
}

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

/**
 * Lists the matches that an input's name does not imply. Each entry begins with its input, as in `sequences`. If they do
 * not fit on a line, it names the inputs.
 */
export function sequenceFact(sequences: readonly (readonly string[])[], { verbose }: Verbosity): string | undefined {
  if (sequences.length === 0) return undefined;
  const whole = `inferred matches: ${sequences.map(([request, ...actions]) => `${request} ${actions.join(", ")}`).join("; ")}`;
  const inputs = new Set(sequences.map(([request]) => request!.replace(/:$/, "")));
  return printable(verbose || whole.length <= factLength ? whole : `inferred matches for ${[...inputs].join(", ")}`);
}
