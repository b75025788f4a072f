/**
 * Defines the tokens of the language. `scan.ts` recognizes only token shapes (word, symbol, string, comment),
 * and the tables here map each word and symbol to its token type. Classifying words after lexing lets a word such as
 * `state` be a keyword in one position and a name in another. It also means that startup compiles seven patterns
 * instead of two hundred.
 */
import { createToken, type IToken, Lexer, type TokenType } from "chevrotain";
import type { Source, Span } from "../../../base/source/index.ts";
import { level, type Operator, operators } from "./operators.ts";

/**
 * Creates a token type. Categories are assigned directly so that the parser resolves them once; `createToken`
 * would do so for every new member.
 */
function category(name: string, ...categories: TokenType[]): TokenType {
  return Object.assign(createToken({ name, pattern: Lexer.NA }), { CATEGORIES: categories });
}

/** Any word, including reserved ones. Allowed after `.` and as a field name. */
export const Word = category("a word");
/** A word that is not reserved, and so is a valid name for a declaration. */
export const NameToken = category("a name", Word);
/** Operator categories: infix, prefix, list bullets, and the operators allowed in a range (`..` and arithmetic). */
export const InfixOperator = category("an operator");
export const PrefixOperator = category("a prefix operator");
export const Bullet = category("`∧` or `∨`");
export const RangeOperator = category("an arithmetic operator", InfixOperator);
export const RelationTest = category("is or at");

// Words

const contextualWords = [
  "use",
  "theory",
  "model",
  "cites",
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
  "timer",
  "optional",
  "process",
  "as",
  "ordered",
  "on",
  "round",
  "restart",
  "urgent",
  "action",
  "bound",
  "task",
  "step",
  "procedure",
  "define",
  "fault",
  "fair",
  "weak",
  "strong",
  "each",
  "deliver",
  "satisfies",
  "refines",
  "only",
  "except",
  "because",
  "axiom",
  "invariant",
  "property",
  "reachable",
  "possible",
  "terminal",
  "constraint",
  "initially",
  "object",
  "op",
  "history",
  "include",
  "check",
  "checks",
  "expect",
  "holds",
  "deadlocks",
  "violates",
  "states",
  "transitions",
  "run",
  "disabled",
  "lose",
  "duplicate",
  "forge",
  "crash",
  "pause",
  "resume",
  "drift",
  "disconnect",
  "partition",
  "heal",
  "tick",
  "unordered",
  "fifo",
  "set",
  "synchronous",
  "rounds",
  "capacity",
  "overflow",
  "drop",
  "block",
  "carries",
  "symmetric",
  "send",
  "broadcast",
  "reply",
  "insert",
  "into",
  "remove",
  "replace",
  "append",
  "invoke",
  "respond",
  "by",
  "start",
  "stop",
  "goto",
  "require",
  "assert",
  "return",
  "count",
  "sum",
  "choose",
  "inFlight",
  "before",
  "fold",
  "var",
  "lemma",
  "using",
  "proof",
  "proves",
  "decreases",
  "loop",
  "after",
] as const;

const reservedWords = [
  "if",
  "then",
  "else",
  "let",
  "match",
  "for",
  "where",
  "when",
  "pick",
  "to",
  "from",
  "with",
  "sent",
  "True",
  "False",
  "is",
  "at",
] as const;

type KeywordName = (typeof contextualWords)[number] | (typeof reservedWords)[number];

const wordTypes = new Map<string, TokenType>();

function declareWords(): Readonly<Record<KeywordName, TokenType>> {
  for (const word of contextualWords) wordTypes.set(word, category(word, NameToken));
  for (const word of reservedWords) {
    const test = word === "is" || word === "at" ? [RelationTest] : [];
    wordTypes.set(word, category(word, Word, ...test));
  }
  return Object.fromEntries(wordTypes) as Record<KeywordName, TokenType>;
}

/** The keyword token types by spelling, such as `keywords.state`. */
export const keywords = declareWords();

