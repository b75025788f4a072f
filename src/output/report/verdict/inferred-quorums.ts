/** Names the wholes that `isQuorum(S)` has inferred for computed sets of integers, since a verdict depends on them. */

import { positionAt, spanText } from "../../../base/source/index.ts";
import { oneLine } from "../../../checker/counterexample/index.ts";
import { type Model, showSize, showType, type Type } from "../../../language/ir/index.ts";
import type { Omission } from "../checks/checked.ts";

/** A call `isQuorum(S)` of a computed set of integers. */
export interface InferredQuorum {
  /** The place of the call, as `file:line`. */
  readonly source: string;
  /** What it needs a majority of, such as `1..5`. */
  readonly whole: string;
  /** The call with that second argument, or with `…` if the whole is not made of ranges. */
  readonly explicitCall: string;
}

function inferredQuorumsOf({ inferredWholes = [], sizes }: Model): readonly InferredQuorum[] {
  const show = (type: Type): string => {
    const bounds = type.kind === "int" ? sizes?.boundsOf(type) : undefined;
    if (bounds) return `${showSize(bounds.low)}..${showSize(bounds.high)}`;
    return sizes ? `${showType(type)} at the default size` : showType(type);
  };
  const quorums = inferredWholes.map(({ span, types }): InferredQuorum => {
    const whole = types.map((type) => (types.length > 1 ? `(${show(type)})` : show(type))).join(" ∪ ");
    const isExpression = types.every((type) => type.kind === "int" && (!sizes || sizes.boundsOf(type)));
    return {
      source: `${span.source.path}:${positionAt(span.source, span.start).line}`,
      whole,
      explicitCall: `isQuorum(${oneLine(spanText(span))}, ${isExpression ? whole : "…"})`,
    };
  });
  return [...new Map(quorums.map((one) => [JSON.stringify(one), one])).values()];
}

/** The field of a JSON result, if the model has such calls. */
export const quorumFields = (model: Model): { readonly inferredQuorums?: readonly InferredQuorum[] } =>
  model.inferredWholes?.length ? { inferredQuorums: inferredQuorumsOf(model) } : {};

export const quorumOmissions = (model: Model): readonly Exclude<Omission, false | undefined>[] =>
  inferredQuorumsOf(model).map(({ source, whole, explicitCall }) => [
    `that the voters of a quorum are ${whole}`,
    `\`isQuorum\` at ${source} took ${whole} as the whole, like \`${explicitCall}\`; pass the set of all voters as its second argument`,
    { isNote: true },
  ]);
