/** Operators on expressions. Each builds both the text and the evaluation function. */
import type { Expr, Place, Value } from "./state.ts";
import type { Hand } from "./world.ts";

export const expr = (text: string, of: Expr["of"]): Expr => ({ text, of });
export const asNumber = (part: Expr, place: Place): number => part.of(place) as number;
export const asList = (part: Expr, place: Place): readonly Value[] => part.of(place) as readonly Value[];

export const negated = (part: Expr): Expr => expr(`(not ${part.text})`, (place) => !part.of(place));

/** Wraps an expression in `old(…)`, unless it already uses `old` or `enabled`. */
export const past = (part: Expr): Expr =>
  /old\(|enabled\(|was\d/.test(part.text)
    ? part
    : expr(`old(${part.text})`, (place) => part.of({ ...place, state: place.before }));

export const chosen = (test: Expr, yes: Expr, no: Expr): Expr =>
  expr(`(if ${test.text} then ${yes.text} else ${no.text})`, (place) => (test.of(place) ? yes : no).of(place));

export function joined({ dice }: Hand, left: Expr, right: Expr): Expr {
  const [word, value] = dice.one<[string, (one: () => Value, other: () => Value) => boolean]>([
    ["and", (one, other) => Boolean(one()) && Boolean(other())],
    ["or", (one, other) => Boolean(one()) || Boolean(other())],
    ["=>", (one, other) => !one() || Boolean(other())],
    ["<=>", (one, other) => one() === other()],
  ]);
  return expr(`(${left.text} ${word} ${right.text})`, (place) =>
    value(
      () => left.of(place),
      () => right.of(place),
    ),
  );
}

export function calculated({ dice }: Hand, left: Expr, right: Expr): Expr {
  const both = (text: string, value: (one: number, other: number) => number) =>
    expr(text, (place) => value(asNumber(left, place), asNumber(right, place)));
  const by = dice.one([2, 3, -2]);
  const rest = (from: number) => ((from % by) + Math.abs(by)) % Math.abs(by);
  return dice.one([
    () => both(`(${left.text} + ${right.text})`, (one, other) => one + other),
    () => both(`(${left.text} - ${right.text})`, (one, other) => one - other),
    () => both(`min(${left.text}, ${right.text})`, Math.min),
    () => both(`max(${left.text}, ${right.text})`, Math.max),
    () => expr(`(${left.text} * 2)`, (place) => asNumber(left, place) * 2),
    () => expr(`(${left.text} mod ${by})`, (place) => rest(asNumber(left, place))),
    () =>
      expr(`(${left.text} div ${by})`, (place) => {
        const from = asNumber(left, place);
        return (from - rest(from)) / by;
      }),
  ])();
}
