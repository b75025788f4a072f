/**
 * Generates random temporal formulas in the form that the brute-force checker of the liveness tests decides, together
 * with their atoms and events.
 */

import { isOfCode, type Label } from "./actions.ts";
import { about, truth } from "./expressions.ts";
import { kindOf, processesInScope } from "./reads.ts";
import { type Env, type Expr, envIn, named, type State, type Value } from "./state.ts";
import { valuesOf, write } from "./types.ts";
import { type GenContext, type Known, local, memberOf, type Scope, scopeOf, withKnown } from "./world.ts";

export type Formula =
  | { readonly kind: "constant"; readonly value: boolean }
  | { readonly kind: "state"; readonly atom: number }
  | { readonly kind: "taken"; readonly event: number }
  | { readonly kind: "not" | "always" | "eventually"; readonly operand: Formula }
  | { readonly kind: "and" | "or"; readonly operands: readonly Formula[] }
  | { readonly kind: "until"; readonly left: Formula; readonly right: Formula };

/** The state predicates and events that formulas refer to by index. */
export interface Subjects {
  readonly atoms: ((state: State) => boolean)[];
  readonly events: ((label: Label) => boolean)[];
  /** The states from which a goal state is reachable. */
  readonly reaching: (isGoal: (state: State) => boolean) => ReadonlySet<State>;
}

/** A formula's text, and a function that builds it for given values of the enclosing bound variables. */
export interface Written {
  readonly text: string;
  readonly formula: (env: Env, subjects: Subjects) => Formula;
  /** The number of temporal operators after quantifiers are expanded. */
  readonly size: number;
}

const not = (operand: Formula): Formula => ({ kind: "not", operand });
const or = (...operands: readonly Formula[]): Formula => ({ kind: "or", operands });
const and = (...operands: readonly Formula[]): Formula => ({ kind: "and", operands });

function atom({ text, of }: Expr): Written {
  return {
    text,
    size: 0,
    formula: ({ names, self }, { atoms }) => {
      const notes = { orderShows: false };
      return { kind: "state", atom: atoms.push((state) => Boolean(of({ ...envIn(state, notes, self), names }))) - 1 };
    },
  };
}

const wrapped = (word: string, kind: "always" | "eventually", { text, formula, size }: Written): Written => ({
  text: `(${word} ${text})`,
  size: size + 1,
  formula: (env, subjects) => ({ kind, operand: formula(env, subjects) }),
});

/** `canReach` or its negation. The goal may contain a nested `canReach`. */
function reach(gen: GenContext, scope: Scope): Written {
  const { dice } = gen;
  const [goal, isSo] = [atom(truth(gen, scope, 0)), dice.chance(50)];
  const parts = dice.chance(30) ? [goal, reach(gen, scope)] : [goal];
  return {
    text: `(${isSo ? "" : "not "}canReach(${parts.map(({ text }) => text).join(" and ")}))`,
    size: 0,
    formula: (env, subjects) => {
      const own: Subjects = { ...subjects, atoms: [] };
      for (const { formula } of parts) formula(env, own);
      const found = subjects.reaching((state) => own.atoms.every((isTrue) => isTrue(state)));
      return { kind: "state", atom: subjects.atoms.push((state) => found.has(state) === isSo) - 1 };
    },
  };
}

/** Instantiates a formula with the current value of `given`, splitting into cases if it depends on the state. */
function ofValue(given: Known, env: Env, subjects: Subjects, said: (value: Value) => Formula): Formula {
  if (given.text === "self" || given.text in env.names) return said(given.of(env));
  return or(
    ...valuesOf(given.type).map((value) =>
      and(atom({ text: "", of: (now) => given.of(now) === value }).formula(env, subjects), said(value)),
    ),
  );
}

