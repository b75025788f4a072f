/** Removes from an explanation what rarely helps to find the cause. `--trace full` prints the whole explanation. */
import type { Explanation, RefinementExplanation, Snapshot } from "../../../checker/counterexample/index.ts";

export function briefExplanation(explanation: Explanation): Explanation {
  const { formattedTrace, relevantState, relevantMessages, blocked, image } = explanation;
  const brief = (state: Snapshot): Snapshot => ({ ...state, inFlight: relevantMessages ?? state.inFlight });
  return {
    ...explanation,
    cites: [],
    // The image of the last step takes the place of the last state.
    formattedTrace: formattedTrace && {
      ...formattedTrace,
      final: image?.before ? { groups: [], inFlight: [] } : brief(formattedTrace.final),
    },
    relevantState: relevantState && brief(relevantState),
    blocked: blocked.filter(({ isFault }) => !isFault),
    image: image && withoutUnchanged(image),
  };
}

function withoutUnchanged(image: RefinementExplanation): RefinementExplanation {
  const { before, after } = image;
  if (!before) return image;
  const valuesIn = ({ groups }: Snapshot, owner: string): string | undefined =>
    groups.find((group) => group.owner === owner)?.values.join("\n");
  const groups = after.groups.filter(({ owner }) => valuesIn(before, owner) !== valuesIn(after, owner));
  return { ...image, after: { ...after, groups } };
}
