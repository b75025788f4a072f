/** Words the statistics of a search. Every output takes them from here, so that one quantity has one name. */

import { plural } from "./numbers.ts";

/** Formats `288 states`, or `80 representative states` if each also stands for the states that are equivalent to it. */
export const statesText = (states: number, areRepresentatives = false): string =>
  plural(states, areRepresentatives ? "representative state" : "state");

export const cutText = (steps: number): string => `${plural(steps, "step")} cut`;

/** A smaller risk is below that of a hardware fault. */
const negligibleRisk = 1e-9;

/**
 * Formats the probability of a fingerprint collision, rounded up: `hash collision risk ≤ 2.9e-6`. Empty if whole states
 * were compared. A negligible risk needs `isVerbose`.
 */
export function collisionRiskTexts(
  { collision = 0 }: { readonly collision?: number },
  isVerbose: boolean,
): readonly string[] {
  if (collision === 0 || (collision < negligibleRisk && !isVerbose)) return [];
  const unit = 10 ** Math.floor(Math.log10(collision) - 1);
  const bound =
    collision < negligibleRisk ? `< ${negligibleRisk}` : `≤ ${(Math.ceil(collision / unit) * unit).toExponential(1)}`;
  return [`hash collision risk ${bound}`];
}
