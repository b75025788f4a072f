/**
 * Defines and validates the mapping from a log's names to a model's names; unmapped names are the same in both. A
 * mapping is written in TypeScript, and `check types --mapping` generates types so that an unknown action or variable
 * is a compile error. A loaded mapping may not have been type-checked, so it is validated again here.
 */

import { closest, type Diagnostic } from "../../../base/source/index.ts";
import type { Model } from "../../../language/ir/index.ts";

/** Marks an event or variable that has no counterpart in the model. The reason is shown with the verdict. */
export interface Ignored {
  readonly ignore: string;
}

export interface Mapping {
  /** Maps each logged action to one model action, to several that happen as one event, or to none. */
  readonly events?: Readonly<Record<string, string | readonly string[] | Ignored>>;
  /** Maps each logged variable to a model variable, or to none. */
  readonly variables?: Readonly<Record<string, string | Ignored>>;
  readonly messages?: Readonly<Record<string, string>>;
  readonly nodes?: Readonly<Record<string, string>>;
  /** Actions that may happen without being logged, each with a reason. */
  readonly silent?: Readonly<Record<string, string>>;
  /** The maximum number of silent steps between two events of a node. */
  readonly silentAtMost?: number;
  /** The maximum number of model states to visit in finding the actions of one event (default 10,000). */
  readonly maxMatchStates?: number;
  /**
   * Initial values for parameters that only bound exploration. By default they are found by growing the model's values.
   */
  readonly bounds?: Readonly<Record<string, number>>;
}

const parts = ["events", "variables", "messages", "nodes", "silent", "silentAtMost", "maxMatchStates", "bounds"];

/** Validates the export of a loaded module as a mapping for this model. */
export function readMapping(
  value: unknown,
  model: Model,
): { readonly mapping?: Mapping; readonly diagnostics: readonly Diagnostic[] } {
  const diagnostics: Diagnostic[] = [];
  const report = (message: string, hint?: string) =>
    diagnostics.push({ rule: "mapping", message, ...(hint === undefined ? {} : { hint }) });
  if (typeof value !== "object" || value === null) {
    report("the mapping file does not export `mapping`", "write `export const mapping: Mapping = { … }`");
    return { diagnostics };
  }
  const mapping = value as Mapping;
  for (const name of Object.keys(value))
    if (!parts.includes(name)) report(`unknown mapping key \`${name}\``, suggest(name, parts));
  const check = (what: string, known: ReadonlySet<string>, names: readonly unknown[]) => {
    for (const name of names) {
      if (typeof name === "string" && known.has(name)) continue;
      report(`the model \`${model.name}\` has no ${what} \`${String(name)}\``, suggest(String(name), known));
    }
  };
  const actions = new Set(model.actions.map(({ name }) => name));
  const targetsOf = (record: object | undefined): readonly unknown[] =>
    Object.values(record ?? {}).flatMap((item: unknown) => (isIgnored(item) ? [] : item));
  check("action", actions, targetsOf(mapping.events));
  check("action", actions, Object.keys(mapping.silent ?? {}));
  check("variable", new Set(model.variables.map(({ name }) => name)), targetsOf(mapping.variables));
  check("message", new Set(model.messages.map(({ name }) => name)), targetsOf(mapping.messages));
  check("process", new Set(model.processes.flatMap(({ members }) => members)), targetsOf(mapping.nodes));
  check("parameter", new Set(model.parameters.map(({ name }) => name)), Object.keys(mapping.bounds ?? {}));
  for (const [name, bound] of Object.entries(mapping.bounds ?? {}))
    if (!Number.isSafeInteger(bound)) report(`the bound \`${name}\` must be an integer`);
  if (mapping.silentAtMost !== undefined && !(Number.isSafeInteger(mapping.silentAtMost) && mapping.silentAtMost >= 0))
    report("`silentAtMost` must be a non-negative integer");
  if (
    mapping.maxMatchStates !== undefined &&
    !(Number.isSafeInteger(mapping.maxMatchStates) && mapping.maxMatchStates > 0)
  )
    report("`maxMatchStates` must be a positive integer");
  return diagnostics.length > 0 ? { diagnostics } : { mapping, diagnostics };
}

export const isIgnored = (value: unknown): value is Ignored =>
  typeof value === "object" && value !== null && "ignore" in value && typeof value.ignore === "string";

function suggest(name: string, known: Iterable<string>): string | undefined {
  const candidates = [...known];
  const found = closest(name, candidates);
  if (found !== undefined) return `did you mean \`${found}\`?`;
  return candidates.length > 0 ? `expected one of ${candidates.join(", ")}` : undefined;
}
