/** The result of an MCP tool, and the truncation that keeps it small enough for an agent's context. */

import { type Span, spanText } from "../../base/source/index.ts";
import { truncate } from "../../base/support/index.ts";
import { type jsonFix, jsonRange } from "../../output/report/index.ts";

export interface AnswerLocation extends Partial<ReturnType<typeof jsonRange>> {
  readonly role: string;
  readonly text?: string;
}

export interface ToolAnswer {
  readonly verdict?:
    | "holds"
    | "warning"
    | "violated"
    | "deadlock"
    | "error"
    | "unexpected"
    | "rejected"
    | "inconclusive"
    | "failed";
  readonly next: string;
  /** One entry per checked item. Its `within` field gives the bounds for which the verdict is valid. */
  readonly results?: readonly object[];
  /** The checks that are violated or undecided, with the reasons. */
  readonly checks?: readonly object[];
  /** What the verdict does not include, with the reasons. Absent after a violation. */
  readonly notChecked?: readonly object[];
  readonly diagnostics?: readonly object[];
  readonly warnings?: readonly object[];
  /** The command's human-readable output. */
  readonly report?: readonly string[];
  readonly differences?: readonly { readonly field: string; readonly code: string; readonly model: string }[];
  readonly places?: readonly AnswerLocation[];
  readonly suggestions?: readonly (ReturnType<typeof jsonFix> & {
    readonly checked: string;
    readonly assumes?: string;
  })[];
  /** The last lines that the user's code printed. */
  readonly printed?: readonly string[];
  /** Each entry is the arguments for the tool `more`, which returns the omitted items. */
  readonly omitted?: readonly Omission[];
}

interface Omission {
  readonly answer: number;
  readonly field: ListField;
  readonly from: number;
  readonly count: number;
}

/** The maximum size of an answer as JSON. */
export const maxAnswerBytes = 8000;
const maxTextLength = 500;

/** The relative share of each list when the answer must be truncated. */
const shares = {
  results: 2,
  checks: 1,
  notChecked: 1,
  report: 6,
  diagnostics: 6,
  suggestions: 4,
  places: 4,
  differences: 2,
  warnings: 2,
  printed: 1,
};
type ListField = keyof typeof shares;
export const listFields = Object.keys(shares) as [ListField, ...ListField[]];

export const answerLocation = ({ role, span }: { readonly role: string; readonly span: Span }): AnswerLocation => ({
  role,
  ...jsonRange(span),
  text: spanText(span),
});

/** Splits text into lines, and long lines into pieces, so that `compacted` truncates none of them. */
export const reportLines = (text: string): readonly string[] =>
  text.match(new RegExp(`.{1,${maxTextLength}}`, "g")) ?? [];

const bytesOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value));

/** Whether an answer has room for the text of a file. */
export const fitsWhole = (text: unknown): boolean => bytesOf(text) < maxAnswerBytes * 0.75;

/**
 * Removes empty lists and truncates strings that could never fit. Edits are never truncated: an oversized one is
 * dropped. The text of a variant is kept whole if an answer has room for it.
 */
export function compacted(answer: ToolAnswer): ToolAnswer {
  const shorten = (key: string, value: unknown) => {
    if (Array.isArray(value) && value.length === 0) return undefined;
    if (key === "fix" && bytesOf(value ?? "") > maxAnswerBytes / 4) return undefined;
    if ((key === "variant" || key === "partial") && fitsWhole(value ?? "")) return value;
    return typeof value === "string" && key !== "oldText" && key !== "newText" ? truncate(value, maxTextLength) : value;
  };
  const suggestions = answer.suggestions?.filter(({ edits }) => bytesOf(edits) < maxAnswerBytes / 2);
  return JSON.parse(JSON.stringify({ ...answer, suggestions }, shorten)) as ToolAnswer;
}

/**
 * Truncates the lists until the answer fits. Lists lose their last items; the report of a verdict loses its middle,
 * because it ends with the reason. `offset` is the index of the first item on a later page.
 */
export function truncateAnswer(answer: ToolAnswer, id: number, offset = 0): ToolAnswer {
  const lists = listFields.flatMap((field) => {
    const items: readonly unknown[] = answer[field] ?? [];
    return items.length > 0 ? [{ field, items, kept: Math.min(items.length, 200) }] : [];
  });
  for (;;) {
    const parts = lists.map((list) => {
      const { field, items, kept } = list;
      const count = items.length - kept;
      const hasGap = field === "report" && answer.verdict !== undefined && count > 0;
      const from = hasGap ? Math.ceil(kept / 4) : kept;
      const shown = items.toSpliced(from, count, ...(hasGap ? ["…"] : []));
      // Drop the first item of a list only as a last resort.
      const excess = kept > 1 ? bytesOf(shown) / shares[field] : (kept * bytesOf(shown)) / 1e6;
      return { list, shown, excess, omission: { answer: id, field, from: offset + from, count } };
    });
    const omitted = parts.map(({ omission }) => omission).filter(({ count }) => count > 0);
    const short = {
      ...answer,
      ...Object.fromEntries(parts.map(({ list, shown }) => [list.field, shown])),
      ...(omitted.length > 0 && {
        next: `${answer.next} To get the omitted items, call \`more\` with an entry of \`omitted\`.`,
        omitted,
      }),
    };
    if (bytesOf(short) <= maxAnswerBytes) return short;
    parts.reduce((a, b) => (b.excess > a.excess ? b : a)).list.kept -= 1;
  }
}
