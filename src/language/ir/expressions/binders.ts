/** Lowers the bound variables of quantifiers, comprehensions, loops and `pick`. */
import type { Binder as BinderNode } from "../../syntax/tree.ts";
import type { Binder, Expr } from "../model/model.ts";
import { never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { declareLocal, type Scope } from "../names/scope.ts";
import { mismatchKind } from "./expected.ts";
import { collectionExpression } from "./type-values.ts";

/** Binds the variables in order. In `p, q in S`, a variable with no domain takes the next domain in the list. */
export function bindAll(
  context: Context,
  scope: Scope,
  nodes: readonly BinderNode[],
  expected?: Type,
): { binders: Binder[]; inner: Scope } {
  const binders: Binder[] = [];
  let inner = scope;
  nodes.forEach((node, at) => {
    const domainNode = nodes.slice(at).find((later) => later.domain)?.domain;
    if (!domainNode) {
      context.report("syntax", node.name.span, `\`${node.name.text}\` has no domain`, {
        expected: "`in` and a set",
      });
      return;
    }
    const domain = collectionExpression(context, inner, domainNode, expected && { kind: "set", item: expected });
    const item = itemType(context, domain);
    const local = context.local(node.name.text, item);
    binders.push({ local, domain });
    inner = declareLocal(context, inner, node.name, local);
  });
  return { binders, inner };
}

/** The element type of a domain, which must be a set, bag or sequence. */
function itemType(context: Context, domain: Expr): Type {
  const { type } = domain;
  if (type.kind === "set" || type.kind === "bag" || type.kind === "seq") return type.item;
  mismatchKind(context, domain, "a set, a sequence or a type");
  return never;
}
