/**
 * Generates the properties of a random model. A random formula is nearly always false somewhere, which ends the search
 * early. So most properties are tautologies or are false in only a few states.
 */
import { condition } from "./conditions.ts";
import { type GenContext, read } from "./reads.ts";
import { stored, value } from "./values.ts";
import { formulaOf, type Scope, withKnown } from "./world.ts";

export function declareClaims(gen: GenContext): string[] {
  const { dice, world } = gen;
  const lines: string[] = [];
  for (let left = dice.between(1, 2); left > 0; left--)
    lines.push(`invariant ${world.fresh("Inv")}: ${about(gen, "property", dice.chance(42) ? valid : rarelyFalse)}`);
  if (dice.chance(40))
    lines.push(`step invariant ${world.fresh("Step")}: ${about(gen, "step", dice.chance(80) ? valid : rarelyFalse)}`);
  if (dice.chance(25)) lines.push(`reachable ${world.fresh("Goal")}: ${anywhere(gen)}`);
  if (dice.chance(78)) lines.push(dice.chance(78) ? "terminal when True" : `terminal when ${likelyState(gen)}`);
  if (dice.chance(10)) lines.push(`constraint ${about(gen, "property", rarelyFalse)}`);
  if (world.faults.has("crash") && dice.chance(30)) lines.push("fair weak restart");
  if (world.faults.has("partition") && dice.chance(50)) lines.push("fair weak heal");
  return lines;
}

/** Sometimes declares a theory, and a mapping from the model to its symbols. */
export function declareTheory(gen: GenContext): { readonly theory: string[]; readonly satisfies: string[] } {
  const { dice, world } = gen;
  if (!dice.chance(15)) return { theory: [], satisfies: [] };
  const { members } = dice.one(world.kinds);
  const name = world.fresh("x");
  const index = dice.chance(50) ? world.fresh("x") : undefined;
  const numbers = index === undefined ? [] : [{ text: index, shape: { kind: "int", low: 1, high: 2 } as const }];
  const scope = withKnown(formulaOf(world, "property"), ...numbers);
  const inside = withKnown(scope, { text: name, shape: members });
  return {
    theory: [
      "theory Marks",
      "type Process",
      "state marked: Set<Process>",
      "state most: 0..3",
      "define others = Process minus marked",
      "axiom Few: len(marked) <= len(Process) and (most >= 0 or others = {})",
      "axiom Split: forall p in Process: p in marked <=> p notin others",
      "step axiom Kept: old(marked) subset Process and (marked = old(marked) => others = old(others))",
      ...(dice.chance(15) ? ["axiom Bounded: len(marked) <= most"] : []),
    ],
    satisfies: [
      `satisfies Marks${index === undefined ? "" : ` for (${index} in 1..2)`} with {`,
      `  Process = ${members.name},`,
      `  marked = { ${name} for ${name} in ${members.name} where ${condition(gen, inside, 2)} },`,
      `  most = ${stored(gen, 0, 3, scope, 2)}`,
      "}",
    ],
  };
}

type Claim = (gen: GenContext, scope: Scope) => string;

/** A property of the whole state, possibly quantified over processes. */
function about(gen: GenContext, mode: "property" | "step", claim: Claim): string {
  const { dice, world } = gen;
  const scope = formulaOf(world, mode);
  const kinds = dice.some(world.kinds, 60);
  const bound = kinds.map(({ members }) => ({ text: world.fresh("x"), shape: members }));
  const binders = bound.map(({ text, shape }) => `forall ${text} in ${shape.name}: `).join("");
  return `${binders}${claim(gen, withKnown(scope, ...bound))}`;
}

/** A tautology. */
const valid: Claim = (gen, scope) => {
  const { dice } = gen;
  const formula = condition(gen, scope, 3);
  return dice.one([
    () => `(${formula} or not ${formula})`,
    () => `(${formula} => (${condition(gen, scope, 1)} or ${formula}))`,
    () => `(${formula} <=> ${formula})`,
    () => `(if ${formula} then ${formula} else not ${formula})`,
  ])();
};

/** A condition that most initial states satisfy. */
export const mostStates = (gen: GenContext): string => about(gen, "property", rarelyFalse);

/** False only if several equations hold at once. */
const rarelyFalse: Claim = (gen, scope) => {
  const { dice } = gen;
  const atoms = Array.from({ length: dice.between(3, 5) }, () => equation(gen, scope));
  return `not (${atoms.join(" and ")})`;
};

function equation(gen: GenContext, scope: Scope): string {
  const { dice } = gen;
  const left = read(gen, scope, (shape) => shape.kind !== "int" || shape.low < shape.high);
  if (!left || dice.chance(15)) return condition(gen, scope, 1);
  // Prefer a constant, because two variables are often equal.
  const plain: Scope = { mode: "initial", known: [] };
  const right =
    left.shape.kind === "bool"
      ? dice.one(["True", "False"])
      : ((dice.chance(80) ? value(gen, left.shape, plain, 0) : undefined) ?? value(gen, left.shape, scope, 0));
  return right === undefined || right === left.text ? condition(gen, scope, 1) : `${left.text} = ${right}`;
}

function anywhere(gen: GenContext): string {
  const { dice, world } = gen;
  const { members } = dice.one(world.kinds);
  const name = world.fresh("x");
  const scope = withKnown(formulaOf(world, "property"), { text: name, shape: members });
  return `exists ${name} in ${members.name}: (${condition(gen, scope, 1)} or ${equation(gen, scope)})`;
}

const likelyState = (gen: GenContext): string => {
  const scope = formulaOf(gen.world, "property");
  return `(${condition(gen, scope, 1)} or ${condition(gen, scope, 1)} or ${condition(gen, scope, 1)})`;
};