/** `taken` for one or two actions, performed by any member or by a specific one. */
function taken(gen: GenContext, scope: Scope): Written | undefined {
  const { dice, world } = gen;
  if (world.actions.length === 0) return undefined;
  const meant = Array.from({ length: dice.one([1, 1, 1, 2]) }, () => {
    const action = dice.one(world.actions);
    const known = scope.known.filter(({ type }) => type.kind === "member" && type.sort === action.owner?.sort);
    return { ...action, one: known.length > 0 && dice.chance(70) ? dice.one(known) : undefined };
  });
  return {
    text: `taken(${meant.map(({ name, short, one }) => (one ? `${one.text}.${short}` : name)).join(", ")})`,
    size: 0,
    formula: (env, subjects) =>
      or(
        ...meant.map(({ name, one }) => {
          const by = (self?: Value): Formula => ({
            kind: "taken",
            event:
              subjects.events.push(
                (label) => isOfCode(label) && label.name === name && (!self || label.self === self),
              ) - 1,
          });
          return one ? ofValue(one, env, subjects, by) : by();
        }),
      ),
  };
}

/** A temporal formula wrapped in a define that takes a member as its parameter or as `self`. */
function abbreviated(gen: GenContext, scope: Scope): Written | undefined {
  const { dice, world, fresh } = gen;
  const known = processesInScope(gen, scope);
  if (known.length === 0) return undefined;
  const [name, given] = [fresh("said"), dice.one(known)];
  const owner = dice.chance(50) ? kindOf(world, given.type) : undefined;
  const inside = withKnown(scopeOf(gen, "formula", owner), ...(owner ? [] : [local("who", given.type)]));
  const body = behaviour(gen, inside, -1);
  world.abbreviations.push({
    owner,
    text: `define ${name}${owner ? "" : `(who: ${write(given.type)})`} = ${body.text}`,
  });
  return {
    text: owner ? `${given.text}.${name}` : `${name}(${given.text})`,
    size: body.size,
    formula: (env, subjects) =>
      ofValue(given, env, subjects, (who) => body.formula({ ...env, self: who as string, names: { who } }, subjects)),
  };
}

