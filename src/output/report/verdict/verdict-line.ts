/** Words the headline of a search of a model, and its bounds and statistics. */

import { countsRepresentatives, type Statistics, type Verdict } from "../../../checker/counterexample/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { type Checked, type CheckOutcome, exitCodeOf } from "../checks/checked.ts";
import { conclusionOf } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { untestedText } from "../checks/warnings.ts";
import { count, duration, plural } from "../text/numbers.ts";
import { cutText, statesText } from "../text/statistics.ts";
import { networkName } from "./network-name.ts";
import { environmentTexts, usedParameters } from "./pass-scope.ts";

const parameterTexts = (model: Model): readonly string[] =>
  usedParameters(model).map(({ name, shown }) => `${name}=${shown}`);

function withCutSteps(bounds: readonly string[], { cut }: Pick<Statistics, "cut">): string {
  return [bounds.join(", "), cut === 0 ? "" : `(within bounds: ${cutText(cut)})`].filter(Boolean).join(" ");
}

/** Formats the model's parameters, fault budgets and network capacities, in the words of a pass. */
export const boundTexts = (model: Model): readonly string[] => [...parameterTexts(model), ...environmentTexts(model)];

/**
 * Formats the bounds of a verdict: `Servers=3, at most 1 crash (within bounds: 812 steps cut)`. Empty if the model has
 * none.
 */
export const boundsText = (model: Model, statistics: Pick<Statistics, "cut">): string =>
  withCutSteps(boundTexts(model), statistics);

/** Formats the bounds as the end of a sentence: ` for Servers=3 with at most 1 crash`. */
export function boundsPhrase(model: Model, statistics: Pick<Statistics, "cut">): string {
  const part = (word: string, texts: readonly string[]) => (texts.length > 0 ? ` ${word} ${texts.join(", ")}` : "");
  const cut = withCutSteps([], statistics);
  return part("for", parameterTexts(model)) + part("with", environmentTexts(model)) + (cut && ` ${cut}`);
}

/**
 * Formats the bounds with the names of their settings: `Servers=3, crash ≤ 1, network ≤ 4`. The field `within` of a
 * result has this form.
 */
export function compactBoundsText(model: Model, statistics: Pick<Statistics, "cut">): string {
  const faults = model.faults.map(({ kind, total, atOnce, dropsReplies }) => {
    const limit = total !== undefined ? ` ≤ ${total}` : atOnce !== undefined ? ` ≤ ${atOnce} at once` : "";
    return `${kind}${limit}${dropsReplies ? " (drops replies)" : ""}`;
  });
  const networks = model.networks
    .filter(({ capacity, handshake }) => capacity !== undefined && !handshake)
    .map((network) => `${networkName(network, model)} ≤ ${network.capacity}${network.each ? " each" : ""}`);
  return withCutSteps([...parameterTexts(model), ...faults, ...networks], statistics);
}

/** Formats the number of states that a search visited, with the note `(partial-order reduction)` if it used that. */
export function visitedText(verdict: Verdict): string {
  const states = statesText(verdict.statistics.states, countsRepresentatives(verdict));
  return verdict.partialOrder ? `${states} (partial-order reduction)` : states;
}

/** `288 states`, `1,146 transitions`, `depth 11`, `0.2 s`. */
export function statisticsTexts(verdict: Verdict): readonly string[] {
  const { queue, transitions, depth, seconds } = verdict.statistics;
  return [
    verdict.isBeyondBounds ? `at its own sizes: ${visitedText(verdict)}` : visitedText(verdict),
    ...(queue && verdict.findings.length === 0 ? [`${count(queue)} in the queue`] : []),
    plural(transitions, "transition"),
    `depth ${count(depth)}`,
    duration(seconds),
  ];
}

export const limitTexts = {
  states: "the state limit was reached",
  depth: "the depth limit was reached",
  time: "the time limit was reached",
  memory: "the memory limit was reached",
  disk: "the disk is full or has failed",
  walks: "only random walks were explored",
  bounds: "all states within the bounds were explored, but the result depends on steps that the bounds cut",
  formula: "a temporal formula is too large to decide",
  constraints: "no initial state satisfies the constraints, so no state was explored",
  interrupted: "interrupted",
} as const;

/** The outcome of a check that was stopped. `when` names the phase, such as `during the goal check`. */
export const undecidedByStop = (
  { limit }: { readonly limit: keyof typeof limitTexts },
  when = "",
): CheckOutcome & { readonly reason: string } => ({
  verdict: "undecided",
  reason: `${limitTexts[limit]} ${when}`.trimEnd(),
  ...(limit === "interrupted" ? { cause: "interrupt" } : {}),
});

/** Describes what a stopped search had found. */
function foundSoFar({ found = [] }: Verdict): string {
  if (found.length === 0) return "no violation found so far";
  return `a violation was found (${found.join(", ")}), but there was no time left to build its trace`;
}

/**
 * The words before and after the bounds in the headline of a search that found no violation. The run can still fail,
 * because of a warning, a scenario, an expectation, or advice in a strict check.
 */
function passWording(name: string, checks: readonly Checked[]): { start: string; end: string } {
  const untested = untestedText(checks);
  const rest = checks.filter((check) => exitCodeOf(check) !== exitCodes.warning);
  const { verdict } = conclusionOf(rest);
  const others = rest.filter((check) => check.verdict === verdict).length;
  const state = verdict === "undecided" ? "undecided" : "violated";
  const failure =
    verdict === "holds" ? undefined : `${plural(others, "other check")} ${others === 1 ? "is" : "are"} ${state}`;
  if (untested) return { start: `${name} is not fully tested`, end: `: ${untested}${failure ? `; ${failure}` : ""}` };
  const objection = failure ?? (rest.length < checks.length && "has advice, which fails a strict check");
  return { start: `${name} holds`, end: objection ? `, but ${objection}` : "" };
}

/** `name` is that of the model and the configuration. `scope` follows the result, as in ` for Servers=3`. */
export function resultHeadline(name: string, verdict: Verdict, checks: readonly Checked[], scope: string): string {
  const { findings, limit } = verdict;
  if (findings.length > 0) return `${name} fails${scope}`;
  if (limit === "walks") return `${name}: no violation found in random walks${scope}`;
  if (limit) return `${name} is inconclusive: ${limitTexts[limit]}; ${foundSoFar(verdict)}${scope}`;
  const { start, end } = passWording(name, checks);
  return start + scope + end;
}
