/**
 * Selects the models and configurations of a file that the user asked for, and lowers each to a job that can be run.
 * Every error is returned as a diagnostic.
 */

import {
  closest,
  commandLinePath,
  type Diagnostic,
  diagnosticKey,
  type Phase,
  type Source,
  type Span,
  spanText,
  typeSizeRules,
} from "../../../base/source/index.ts";
import { distinct } from "../../../base/support/index.ts";
import {
  type Configuration,
  configurations,
  defaultConfiguration,
  expectedViolations,
  expectsFailure,
  isDeep,
  type Library,
  link,
  lower,
  type Model,
  markAccepted,
  type Program,
  type PropertyEditor,
  proofsOf,
  propertyUsesHistory,
  type Resizing,
  type Scenario,
  scenariosOf,
  settingName,
  sourcesOf,
  unclaimedProperties,
  unusedSettings,
  withBasicOrderProofs,
} from "../../../language/ir/index.ts";
import { blameUnfinishedLine, type Setting, type Unit } from "../../../language/syntax/index.ts";
import { oneLine } from "../../counterexample/index.ts";
import { featuresOf } from "../../engine/index.ts";
import { type FamilyMember, inMember, locatedInFile, membersOfFamily, settingsOfMember } from "../families/members.ts";
import type { StoredSearches } from "../request/storage-folder.ts";
import { linkToResume } from "../resume/resumed-texts.ts";
import { listOfNames, type NameMatches, NameSelector, type RequestedNames } from "./requested-names.ts";
import { parseSettings, settingsByFlag } from "./settings.ts";

/** One configuration of one model, ready to be explored. */
export interface Job {
  readonly path: string;
  readonly configuration: Configuration;
  readonly model: Model;
  /** The files of the model and of everything that it uses. */
  readonly sources: readonly Source[];
  /** The settings of the configuration, the member and the user, after overrides. */
  readonly settings: readonly Setting[];
  /** The display name: `TwoPhase`, `TwoPhase (seven)`. */
  readonly name: string;
  /** The parameter values that identify this member of a family. Empty if the job is not in a family. */
  readonly member: FamilyMember;
  /** The properties to check, which may include `deadlock`. If absent, all are checked. */
  readonly wanted?: readonly string[];
  /** Whether `wanted` is the user's choice (`--only`), to which the file's expectation does not apply. */
  readonly isNarrowedByUser: boolean;
  /**
   * Returns the same job with all properties. Present only if `wanted` was narrowed to the violations that the file
   * expects.
   */
  readonly withAllProperties?: () => Job | undefined;
  /** Lowers the model with further settings, and with the same properties. */
  readonly modelWith?: (settings: readonly Setting[]) => Phase<Model>;
  /** The same for a model that follows real runs, whose sets may be of any size. */
  readonly resized?: (settings: readonly Setting[], resizing?: Resizing) => Phase<Model>;
  /** The settings of the configuration, as overridden by the user. */
  readonly allSettings?: () => readonly Setting[];
  /** The program that the model is from. It is a function, so that traversals do not enter it. */
  readonly program: () => Program;
  /** Lowers the model with Byzantine processes that refuse every handshake. */
  readonly modelWithRefusals?: () => Model | undefined;
  /** Whether the job uses the file's own values, with no overrides. */
  readonly isAsWritten: boolean;
  /**
   * The scenarios that run with this job: those of its configuration, and for the default configuration also those of
   * the configurations that are not searched. There are none if the user overrides a setting.
   */
  readonly scenarios: readonly Scenario[];
  /** Warnings from linking and lowering the model. */
  readonly warnings: readonly Diagnostic[];
  /** The number of scenarios skipped because settings were overridden. */
  readonly skippedRuns: number;
  /** The model's configurations that the selection leaves out. `--all` checks those that are not deep. */
  readonly otherConfigurations: readonly { readonly name: string; readonly isDeep: boolean }[];
  /** The names of the model's proofs, which only `prove` runs. */
  readonly proofsNotRun?: readonly string[];
}

/**
 * A family of configurations, declared with `check NAME for p in S`. Members are lowered on demand, because there may
 * be thousands.
 */
export interface Family extends Pick<Job, "path" | "configuration" | "name" | "otherConfigurations"> {
  readonly modelName: string;
  readonly members: readonly FamilyMember[];
  jobOf(member: FamilyMember): Phase<Job>;
}

export const isJob = (check: Job | Family): check is Job => "model" in check;

/** Whether the job checks `property`, which is `deadlock` or the name of a property. */
export const checksProperty = (property: string, { wanted }: Job): boolean =>
  wanted === undefined || wanted.includes(property);

