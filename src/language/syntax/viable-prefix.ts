/**
 * Tracks a viable prefix: the start of a file that can still be completed to a valid one. It computes the keywords that
 * may follow and the shortest completion. It walks the grammar recorded by the parser along all alternatives at once,
 * because the gates that choose between alternatives need more lookahead than is available.
 */
import {
  Alternation,
  type IProduction,
  NonTerminal,
  Option,
  Repetition,
  RepetitionMandatory,
  RepetitionMandatoryWithSeparator,
  RepetitionWithSeparator,
  Terminal,
  type TokenType,
} from "chevrotain";
import { cached } from "../../base/support/index.ts";
import { leadingNames } from "./grammar/expressions.ts";
import { getGrammar } from "./grammar/grammar.ts";
import { isToken, type Lexeme } from "./lexemes.ts";
import { allKeywords, Integer, NameToken, TextToken, Word } from "./lexer/tokens.ts";

type Sequence = readonly IProduction[];

const known = new WeakMap<IProduction, readonly Sequence[]>();

/** The expansions of a production, in the parser's order of preference. */
const alternativesOf = (production: IProduction): readonly Sequence[] =>
  cached(known, production, () => expand(production));

function expand(production: IProduction): readonly Sequence[] {
  const { definition } = production as IProduction & { definition: IProduction[] };
  if (production instanceof Alternation) return definition.map((one) => [one]);
  if (production instanceof Option) return [definition, []];
  if (production instanceof Repetition) return [[...definition, production], []];
  if (production instanceof RepetitionMandatory) return [[...definition, new Repetition({ definition })]];
  if (production instanceof RepetitionWithSeparator || production instanceof RepetitionMandatoryWithSeparator) {
    const more = new Repetition({ definition: [new Terminal({ terminalType: production.separator }), ...definition] });
    return production instanceof RepetitionWithSeparator ? [[...definition, more], []] : [[...definition, more]];
  }
  // The `assignment` rule returns early for a procedure call, which the recorded grammar does not show.
  return ruleOf(production) === "assignment" ? [definition, [rule("name"), rule("callArguments")]] : [definition];
}

const rule = (name: string): IProduction => getGrammar().getGAstProductions()[name]!;
const ruleOf = (production: IProduction) => (production instanceof NonTerminal ? production.nonTerminalName : "");

/** Rules that appear to start with any expression, but whose gates reject keywords. */
const gated = new Set(["assignment", "rangeType", "typeArgument"]);

/**
 * A stack of the productions that remain to be parsed in one rule. Stacks are interned, so equal stacks are the same
 * object. All parses that enter a rule at the same token share its stacks (a graph-structured stack). Otherwise each
 * level of `min(min(…` would double their number.
 */
class Stack {
  /** If this stack is empty, the stacks that continue after the rule. */
  readonly callers = new Set<Stack>();
  readonly #above = new Map<IProduction, Stack>();

  constructor(
    readonly top?: IProduction,
    readonly rest?: Stack,
  ) {}

  push(sequence: Sequence): Stack {
    return sequence.reduceRight<Stack>((stack, production) => {
      const higher = stack.#above.get(production) ?? new Stack(production, stack);
      stack.#above.set(production, higher);
      return higher;
    }, this);
  }
}

export class ViablePrefix {
  readonly #stacks: readonly Stack[];
  readonly #likeliest: readonly Stack[];

  /** `likeliest` holds the stacks in which the last word was not parsed as a name. */
  constructor(stacks: readonly Stack[] = [new Stack().push([rule("file")])], likeliest = stacks) {
    this.#stacks = stacks;
    this.#likeliest = likeliest;
  }

  after(lexeme: Lexeme): ViablePrefix | undefined {
    const excluded = new Set(
      Object.entries(leadingNames).flatMap(([name, names]) => (names.includes(lexeme.text) ? [] : name)),
    );
    const shifts = shiftsOf(this.#stacks, excluded).filter(({ token }) => isToken(lexeme, token));
    const restsOf = (some: typeof shifts) => [...new Set(some.map(({ rest }) => rest))];
    return shifts.length > 0
      ? new ViablePrefix(restsOf(shifts), restsOf(shifts.filter(({ token }) => !isAnyWord(token))))
      : undefined;
  }

  keywords(): readonly string[] {
    const wordsAfter = (stacks: readonly Stack[]) =>
      [...new Set(shiftsOf(stacks, gated).map(({ token }) => token))].flatMap((token) =>
        [...allKeywords()].filter((text) => isToken({ kind: "keyword", text }, token)).map((text) => ({ token, text })),
      );
    // The keyword `count` is never followed by a word, so if a word follows, `count` was a name.
    const likely = wordsAfter(this.#likeliest);
    return (likely.length > 0 ? likely : wordsAfter(this.#stacks)).flatMap(({ token, text }) =>
      isAnyWord(token) ? [] : text,
    );
  }

  /** The shortest token sequence that completes the file. */
  ending(): string {
    const endings = new Map<Stack, readonly string[]>();
    const endingOf = (stack: Stack): readonly string[] =>
      cached(endings, stack, () => {
        const { top, rest, callers } = stack;
        if (top && rest) return [...shortest(top), ...endingOf(rest)];
        return callers.size > 0 ? shortestOf([...callers].map(endingOf)) : [];
      });
    return shortestOf(this.#stacks.map(endingOf)).join(" ");
  }
}

const isAnyWord = (token: TokenType): boolean => token === NameToken || token === Word;

/** The tokens that can come next, each with the stack that remains after it. */
function shiftsOf(stacks: readonly Stack[], without?: ReadonlySet<string>) {
  const found: { token: TokenType; rest: Stack }[] = [];
  const seen = new Set<Stack>();
  const entered = new Map<string, Stack>();
  const enter = (name: string, caller: Stack): Stack => {
    const bottom = cached(entered, name, () => new Stack());
    bottom.callers.add(caller);
    // The rule can be empty, and has already returned to its other callers.
    if (seen.has(bottom)) visit(caller);
    return bottom;
  };
  const visit = (stack: Stack): void => {
    if (seen.has(stack)) return;
    seen.add(stack);
    const { top, rest, callers } = stack;
    if (!top || !rest) callers.forEach(visit);
    else if (top instanceof Terminal) found.push({ token: top.terminalType, rest });
    else if (!without?.has(ruleOf(top))) {
      const below = top instanceof NonTerminal ? enter(ruleOf(top), rest) : rest;
      for (const sequence of alternativesOf(top)) visit(below.push(sequence));
    }
  };
  stacks.forEach(visit);
  return found;
}

const shortestOf = (lists: readonly (readonly string[])[]) => lists.reduce((a, b) => (b.length < a.length ? b : a));

const samples = new Map([
  [NameToken, "_"],
  [Word, "_"],
  [Integer, "0"],
  [TextToken, '""'],
]);
/** Recursive rules, whose shortest expansion is a single name. */
const recursive = new Set(["expression", "range", "operand", "operandWithPrefixes", "type", "boundName"]);

function shortest(production: IProduction): readonly string[] {
  if (production instanceof Terminal) return [samples.get(production.terminalType) ?? production.terminalType.name];
  if (recursive.has(ruleOf(production))) return ["_"];
  const alternatives = alternativesOf(production);
  return alternatives.at(-1)?.length === 0
    ? []
    : shortestOf(alternatives.map((sequence) => sequence.flatMap(shortest)));
}
