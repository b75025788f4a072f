/** Reports the sizes with which a log of either format was checked, and the arguments that it leaves open. */

import { BoundNames, conjunctsOf } from "../../../../language/ir/index.ts";
import {
  type Conformance,
  largeKeyAdvice,
  type ReplayFindings,
  triedInVainText,
} from "../../../../traces/logs/index.ts";
import { type Checked, omissions, type Suite } from "../../checks/checked.ts";
import { modelOmissions } from "../../verdict/model-omissions.ts";
import type { LogRemark } from "./remarks.ts";

type FittedModel = Conformance["fitted"];

const guessOf = ({ bounds, lifted, widened }: FittedModel): readonly string[] | undefined =>
  lifted.length + widened.length > 0 ? bounds.guessed : undefined;

/** Only the user knows whether a size that the log exceeds is a rule of the system, so there is no line to accept. */
export function guessRemarks(fitted: FittedModel): readonly LogRemark[] {
  const guessed = guessOf(fitted);
  if (!guessed) return [];
  const list = guessed.map((name) => JSON.stringify(name)).join(", ");
  const more = fitted.widened.length > 0 ? ", and add a parameter for each widened type" : "";
  const lines = [
    `if they only keep the model small, write \`grow: [${list}]\`${more}`,
    "if they are rules of your system, write `grow: []`",
  ];
  return [{ rule: "widened-type", name: "no guessed size", text: "the log exceeds the model's sizes", lines }];
}

/** Notes on how the model was enlarged. */
export function fittingNotes(fitted: FittedModel): readonly string[] {
  const { lifted, widened } = fitted;
  const notes: string[] = [];
  const { triedInVain } = fitted.bounds;
  if (triedInVain.size > 0) notes.push(triedInVainText(triedInVain));
  if (lifted.length > 0)
    notes.push(
      `bounds raised to fit this log: ${lifted.map(({ name, from, to }) => `${name} ${from} → ${to}`).join(", ")}`,
    );
  if (widened.length > 0) notes.push(`types widened to fit this log: ${widened.join(", ")}`);
  return [...notes, ...fitted.largeKeys.map(largeKeyAdvice)];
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
  return [
    ...omissions(suite, [
      limits !== "" && [`${limits} as a \`bound\`, constraint or capacity`, "search limits are off"],
      networks.some(({ overflow, capacity }) => overflow === "block" && capacity !== undefined) && [
        "the capacity of `overflow block`",
        "it is off for a log",
      ],
    ]),
    ...modelOmissions(fitted.whole, suite),
  ];
}

export function sizesJson(fitted: FittedModel, { omittedArguments }: ReplayFindings) {
  const { lifted, widened, bounds } = fitted;
  const [{ grow }, guessedGrow] = [bounds.source, guessOf(fitted)];
  return {
    lifted,
    ...(widened.length > 0 && { widened }),
    ...(grow && { grow }),
    ...(guessedGrow && { guessedGrow }),
    ...(omittedArguments.length > 0 && { omittedArguments }),
  };
}
