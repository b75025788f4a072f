/** Decides which generated expressions may be an operand of `old` (see the rule `frozen-name`). */

interface Variables {
  readonly state: readonly { readonly name: string }[];
  readonly kinds: readonly { readonly fields: readonly { readonly name: string }[] }[];
}

/**
 * Whether `old(text)` is valid, with every local keeping its value. An operand with a local must also read a variable. It
 * must have no Bool local, which could be a condition that is passed by name; the fuzzer `names` covers those.
 */
export function canBeOld(
  text: string,
  { state, kinds }: Variables,
  inScope: readonly { readonly text: string; readonly isBool: boolean }[],
): boolean {
  const words: readonly string[] = text.match(/\w+/g) ?? [];
  const variables = [...state, ...kinds.flatMap(({ fields }) => fields)].map(({ name }) => name);
  const locals = inScope.filter((one) => words.includes(one.text) && !variables.includes(one.text));
  return (
    locals.length === 0 || (variables.some((name) => words.includes(name)) && !locals.some(({ isBool }) => isBool))
  );
}