/** The settings of a job that are not its configuration's: those of the user, and of a member of a family. */
export const givenSettings = ({ settings, configuration }: Job): readonly Setting[] =>
  settings.filter((setting) => !configuration.settings.includes(setting));

/** The same as arguments of `--set` and `--fault`. */
export const givenSettingTexts = (job: Job): readonly string[] => givenSettings(job).map(settingText);

const settingText = (setting: Setting): string => `${settingName(setting)}=${oneLine(spanText(setting.value.span))}`;

/** Of the arguments of `--set` and `--fault` for several models, those that apply to this job. */
export function argumentsFor(job: Job, { set, fault }: SettingArguments): SettingArguments {
  const given = parseSettings(set, fault).value ?? [];
  const own = given.filter((one) => job.settings.some((other) => settingName(other) === settingName(one)));
  return own.length === given.length ? { set, fault } : settingsByFlag(own.map(settingText));
}

type SettingArguments = Readonly<Record<"set" | "fault", readonly string[]>>;

interface Selection extends NameMatches {
  /** In file order. */
  readonly checks: readonly (Job | Family)[];
  /** The checks that are not families. */
  readonly jobs: readonly Job[];
  /** The models whose scenarios belong to the configuration `deep`. `--all` runs them without its search. */
  readonly scenarioJobs: readonly Job[];
  readonly theories: readonly {
    readonly path: string;
    readonly name: string;
    readonly warnings: readonly Diagnostic[];
  }[];
  /** The number of configurations named `deep`, which `--all` skips and which must be requested by name. */
  readonly deep: number;
}

interface SelectionOptions extends RequestedNames {
  readonly all: boolean;
  /** Also check the properties that the configuration's `checks` clause omits. */
  readonly every?: boolean;
  /** The only property that will be evaluated. */
  readonly judged?: string;
  /** Look for all violations, not only the expected ones. */
  readonly continue?: boolean;
  /** Whether the caller judges each property by itself, and not the configuration by its expectation. */
  readonly judgesEach?: boolean;
  /** Whether the caller supports families. If not, selecting one is an error. */
  readonly families?: boolean;
  /** Allow sets of any size. Only the interpreter supports them. */
  readonly largeSets?: boolean;
  /** Leaves out the ghost fields of messages. */
  readonly isForCode?: boolean;
  /** Keep the model's `reachable` claims even if the configuration's `checks` clause lists none. */
  readonly needsClaims?: boolean;
  /** Set when a search is resumed, to select the texts of the bundled models and the analyses that it started with. */
  readonly stored?: StoredSearches | undefined;
  /** The program of a configuration, if that may differ from the program of its file. */
  readonly programOf?: ((model: string, config: string) => Program | undefined) | undefined;
  readonly editProperty?: PropertyEditor | undefined;
}

/** Resolves `choice` against the file at `path`. */
export function selectJobs(path: string, library: Library, choice: SelectionOptions): Phase<Selection> {
  const resumed = choice.stored && linkToResume(path, library, choice.stored);
  const { value: program, diagnostics } = resumed?.linked ?? link(path, library);
  if (!program || diagnostics.length > 0) return { diagnostics };
  return selectFromProgram(path, program, { ...choice, programOf: resumed?.programOf });
}

/** Resolves `choice` against the linked program of the file at `path`. */
export function selectFromProgram(path: string, program: Program, choice: SelectionOptions): Phase<Selection> {
  const selector = new NameSelector<Job | Family>(path, program, choice);
  const { checks, skipped, matched, diagnostics } = selector;
  const theories: Selection["theories"][number][] = [];
  const scenarioJobs: Job[] = [];
  let deep = 0;
  for (const unit of selector.units) {
    if (unit.kind === "theory") {
      const typed = lower(program, unit, []);
      diagnostics.push(...typed.diagnostics);
      theories.push({ path, name: unit.name.text, warnings: typed.value?.warnings ?? [] });
      continue;
    }
    selector.addModel(unit.name.text, (config, only, settings) =>
      selectModel(path, program, unit, config, { ...choice, only, settings }),
    );
    if (!choice.all || listOfNames(choice.config).length > 0) continue;
    deep += configurations(unit).filter(isDeep).length;
    if (hasScenarios(unit) && isDeep(defaultConfiguration(configurations(unit)))) {
      const config = configurationsOfAll(unit).map(({ name }) => name);
      const standard = selectModel(path, program, unit, undefined, { all: false, only: [], settings: [], config });
      scenarioJobs.push(...(standard.value ?? []).filter(isJob));
      diagnostics.push(...standard.diagnostics);
    }
  }
  // An error in a theory is found again in each model that imports it.
  const value = { checks, jobs: checks.filter(isJob), scenarioJobs, skipped, matched, theories, deep };
  return { value, diagnostics: blameUnfinishedLine(uniqueDiagnostics(diagnostics)) };
}

