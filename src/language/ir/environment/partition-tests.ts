/** Determines whether code that uses `sent` also asks `partitioned` about the same sender. */
import { isSame } from "../byzantine/evidence.ts";
import type { Query } from "../byzantine/influence.ts";
import type { Expr } from "../model/model.ts";
import { allCodeIn, type Code, type CodeHolder } from "../model/traversal.ts";
import type { Type } from "../model/types.ts";

export const isSide = (code: Code): boolean => code.kind === "read" && code.variable.role === "side";

const membersOf = (type: Type): readonly string[] =>
  type.kind === "process" ? type.kinds.flatMap(({ members }) => members) : [];

/** Whether `conditions`, which contain `query`, test for any partition, or for one between `self` and its sender. */
export function testsSender(conditions: CodeHolder, query: Query): boolean {
  const code = allCodeIn(conditions);
  if (code.some((part) => part.kind === "compare" && isSide(part.left))) return true;
  const tested = code.flatMap((part) => {
    const [one = [], other = []] = endsOf(part).map((end) => sourcesOf(end, code));
    return one.some(({ kind }) => kind === "self") ? other : other.some(({ kind }) => kind === "self") ? one : [];
  });
  const domainsOf = (expr: Expr, among: readonly Code[]): readonly Expr[] =>
    among
      .flatMap((part) => ("binders" in part ? part.binders : []))
      .flatMap(({ local, domain }) => (expr.kind === "local" && expr.local === local ? sourcesOf(domain, code) : []));
  // A quantifier with a `sent` of its own tests only the sender of that one.
  const separate = code.filter((part) => "binders" in part && !allCodeIn(part).some(({ kind }) => kind === "sent"));
  const covered = tested.flatMap((expr) => [expr, ...domainsOf(expr, separate)]);
  const members = covered.flatMap((one) =>
    one.kind === "member" ? one.name : one.kind === "domain" ? membersOf(one.of) : [],
  );
  const coversAll = (type: Type): boolean => membersOf(type).every((name) => members.includes(name));
  const isCovered = (sender: Expr): boolean =>
    sender.kind === "self" ||
    (sender.kind === "member" ? members.includes(sender.name) : coversAll(sender.type)) ||
    [sender, ...domainsOf(sender, code)].some((one) => covered.some((other) => isSame(one, other)));
  return query.from ? sourcesOf(query.from, code).every(isCovered) : coversAll(query.message.from);
}

/** The two processes, if `code` is the test to which `partitioned(p, q)` is lowered. */
function endsOf(code: Code): readonly Expr[] {
  const itemOf = (test: Code): readonly Expr[] =>
    test.kind === "setOperation" && isSide(test.right) ? [test.left] : [];
  if (code.kind === "compare" && code.operator === "!=") return [code.left, code.right].flatMap(itemOf);
  return itemOf(code).flatMap((link) => (link.kind === "tuple" ? link.items : []));
}

/** For a parameter of a definition, the arguments that `code` passes. Otherwise the expression itself. */
function sourcesOf(expr: Expr, code: readonly Code[]): readonly Expr[] {
  if (expr.kind === "checked") return sourcesOf(expr.operand, code);
  if (expr.kind !== "local") return [expr];
  const passed = code.flatMap((call) =>
    call.kind === "apply" ? (call.arguments[call.define.parameters.indexOf(expr.local)] ?? []) : [],
  );
  return passed.length === 0 ? [expr] : passed.flatMap((argument) => sourcesOf(argument, code));
}
