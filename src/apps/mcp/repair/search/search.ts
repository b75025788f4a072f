/** Generate-and-validate search: tries candidates, most likely first, until enough have passed or time runs out. */

import { type Fix, replace, type Span, spanText } from "../../../../base/source/index.ts";
import { distinct } from "../../../../base/support/index.ts";
import type { CheckerSupervisor } from "../../../../checker/driver/index.ts";

export interface CandidateFix extends Fix {
  /** How unlikely the edit is to be the intended fix. Changing an operator in the failing step costs 1. */
  readonly cost: number;
  /** What must be true of the real system, if the edit changes an assumption rather than the protocol. */
  readonly assumes?: string;
}

interface Suggestion extends CandidateFix {
  /** What was checked with the edit applied, and within which bounds. */
  readonly checked: string;
}

/**
 * The result of validating a candidate: it passes, makes progress, or is rejected (undefined). `progress` means that
 * the original bug is gone and another one appears after that many states.
 */
export type Validation =
  | { readonly checked: string; readonly penalty: number }
  | { readonly progress: number }
  | undefined;

export interface RepairWatch {
  readonly supervisor: CheckerSupervisor;
  /** Called once at the start and after each candidate. */
  report(state: RepairState): Promise<void>;
}

export interface RepairState {
  /** Sorted best first. */
  readonly suggestions: readonly Suggestion[];
  readonly tried: number;
  readonly candidates: number;
}

export const candidateFix = (span: Span, text: string, cost: number, assumes?: string): CandidateFix => ({
  ...replace(span, text),
  cost,
  assumes,
});

const maxSuggestions = 3;
/**
 * The first candidate that passes may not be the best, so up to this many more are tried while they could still be
 * better.
 */
const maxTriesAfterFirstPass = 120;
/**
 * To fix two bugs at once, the `first` candidates with the most progress are combined with the `second` most likely
 * ones.
 */
const paired = { first: 3, second: 150 };

export async function searchFixes(
  generated: Iterable<CandidateFix>,
  validate: (candidate: CandidateFix) => Promise<Validation>,
  watch: RepairWatch,
): Promise<void> {
  const singles = distinctChanges([...generated].sort((a, b) => a.cost - b.cost));
  const suggestions: Suggestion[] = [];
  const halves: { readonly half: CandidateFix; readonly progress: number }[] = [];
  let candidates = singles.length;
  let tried = 0;
  let last = Number.POSITIVE_INFINITY;

  async function tryEach(list: readonly CandidateFix[]): Promise<void> {
    for (const candidate of list) {
      const [best] = suggestions;
      if (tried >= last || watch.supervisor.poll() || (best && candidate.cost > best.cost)) return;
      const found = await validate(candidate);
      tried += 1;
      if (found && "checked" in found) {
        suggestions.push({ ...candidate, checked: found.checked, cost: candidate.cost + found.penalty });
        suggestions.sort((a, b) => a.cost - b.cost).splice(maxSuggestions);
        last = Math.min(last, tried + maxTriesAfterFirstPass);
      } else if (found) halves.push({ half: candidate, progress: found.progress / candidate.cost ** 2 });
      await watch.report({ suggestions, tried, candidates });
    }
  }

  await watch.report({ suggestions, tried, candidates });
  await tryEach(singles);
  if (suggestions.length > 0 || tried < candidates) return;
  const pairs = halves
    .sort((a, b) => b.progress - a.progress)
    .slice(0, paired.first)
    .flatMap(({ half }) => singles.slice(0, paired.second).flatMap((other) => combine(half, other)));
  candidates += pairs.length;
  await tryEach(pairs.sort((a, b) => a.cost - b.cost));
}

const distinctChanges = (candidates: readonly CandidateFix[]): readonly CandidateFix[] =>
  distinct(
    candidates.filter(({ edits }) => edits.some(({ span, text }) => spanText(span) !== text)),
    ({ edits }) => edits.map(({ span, text }) => [span.source.path, span.start, span.end, text]).join(),
  );

function combine(one: CandidateFix, other: CandidateFix): readonly CandidateFix[] {
  const touch = (a: Span, b: Span) => a.source === b.source && a.start <= b.end && b.start <= a.end;
  if (one.edits.some((a) => other.edits.some((b) => touch(a.span, b.span)))) return [];
  const assumes = [one.assumes, other.assumes].filter(Boolean).join("; ") || undefined;
  const edits = [...one.edits, ...other.edits];
  return [{ title: `${one.title}, and ${other.title}`, edits, cost: one.cost + other.cost, assumes }];
}
