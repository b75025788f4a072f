/** What every rule says of itself. The rules are in the files `rules-of-…`, and all of them together in `rules.ts`. */
export interface Rule {
  /** One line: what the rule is about. */
  readonly title: string;
  /** A few sentences: why it is a mistake, and what to write. Code stands on lines of its own, indented by four. */
  readonly explanation: string;
}
