/**
 * Operators and punctuation from other languages that users type out of habit. Each is reported with a hint and then
 * treated as the intended symbol, so it causes only one error and the rest of the file is still checked.
 */
import { type Fix, replace, type Span, spanText } from "../../../base/source/index.ts";

interface ForeignSymbol {
  /** The equivalent symbol in this language. If absent, the token is dropped. */
  readonly means?: string;
  /** What to write instead. */
  readonly hint: string;
}

const inTla = (symbol: string, ours: string) => `\`${symbol}\` is TLA+ syntax; write ${ours}`;
const satisfactionHint =
  "use a check to state what holds for a system: `check NAME for p in S { } checks P expect holds`";
const halfWidth = (symbol: string) => `write the ASCII character \`${symbol}\``;

export const foreignSymbols: ReadonlyMap<string, ForeignSymbol> = new Map<string, ForeignSymbol>([
  ["==", { means: "=", hint: "`=` is equality, `:=` is assignment" }],
  ["===", { means: "=", hint: "`=` is equality, `:=` is assignment" }],
  ["≜", { means: "=", hint: "declare a definition with `define name = …`" }],
  ["!==", { means: "!=", hint: "write `!=` or `≠`" }],
  ["&&", { means: "∧", hint: "write `and` or `∧`" }],
  ["&", { means: "∧", hint: "write `and` or `∧`; for bitwise and, write `bitAnd(a, b)`" }],
  ["^", { means: "*", hint: "for bitwise xor, write `bitXor(a, b)`; write a power as a product" }],
  ["||", { means: "∨", hint: "write `or` or `∨`" }],
  ["!", { means: "¬", hint: "write `not` or `¬`" }],
  ["~", { means: "¬", hint: inTla("~", "`not` or `¬`") }],
  ["->", { means: "→", hint: "write `=>` or `→` for implication, or `:` in a `match` arm" }],
  ["==>", { means: "=>", hint: "implication is `=>` or `→`" }],
  ["⟹", { means: "→", hint: "implication is `=>` or `→`" }],
  ["⟶", { means: "→", hint: "implication is `=>` or `→`" }],
  ["⟺", { means: "≡", hint: "equivalence is `<=>`, `≡` or `⇔`" }],
  ["<->", { means: "≡", hint: "equivalence is `<=>`, `≡` or `⇔`" }],
  ["=<", { means: "<=", hint: "write `<=` or `≤`" }],
  ["/=", { means: "!=", hint: "write `!=` or `≠`" }],
  ["#", { means: "!=", hint: inTla("#", "`!=` or `≠`, or `//` for a comment") }],
  ["<>", { means: "◇", hint: inTla("<>", "`eventually` or `◇`; for inequality, write `!=` or `≠`") }],
  ["~>", { means: "⇝", hint: inTla("~>", "`leadsto` or `⇝`") }],
  ["/\\", { means: "∧", hint: inTla("/\\", "`and` or `∧`") }],
  ["\\/", { means: "∨", hint: inTla("\\/", "`or` or `∨`") }],
  ["\\in", { means: "∈", hint: inTla("\\in", "`in` or `∈`") }],
  ["\\notin", { means: "∉", hint: inTla("\\notin", "`notin` or `∉`") }],
  ["\\A", { means: "∀", hint: inTla("\\A", "`forall` or `∀`") }],
  ["\\E", { means: "∃", hint: inTla("\\E", "`exists` or `∃`") }],
  ["\\land", { means: "∧", hint: inTla("\\land", "`and` or `∧`") }],
  ["\\lor", { means: "∨", hint: inTla("\\lor", "`or` or `∨`") }],
  ["\\lnot", { means: "¬", hint: inTla("\\lnot", "`not` or `¬`") }],
  ["\\neg", { means: "¬", hint: inTla("\\neg", "`not` or `¬`") }],
  ["\\cup", { means: "∪", hint: inTla("\\cup", "`union` or `∪`") }],
  ["\\union", { means: "∪", hint: inTla("\\union", "`union` or `∪`") }],
  ["\\cap", { means: "∩", hint: inTla("\\cap", "`intersect` or `∩`") }],
  ["\\intersect", { means: "∩", hint: inTla("\\intersect", "`intersect` or `∩`") }],
  ["\\subseteq", { means: "⊆", hint: inTla("\\subseteq", "`subset` or `⊆`") }],
  ["\\o", { means: "+", hint: inTla("\\o", "`+`") }],
  ["⊂", { means: "⊆", hint: "write `subset` or `⊆`" }],
  ["\\leq", { means: "<=", hint: inTla("\\leq", "`<=` or `≤`") }],
  ["\\geq", { means: ">=", hint: inTla("\\geq", "`>=` or `≥`") }],
  ["\\", { means: "∖", hint: inTla("\\", "`minus` or `∖`") }],
  ["%", { means: "mod", hint: "write `mod` for the remainder" }],
  ["/", { means: "div", hint: "write `div` for integer division" }],
  ["×", { means: "*", hint: "write `*` for multiplication" }],
  ["÷", { means: "div", hint: "write `div` for integer division" }],
  [
    "'",
    { hint: "there are no primed variables: `x := e` sets the next value, and `old(x)` is the value before the step" },
  ],
  ["...", { means: "..", hint: "a range has two dots: `0..3`" }],
  ["|->", { means: ":", hint: inTla("|->", "`{ k: e for k in K }` for a map, `{ f: e }` for a record") }],
  ["⊨", { means: "=", hint: satisfactionHint }],
  ["|=", { means: "=", hint: satisfactionHint }],
  ["++", { hint: "write `x += 1`" }],
  ["，", { means: ",", hint: halfWidth(",") }],
  ["；", { means: ";", hint: halfWidth(";") }],
  ["：", { means: ":", hint: halfWidth(":") }],
  ["（", { means: "(", hint: halfWidth("(") }],
  ["）", { means: ")", hint: halfWidth(")") }],
  ["｛", { means: "{", hint: halfWidth("{") }],
  ["｝", { means: "}", hint: halfWidth("}") }],
  ["＝", { means: "=", hint: halfWidth("=") }],
]);

