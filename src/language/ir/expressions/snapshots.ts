/** Lowers `old(e)` in a loop invariant or an `after` to a local, which a `let` binds where the loop or target starts. */
import { type Span, spanText } from "../../../base/source/index.ts";
import { type Expression, namesIn, nodesIn } from "../../syntax/tree.ts";
import { localOf } from "../model/builders.ts";
import type { Expr } from "../model/model.ts";
import type { Context } from "../names/context.ts";
import { findLocal, type Scope, type Snapshot } from "../names/scope.ts";
import { expression } from "./expected.ts";
import { checkOldProcess } from "./frozen-names.ts";

/** A scope that may read ghosts and other processes, and in which `old` refers to the point where `code` applies. */
export function withSnapshot(code: Scope): Scope & { readonly snapshot: Snapshot } {
  const scope: Scope = { ...code, reads: "everything", ghosts: true, old: false };
  return { ...scope, snapshot: { scope, lets: new Map() } };
}

export function valueInSnapshot(
  context: Context,
  scope: Scope,
  snapshot: Snapshot,
  node: Expression,
  span: Span,
): Expr {
  const isLater = (name: string) => findLocal(scope, name) !== findLocal(snapshot.scope, name);
  const later = namesIn(node).find(isLater);
  if (later !== undefined) {
    const part = (nodesIn(node) as readonly Expression[]).find(
      (inner) => inner.kind === "index" && !namesIn(inner.object).some(isLater),
    );
    const example =
      part?.kind === "index" ? `old(${spanText(part.object.span)})[${spanText(part.index.span)}]` : `old(x)[${later}]`;
    context.report("old-outside-step", span, `\`${later}\` has no value yet when this \`old\` is evaluated`, {
      hint: `apply \`old\` to a part without \`${later}\`: write \`${example}\``,
    });
    return context.poison(span);
  }
  // Type inference may lower the same operand several times.
  const value = expression(context, snapshot.scope, node);
  checkOldProcess(context, value);
  const known = snapshot.lets.get(node) ?? {
    kind: "let",
    local: context.local(spanText(span), value.type),
    value,
    span,
  };
  context.bindings.set(known.local.id, { values: [value] });
  snapshot.lets.set(node, known);
  return localOf(known.local, span);
}
