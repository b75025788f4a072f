/** Tests common formula shapes, quantified over many members, on a graph with a single behaviour. */

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Formula, findBehaviour } from "../../../../../src/checker/search/index.ts";
import { type Dice, madeWithDice } from "../../../../fuzz/soundness/dice.ts";
import { supervised } from "../../../../supervised.ts";
import {
  always,
  and,
  eventually,
  graphOf,
  type Line,
  not,
  or,
  state,
  until,
  valuesOn,
} from "../../../../unit/checker/search/liveness/lines.ts";

const implies = (left: Formula, right: Formula): Formula => or(not(left), right);
const leadsTo = (left: Formula, right: Formula): Formula => always(implies(left, eventually(right)));
const each = (members: number, of: (member: number) => Formula) =>
  Array.from({ length: members }, (_none, at) => of(at));

/** Formulas about one member. `a` and `b` are its predicates, and `c` is a predicate of the next member. */
const shapes: Readonly<Record<string, (a: Formula, b: Formula, c: Formula) => Formula>> = {
  "◇□a": (a) => eventually(always(a)),
  "□◇a": (a) => always(eventually(a)),
  "◇a": (a) => eventually(a),
  "a ⇝ b": leadsTo,
  "a until b": until,
  "□◇a → □◇b": (a, b) => implies(always(eventually(a)), always(eventually(b))),
  "◇□a → □◇b": (a, b) => implies(eventually(always(a)), always(eventually(b))),
  "◇a → ◇b": (a, b) => implies(eventually(a), eventually(b)),
  "a → □◇b": (a, b) => implies(a, always(eventually(b))),
  "□(a → □b)": (a, b) => always(implies(a, always(b))),
  "a ⇝ (b ∧ ◇c)": (a, b, c) => leadsTo(a, and(b, eventually(c))),
  "a ⇝ □b": (a, b) => leadsTo(a, always(b)),
  "□(a → (b until c))": (a, b, c) => always(implies(a, until(b, c))),
  "(a until b) until c": (a, b, c) => until(until(a, b), c),
  "◇(a ∧ ◇(b ∧ ◇c))": (a, b, c) => eventually(and(a, eventually(and(b, eventually(c))))),
  "□◇(a ∧ (b until c))": (a, b, c) => always(eventually(and(a, until(b, c)))),
};
const names = Object.keys(shapes);
/** Twelve instances of this formula exceed the checker's limit. */
const wide = "□◇(a ∧ (b until c))";

/** Instantiates the named formula for one of `members` members. */
const ofMember = (name: string, members: number) => (member: number) =>
  shapes[name]!(state(member), state(members + member), state((member + 1) % members));

/**
 * With `few`, exactly one `a` and one `b` are true at each position, as with `x = v`. Otherwise any combination can be.
 */
function randomLine(dice: Dice, members: number, few: boolean): Line {
  const length = dice.between(3, 14);
  const truths = Array.from({ length }, () =>
    few
      ? new Set([dice.between(0, members - 1), members + dice.between(0, members - 1)])
      : new Set([...Array(2 * members).keys()].filter(() => dice.chance(50))),
  );
  return { truths, loop: dice.between(0, length - 1) };
}

/**
 * Searches for a behaviour that satisfies the formula and for one that violates it. The graph has only one behaviour.
 */
async function answers(line: Line, members: number, formula: Formula): Promise<readonly string[]> {
  const graph = graphOf(line, 2 * members);
  const ask = (negated: boolean) =>
    findBehaviour(graph, formula, negated, [{ name: "go", strength: "weak" }], supervised());
  return [(await ask(false)).kind, (await ask(true)).kind];
}

const numRuns = 40;

async function compare(name: string, members: number, few: boolean): Promise<void> {
  const chosen = madeWithDice((dice) => ({ line: randomLine(dice, members, few), other: dice.one(names) }));
  for (const { line, other } of fc.sample(chosen, { seed: names.indexOf(name) + members, numRuns })) {
    const own = each(members, ofMember(name, members));
    const others = each(members, ofMember(other, members));
    const formulas = { all: and(...own), some: or(...own), premise: implies(and(...own), or(...others)) };
    for (const [shape, formula] of Object.entries(formulas)) {
      if (shape === "premise" && few) continue;
      const wanted = valuesOn(line, formula)[0] ? ["violated", "none"] : ["none", "violated"];
      expect(await answers(line, members, formula), `${shape} ${name}, ${other}`).toEqual(wanted);
    }
  }
}

describe("formulas about each member", () => {
  it.each(names)("three members: %s", { tags: "slow" }, (name) => compare(name, 3, false));
  it.each(names.filter((name) => name !== wide))("twelve members that take turns: %s", (name) =>
    compare(name, 12, true),
  );
});
