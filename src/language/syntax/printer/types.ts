/** Formats types. */

import type { Span } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import type { TypedName, TypeNode } from "../tree/index.ts";
import { ExpressionPrinter, names } from "./expressions.ts";
import { choice, type Doc, group, intersperse, line } from "./layout.ts";
import type { Element } from "./lists.ts";

export class TypePrinter extends ExpressionPrinter {
  type(type: TypeNode): Doc {
    switch (type.kind) {
      case "rangeType":
        return this.range(type.low, type.high);
      case "namedType": {
        if (type.arguments.length === 0) return type.name.text;
        const items = type.arguments.map((argument) =>
          argument.kind === "type" ? this.type(argument.type) : this.expression(argument.size),
        );
        return [type.name.text, "<", intersperse(items, ", "), ">"];
      }
      case "recordType":
        return this.fields(type.fields, type.span);
      case "tupleType":
        return [
          "(",
          intersperse(
            type.items.map((item) => this.type(item)),
            ", ",
          ),
          ")",
        ];
      case "variantType": {
        const cases = type.cases.map(({ name, fields }) =>
          fields.length > 0 ? [name.text, this.parameters(fields)] : name.text,
        );
        if (cases.length > 1) return group(choice("| ", ""), intersperse(cases, [line, "| "]));
        return [type.cases[0]?.fields.length ? "" : "| ", ...cases];
      }
      case "symmetricType":
        return ["symmetric { ", names(type.members), " }"];
      case "memberType": {
        const range = [type.prefix.text, "[", this.expression(type.range), "]"];
        return [type.symmetric ? "symmetric " : "", range, type.ordered ? " ordered" : ""];
      }
      default:
        return unreachable(type);
    }
  }

  protected fields(fields: readonly TypedName[], around: Span): Doc {
    if (fields.length === 0) return "{}";
    return this.list("{", this.#typed(fields), "}", around, { pad: true });
  }

  protected parameters(parameters: readonly TypedName[]): Doc {
    return [
      "(",
      intersperse(
        this.#typed(parameters).map(({ print }) => print()),
        ", ",
      ),
      ")",
    ];
  }

  #typed(fields: readonly TypedName[]): Element[] {
    return fields.map(({ ghost, name, type }) => ({
      span: { ...(ghost ?? name).span, end: type.span.end },
      print: () => [ghost ? "ghost " : "", name.text, ": ", this.type(type)],
    }));
  }
}
