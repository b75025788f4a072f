/**
 * Decides whether the iterations of a loop are independent, so that all can be encoded at once. They are if each reads
 * and writes only the part of a variable that the loop's name selects, and sends only messages that carry that name.
 */
import {
  allCodeIn,
  type Code,
  childrenOf,
  type Expr,
  type Message,
  outerLocalsSetBy,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";
import { isBoundName } from "./expressions.ts";

export type Loop = Extract<Stmt, { kind: "for" }>;

/**
 * Where the loop's name occurs. For a variable `v` and the name `x`, `owner` is `x.v`, and `key` is `v[x]`. For a
 * message, it is the path in its envelope.
 */
export interface Selectors {
  readonly variables: ReadonlyMap<Variable, "owner" | "key">;
  readonly messages: ReadonlyMap<Message, readonly string[]>;
}

const dependentKinds = new Set<Code["kind"]>(["pick", "discard", "enabled", "urgent", "recurse"]);

/** Undefined if the iterations may depend on each other. */
export function selectorsOf({ binders, body, invariants }: Loop): Selectors | undefined {
  const code = allCodeIn(body);
  if (invariants || binders[0]!.domain.type.kind !== "set" || outerLocalsSetBy(body).length > 0) return undefined;
  if (binders.length > 1 || code.some(({ kind }) => dependentKinds.has(kind) || kind === "for")) return undefined;
  const isOwn = (expr: Expr | undefined) => isBoundName(expr, binders);
  const selectorOf = (owner: Expr | undefined, key: Expr | undefined) =>
    isOwn(owner) ? "owner" : (!owner || owner.kind === "self") && isOwn(key) ? "key" : undefined;

  const variables = new Map<Variable, "owner" | "key">();
  const messages = new Map<Message, readonly string[]>();
  for (const one of code) {
    if (one.kind === "assign") {
      const { root, path } = one.place;
      const selector = selectorOf(root.owner, path[0]?.kind === "index" ? path[0].index : undefined);
      if (!selector || (variables.get(root.variable) ?? selector) !== selector) return undefined;
      variables.set(root.variable, selector);
    }
    if (one.kind === "send") {
      const field = one.message.fields[one.fields.findIndex(isOwn)];
      const path = isOwn(one.to) && one.to.type.kind === "process" ? ["to"] : field && ["body", field.name];
      if (!path || String(messages.get(one.message) ?? path) !== String(path)) return undefined;
      messages.set(one.message, path);
    }
  }

  const isWritten = (part: Code) => part.kind === "read" && variables.has(part.variable);
  const isOwnPart = (part: Code, parent: Code): boolean => {
    const key = parent.kind === "index" && parent.collection === part ? parent.index : undefined;
    return part.kind === "read" && selectorOf(part.owner, key) === variables.get(part.variable);
  };
  const isIndependent = code.every((one) => {
    if (one.kind === "sent" && [...messages.keys()].some(({ network }) => network === one.message.network))
      return false;
    // A definition has its own names and its own `self`, so it must not read what the loop writes.
    if (one.kind === "apply" && allCodeIn(one.define.body).some(isWritten)) return false;
    return childrenOf(one).every((part) => !isWritten(part) || isOwnPart(part, one));
  });
  return isIndependent ? { variables, messages } : undefined;
}
