/** Connects the searches of a log to the replay of their witness, and to the test of guessed sizes. */

import type { Json } from "../../base/log/index.ts";
import { assert, cached } from "../../base/support/index.ts";
import type { Value } from "../../checker/interpreter/index.ts";
import type { Model, Variable } from "../../language/ir/index.ts";
import { isAboutFaultsOnly } from "./fault-assumptions.ts";
import { GuessTest } from "./guessed-sizes/guess-test.ts";
import { withWrittenRequirements } from "./guessed-sizes/resized-types.ts";
import type { Matcher } from "./matcher.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { ConversionError } from "./model-value.ts";
import type { Move } from "./search-node.ts";
import { instanceOf } from "./witness/instance.ts";
import { Replayer } from "./witness/replayer.ts";
import { type Fact, type WitnessMove, witnessStep } from "./witness/witness.ts";

const replayers = new WeakMap<object, Replayer>();
const guessTests = new WeakMap<object, GuessTest>();

/** The checker for a freshly lowered model with the fitted sizes. Its properties correspond to those of `whole`. */
export const replayerOf = ({ bounds, propertiesOf }: FittedModel): Replayer =>
  cached(replayers, bounds, () => {
    const { source, sizes } = bounds;
    const more = sizes.resized.length > 0 ? { rewrite: withWrittenRequirements(source, sizes.resized) } : {};
    const model = instanceOf(source, sizes, more);
    assert(model, "the fitter uses only sizes that the model and `grow` allow");
    return new Replayer({ ...model, properties: propertiesOf(model) });
  });

export const guessTestOf = (fitted: FittedModel, checksProperties = true): GuessTest =>
  cached(guessTests, fitted.bounds, () => {
    const { bounds, whole, given } = fitted;
    const propertiesOf = (model: Model) =>
      checksProperties
        ? (model === whole ? whole.properties : fitted.propertiesOf(model)).filter((one) => !isAboutFaultsOnly(one))
        : [];
    return new GuessTest(bounds.source, bounds.sizes, whole, { propertiesOf, given });
  });

const unchangedFrom = (before: Value): Value => before;

/** The steps of a move, with the values that its line logs. */
export function witnessMove({ item, steps }: Move, matcher: Matcher, line = item?.line): WitnessMove {
  const facts: Fact[] = [];
  const move = { line, steps: steps.map(witnessStep), facts };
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
