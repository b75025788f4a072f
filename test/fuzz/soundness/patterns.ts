/** Generates random, possibly nested `match` patterns that are exhaustive and all reachable. */
import type { GenContext } from "./reads.ts";
import type { Part, Shape } from "./shapes.ts";
import type { Known } from "./world.ts";

interface Pattern {
  readonly text: string;
  readonly names: readonly Known[];
}

const wildcard: Pattern = { text: "_", names: [] };

function casesOf(shape: Shape): readonly { readonly name: string; readonly fields: readonly Part[] }[] {
  if (shape.kind !== "option") return shape.kind === "variant" ? shape.cases : [];
  return [
    { name: "None", fields: [] },
    { name: "Some", fields: [{ name: "value", shape: shape.item }] },
  ];
}

export function patterns(gen: GenContext, subject: Shape): readonly Pattern[] {
  const { dice, world } = gen;
  const any = (shape: Shape): Pattern => {
    const text = world.fresh("x");
    return dice.chance(15) ? wildcard : { text, names: [{ text, shape }] };
  };
  const cases = casesOf(subject);
  const shown = dice.some(cases, 70);
  const arms = shown.flatMap(({ name, fields }): readonly Pattern[] => {
    if (fields.length === 0 || dice.chance(15)) return [{ text: name, names: [] }];
    const split = dice.one(fields);
    return (dice.chance(70) ? patterns(gen, split.shape) : [wildcard]).map((inner) => {
      const parts = fields.map((field) => (field === split && inner !== wildcard ? inner : any(field.shape)));
      return {
        text: `${name}(${parts.map(({ text }) => text).join(", ")})`,
        names: parts.flatMap(({ names }) => names),
      };
    });
  });
  return shown.length < cases.length || shown.length === 0 ? [...arms, wildcard] : arms;
}
