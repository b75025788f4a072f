/**
 * The verdict in one line: what holds, within which bounds, and how much was explored. The bounds are part of the verdict,
 * never left out.
 */

import type { Statistics, SymmetryUse, Verdict } from "../../../checker/counterexample/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { Checked } from "../checks/checked.ts";
import { conclusionOf, verdictMark } from "../checks/conclusion.ts";
import { count, duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { displayWidth, wrap } from "../text/width.ts";

/** Parameters, budgets and capacities. */
export function boundTexts(model: Model): readonly string[] {
  return [
    ...model.parameters.map((parameter) => `${parameter.name}=${parameter.shown}`),
    ...model.faults.map(
      (fault) =>
        `${fault.kind}${fault.total === undefined ? (fault.atOnce === undefined ? "" : ` ≤ ${fault.atOnce} at once`) : ` ≤ ${fault.total}`}`,
    ),
    ...model.networks
      .filter((network) => network.capacity !== undefined && !network.handshake)
      .map(
        (network) =>
          `network${model.networks.length > 1 ? ` ${network.id + 1}` : ""} ≤ ${network.capacity}${network.each ? " each" : ""}`,
      ),
  ];
}

/** `Servers=3, MaxTerm=2, crash ≤ 1, network ≤ 4 (within bounds: 812 steps cut)`; empty when nothing bounds the model. */
export function within(model: Model, statistics: Pick<Statistics, "cut">): string {
  const bounds = boundTexts(model);
  const cut =
    statistics.cut === 0
      ? ""
      : `${bounds.length === 0 ? "" : " "}(within bounds: ${plural(statistics.cut, "step")} cut)`;
  return `${bounds.join(", ")}${cut}`;
}

/** ` · P(missed) ≤ 2.9e-6`, rounded up; empty when states were compared. */
export function missedText({ collision = 0 }: Pick<Statistics, "collision">): string {
  if (collision === 0) return "";
  if (collision < 1e-9) return " · P(missed) < 1e-9";
  const unit = 10 ** Math.floor(Math.log10(collision) - 1);
  return ` · P(missed) ≤ ${(Math.ceil(collision / unit) * unit).toExponential(1)}`;
}

/** `288 states · 1,146 transitions · depth 11 · 0.2 s`; with symmetry `80 orbits · …`, or `≥ 80 states` if not all are orbits. */
export function figures(statistics: Statistics, symmetry?: SymmetryUse): string {
  const isReduced = symmetry !== undefined && symmetry.types.length > 0;
  const one = isReduced && symmetry.exact ? "orbit" : "state";
  return [
    `${isReduced && !symmetry.exact ? "≥ " : ""}${plural(statistics.states, one)}`,
    plural(statistics.transitions, "transition"),
    `depth ${count(statistics.depth)}`,
    duration(statistics.seconds),
  ].join(" · ");
}

export const limitTexts = {
  states: "the limit on states was reached",
  depth: "the limit on depth was reached",
  time: "the limit on time was reached",
  memory: "the memory that it may use was used up",
  walks: "it saw random walks only",
  bounds: "everything within the bounds was explored, and what they cut could decide it",
  formula: "a formula about behaviours is too large to be decided here",
  interrupted: "interrupted",
} as const;

/** What is known of a search that was ended. */
function foundSoFar({ found = [] }: Verdict): string {
  if (found.length === 0) return "nothing bad found so far";
  return `something bad was found (${found.join(", ")}), but there was no time left for the way to it`;
}

/** Says that a run does not pass although the search found nothing: a scenario, a warning or an expectation fails it. */
function reservation(checks: readonly Checked[]): string {
  const { verdict } = conclusionOf(checks);
  const others = checks.filter((check) => check.verdict === verdict).length;
  if (verdict === "holds") return "";
  const state = verdict === "undecided" ? "undecided" : "violated";
  return `, but ${plural(others, "other check")} ${others === 1 ? "is" : "are"} ${state}`;
}

/** The sentence and its figures; `name` is the model with its configuration. */
export function verdictParts(
  name: string,
  model: Model,
  verdict: Verdict,
  checks: readonly Checked[],
): { text: string; size: string } {
  const { statistics, symmetry, findings, limit } = verdict;
  const bounds = within(model, statistics);
  const where = bounds === "" ? "" : bounds.startsWith("(") ? ` ${bounds}` : ` for ${bounds}`;
  if (findings.length > 0) return { text: `${name} fails${where}`, size: figures(statistics, symmetry) };
  const size = figures(statistics, symmetry) + missedText(statistics);
  if (limit === undefined) return { text: `${name} holds${where}${reservation(checks)}`, size };
  if (limit === "walks") return { text: `${name}: nothing bad found on random walks${where}`, size };
  return { text: `${name} is inconclusive: ${limitTexts[limit]}; ${foundSoFar(verdict)}${where}`, size };
}

/** One line or a few. The symbol in front is that of `checks`, which also has scenarios and expectations. */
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
    `  ${paint.faint(size)}`,
  ].join("\n");
}
