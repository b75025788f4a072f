/** Shortens the text of an expression or a value. */

/** A text stays whole unless cutting it saves this many characters. */
const minSaved = 12;

/**
 * Cuts `text` at the last space within `limit` characters, and closes its open brackets. Every omission is marked, also
 * after a bracket: `count(a in P where …) + …`.
 */
export function abbreviate(text: string, limit: number): string {
  const end = text.lastIndexOf(" ", limit);
  if (end < 0 || text.length <= limit) return text;
  const [, ...tails] = splitAtClosers(text.slice(end));
  const short = `${text.slice(0, end)} …${tails.map(elided).join("")}`;
  return short.length + minSaved <= text.length ? short : text;
}

/** Splits `text` before each closing bracket that it does not open itself. */
function splitAtClosers(text: string): readonly string[] {
  const parts: string[] = [];
  let [depth, start] = [0, 0];
  for (const { 0: bracket, index } of text.matchAll(/[()[\]{}]/g)) {
    if ("([{".includes(bracket)) depth++;
    else if (depth > 0) depth--;
    else {
      parts.push(text.slice(start, index));
      start = index;
    }
  }
  return [...parts, text.slice(start)];
}

/** Keeps a closing bracket and the comma or operator after it. */
const elided = (tail: string): string =>
  tail.trim().length === 1 ? tail.trim() : `${/^.(?:,| \S+(?= ))?/.exec(tail)![0]} …`;
