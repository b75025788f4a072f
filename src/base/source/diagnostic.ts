/**
 * Defines diagnostics: errors and warnings about the user's input. They are values, not exceptions, so each phase
 * returns its partial result together with all diagnostics. `output/report` formats them.
 */
import type { WrittenPart } from "../support/index.ts";
import type { Fix } from "./fix.ts";
import type { RuleId } from "./rules.ts";
import type { Span } from "./text.ts";

export interface Diagnostic {
  readonly rule: RuleId;
  /** The source location. Absent only if no location applies (a missing file, an unknown parameter). */
  readonly span?: Span;
  /** What is wrong, as one sentence without a final period. */
  readonly message: string;
  readonly expected?: string;
  readonly found?: string;
  /** How to fix the problem, such as "did you mean `term`?" */
  readonly hint?: string;
  /** For a warning: the one line that accepts it, ready to paste, such as `// lockstep-ignore held-up: REASON`. */
  readonly accept?: string;
  /** For a warning: a clause for the headline of the check that it fails, such as `Clerk.complain never runs`. */
  readonly gist?: string;
  /** For a warning about an unused part: what the verdict calls that part if it is left out. */
  readonly part?: Pick<WrittenPart, "kind" | "name">;
  /** Replaces the kind that its rule has: see `severityOf`. */
  readonly severity?: "warning" | "advice" | "note";
  /** The hint as machine-applicable edits, if the replacement is known. */
  readonly fix?: Fix;
  /** For ambiguous text, whose `fix` gives the likely meaning: the edits that confirm the meaning that it has. */
  readonly otherFix?: Fix;
  /** Related locations, such as the first of two declarations with the same name. */
  readonly related?: readonly { readonly span: Span; readonly message: string }[];
  /** Set if `found` has one item on each line. */
  readonly isFoundList?: boolean;
  /** Marks the error for a line whose end is missing. */
  readonly isUnfinishedLine?: boolean;
  /** For a warning: the `lockstep-ignore` comment that accepts it. */
  readonly acceptance?: { readonly reason: string; readonly span: Span };
}

/** Equal for diagnostics that say the same about the same place. */
export const diagnosticKey = ({ rule, message, span, found }: Diagnostic): string =>
  `${rule} ${span?.start} ${span?.source.path} ${message} ${found}`;

export type Guidance = Pick<Diagnostic, "hint" | "fix">;

/** The result of a compiler phase: its output, if there is any, and all of its diagnostics. */
export interface Phase<T> {
  readonly value?: T;
  readonly diagnostics: readonly Diagnostic[];
}
