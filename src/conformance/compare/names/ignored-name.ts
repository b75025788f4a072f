/** Builds the warnings about names in a definition that have no effect. */
import { closest } from "../../../base/source/index.ts";
import type { CodeWarning } from "../../../instrumentation/interception/index.ts";

export interface NameWarning extends CodeWarning {
  readonly rule: "ignored-name" | "absent-variable";
}

/** The hint suggests the closest of the `candidates`, or else is `remedy`. */
export function ignoredName(name: string, message: string, candidates: Iterable<string>, remedy: string): NameWarning {
  const near = closest(name, candidates);
  return { rule: "ignored-name", call: name, message, hint: near ? `did you mean \`${near}\`?` : remedy };
}

/** Warns of each key of `object` that is not `known`. `where` describes the object, and `kind` what its keys must be. */
export const ignoredKeys = (
  object: object | undefined,
  known: readonly string[],
  where: string,
  kind = "one of its properties",
): readonly NameWarning[] =>
  Object.entries(object ?? {})
    .filter(([key, value]) => value !== undefined && !known.includes(key))
    .map(([key]) =>
      ignoredName(
        key,
        `\`${key}\` in ${where} is ignored, because it is not ${kind}`,
        known,
        known.length > 0 ? `remove it, or use one of ${known.join(", ")}` : "remove it",
      ),
    );
