/** Shortens the text of an expression or a value. */

/** A text stays whole unless cutting it saves this many characters. */
const minSaved = 12;
const closers: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" };

/** Cuts `text` at the last space within `limit` characters, and closes its open brackets: `count(a in P where …)`. */
export function abbreviate(text: string, limit: number): string {
  const end = text.lastIndexOf(" ", limit);
  if (end < 0 || text.length <= limit) return text;
  const open: string[] = [];
  for (const character of text.slice(0, end)) {
    if (character === open[0]) open.shift();
    else if (character in closers) open.unshift(closers[character]!);
  }
  const short = `${text.slice(0, end)} …${open.join("")}`;
  return short.length + minSaved <= text.length ? short : text;
}