/** The errors for the user's own settings, such as `--set`, that have no effect on a job. */
export const ignoredSettings = ({ warnings }: Job): readonly Diagnostic[] =>
  warnings.filter(({ rule, span }) => rule === "no-effect" && span?.source.path === commandLinePath);

const hasScenarios = (unit: Unit): boolean => unit.declarations.some(({ kind }) => kind === "run");

/** Whether a span is in one of these settings rather than in the file. */
const isIn = (settings: readonly Setting[], span: Span | undefined): boolean =>
  settings.some((setting) => setting.span.source === span?.source);

/** Merges settings. Those in `given` override those of the configuration. */
export function override(configured: readonly Setting[], given: readonly Setting[]): readonly Setting[] {
  const last = new Map(given.map((setting) => [settingName(setting), setting]));
  return [...configured.filter((setting) => !last.has(settingName(setting))), ...last.values()];
}

/** Selects the configuration `config` of one model of a linked program, or else those that `choice` asks for. */
export function selectModel(
  path: string,
  program: Program,
  unit: Unit,
  config: string | undefined,
  choice: SelectionOptions,
): Phase<readonly (Job | Family)[]> {
  const known = configurations(unit);
  const chosen = chosenOf(known, unit, config, choice.all);
  if (chosen.length === 0 && config === undefined) {
    const message = `${unit.name.text} has only the configuration \`deep\`, which \`--all\` skips`;
    return { diagnostics: [{ rule: "unknown-configuration", message, hint: "check it with `--config deep`" }] };
  }
  if (chosen.length === 0) {
    const names = known.map((item) => item.name);
    const near = closest(config!, names);
    return {
      diagnostics: [
        {
          rule: "unknown-configuration",
          message: `${unit.name.text} has no configuration \`${config}\``,
          expected: names.join(", "),
          hint: near ? `did you mean \`${near}\`?` : undefined,
        },
      ],
    };
  }
  const standard = defaultConfiguration(known);
  const checkable = [...chosenOf(known, unit, undefined, true), ...known.filter(isDeep)];
  const otherConfigurations = known
    .filter((one) => checkable.includes(one) && !chosen.includes(one) && !listOfNames(choice.config).includes(one.name))
    .map((one) => ({ name: one.name, isDeep: isDeep(one) }));
  const phases = chosen.map((configuration) => {
    const own = choice.programOf?.(unit.name.text, configuration.name) ?? program;
    const context = {
      path,
      program: own,
      unit: own === program ? unit : own.models.get(unit.name.text)!,
      configuration,
      choice,
      otherConfigurations,
      isStandard: configuration === standard,
      isFirst: configuration === chosen[0],
    };
    return configuration.family ? selectFamily(context) : selectJob(context);
  });
  const diagnostics = phases.flatMap((phase) => phase.diagnostics);
  return { value: phases.flatMap(({ value }) => value ?? []), diagnostics };
}

/** Removes duplicate diagnostics. The same error usually appears in every configuration. */
export const uniqueDiagnostics = (diagnostics: readonly Diagnostic[]): readonly Diagnostic[] =>
  distinct(diagnostics, diagnosticKey);

function chosenOf(
  known: readonly Configuration[],
  unit: Unit,
  config: string | undefined,
  all: boolean,
): readonly Configuration[] {
  if (config !== undefined) return known.filter(({ name }) => name === config);
  if (!all) return [defaultConfiguration(known)];
  const shallow = known.filter((item) => !isDeep(item));
  // Next to families, an implicit `default` configuration is needed only to run scenarios.
  const written = shallow.filter(({ outcomes }) => outcomes.length > 0);
  return written.length === 0 || hasScenarios(unit) ? shallow : written;
}

/** The configurations of a model that `--all` checks. */
export const configurationsOfAll = (unit: Unit): readonly Configuration[] =>
  chosenOf(configurations(unit), unit, undefined, true);

interface SelectionContext {
  readonly path: string;
  readonly program: Program;
  readonly unit: Unit;
  readonly configuration: Configuration;
  readonly isStandard: boolean;
  /** Whether this is the first selected configuration, which has the warnings about all of them. */
  readonly isFirst: boolean;
  readonly otherConfigurations: Job["otherConfigurations"];
  readonly choice: SelectionOptions;
}

