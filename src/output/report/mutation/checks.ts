/** What a mutation adds to the verdict of a run. */
import type { Mutation } from "../../../checker/mutation/index.ts";
import type { Checked } from "../checks/checked.ts";
import type { Warning } from "../checks/warnings.ts";
import { undecidedByStop } from "../verdict/verdict-line.ts";

export function checksOfMutation({ job, limit, undecidedProperties }: Mutation): readonly Checked[] {
  const subject = { suite: job.name, file: job.path, name: "mutation", place: job.configuration.span };
  if (limit) return [{ ...subject, ...undecidedByStop({ limit }) }];
  return undecidedProperties.map((name) => ({
    ...subject,
    verdict: "undecided",
    reason: `it is undecided whether ${name} is weak`,
  }));
}

export const warningsOfMutation = ({ weak, survivors, staleComments }: Mutation): readonly Warning[] => [
  ...weak,
  ...survivors,
  ...staleComments,
];
