/**
 * Reads the comments that accept a warning, `// lockstep-ignore RULE: reason`, and applies them. A comment covers its own
 * line if that has code, and otherwise the next line that has. It also covers the rest of a declaration that starts there:
 *
 *     // lockstep-ignore empty-implication: nothing is cancelled at this size
 *     invariant Refunded: forall o in Order:
 *       o.isCancelled => o.isRefunded
 */
import {
  asNote,
  closest,
  commandLinePath,
  type Diagnostic,
  ignoreComment,
  isAboutUnusedPart,
  modelWarningRules,
  type RuleId,
  type Span,
  spanText,
} from "../../../base/source/index.ts";
import {
  type Declaration,
  type File,
  ignoreDirective,
  type ProcessEdit,
  type TaskStep,
  type Text,
  type VariantEdit,
} from "../../syntax/tree.ts";

export interface IgnoreComment {
  readonly rules: readonly RuleId[];
  readonly reason: string;
  readonly span: Span;
  /** The text whose warnings it accepts. For a `use`, that is all of the files that it loads. */
  readonly scope: readonly Span[];
}

export interface IgnoreComments {
  readonly comments: readonly IgnoreComment[];
  /** One for each malformed comment, which accepts nothing. */
  readonly errors: readonly Diagnostic[];
}

const acceptableRules: readonly string[] = [...Object.keys(modelWarningRules), "unused-ignore"];
const form = "write `// lockstep-ignore RULE: reason`, with the rule that the warning shows in brackets";

/** `filesOf` returns the files that a `use` loads, directly or not. */
export function ignoreCommentsOf(file: File, filesOf: (use: Text) => readonly File[]): IgnoreComments {
  const comments: IgnoreComment[] = [];
  const errors: Diagnostic[] = [];
  for (const { span } of file.comments) {
    const match = ignoreDirective.exec(spanText(span));
    if (!match) continue;
    const [rules, reason] = [match[1]!.split(",").map((name) => name.trim()), match[2]!.trim()];
    const problem = problemOf(rules, reason);
    if (problem) errors.push({ rule: "invalid-ignore", span, ...problem });
    else comments.push({ rules: rules as RuleId[], reason, span, scope: scopeOf(span, file, filesOf) });
  }
  return { comments, errors };
}

function problemOf(rules: readonly string[], reason: string): Pick<Diagnostic, "message" | "hint"> | undefined {
  if (rules.includes("")) return { message: "this comment accepts nothing without a rule", hint: form };
  if (reason === "") return { message: "this comment accepts nothing without a reason after a colon", hint: form };
  const unknown = rules.find((name) => !acceptableRules.includes(name));
  if (unknown === undefined) return undefined;
  const near = closest(unknown, acceptableRules);
  return {
    message: `this comment accepts nothing, because \`${unknown}\` is not a warning about a model`,
    hint: near
      ? `did you mean \`${near}\`?`
      : `an error, a violation or an undecided check cannot be accepted, so correct that and remove the comment; for a warning, ${form}`,
  };
}

function scopeOf(comment: Span, file: File, filesOf: (use: Text) => readonly File[]): readonly Span[] {
  const line = coveredLine(comment);
  const parts = file.units.flatMap(({ declarations, variant }) => [...declarations, ...(variant?.edits ?? [])]);
  const used = file.uses.filter(({ span }) => isWithin(span.start, line)).flatMap(filesOf);
  return [
    line,
    ...parts.flatMap(declarationSpans).filter(({ start }) => isWithin(start, line)),
    ...used.map(({ span: { source } }) => ({ source, start: 0, end: source.text.length })),
  ];
}

function coveredLine({ source, start, end }: Span): Span {
  const lineStart = source.text.lastIndexOf("\n", start) + 1;
  if (source.text.slice(lineStart, start).trim() !== "") return { source, start: lineStart, end };
  const [upToLineEnd, skipped] = /^((?:\s+|\/\/.*)*).*/.exec(source.text.slice(end))!;
  return { source, start: end + skipped!.length, end: end + upToLineEnd.length };
}

/** A process or a task stands for its parts, so that one comment does not cover them all. */
function declarationSpans(part: Declaration | VariantEdit | ProcessEdit | TaskStep): readonly Span[] {
  if (!("kind" in part)) return [part.span];
  switch (part.kind) {
    case "process":
      return part.body.flatMap(declarationSpans);
    case "open process":
      return [...part.body, ...part.edits].flatMap(declarationSpans);
    case "task":
      return part.steps.map(({ span }) => span);
    case "open task":
      return [...part.steps, ...part.edits].map(({ span }) => span);
    case "replace":
      return declarationSpans(part.by);
    default:
      // Any other declaration is covered as a whole.
      return [part.span];
  }
}

const isWithin = (offset: number, { start, end }: Span): boolean => start <= offset && offset < end;

const accepts = ({ rules, scope }: IgnoreComment, { rule, span }: Diagnostic): boolean =>
  rules.includes(rule) && scope.some((part) => part.source.path === span?.source.path && isWithin(span.start, part));

/**
 * Returns all the warnings. Those that a comment accepts have `acceptance`, and the others have the comment to paste as
 * `accept`. Every warning about a model passes through here.
 */
export const markAccepted = <Warning extends Diagnostic>(
  warnings: readonly Warning[],
  comments: readonly IgnoreComment[],
): readonly Warning[] =>
  warnings.map((warning) => {
    const { rule, span, acceptance } = warning;
    const needs = modelWarningRules[rule]?.needs;
    if (acceptance || !span || !needs) return warning;
    // No comment covers an option. That a fault from `--fault` never occurs is the answer to what the user asked.
    if (span.source.path === commandLinePath) return needs === "search" ? asNote(warning) : warning;
    const comment = comments.find((one) => accepts(one, warning));
    if (comment) return { ...warning, acceptance: { reason: comment.reason, span: comment.span } };
    // An includer need not use all of a component, whose own check reports what can never be used.
    if (span.component && isAboutUnusedPart(warning)) return asNote(warning);
    if (warning.accept) return warning;
    const accept = ignoreComment(rule);
    if (!/(?:^|[\\/])node_modules[\\/]/.test(span.source.path)) return { ...warning, accept };
    const place = "this file is installed, so the comment goes above the `use` that loads it";
    return { ...warning, accept, hint: warning.hint ? `${warning.hint}; ${place}` : place };
  });

/**
 * Warns of each rule in a comment that none of `warnings` needs. `isComplete` says whether those are all the warnings that
 * the model has of a rule. A comment that lists `unused-ignore` is meant for other runs, and is exempt.
 */
export const unusedIgnoreWarnings = (
  comments: readonly IgnoreComment[],
  warnings: readonly Diagnostic[],
  isComplete: (rule: RuleId) => boolean,
): readonly Diagnostic[] =>
  comments.flatMap((comment) =>
    (comment.rules.includes("unused-ignore") ? [] : comment.rules)
      .filter((rule) => isComplete(rule) && !warnings.some((one) => one.rule === rule && accepts(comment, one)))
      .map((rule) => ({
        rule: "unused-ignore",
        span: comment.span,
        message: `this comment is stale: there is no \`${rule}\` warning to accept here`,
        hint: `remove it, or put it directly above the line of the warning; if only other settings need it, write \`${rule}, unused-ignore\``,
      })),
  );
