/** Implements `pick n in fresh(T)`, with one hidden set per type that holds the values drawn so far. */
import { type Span, spanText } from "../../../base/source/index.ts";
import type { Expression, Name, Statement, Unit } from "../../syntax/tree.ts";
import { condition } from "../expressions/expected.ts";
import { conjunctionOf, insertion, isIn, localOf, negation, readOf } from "../model/builders.ts";
import type { Expr, Stmt, Variable } from "../model/model.ts";
import { cardinality } from "../model/type-facts.ts";
import { bool, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { declareLocal, type Scope } from "../names/scope.ts";
import { maxBitSetValues } from "../names/type-nodes.ts";

type Pick = Extract<Statement, { kind: "pick" }>;

/** The name `T` if the statement has the form `pick n in fresh(T)`. */
function freshTypeName({ binders }: Pick): Name | undefined {
  const call: Expression | undefined = binders.length === 1 && !binders[0]?.name.parts ? binders[0]?.domain : undefined;
  if (call?.kind !== "call" || call.callee.kind !== "name" || call.callee.name !== "fresh") return undefined;
  const [only, more] = call.arguments;
  return only?.kind === "name" && !more ? { text: only.name, span: only.span } : undefined;
}

function picksIn(node: unknown): readonly Pick[] {
  if (typeof node !== "object" || node === null) return [];
  const inner = Object.entries(node).flatMap(([key, value]) => (key === "span" ? [] : picksIn(value)));
  return "kind" in node && node.kind === "pick" ? [node as Pick, ...inner] : inner;
}

/** Declares the set of drawn values for every type that the unit draws from. A model's own `fresh` takes precedence. */
export function declarePools(
  context: Context,
  unit: Unit,
  names: Names,
  add: (name: string, type: Type, initial: Expr, span: Span) => Variable,
): void {
  for (const node of unit.declarations) {
    if (!spanText(node.span).includes("fresh") && node.kind !== "process") continue;
    const kind = node.kind === "process" ? names.kinds.get(node.name.text) : undefined;
    if (names.seenBy("fresh", node.span).defineOf(kind, "fresh")) continue;
    for (const name of picksIn(node).flatMap((pick) => freshTypeName(pick) ?? [])) {
      const type = names.resolve(name);
      if (!type || names.hidden.drawn.has(type)) continue;
      const { text, span } = name;
      if (cardinality(type) > (context.largeSets ? Number.MAX_SAFE_INTEGER : maxBitSetValues))
        context.report("large-set", span, `\`fresh\` needs a type with at most ${maxBitSetValues} values`);
      const set: Type = { kind: "set", item: type };
      names.hidden.drawn.set(type, add(`drawn.${text}`, set, { kind: "set", items: [], type: set, span }, span));
    }
  }
}

/** Lowers `pick n in fresh(T)`. Returns undefined for any other `pick`. */
export function freshPick(
  context: Context,
  scope: Scope,
  node: Pick,
  body: (inner: Scope) => readonly Stmt[],
): Stmt[] | undefined {
  const { names } = scope;
  const name = names.seenBy("fresh", node.span).defineOf(scope.self, "fresh") ? undefined : freshTypeName(node);
  const type = name && names.resolve(name);
  const drawn = type && names.hidden.drawn.get(type);
  const [binder] = node.binders;
  if (!type || !drawn || !binder?.domain) return undefined;
  const { span } = binder.domain;
  const local = context.local(binder.name.text, type);
  const inner = declareLocal(context, scope, binder.name, local);
  const value = localOf(local, span);
  const known = names.hidden.attacker?.knowledge.get(type)?.known;
  const isUnused = (known ? [drawn, known] : [drawn]).map((set) =>
    negation(isIn(value, readOf(set, undefined, span), span), span),
  );
  const where = conjunctionOf(node.where ? [...isUnused, condition(context, inner, node.where)] : isUnused, span);
  const domain: Expr = { kind: "domain", of: type, type: drawn.type, span };
  const binders = [{ local, domain }];
  const isAvailable: Expr = { kind: "quantifier", quantifier: "exists", binders, body: where, type: bool, span };
  return [
    { kind: "require", condition: isAvailable, cuts: true, span },
    { kind: "pick", binders, where, body: [insertion(drawn, value, span), ...body(inner)], span: node.span },
  ];
}
