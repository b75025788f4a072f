/** Lowers the reads of a message's ghost fields, and refuses such fields where they could affect behaviour. */
import type { Span } from "../../../base/source/index.ts";
import type { Expression, Unit } from "../../syntax/tree.ts";
import { localOf } from "../model/builders.ts";
import type { Expr, Message, Model } from "../model/model.ts";
import { readOfOmittedField } from "../model/omitted-fields.ts";
import type { Context } from "../names/context.ts";
import { readGhost, type Scope } from "../names/scope.ts";

/** Records a read of the field, and checks that the scope may read ghosts. */
export const readGhostField = (context: Context, scope: Scope, message: Message, name: string, span: Span): void =>
  readGhost(context, scope, span, `the field \`${name}\` of ${message.name} is a ghost`);

/** Lowers `msg.name`. Undefined unless that is a ghost field. */
export function ghostFieldOfMessage(
  context: Context,
  scope: Scope,
  { object, field: { text: name, span: nameSpan }, span }: Extract<Expression, { kind: "field" }>,
): Expr | undefined {
  const { received, content } = scope;
  if (!received || !content || object.kind !== "name" || object.name !== content.name) return undefined;
  const omitted = received.omittedFields?.find((one) => one.name === name);
  const field = omitted ?? received.fields.find((one) => one.isGhost && one.name === name);
  if (!field) return undefined;
  context.listener?.field(nameSpan, content.type);
  readGhostField(context, scope, received, name, span);
  const { type } = field;
  if (omitted) return readOfOmittedField(type, span);
  return { kind: "field", record: localOf(content, object.span), name, type, span };
}

export function checkGhostFields(context: Context, { declarations }: Unit, model: Model): void {
  for (const message of model.messages) {
    const problem = message.fields.some(({ isGhost }) => isGhost) && problemOf(message, model);
    if (!problem) continue;
    const node = declarations.find((one) => one.kind === "message" && one.span === message.span);
    const span = (node?.kind === "message" && node.fields.find(({ ghost }) => ghost)?.ghost?.span) || message.span;
    const text = `${message.name} cannot have a ghost field, because ${problem.reason}`;
    context.report("ghost-field", span, text, { hint: `${problem.remedy}, or remove \`ghost\`` });
  }
}

function problemOf(
  { id, name, network }: Message,
  { networks, faults, attacker }: Model,
): { readonly reason: string; readonly remedy: string } | undefined {
  const { discipline, capacity, needsMarks } = networks[network]!;
  if (discipline === "synchronous")
    return { reason: "`inbox` gives code whole messages", remedy: "carry it on a network that is not synchronous" };
  if (discipline === "set" && capacity !== undefined)
    return {
      reason: "messages that differ only in a ghost would fill the capacity of its `network set`",
      remedy: "remove the `capacity`",
    };
  // Of equal messages, the original leaves first. A ghost would make them unequal, so that a duplicate could.
  const isDuplicated = faults.some(({ kind, of }) => kind === "duplication" && of.includes(name));
  if (discipline === "unordered" && needsMarks && isDuplicated)
    return {
      reason: "it would decide whether the delivery of a duplicate makes room in the network",
      remedy:
        "use a `network set` or `fifo`, or give `fault duplication` a `total` and the network no `overflow` clause",
    };
  if (attacker?.forgeries.has(id))
    return { reason: "the attacker would overhear it", remedy: "leave the message out of the attacker's `of`" };
  return undefined;
}