/** Selects a family, or a single job if all of its parameters are given. */
function selectFamily(context: SelectionContext): Phase<Job | Family> {
  const { path, program, unit, configuration, choice, otherConfigurations } = context;
  const { value: members = [], diagnostics } = membersOfFamily(program, unit, configuration, choice.settings);
  const [first] = members;
  if (first?.length === 0) return selectJob(context);
  const jobOf = (member: FamilyMember): Phase<Job> => {
    const phase = selectJob(context, member);
    return { ...phase, diagnostics: phase.diagnostics.map((one) => inMember(one, member, configuration.span)) };
  };
  const tried: Phase<Job> = first ? jobOf(first) : { diagnostics };
  if (!first || !tried.value) {
    // If the model also fails with its own values, report that error rather than the member's.
    const plain = selectJob(context);
    return plain.value ? tried : plain;
  }
  const { name } = tried.value;
  if (choice.families)
    return {
      value: { path, configuration, name, modelName: unit.name.text, members, jobOf, otherConfigurations },
      diagnostics: [],
    };
  const message = `${name} is a family, but a single configuration is needed here`;
  return { diagnostics: [{ rule: "usage", message, hint: `set its parameters, such as ${first.join(", ")}` }] };
}

function selectJob(context: SelectionContext, member: FamilyMember = []): Phase<Job> {
  const { path, program, unit, configuration, isStandard, choice } = context;
  const settings = [...configuration.settings, ...settingsOfMember(member)];
  const wanted = wantedOf(configuration, choice);
  const judged = choice.judged === undefined ? wanted : [choice.judged];
  const { foldProofs, componentClaims } = featuresOf(choice.stored?.engineVersion);
  const options = {
    includesComponentClaims: componentClaims,
    largeSets: choice.largeSets,
    isForCode: choice.isForCode,
    editProperty: choice.editProperty,
    looksAt: (name: string) => !judged || judged.includes(name),
  };
  const lowered = (given: readonly Setting[], refusesHandshakes = false) => {
    const phase = lower(program, unit, override(settings, given), { ...options, refusesHandshakes });
    return foldProofs || !phase.value ? phase : { ...phase, value: withBasicOrderProofs(phase.value) };
  };
  const { value: model, diagnostics } = lowered(choice.settings);
  if (!model) {
    const errors = blame(diagnostics, choice.settings, (some) => lowered(some).value !== undefined);
    return { diagnostics: errors.map((error) => inConfiguration(error, configuration)) };
  }
  const unknown = choice.only.flatMap((name) => unknownProperty(name, model));
  if (unknown.length > 0) return { diagnostics: unknown };
  const isAsWritten = choice.settings.length === 0;
  const proofs = proofsOf(unit).map(({ name }) => name);
  // Once an expected failure is found, the other properties do not count, even if they are searched.
  const ignoresOthers = expectsFailure(configuration) && !choice.judgesEach && (choice.all || member.length > 0);
  const isOmitted = (name: string): boolean => ignoresOthers || (wanted !== undefined && !wanted.includes(name));
  const warnings = [
    ...model.warnings,
    ...(program.variants.get(unit.name.text)?.warnings ?? []),
    ...unusedSettings(program, unit, override(settings, choice.settings)).map((one) =>
      locatedInFile(one, configuration.span),
    ),
    ...(context.isFirst && choice.only.length === 0 ? unclaimedProperties(program, unit, model, isOmitted) : []),
  ];
  const isSearched = (name: string): boolean =>
    configurations(unit).some((one) => one.name === name && !one.family) &&
    !context.otherConfigurations.some((one) => one.name === name);
  const scenarios = scenariosOf(unit).filter((one) =>
    isSearched(one.configuration) ? one.configuration === configuration.name : isStandard,
  );
  const by = choice.only.length > 0 ? "only" : wanted === configuration.checks ? "checks" : "expect";
  const job = {
    path,
    configuration,
    member,
    model: restrict(model, wanted && choice.needsClaims ? withClaims(wanted, model) : wanted, by),
    sources: sourcesOf(program),
    settings: override(settings, choice.settings),
    wanted,
    isNarrowedByUser: choice.only.length > 0,
    withAllProperties:
      wanted && choice.only.length === 0 && !configuration.checks
        ? () => selectJob({ ...context, choice: { ...choice, every: true } }, member).value
        : undefined,
    modelWith: (more: readonly Setting[]) => {
      const phase = lowered([...choice.settings, ...more]);
      return { ...phase, value: phase.value && restrict(phase.value, wanted, by) };
    },
    allSettings: () => override(settings, choice.settings),
    resized: (more: readonly Setting[], resizing?: Resizing) => {
      const all = override(settings, [...choice.settings, ...more]);
      const phase = lower(program, unit, all, { ...options, largeSets: true, resizing });
      return { ...phase, value: phase.value && restrict(phase.value, wanted, by) };
    },
    program: () => program,
    modelWithRefusals: () => lowered(choice.settings, true).value,
    otherConfigurations: context.otherConfigurations,
    ...(proofs.length > 0 && { proofsNotRun: proofs }),
    name: configuration.name === "default" ? unit.name.text : `${unit.name.text} (${configuration.name})`,
    isAsWritten,
    warnings: markAccepted(warnings, program.ignoreComments),
    scenarios: isAsWritten ? scenarios : [],
    skippedRuns: isAsWritten ? 0 : scenarios.length,
  };
  return { value: job, diagnostics: [] };
}

