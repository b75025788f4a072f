/**
 * Balances brackets before parsing. The parser would report a missing brace far from the cause and then misparse the
 * rest of the file. If brackets do not match, this pass uses indentation to find the unclosed one, reports it, and
 * inserts a closing bracket. Files whose brackets match are unchanged, whatever their indentation.
 */

import type { IToken } from "chevrotain";
import { type Diagnostic, type Fix, lineStarts, positionAt, replace, type Source } from "../../../base/source/index.ts";
import { maxBracketDepth } from "./limits.ts";
import { retype, tokenSpan, tokenTypeFor } from "./tokens.ts";

const closers: ReadonlyMap<string, string> = new Map(Object.entries({ "(": ")", "[": "]", "{": "}" }));
const isCloser = (image: string) => image === ")" || image === "]" || image === "}";

/** Words that start a declaration when they are first on a line and followed by another word. */
export const declarationWords: ReadonlySet<string> = new Set([
  "param",
  "assume",
  "type",
  "message",
  "network",
  "state",
  "ghost",
  "shared",
  "durable",
  "volatile",
  "process",
  "on",
  "urgent",
  "action",
  "task",
  "procedure",
  "define",
  "fault",
  "fair",
  "satisfies",
  "refines",
  "axiom",
  "invariant",
  "property",
  "reachable",
  "possible",
  "terminal",
  "constraint",
  "initially",
  "object",
  "history",
  "check",
  "run",
  "theory",
  "model",
  "replace",
  "step",
]);

/** These start declarations too, but must not close brackets, since a valid model may start any line with such a name. */
const proofWords: ReadonlySet<string> = new Set(["lemma", "proof", "loop", "after", "include"]);

export const mayStartDeclaration = (word: string): boolean => declarationWords.has(word) || proofWords.has(word);

const isWord = (token: IToken | undefined) => token !== undefined && /^[\p{L}_]/u.test(token.image);

/** An unmatched closing bracket. It is reported only if there is no other error between `since` and the bracket. */
interface UnmatchedCloser {
  readonly since: number;
  readonly diagnostic: Diagnostic;
}

/** The range between an unclosed bracket and the closing bracket that was inserted for it. */
interface Gap {
  readonly start: number;
  readonly end: number;
}

export interface Balanced {
  readonly tokens: IToken[];
  readonly diagnostics: readonly Diagnostic[];
  readonly unmatchedClosers: readonly UnmatchedCloser[];
  readonly gaps: readonly Gap[];
  readonly tooDeep: boolean;
}

/** Checks whether the brackets match, and finds the first one that exceeds the nesting limit. */
function inspect(tokens: readonly IToken[]): { readonly matched: boolean; readonly tooDeep: IToken | undefined } {
  const open: string[] = [];
  let matched = true;
  for (const token of tokens) {
    const closer = closers.get(token.image);
    if (closer !== undefined) {
      open.push(closer);
      if (open.length > maxBracketDepth) return { matched, tooDeep: token };
    } else if (isCloser(token.image) && open.pop() !== token.image) matched = false;
  }
  return { matched: matched && open.length === 0, tooDeep: undefined };
}

interface Opener {
  readonly token: IToken;
  readonly closer: string;
  /** The indentation of the line that contains the bracket. */
  readonly indentation: number;
  /** The same, counting bullets as indentation. The formatter aligns a closing bracket with it. */
  readonly itemIndentation: number;
}

class Balancer {
  readonly #open: Opener[] = [];
  readonly #result: IToken[] = [];
  readonly #diagnostics: Diagnostic[] = [];
  readonly #unmatchedClosers: UnmatchedCloser[] = [];
  readonly #gaps: Gap[] = [];
  readonly #starts: readonly number[];
  #line = -1;
  #indentation = 0;
  #itemIndentation = 0;
  readonly #source: Source;
  readonly #tokens: readonly IToken[];

  constructor(source: Source, tokens: readonly IToken[]) {
    this.#source = source;
    this.#tokens = tokens;
    this.#starts = lineStarts(source);
  }

