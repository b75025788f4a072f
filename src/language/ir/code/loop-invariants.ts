/** Lowers the invariants of a loop: to `LoopInvariant`s for a proof, and to assertions for a search. */
import type { Statement } from "../../syntax/tree.ts";
import { condition } from "../expressions/expected.ts";
import { interval } from "../expressions/operators.ts";
import { withSnapshot } from "../expressions/snapshots.ts";
import { asGhost, literalOf, localOf } from "../model/builders.ts";
import type { Expr, LoopInvariant, Stmt } from "../model/model.ts";
import { join } from "../model/relations.ts";
import type { Context } from "../names/context.ts";
import { declareLocal, type Scope } from "../names/scope.ts";
import { operation } from "../program/size-expressions.ts";

type Loop = Extract<Stmt, { kind: "for" }>;

/** `loop` with the invariants that are declared for `node`. `scope` is the scope before the loop. */
export function withInvariants(context: Context, scope: Scope, node: Statement, loop: Loop): Stmt[] {
  const declared = scope.names.loopInvariants.get(node);
  const [binder] = loop.binders;
  if (!declared || !binder || binder.local.type.kind === "never") return [loop];
  const end = loop.binders.length === 1 && !loop.where ? valueAfter(context, binder.domain) : undefined;
  if (!end) {
    for (const { variable } of declared)
      context.report("property-form", variable.span, `the loop \`for ${variable.text}\` cannot have an invariant`, {
        expected: `a loop \`for ${variable.text} in a..b\`, with one variable and without \`where\``,
        related: [{ span: loop.span, message: "the loop" }],
      });
    return [loop];
  }
  const outer = withSnapshot({ ...scope, inFlight: true });
  const invariants = declared.map(({ name, variable, uses, formula, span }): LoopInvariant => {
    const next = context.local(variable.text, join(binder.local.type, end.type));
    return {
      name: name.text,
      next,
      formula: condition(context, declareLocal(context, outer, variable, next), formula),
      ...(uses && { uses: uses.map(({ text }) => text) }),
      span,
    };
  });
  const checks = (value: Expr, when: string) =>
    invariants
      .flatMap(({ name, next, formula, span }): Stmt[] => [
        { kind: "let", local: next, value, span },
        {
          kind: "assert",
          condition: formula,
          why: `the loop invariant ${name} does not hold ${when}`,
          checksLoopInvariant: name,
          span,
        },
      ])
      .map(asGhost);
  const { span } = loop;
  const last = context.local(binder.local.name, end.type);
  return [
    asGhost({ kind: "let", local: last, value: end, span }),
    ...[...outer.snapshot.lets.values()].map(asGhost),
    { ...loop, invariants, body: [...checks(localOf(binder.local, span), "before an iteration"), ...loop.body] },
    ...checks(localOf(last, span), "after the loop"),
  ];
}

/** `max(low, high + 1)`, or undefined if `domain` is not a range of integers. */
function valueAfter(context: Context, domain: Expr): Expr | undefined {
  const { span } = domain;
  if (domain.kind === "domain" && domain.of.kind === "int") {
    const bounds = context.sizes?.bounds.get(domain.of);
    const size = bounds && operation("max", bounds.low, operation("+", bounds.high, 1));
    return literalOf(Math.max(domain.of.low, domain.of.high + 1), span, size);
  }
  if (domain.kind !== "range") return undefined;
  const { low, high } = domain;
  const one = literalOf(1, span);
  const type = interval("+", high.type, one.type);
  const beyond: Expr = { kind: "arithmetic", operator: "+", left: high, right: one, type, span };
  return { kind: "builtin", name: "max", arguments: [low, beyond], type: join(low.type, type), span };
}
