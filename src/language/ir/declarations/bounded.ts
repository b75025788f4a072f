/**
 * Checks that all stored integers are bounded. `Int` is allowed only for the arguments of definitions and procedures.
 * In a variable or message it could grow forever and make the state space infinite.
 */

import type { Span } from "../../../base/source/index.ts";
import type { Message, Variable } from "../model/model.ts";
import { componentsOf } from "../model/type-facts.ts";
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

function isUnbounded(whole: Type): boolean {
  const types = new Set([whole]);
  for (const type of types) for (const component of componentsOf(type)) types.add(component);
  return [...types].some((type) => type.kind === "int" && !(Number.isFinite(type.low) && Number.isFinite(type.high)));
}