/** Adds to a false assumption the configuration that sets the parameters. */
function inConfiguration(error: Diagnostic, { name, settings, family, span }: Configuration): Diagnostic {
  if (error.rule !== "assumption" || (settings.length === 0 && !family)) return error;
  return { ...error, related: [...(error.related ?? []), { span, message: `in the configuration \`${name}\`` }] };
}

/**
 * Returns the properties to check. A configuration that expects a violation checks only that property, because another
 * violation could stop the search first.
 */
function wantedOf(configuration: Configuration, choice: SelectionOptions): Job["wanted"] {
  const { checks, family } = configuration;
  if (choice.only.length > 0) return choice.only;
  if (choice.every) return undefined;
  if (choice.continue) return checks;
  const expected = expectedViolations(configuration);
  if (choice.all || family) return expected ?? checks;
  // Overridden values may fix the expected violation, so all properties matter again.
  return choice.settings.length > 0 ? checks : (checks ?? expected);
}

/**
 * Selects the errors to report. If a size is invalid, its follow-on errors are dropped. If the file is valid with its
 * own values, the error is reported at the setting that broke it.
 */
export function blame(
  diagnostics: readonly Diagnostic[],
  given: readonly Setting[],
  isFineWith: (some: readonly Setting[]) => boolean,
): readonly Diagnostic[] {
  const found = diagnostics.filter((item) => typeSizeRules.includes(item.rule));
  const reported = found.length > 0 ? found : diagnostics;
  const [first] = reported;
  if (!first?.span || given.length === 0 || isIn(given, first.span) || !isFineWith([])) return reported;
  const setting = given.findLast((one) => isFineWith(given.filter((other) => other !== one))) ?? given.at(-1)!;
  return [
    {
      ...first,
      span: setting.span,
      related: [{ span: first.span, message: "the setting causes an error here" }, ...(first.related ?? [])],
    },
  ];
}

function unknownProperty(name: string, model: Model): readonly Diagnostic[] {
  const names = ["deadlock", ...[...model.properties, ...model.behaviours.properties].map((item) => item.name)];
  if (names.includes(name)) return [];
  const near = closest(name, names);
  return [
    {
      rule: "unknown-property",
      message: `${model.name} has no property \`${name}\``,
      expected: names.length === 0 ? "nothing, because the model has no properties" : names.join(", "),
      hint: near ? `did you mean \`${near}\`?` : undefined,
    },
  ];
}

/** Adds all claims if none is wanted. Claims that need a history's monitor are left out, since it may have been omitted. */
function withClaims(wanted: readonly string[], model: Model): readonly string[] {
  const claims = model.properties.filter(({ kind }) => kind === "reachable");
  if (claims.some(({ name }) => wanted.includes(name))) return wanted;
  const usable = claims.filter(
    (claim) => !model.histories.some((history) => propertyUsesHistory(claim, history, model)),
  );
  return [...wanted, ...usable.map(({ name }) => name)];
}

/** Returns the model with only the wanted properties. With `by`, it records the others. */
export function restrict(
  model: Model,
  wanted: readonly string[] | undefined,
  by?: NonNullable<Model["excluded"]>["by"],
): Model {
  if (!wanted) return model;
  const names = [...model.properties, ...model.behaviours.properties].map(({ name }) => name);
  return {
    ...model,
    excluded: by && { names: names.filter((name) => !wanted.includes(name)), by },
    properties: model.properties.filter((item) => wanted.includes(item.name)),
    behaviours: {
      ...model.behaviours,
      properties: model.behaviours.properties.filter((item) => wanted.includes(item.name)),
    },
  };
}
