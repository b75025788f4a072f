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

/** Of the processes whose image has not changed, keeps only what the nearest action reads. The steps show the messages. */
function withoutUnchanged(image: RefinementExplanation): RefinementExplanation {
  const { before, after, nearest } = image;
  if (!before) return image;
  const valuesIn = ({ groups }: Snapshot, owner: string): string | undefined =>
    groups.find((group) => group.owner === owner)?.values.join("\n");
  const brief = (state: Snapshot): Snapshot => ({
    inFlight: [],
    groups: state.groups.flatMap((group) =>
      valuesIn(before, group.owner) === valuesIn(after, group.owner)
        ? (nearest?.inputs.filter(({ owner }) => owner === group.owner) ?? [])
        : [group],
    ),
  });
  return { ...image, before: brief(before), after: brief(after) };
}
