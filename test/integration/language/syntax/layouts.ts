/**
 * Generates random formulas with bulleted lists, and random layouts for them: lists after `:` or on their own lines,
 * operators at either end of a line, closing brackets anywhere, and interspersed comments.
 */
import type { Expression } from "../../../../src/language/syntax/tree.ts";
import { Dice } from "../../../fuzz/soundness/dice.ts";
import { nowhere, parenthesise } from "./arbitrary-expressions.ts";

type Junction = Extract<Expression, { kind: "junction" }>;

/** A seeded generator (Mulberry32). fast-check's is too slow for thousands of formulas. */
export function seeded(seed: number): Dice {
  let state = seed >>> 0;
  return new Dice((most) => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * most);
  });
}

const span = nowhere;
const named = (text: string): Expression => ({ kind: "name", name: text, span });
const binder = { name: { text: "x", span }, symbol: "∈", domain: named("S") };

function raw(dice: Dice, depth: number): Expression {
  const sub = () => raw(dice, depth - 1);
  /** A subexpression in a delimited position, which needs no outer parentheses. */
  const whole = () => parenthesise(sub(), 0, true);
  const several = (least: number, make = sub) => Array.from({ length: dice.between(least, 3) }, make);
  const leaf = () => named(dice.one(["a", "b", "c", "done", "名字"]));
  const junction = (leading: boolean): Expression => {
    const operator = dice.one(["and", "or"] as const);
    const symbol = dice.chance(20) ? operator : operator === "and" ? "∧" : "∨";
    return { kind: "junction", operator, symbol, leading, items: several(leading ? 1 : 2), span };
  };
  const binary = (): Expression => {
    const [operator, symbol] = dice.one([
      ["implies", "→"],
      ["implies", "=>"],
      ["iff", "⇔"],
      ["leadsto", "⇝"],
      ["until", "until"],
      ["=", "="],
      ["+", "+"],
    ] as const);
    return { kind: "binary", operator, symbol, left: sub(), right: sub(), span };
  };
  if (depth === 0) return leaf();
  return dice.made<Expression>(
    [
      [2, leaf],
      [8, () => junction(true)],
      [4, () => junction(false)],
      [4, binary],
      [1, () => ({ kind: "unary", operator: "not", symbol: "¬", operand: sub(), span })],
      [1, () => ({ kind: "unary", operator: "always", symbol: "□", operand: sub(), span })],
      [3, () => ({ kind: "quantifier", quantifier: "forall", symbol: "∀", binders: [binder], body: whole(), span })],
      [1, () => ({ kind: "choose", binder, where: whole(), span })],
      [2, () => ({ kind: "if", condition: whole(), then: whole(), otherwise: whole(), span })],
      [1, () => ({ kind: "set", items: several(0, whole), span })],
      [1, () => ({ kind: "call", callee: named("f"), arguments: several(1, whole), span })],
      [
        1,
        () => ({
          kind: "match",
          subject: leaf(),
          arms: ["A", "B"].map((text) => ({ pattern: { name: { text, span }, span }, value: whole() })),
          span,
        }),
      ],
    ],
    leaf,
  );
}

/** A random formula with the parentheses that it needs. */
export const formula = (dice: Dice): Expression => parenthesise(raw(dice, dice.between(1, 4)), 0, true);

/** The enclosing bulleted list (unless brackets intervene), and the minimum column for its contents. */
interface ListContext {
  readonly list?: Junction["operator"];
  readonly floor: number;
}

class LayoutWriter {
  text = "";
  readonly #dice: Dice;

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  get column(): number {
    return this.text.length - this.text.lastIndexOf("\n") - 1;
  }

  /** Randomly starts a new line at `column` or slightly to its right. Returns whether it did. */
  #breaks(column: number, chance = 25, further = 4): boolean {
    if (!this.#dice.chance(chance)) return false;
    this.#line(column + this.#dice.between(0, further));
    return true;
  }

