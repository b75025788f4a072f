/** Selects and loads the configurations of a model that function options or command-line flags ask for. */

import { type Diagnostic, reportableDiagnostics, spanText } from "../../base/source/index.ts";
import { type Job, parseSettings, type StoredSearches, selectJobs, settingTexts } from "../../checker/driver/index.ts";
import { createLibrary, type Files } from "../../host/files.ts";
import { link, settingName } from "../../language/ir/index.ts";
import { namesIn } from "../../language/syntax/index.ts";
import { boundingParameters, FittedMachine, fittedParameters } from "../../traces/logs/index.ts";
import type { OpenModel } from "../../traces/matching/index.ts";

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
  /** Whether to include the model's `reachable` claims if the configuration's `checks` clause lists none. */
  readonly needsClaims?: boolean;
  /**
   * Whether the model will be searched. A search checks only the property whose violation the configuration expects,
   * whereas code is checked against all properties.
   */
  readonly isSearched?: boolean;
  /** Set when a search is resumed. */
  readonly stored?: StoredSearches | undefined;
}

/** Returns the selected configurations, or diagnostics. */
export function jobsOf(
  path: string,
  options: ModelChoice,
  from: Files,
): { readonly jobs: readonly [Job, ...Job[]] } | { readonly diagnostics: readonly Diagnostic[] } {
  const {
    model,
    config,
    set = {},
    only = [],
    settings = [],
    faults = [],
    largeSets,
    needsClaims,
    isSearched,
  } = options;
  const given = settingTexts(set);
  const [defaults, overrides] = [parseSettings(given.set, given.fault), parseSettings(settings, faults)];
  if (!defaults.value || !overrides.value) return { diagnostics: [...defaults.diagnostics, ...overrides.diagnostics] };
  const parsed = [...defaults.value, ...overrides.value];
  const library = createLibrary(from);
  const choice = { config, all: false, only, settings: parsed, model, largeSets, needsClaims, continue: !isSearched };
  const selected = selectJobs(path, library, { ...choice, stored: options.stored });
  const diagnostics = reportableDiagnostics(library.diagnostics, selected.diagnostics);
  const [first, ...others] = selected.value?.jobs ?? [];
  if (first && diagnostics.length === 0) return { jobs: [first, ...others] };
  return {
    diagnostics: diagnostics.length > 0 ? diagnostics : [{ rule: "usage", message: `\`${path}\` has no model` }],
  };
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
        rule: "usage",
        span: other.configuration.span,
        message: `the code is checked against ${model.name}, the file's first model, and not against ${other.model.name}`,
        hint: "give the model that the code implements a file of its own",
      }),
    );
  if (warnings.length === 0) return job;
  return { ...job, model: { ...model, deprecations: [...model.deprecations, ...warnings] } };
}

/**
 * Warns of each value of the job's configuration that a definition's `set` overrides. The settings in `deliberate` were
 * given for this run, and get no warning.
 */
export function overriddenSettings({ configuration, settings }: Job, deliberate: ModelChoice): readonly Diagnostic[] {
  const flags = parseSettings(deliberate.settings ?? [], deliberate.faults ?? []).value ?? [];
  const exempt = [...Object.keys(deliberate.set ?? {}), ...flags.map(settingName)];
  return configuration.settings.flatMap((setting): readonly Diagnostic[] => {
    const { value, span } = setting;
    const name = settingName(setting);
    const used = settings.findLast((one) => settingName(one) === name);
    if (!used || exempt.includes(name) || spanText(used.value.span) === spanText(value.span)) return [];
    const message = `\`${name}\` is ${spanText(used.value.span)}, because the definition's \`set\` overrides this value of the configuration \`${configuration.name}\``;
    return [{ rule: "usage", span, message, hint: `set \`${name}\` together with the configuration` }];
  });
}

/** Returns the job's model in a form that grows to fit the values that code shows. */
export function fittedMachineOf({ path, model }: Job, wanted: ModelChoice, from: Files): FittedMachine {
  const unit = link(path, createLibrary(from)).value?.units.find(({ name }) => name.text === model.name);
  return new FittedMachine(model, unit!, (more) => {
    const found = jobsOf(path, { ...wanted, settings: [...(wanted.settings ?? []), ...more], largeSets: true }, from);
    return "jobs" in found ? found.jobs[0].model : undefined;
  });
}

/**
 * Returns the model with larger values for the parameters that only bound its exploration, or the model unchanged if
 * that fails.
 */
export function enlarged({ path, model }: Job, wanted: ModelChoice, from: Files): OpenModel {
  const unit = link(path, createLibrary(from)).value?.units.find(({ name }) => name.text === model.name);
  const bounding = unit ? boundingParameters(unit) : new Set<string>();
  // A budget of 0 removes a fault and its variables. Keep it at 0, because the larger model must have the same
  // variables.
  const budgets = unit?.declarations.filter(({ kind }) => kind === "fault").flatMap(namesIn) ?? [];
  const isOff = (name: string, shown: string) => shown === "0" && budgets.includes(name);
  const more = model.parameters.flatMap(({ name, shown }) =>
    bounding.has(name) && !isOff(name, shown) && Number.isSafeInteger(Number(shown))
      ? [`${name}=${Math.max(4, 2 * Number(shown))}`]
      : [],
  );
  const found = jobsOf(path, { ...wanted, settings: [...(wanted.settings ?? []), ...more], largeSets: true }, from);
  return { ...("jobs" in found ? found.jobs[0].model : model), bounding: unit && fittedParameters(unit).raised };
}
