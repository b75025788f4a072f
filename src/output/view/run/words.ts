/** What all pictures of a run say in the same words. It imports only types, so that the page's window can have it. */
import type { BlockedData, NamedValue, StateData, Tone } from "./data.ts";

export const signs: Readonly<Record<Tone, string>> = { good: "✓", bad: "✗", open: "?" };

export const blockedLine = ({ processes, action, reason }: BlockedData): string =>
  `${processes.join(", ")} ${action}: ${reason}`;

export const valueLine = ({ name, value }: NamedValue): string => (value === undefined ? name : `${name} = ${value}`);

/** By the names that a formula has for them: `s1.term`. */
export const qualifiedValues = ({ groups }: StateData): readonly NamedValue[] =>
  groups.flatMap(({ owner, values }) =>
    values.map(({ name, value }) => ({ name: owner ? `${owner}.${name}` : name, value })),
  );
