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
let isReporting = false;

/** Whether a listener is running. It may send the values to the parent process, which is no I/O of the user's step. */
export const isReportingVariables = (): boolean => isReporting;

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
  const entries: [string, string][] = [];
  // An object that replaces the environment may inherit some of its variables.
  for (const name in variables) {
    const [value, values] = [variables[name], cached(valuesByName, name, () => new Set<string>())];
    if (typeof value === "string" && values.size < values.add(value).size) entries.push([name, value]);
  }
  if (entries.length === 0) return;
  const added = Object.fromEntries(entries);
  recorded.push(added);
  isReporting = true;
  try {
    for (const listener of listeners) listener(added);
  } finally {
    isReporting = false;
  }
}
