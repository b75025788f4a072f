/** Relates the type of a client's request to the name of an action. */

const wordsOf = (name: string): readonly string[] =>
  name
    .replace(/(\p{Ll}|\p{N})(\p{Lu})/gu, "$1 $2")
    .toLowerCase()
    .split(/[ _-]+/);

/** A name such as `payTimeout` says that the action did not happen. */
const failureWords = /^(?:timeout|timer|timed|deadline|expired|failed|failure|error|rejected)$/;

/** Returns the action that a request is named after: `ship` for `SHIP`, `orders/ship`, `ship_order` or `shipOrder`. */
export function actionNamedBy(type: string, actions: readonly string[]): string | undefined {
  if (actions.includes(type)) return type;
  const words = wordsOf(type.split(/[/.:]/).at(-1)!);
  for (let count = words.length; count > 0; count--) {
    const name = words.slice(0, count).join("");
    const action = actions.find((one) => one.replaceAll("_", "").toLowerCase() === name);
    if (action !== undefined || failureWords.test(words[count - 1]!)) return action;
  }
  return undefined;
}
