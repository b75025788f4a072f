/**
 * Text formatting shared by all views of a run. It imports only types, so that the web UI's main thread can use it
 * without loading the checker.
 */
import type { BlockedData, NamedValue, StateData, Tone } from "./data.ts";

export const toneMarks: Readonly<Record<Tone, string>> = { good: "✓", bad: "✗", open: "?" };

export const blockedLine = ({ processes, action, reason }: BlockedData): string =>
  `${processes.join(", ")} ${action}: ${reason}`;

export const valueLine = ({ name, value }: NamedValue): string => (value === undefined ? name : `${name} = ${value}`);

/** Lists a state's values under the names that a formula would use, such as `s1.term`. */
export const qualifiedValues = ({ groups }: StateData): readonly NamedValue[] =>
  groups.flatMap(({ owner, values }) =>
    values.map(({ name, value }) => ({ name: owner ? `${owner}.${name}` : name, value })),
  );
