/** What came of simulated runs of code: how many there were; or what led to a broken rule, and the command that repeats it. */

import type { Model } from "../../ir/index.ts";
import type { CampaignResult, RunAccount, SimulatedFailure } from "../../simulation/index.ts";
import type { Diagnostic } from "../../source/index.ts";
import type { Conclusion } from "../checks/conclusion.ts";
import { count, duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { type Line, labelled, table } from "../text/table.ts";
import { wrap } from "../text/width.ts";
import { jsonDocument } from "../verdict/json.ts";
import { partingCard } from "./parting.ts";

export interface SimulatedRuns {
  /** `my-lock`. */
  readonly code: string;
  readonly file: string;
  readonly model: Model;
  readonly from: number;
  readonly result: CampaignResult;
  /** Faults that the model has, and the runs have not. */
  readonly missing: readonly string[];
  /** Whether the model played some of the processes. */
  readonly isPlayed: boolean;
  readonly seconds: number;
  /** The command that repeats the failing run. */
  readonly again: string;
}

/** What it says, before that is laid out. The first note has the figures. */
export function simulatedRunsWords(runs: SimulatedRuns) {
  const { code, result, missing, isPlayed, model, from, seconds } = runs;
  const { failure, stopped } = result;
  const many = plural(result.runs, "simulated run");
  const verdict = failure
    ? `${code} breaks a rule in seed ${failure.seed}${result.runs > 1 ? `, after ${plural(result.runs - 1, "run")} without one` : ""}`
    : stopped !== undefined
      ? `${code} is inconclusive: ${stopped} after ${many}; nothing bad found so far`
      : `${code} keeps its rules in ${many}`;
  const figures = [
    ...(failure ? [] : [`seeds ${from} to ${from + result.runs - 1}`]),
    `${plural(result.steps, "step")} of the code`,
    ...(result.operations > 0 ? [`${plural(result.operations, "operation")} of clients`] : []),
    ...(result.undecided ? [`linearizability not decided in ${plural(result.undecided, "run")}: too many orders`] : []),
    duration(seconds),
  ].join(" · ");
  const notes = [
    figures,
    ...(isPlayed && !failure ? [`${model.name} could follow every step of the code, and played whoever has none`] : []),
    ...(missing.length > 0 ? [`not simulated: ${missing.map((part) => `\`${part}\``).join(", ")}`] : []),
  ];
  return { verdict, notes };
}

export function simulatedRunsText(runs: SimulatedRuns, paint: Paint, width: number): string {
  const { failure, stopped } = runs.result;
  const { verdict, notes } = simulatedRunsWords(runs);
  const mark = failure ? paint.bad("✗") : stopped === undefined ? paint.good("✓") : paint.warning("?");
  return [
    ...(failure ? [...failureLines(failure, runs, paint, width), ""] : []),
    ...wrap(verdict, width - 2).map((line, at) => `${at === 0 ? mark : " "} ${line}`),
    ...notes.flatMap((note) => wrap(note, width - 2).map((line) => `  ${paint.faint(line)}`)),
  ].join("\n");
}

function failureLines(
  { seed, account }: SimulatedFailure,
  { again }: SimulatedRuns,
  paint: Paint,
  width: number,
): readonly string[] {
  if (account.kind === "walk") return partingCard(account.walk, { again, way: `seed ${seed}` }, paint, width);
  const { run } = account;
  const { rows, earlier } = run;
  const { title, extent, remarks } = failedRunWords(run, seed);
  const faint = (text: string) => ({ pieces: [text], paint: paint.faint });
  const header: Line = [faint("ms"), faint("who"), faint("what happens"), faint("what changed, messages")];
  const lines = rows.map(
    ({ at, who, what, changes, sent }): Line => [
      faint(count(Math.round(at))),
      { pieces: [who] },
      { pieces: [what], paint: paint.strong, most: width < 110 ? 30 : 60 },
      { pieces: [...changes, ...sent], stacked: true },
    ],
  );
  return [
    ...wrap(`✗ ${title}    ${extent}`, width, "  ").map((line) => paint.bad(line)),
    ...(earlier > 0 ? [`  ${paint.faint(`the last ${rows.length} events that led there`)}`] : []),
    ...table([header, ...lines], width, "  "),
    ...Object.entries(remarks).flatMap(([label, text]) => (text ? labelled(label, text, width, paint.strong) : [])),
    ...labelled("again", again, width, paint.faint),
  ];
}

export function failedRunWords(run: RunAccount, seed: number) {
  const { title, owed } = titleOf(run);
  const remarks = { owed, why: run.reasons.join("; ") || undefined, needs: run.needed.join(", ") || undefined };
  return { title, extent: `seed ${seed}, after ${count(Math.round(run.violation.at))} ms`, remarks };
}

/** What is wrong, in one sentence, and the rule that says so. */
function titleOf({ violation: { kind, rule, why } }: RunAccount): { readonly title: string; readonly owed?: string } {
  switch (kind) {
    case "contract":
      return { title: `the code does not keep its contract: ${why}`, owed: rule };
    case "timing":
      return { title: `the code does not keep its times: ${why}`, owed: rule };
    case "property":
      return { title: `${rule} does not hold: ${why}` };
    case "goal":
      return { title: `the code does not get done when nothing fails any more: ${why}` };
    case "history":
      return { title: `clients do not see one ${rule === "kv" ? "key–value store" : rule}: ${why}` };
    default:
      return { title: why === "" ? rule : `${rule}: ${why}` };
  }
}

/** One sentence, for reports of CI. */
export const failureTitle = ({ account }: SimulatedFailure): string =>
  account.kind === "walk" ? account.walk.title : titleOf(account.run).title;

export function simulatedRunsJson(
  runs: SimulatedRuns | undefined,
  diagnostics: readonly Diagnostic[],
  conclusion: Conclusion,
): string {
  if (!runs) return jsonDocument([], diagnostics, conclusion, {});
  const { code, file, model, from, result, missing, seconds } = runs;
  const { failure, ...figures } = result;
  const verdict = failure ? "violated" : result.stopped === undefined ? "kept" : "inconclusive";
  return jsonDocument([], diagnostics, conclusion, {
    simulated: {
      ...{
        code,
        file,
        model: model.name,
        verdict,
        from,
        ...figures,
        seconds: Math.round(seconds * 1000) / 1000,
        missing,
      },
      ...(failure
        ? {
            violation: {
              seed: failure.seed,
              kind: failure.violation.kind,
              rule: failure.violation.rule,
              title: failureTitle(failure),
              ...(failure.account.kind === "run"
                ? {
                    at: failure.violation.at,
                    events: failure.account.run.rows,
                    earlier: failure.account.run.earlier,
                    needs: failure.account.run.needed,
                    reasons: failure.account.run.reasons,
                  }
                : { steps: failure.account.walk.rows, differences: failure.account.walk.differences }),
            },
          }
        : {}),
    },
  });
}
