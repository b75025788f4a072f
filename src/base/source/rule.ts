/**
 * Defines the documentation of a diagnostic rule. The rules are grouped by topic in `*-rules.ts` and combined in
 * `rules.ts`.
 */
export interface Rule {
  /** A one-line summary. */
  readonly title: string;
  /**
   * A few sentences on why this is a problem and how to fix it. Code examples are on separate lines, indented by four
   * spaces.
   */
  readonly explanation: string;
  /** Set if a message of this rule is neither an error nor a warning. */
  readonly severity?: "advice" | "note";
}
