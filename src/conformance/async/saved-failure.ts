/** The format of a failure that `replay` runs again. Its steps are the labels of `run.ts`. */
import type { SavedFailure } from "./outcome.ts";

/** Increase it when the labels change, and keep reading the older ones. */
const version = 1;
const format = `lockstep/explore/${version}`;

export const savedFailureOf = (steps: readonly string[], seed: number): SavedFailure => ({
  format,
  ...(seed === 0 ? {} : { seed }),
  steps,
});

/** `name` says where the data comes from. */
export function readSavedFailure(data: unknown, name: string): SavedFailure | { readonly problem: string } {
  const { format: given, steps, seed = 0 } = Object(data);
  const givenVersion = /^lockstep\/explore\/([1-9]\d*)$/.exec(String(given))?.[1];
  if (givenVersion === undefined)
    return { problem: `${name} is not a saved failure of \`explore\`: its \`format\` is not "${format}"` };
  if (Number(givenVersion) > version)
    return {
      problem: `${name} was saved in the format \`${given}\` by a newer version of Lockstep, and this version reads \`${format}\`; upgrade Lockstep, or save the failure again`,
    };
  if (!Array.isArray(steps) || steps.some((step) => typeof step !== "string") || !Number.isSafeInteger(seed))
    return { problem: `${name} is damaged: \`steps\` must be a list of strings, and \`seed\` an integer` };
  return savedFailureOf(steps, seed);
}