  #line(column: number): void {
    if (this.#dice.chance(10)) this.text += "  // ∧ note";
    if (this.#dice.chance(5)) this.text += `\n${" ".repeat(this.#dice.between(0, 20))}// ∨ own line`;
    if (this.#dice.chance(5)) this.text += "\n";
    this.text += `\n${" ".repeat(column)}`;
  }

  #put(...pieces: string[]): void {
    this.text += pieces.join("");
  }

  #bullets({ symbol, operator, items }: Junction, around: ListContext): void {
    // Keep nested lists at least three columns apart. Otherwise, moving a line by two columns could merge them.
    this.#breaks(around.floor + 2, 30);
    const { column } = this;
    items.forEach((item, index) => {
      if (index > 0) this.#line(column);
      this.#put(symbol, " ".repeat(this.#dice.between(1, 2)));
      this.#breaks(column + 1, 10);
      this.write(item, { list: operator, floor: column + 1 });
    });
  }

  /** Writes an operator at the end of a line, within it, or at the start of a new line in column `start` or later. */
  #sign(sign: string, start: number, around: ListContext, operator?: string): void {
    // An `∨` must not be indented further than an `∧` that it continues.
    const indentOfAnd = [...this.text.matchAll(/^ *(?=∧|and)/gm)].at(-1)?.[0].length ?? start;
    const isMisleading = operator === "or" && indentOfAnd >= around.floor && indentOfAnd < start;
    const free = (operator === undefined || operator !== around.list) && !isMisleading;
    if (free && this.#breaks(start, 25, operator === "or" ? 0 : 4)) this.#put(sign, " ");
    else {
      this.#put(" ", sign);
      if (!this.#breaks(around.floor, 10)) this.#put(" ");
    }
  }

  /**
   * Writes a bracketed list. Indentation is free inside it, but what follows must be right of the enclosing bullet
   * again.
   */
  #inside(
    open: string,
    items: readonly Expression[],
    close: string,
    around: ListContext,
    heads?: readonly string[],
  ): void {
    this.#put(open);
    items.forEach((item, index) => {
      if (index > 0) this.#put(", ");
      this.#breaks(0, 20);
      this.#put(heads?.[index] ?? "");
      this.write(item, { floor: 0 });
    });
    if (this.column < around.floor) this.#line(around.floor);
    else this.#breaks(around.floor, 20);
    this.#put(close);
  }

  write(e: Expression, around: ListContext): void {
    const start = this.column;
    if (e.kind === "name") this.#put(e.name);
    else if (e.kind === "paren") this.#inside("(", [e.inner], ")", around);
    else if (e.kind === "set") this.#inside("{", e.items, "}", around);
    else if (e.kind === "call") this.#inside("f(", e.arguments, ")", around);
    else if (e.kind === "match") {
      this.#put("match ");
      this.write(e.subject, around);
      const values = e.arms.map(({ value }) => value);
      this.#inside(" {", values, "}", around, ["A: ", "B: "]);
    } else if (e.kind === "unary") {
      this.#put(e.symbol, " ");
      this.write(e.operand, around);
    } else if (e.kind === "binary") {
      this.write(e.left, around);
      this.#sign(e.symbol, start, around);
      this.write(e.right, around);
    } else if (e.kind === "junction") {
      if (e.leading) this.#bullets(e, around);
      else {
        e.items.forEach((item, index) => {
          if (index > 0) this.#sign(e.symbol, start, around, e.operator);
          this.write(item, around);
        });
      }
    } else if (e.kind === "quantifier") {
      this.#put("∀ x ∈ S:");
      if (!this.#breaks(around.floor + 2)) this.#put(" ");
      this.write(e.body, around);
    } else if (e.kind === "choose" && e.where) {
      this.#put("choose x ∈ S where ");
      this.write(e.where, around);
    } else if (e.kind === "if") {
      this.#put("if ");
      this.write(e.condition, around);
      if (!this.#breaks(around.floor)) this.#put(" ");
      this.#put("then ");
      this.write(e.then, around);
      if (!this.#breaks(around.floor)) this.#put(" ");
      this.#put("else ");
      this.write(e.otherwise, around);
    } else throw new Error(`no layout for ${e.kind}`);
  }
}

/** A model with `e` as its invariant, in a random layout. */
export function layOut(dice: Dice, e: Expression): string {
  const writer = new LayoutWriter(dice);
  writer.text = dice.chance(30) ? "model M\ninvariant I: " : `model M\ninvariant I:\n${" ".repeat(dice.between(0, 8))}`;
  writer.write(e, { floor: 0 });
  return `${writer.text}\n`;
}
