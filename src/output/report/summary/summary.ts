/**
 * The verdict of any command in words, as plain data. Each command fills it from its result, and `text.ts` lays it out.
 *
 *     ✓ Lock holds in every state within these limits  20 states · 0.1 s      headline, figures
 *       checked   1 property: OneHolder · no deadlock
 *       within    Clients=2 · at most 1 crash
 *       sampled   500 random walks with Clients=3: no violation
 *       left out  configuration large: not selected
 *       next      check it: npx lockstep lock.spec --all
 */
import { truncate } from "../../../base/support/index.ts";
import { type Checked, exitCodeOf } from "../checks/checked.ts";
import { conclusionOf, failureCauses, isProblem, type Tone, verdictTone } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { acceptedText, checkOfWarning, type Warning } from "../checks/warnings.ts";

/** A verdict in the words of the text output. Those may change in any release, so a program should read other fields. */
export interface VerdictSummary {
  /** `good` is a pass (✓), `bad` a failure (✗), and `open` anything else (?). */
  readonly tone: Tone;
  /** The result, the subject and the strength. */
  readonly headline: string;
  /** How much the absence of a violation says. Absent if the check has failed or is unfinished. */
  readonly strength?: "every state" | "sample" | "proof";
  /** The amount of work, and its time. */
  readonly figures: readonly string[];
  /** What was found to be true. */
  readonly checked: readonly string[];
  /** The sizes, faults and assumptions to which that is limited. */
  readonly within: readonly string[];
  /** What was only tried at random. */
  readonly sampled: readonly string[];
  /** What the verdict says nothing about, and why. */
  readonly leftOut: readonly string[];
  /** What has failed. */
  readonly cause?: string;
  /** What to do now. After a failure of a command, the last item repeats it. */
  readonly next: readonly NextStep[];
}

/** Something to do after a verdict. */
export interface NextStep {
  readonly text: string;
  /** A command, or lines to add to a file. */
  readonly paste?: string;
}

/** The `summary` property of a result. */
export interface WithSummary {
  /** The verdict in words. */
  readonly summary: VerdictSummary;
}

/** `false`, `undefined` and `""` stand for an item that does not apply. */
type Optional<Item> = readonly (Item | false | undefined | "")[];

export interface SummaryParts
  extends Pick<VerdictSummary, "headline" | "strength">,
    Partial<Record<"figures" | "checked" | "within" | "sampled" | "leftOut", Optional<string>>> {
  /** The default for a failure is the reason of the first violated check. */
  readonly cause?: string | undefined;
  readonly next?: Optional<string | NextStep>;
  /** The command or the call that repeats a failure. */
  readonly again?: string | undefined;
}

const present = <Item>(items: Optional<Item> = []): readonly Item[] => [...new Set(items.flatMap((one) => one || []))];

const maxCauseLength = 300;

/** `checks` decide the tone. They must include the warnings that fail the run. */
export function verdictSummary(checks: readonly Checked[], parts: SummaryParts): VerdictSummary {
  const tone = verdictTone(checks);
  const problems = checks.filter(isProblem).filter((one) => exitCodeOf(one) !== exitCodes.warning);
  const cause = tone === "bad" && (parts.cause ?? problems.find(({ verdict }) => verdict === "violated")!.reason);
  const again = parts.again && tone !== "good" && { text: "repeat it", paste: parts.again };
  return {
    tone,
    headline: parts.headline,
    ...(parts.strength && problems.length === 0 && { strength: parts.strength }),
    figures: present(parts.figures),
    checked: present(parts.checked),
    within: present(parts.within),
    sampled: present(parts.sampled),
    leftOut: present(parts.leftOut),
    ...(cause && { cause: truncate(cause.split("\n")[0]!, maxCauseLength) }),
    next: present([...(parts.next ?? []), again]).map((one) => (typeof one === "string" ? { text: one } : one)),
  };
}

/** The last line of a run that fails only because of its warnings, or of advice in a strict check. */
export const warningFailureSummary = (failing: readonly Warning[]): VerdictSummary =>
  verdictSummary(failing.map(checkOfWarning), { headline: `not passed: ${failureCauses(failing)}` });

/** Lists the accepted ones among `warnings` as left out. */
export const withAcceptedWarnings = (summary: VerdictSummary, warnings: readonly Warning[]): VerdictSummary => ({
  ...summary,
  leftOut: present([...summary.leftOut, acceptedText(warnings)]),
});

export interface ResultRecord extends WithSummary {
  readonly verdict: string;
}

/**
 * Makes the results of a run agree with its exit code. A run can fail although each of its results has passed, for
 * example because of a warning about its options, or a report that cannot be written. They then get the verdict `word`.
 */
export function agreeingWith<Result extends ResultRecord>(
  checks: readonly Checked[],
  results: readonly Result[],
  word: Result["verdict"],
): readonly Result[] {
  const problem = conclusionOf(checks).checks.find(isProblem);
  if (!problem || results.some(({ summary }) => summary.tone !== "good")) return results;
  return results.map((result) => {
    const headline = `${result.summary.headline}, but the run has not passed: ${problem.reason}`;
    const { strength: _strength, ...summary } = result.summary;
    return { ...result, verdict: word, summary: { ...summary, tone: "open", headline } };
  });
}
