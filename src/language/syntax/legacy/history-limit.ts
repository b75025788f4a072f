/**
 * Rewrites the deprecated `history … at most N` by counting invocations in a new variable. An action that invokes
 * unconditionally gets a `bound`. For any other `invoke`, a `constraint` cuts off the search one step later.
 */
import { spanAfter } from "../../../base/source/index.ts";
import type { Block, Declaration, Expression, HistoryDeclaration, Statement, Unit } from "../tree/index.ts";
import { nodesIn } from "../tree/walk.ts";
import { mapTree, NodeBuilder, relocated } from "./node-builder.ts";

export function withHistoryLimit(unit: Unit, history: HistoryDeclaration, limit: Expression, counter: string): Unit {
  const isInvoke = (node: Statement) => node.kind === "invoke" && node.history.text === history.name.text;
  const types = new Set(
    unit.declarations.flatMap((node) => (/^(?:type|process)$/.test(node.kind) && "name" in node ? node.name.text : [])),
  );
  const mayEndBranch = (node: Statement) =>
    /^(?:require|return|call)$/.test(node.kind) ||
    (node.kind === "pick" &&
      (node.where !== undefined || node.binders.some(({ domain }) => domain && !isFixedDomain(domain, types))));
  const statementsIn = (part: unknown) => nodesIn(part) as readonly Statement[];

  let unbounded = statementsIn(unit.declarations).filter(isInvoke).length;
  const bounded = mapTree(unit.declarations, (node: Declaration): Declaration => {
    if (!("body" in node)) return node;
    if (node.kind !== "action" && (node.kind !== "handler" || node.event.kind !== "message")) return node;
    const { statements } = node.body;
    const end = statements.findIndex((one) =>
      statementsIn(one).some((inner) => mayEndBranch(inner) && !isCallExpression(inner)),
    );
    const count = statements.slice(0, end < 0 ? undefined : end).filter(isInvoke).length;
    if (count === 0) return node;
    unbounded -= count;
    const make = new NodeBuilder({ ...node.body.span, end: node.body.span.start });
    const maxCount = make.operand(relocated(limit, make));
    const fits =
      count === 1
        ? make.binary(make.name(counter), "<", maxCount)
        : make.binary(make.binary(make.name(counter), "+", make.integer(count)), "<=", maxCount);
    return { ...node, bound: node.bound ? make.and(node.bound, fits) : fits };
  });

  const beyond = (make: NodeBuilder) => make.binary(make.operand(relocated(limit, make)), "+", make.integer(1));
  const increment = (make: NodeBuilder): Statement =>
    unbounded === 0
      ? make.assign(counter, make.integer(1), "+=")
      : make.assign(counter, make.call("min", make.binary(make.name(counter), "+", make.integer(1)), beyond(make)));
  const counted = mapTree(bounded, (node: Block): Block => {
    if (!("statements" in node)) return node;
    const statements = node.statements.flatMap((one) =>
      isInvoke(one) ? [one, increment(new NodeBuilder(spanAfter(one.span)))] : [one],
    );
    return { ...node, statements };
  });

  const make = new NodeBuilder(spanAfter(history.span));
  const maxCount = make.operand(relocated(limit, make));
  const added: Declaration[] = [
    make.state(counter, make.range(make.integer(0), unbounded === 0 ? maxCount : beyond(make)), make.integer(0)),
  ];
  if (unbounded > 0)
    added.push({ kind: "constraint", condition: make.binary(make.name(counter), "<=", maxCount), span: make.span });
  const isHistory = (node: Declaration) => node.kind === "history" && node.span.start === history.span.start;
  return { ...unit, declarations: counted.flatMap((node) => (isHistory(node) ? [node, ...added] : [node])) };
}

/** Distinguishes call expressions from call statements, which both have the kind `call`. */
const isCallExpression = (node: Statement): boolean => "callee" in node;

/** Whether `domain` is a type or a range of literals, so that it does not depend on the state. */
function isFixedDomain(domain: Expression, types: ReadonlySet<string>): boolean {
  if (domain.kind === "name") return domain.name === "Bool" || types.has(domain.name);
  return domain.kind === "binary" && domain.left.kind === "integer" && domain.right.kind === "integer";
}
