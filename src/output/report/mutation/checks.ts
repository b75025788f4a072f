/** What a mutation adds to the verdict of a run. */
import type { Mutation } from "../../../checker/mutation/index.ts";
import type { Checked } from "../checks/checked.ts";
import type { Warning } from "../checks/warnings.ts";
import { limitTexts } from "../verdict/verdict-line.ts";

export function checksOfMutation({ job, limit, undecidedProperties }: Mutation): readonly Checked[] {
  const check = {
    suite: job.name,
    file: job.path,
    name: "mutation",
    place: job.configuration.span,
    verdict: "undecided",
  } as const;
  if (limit) return [{ ...check, reason: limitTexts[limit], cause: limit === "interrupted" ? "interrupt" : undefined }];
  return undecidedProperties.map((name) => ({ ...check, reason: `it is undecided whether ${name} is weak` }));
}

export const warningsOfMutation = ({ weak, survivors, staleComments }: Mutation): readonly Warning[] => [
  ...weak,
  ...survivors,
  ...staleComments,
];