  run(): Balanced {
    for (const [index, token] of this.#tokens.entries()) {
      const first = this.#startsLine(token);
      if (first && declarationWords.has(token.image) && isWord(this.#tokens[index + 1])) this.#closeBefore(index);
      const closer = closers.get(token.image);
      if (closer !== undefined)
        this.#open.push({ token, closer, indentation: this.#indentation, itemIndentation: this.#itemIndentation });
      if (this.#open.length > maxBracketDepth) return tooDeepResult(this.#source, token, this.#tokens);
      if (isCloser(token.image)) this.#close(token, first);
      else this.#result.push(token);
    }
    const last = this.#tokens.at(-1);
    while (this.#open.length > 0 && last) this.#insertCloser(tokenSpan(this.#source, last).end);
    const tokens = this.#result;
    const diagnostics = this.#diagnostics;
    const unmatchedClosers = this.#unmatchedClosers;
    const gaps = this.#gaps;
    return { tokens, diagnostics, unmatchedClosers, gaps, tooDeep: false };
  }

  /** Whether `token` is the first on its line. If so, records its column as the current indentation. */
  #startsLine(token: IToken): boolean {
    const line = positionAt(this.#source, token.startOffset).line;
    if (line === this.#line) return false;
    this.#line = line;
    this.#indentation = token.startOffset - (this.#starts[line - 1] ?? 0);
    const bullets = /(?:(?:∧|∨|and|or) +)*/y;
    bullets.lastIndex = token.startOffset;
    this.#itemIndentation = this.#indentation + bullets.exec(this.#source.text)![0].length;
    return true;
  }

  /** Before a declaration, closes every open bracket whose line is indented at least as far as the declaration. */
  #closeBefore(index: number): void {
    const outside = this.#open.findIndex((opener) => opener.indentation >= this.#indentation);
    if (outside < 0) return;
    const previous = this.#tokens[index - 1];
    const offset = previous ? tokenSpan(this.#source, previous).end : 0;
    while (this.#open.length > outside) this.#insertCloser(offset);
  }

  #close(token: IToken, first: boolean): void {
    const fits = (opener: Opener) => opener.closer === token.image;
    const aligned = first
      ? this.#open.findLastIndex((opener) => fits(opener) && opener.indentation === this.#indentation)
      : -1;
    const wanted = aligned >= 0 ? aligned : this.#open.findLastIndex(fits);
    const opener = this.#open[wanted];
    const deeper = first && token.image === "}" && opener !== undefined && this.#indentation > opener.itemIndentation;
    const acrossBrace = token.image !== "}" && this.#open.at(-1)?.closer === "}";
    if (!opener || deeper || acrossBrace) {
      const span = tokenSpan(this.#source, token);
      const message = `unmatched \`${token.image}\``;
      this.#unmatchedClosers.push({
        since: this.#open.at(-1)?.token.startOffset ?? 0,
        diagnostic: { rule: "unbalanced", span, message, found: `\`${token.image}\``, fix: replace(span, "") },
      });
      return;
    }
    while (this.#open.length > wanted + 1) this.#insertCloser(token.startOffset);
    this.#open.pop();
    this.#result.push(token);
  }

  /**
   * A fix that inserts the missing `}` of a multi-line block. For other brackets, indentation does not show where they
   * end.
   */
  #closingFix({ token, closer, indentation }: Opener, offset: number): Fix | undefined {
    const source = this.#source;
    const inside = source.text.slice(token.startOffset + 1, offset);
    if (closer !== "}" || !/^\s*(?:\/\/.*)?\r?\n/.test(inside)) return undefined;
    const start = offset - (inside.length - inside.trimEnd().length);
    return replace({ source, start, end: start }, `\n${" ".repeat(indentation)}}`);
  }

  #insertCloser(offset: number): void {
    const opener = this.#open.pop();
    if (!opener) return;
    this.#diagnostics.push({
      rule: "unbalanced",
      span: tokenSpan(this.#source, opener.token),
      message: `unclosed \`${opener.token.image}\``,
      expected: `\`${opener.closer}\``,
      fix: this.#closingFix(opener, offset),
    });
    const closer: IToken = { ...opener.token, image: opener.closer, startOffset: offset, endOffset: offset - 1 };
    const type = tokenTypeFor(opener.closer);
    if (type) retype(closer, type);
    this.#result.push(closer);
    if (opener.closer !== "}") this.#gaps.push({ start: opener.token.startOffset, end: offset });
  }
}

function tooDeepResult(source: Source, token: IToken, tokens: readonly IToken[]): Balanced {
  const diagnostic: Diagnostic = {
    rule: "too-deep",
    span: tokenSpan(source, token),
    message: `brackets are nested more than ${maxBracketDepth} levels deep`,
  };
  return { tokens: [...tokens], diagnostics: [diagnostic], unmatchedClosers: [], gaps: [], tooDeep: true };
}

/** Repairs the brackets in `tokens`, and reports those that are missing or unmatched. */
export function balanceBrackets(source: Source, tokens: IToken[]): Balanced {
  const { matched, tooDeep } = inspect(tokens);
  if (tooDeep) return tooDeepResult(source, tooDeep, tokens);
  return matched
    ? { tokens, diagnostics: [], unmatchedClosers: [], gaps: [], tooDeep: false }
    : new Balancer(source, tokens).run();
}
