/**
 * Builds the notes printed under a verdict. They state what was not checked or not decided, so that a verdict never
 * appears to prove more than it does.
 */

import { notCheckedText } from "../../base/support/index.ts";
import { countsRepresentatives, type Verdict, verdictKind } from "../../checker/counterexample/index.ts";
import { fairRefinements, fewDuplicates, isResumable, type Job, type JobResult } from "../../checker/driver/index.ts";
import { type Formula, type Model, namedOrders } from "../../language/ir/index.ts";
import { diskText, diskWarnings, type EngineOptions, fallbackNotes, memoryAdvice } from "./disk.ts";
import {
  guidedWalksText,
  simulationTexts,
  smallerViolationOf,
  smallerViolationText,
  undecidedByWalks,
} from "./simulation.ts";
import { firstItems, noteLines } from "./text/lists.ts";
import { plural } from "./text/numbers.ts";
import type { Paint } from "./text/paint.ts";
import { exemptionNotes } from "./verdict/exemptions.ts";
import { quorumNotes } from "./verdict/inferred-quorums.ts";
import { namedBoundTexts } from "./verdict/pass-scope.ts";
import { lineName } from "./verdict/remarks.ts";
import { limitTexts } from "./verdict/verdict-line.ts";

export interface Footnote {
  readonly text: string;
  readonly style: "faint" | "warning" | "bad";
}

/** The options of the run that decide which notes are worth printing. */
export interface NoteOptions extends EngineOptions {
  readonly only?: readonly string[];
  readonly symmetry?: string;
}

const faint = (text: string): Footnote => ({ text, style: "faint" });
const warning = (text: string): Footnote => ({ text, style: "warning" });

export const footnoteLines = (notes: readonly Footnote[], paint: Paint, width: number): readonly string[] =>
  notes.flatMap(({ text, style }) => noteLines(text, paint[style], width));

/** With `isUnderPass`, it omits what `passLines` has already said. */
export function footnotesOf(result: JobResult, options: NoteOptions, isUnderPass = false): readonly Footnote[] {
  const { only = [], symmetry } = options;
  const { job, verdict, simulation, expectation } = result;
  const smaller = smallerViolationOf(result);
  // If the expected violation was found, there is no need to mention that the other properties were skipped.
  const isAskedFor = verdict.findings.length > 0 && only.length === 0 && !job.configuration.checks;
  // Explain why symmetry was not used only if the user asked for it. The JSON output always has the reasons.
  const refused = symmetry === "auto" ? (verdict.symmetry?.refused ?? []) : [];
  return [
    ...(simulation ? simulationTexts(job.model, simulation).map(faint) : []),
    ...(result.guidedWalks ? [faint(guidedWalksText(result.guidedWalks))] : []),
    ...(isAskedFor ? [] : selectedPropertiesNotes(job)),
    ...undecidedNotes(verdict),
    ...(isUnderPass || verdict.findings.length > 0 ? [] : listNote("cut by", namedBoundTexts(verdict.statistics))),
    ...untestedNotes(result.cannotFail),
    ...livelockNotes(job.model, verdict),
    ...(job.duplicates === "bounded" && verdictKind(verdict) === "holds"
      ? [
          warning(
            notCheckedText(
              `runs with more than ${fewDuplicates} duplicates beyond the network's capacity`,
              "the search needs a bound",
            ),
          ),
        ]
      : []),
    ...(simulation ? undecidedByWalks(job.model, verdict).map(warning) : []),
    ...fallbackNotes(result).map(warning),
    ...auditNotes(verdict).map(warning),
    ...partialOrderNotes(verdict).map(faint),
    ...memoryNotes(result, options),
    ...diskNotes(result),
    ...refused.map(({ type, reason }) =>
      faint(`symmetry not used${type === undefined ? "" : ` for ${type}`}: ${reason}`),
    ),
    ...(isUnderPass ? orderNotes(job.model) : modelNotes(job.model)),
    ...quorumNotes(job.model).map(warning),
    ...(expectation || job.wanted ? [] : noPropertiesNotes(job.model, verdict)),
    ...scenarioNotes(result, isUnderPass),
    ...(verdict.findings.length === 0 || expectation?.met === true ? proofNotes(job) : []),
    // Last, because its command follows.
    ...(smaller ? [warning(smallerViolationText(smaller))] : []),
  ];
}

