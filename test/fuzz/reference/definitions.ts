/** Generates global and per-process defines and procedures, and calls to them. All use the same parameter names. */
import { number, truth, value } from "./expressions.ts";
import type { Part } from "./model.ts";
import { expr } from "./operations.ts";
import { kindOf, people, read } from "./reads.ts";
import type { Expr, Place, Value } from "./state.ts";
import { block, braced, doing, type Made, restoring, textOf } from "./statements.ts";
import { bool, int, type Type, write } from "./types.ts";
import { type Define, type Hand, type Kind, local, memberOf, piece, type Scope, scopeOf, withKnown } from "./world.ts";

function signature(hand: Hand, owner: Kind | undefined, count: number) {
  const { dice, world } = hand;
  const types = [int(0, 2), memberOf(dice.one(world.kinds)), ...(owner?.fields ?? world.state).map(({ type }) => type)];
  const known = Array.from({ length: count }, (_none, at) => local(`p0${at + 1}`, dice.one(types)));
  return {
    known,
    parameters: known.map(({ type }) => type),
    head: `(${known.map(({ text, type }) => `${text}: ${write(type)}`).join(", ")})`,
    scope: withKnown(scopeOf(hand, "code", owner), ...known),
    enter: (place: Place, given: readonly Value[]): Place => ({
      ...place,
      names: Object.fromEntries(known.map(({ text }, at) => [text, given[at]!])),
    }),
  };
}

/** True on the first iteration but statically expensive, which makes the engine memoize a define that contains it. */
const laborious = "(exists w1, w2 in 0..150: w1 = w2)";

export function define(hand: Hand, owner: Kind | undefined): Part {
  const { dice, world, fresh } = hand;
  const { parameters, head, scope, enter } = signature(hand, owner, dice.between(0, 2));
  const isNumber = dice.chance(40);
  const body = isNumber ? number(hand, scope, 1) : truth(hand, scope, 2);
  const isPast = /old\(|was\d/.test(body.text);
  const name = fresh(isPast ? "was" : "d", owner?.sort.name);
  const of: Define["of"] = (place, given) => body.of(enter(place, given));
  world.defines.push({ name, owner, parameters, result: isNumber ? int(-99, 99) : bool, isPast, of });
  const text = dice.chance(35) ? `if ${laborious} then ${body.text} else ${isNumber ? 0 : "False"}` : body.text;
  return piece<Part>(hand, { lines: () => [`define ${name}${parameters.length > 0 ? head : ""} = ${text}`] });
}

function argumentsFor(hand: Hand, scope: Scope, parameters: readonly Type[], depth: number) {
  const given = parameters.flatMap(
    (type) =>
      (hand.dice.chance(60) && read(hand, scope, (other) => other === type)) || value(hand, scope, type, depth) || [],
  );
  if (given.length < parameters.length) return undefined;
  return {
    text: `(${given.map(({ text }) => text).join(", ")})`,
    of: (place: Place) => given.map(({ of }) => of(place)),
  };
}

/** A use of a define. Code uses only the defines of its own process; formulas use those of any process. */
export function defined(hand: Hand, scope: Scope, depth: number, wanted: (type: Type) => boolean): Expr | undefined {
  const { dice, world } = hand;
  const others = scope.mode === "code" ? [] : people(hand, scope);
  const usable = world.defines
    .filter(({ result, isPast }) => wanted(result) && !(isPast && scope.mode === "formula"))
    .flatMap((one): readonly (Define & { readonly who?: Expr })[] =>
      !one.owner || one.owner === scope.self
        ? [one]
        : others.filter(({ type }) => kindOf(world, type) === one.owner).map((who) => ({ ...one, who })),
    );
  if (usable.length === 0) return undefined;
  const { name, parameters, of, who } = dice.one(usable);
  const given = argumentsFor(hand, scope, parameters, depth);
  return (
    given &&
    expr(`${who ? `${who.text}.` : ""}${name}${parameters.length > 0 ? given.text : ""}`, (place) =>
      of(who ? { ...place, self: who.of(place) as string } : place, given.of(place)),
    )
  );
}

/** Generates a procedure. Arguments are passed by value, and `return` leaves only the procedure. */
export function procedure(hand: Hand, owner: Kind | undefined): Part {
  const { dice, world, fresh } = hand;
  const name = fresh("do", owner?.sort.name);
  const { known, parameters, head, scope, enter } = signature(hand, owner, dice.between(1, 2));
  const first = dice.chance(50) ? restoring(hand, scope, dice.one(known)) : [];
  const code = [...first, ...block(hand, { ...scope, returns: true }, dice.between(2, 3) - first.length, 1)];
  world.procedures.push({
    name,
    owner,
    parameters,
    run: (place, given) =>
      doing(code)(enter(place, given)).map((end) => ({
        ...end,
        names: place.names,
        flow: end.flow === "return" ? "next" : end.flow,
      })),
  });
  return piece<Part>(hand, { lines: () => braced(`procedure ${name}${head}`, textOf(code)) });
}

export function calling(hand: Hand, scope: Scope): Made | undefined {
  const usable = hand.world.procedures.filter(({ owner }) => !owner || owner === scope.self);
  if (usable.length === 0) return undefined;
  const { name, parameters, run } = hand.dice.one(usable);
  const given = argumentsFor(hand, scope, parameters, 0);
  return given && { lines: () => [`${name}${given.text}`], run: (place) => run(place, given.of(place)) };
}
