/** Writes the declarations that give a scenario the settings of a job, and that let it pass although it shows a bug. */

import { spanText } from "../../../base/source/index.ts";
import {
  type Configuration,
  configurations,
  defaultConfiguration,
  expectedViolations,
  settingName,
} from "../../../language/ir/index.ts";
import type { Setting } from "../../../language/syntax/index.ts";
import { type Finding, isWitness, oneLine } from "../../counterexample/index.ts";
import { givenSettings, type Job } from "./selection.ts";

export const configurationsOf = ({ program, model }: Job): readonly Configuration[] =>
  configurations(program().models.get(model.name)!);

const settingsText = (settings: readonly Setting[]): string =>
  settings.length === 0
    ? "{}"
    : `{ ${settings.map((one) => `${settingName(one)} = ${oneLine(spanText(one.value.span))}`).join(", ")} }`;

/** Returns what follows `run` in a scenario that has the job's settings: `NAME in CONFIG with { N = 3 }`. */
export function scenarioHeading(name: string, job: Job): string {
  const settings = givenSettings(job);
  return [
    name,
    ...(job.configuration.name === defaultConfiguration(configurationsOf(job)).name
      ? []
      : [`in ${job.configuration.name}`]),
    ...(settings.length === 0 ? [] : [`with ${settingsText(settings)}`]),
  ].join(" ");
}

/**
 * Returns the heading of a scenario with the steps of `finding`, and the lines that must precede it. A scenario fails on a
 * violation that its configuration does not expect, so it gets a configuration that does:
 *
 *     check default {} expect holds
 *     check violatesOneHolder { Clients = 3 } expect violates OneHolder
 *
 * Without the first line, that would become the default configuration of a model that declares none. `declared` has the
 * models for which the line has been written.
 */
export function scenarioFor(
  name: string,
  finding: Finding,
  job: Job,
  declared: Set<string>,
): { readonly heading: string; readonly declarations: string } {
  const { configuration, model } = job;
  const property = "property" in finding && finding.kind !== "error" ? finding.property.name : "deadlock";
  const expected = expectedViolations(configuration) ?? [];
  // The steps of a lasso do not show its violation, and so would not excuse others: only a `checks` clause does that.
  const excusesOthers = configuration.checks?.every((one) => expected.includes(one)) ?? finding.kind !== "liveness";
  const isExpected = expected.includes(property) && excusesOthers;
  if (finding.kind === "error" || isWitness(finding) || isExpected)
    return { heading: scenarioHeading(name, job), declarations: "" };
  const unit = job.program().models.get(model.name)!;
  const needsDefault = configurationsOf(job)[0]!.span === unit.name.span && !declared.has(model.name);
  declared.add(model.name);
  const outcome = finding.kind === "deadlock" ? "deadlocks" : `violates ${property}`;
  const checks = finding.kind === "liveness" ? ` checks ${property}` : "";
  const check = `// Once the bug is fixed, remove this configuration, and update or remove its scenario.\ncheck ${name} ${settingsText(job.settings)}${checks} expect ${outcome}\n`;
  return {
    heading: `${name} in ${name}`,
    declarations: (needsDefault ? "check default {} expect holds\n" : "") + check,
  };
}
