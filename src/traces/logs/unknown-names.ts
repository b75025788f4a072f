/** Finds the names in a log that mean nothing in the model, or that have no effect where they stand. */

import type { HeaderLine, MessageView } from "../../base/log/index.ts";
import { isRecord } from "../../base/support/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { sequencesProblem, withoutLabels } from "../matching/index.ts";
import { loggedFields } from "./log/line-kinds.ts";
import type { Survey } from "./log/survey.ts";
import { type Unchecked, UncheckedData } from "./log/unchecked-data.ts";
import { LoggedInputs } from "./logged-inputs.ts";
import type { MessageViews } from "./message-views.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { actionNamesOf, type Mapping, suggest } from "./model/mapping.ts";

export function unknownNames(
  survey: Survey,
  { whole: model, declaredFaults }: FittedModel,
  mapping: Mapping,
  views: MessageViews,
): readonly Unchecked[] {
  const { header, losses, duplications } = survey;
  const found = new UncheckedData();
  for (const text of headerProblems(header, model, mapping)) found.add(text);
  if (header.logged.steps) for (const text of new LoggedInputs(survey, model, mapping).problems()) found.add(text);
  const checkLine = (fault: "loss" | "duplication", view: MessageView): void => {
    // Code may exchange further messages, which its steps do not log, and may hide the faults of its transport.
    if (header.logged.steps) return;
    const message = views.patternIfValid(view)?.message;
    const isDeclared = declaredFaults.some(({ kind }) => kind === fault || (kind === "disconnect" && fault === "loss"));
    if (!message || ![view.from, view.to].every((node) => survey.nodes.has(node)))
      found.add(
        `a lost or duplicated \`${view.message}\` from ${view.from} to ${view.to} is not a message of the model; correct its name, nodes or fields, or remove the line`,
      );
    else if (!isDeclared && !model.attacker && model.networks[message.network]?.discipline !== "set")
      found.add(
        `the log records a ${fault}, but the model has no \`fault ${fault}\`; declare it, and check the model again`,
      );
  };
  for (const view of losses) checkLine("loss", view);
  for (const view of duplications) checkLine("duplication", view);
  for (const { place, owner, name, line } of survey.strayFields ?? []) {
    const declared =
      place === "args"
        ? model.actions
            .filter((action) => actionNamesOf(mapping, owner).includes(action.name))
            .flatMap(({ parameters }) => parameters.map(({ local }) => local.name))
        : model.messages
            .filter((message) => message.name === (mapping.messages?.[owner] ?? owner))
            .flatMap(({ fields }) => fields.map((field) => field.name));
    if (declared.includes(name))
      found.add(`\`${name}\` of \`${owner}\` is not in \`${place}\`, so it may have any value; move it there`, line);
  }
  return found.all;
}

function* headerProblems(
  { logged, nodes, watched = [], requests = {}, sequences = [] }: HeaderLine,
  model: Model,
  mapping: Mapping,
): Generator<string> {
  yield* unknown("logged", Object.keys(logged), "part of the log format", loggedFields);
  if (isRecord(logged.faults)) yield* unknown("logged.faults", Object.keys(logged.faults), "a node", nodes);
  yield* unknown("watched", watched, "a node", nodes);
  yield* unknown("requests", Object.keys(requests), "a node", nodes);
  const problem = sequencesProblem(withoutLabels(sequences), model);
  if (problem !== undefined) yield problem;
  const variables = model.variables.filter(({ storage }) => storage !== "ghost");
  const unknownVariables = (names: readonly string[], owner: string, known: Model["variables"]) =>
    unknown(
      "logged.variables",
      names.map((name) => mapping.variables?.[name] ?? name).filter((name) => typeof name === "string"),
      `an observable variable of ${owner}`,
      known.map(({ name }) => name),
    );
  if (Array.isArray(logged.variables)) return yield* unknownVariables(logged.variables, "the model", variables);
  yield* unknown("logged.variables", Object.keys(logged.variables), "a node", nodes);
  for (const [node, names] of Object.entries<readonly string[]>(logged.variables as Record<string, string[]>)) {
    const own = variables.filter(({ process }) => process?.members.includes(mapping.nodes?.[node] ?? node) ?? true);
    if (nodes.includes(node)) yield* unknownVariables(names, node, own);
  }
}

const unknown = (field: string, names: readonly string[], what: string, known: readonly string[]): readonly string[] =>
  names
    .filter((name) => !known.includes(name))
    .map(
      (name) =>
        `\`${name}\` in the header's \`${field}\` is not ${what}; ${suggest(name, new Set(known)) ?? "remove it"}`,
    );
