/**
 * Reports the uses of `?` that come from TypeScript: `c ? a : b`, `T?`, `field?: T`, `x?.field` and `x ?? d`. If the
 * equivalent is certain, it replaces the tokens, so that the rest of the declaration is still checked. Otherwise the
 * mark stays, and the parser skips what follows it.
 */
import type { IToken } from "chevrotain";
import type { Diagnostic, Source } from "../../../base/source/index.ts";
import { Identifier, retype, tokenSpan, tokenTypeFor } from "./tokens.ts";

export const questionMarks: readonly string[] = ["?", "?.", "??"];

/** How many tokens on each side of a mark are examined, and how many marks. */
const [maxDistance, maxMarks] = [200, 50];

/** New words in place of the tokens from `from` up to `to`. `text` is the same change to the source. */
interface Splice {
  readonly from: number;
  readonly to: number;
  readonly words: readonly string[];
  readonly text: string;
}

interface Repair {
  readonly hint: string;
  readonly splices?: readonly Splice[];
  /** Present if the splices preserve the meaning, and are therefore offered as a fix. */
  readonly title?: string;
}

const oneOf = (words: string): ReadonlySet<string> => new Set(words.split(" "));
const [openers, closers] = [oneOf("( [ {"), oneOf(") ] }")];
const declarers = oneOf("define let var param state ghost durable volatile shared");
const binders = oneOf("pick for forall exists choose ∀ ∃");
const beforeExpression = oneOf(
  ", ; : ? := += -= when bound where require assert return to insert remove append if then else assume initially constraint",
);
/** A condition after one of these has no certain start. */
const uncertain = new Set([...binders, ...oneOf("start respond invoke")]);
const afterType = oneOf("= , ) ] } > { in when");

class Marks {
  readonly #source: Source;
  readonly #tokens: readonly IToken[];

  constructor(source: Source, tokens: readonly IToken[]) {
    this.#source = source;
    this.#tokens = tokens;
  }

  repair(at: number): Repair {
    if (this.#image(at) === "??") return { hint: "for a default value, write `if x = None then d else x.value`" };
    if (this.#image(at) === "?.")
      return {
        hint: "there is no optional chaining; test the option first, as in `x != None and x.value.f`, or use `match`",
        splices: [{ from: at, to: at + 1, words: [".", "value", "."], text: ".value." }],
      };
    if (this.#image(at + 1) === ":") return this.#optionalField(at);
    const next = this.#image(at + 1);
    const endsType =
      next === "{" ? this.#touches(at) : afterType.has(next) || (this.#touches(at) && this.#endsLine(at));
    return endsType ? this.#optionalType(at) : this.#conditional(at);
  }

  #image(at: number): string {
    return this.#tokens[at]?.image ?? "";
  }

  /** The source text between a token and the next. */
  #gapAfter(at: number): string {
    const [token, next] = [this.#tokens[at], this.#tokens[at + 1]];
    return token && next ? this.#source.text.slice(tokenSpan(this.#source, token).end, next.startOffset) : "\n";
  }

  #touches(at: number): boolean {
    return this.#gapAfter(at - 1) === "";
  }

  #endsLine(at: number): boolean {
    return this.#gapAfter(at).includes("\n");
  }

