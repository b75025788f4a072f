/**
 * Formats the verdict line: what holds, within which bounds, and how much was explored. The bounds are part of the
 * verdict and are never omitted.
 */

import type { Statistics, Verdict } from "../../../checker/counterexample/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { type Checked, exitCodeOf } from "../checks/checked.ts";
import { conclusionOf, verdictMark } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { factLines } from "../text/lists.ts";
import { count, duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { displayWidth, wrap } from "../text/width.ts";

/** Formats the model's parameters, fault budgets and network capacities. */
export function boundTexts(model: Model): readonly string[] {
  return [
    ...model.parameters.map((parameter) => `${parameter.name}=${parameter.shown}`),
    ...model.faults.map(
      (fault) =>
        `${fault.kind}${fault.total === undefined ? (fault.atOnce === undefined ? "" : ` ≤ ${fault.atOnce} at once`) : ` ≤ ${fault.total}`}${fault.dropsReplies ? " (drops replies)" : ""}`,
    ),
    ...model.networks
      .filter((network) => network.capacity !== undefined && !network.handshake)
      .map(
        (network) =>
          `network${model.networks.length > 1 ? ` ${network.id + 1}` : ""} ≤ ${network.capacity}${network.each ? " each" : ""}`,
      ),
  ];
}

/**
 * Formats the bounds of a verdict: `Servers=3, MaxTerm=2, crash ≤ 1, network ≤ 4 (within bounds: 812 steps cut)`. Empty
 * if the model has none.
 */
export function boundsText(model: Model, statistics: Pick<Statistics, "cut">): string {
  const bounds = boundTexts(model);
  const cut =
    statistics.cut === 0
      ? ""
      : `${bounds.length === 0 ? "" : " "}(within bounds: ${plural(statistics.cut, "step")} cut)`;
  return `${bounds.join(", ")}${cut}`;
}

/**
 * Formats the probability of a fingerprint collision, rounded up: `≤ 2.9e-6`. Undefined if whole states were compared.
 */
export function collisionText({ collision = 0 }: Pick<Statistics, "collision">): string | undefined {
  if (collision === 0) return undefined;
  if (collision < 1e-9) return "< 1e-9";
  const unit = 10 ** Math.floor(Math.log10(collision) - 1);
  return `≤ ${(Math.ceil(collision / unit) * unit).toExponential(1)}`;
}

/** Formats that probability as the last item of the statistics: ` · hash collision risk ≤ 2.9e-6`. */
export function missedText(statistics: Pick<Statistics, "collision">): string {
  const risk = collisionText(statistics);
  return risk === undefined ? "" : ` · hash collision risk ${risk}`;
}

export const partialOrderNote = "(partial-order reduction)";

/**
 * Formats statistics: `288 states · 1,146 transitions · depth 11 · 0.2 s`. With symmetry reduction the count is
 * `80 representative states`, or `≥ 80 states` if the reduction is not exact. `(reduced)` follows if dead data was removed, and
 * `(partial-order reduction)` if that was used.
 */
export function statisticsText(
  statistics: Statistics,
  { symmetry, reduced, partialOrder }: Pick<Verdict, "symmetry" | "reduced" | "partialOrder"> = {},
): string {
  const isReduced = symmetry !== undefined && symmetry.types.length > 0;
  const one = isReduced && symmetry.exact ? "representative state" : "state";
  const note = partialOrder ? ` ${partialOrderNote}` : reduced ? " (reduced)" : "";
  return [
    `${isReduced && !symmetry.exact ? "≥ " : ""}${plural(statistics.states, one)}${note}`,
    plural(statistics.transitions, "transition"),
    `depth ${count(statistics.depth)}`,
    duration(statistics.seconds),
  ].join(" · ");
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

/** Describes what a stopped search had found. */
function foundSoFar({ found = [] }: Verdict): string {
  if (found.length === 0) return "no violation found so far";
  return `a violation was found (${found.join(", ")}), but there was no time left to build its trace`;
}

/**
 * The suffix for a run that fails because of a scenario, a warning or an expectation, although the search found no
 * violation.
 */
export function otherChecksSuffix(checks: readonly Checked[]): string {
  if (conclusionOf(checks).verdict === "holds") return "";
  const rest = checks.filter((check) => exitCodeOf(check) !== exitCodes.warning);
  const warnings = checks.length - rest.length;
  const { verdict } = conclusionOf(rest);
  const others = verdict === "holds" ? 0 : rest.filter((check) => check.verdict === verdict).length;
  const state = verdict === "undecided" ? "undecided" : "violated";
  const parts = [
    ...(warnings > 0 ? [`has ${plural(warnings, "warning")}`] : []),
    ...(others > 0 || warnings === 0
      ? [`${plural(others, "other check")} ${others === 1 ? "is" : "are"} ${state}`]
      : []),
  ];
  return `, but ${parts.join(", and ")}`;
}

/** Returns the verdict sentence and its statistics. `name` is the name of the model and configuration. */
export function verdictParts(
  name: string,
  model: Model,
  verdict: Verdict,
  checks: readonly Checked[],
): { text: string; size: string } {
  const { statistics, findings, limit } = verdict;
  const bounds = boundsText(model, statistics);
  const where = bounds === "" ? "" : bounds.startsWith("(") ? ` ${bounds}` : ` for ${bounds}`;
  if (findings.length > 0) return { text: `${name} fails${where}`, size: statisticsText(statistics, verdict) };
  const size = statisticsText(statistics, verdict) + missedText(statistics);
  if (limit === undefined) return { text: `${name} holds${where}${otherChecksSuffix(checks)}`, size };
  if (limit === "walks") return { text: `${name}: no violation found in random walks${where}`, size };
  return { text: `${name} is inconclusive: ${limitTexts[limit]}; ${foundSoFar(verdict)}${where}`, size };
}

/**
 * Formats the verdict, wrapping it if necessary. The leading symbol reflects all of `checks`, including scenarios and
 * expectations.
 */
export function verdictLine(
  name: string,
  model: Model,
  verdict: Verdict,
  checks: readonly Checked[],
  paint: Paint,
  width: number,
): string {
  const { text, size } = verdictParts(name, model, verdict, checks);
  const mark = verdictMark(checks, paint);
  const line = `${text}  ${size}`;
  if (displayWidth(line) + 2 <= width) return `${mark} ${text}  ${paint.faint(size)}`;
  return [
    ...wrap(text, width - 2).map((part, index) => `${index === 0 ? `${mark} ` : "  "}${part}`),
    ...factLines(size.split(" · "), width - 2).map((part) => `  ${paint.faint(part)}`),
  ].join("\n");
}