const auditSubject = "the engine's work";
export const auditOffNote = notCheckedText(auditSubject, "with `--audit off`, a bug in it goes unnoticed");

/** Says why a result was not audited, unless it is a violation that the interpreter has replayed. */
export function auditNotes({ audit, findings, properties }: Verdict): readonly string[] {
  if (findings.length > 0 && properties.every(({ verdict }) => verdict !== "holds")) return [];
  if (audit?.off) return [auditOffNote];
  const isEmpty = audit?.states === 0 || audit?.graphStates === 0;
  if (isEmpty) return [notCheckedText(auditSubject, "no state of the audit was within the interpreter's limits")];
  return (audit?.skippedClaims ?? []).map((name) =>
    notCheckedText(`${auditSubject} on ${name}`, "its audit exceeds the interpreter's limits"),
  );
}

/** A note that names the first few items, if there are any. */
export const listNote = (title: string, items: readonly string[] = []): readonly Footnote[] =>
  items.length === 0 ? [] : [faint([title, ...firstItems(items, 5)].join(" "))];

/** Says why a job checks only some properties. */
export function selectionReason({ isNarrowedByUser, configuration }: Job): string {
  if (isNarrowedByUser) return "excluded by `--only`";
  return configuration.checks ? "not in the configuration's `checks`" : "the configuration expects a violation";
}

export function selectedPropertiesNotes(job: Job): readonly Footnote[] {
  if (!job.wanted) return [];
  const names = job.wanted.filter((name) => name !== "deadlock");
  const others = names.length === 0 ? "properties" : `properties other than ${names.join(", ")}`;
  return [
    faint(notCheckedText(job.wanted.includes("deadlock") ? others : `deadlock, and ${others}`, selectionReason(job))),
  ];
}

/** Names the invariants that hold whatever the actions do. */
export function untestedNotes(names: readonly string[] = []): readonly Footnote[] {
  if (names.length === 0) return [];
  // Long names must not bury the verdict. The JSON output has them all.
  const shown = [5, 4, 3, 2].find((count) => names.slice(0, count).join(", ").length <= 100) ?? 1;
  return [warning(`untested: ${firstItems(names, shown).join(" ")} cannot be false with these parameters`)];
}

/** Keeps a search of a model that has a `proof` from being mistaken for that proof. */
export function proofNotes({ proofsNotRun }: Job): readonly Footnote[] {
  if (!proofsNotRun) return [];
  const { length } = proofsNotRun;
  return [
    warning(
      length === 1
        ? notCheckedText("the model's proof", "it needs the command `prove`")
        : notCheckedText(`the model's ${length} proofs`, "they need the command `prove --all`"),
    ),
  ];
}

/**
 * Lists the properties that are undecided although all states were explored: they depend on steps cut by bounds, or
 * their formula or the state graph is too large.
 */
function undecidedNotes({ limit, properties, marks }: Verdict): readonly Footnote[] {
  const open = properties.filter(({ verdict }) => verdict === "unknown");
  const isExplored = limit === "bounds" || limit === "formula" || (limit === "memory" && marks !== undefined);
  if (!isExplored || open.length === 0) return [];
  return [warning(`undecided: ${open.map(({ name }) => name).join(", ")}`)];
}

/**
 * Names the claims of progress that hold in a search with cut steps. A livelock that counts up, as competing proposers do,
 * exceeds every bound, so a larger one does not reveal it. A claim with `heldUp` has a warning instead.
 */