  /** The tokens before or after `at` that are in the same brackets, nearest first, and the bracket that ends them. */
  #siblings(at: number, step: 1 | -1, isType = false): { readonly positions: number[]; readonly bracket?: number } {
    const opens = (image: string) => openers.has(image) || (isType && image === "<");
    const closes = (image: string) => closers.has(image) || (isType && image === ">");
    const [enters, leaves] = step > 0 ? [opens, closes] : [closes, opens];
    const positions: number[] = [];
    for (
      let [other, depth] = [at + step, 0];
      this.#tokens[other] && Math.abs(other - at) <= maxDistance;
      other += step
    ) {
      if (leaves(this.#image(other)) && --depth < 0) return { positions, bracket: other };
      if (depth === 0) positions.push(other);
      if (enters(this.#image(other))) depth += 1;
    }
    return { positions };
  }

  /** The position of the token that delimits the type before or after `at`. */
  #edgeOfType(at: number, step: 1 | -1): number | undefined {
    const { positions, bracket } = this.#siblings(at, step, true);
    return positions.find((one) => /^(?:[:=,]|in)$/.test(this.#image(one))) ?? bracket;
  }

  #optionalType(at: number): Repair {
    const hint = "write `Option<T>`, whose values are `None` and `Some(v)`";
    const edge = this.#edgeOfType(at, -1);
    if (edge === undefined || edge === at - 1) return { hint };
    // `>=` would be one token.
    const text = this.#image(at + 1) === "=" && this.#touches(at + 1) ? "> " : ">";
    const splices = [this.#openOption(edge + 1), { from: at, to: at + 1, words: [">"], text }];
    return { hint, splices, title: "write `Option<…>`" };
  }

  #optionalField(at: number): Repair {
    const hint = `write \`${this.#image(at - 1)}: Option<T>\`, whose values are \`None\` and \`Some(v)\``;
    const end = this.#edgeOfType(at + 1, 1);
    if (end === undefined || end === at + 2) return { hint };
    const splices = [
      { from: at, to: at + 1, words: [], text: "" },
      this.#openOption(at + 2),
      { from: end, to: end, words: [">"], text: ">" },
    ];
    return { hint, splices, title: "write `Option<…>`" };
  }

  #openOption(at: number): Splice {
    return { from: at, to: at, words: ["Option", "<"], text: "Option<" };
  }

  #conditional(at: number): Repair {
    const hint = "write `if c then a else b`";
    const [start, colon] = [this.#startOfCondition(at), this.#colonOf(at)];
    if (start === undefined || start === at || colon === undefined) return { hint };
    const word = (position: number, text: string): Splice => ({
      from: position,
      to: position + 1,
      words: [text],
      text: `${this.#touches(position) ? " " : ""}${text}${this.#touches(position + 1) ? " " : ""}`,
    });
    const splices = [{ from: start, to: start, words: ["if"], text: "if " }, word(at, "then"), word(colon, "else")];
    return { hint, splices, title: "write `if … then … else …`" };
  }

  /** Undefined if an `in` before the mark may belong to a binder or a `let`, and not to the condition. */
  #startOfCondition(at: number): number | undefined {
    const { positions: before, bracket } = this.#siblings(at, -1);
    const declarer = before.find((one) => declarers.has(this.#image(one)));
    const equals =
      declarer === undefined ? undefined : before.findLast((one) => one > declarer && this.#image(one) === "=");
    const edge =
      before.find((one) => {
        const image = this.#image(one);
        return one === equals || beforeExpression.has(image) || uncertain.has(image);
      }) ?? bracket;
    if (edge === undefined || uncertain.has(this.#image(edge))) return undefined;
    const hasIn = before.some((one) => one > edge && this.#image(one) === "in");
    const isInList = edge === bracket || this.#image(edge) === ",";
    const mayBind = isInList
      ? this.#image(edge + 2) === "in" && this.#image((bracket ?? 0) - 2) === "action"
      : edge === equals && this.#image(declarer!) === "let";
    return hasIn && mayBind ? undefined : edge + 1;
  }

  #colonOf(at: number): number | undefined {
    let nested = 0;
    for (const one of this.#siblings(at, 1).positions) {
      const image = this.#image(one);
      if (image === ":=" || image === ";" || declarers.has(image)) return undefined;
      if (image === "?" || binders.has(image)) nested += 1;
      else if (image === ":" && nested-- === 0) return one;
    }
    return undefined;
  }
}

export function repairQuestionMarks(
  source: Source,
  tokens: IToken[],
): { readonly tokens: IToken[]; readonly diagnostics: readonly Diagnostic[] } {
  const marks = new Marks(source, tokens);
  const positions = tokens.flatMap(({ image }, at) => (questionMarks.includes(image) ? at : [])).slice(0, maxMarks);
  const repairs = positions.map((at) => ({ token: tokens[at]!, ...marks.repair(at) }));
  /** A closing `>` follows the previous token directly. Everything else starts where the token `from` does. */
  const spanOf = ({ from, to, words }: Splice) => {
    if (from < to) return tokenSpan(source, tokens[from]!);
    const start = words[0] === ">" ? tokenSpan(source, tokens[from - 1]!).end : tokens[from]!.startOffset;
    return { source, start, end: start };
  };
  const diagnostics = repairs.map(({ token, hint, splices = [], title }): Diagnostic => {
    const found = `\`${token.image}\``;
    const fix = title && { title, edits: splices.map((splice) => ({ span: spanOf(splice), text: splice.text })) };
    const span = tokenSpan(source, token);
    return { rule: "foreign-sign", span, message: `unsupported symbol ${found}`, found, hint, ...(fix && { fix }) };
  });
  const repaired = repairs.length === 0 ? tokens : [...tokens];
  const backwards = repairs.flatMap(({ splices = [] }) => splices).sort((a, b) => b.from - a.from || b.to - a.to);
  for (const splice of backwards) {
    const { start, end } = spanOf(splice);
    const words = splice.words.map((image) => {
      const token = { ...tokens[splice.from]!, image, startOffset: start, endOffset: end - 1 };
      retype(token, tokenTypeFor(image) ?? Identifier);
      return token;
    });
    repaired.splice(splice.from, splice.to - splice.from, ...words);
  }
  return { tokens: repaired, diagnostics };
}
