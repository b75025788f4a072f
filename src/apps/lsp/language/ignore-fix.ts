/** The quick fix that accepts a warning. It leaves the reason empty, so the comment is an error until the user gives one. */
import { modelWarningRules, type RuleId, type Source, withLineEndingsOf } from "../../../base/source/index.ts";
import type { Problem } from "./types.ts";

/** Inserts the comment above the line of `offset`. Undefined if the rule cannot be accepted. */
export function ignoreFix(source: Source, offset: number, rule: RuleId): Problem["fix"] {
  if (!modelWarningRules[rule]) return undefined;
  const start = source.text.slice(0, offset).lastIndexOf("\n") + 1;
  const [indentation] = /^[ \t]*/.exec(source.text.slice(start))!;
  const text = withLineEndingsOf(source, `${indentation}// lockstep-ignore ${rule}: \n`);
  return {
    title: `accept with \`// lockstep-ignore ${rule}\``,
    edits: [{ path: source.path, start, end: start, text }],
  };
}
