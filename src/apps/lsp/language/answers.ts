/** What an editor asks about a text, and the answers: plain data, with UTF-16 offsets into the text as it is now. */
import type { RuleId, Source } from "../../../base/source/index.ts";

export interface TextRange {
  readonly start: number;
  readonly end: number;
}

/** `path` is that of the file's `Source`. */
export interface FileRange extends TextRange {
  readonly path: string;
}

export interface FileEdit extends FileRange {
  readonly text: string;
}

/** A diagnostic, always in the document itself: one in a file that it uses stands at the `use`, and its place is `related`. */
export interface Problem extends TextRange {
  readonly rule: RuleId;
  readonly severity: "error" | "warning";
  /** Plain text: what is wrong, then a line each for what was expected, what was found and what to do. */
  readonly message: string;
  readonly related: readonly (FileRange & { readonly message: string })[];
  readonly fix?: { readonly title: string; readonly edits: readonly FileEdit[] };
}

export type SymbolKind =
  | "unit"
  | "parameter"
  | "type"
  | "enumMember"
  | "field"
  | "process"
  | "network"
  | "message"
  | "variable"
  | "local"
  | "function"
  | "action"
  | "property"
  | "check"
  | "scenario";

export interface Hover extends TextRange {
  /** In the language itself: `durable term: 0..3`. */
  readonly code: string;
  /** The doc comment: a stranger's text, not markup. May be empty. */
  readonly doc: string;
}

export interface Completion {
  readonly label: string;
  readonly kind: SymbolKind | "keyword";
  readonly detail: string;
  readonly doc: string;
}

/** The range is the word that an item replaces. The likeliest come first; the editor filters them by what is typed. */
export interface Completions extends TextRange {
  readonly items: readonly Completion[];
}

export interface OutlineItem extends TextRange {
  readonly name: string;
  readonly kind: SymbolKind;
  /** The word that declares it: `invariant`. */
  readonly detail: string;
  readonly nameRange: TextRange;
  readonly children: readonly OutlineItem[];
}

/** Something that can be run, at its name: a whole unit, one of its `check`s, or a `run`. */
export interface Lens extends TextRange {
  readonly kind: "model" | "theory" | "check" | "scenario";
  readonly unit: string;
  readonly name: string;
}

/** Never longer than a line. `name`: nothing more is known about it. Brackets and commas have no class. */
export interface ClassifiedToken extends TextRange {
  readonly kind: SymbolKind | "name" | "keyword" | "builtin" | "operator" | "number" | "string" | "comment" | "doc";
}

/** Why something is not done, in a sentence for people. */
export interface Declined {
  readonly refused: string;
}

/** A file that is being edited. No method throws, whatever the text. */
export interface SpecDocument {
  /** Analyses nothing: call it at every key. */
  update(text: string): void;
  /** Analyses the text, if it or a file that it uses has changed: call it when the keys pause. */
  diagnostics(): readonly Problem[];
  /** The work of `diagnostics` ahead of it, with pauses in which anything may be asked. Drop it after an `update`. */
  analyseInSlices(): Iterator<void>;

  // From the last analysis, through the edits since.
  hover(offset: number): Hover | undefined;
  definition(offset: number): FileRange | undefined;
  completions(offset: number): Completions;
  tokens(): readonly ClassifiedToken[];

  outline(): readonly OutlineItem[];
  lenses(): readonly Lens[];
  /** The whole text as `fmt` writes it; nothing while its syntax has mistakes. */
  format(): string | undefined;

  /** `others` are the files of the workspace, which may use this one; only those that matter are analysed. */
  references(offset: number, others?: readonly Source[]): readonly (FileRange & { readonly declares: boolean })[];
  /** The name that `rename` would change. */
  renamable(offset: number): TextRange | Declined;
  /** With `others`, no file but those and this one is changed: what the package's theories declare keeps its name. */
  rename(offset: number, name: string, others?: readonly Source[]): { readonly edits: readonly FileEdit[] } | Declined;
}
