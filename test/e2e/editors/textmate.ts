/**
 * A minimal TextMate tokenizer for the grammar in `editors/`, which has only `match` rules. The leftmost match wins,
 * and ties go to the earlier rule.
 */
import { readFileSync } from "node:fs";

interface Rule {
  readonly name?: string;
  readonly match: string;
  readonly captures?: Readonly<Record<string, { readonly name: string }>>;
}
interface Grammar {
  readonly patterns: readonly { readonly include: string }[];
  readonly repository: Readonly<Record<string, Rule>>;
}

const grammar = JSON.parse(readFileSync("editors/lockstep.tmLanguage.json", "utf8")) as Grammar;
const rules = grammar.patterns.map(({ include }) => {
  const rule = grammar.repository[include.slice(1)];
  if (!rule) throw new Error(`no rule ${include}`);
  return { rule, pattern: new RegExp(rule.match, "dgu") };
});

interface Token {
  readonly text: string;
  readonly scope: string;
}

export function tokenize(line: string): { readonly tokens: readonly Token[]; readonly left: string } {
  const tokens: Token[] = [];
  let left = "";
  let at = 0;
  while (at < line.length) {
    let best: { readonly match: RegExpExecArray; readonly rule: Rule } | undefined;
    for (const { rule, pattern } of rules) {
      pattern.lastIndex = at;
      const match = pattern.exec(line);
      if (match && match[0] !== "" && (!best || match.index < best.match.index)) best = { match, rule };
    }
    left += line.slice(at, best?.match.index ?? line.length);
    if (!best) break;
    const { match, rule } = best;
    if (rule.name) tokens.push({ text: match[0], scope: rule.name });
    for (const [group, { name }] of Object.entries(rule.captures ?? {})) {
      const text = match[Number(group)];
      if (text !== undefined) tokens.push({ text, scope: name });
    }
    at = match.index + match[0].length;
  }
  return { tokens, left: left.trim() };
}

/** Returns the scope that the grammar assigns to `text` in `line`. */
export const scopeOf = (line: string, text: string) =>
  tokenize(line).tokens.find((token) => token.text === text)?.scope;
