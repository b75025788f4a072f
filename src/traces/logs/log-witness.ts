/** Connects the searches of a log to the replay of their witness. */

import type { Json } from "../../base/log/index.ts";
import { assert, cached } from "../../base/support/index.ts";
import type { Value } from "../../checker/interpreter/index.ts";
import type { Variable } from "../../language/ir/index.ts";
import type { Matcher } from "./matcher.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { ConversionError } from "./model-value.ts";
import type { Move } from "./search-node.ts";
import { withoutBounds } from "./witness/instance.ts";
import { Replayer } from "./witness/replayer.ts";
import { type Fact, type WitnessMove, witnessStep } from "./witness/witness.ts";

const replayers = new WeakMap<object, Replayer>();

/** The checker for a freshly lowered model with the fitted sizes. Its properties correspond to those of `whole`. */
export const replayerOf = ({ bounds, propertiesOf }: FittedModel): Replayer =>
  cached(replayers, bounds, () => {
    const { raised, hasDrops } = bounds.sizes;
    const model = withoutBounds(bounds.source.lower(raised).value!, hasDrops);
    return new Replayer({ ...model, properties: propertiesOf(model) });
  });

const unchangedFrom = (before: Value): Value => before;

/** The steps of a move, with the values that its line logs. */
export function witnessMove({ item, steps }: Move, matcher: Matcher): WitnessMove {
  const facts: Fact[] = [];
  const move = { steps: steps.map(witnessStep), facts };
  if (!item || item.kind === "gap") return move;
  const parsed = matcher.parse(item);
  assert(!("problem" in parsed), "a line that has been explained is valid");
  const owner = matcher.member(item.kind === "event" ? item.event.node : item.fault.node);
  const reader =
    ({ type }: Variable, json: Json) =>
    (before: Value): Value | undefined => {
      try {
        return matcher.values.readChange(type, json, before);
      } catch (problem) {
        if (problem instanceof ConversionError) return undefined;
        throw problem;
      }
    };
  for (const [variable, json] of parsed.pre)
    facts.push({ variable, owner, when: "before", valueFrom: reader(variable, json) });
  for (const [variable, json] of parsed.set)
    facts.push({ variable, owner, when: "after", valueFrom: reader(variable, json) });
  for (const variable of parsed.unchanged) facts.push({ variable, owner, when: "after", valueFrom: unchangedFrom });
  return move;
}
