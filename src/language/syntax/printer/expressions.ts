/**
 * Formats expressions. Lines break before operators, outermost first. Brackets followed by a newline in the source stay
 * expanded; others are collapsed if they fit.
 */

import type { Span } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import { respell } from "../lexer/operators.ts";
import type {
  Binder,
  Comprehension,
  Expression,
  LocalDefinition,
  MessageValue,
  Name,
  Pattern,
  Setting,
  Text,
  TypeNode,
} from "../tree/index.ts";
import { align, type Doc, group, hardLine, indent, intersperse, line, softLine } from "./layout.ts";
import { type Element, ListPrinter } from "./lists.ts";

type Junction = Extract<Expression, { kind: "junction" }>;

export abstract class ExpressionPrinter extends ListPrinter {
  abstract type(type: TypeNode): Doc;

  protected spell(symbol: string): string {
    return respell(symbol, this.spelling);
  }

  expression(e: Expression): Doc {
    const before = this.strayComments(e.span.start);
    const layout = this.#bare(e);
    const trailing = this.comments?.takeTrailing(e.span.end) ?? [];
    return before.length + trailing.length > 0 ? [...before, layout, ...trailing] : layout;
  }

  #bare(e: Expression): Doc {
    switch (e.kind) {
      case "integer":
        return String(e.value);
      case "boolean":
        return e.value ? "True" : "False";
      case "name":
        return e.name;
      case "unary": {
        const spell = this.spell(e.symbol);
        const space = spell === "¬" || spell === "-" ? "" : " ";
        return [spell, space, align(this.expression(e.operand))];
      }
      case "binary": {
        if (e.operator === "..") return this.range(e.left, e.right);
        const left = this.expression(e.left);
        return group(left, indent(line, this.spell(e.symbol), " ", align(this.expression(e.right))));
      }
      case "junction":
        return e.leading ? this.#bullets(e) : this.#junction(e);
      case "is":
        return [this.expression(e.operand), " is ", e.case.text];
      case "at":
        return [this.expression(e.operand), " at ", e.label.text];
      case "quantifier": {
        const spell = this.spell(e.symbol);
        const head = [spell, " ", this.binders(e.binders), ":"];
        return this.after(head, e.body);
      }
      case "choose":
        return group("choose ", this.#binder(e.binder, true), indent(this.where(e.where)));
      case "if": {
        const condition = this.expression(e.condition);
        const then = this.expression(e.then);
        return group("if ", condition, indent(line, "then ", then, line, "else ", align(this.expression(e.otherwise))));
      }
      case "match": {
        const subject = this.expression(e.subject);
        const arms = e.arms.map(({ pattern, value }) => ({
          span: { ...pattern.span, end: value.span.end },
          print: () => [this.pattern(pattern), ": ", this.expression(value)],
        }));
        const around = { ...e.span, start: e.subject.span.end };
        return ["match ", subject, " ", this.list("{", arms, "}", around, { pad: true })];
      }
      case "letIn": {
        const { value } = e.local;
        const closed: Expression = this.#hasBareIn(value) ? { kind: "paren", inner: value, span: value.span } : value;
        const head = this.localDefinition("let ", { ...e.local, value: closed });
        return align(group(head, " in", ...this.#between(e.body, 1, line), this.expression(e.body)));
      }
      case "fold":
        return this.within(undefined, () => {
          const head = group(this.localDefinition("", e.local), this.#comprehension(e.comprehension), ":");
          return group("fold(", indent(softLine, this.after(head, e.body)), softLine, ")");
        });
      case "openSlice": {
        const end = (part?: Expression) => (part ? this.within(undefined, () => this.#compact(part)) : "");
        return [this.expression(e.object), "[", end(e.low), "..", end(e.high), "]"];
      }
      case "sent":
      case "aggregate":
        return this.within(undefined, () => this.#called(e));
      case "paren":
        return ["(", align(this.#inBrackets(e.inner)), ")"];
      case "tuple":
        return this.list("(", this.#elements(e.items), ")", e.span, { pad: false });
      case "set":
        return this.list("{", this.#elements(e.items), "}", e.span, { pad: false });
      case "sequence":
        return this.list("[", this.#elements(e.items), "]", e.span, { pad: false });
      case "setOf":
        return this.#comprehensionList("{", e.value, e.comprehension, "}", e.span, true);
      case "sequenceOf":
        return this.#comprehensionList("[", e.value, e.comprehension, "]", e.span, false);
      case "map": {
        const entries = e.entries.map(({ key, value }) => ({
          span: { ...key.span, end: value.span.end },
          print: () => ["[", this.#inBrackets(key), "]: ", this.expression(value)],
        }));
        return this.list("{", entries, "}", e.span, { pad: true });
      }
      case "mapOf": {
        const print = () => [this.expression(e.key), ": ", this.expression(e.value)];
        const tail = () => this.#comprehension(e.comprehension);
        return this.list("{", [{ span: e.key.span, print }], "}", e.span, { pad: true, tail });
      }
      case "typeValues":
        return this.type(e.type);
      case "record":
        return this.list(
          "{",
          e.fields.map(({ name, value, isShorthand }) => ({
            span: { ...name.span, end: value.span.end },
            print: () => (isShorthand ? name.text : [name.text, ": ", this.expression(value)]),
          })),
          "}",
          e.span,
          { pad: true },
        );
      case "field":
        return [this.expression(e.object), e.on ? ".on " : ".", e.field.text];
      case "index":
        return [this.expression(e.object), "[", this.#inBrackets(e.index), "]"];
      case "call": {
        // `[](` would be parsed as the TLA+ box operator.
        const isEmpty = e.callee.kind === "sequence" && e.callee.items.length === 0;
        const callee = [this.expression(e.callee), isEmpty ? " " : ""];
        const around = { ...e.span, start: e.callee.span.end };
        return [callee, this.list("(", this.#elements(e.arguments), ")", around, { pad: false })];
      }
      case "with": {
        const object = this.expression(e.object);
        return [object, " with ", this.settings(e.settings, { ...e.span, start: e.object.span.end })];
      }
      default:
        return unreachable(e);
    }
  }

  protected localDefinition(keyword: string, { name, type, value }: LocalDefinition): Doc {
    return this.after([keyword, name.text, type ? [": ", this.type(type)] : "", " ="], value);
  }

  /** Whether `e` is printed with an operator `in` that would end the value of a `let`, as when `∈` is respelled. */
  #hasBareIn(e: Expression | undefined): boolean {
    switch (e?.kind) {
      case "binary":
        return this.spell(e.symbol) === "in" || this.#hasBareIn(e.left) || this.#hasBareIn(e.right);
      case "junction":
        return e.items.some((item) => this.#hasBareIn(item));
      case "unary":
        return this.#hasBareIn(e.operand);
      case "if":
        return this.#hasBareIn(e.otherwise);
      case "choose":
        return this.#hasBareIn(e.where);
      case "quantifier":
      case "letIn":
        return this.#hasBareIn(e.body);
      default:
        // The other forms enclose their operands in brackets, or bind more tightly than `in`.
        return false;
    }
  }

  #inBrackets(e: Expression): Doc {
    return this.within(undefined, () => this.expression(e));
  }

  /** `sent(M from p)`, `count(x in S)`, `sum(e for x in S)`. */
  #called(e: Extract<Expression, { kind: "sent" | "aggregate" }>): Doc {
    if (e.kind === "sent") {
      const message = this.message(e.message);
      const from = e.from ? [" from ", this.expression(e.from)] : [];
      const to = e.to ? [" to ", this.expression(e.to)] : [];
      const before = e.before ? [" before ", this.message(e.before)] : [];
      // Without its braces, `inFlight(M {})` would be parsed as a call.
      const braces = e.inFlight && e.message.fields.length === 0 && !e.from && !e.to && !e.before ? " {}" : [];
      return [e.copies ? "copies(" : e.inFlight ? "inFlight(" : "sent(", message, braces, from, to, before, ")"];
    }
    if (e.value) {
      const value = this.expression(e.value);
      const tail = this.#comprehension(e.comprehension);
      return group(e.operator, "(", indent(softLine, value, tail), softLine, ")");
    }
    const binders = this.binders(e.comprehension.binders);
    return group(e.operator, "(", indent(softLine, binders, this.where(e.comprehension.where)), softLine, ")");
  }

  /** `a..b`, with no spaces around arithmetic: `0..N-1`. */
  protected range(low: Expression, high: Expression): Doc {
    return [this.#compact(low), "..", this.#compact(high)];
  }

  #compact(e: Expression): Doc {
    if (e.kind !== "binary" || !/^[-+*]$/.test(e.operator)) return align(this.expression(e));
    return [this.#compact(e.left), this.spell(e.symbol), this.#compact(e.right)];
  }

  /** A bulleted list, with its bullets aligned. */
  #bullets(e: Junction): Doc {
    const spell = this.spell(e.symbol);
    const parts: Doc[] = [];
    e.items.forEach((item, index) => {
      parts.push(...this.#between(item, index, hardLine), `${spell} `);
      parts.push(align(this.within(e.operator, () => this.expression(item))));
    });
    return align(...parts);
  }

  #junction(e: Junction): Doc {
    const spell = this.spell(e.symbol);
    const parts: Doc[] = [];
    e.items.forEach((item, index) => {
      // Inside a bulleted list of the same operator, put the operator at the end of the line, or it would look like the
      // next bullet.
      const ends = this.enclosingBulletList === e.operator || mayLookCovered(e.items[index - 1], item);
      if (index > 0 && ends) parts.push(` ${spell}`);
      parts.push(...this.#between(item, index, line));
      if (index > 0 && !ends) parts.push(`${spell} `);
      parts.push(align(this.expression(item)));
    });
    return group(...parts);
  }

  /** The comments and line break between `item` and the previous item. */
  #between(item: Expression, index: number, separator: Doc): Doc[] {
    const comments = this.commentsBefore(item.span.start);
    const trailing = comments.flatMap(({ layout, own }) =>
      own && index > 0 ? [] : [own ? trailingText(layout) : layout],
    );
    if (index === 0) return trailing;
    return [...trailing, separator, ...comments.flatMap(({ layout, own }) => (own ? [layout, hardLine] : []))];
  }

  /** Whether `e` may start on the current line even if it does not fit on it. */
  #hugs(e: Expression): boolean {
    if (e.kind === "with") return this.#hugs(e.object);
    if (e.kind === "call") return e.arguments.length > 0;
    if (e.kind === "match") return true;
    if (e.kind === "paren") return true;
    return /^(?:set|record|map|sequence|setOf|mapOf|sequenceOf|tuple|quantifier)$/.test(e.kind);
  }

  /** `head e`. Moves `e` to the next line if it is too long and does not start with a bracket, or if not `mayHug`. */
  protected after(head: Doc, e: Expression, mayHug = true): Doc {
    const comments = this.commentsBefore(e.span.start);
    const trailing = comments.filter(({ own }) => !own).map(({ layout }) => layout);
    const above = comments.filter(({ own }) => own).map(({ layout }) => [layout, hardLine]);
    const body = this.expression(e);
    if (above.length > 0) return [head, ...trailing, indent(hardLine, above, body)];
    return mayHug && this.#hugs(e) ? [head, ...trailing, " ", body] : group(head, ...trailing, indent(line, body));
  }

  #elements(items: readonly Expression[]): Element[] {
    return items.map((item) => ({ span: item.span, print: () => this.expression(item) }));
  }

  #comprehensionList(
    open: string,
    value: Expression,
    comprehension: Comprehension,
    close: string,
    span: Span,
    pad: boolean,
  ): Doc {
    return this.list(open, this.#elements([value]), close, span, {
      pad,
      tail: () => this.#comprehension(comprehension),
    });
  }

  #comprehension({ binders, where }: Comprehension): Doc {
    return [line, "for ", this.binders(binders), this.where(where)];
  }

  /** `where P` on the same line or the next. */
  protected where(condition: Expression | undefined): Doc {
    return condition ? [line, "where ", align(this.expression(condition))] : "";
  }

  binders(binders: readonly Binder[]): Doc {
    return intersperse(
      binders.map((binder) => this.#binder(binder, false)),
      ", ",
    );
  }

  /**
   * `x in S`. `isTail` says that no token has to follow S, as in `choose x in A union B`. A line that starts with the
   * `union` must then be indented as far as A, or it would appear to continue the whole `choose`.
   */
  #binder({ name, symbol, domain }: Binder, isTail: boolean): Doc {
    if (!domain) return name.text;
    const values = this.expression(domain);
    return [
      name.text,
      " ",
      this.spell(symbol ?? "in"),
      " ",
      isTail && domain.kind === "binary" ? align(values) : values,
    ];
  }

  pattern({ name, arguments: inner }: Pattern): string {
    return inner ? `${name.text}(${inner.map((part) => this.pattern(part)).join(", ")})` : name.text;
  }

  message({ name, fields, span }: MessageValue): Doc {
    if (fields.length === 0) return name.text;
    const elements = fields.map((field) => ({
      span: { ...field.name.span, end: (field.value ?? field.name).span.end },
      print: () => (field.value ? [field.name.text, ": ", this.expression(field.value)] : field.name.text),
    }));
    return [name.text, " ", this.list("{", elements, "}", { ...span, start: name.span.end }, { pad: true })];
  }

  settings(settings: readonly Setting[], around: Span): Doc {
    if (settings.length === 0) return "{ }";
    const elements = settings.map(({ target, separator, value, span }) => ({
      span,
      print: () => [
        target.kind === "key"
          ? ["[", this.expression(target.key), "]"]
          : target.names.map(({ text }) => text).join("."),
        separator === ":" ? ": " : " = ",
        this.expression(value),
      ],
    }));
    return this.list("{", elements, "}", around, { pad: true });
  }
}

const isTemporalPrefix = (e: Expression): boolean =>
  e.kind === "unary" && (e.operator === "always" || e.operator === "eventually");

/**
 * Whether the source has `eventually A and B` or the like, with the `and` on the line of A. It must stay there, because
 * an `and` that starts a line does not get the warning `always-scope`.
 */
function mayLookCovered(previous: Expression | undefined, item: Expression): boolean {
  if (!previous || !isTemporalPrefix(previous) || isTemporalPrefix(item)) return false;
  return /^[ \t]*(?:and|or|∧|∨)/.test(previous.span.source.text.slice(previous.span.end, item.span.start));
}

function trailingText(layout: Doc): Doc {
  return typeof layout === "string" ? { kind: "suffix", text: layout } : layout;
}

export function names(list: readonly Name[]): string {
  return list.map(({ text }) => text).join(", ");
}

export function quoted({ value }: Text): string {
  const escapes: Readonly<Record<string, string>> = { '"': '\\"', "\\": "\\\\", "\n": "\\n", "\t": "\\t" };
  return `"${value.replace(/["\\\n\t]/g, (character) => escapes[character] ?? character)}"`;
}
