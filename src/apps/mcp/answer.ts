/** What a tool answers, and how that is kept short enough for an agent's context. */

import { type Span, spanText } from "../../base/source/index.ts";
import { type jsonFix, jsonRange } from "../../output/report/index.ts";

export interface AnswerPlace extends Partial<ReturnType<typeof jsonRange>> {
  readonly role: string;
  readonly text?: string;
}

export interface ToolAnswer {
  readonly verdict?:
    | "holds"
    | "violated"
    | "deadlock"
    | "error"
    | "unexpected"
    | "rejected"
    | "inconclusive"
    | "failed";
  readonly next: string;
  /** One for each thing that was checked, with the bounds `within` which its verdict is one. */
  readonly results?: readonly object[];
  /** The checks that are violated or undecided, with the reasons. */
  readonly checks?: readonly object[];
  readonly diagnostics?: readonly object[];
  readonly warnings?: readonly object[];
  /** The lines that the command prints for people. */
  readonly report?: readonly string[];
  readonly differences?: readonly { readonly field: string; readonly code: string; readonly model: string }[];
  readonly places?: readonly AnswerPlace[];
  readonly suggestions?: readonly (ReturnType<typeof jsonFix> & {
    readonly checked: string;
    readonly assumes?: string;
  })[];
  /** The last lines that the user's code has printed. */
  readonly printed?: readonly string[];
  /** Each entry is the arguments with which the tool `more` gives what is left out. */
  readonly omitted?: readonly Omission[];
}

export interface Omission {
  readonly answer: number;
  readonly field: ListField;
  readonly from: number;
  readonly count: number;
}

/** Of an answer as JSON. */
export const mostAnswerBytes = 8000;
const longestText = 500;

/** How the room is shared when there is too little. */
const shares = {
  results: 2,
  checks: 1,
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

export const answerPlace = ({ role, span }: { readonly role: string; readonly span: Span }): AnswerPlace => ({
  role,
  ...jsonRange(span),
  text: spanText(span),
});

/** A long line in pieces, so that none of it is cut off. */
export const reportLines = (text: string): readonly string[] =>
  text.match(new RegExp(`.{1,${longestText}}`, "g")) ?? [];

const bytesOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value));

/** Without empty lists, and with no text so long that its entry would never fit. An edit is whole, or not there. */
export function compacted(answer: ToolAnswer): ToolAnswer {
  const shorten = (key: string, value: unknown) => {
    if (Array.isArray(value) && value.length === 0) return undefined;
    if (key === "fix" && bytesOf(value ?? "") > mostAnswerBytes / 4) return undefined;
    const isLong = typeof value === "string" && value.length > longestText && key !== "oldText" && key !== "newText";
    return isLong ? `${value.slice(0, longestText)}…` : value;
  };
  const suggestions = answer.suggestions?.filter(({ edits }) => bytesOf(edits) < mostAnswerBytes / 2);
  return JSON.parse(JSON.stringify({ ...answer, suggestions }, shorten)) as ToolAnswer;
}

/** Lists lose their ends until it fits; a verdict's report its middle, since it ends with the reason. `offset`: of a later page. */
export function withinBound(answer: ToolAnswer, id: number, offset = 0): ToolAnswer {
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
      // The first of each list goes last.
      const excess = kept > 1 ? bytesOf(shown) / shares[field] : (kept * bytesOf(shown)) / 1e6;
      return { list, shown, excess, omission: { answer: id, field, from: offset + from, count } };
    });
    const omitted = parts.map(({ omission }) => omission).filter(({ count }) => count > 0);
    const short = {
      ...answer,
      ...Object.fromEntries(parts.map(({ list, shown }) => [list.field, shown])),
      ...(omitted.length > 0 && {
        next: `${answer.next} For what is left out, call \`more\` with an entry of \`omitted\`.`,
        omitted,
      }),
    };
    if (bytesOf(short) <= mostAnswerBytes) return short;
    parts.reduce((a, b) => (b.excess > a.excess ? b : a)).list.kept -= 1;
  }
}