/** All keywords, for spelling suggestions. */
export const allKeywords = (): Iterable<string> => wordTypes.keys();

// Symbols

const symbolTypes = new Map<string, TokenType>();

/**
 * Creates the token type of an operator. A word spelling such as `and` gets its own subtype, which is also a `Word`.
 */
function declareOperator(operator: Operator): TokenType {
  const categories: TokenType[] = [];
  if (operator.level !== undefined) categories.push(operator.level >= level.range ? RangeOperator : InfixOperator);
  if (operator.prefix) categories.push(PrefixOperator);
  if (operator.list) categories.push(Bullet);
  const type = category(operator.name, ...categories);
  for (const spelling of [operator.ascii, ...operator.unicode]) {
    if (/^[a-z]+$/.test(spelling)) wordTypes.set(spelling, category(`${spelling} (word)`, type, Word));
    else symbolTypes.set(spelling, type);
  }
  return type;
}

const operatorTypes = new Map(operators.map((operator) => [operator.name as string, declareOperator(operator)]));

function operatorType(name: Operator["name"]): TokenType {
  return operatorTypes.get(name) as TokenType;
}

export const Equal = operatorType("=");
export const Less = operatorType("<");
export const Greater = operatorType(">");
export const Minus = operatorType("-");
export const Implies = operatorType("implies");
export const Or = operatorType("or");
export const In = operatorType("in");
export const Not = operatorType("not");
export const Range = operatorType("..");
export const ForAll = operatorType("forall");
export const Exists = operatorType("exists");

function declareSymbol(symbol: string): TokenType {
  const type = category(symbol);
  symbolTypes.set(symbol, type);
  return type;
}

export const LeftParen = declareSymbol("(");
export const RightParen = declareSymbol(")");
export const LeftBracket = declareSymbol("[");
export const RightBracket = declareSymbol("]");
export const LeftBrace = declareSymbol("{");
export const RightBrace = declareSymbol("}");
export const Comma = declareSymbol(",");
export const Semicolon = declareSymbol(";");
export const Colon = declareSymbol(":");
export const Dot = declareSymbol(".");
export const Bar = declareSymbol("|");
export const Assign = declareSymbol(":=");
export const PlusAssign = declareSymbol("+=");
export const MinusAssign = declareSymbol("-=");

// Token shapes

export const Identifier = createToken({ name: "identifier", pattern: Lexer.NA, categories: [NameToken] });
export const SymbolToken = category("a symbol");
export const Integer = category("a number");
export const TextToken = category("a string");
/** A string with no closing quote, which extends to the end of the line. */
export const UnterminatedText = category("an unterminated string");
export const LineComment = category("a comment");
export const BlockComment = category("a block comment");

const shapes = [LineComment, BlockComment, Identifier, Integer, TextToken, UnterminatedText, SymbolToken];

export const symbolSpellings: readonly string[] = [...symbolTypes.keys()];

/** All token types, for the parser. */
export const vocabulary: TokenType[] = [
  ...new Set([
    Word,
    NameToken,
    InfixOperator,
    PrefixOperator,
    Bullet,
    RangeOperator,
    RelationTest,
    ...shapes,
    ...wordTypes.values(),
    ...operatorTypes.values(),
    ...symbolTypes.values(),
  ]),
];

/** The token type of a keyword or symbol. Undefined for an ordinary name. */
export function tokenTypeFor(image: string): TokenType | undefined {
  return wordTypes.get(image) ?? symbolTypes.get(image);
}

/** Changes the type of `token`. */
export function retype(token: IToken, type: TokenType): void {
  token.tokenType = type;
  token.tokenTypeIdx = type.tokenTypeIdx as number;
}

/** The span of `token`. For the EOF token, an empty span at the end of the file. */
export function tokenSpan(source: Source, token: IToken): Span {
  if (Number.isNaN(token.startOffset)) return { source, start: source.text.length, end: source.text.length };
  return { source, start: token.startOffset, end: (token.endOffset ?? token.startOffset) + 1 };
}
