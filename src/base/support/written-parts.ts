/**
 * The account of a check. Each part that the user wrote ends it as exercised, as left out for a reason, or as missing,
 * which is a warning. For example, a model has the actions `put`, `erase` and `compact`. The code takes `put`, and a
 * parameter disables `compact`. Then `erase` is missing, until the user accepts `never-exercised erase`.
 */
import { groupBy } from "./unordered-lists.ts";

/** Something that the user wrote, and what one or more searches did with it. */
export interface WrittenPart {
  /** A `timeout` is a timer that was set beside a call, and has fired only after its answer and without a visible effect. */
  readonly kind: "action" | "claim" | "message" | "fault" | "premise" | "property" | "timer" | "timeout" | "listener";
  /** `erase`, `on Clear`, `LeaderElected`, `5,000 ms timer in shop.js`. */
  readonly name: string;
  /** `left out` is allowed by a declaration, by the sizes, or because the check is only a sample. `missing` is a warning. */
  readonly status: "exercised" | "missing" | "left out";
  /** For a part of the code: its line. */
  readonly source?: { readonly file: string; readonly line: number };
  /** How to exercise it. */
  readonly hint?: string;
}

const statuses: readonly WrittenPart["status"][] = ["exercised", "missing", "left out"];

/** Combines several searches. A part is exercised if any has exercised it, and otherwise missing if any has missed it. */
export const mergedParts = (parts: readonly WrittenPart[]): readonly WrittenPart[] =>
  Array.from(
    groupBy(parts, ({ kind, name, source }) =>
      source && kind !== "listener" ? `${source.file}:${source.line}` : `${kind} ${name}`,
    ).values(),
    (alike) => alike.toSorted((one, other) => statuses.indexOf(one.status) - statuses.indexOf(other.status))[0]!,
  );

export const isMissing = ({ status }: WrittenPart): boolean => status === "missing";

/** Leaves out the missing parts for which `isExcused` is true. */
export const excusing = (
  parts: readonly WrittenPart[],
  isExcused: (part: WrittenPart) => boolean,
): readonly WrittenPart[] =>
  parts.map((part) => (isMissing(part) && isExcused(part) ? { ...part, status: "left out" } : part));

/** The entry of `accept` that declares a part as left out. It names the part, so a later omission fails again. */
export const acceptEntryOf = ({ name }: WrittenPart): string => `never-exercised ${name}`;