export function behaviour(gen: GenContext, scope: Scope, depth: number): Written {
  const { dice, world, fresh } = gen;
  const state = () => (depth > 0 && dice.chance(5) ? reach(gen, scope) : atom(truth(gen, scope, 1)));
  const inner = () => (depth > 0 ? behaviour(gen, scope, depth - 1) : state());
  const small = () => (depth > 0 && dice.chance(45) ? behaviour(gen, scope, depth - 1) : state());
  const both = (
    left: Written,
    word: string,
    right: Written,
    make: (one: Formula, other: Formula) => Formula,
    more = 0,
  ): Written => ({
    text: `(${left.text} ${word} ${right.text})`,
    size: left.size + right.size + more,
    formula: (env, subjects) => make(left.formula(env, subjects), right.formula(env, subjects)),
  });
  const until = (left: Formula, right: Formula): Formula => ({ kind: "until", left, right });
  /** Boolean combinations of `□◇` and `◇□`, which the checker decides without building an automaton. */
  const ofLoops = (parts: number): Written => {
    if (parts > 1) {
      const left = dice.between(1, parts - 1);
      const [word, make] = dice.chance(50) ? ["and", and] : ["or", or];
      return both(ofLoops(left), word, ofLoops(parts - left), make);
    }
    const [outer, within] = dice.chance(50) ? (["always", "eventually"] as const) : (["eventually", "always"] as const);
    return wrapped(outer, outer, wrapped(within, within, state()));
  };
  return dice.made<Written>(
    [
      [depth > 1 ? 4 : 0, () => ofLoops(dice.between(2, 3))],
      [5, () => wrapped("always", "always", small())],
      [5, () => wrapped("eventually", "eventually", small())],
      [3, () => wrapped("always", "always", wrapped("eventually", "eventually", state()))],
      [2, () => wrapped("eventually", "eventually", wrapped("always", "always", state()))],
      [
        3,
        () =>
          both(
            small(),
            "leadsto",
            small(),
            (one, other) => ({ kind: "always", operand: or(not(one), { kind: "eventually", operand: other }) }),
            2,
          ),
      ],
      [3, () => both(small(), "until", small(), until, 1)],
      [3, () => wrapped("always", "always", both(state(), "until", state(), until, 1))],
      [depth > 0 ? 2 : 0, () => both(inner(), "and", inner(), and)],
      [depth > 0 ? 2 : 0, () => both(inner(), "or", inner(), or)],
      [depth > 0 ? 2 : 0, () => both(inner(), "=>", inner(), (one, other) => or(not(one), other))],
      [
        depth > 0 ? 1 : 0,
        () => {
          const { text, size, formula } = inner();
          return { text: `(not ${text})`, size, formula: (env, subjects) => not(formula(env, subjects)) };
        },
      ],
      [
        depth > 0 ? 3 : 0,
        () => both(small(), "<=>", inner(), (one, other) => or(and(one, other), and(not(one), not(other)))),
      ],
      [
        depth > 0 ? 3 : 0,
        () => {
          const [test, yes, no] = [small(), inner(), small()];
          return {
            text: `(if ${test.text} then ${yes.text} else ${no.text})`,
            size: test.size + yes.size + no.size,
            formula: (env, subjects) => {
              const isSo = test.formula(env, subjects);
              return or(and(isSo, yes.formula(env, subjects)), and(not(isSo), no.formula(env, subjects)));
            },
          };
        },
      ],
      [depth >= 0 ? 5 : 0, () => abbreviated(gen, scope)],
      [depth >= 0 && world.kinds.length > 0 ? 8 : 0, () => ofEach(scope, depth)],
      [
        3,
        () => {
          const event = taken(gen, scope);
          return event && wrapped("eventually", "eventually", both(event, "and", small(), and));
        },
      ],
      [
        2,
        () => {
          const event = taken(gen, scope);
          return (
            event &&
            wrapped(
              "always",
              "always",
              both(event, "=>", small(), (one, other) => or(not(one), other)),
            )
          );
        },
      ],
      [
        3,
        () => {
          // For stuttering invariance, the left side must also hold in the state where the action is taken.
          const event = taken(gen, scope);
          if (!event) return undefined;
          const [left, other] = [state(), state()];
          return dice.one<Written>([
            both(left, "until", event, (before, step) => until(before, and(before, step)), 1),
            both(left, "until", both(event, "and", other, and), (before, step) => until(before, and(before, step)), 1),
            {
              text: `(${left.text} until (${event.text} or ${other.text}))`,
              size: 1,
              formula: (env, subjects) => {
                const before = left.formula(env, subjects);
                return until(before, or(other.formula(env, subjects), and(before, event.formula(env, subjects))));
              },
            },
            both({ ...event, text: `(not ${event.text})` }, "until", other, (step, end) => until(not(step), end), 1),
          ]);
        },
      ],
    ],
    () => wrapped("always", "always", state()),
  );

  /** A temporal formula quantified over the members of a process type. The bound variable is rigid. */
  function ofEach(around: Scope, left: number): Written | undefined {
    const kind = dice.one(world.kinds);
    const name = fresh("x");
    const isAll = dice.chance(65);
    const inside = withKnown(around, local(name, memberOf(kind)));
    const never = () => wrapped("always", "always", atom(truth(gen, inside, 0)));
    const body = about(name, () => (dice.chance(40) ? never() : behaviour(gen, inside, Math.min(left, 1) - 1)));
    const { members } = kind.sort;
    if (body.size * members.length > 6) return undefined;
    // A state-dependent domain is evaluated in the current state.
    const item = fresh("x");
    const isIn = dice.chance(30) ? atom(truth(gen, withKnown(around, local(item, memberOf(kind))), 0)) : undefined;
    const domain = isIn ? `{ ${item} for ${item} in ${kind.sort.name} where ${isIn.text} }` : kind.sort.name;
    const word = isAll ? "forall" : "exists";
    // Merge two nested quantifiers of the same kind into one with two variables.
    const rest = body.text.startsWith(`(${word} `) ? `,${body.text.slice(word.length + 1)}` : `: ${body.text})`;
    return {
      text: `(${word} ${name} in ${domain}${rest}`,
      size: body.size * members.length,
      formula: (env, subjects) => ({
        kind: isAll ? "and" : "or",
        operands: members.map((member) => {
          const said = body.formula(named(env, name, member), subjects);
          const counts = isIn?.formula(named(env, item, member), subjects);
          return !counts ? said : isAll ? or(not(counts), said) : and(counts, said);
        }),
      }),
    };
  }
}

export const formulaScope = (gen: GenContext): Scope => scopeOf(gen, "formula");
