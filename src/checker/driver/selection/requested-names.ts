/**
 * Resolves the names that the user asks for against several models. Each name applies to the models that have it, and
 * the others are skipped with a note. A setting selects nothing, so a model that lacks it is checked without it. A name
 * that no model has is an error.
 */
import { type Diagnostic, encloses, type Phase } from "../../../base/source/index.ts";
import { type Program, settingName } from "../../../language/ir/index.ts";
import type { Setting, Unit } from "../../../language/syntax/tree.ts";

/** One name or several. An empty list is like an absent option. */
type Names = string | readonly string[];

export interface RequestedNames {
  /** Select only these models. */
  readonly model?: Names;
  readonly config?: Names;
  readonly only: readonly string[];
  /** Settings given outside the file. They override those of the configuration. */
  readonly settings: readonly Setting[];
  /** Whether to skip what a model lacks. If not, that is an error. */
  readonly skips?: boolean;
}

export const listOfNames = (names: Names = []): readonly string[] => [...new Set([names].flat())];

/** A requested name with its option, such as `config large`. */
type NameKey = `${"model" | "config" | "only" | "set"} ${string}`;

/** A model that lacks a requested configuration, property or parameter. */
export interface SkippedModel {
  readonly model: string;
  readonly diagnostic: Diagnostic;
  readonly lacks?: NameKey | undefined;
  /** Whether the model is still checked, with the other requested names. */
  readonly isPartial: boolean;
}

/** Which of the requested names a file has. */
export interface NameMatches {
  readonly skipped: readonly SkippedModel[];
  readonly matched: readonly NameKey[];
}

/** Selects the checks of one model, for one requested configuration or for none. */
type Select<Check> = (
  config: string | undefined,
  only: readonly string[],
  settings: readonly Setting[],
) => Phase<readonly Check[]>;

/** Collects the checks that the requested names select in one file. */
export class NameSelector<Check> implements NameMatches {
  /** The requested models, or else all models and theories. */
  readonly units: readonly Unit[];
  readonly checks: Check[] = [];
  readonly skipped: SkippedModel[] = [];
  readonly matched: NameKey[] = [];
  readonly diagnostics: Diagnostic[] = [];
  readonly #names: RequestedNames;

  constructor(path: string, { units, skippedNames }: Program, names: RequestedNames) {
    const models = listOfNames(names.model);
    this.#names = names;
    this.units = units.filter(
      ({ kind, name }) => models.length === 0 || (kind === "model" && models.includes(name.text)),
    );
    // A model is not missing if it, or a file that it uses, has syntax errors. The library reports those.
    for (const model of models)
      if (skippedNames.has(model) || this.units.some(({ name }) => name.text === model))
        this.matched.push(`model ${model}`);
    if (models.length > 0 && this.matched.length === 0)
      this.diagnostics.push({ rule: "usage", message: `\`${path}\` has no model ${models.join(" or ")}` });
  }

  addModel(model: string, select: Select<Check>): void {
    const { only, skips } = this.#names;
    let { settings } = this.#names;
    const configs = listOfNames(this.#names.config);
    const before = this.checks.length;
    /** By message, since each configuration lacks the same properties and parameters. */
    const missing = new Map<string, Pick<SkippedModel, "diagnostic" | "lacks">>();
    const report = (diagnostics: readonly Diagnostic[], lacks?: NameKey): void => {
      for (const diagnostic of diagnostics)
        if (skips && isMissingName(diagnostic)) missing.set(diagnostic.message, { diagnostic, lacks });
        else this.diagnostics.push(diagnostic);
    };
    for (const config of configs.length > 0 ? configs : [undefined]) {
      let phase = select(config, only, settings);
      const unknown = (skips ? settings : []).filter((setting) => {
        const diagnostic = phase.diagnostics.find((one) => isUnknownSetting(one, setting));
        if (diagnostic) missing.set(diagnostic.message, { diagnostic, lacks: `set ${settingName(setting)}` });
        return diagnostic;
      });
      settings = settings.filter((one) => !unknown.includes(one));
      if (unknown.length > 0) phase = select(config, only, settings);
      let known = only;
      if (skips && phase.diagnostics.some(({ rule }) => rule === "unknown-property")) {
        const tried = only.map((name) => ({ name, ...select(config, [name], settings) }));
        for (const { name, diagnostics } of tried) report(diagnostics, `only ${name}`);
        known = tried.flatMap(({ name, value = [] }) => (value.length > 0 ? name : []));
        if (known.length === 0) continue;
        phase = select(config, known, settings);
      }
      report(phase.diagnostics, config === undefined ? undefined : `config ${config}`);
      if (!phase.value?.length) continue;
      this.checks.push(...phase.value);
      this.matched.push(...known.map((name): NameKey => `only ${name}`));
      this.matched.push(...settings.map((one): NameKey => `set ${settingName(one)}`));
      if (config !== undefined) this.matched.push(`config ${config}`);
    }
    const isPartial = this.checks.length > before;
    for (const one of missing.values()) this.skipped.push({ model, isPartial, ...one });
  }
}

/** Whether a diagnostic says only that this one model lacks something that was requested. */
const isMissingName = ({ rule }: Diagnostic): boolean =>
  rule === "unknown-configuration" || rule === "unknown-property";

const isUnknownSetting = ({ rule, span }: Diagnostic, setting: Setting): boolean =>
  rule === "unknown-parameter" && span?.source === setting.span.source && encloses(setting.span, span);

/** Returns the errors for the requested names that none of the files has. `hasChecks` is false if nothing was selected. */
export function unknownNames(
  files: readonly NameMatches[],
  { model }: Pick<RequestedNames, "model">,
  hasChecks: boolean,
): readonly Diagnostic[] {
  const skipped = files.flatMap((file) => file.skipped);
  if (!hasChecks) return skipped.map(({ diagnostic }) => diagnostic);
  const matched = new Set(files.flatMap((file) => file.matched));
  return [
    ...listOfNames(model)
      .filter((name) => !matched.has(`model ${name}`))
      .map((name): Diagnostic => ({ rule: "usage", message: `the input has no model ${name}` })),
    ...skipped.filter(({ lacks }) => lacks !== undefined && !matched.has(lacks)).map(({ diagnostic }) => diagnostic),
  ];
}

export function skippedWarning({ model, isPartial, lacks, diagnostic }: SkippedModel): Diagnostic {
  const { rule, span, message } = diagnostic;
  const rest = lacks?.startsWith("set ") ? `${model} without it` : "the others";
  return {
    rule,
    span,
    severity: "note",
    message: `${message}; ${isPartial ? `checking ${rest}` : `skipping ${model}`}`,
  };
}
