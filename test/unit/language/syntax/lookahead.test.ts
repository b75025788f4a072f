/** Compares the parser's lookahead with Chevrotain's built-in strategy, and checks the order of the scanner's patterns. */
import { EOF, type IProduction, LLkLookaheadStrategy, NonTerminal, type OptionalProductionType } from "chevrotain";
import { expect, it } from "vitest";
import { getGrammar } from "../../../../src/language/syntax/grammar/grammar.ts";
import { LazyLookahead } from "../../../../src/language/syntax/grammar/lookahead.ts";
import { foreignSymbols } from "../../../../src/language/syntax/lexer/foreign-symbols.ts";
import { scan } from "../../../../src/language/syntax/lexer/scan.ts";
import { symbolSpellings, vocabulary } from "../../../../src/language/syntax/lexer/tokens.ts";

type Production = IProduction & { idx: number; definition?: Production[]; hasPredicates: boolean };

const below = (parent: Production): Production[] =>
  parent instanceof NonTerminal ? [] : (parent.definition ?? []).flatMap((part) => [part, ...below(part)]);

it("chooses like Chevrotain, for every decision of the grammar and every token", () => {
  const parsers = [EOF, ...vocabulary].map(({ tokenTypeIdx, ...tokenType }) => {
    const next = () => ({ tokenTypeIdx, tokenType });
    return { LA: next, LA_FAST: next };
  });
  const strategies = [new LazyLookahead(), new LLkLookaheadStrategy({ maxLookahead: 1 })];
  let decisions = 0;
  for (const rule of Object.values(getGrammar().getGAstProductions()))
    for (const production of below(rule as never)) {
      const prodType = production.constructor.name as OptionalProductionType | "Alternation";
      if (!/^(?:Alternation|Option|Repetition)/.test(prodType)) continue;
      const { idx: prodOccurrence, hasPredicates, definition = [] } = production;
      const options = { rule, prodOccurrence, hasPredicates, maxLookahead: 1, dynamicTokensEnabled: false };
      const [actual, expected] = strategies.map((strategy) => {
        const choose =
          prodType === "Alternation"
            ? strategy.buildLookaheadForAlternation(options)
            : strategy.buildLookaheadForOptional({ ...options, prodType });
        // No gates, then each half of the alternatives closed.
        return (hasPredicates ? [-1, 0, 1] : [-1]).flatMap((closed) => {
          const alternatives = definition.map((_, at) => ({ GATE: () => at % 2 !== closed }));
          return parsers.map((parser) => Reflect.apply(choose, parser, [alternatives]));
        });
      });
      expect(actual.join(), `${rule.name}: ${prodType} ${prodOccurrence}`).toBe(expected.join());
      decisions++;
    }
  expect(decisions).toBeGreaterThan(100);
});

it("has no symbol that starts with a letter, since symbols are scanned before non-ASCII names", () => {
  expect([...symbolSpellings, ...foreignSymbols.keys()].filter((symbol) => /^[\p{L}_]/u.test(symbol))).toEqual([]);
});

it("scans a name as a whole, wherever its first non-ASCII character is", () => {
  const images = scan("größe ärger x∈y 𝑥1 a\u0301").tokens.map(({ image }) => image);
  expect(images).toEqual(["größe", "ärger", "x", "∈", "y", "𝑥1", "a\u0301"]);
});
