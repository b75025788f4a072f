/**
 * Analyzes one version of a file as far as its errors allow: its syntax tree, its diagnostics, and the symbol that each
 * name refers to.
 */

import {
  type Diagnostic,
  encloses,
  type Phase,
  reportableDiagnostics,
  type Source,
} from "../../../base/source/index.ts";
import { selectJobs, uniqueDiagnostics } from "../../../checker/driver/index.ts";
import {
  type Configuration,
  configurations,
  defaultConfiguration,
  type Library,
  link,
  lower,
  type Program,
  proofsOf,
} from "../../../language/ir/index.ts";
import { type Declaration, type Expression, type File, parse, type Unit } from "../../../language/syntax/index.ts";
import { TypeFacts } from "./facts.ts";
import { RenameSets } from "./rename-sets.ts";
import type { NameOccurrence } from "./resolve-expressions.ts";
import type { ImplicitMapping } from "./resolve-specification.ts";
import { UnitResolver } from "./resolve-unit.ts";
import { skeletonOf } from "./skeleton.ts";

/** A computation that yields after each lowering, so that a server can answer requests in between. */
export type Sliced<T> = Generator<void, T>;

export function runToCompletion<T>(work: Sliced<T>): T {
  let slice = work.next();
  while (!slice.done) slice = work.next();
  return slice.value;
}

export class FileAnalysis {
  readonly file?: File;
  program?: Program;
  /** Every file requested from the library, directly or transitively. */
  readonly used = new Map<string, ReturnType<Library["load"]>>();
  readonly ties = new RenameSets();
  /**
   * The name occurrences in this file. If a word has two meanings, a field comes before a value, and a replacement
   * before the declaration that it replaces.
   */
  occurrences: readonly NameOccurrence[] = [];
  implicitMappings: readonly ImplicitMapping[] = [];
  /**
   * The errors that `check` would report or, if there are none, the errors in the settings of the other configurations.
   */
  errors: readonly Diagnostic[] = [];
  /** The warnings of this file and its dependencies. */
  warnings: readonly Diagnostic[] = [];
  readonly #byStart = new Map<number, readonly NameOccurrence[]>();
  readonly #library: Library;

  static of(source: Source, library: Library, parsed: Phase<File>): Sliced<FileAnalysis> {
    return new FileAnalysis(source, library, parsed).#fill(parsed);
  }

  private constructor(
    readonly source: Source,
    library: Library,
    parsed: Phase<File>,
  ) {
    this.file = parsed.value;
    this.#library = {
      resolve: (use, from) => library.resolve(use, from),
      load: (path) => {
        if (path === source.path) return { file: this.file, failed: parsed.diagnostics.length > 0 };
        if (!this.used.has(path)) this.used.set(path, library.load(path));
        return this.used.get(path);
      },
    };
  }

  *#fill(parsed: Phase<File>): Sliced<FileAnalysis> {
    const { source } = this;
    const linked = link(source.path, this.#library);
    this.program = linked.value;
    const suspects: Suspect[] = linked.diagnostics.length > 0 ? [{}] : [];
    const resolved = [];
    const warnings: Diagnostic[] = [];
    for (const [at, unit] of (this.program?.units ?? []).entries()) {
      const facts = new TypeFacts(this.ties);
      suspects.push(...(yield* collectTypeFacts(this.program!, unit, facts, warnings)));
      resolved.push(new UnitResolver(this.program!, unit, facts).unit(this.file!.units[at]!, unit.declarations));
    }
    this.warnings = uniqueDiagnostics(warnings);
    this.occurrences = resolved.flatMap(({ occurrences }, at) => {
      const { start, end } = this.file!.units[at]!.span;
      return occurrences.filter(
        ({ span }) => span.source.path === source.path && start <= span.start && span.start < end,
      );
    });
    for (const one of this.occurrences) this.#byStart.set(one.span.start, [...this.at(one.span.start), one]);
    this.implicitMappings = resolved.flatMap(({ implicitMappings }) => implicitMappings);
    const elsewhere = [...this.used.values()].flatMap((one) =>
      one?.failed && one.file ? parse(one.file.span.source).diagnostics : [],
    );
    const syntax = [...parsed.diagnostics, ...elsewhere];
    const others = syntax.length > 0 ? [] : suspects.slice(0, maxSuspects);
    const asked = suspects.some(({ config }) => !config) ? [{}] : others;
    const semanticErrors: Diagnostic[] = [];
    for (const suspect of asked) {
      yield;
      semanticErrors.push(...this.#diagnosticsFor(suspect));
    }
    this.errors = reportableDiagnostics(syntax, uniqueDiagnostics(semanticErrors));
    return this;
  }

  #diagnosticsFor(suspect: Suspect): readonly Diagnostic[] {
    const choice = { ...suspect, all: false, only: [], settings: [], families: true };
    return selectJobs(this.source.path, this.#library, choice).diagnostics;
  }

  /** Whether the dependencies are unchanged since the analysis. */
  isCurrent(library: Library): boolean {
    const textOf = (loaded: ReturnType<Library["load"]>) => loaded && (loaded.file?.span.source.text ?? "");
    return [...this.used].every(([path, loaded]) => textOf(loaded) === textOf(library.load(path)));
  }

  at(start: number): readonly NameOccurrence[] {
    return this.#byStart.get(start) ?? [];
  }
}

