/** Words the axioms that a model exempts itself from, and the parts that a variant removes. */
import { notCheckedText } from "../../../base/support/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { firstItems } from "../text/lists.ts";

const maxNamed = 5;

/** One note for each, with the model's reason. More than `maxReasons` of a kind share one note. */
export function exemptionNotes(
  { exceptions, removed }: Model,
  maxReasons = Number.POSITIVE_INFINITY,
): readonly string[] {
  const notes = (
    how: string,
    items: readonly (readonly [name: string, owner: string, because: string])[],
  ): readonly string[] => {
    if (items.length <= maxReasons)
      return items.map(([name, owner, because]) => notCheckedText(`${name} of ${owner}`, because));
    const names = items.map(([name]) => name);
    return [notCheckedText(firstItems(names, maxNamed).join(" "), `${how} (see --verbose)`)];
  };
  return [
    ...notes(
      "excepted",
      exceptions.map(({ axiom, theory, because }) => [axiom, theory, because]),
    ),
    ...notes(
      "removed",
      removed.map(({ name, model, because }) => [name, `${model} (removed)`, because]),
    ),
  ];
}

/** The items of `scope.exemptions` in the result of a proof. */
export const exemptionTexts = ({ exceptions, removed }: Model): readonly string[] => [
  ...exceptions.map((item) => `except ${item.axiom} of ${item.theory}: ${item.because}`),
  ...removed.map((item) => `without ${item.name} of ${item.model}: ${item.because}`),
];
