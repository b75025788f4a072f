/** Selects and loads the configurations of a model that function options or command-line flags ask for. */

import { asNote, commandLinePath, type Diagnostic, reportableDiagnostics, spanText } from "../base/source/index.ts";
import { type Job, parseSettings, selectJobs, settingTexts } from "../checker/driver/index.ts";
import { createLibrary, type Files } from "../host/files.ts";
import { settingName } from "../language/ir/index.ts";
import { readSettings } from "../language/syntax/index.ts";
import type { ModelSource } from "../traces/logs/index.ts";

/** Selects a model in a file, and its configuration. */
export interface ModelOptions {
  /** The name of the model, if the file contains several. */
  readonly model?: string;
  /** The name of a `check` declaration of the model (default: `default`, or else the first). */
  readonly config?: string;
  /** Overrides for the model's parameters and fault budgets, such as `{ Clients: 3, "crash.total": 2 }`. */
  readonly set?: { readonly [parameter: string]: number | boolean | string };
}

export interface ModelChoice extends ModelOptions {
  readonly only?: readonly string[];
  /** The arguments of `--set` and `--fault`. They take precedence over `set`. */
  readonly settings?: readonly string[];
  readonly faults?: readonly string[];
  readonly largeSets?: boolean;
  /** Leaves out the ghost fields of messages. */
  readonly isForCode?: boolean;
  /** Whether to include the model's `reachable` claims if the configuration's `checks` clause lists none. */
  readonly needsClaims?: boolean;
}

/** Returns the selected configurations, or diagnostics. */
export function jobsOf(
  path: string,
  options: ModelChoice,
  from: Files,
): { readonly jobs: readonly [Job, ...Job[]] } | { readonly diagnostics: readonly Diagnostic[] } {
  const { model, config, set = {}, only = [], settings = [], faults = [], largeSets, isForCode, needsClaims } = options;
  const given = settingTexts(set);
  const [defaults, overrides] = [parseSettings(given.set, given.fault), parseSettings(settings, faults)];
  if (!defaults.value || !overrides.value) return { diagnostics: [...defaults.diagnostics, ...overrides.diagnostics] };
  const parsed = [...defaults.value, ...overrides.value];
  const library = createLibrary(from);
  const choice = {
    config,
    all: false,
    only,
    settings: parsed,
    model,
    largeSets,
    isForCode,
    needsClaims,
    continue: true,
  };
  const selected = selectJobs(path, library, choice);
  const diagnostics = reportableDiagnostics(library.diagnostics, selected.diagnostics);
  const [first, ...others] = selected.value?.jobs ?? [];
  if (first && diagnostics.length === 0) return { jobs: [first, ...others] };
  return { diagnostics: diagnostics.length > 0 ? diagnostics : [notSingleError(path, [])] };
}

/** The error for a file that has no model, or has several where a result describes only one. */
export function notSingleError(path: string, jobs: readonly Pick<Job, "model">[]): Diagnostic {
  const names = jobs.map((job) => job.model.name);
  const problem = jobs.length === 0 ? "no model" : `several models: ${names.join(", ")}`;
  const hint = names[0] && `choose one, for example \`model: "${names[0]}"\``;
  return { rule: "usage", message: `\`${path}\` has ${problem}`, hint };
}

/**
 * Returns the job against which code for the process types `kinds` is checked, which is the first. Its model gets a
 * warning for each later model that has those types too, unless the first refines that model.
 */
export function jobForCode([job, ...others]: readonly [Job, ...Job[]], kinds: readonly string[]): Job {
  const { model } = job;
  const warnings = others
    .filter((other) => kinds.every((kind) => other.model.processes.some(({ name }) => name === kind)))
    .filter((other) => !model.properties.some(({ abstraction }) => abstraction?.model.name === other.model.name))
    .map(
      (other): Diagnostic => ({
        rule: "first-model",
        span: other.configuration.span,
        message: `the code is checked against ${model.name}, the file's first model, and not against ${other.model.name}`,
        hint: "give the model that the code implements a file of its own",
      }),
    );
  if (warnings.length === 0) return job;
  return { ...job, model: { ...model, warnings: [...model.warnings, ...warnings] } };
}

/**
 * Returns the warnings about the model against which code is checked, and about its settings. `given` has the settings
 * of this run. The others come from the definition, and `isOtherConfig` says that they were written for another
 * configuration. If this one turns off the fault that such a setting adjusts, that is only a note.
 */
export function warningsOfJob(job: Job, given: ModelChoice, isOtherConfig: boolean): readonly Diagnostic[] {
  const flags = (parseSettings(given.settings ?? [], given.faults ?? []).value ?? []).map(settingName);
  const deliberate = [...Object.keys(given.set ?? {}), ...flags];
  const warnings = job.model.warnings.map((warning): Diagnostic => {
    const { span, ...unplaced } = warning;
    const setting =
      span?.source.path === commandLinePath && job.settings.find((one) => one.span.source === span.source);
    if (!setting || flags.includes(settingName(setting))) return warning;
    const own = { ...unplaced, message: `in the definition, ${warning.message}` };
    return isOtherConfig && !deliberate.includes(settingName(setting)) ? asNote(own) : own;
  });
  return isOtherConfig ? [...warnings, ...overriddenSettings(job, deliberate)] : warnings;
}

/** Warns of each value of the job's configuration that a setting overrides, unless that is among the `exempt` ones. */
function overriddenSettings({ configuration, settings }: Job, exempt: readonly string[]): readonly Diagnostic[] {
  return configuration.settings.flatMap((setting): readonly Diagnostic[] => {
    const { value, span } = setting;
    const name = settingName(setting);
    const used = settings.findLast((one) => settingName(one) === name);
    if (!used || exempt.includes(name) || spanText(used.value.span) === spanText(value.span)) return [];
    const message = `\`${name}\` is ${spanText(used.value.span)}, because the definition's \`set\` overrides this value of the configuration \`${configuration.name}\``;
    return [{ rule: "overridden-setting", span, message, hint: `set \`${name}\` together with the configuration` }];
  });
}

/** Returns the job's model in a form that can be lowered again, to fit the values that code shows. */
export function sourceOf(job: Job, grow: ModelSource["grow"]): ModelSource {
  const { model: written } = job;
  return {
    unit: job.program().units.find(({ name }) => name.text === written.name)!,
    settings: job.allSettings?.(),
    written,
    grow,
    lower(raised, resizing) {
      // A parameter that has not grown may be computed from one that has.
      const settings = raised.flatMap(({ name, from, to }) => (from === to ? [] : `${name} = ${to}`));
      return job.resized!(readSettings("the sizes that the code needs", settings), resizing);
    },
  };
}
