/** Reports the sizes with which a log of either format was checked, and the arguments that it leaves open. */

import { BoundNames, conjunctsOf } from "../../../../language/ir/index.ts";
import { type Conformance, passedLimitOf, triedInVainText } from "../../../../traces/logs/index.ts";
import { type Checked, omissions, type Suite } from "../../checks/checked.ts";
import { modelOmissions } from "../../verdict/model-omissions.ts";

type FittedModel = Conformance["fitted"];

/** Notes on how the model was enlarged. */
export function fittingFacts(fitted: FittedModel): readonly string[] {
  const { lifted } = fitted;
  const notes: string[] = [];
  const { triedInVain } = fitted.bounds;
  if (triedInVain.size > 0) notes.push(triedInVainText(triedInVain));
  if (lifted.length > 0)
    notes.push(
      `bounds raised to fit this log: ${lifted.map(({ name, from, to }) => `${name} ${from} → ${to}`).join(", ")}`,
    );
  return notes;
}

/** The parameters that the user has set, and that limit a `bound`, a constraint or a network. */
function setSearchLimits({ given, bounds: { source } }: FittedModel): readonly string[] {
  if (given.length === 0) return [];
  const { actions, constraints, networks } = source.written;
  const names = new BoundNames(source.written);
  const limits = [
    ...[...actions.map(({ bound }) => bound), ...constraints]
      .flatMap(conjunctsOf)
      .map((one) => names.ofExpression(one)),
    ...networks.map((network) => names.ofNetwork(network)),
  ].flatMap(({ settings }) => settings.map(({ name }) => name));
  return given.filter((name) => limits.includes(name) && !source.grow?.includes(name));
}

export const omittedArgumentNotes = (omitted: readonly string[], events = "event"): readonly string[] =>
  omitted.length > 0 ? [`arguments that no ${events} supplied: ${omitted.join(", ")}`] : [];

/** What a pass leaves out because of the model, in a log of either format. */
export function fittedOmissions(fitted: FittedModel, suite: Suite): readonly Checked[] {
  const limits = setSearchLimits(fitted).join(", ");
  const { networks } = fitted.bounds.source.written;
  const passed = passedLimitOf(fitted);
  return [
    ...omissions(suite, [
      passed !== undefined && [`\`${passed}\`, which the log exceeds`, "a `bound` or constraint only limits a search"],
      limits !== "" && [`${limits} as a \`bound\`, constraint or capacity`, "search limits are off"],
      networks.some(({ overflow, capacity }) => overflow === "block" && capacity !== undefined) && [
        "the capacity of `overflow block`",
        "it is off for a log",
      ],
    ]),
    ...modelOmissions(fitted.whole, suite),
  ];
}

export function sizesJson(fitted: FittedModel, { omittedArguments }: { readonly omittedArguments: readonly string[] }) {
  const { lifted, bounds } = fitted;
  const { grow } = bounds.source;
  return {
    lifted,
    ...(grow && { grow }),
    ...(omittedArguments.length > 0 && { omittedArguments }),
  };
}
