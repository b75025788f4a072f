/**
 * The deprecated precedence rules, used for expressions that `precedence.ts` rejects. Layout is ignored, and so is a
 * leading `∧` or `∨`. The connectives bind from loosest to tightest as `⇔`, then `⇝` and `until`, then `⇒`. Parentheses
 * are added to the tree so that it has the same meaning under the current rules.
 */
import { level } from "../lexer/operators.ts";
import type { Expression } from "../tree/index.ts";
import { PrecedenceParser } from "./precedence.ts";

const connectives = [["iff"], ["leadsto", "until"], ["implies"]];

const parenthesized = (inner: Expression): Expression => ({ kind: "paren", inner, span: inner.span });

export class LegacyPrecedenceParser extends PrecedenceParser {
  protected override connective(rank = 0): Expression {
    const names = connectives[rank];
    if (!names) return this.disjunction();
    const left = this.connective(rank + 1);
    const next = this.items[this.at];
    const sign = next?.kind === "operator" && names.includes(next.operator.name) && this.take(level.connective);
    if (!sign) return left;
    const right = this.connective(sign.operator.chains ? rank : rank + 1);
    const grouped = (part: Expression) =>
      part.kind === "binary" && part.operator !== sign.operator.name && connectives.flat().includes(part.operator)
        ? parenthesized(part)
        : part;
    return this.binary(sign, grouped(left), grouped(right));
  }

  protected override junction(operator: "and" | "or", wanted: number, next: () => Expression): Expression {
    this.take(wanted);
    const whole = super.junction(operator, wanted, next);
    if (whole.kind !== "junction" || whole.operator !== "or") return whole;
    return { ...whole, items: whole.items.map((item) => (item.kind === "junction" ? parenthesized(item) : item)) };
  }

  protected override checkLayout(): void {}
}