/**
 * Symbols that are substituted only to keep parsing. They get no fix, because the substitute has a different meaning.
 */
const withoutEquivalent = new Set(["^", "⊂", "⊨", "|=", "|->"]);
/** How many characters around a symbol are examined. A single line could be the whole file. */
const contextLength = 200;

const restOfLine = ({ source, end }: Span): string => source.text.slice(end, end + contextLength).split("\n")[0]!;

const concatenation: ForeignSymbol = { means: "+", hint: "write `a + b` to concatenate sequences" };

/** The meaning of the symbol at `span`. A `++` concatenates unless it starts or ends a statement. */
export function foreignSymbolAt(span: Span): ForeignSymbol | undefined {
  const symbol = spanText(span);
  if (symbol !== "++") return foreignSymbols.get(symbol);
  const left = span.source.text.slice(Math.max(0, span.start - contextLength), span.start);
  const right = restOfLine(span);
  const isPrefix = /[\n{;]\s*$/.test(left) && /^\S/.test(right);
  const isSuffix = /^\s*[;})]/.test(right) || (/\S$/.test(left) && /^\s*(?:$|\/)/.test(right));
  return isPrefix || isSuffix ? foreignSymbols.get(symbol) : concatenation;
}

export function fixForSymbol(span: Span): Fix | undefined {
  const symbol = spanText(span);
  const left = span.source.text.slice(Math.max(0, span.start - contextLength), span.start);
  const right = restOfLine(span);
  if (symbol === "#" && /(?:^|\n)\s*$| {2}$/.test(left)) return replace(span, "//");
  if (symbol === "<>" && /[\w)] $/.test(left) && !/\b(?:always|and|or|not) $/.test(left)) return replace(span, "!=");
  const means = foreignSymbolAt(span)?.means;
  if (symbol === "++" && !means) return /^\s*(?:$|[;}/])/.test(right) ? replace(span, " += 1") : undefined;
  const equals = symbol === "'" && /^ *:?=/.exec(right)?.[0];
  if (equals) return replace({ ...span, end: span.end + equals.length }, " :=");
  return means === undefined || withoutEquivalent.has(symbol) ? undefined : replace(span, means);
}

/** The fix for a block comment. There is none if code follows the comment on the same line. */
export function fixForBlockComment(span: Span): Fix | undefined {
  const inside = /^[/(]\*(.*)\*[/)]$/s.exec(spanText(span))?.[1];
  if (inside === undefined || restOfLine(span).trim() !== "") return undefined;
  return { title: "start each line with `//`", edits: [{ span, text: inside.trim().replace(/^[ \t*]*/gm, "// ") }] };
}
