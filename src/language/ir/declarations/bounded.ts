/**
 * Checks that all stored integers are bounded. `Int` is allowed only for the arguments of definitions and procedures.
 * In a variable or message it could grow forever and make the state space infinite.
 */

import type { Span } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import type { Message, Variable } from "../model/model.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";

const hint = "give a range such as `0..9`; a value outside it is reported as an error, with a trace";

/** Reports variables and message fields whose type contains an unbounded integer. */
export function checkBounded(context: Context, variables: readonly Variable[], messages: Iterable<Message>): void {
  const report = (span: Span, what: string) =>
    context.report("unbounded-integer", span, `${what} has an unbounded integer type`, {
      expected: "a range, such as `0..9`",
      found: "`Int`",
      hint,
    });
  for (const { name, type, span } of variables) if (isUnbounded(type)) report(span, `\`${name}\``);
  for (const { name, fields, span } of messages) {
    for (const field of fields) if (isUnbounded(field.type)) report(span, `\`${field.name}\` of \`${name}\``);
  }
}

function isUnbounded(type: Type): boolean {
  switch (type.kind) {
    case "int":
      return type.low === Number.NEGATIVE_INFINITY || type.high === Number.POSITIVE_INFINITY;
    case "variant":
      return type.cases.some((one) => one.fields.some((field) => isUnbounded(field.type)));
    case "record":
      return type.fields.some((field) => isUnbounded(field.type));
    case "tuple":
      return type.items.some(isUnbounded);
    case "map":
      return isUnbounded(type.key) || isUnbounded(type.value);
    case "option":
    case "set":
    case "seq":
    case "bag":
      return isUnbounded(type.item);
    case "bool":
    case "symmetric":
    case "process":
    case "never":
      return false;
    default:
      return unreachable(type);
  }
}
