/**
 * The declaration that is being typed, as a small file of its own: the heads of what it stands in, the declaration as far as it
 * is grammatical, a name at the cursor, and whatever ends it. So `if msg.` has a tree, whatever is wrong elsewhere.
 */
import { isToken, type Lexeme } from "./lexemes.ts";
import { declarationWords } from "./lexer/balance.ts";
import { NameToken } from "./lexer/tokens.ts";
import { parse } from "./parse.ts";
import type { Unit } from "./tree/index.ts";
import { ViablePrefix } from "./viable-prefix.ts";

/** The name at the cursor. */
export const holeName = "_cursor_";

export interface Fragment {
  /** Those that the grammar takes at the cursor. */
  readonly keywords: readonly string[];
  readonly unit?: Unit;
}

interface Placed extends Lexeme {
  /** What stands before it, so that lists keep their columns. */
  readonly gap: string;
}

/** `start` and `end` are those of the word at the cursor, which may be empty. */
export function fragmentAt(text: string, lexemes: readonly Lexeme[], start: number, end: number): Fragment {
  const code = lexemes.filter(({ kind }) => kind !== "comment");
  const before = code.filter((one) => one.end <= start);
  const hole: Lexeme = { kind: "name", text: holeName, start, end };
  const all = [...before, hole, ...code.filter((one) => one.start >= end)];
  const gapAt = (at: number) => text.slice(all[at - 1]?.end ?? 0, all[at]?.start);
  const placed = (at: number): Placed => ({ ...all[at]!, gap: gapAt(at) });
  const declares = (at: number): boolean => {
    const next = all[at + 1];
    if (!next || !declarationWords.has(all[at]!.text) || !(at === 0 || gapAt(at).includes("\n"))) return false;
    return isToken(next, NameToken) || next.text === "when";
  };

  const empty = new ViablePrefix();
  const read = readLines(empty, pathTo(before.length, all, declares).map(placed));
  const keywords = read.prefix.keywords();
  let { prefix, written } = read;
  // What follows may bind names too: `{ p.… for p in Node }`.
  for (let at = before.length; at < all.length && !declares(at); at++) {
    const next = all[at]!.text === "," && isCloser(all[at + 1]) ? prefix : prefix.after(all[at]!);
    if (!next) break;
    if (next !== prefix) written += gapAt(at) + all[at]!.text;
    prefix = next;
  }
  return { keywords, unit: parse({ path: "", text: `${written} ${prefix.ending()}` }).value?.units.at(-1) };
}

const isCloser = (lexeme: Lexeme | undefined): boolean => /^[)\]}]$/.test(lexeme?.text ?? "");

/** The places of the declaration up to `cursor`, behind those of the heads of its unit, process and task. */
function pathTo(cursor: number, all: readonly Lexeme[], declares: (at: number) => boolean): readonly number[] {
  let path: number[] = [];
  let end = cursor;
  let depth = 0;
  for (let at = cursor - 1; at >= 0; at--) {
    const { text } = all[at]!;
    if (text === "{") depth++;
    else if (text === "}") depth--;
    if (at > 0 && !declares(at)) continue;
    const head = `${text} ${all[at + 1]?.text}`;
    const isUnit = /^(?:model|theory) /.test(head);
    if (end === cursor || isUnit || (depth > 0 && /^(?:replace |shared )?(?:process|task|object)\b/.test(head))) {
      path = [...Array.from({ length: end - at }, (_, i) => at + i), ...path];
      depth = 0;
    }
    if (isUnit) break;
    end = at;
  }
  return path;
}

interface Read {
  readonly prefix: ViablePrefix;
  readonly written: string;
}

/** Where a line does not fit, the one above it is unfinished or it is wrong itself: one of them is left out. */
function readLines(prefix: ViablePrefix, lexemes: readonly Placed[]): Read {
  const lines: Placed[][] = [[]];
  for (const [at, lexeme] of lexemes.entries()) {
    if (lexeme.gap.includes("\n")) lines.push([]);
    if (lexeme.text !== "," || !isCloser(lexemes[at + 1])) lines.at(-1)!.push(lexeme);
  }
  let above: Read = { prefix, written: "" };
  let read = above;
  for (const line of lines) {
    const next = readLine(read, line);
    if (next) above = read;
    read = next ?? readLine(above, line) ?? read;
  }
  return read;
}

function readLine(from: Read, line: readonly Placed[]): Read | undefined {
  const prefix = line.reduce<ViablePrefix | undefined>((sofar, lexeme) => sofar?.after(lexeme), from.prefix);
  return prefix && { prefix, written: from.written + line.map(({ gap, text }) => gap + text).join("") };
}
