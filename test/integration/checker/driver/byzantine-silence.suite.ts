/** Compares `sent` under a Byzantine fault with a reference model that forges in explicit, unfair steps. */

import fc from "fast-check";
import { expect, it } from "vitest";
import { type Dice, madeWithDice } from "../../../fuzz/soundness/dice.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import type { Sample } from "../../../sample.ts";
import { examine } from "../../../unit/checker/driver/vacuity/examine.ts";

/** `holds`, `violated` or `deadlock`, on which the engines must agree. */
export async function outcomeOf(
  text: string,
  engines: readonly ("compiled" | "interpreter")[] = ["compiled", "interpreter"],
): Promise<string> {
  const model = modelIn(text);
  const outcomes = new Set<string>();
  for (const engine of engines) {
    const { verdict } = await examine(model, { engine });
    const isViolated = verdict.properties.some((property) => property.verdict === "violated");
    outcomes.add(isViolated ? "violated" : (verdict.findings[0]?.kind ?? "holds"));
  }
  return [...outcomes].join(" or ");
}

/** A condition in which `A(p)` and `B(p)` stand for the queries. */
function condition(dice: Dice, depth: number): string {
  const query = (sender: string) => `${dice.one(["A", "B"])}(${sender})`;
  const inner = () => condition(dice, depth - 1);
  const set = () => `{ q for q in R where ${query("q")} }`;
  const number = () =>
    dice.one([`len(${set()})`, `2 - count(q in R where ${query("q")})`, `(if ${query("r1")} then 0 else 2)`]);
  const leaves = [
    () => query(dice.one(["r1", "r2"])),
    () => `${dice.one(["forall", "exists"])} s in ${dice.one(["R", "correct(R)", set()])}: ${query("s")}`,
    () => `${number()} ${dice.one([">=", ">=", "=", "<"])} ${dice.between(1, 2)}`,
    () => `${set()} ${dice.one(["=", "!=", "⊆"])} ${dice.one(["R", "{}", set()])}`,
    () => `isQuorum(${set()} ${dice.one(["∪", "∖"])} ${set()}, R)`,
  ];
  const branches = [
    () => `not ${inner()}`,
    () => `${inner()} ${dice.one(["and", "or", "=>", "<=>"])} ${inner()}`,
    () => `without(${inner()}, ${inner()})`,
  ];
  return `(${dice.one(depth > 0 ? [...leaves, ...branches] : leaves)()})`;
}

function modelsOf(dice: Dice): { readonly text: string; readonly reference: string; readonly isSafety: boolean } {
  const test = () => condition(dice, 1);
  const action = (name: string, from: number) => {
    const move = `x := ${dice.one([from + 1, from + 1, 0, 2])}`;
    const guarded = `and ${test()} { ${move} }`;
    const rest = dice.one([
      guarded,
      guarded,
      guarded,
      `{ require ${test()}; ${move} }`,
      `{ if ${test()} { ${move} } }`,
    ]);
    return `action ${name} when x = ${from} ${rest}`;
  };
  const system = `model M
    message MA from R to C
    message MB from R to C
    network set
    define without(one: Bool, other: Bool) = one and not other
    process R as r[1..2] ordered {
      action vote when not sent(MA from self) { send MA to c ${dice.one(["", "; send MB to c"])} }
    }
    process C as c {
      durable x: 0..2 = 0
      ${action("first", 0)}
      ${dice.chance(50) ? action("second", 1) : "action second when x = 1 { x := 2 }"}
      ${dice.chance(30) ? action("third", dice.between(0, 1)) : "action third when False { }"}
    }
    fair ${dice.one(["weak", "strong"])} R, ${dice.one(["C", "C.first, C.second, C.third"])}`;
  const who = dice.one(["who: {r1}", "who: {r1}", "who: {r1, r2}", "atOnce: 1"]);
  const goal = dice.chance(30) ? `(c.x = 2 ${dice.one(["and", "or"])} ${test()})` : "(c.x = 2)";
  const kind = dice.one(["safety", "liveness", "deadlock"] as const);
  const claim = {
    safety: `invariant P: not ${goal}`,
    liveness: `property P: eventually ${goal}`,
    deadlock: `invariant P: ${goal} or enabled(R.vote) or enabled(c.first) or enabled(c.second) or enabled(c.third)`,
  }[kind];
  const text = `${system}
    fault byzantine { of: R, ${who} }
    ${kind === "deadlock" ? `terminal when ${goal}` : `terminal when True\n${claim}`}`;
  const forging = (name: string) => `state lied${name}: Set<R> = {}
    action lie${name.toLowerCase()}(q in byzantine(R)) { insert q into lied${name} }`;
  const reference = `${system}
    fault byzantine { of: R, ${who}, forges: {} }
    ${forging("A")}
    ${forging("B")}
    terminal when True
    ${claim}`;
  const queries = /\b([AB])\((\w+)\)/g;
  return {
    text: text.replace(queries, "sent(M$1 from $2)"),
    reference: reference.replace(queries, "(sent(M$1 from $2) or $2 in lied$1)"),
    isSafety: kind === "safety",
  };
}

export function silenceTests(sample: Sample): void {
  it.each(sample.seeds(sample.isExtended ? 1000 : 40))("agrees with explicit forging for seed %i", async (seed) => {
    const { text, reference, isSafety } = fc.sample(madeWithDice(modelsOf), { seed, numRuns: 1, unbiased: true })[0]!;
    const [found, expected] = [await outcomeOf(text), await outcomeOf(reference, ["interpreter"])];
    // Without a record, a traitor that has helped one step may still withhold its message from the next.
    const aided = modelIn(text).actions.filter(({ unaided, isForgery }) => unaided && !isForgery);
    const allowed = isSafety || aided.length < 2 ? [expected] : [expected, "violated"];
    expect(allowed, text).toContain(found === "deadlock" ? "violated" : found);
  });
}
