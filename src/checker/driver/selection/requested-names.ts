/**
 * Resolves the names that the user asks for against several models. Each name applies to the models that have it, and
 * the others are skipped with a note. A name that no model has is an error.
 */
import type { Diagnostic, Phase } from "../../../base/source/index.ts";
import type { Program } from "../../../language/ir/index.ts";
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
type NameKey = `${"model" | "config" | "only"} ${string}`;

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
type Select<Check> = (config: string | undefined, only: readonly string[]) => Phase<readonly Check[]>;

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
    const configs = listOfNames(this.#names.config);
    const before = this.checks.length;
    /** By message, since each configuration lacks the same properties and parameters. */
    const missing = new Map<string, Pick<SkippedModel, "diagnostic" | "lacks">>();
    const report = (diagnostics: readonly Diagnostic[], lacks?: NameKey): void => {
      for (const diagnostic of diagnostics)
        if (skips && isMissingName(diagnostic, this.#names)) missing.set(diagnostic.message, { diagnostic, lacks });
        else this.diagnostics.push(diagnostic);
    };
    for (const config of configs.length > 0 ? configs : [undefined]) {
      let phase = select(config, only);
      let known = only;
      if (skips && phase.diagnostics.some(({ rule }) => rule === "unknown-property")) {
        const tried = only.map((name) => ({ name, ...select(config, [name]) }));
        for (const { name, diagnostics } of tried) report(diagnostics, `only ${name}`);
        known = tried.flatMap(({ name, value = [] }) => (value.length > 0 ? name : []));
        if (known.length === 0) continue;
        phase = select(config, known);
      }
      report(phase.diagnostics, config === undefined ? undefined : `config ${config}`);
      if (!phase.value?.length) continue;
      this.checks.push(...phase.value);
      this.matched.push(...known.map((name): NameKey => `only ${name}`));
      if (config !== undefined) this.matched.push(`config ${config}`);
    }
    const isPartial = this.checks.length > before;
    for (const one of missing.values()) this.skipped.push({ model, isPartial, ...one });
  }
}

/** Whether a diagnostic says only that this one model lacks something that was requested. */
function isMissingName({ rule, span }: Diagnostic, { settings }: RequestedNames): boolean {
  if (rule === "unknown-configuration" || rule === "unknown-property") return true;
  return rule === "unknown-parameter" && settings.some((setting) => setting.span.source === span?.source);
}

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

export const skippedWarning = ({
  model,
  isPartial,
  diagnostic: { rule, span, message },
}: SkippedModel): Diagnostic => ({
  rule,
  span,
  severity: "note",
  message: `${message}; ${isPartial ? "checking the others" : `skipping ${model}`}`,
});
