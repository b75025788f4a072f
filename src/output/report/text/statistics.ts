/** Words the statistics of a search. Every output takes them from here, so that one quantity has one name. */

import { plural } from "./numbers.ts";

/** Formats `288 states`, or `80 representative states` if each also stands for the states that are equivalent to it. */
export const statesText = (states: number, areRepresentatives = false): string =>
  plural(states, areRepresentatives ? "representative state" : "state");

export const cutText = (steps: number): string => `${plural(steps, "step")} cut`;

interface Cuts {
  readonly cut: number;
  readonly cutBy?: readonly { readonly bound: string; readonly steps: number }[];
  readonly fullNetworks?: readonly { readonly bound: string; readonly overflow: keyof typeof overflowEffects }[];
}

const overflowEffects = { drop: "dropped a send", block: "blocked a send", error: "refused a duplicate" };

/** `812 steps cut by MaxTerm = 2`, and what each full network has done. */
export const cutTexts = ({ cut, cutBy = [], fullNetworks = [] }: Cuts): readonly string[] => [
  ...(cutBy.length === 0 && cut > 0 ? [cutText(cut)] : cutBy.map((one) => `${cutText(one.steps)} by ${one.bound}`)),
  ...fullNetworks.map(({ bound, overflow }) => `full network: ${bound} (${overflowEffects[overflow]})`),
];

/** A smaller risk is below that of a hardware fault. */
const negligibleRisk = 1e-9;
/** A larger risk is among what a verdict leaves out. */
const notableRisk = 1e-6;

/**
 * Formats the probability of a fingerprint collision, rounded up: `hash collision risk ≤ 2.9e-6`. Undefined if whole
 * states were compared.
 */
export function collisionRiskText({ collision = 0 }: { readonly collision?: number }): string | undefined {
  if (collision === 0) return undefined;
  const unit = 10 ** Math.floor(Math.log10(collision) - 1);
  const bound =
    collision < negligibleRisk ? `< ${negligibleRisk}` : `≤ ${(Math.ceil(collision / unit) * unit).toExponential(1)}`;
  return `hash collision risk ${bound}`;
}

export const notableRiskText = (statistics: { readonly collision?: number }): string | undefined =>
  (statistics.collision ?? 0) > notableRisk ? `states that a hash hides: ${collisionRiskText(statistics)}` : undefined;
