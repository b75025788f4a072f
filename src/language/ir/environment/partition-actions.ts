/** Builds the actions `partition` and `heal`, for partitions with two sides and for partial ones. */
import type { Span } from "../../../base/source/index.ts";
import type { Side } from "../expressions/partitions.ts";
import {
  type ActionDraft,
  assignment,
  type Condition,
  comparison,
  domainOf,
  draft,
  localOf,
  readOf,
  setType,
} from "../model/builders.ts";
import type { Binder, Expr, Stmt } from "../model/model.ts";
import type { Context } from "../names/context.ts";
import type { FaultPlan } from "./environment.ts";

/** The parameters of `partition`, and the value that it gives to the variable of the partition. */
interface Split {
  readonly parameters: readonly Binder[];
  readonly value: Expr;
}

export function partitionActions(
  context: Context,
  side: Side,
  { span, atOnce }: FaultPlan,
  conditions: readonly Condition[],
  uses: readonly Stmt[],
  isHealFair: boolean,
): ActionDraft[] {
  const { variable, of, isPartial } = side;
  const [first] = of.kinds[0]?.members ?? [];
  if (first === undefined) return [];
  const read = readOf(variable, undefined, span);
  const none: Expr = { kind: "set", items: [], type: variable.type, span };
  const { parameters, value } = isPartial ? partialSplit(context, side, span) : twoSides(context, side, first, span);
  const possible: Condition =
    isPartial && atOnce === undefined
      ? { condition: comparison("!=", value, read, span), blocked: "these links have already failed" }
      : { condition: comparison("=", read, none, span), blocked: "the network is already partitioned" };
  return [
    draft("partition", "partition", span, {
      parameters,
      conditions: [possible, ...conditions],
      body: [...uses, assignment(variable, undefined, value, span)],
    }),
    draft("heal", "heal", span, {
      fair: isHealFair,
      conditions: [{ condition: comparison("!=", read, none, span), blocked: "the network is not partitioned" }],
      body: [assignment(variable, undefined, none, span)],
    }),
  ];
}

/** A partition with two sides is identified by the side that does not contain the first process. */
function twoSides(context: Context, { of }: Side, first: string, span: Span): Split {
  const only: Expr = { kind: "set", items: [{ kind: "member", name: first, type: of, span }], type: setType(of), span };
  const side = nonEmptySubset(context, "side", combine("minus", domainOf(of, span), only));
  return { parameters: [side], value: localOf(side.local, span) };
}

/**
 * A partial partition adds the links between two disjoint sets to those that have failed. Both orders of the sets lead
 * to the same state. Preferring one would name a process, which rules out symmetry reduction.
 */
function partialSplit(context: Context, { variable, of }: Side, span: Span): Split {
  const everyone = domainOf(of, span);
  const left = nonEmptySubset(context, "left", everyone);
  const right = nonEmptySubset(context, "right", combine("minus", everyone, localOf(left.local, span)));
  const links = (...ends: readonly Binder[]): Expr => {
    const binders = ends.map(({ local }): Binder => ({ local: context.local("p", of), domain: localOf(local, span) }));
    const items = binders.map(({ local }) => localOf(local, span));
    const value: Expr = { kind: "tuple", items, type: { kind: "tuple", items: [of, of] }, span };
    return { kind: "setOf", value, binders, type: variable.type, span };
  };
  const added = combine("union", links(left, right), links(right, left));
  return { parameters: [left, right], value: combine("union", readOf(variable, undefined, span), added) };
}

function combine(operator: "union" | "minus", left: Expr, right: Expr): Expr {
  return { kind: "setOperation", operator, left, right, type: left.type, span: left.span };
}

function nonEmptySubset(context: Context, name: string, of: Expr): Binder {
  const { type, span } = of;
  const local = context.local(name, type);
  const chosen = localOf(local, span);
  const subsets: Expr = { kind: "builtin", name: "subsets", arguments: [of], type: { kind: "set", item: type }, span };
  const where = comparison("!=", chosen, { kind: "set", items: [], type, span }, span);
  const domain: Expr = {
    kind: "setOf",
    value: chosen,
    binders: [{ local, domain: subsets }],
    where,
    type: subsets.type,
    span,
  };
  return { local: context.local(name, type), domain };
}
