/**
 * Lowers `invoke ops.write(x) by c` and `respond ops with v by c` to ordinary statements. Each client has at most one
 * pending operation.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { Expression, Statement } from "../../syntax/tree.ts";
import { argument } from "../expressions/defines.ts";
import { expression, typed } from "../expressions/expected.ts";
import { assignFor, literalOf, negation, readFor, self } from "../model/builders.ts";
import type { ClientEvent, Stmt } from "../model/model.ts";
import { compatible, showType } from "../model/relations.ts";
import type { Context } from "../names/context.ts";
import type { HistoryEntry } from "../names/names.ts";
import type { Scope } from "../names/scope.ts";

export function operation(
  context: Context,
  scope: Scope,
  node: Extract<Statement, { kind: "invoke" | "respond" }>,
): Stmt[] {
  const { kind, span } = node;
  const name = node.history.text;
  if (!scope.names.histories.has(name))
    context.report("unknown-name", node.history.span, `unknown history \`${name}\``);
  const entry = scope.names.histories.get(name);
  if (!entry) return [];
  const { by, pending, monitor, history } = entry;
  const client = node.by
    ? argument(context, scope, node.by, context.local("by", by))
    : scope.self && self(scope.self, span);
  if (!client || !compatible(by, client.type)) {
    context.report("type-mismatch", span, `the clients of \`${name}\` must have the type ${showType(by)}`, {
      hint: "name the client with `by c`",
    });
    return [];
  }
  // Invocations and responses affect only ghosts, so they may read anything.
  const ghostScope: Scope = { ...scope, reads: "everything", ghosts: true };
  const values =
    node.kind === "invoke"
      ? callOf(context, ghostScope, node, entry)
      : responsesOf(context, ghostScope, node.value, entry);
  if (!values) return [];
  const event = { kind, client, values };
  const isOpen = readFor(pending, client, span);
  const expected =
    kind === "invoke"
      ? {
          condition: negation(isOpen, span),
          why: `a client can have only one operation at a time, but an operation of \`${name}\` is already pending`,
        }
      : { condition: isOpen, why: `cannot respond: no operation of \`${name}\` is pending` };
  const last = assignFor(pending, client, literalOf(kind === "invoke", span), span);
  history.events.set(last, event);
  return [{ kind: "assert", ...expected, span }, ...(monitor?.[kind](event, span) ?? []), last];
}

function callOf(
  context: Context,
  scope: Scope,
  node: Extract<Statement, { kind: "invoke" }>,
  { history: { object }, call, operationNames }: HistoryEntry,
): ClientEvent["values"] | undefined {
  const { text } = node.operation;
  const caseIndex = object.operations.findIndex(({ name }) => name === text);
  const found = object.operations[caseIndex];
  if (!found) {
    context.report("unknown-name", node.operation.span, `${object.name} has no operation \`${text}\``, {
      expected: operationNames.join(", "),
    });
    return undefined;
  }
  const { parameters } = found;
  if (parameters.length !== node.arguments.length) {
    context.report(
      "argument-count",
      node.span,
      `\`${text}\` takes ${parameters.length} arguments, but got ${node.arguments.length}`,
    );
    return undefined;
  }
  const given = node.arguments.map((value, at) => argument(context, scope, value, parameters[at]));
  return [{ operation: found, value: { kind: "construct", caseIndex, arguments: given, type: call, span: node.span } }];
}

/**
 * `respond` does not name its operation, so the value is lowered once for each operation whose result type it matches.
 */
function responsesOf(
  context: Context,
  scope: Scope,
  node: Expression | undefined,
  { history }: HistoryEntry,
): ClientEvent["values"] {
  if (!node) return [];
  const { operations } = history.object;
  const failures: Diagnostic[][] = [];
  const responses = operations.flatMap((one) => {
    if (!one.result) return [];
    const before = context.diagnostics.length;
    const value = typed(context, scope, node, one.result.type, "the response");
    if (context.diagnostics.length === before) return [{ operation: one, value }];
    failures.push(context.diagnostics.slice(before));
    context.rollBack(before);
    return [];
  });
  // A definition is type-checked only on first use, so its errors must be reported now.
  const isElsewhere = ({ span }: Diagnostic) =>
    span?.source !== node.span.source || span.start < node.span.start || span.end > node.span.end;
  context.diagnostics.push(...(responses.length > 0 ? failures.flat().filter(isElsewhere) : (failures[0] ?? [])));
  if (responses.length + failures.length === 0) expression(context, scope, node);
  return responses;
}