function livelockNotes(model: Model, verdict: Verdict): readonly Footnote[] {
  if (verdict.statistics.cut === 0 || verdictKind(verdict) !== "holds") return [];
  const claims = [
    ...model.behaviours.properties.filter(({ kind, formula }) => kind !== "possible" && hasEventuality(formula, true)),
    ...fairRefinements(model),
  ];
  const names = verdict.properties
    .filter((one) => one.verdict === "holds" && !one.heldUp && claims.some(({ name }) => name === one.name))
    .map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    warning(notCheckedText(`${firstItems(names, 5).join(" ")} beyond the bounds`, "a livelock may exceed any bound")),
  ];
}

/** Whether the formula, or else its negation, requires something to happen eventually. */
function hasEventuality(formula: Formula, isPositive: boolean): boolean {
  if (formula.kind === "not") return hasEventuality(formula.operand, !isPositive);
  if ("operands" in formula) return formula.operands.some((operand) => hasEventuality(operand, isPositive));
  if (formula.kind === "until")
    return isPositive || hasEventuality(formula.left, false) || hasEventuality(formula.right, false);
  if (!("operand" in formula)) return false;
  return (formula.kind === "eventually") === isPositive || hasEventuality(formula.operand, isPositive);
}

export function partialOrderNotes({ partialOrderUnused, findings }: Verdict): readonly string[] {
  if (!partialOrderUnused || findings.length > 0) return [];
  const { tried, reason, nextAttemptAt } = partialOrderUnused;
  const next = nextAttemptAt
    ? `; ${tried ? "a longer attempt" : "it"} needs limits that allow more than ${plural(nextAttemptAt, "state")}`
    : "";
  return [`partial-order reduction ${tried ? "gave up" : "not tried"}: ${reason}${next}`];
}

function diskNotes({ disk, verdict }: JobResult): readonly Footnote[] {
  if (!disk) return [];
  const use = diskText(disk, isResumable(verdict.limit), countsRepresentatives(verdict));
  return [...diskWarnings(disk).map(warning), faint(use)];
}

function memoryNotes(result: JobResult, options: EngineOptions): readonly Footnote[] {
  const { limit, outOfMemoryAt } = result.verdict;
  const advice = memoryAdvice(result, options);
  if (outOfMemoryAt === undefined) return limit === "memory" ? [warning(advice)] : [];
  const restart = `${limitTexts.memory} after ${plural(outOfMemoryAt, "state")}, and the search restarted without recording the graph for liveness`;
  return [(limit === undefined ? faint : warning)(`${restart}; ${advice}`)];
}

/**
 * Notes about the model itself: unordered loops and rounds that run in name order, axioms that the model exempts itself
 * from, and parts that a variant removes.
 */
export const modelNotes = (model: Model): readonly Footnote[] => [
  ...orderNotes(model),
  ...exemptionNotes(model).map(warning),
];

function orderNotes(model: Model): readonly Footnote[] {
  const loops = namedOrders(model).map(({ what, span }) => `${what} (${lineName(span, model.path)})`);
  return loops.length === 0
    ? []
    : [
        warning(`run in name order only (too many orders to compare): ${loops.join(", ")}`),
        faint("for loops that need no comparison, see the table of updates in `lockstep explain statements`"),
      ];
}

/** Explains what "holds" means for a model that declares no properties. */
function noPropertiesNotes(model: Model, verdict: Verdict): readonly Footnote[] {
  const stated = [model.properties, model.behaviours.properties, model.runs, model.exceptions];
  if (verdictKind(verdict) !== "holds" || stated.some((items) => items.length > 0)) return [];
  return [faint("the model declares no properties: only deadlocks, model errors and assertions were checked")];
}

function scenarioNotes({ job, runs }: JobResult, isUnderPass: boolean): readonly Footnote[] {
  const failed = runs.filter(({ failure }) => failure).length;
  if (failed > 0) return [{ text: `${failed} of ${plural(runs.length, "scenario")} failed`, style: "bad" }];
  if (runs.length > 0) return isUnderPass ? [] : [faint(`${plural(runs.length, "scenario")} passed`)];
  if (job.skippedRuns === 0) return [];
  return [
    faint(notCheckedText(plural(job.skippedRuns, "scenario"), "scenarios run only with the file's default settings")),
  ];
}
