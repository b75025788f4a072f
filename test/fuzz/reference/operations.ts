/** Operators on expressions. Each builds both the text and the evaluation function. */

import { canBeOld } from "../soundness/old-operands.ts";
import type { Env, Expr, Value } from "./state.ts";
import type { GenContext, Scope } from "./world.ts";

export const expr = (text: string, of: Expr["of"]): Expr => ({ text, of });
export const asNumber = (part: Expr, env: Env): number => part.of(env) as number;
export const asList = (part: Expr, env: Env): readonly Value[] => part.of(env) as readonly Value[];

export const negated = (part: Expr): Expr => expr(`(not ${part.text})`, (env) => !part.of(env));

/** Wraps an expression in `old(…)`, unless it already uses `old` or `enabled`, or could be refused. */
export function past({ world }: GenContext, { known }: Scope, part: Expr): Expr {
  const inScope = known.map(({ text, type }) => ({ text, isBool: type.kind === "bool" }));
  return !canBeOld(part.text, world, inScope) || /old\(|enabled\(|was\d/.test(part.text)
    ? part
    : expr(`old(${part.text})`, (env) => part.of({ ...env, state: env.before }));
}

export const chosen = (test: Expr, yes: Expr, no: Expr): Expr =>
  expr(`(if ${test.text} then ${yes.text} else ${no.text})`, (env) => (test.of(env) ? yes : no).of(env));

export function joined({ dice }: GenContext, left: Expr, right: Expr): Expr {
  const [word, value] = dice.one<[string, (one: () => Value, other: () => Value) => boolean]>([
    ["and", (one, other) => Boolean(one()) && Boolean(other())],
    ["or", (one, other) => Boolean(one()) || Boolean(other())],
    ["=>", (one, other) => !one() || Boolean(other())],
    ["<=>", (one, other) => one() === other()],
  ]);
  return expr(`(${left.text} ${word} ${right.text})`, (env) =>
    value(
      () => left.of(env),
      () => right.of(env),
    ),
  );
}

export function calculated({ dice }: GenContext, left: Expr, right: Expr): Expr {
  const both = (text: string, value: (one: number, other: number) => number) =>
    expr(text, (env) => value(asNumber(left, env), asNumber(right, env)));
  const by = dice.one([2, 3, -2]);
  const rest = (from: number) => ((from % by) + Math.abs(by)) % Math.abs(by);
  return dice.one([
    () => both(`(${left.text} + ${right.text})`, (one, other) => one + other),
    () => both(`(${left.text} - ${right.text})`, (one, other) => one - other),
    () => both(`min(${left.text}, ${right.text})`, Math.min),
    () => both(`max(${left.text}, ${right.text})`, Math.max),
    () => expr(`(${left.text} * 2)`, (env) => asNumber(left, env) * 2),
    () => expr(`(${left.text} mod ${by})`, (env) => rest(asNumber(left, env))),
    () =>
      expr(`(${left.text} div ${by})`, (env) => {
        const from = asNumber(left, env);
        return (from - rest(from)) / by;
      }),
  ])();
}
