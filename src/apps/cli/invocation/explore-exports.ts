/** Recognizes the exports of a module that are options of `explore`, or are meant to be. */
import { isOptionsObject } from "../../../base/options/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";

export const isSystem = (value: unknown): boolean =>
  typeof value === "object" && value !== null && ("nodes" in value || "operations" in value);

export type Exports = Readonly<Record<string, unknown>>;

/** `module.exports = options` is the default export of a CommonJS module, and `module.exports = { a, b }` has two. */
export const valuesOf = (exports: Exports): Exports =>
  isSystem(exports) && !isSystem(exports.default) ? { default: exports } : { ...Object(exports.default), ...exports };

/** Returns an error for each export that is evidently meant to be explored, and is not among the `explored` options. */
export function unexploredExports(all: Exports, explored: readonly unknown[]): readonly Diagnostic[] {
  // A script may explore a copy of an export, with other faults or limits.
  const codeOf = (system: unknown): unknown => Object(system).operations ?? Object(system).nodes;
  const copies = explored.filter((one) => !Object.values(all).includes(one));
  const isMissed = (value: unknown): boolean =>
    isSystem(value) && !explored.includes(value) && !copies.some((one) => codeOf(one) === codeOf(value));
  const hasScenarioKey = (value: object): boolean => ["stores", "always", "atEnd"].some((key) => key in value);
  const remedyFor = (value: unknown): string | undefined => {
    if (isSystem(value))
      return isMissed(value) ? "the file calls `explore` itself, so pass this export to it too" : undefined;
    if (value instanceof Promise) return "it is a promise; `await` it";
    if (!Array.isArray(value) && !isOptionsObject(value)) return undefined;
    const parts = Object.getOwnPropertyDescriptors<object>(value);
    if (Object.values(parts).some((part) => isMissed(part.value) && hasScenarioKey(part.value)))
      return "export each of its systems under a name of its own";
    const typo = Object.keys(parts).find((key) => /^(?:nodes?|operations?)$/i.test(key));
    return hasScenarioKey(parts) && typo
      ? `it has \`${typo}\`, but neither \`nodes\` nor \`operations\`; correct that`
      : undefined;
  };
  const own = new Set(Object.values(Object(isSystem(all.default) && all.default)));
  return Object.entries(all).flatMap(([name, value]): readonly Diagnostic[] => {
    const hint = name === "module.exports" || own.has(value) ? undefined : remedyFor(value);
    return hint
      ? [
          {
            rule: "explore-module",
            message: `the export \`${name}\` would not be explored`,
            hint: `${hint}, or do not export it`,
          },
        ]
      : [];
  });
}