/** A configuration that seems to have an error. Without a name, it stands for the default configurations. */
interface Suspect {
  readonly model?: string;
  readonly config?: string;
}

/** Each suspect costs a full lowering. The others are reported once these are fixed. */
const maxSuspects = 3;

/** Lowers the default configuration fully, and the others only as far as needed to check their settings. */
function* collectTypeFacts(
  program: Program,
  unit: Unit,
  listener: TypeFacts,
  warnings: Diagnostic[],
): Sliced<readonly Suspect[]> {
  const all = configurations(unit);
  const standard = defaultConfiguration(all);
  const model = lower(program, unit, standard.settings, { listener }).value;
  warnings.push(...(model?.warnings ?? []));
  yield;
  const plain = { ...program, variants: new Map() };
  // Scenarios use the declared parameter values, so lower them without the settings.
  if (standard.settings.length > 0)
    lower(
      plain,
      skeletonOf(unit, ({ kind }) => kind === "run"),
      [],
      { listener },
    );
  // Keep the defines that the settings refer to.
  const hasSettings = ({ kind }: Declaration) => kind === "check" || kind === "proof";
  const bare = skeletonOf(unit, hasSettings).declarations.filter((node) => !hasSettings(node));
  for (const { settings } of proofsOf(unit)) lower(plain, { ...unit, declarations: bare }, settings, { listener });
  const others: Configuration[] = [];
  for (const one of all) {
    if (one === standard || (one.settings.length === 0 && !one.family)) continue;
    const { diagnostics } = lower(plain, { ...unit, declarations: [...bare, ...familyConditions(one)] }, one.settings, {
      listener,
    });
    // A family's parameters have their declared values here, which may not match any member.
    if (diagnostics.some(({ span }) => !one.family || (span && encloses(one.span, span)))) others.push(one);
    yield;
  }
  return !model ? [{}] : others.map(({ name }) => ({ model: unit.name.text, config: name }));
}

/** Rewrites `for p in S where P` as the conditions `p in S` and `P`, for type checking. */
export function familyConditions({ family }: Pick<Configuration, "family">): readonly Declaration[] {
  const memberships = (family?.binders ?? []).flatMap(({ name: { text, span } }, at, all): Expression[] => {
    const right = all.slice(at).find(({ domain }) => domain)?.domain;
    return right
      ? [{ kind: "binary", operator: "in", symbol: "in", left: { kind: "name", name: text, span }, right, span }]
      : [];
  });
  return [...memberships, ...(family?.where ? [family.where] : [])].map((condition) => ({
    kind: "terminal",
    condition,
    span: condition.span,
  }));
}
