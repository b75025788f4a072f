/**
 * Records the values that environment variables have had during one command or library call: in the nodes, in servers,
 * in child processes, and in this process before they were overwritten. Reports mask these as they mask the real
 * environment.
 */
import { cached } from "./cached.ts";
import type { Variables } from "./secret-values.ts";

let recorded: Variables[] = [];
const valuesByName = new Map<string, Set<string>>();
const listeners = new Set<(added: Variables) => void>();

/** The values so far, oldest first. The list grows until the next recording begins, which has a new one. */
export const recordedVariables = (): readonly Variables[] => recorded;

/**
 * Records until the returned function is called, and passes new values to `listener`. Recordings that overlap share
 * their values. Otherwise the earlier ones are forgotten, so that the report of a test does not depend on other tests.
 */
export function startRecording(listener?: (added: Variables) => void): () => void {
  if (listeners.size === 0) {
    recorded = [];
    valuesByName.clear();
  }
  const own = (added: Variables) => listener?.(added);
  listeners.add(own);
  return () => void listeners.delete(own);
}

/** Does nothing outside a recording, as in a cluster, whose nodes would fill the list without end. */
export function recordVariables(variables: Variables): void {
  if (listeners.size === 0) return;
  const entries = Object.entries(variables).filter(([name, value]) => {
    const values = cached(valuesByName, name, () => new Set<string>());
    return typeof value === "string" && values.size < values.add(value).size;
  });
  if (entries.length === 0) return;
  const added = Object.fromEntries(entries);
  recorded.push(added);
  for (const listener of listeners) listener(added);
}
