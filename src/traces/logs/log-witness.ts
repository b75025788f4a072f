/** Connects the searches of a log to the replay of their witness. */

import type { Json } from "../../base/log/index.ts";
import { spanText } from "../../base/source/index.ts";
import { assert, cached } from "../../base/support/index.ts";
import type { Value } from "../../checker/interpreter/index.ts";
import { allCodeIn, type Expr, type Variable } from "../../language/ir/index.ts";
import type { Matcher } from "./matcher.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { ConversionError } from "./model-value.ts";
import type { Move } from "./search-node.ts";
import { variesWith } from "./sizes/dimensions.ts";
import { type ModelSource, withoutBounds } from "./witness/instance.ts";
import { Replayer } from "./witness/replayer.ts";
import { valueAt } from "./witness/step-value.ts";
import { type Fact, type WitnessMove, witnessStep } from "./witness/witness.ts";

const replayers = new WeakMap<object, Replayer>();
const passedLimits = new WeakMap<ModelSource, string>();

/** The text of the first `bound` or constraint that a replayed run has exceeded, unless `grow` lists a size in it. */
export const passedLimitOf = ({ bounds }: FittedModel): string | undefined => passedLimits.get(bounds.source);

/** The checker for a freshly lowered model with the fitted sizes. Its properties correspond to those of `whole`. */
export const replayerOf = ({ bounds, propertiesOf }: FittedModel): Replayer =>
  cached(replayers, bounds, () => {
    const { source, sizes } = bounds;
    const limited = source.lower(sizes.raised).value!;
    const model = withoutBounds(limited, sizes.hasDrops);
    const replayer = new Replayer({ ...model, properties: propertiesOf(model) });
    const isFixed = (limit: Expr | undefined): limit is Expr =>
      limit !== undefined && !allCodeIn(limit).some((code) => bounds.all.some((one) => variesWith(source, code, one)));
    const limitsOf = limited.actions.map(({ bound }) => [bound].filter(isFixed));
    const constraints = limited.constraints.filter(isFixed);
    replayer.onStep = (before, { label, target }) => {
      if (passedLimits.has(source)) return;
      const passed =
        limitsOf[label.action.id]!.find((one) => valueAt(replayer.machine, one, before, label) === false) ??
        constraints.find((one) => replayer.machine.value(one, target) === false);
      if (passed) passedLimits.set(source, spanText(passed.span).replace(/\s+/g, " "));
    };
    return replayer;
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
