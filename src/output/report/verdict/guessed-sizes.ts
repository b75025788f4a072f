/** Tells the user which `grow` matches the sizes that Lockstep has guessed. */
import type { GrowthGuess } from "../../../traces/logs/index.ts";

/** `widened` has the types that grew although no parameter sizes them. */
export function guessNote(guessed: readonly string[], widened: readonly string[] = []): string {
  const list = `\`grow: [${guessed.map((name) => JSON.stringify(name)).join(", ")}]\``;
  const more = widened.length > 0 ? ", and add a parameter for each widened type" : "";
  return `what may grow was guessed; to declare it, write ${list}${more}`;
}

/** One note for all the guesses of a check, if it has any. */
export function guessNotes(guesses: readonly GrowthGuess[] = []): readonly string[] {
  const all = (part: keyof GrowthGuess): readonly string[] => [...new Set(guesses.flatMap((one) => one[part]))];
  return guesses.length > 0 ? [guessNote(all("grow"), all("widened"))] : [];
}
