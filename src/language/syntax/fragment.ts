/**
 * Parses the declaration under the cursor in isolation, for completion.
 * It builds a small file from the headers of the enclosing declarations, the valid prefix of the current declaration, a
 * placeholder name at the cursor, and the tokens needed to close it. Incomplete code such as `if msg.` thus gets a
 * syntax tree, even if the rest of the file has errors. All other text is replaced with spaces, which preserves
 * offsets.
 */
import { isToken, type Lexeme } from "./lexemes.ts";
import { mayStartDeclaration } from "./lexer/balance.ts";
import { NameToken } from "./lexer/tokens.ts";
import { parse } from "./parse.ts";
import type { Unit } from "./tree/index.ts";
import { ViablePrefix } from "./viable-prefix.ts";

interface Fragment {
  /** The keywords that the grammar accepts at the cursor. */
  readonly keywords: readonly string[];
  readonly unit?: Unit;
}

interface SpacedLexeme extends Lexeme {
  /** The text between the previous token and this one, kept so that bulleted lists stay aligned. */
  readonly gap: string;
}

/** Parses the fragment around `hole`, a placeholder name at the cursor that replaces any tokens in its range. */
export function fragmentAt(text: string, lexemes: readonly Lexeme[], hole: Lexeme): Fragment {
  const { start, end } = hole;
  const code = lexemes.filter(({ kind }) => kind !== "comment");
  const before = code.filter((one) => one.end <= start);
  const all = [...before, hole, ...code.filter((one) => one.start >= end)];
  const gapAt = (at: number) => text.slice(all[at - 1]?.end ?? 0, all[at]?.start);
  const spaced = (at: number): SpacedLexeme => ({ ...all[at]!, gap: gapAt(at) });
  const declares = (at: number): boolean => {
    const next = all[at + 1];
    if (!next || !mayStartDeclaration(all[at]!.text) || !(at === 0 || gapAt(at).includes("\n"))) return false;
    return isToken(next, NameToken) || next.text === "when";
  };

  let read = readLines(pathTo(before.length, all, declares).map(spaced));
  const keywords = read.prefix.keywords();
  // Text after the cursor may also bind names: `{ p.… for p in Node }`.
  for (let at = before.length; at < all.length && !declares(at); at++) {
    // A parenthesis on the next line would turn the placeholder into a call.
    if (at === before.length + 1 && all[at]!.text === "(" && gapAt(at).includes("\n")) break;
    const next = isTrailingComma(all, at) ? read : advance(read, spaced(at));
    if (!next) break;
    read = next;
  }
  return { keywords, unit: parse({ path: "", text: `${read.written} ${read.prefix.ending()}` }).value?.units.at(-1) };
}

const isTrailingComma = (all: readonly Lexeme[], at: number): boolean =>
  /^,[)\]}]$/.test(`${all[at]?.text}${all[at + 1]?.text}`);

/**
 * The token indices of the enclosing unit, process and task headers, followed by those of the current declaration up to
 * `cursor`.
 */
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

interface PartialParse {
  readonly prefix: ViablePrefix;
  readonly written: string;
}

/**
 * Feeds the tokens to the parser line by line. If a line does not parse, drops the previous line as unfinished; if that
 * does not help, drops the offending tokens.
 */
function readLines(lexemes: readonly SpacedLexeme[]): PartialParse {
  const lines: SpacedLexeme[][] = [[]];
  for (const [at, lexeme] of lexemes.entries()) {
    if (lexeme.gap.includes("\n")) lines.push([]);
    if (!isTrailingComma(lexemes, at)) lines.at(-1)!.push(lexeme);
  }
  let above: PartialParse = { prefix: new ViablePrefix(), written: "" };
  let read = above;
  for (const line of lines) {
    const whole = (from: PartialParse) =>
      line.reduce<PartialParse | undefined>((sofar, one) => sofar && advance(sofar, one), from);
    const next = whole(read);
    const instead = next ? undefined : whole(above);
    if (!instead) above = read;
    read = next ?? instead ?? line.reduce((sofar, one) => advance(sofar, one) ?? sofar, read);
  }
  return read;
}

function advance(from: PartialParse, lexeme: SpacedLexeme): PartialParse | undefined {
  const { start, gap, text } = lexeme;
  const prefix = from.prefix.after(lexeme);
  return prefix && { prefix, written: from.written.padEnd(start - gap.length) + gap + text };
}
