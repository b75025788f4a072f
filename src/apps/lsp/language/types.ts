/** The editor-independent query interface. Results are plain data, with UTF-16 offsets into the current text. */
import type { RuleId, Severity, Source } from "../../../base/source/index.ts";

export interface TextRange {
  readonly start: number;
  readonly end: number;
}

/** `path` is the path of the file's `Source`. */
export interface FileRange extends TextRange {
  readonly path: string;
}

export interface FileEdit extends FileRange {
  readonly text: string;
}

/**
 * A diagnostic located in the document itself. An error in a dependency is reported at the `use`, with its real
 * location in `related`.
 */
export interface Problem extends TextRange {
  readonly rule: RuleId;
  readonly severity: Severity;
  /** Plain text: the error, then one line each for what was expected, what was found, and the hint. */
  readonly message: string;
  readonly related: readonly (FileRange & { readonly message: string })[];
  readonly fix?: { readonly title: string; readonly edits: readonly FileEdit[] };
  /** Confirms the text as it is: accepts a warning, or states the meaning that ambiguous text has. */
  readonly otherFix?: Problem["fix"];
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
  /** Model source code, such as `durable term: 0..3`. */
  readonly code: string;
  /** The doc comment, possibly empty. It is untrusted text and must not be rendered as markup. */
  readonly doc: string;
}

export interface Completion {
  readonly label: string;
  readonly kind: SymbolKind | "keyword";
  readonly detail: string;
  readonly doc: string;
}

/**
 * The range is the word that an item replaces. Items are sorted most likely first; the editor filters them by the typed
 * prefix.
 */
export interface Completions extends TextRange {
  readonly items: readonly Completion[];
}

export interface OutlineItem extends TextRange {
  readonly name: string;
  readonly kind: SymbolKind;
  /** The declaring keyword, such as `invariant`. */
  readonly detail: string;
  readonly nameRange: TextRange;
  readonly children: readonly OutlineItem[];
}

/** A runnable item, located at its name: a model or theory, one of its `check` configurations, or a `run` scenario. */
export interface Lens extends TextRange {
  readonly kind: "model" | "theory" | "check" | "scenario";
  readonly unit: string;
  readonly name: string;
}

/**
 * A token for syntax highlighting; it never spans lines. The kind `name` means an unresolved identifier. Brackets and
 * commas are not classified.
 */
export interface ClassifiedToken extends TextRange {
  readonly kind: SymbolKind | "name" | "keyword" | "builtin" | "operator" | "number" | "string" | "comment" | "doc";
}

/** A refused request, with the reason for the user. */
export interface Declined {
  readonly refused: string;
}

/** A file that is being edited. No method throws, whatever the text. */
export interface SpecDocument {
  /** Sets the text without analyzing it. Call it on every keystroke. */
  update(text: string): void;
  /** Analyzes the text if it or a dependency has changed. Call it when typing pauses. */
  diagnostics(): readonly Problem[];
  /**
   * Does the work of `diagnostics` in advance, in slices. Any method may be called between slices. Discard the iterator
   * after an `update`.
   */
  analyseInSlices(): Iterator<void>;

  // These use the last analysis, with offsets mapped through the edits made since.
  hover(offset: number): Hover | undefined;
  definition(offset: number): FileRange | undefined;
  completions(offset: number): Completions;
  tokens(): readonly ClassifiedToken[];

  outline(): readonly OutlineItem[];
  lenses(): readonly Lens[];
  /** Returns the text as `fmt` would format it, or why `fmt` refuses it. Undefined if it has syntax errors. */
  format(): string | Declined | undefined;

  /** `others` are the workspace's other files, which may use this one. Only the relevant ones are analyzed. */
  references(offset: number, others?: readonly Source[]): readonly (FileRange & { readonly declares: boolean })[];
  /** Returns the range of the name that `rename` would change. */
  renamable(offset: number): TextRange | Declined;
  /**
   * If `others` is given, only those files and this one may be changed, so names declared by bundled theories cannot be
   * renamed.
   */
  rename(offset: number, name: string, others?: readonly Source[]): { readonly edits: readonly FileEdit[] } | Declined;
}
