/** The four kinds of message. */
import type { Diagnostic } from "./diagnostic.ts";
import type { Rule } from "./rule.ts";
import { rules } from "./rules.ts";

/**
 * - An `error` stops the check.
 * - A `warning` means that a pass would say less than it seems to. The check fails until it is fixed or accepted.
 * - `advice` does not bear on the verdict, and fails only a strict check.
 * - A `note` never fails.
 */
export type Severity = "error" | "warning" | "advice" | "note";

/**
 * The kind of a message that has not stopped the check. That is its own, or else its rule's, or else `warning`. For
 * example, `never-enabled` is a warning, but it is marked as a note in a run that the user has narrowed.
 */
export const severityOf = ({ rule, severity }: Pick<Diagnostic, "rule" | "severity">): Exclude<Severity, "error"> =>
  severity ?? (rules[rule] as Rule).severity ?? "warning";

/** Marks a message as a note, for a run whose verdict it does not bear on. */
export const asNote = <Message extends Diagnostic>(message: Message): Message => ({
  ...message,
  severity: "note",
  accept: undefined,
});
