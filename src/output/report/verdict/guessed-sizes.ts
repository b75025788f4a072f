/** Tells the user which `grow` matches the sizes that Lockstep has guessed. */

/** `widened` has the types that grew although no parameter sizes them. */
export function guessNote(guessed: readonly string[], widened: readonly string[] = []): string {
  const list = `\`grow: [${guessed.map((name) => JSON.stringify(name)).join(", ")}]\``;
  const more = widened.length > 0 ? ", and add a parameter for each widened type" : "";
  return `what may grow was guessed; to declare it, write ${list}${more}`;
}
