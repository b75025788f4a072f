/** Loads the files of a check, selects what to check in them, and lists what that leaves out. */
import { type Diagnostic, reportableDiagnostics } from "../../base/source/index.ts";
import {
  type CheckerSupervisor,
  type Family,
  ignoredSettings,
  isJob,
  type Job,
  type NameMatches,
  namedSizes,
  type ReportingLibrary,
  type SkippedModel,
  type StoredSearches,
  selectJobs,
  uniqueDiagnostics,
  unknownNames,
  unsupportedFeaturesOfJobs,
  withResumeAdvice,
} from "../../checker/driver/index.ts";
import type { Setting } from "../../language/syntax/index.ts";
import { type Checked, omissions, plural, unselectedConfigurations } from "../../output/report/index.ts";
import { type CheckSettings, checksAll } from "./settings.ts";

export interface WellTyped {
  readonly path: string;
  readonly name: string;
  readonly warnings: readonly Diagnostic[];
}

export interface CheckSelection {
  /** In the order of the files. */
  readonly checks: readonly (Job | Family)[];
  readonly theories: readonly WellTyped[];
  /** The models whose scenarios run without their search. */
  readonly scenarioJobs: readonly Job[];
  readonly skipped: readonly SkippedModel[];
  /** The number of configurations named `deep` that `--all` skips. */
  readonly deep: number;
  /** The number of files that have `errors`. The other files are still checked. */
  readonly faulty: number;
  readonly errors: readonly Diagnostic[];
  /** The errors in the options, with which nothing can be checked. */
  readonly refusals: readonly Diagnostic[];
}

interface CheckInput {
  readonly paths: readonly string[];
  readonly library: ReportingLibrary;
  /** The parameters and fault budgets that the user overrides. */
  readonly overrides: readonly Setting[];
  /** Whether the caller can present a family. If not, selecting one is an error. */
  readonly families: boolean;
  /** Whether to skip a model that lacks a requested name. If not, that is an error. */
  readonly skips?: boolean;
  /** Set when a search is resumed. */
  readonly stored?: StoredSearches | undefined;
  /** Returns an error to replace the syntax errors of a file that is evidently not a model. */
  readonly wrongInputError?: (path: string) => Diagnostic | undefined;
}

export function selectChecks(input: CheckInput, settings: CheckSettings, watch: CheckerSupervisor): CheckSelection {
  const { paths, library, overrides, families, skips, stored } = input;
  const files: NameMatches[] = [];
  const valid: NonNullable<ReturnType<typeof selectJobs>["value"]>[] = [];
  const errors = new Set<Diagnostic>();
  for (const path of paths) {
    const before = library.diagnostics.length;
    const choice = { ...settings, settings: overrides, skips, families, stored };
    const { value, diagnostics } = watch.cancellable(() => selectJobs(path, library, choice));
    const syntax = library.diagnostics.slice(before);
    const wrongInput = syntax.some(({ span }) => span?.source.path === path) && input.wrongInputError?.(path);
    let found = wrongInput ? [wrongInput] : withResumeAdvice(reportableDiagnostics(syntax, diagnostics), stored);
    // A stored search resumes only with the settings that it was started with.
    if (found.length === 0 && value && !stored) found = uniqueDiagnostics(value.jobs.flatMap(ignoredSettings));
    if (found.length === 0 && value && settings.engine === "compiled")
      found = watch.cancellable(() => unsupportedFeaturesOfJobs(value.jobs));
    for (const error of found) errors.add(error);
    if (value) files.push({ ...value, ...(syntax.length > 0 && { skipped: [] }) });
    if (value && found.length === 0) valid.push(value);
  }
  const checks = valid.flatMap((file) => file.checks);
  const unknown = unknownNames(files, settings, checks.length > 0);
  const { grow = [] } = settings;
  return {
    checks,
    theories: valid.flatMap(({ theories }) => theories),
    scenarioJobs: valid.flatMap(({ scenarioJobs }) => scenarioJobs),
    skipped: files.flatMap(({ skipped }) => skipped),
    deep: valid.reduce((sum, { deep }) => sum + deep, 0),
    faulty: paths.length - valid.length,
    errors: [...errors],
    refusals:
      unknown.length > 0 || grow.length === 0
        ? unknown
        : watch.cancellable(() => checks.flatMap((check) => growthErrors(check, grow, checks))),
  };
}

/** Returns the reasons why `check`, which is one of `selected`, cannot grow the sizes in `names`. */
function growthErrors(
  check: Job | Family,
  names: readonly string[],
  selected: readonly (Job | Family)[],
): readonly Diagnostic[] {
  if (!isJob(check)) {
    const member = check.members[0]!.map((setting) => `--set ${setting}`).join(" ");
    const hint = `select a member, as with \`${member}\``;
    return [{ rule: "usage", message: `cannot grow ${check.name}, because it is a family`, hint }];
  }
  const hasOtherModels = selected.some((other) => isJob(other) && other.model.name !== check.model.name);
  const hint = hasOtherModels
    ? "each selected model must have the size; select one with its path and `--model`"
    : undefined;
  return namedSizes(check, names).diagnostics.map((error) => ({ ...error, hint: error.hint ?? hint }));
}

export const checkOfTypes = ({ name, path }: WellTyped): Checked => ({
  suite: name,
  name: "the theory is well-typed",
  file: path,
  verdict: "holds",
});

export const deepOmissions = ({ deep }: CheckSelection): readonly Checked[] =>
  omissions({ suite: "input", file: "" }, [
    deep > 0 && [`${plural(deep, "configuration")} named deep`, "needs `--config deep`"],
  ]);

/** The item for a model that lacks a requested name. `whole` names what is left out if it lacks all of them. */
export const checkOfSkipped = ({ model, diagnostic, isPartial }: SkippedModel, whole: string): Checked => ({
  suite: model,
  name: isPartial ? "the names that it lacks" : whole,
  file: "",
  verdict: "not requested",
  reason: diagnostic.message,
});

/** The items that need no search: the theories, and what is not selected. */
export const checksOfSelection = (selection: CheckSelection, settings: CheckSettings): readonly Checked[] => [
  ...(checksAll(settings) ? [] : selection.checks.flatMap(unselectedConfigurations)),
  ...deepOmissions(selection),
  ...selection.theories.map(checkOfTypes),
  ...selection.skipped.map((one) => checkOfSkipped(one, "all properties")),
];
