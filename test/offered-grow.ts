/** For tests that follow the advice of a run which exceeds a size without `grow`. */

/** The list that a verdict offers if a run exceeds a size. */
export function offeredGrow(text: string): readonly string[] | undefined {
  const list = /write `grow: (\[".*?\])`/.exec(text.replace(/\s+/g, " "))?.[1];
  return list && JSON.parse(list);
}
