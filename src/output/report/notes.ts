/**
 * Builds the notes printed under a verdict. They state what was not checked or not decided, so that a verdict never
 * appears to prove more than it does.
 */

import {
  countsRepresentatives,
  type RunResult,
  type Verdict,
  verdictKind,
} from "../../checker/counterexample/index.ts";
import {
  isResumable,
  type JobResult,
  linksProcesses,
  namedClaims,
  overriddenValues,
} from "../../checker/driver/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { type NoteDetail, omissionNotes } from "./checks/conclusion.ts";
import { diskText, diskWarnings, type EngineOptions, fallbackNotes, memoryAdvice } from "./disk.ts";
import {
  guidedWalksText,
  simulationTexts,
  smallerViolationOf,
  smallerViolationText,
  unreachedByWalks,
} from "./simulation.ts";
import { firstItems, noteLines } from "./text/lists.ts";
import { plural } from "./text/numbers.ts";
import type { Paint } from "./text/paint.ts";
import { exceptTexts, walksTakenText } from "./verdict/growth-checks.ts";
import { namedBoundTexts } from "./verdict/pass-scope.ts";
import { violationsText } from "./verdict/scenarios.ts";
import { omissionsOfResult } from "./verdict/search-omissions.ts";
import { limitTexts } from "./verdict/verdict-line.ts";

export interface Footnote {
  readonly text: string;
  readonly style: "faint" | "warning" | "bad";
}

/** The options of the run that decide which notes are worth printing. */
export interface NoteOptions extends EngineOptions {
  readonly symmetry?: string;
}

const faint = (text: string): Footnote => ({ text, style: "faint" });
const warning = (text: string): Footnote => ({ text, style: "warning" });

export const footnoteLines = (notes: readonly Footnote[], paint: Paint, width: number): readonly string[] =>
  notes.flatMap(({ text, style }) => noteLines(text, paint[style], width));

/** `isUnderPass` omits what `passLines` has already said. */
export function footnotesOf(
  result: JobResult,
  options: NoteOptions,
  detail: NoteDetail,
  isUnderPass = false,
): readonly Footnote[] {
  const { job, verdict, simulation, expectation } = result;
  const smaller = smallerViolationOf(result);
  // Explain why symmetry was not used only if the user asked for it. The JSON output always has the reasons.
  const refused = options.symmetry === "auto" ? (verdict.symmetry?.refused ?? []) : [];
  return [
    ...(simulation ? simulationTexts(job.model, simulation).map(faint) : []),
    ...(result.guidedWalks ? [faint(guidedWalksText(result.guidedWalks))] : []),
    ...(verdict.fromScenario
      ? [faint(`${limitTexts[verdict.limit!]}; the counterexample is from run ${verdict.fromScenario}`)]
      : []),
    ...undecidedNotes(verdict),
    ...claimNotes(result),
    ...(isUnderPass || verdict.findings.length > 0 ? [] : listNote("cut by", namedBoundTexts(verdict.statistics))),
    ...(isUnderPass || !result.beyondBounds
      ? []
      : [faint([walksTakenText(result.beyondBounds), ...exceptTexts(result)].join(" "))]),
    ...untestedNotes(result.cannotFail),
    ...(simulation ? unreachedByWalks(job.model, verdict).map(warning) : []),
    ...fallbackNotes(result).map(warning),
    ...(verdict.partialGraph ? [faint(partialGraphText(verdict.partialGraph))] : []),
    ...partialOrderNotes(result).map(faint),
    ...ownConfigurationNotes(result).map(faint),
    ...memoryNotes(result, options),
    ...diskNotes(result),
    ...refused.map(({ type, reason }) =>
      faint(`symmetry not used${type === undefined ? "" : ` for ${type}`}: ${reason}`),
    ),
    ...(expectation || job.wanted ? [] : noPropertiesNotes(job.model, verdict)),
    ...scenarioNotes(result, isUnderPass),
    ...result.runs.flatMap(violationNotes),
    ...omissionNotes(omissionsOfResult(result), detail).map(warning),
    // Last, because its command follows.
    ...(smaller ? [warning(smallerViolationText(smaller))] : []),
  ];
}

/** A note that names the first few items, if there are any. */
export const listNote = (title: string, items: readonly string[] = []): readonly Footnote[] =>
  items.length === 0 ? [] : [faint([title, ...firstItems(items, 5)].join(" "))];

/** Names the invariants that hold whatever the actions do. */
export function untestedNotes(names: readonly string[] = []): readonly Footnote[] {
  if (names.length === 0) return [];
  // Long names must not bury the verdict. The JSON output has them all.
  const shown = [5, 4, 3, 2].find((count) => names.slice(0, count).join(", ").length <= 100) ?? 1;
  return [warning(`untested: ${firstItems(names, shown).join(" ")} cannot be false with these parameters`)];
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

/** Says which `reachable` claims an inconclusive search has met. Walks have their own note about the others. */
function claimNotes({ job, verdict, simulation }: JobResult): readonly Footnote[] {
  const results = new Map(verdict.properties.map((one) => [one.name, one]));
  const isMet = (name: string): boolean => results.get(name)?.verdict === "holds";
  const lost = namedClaims(job).flatMap(({ name }) => (isMet(name) && !results.get(name)!.witness ? name : []));
  const withoutWitness = listNote("a limit stopped the search for a witness of", lost);
  if (verdictKind(verdict) !== "inconclusive") return withoutWitness;
  const claims = job.model.properties.flatMap(({ kind, name }) => (kind === "reachable" ? name : []));
  return [
    ...listNote("reached:", claims.filter(isMet)),
    ...listNote("not reached so far:", simulation ? [] : claims.filter((name) => !isMet(name))),
    ...withoutWitness,
  ];
}

/** If a search was too large for a limit, names the file's configuration that the user's settings have enlarged. */
export function ownConfigurationNotes({ job, verdict, simulation }: JobResult): readonly string[] {
  const { findings, limit } = verdict;
  const isTooLarge = findings.length === 0 && !simulation && isResumable(limit) && limit !== "interrupted";
  const values = isTooLarge ? overriddenValues(job) : [];
  if (values.length === 0) return [];
  return [`the file's own configuration (${job.configuration.name}) has ${values.join(", ")}`];
}

/** Says why partial-order reduction did not decide a large model, unless it is unlikely to help with that model. */
export function partialOrderNotes({ job, verdict: { partialOrderUnused, findings } }: JobResult): readonly string[] {
  if (!partialOrderUnused || findings.length > 0 || linksProcesses(job.model)) return [];
  const { tried, reason, nextAttemptAt } = partialOrderUnused;
  const next = nextAttemptAt
    ? `; ${tried ? "a longer attempt" : "it"} needs limits that allow more than ${plural(nextAttemptAt, "state")}`
    : "";
  return [`partial-order reduction ${tried ? "gave up" : "not tried"}: ${reason}${next}`];
}

const partialGraphText = ({ states, again }: NonNullable<Verdict["partialGraph"]>): string =>
  `${again ? "found the violation" : "also looked for liveness violations"} in a part of the graph: ${plural(states, "state")}`;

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

/** Explains what "holds" means for a model that declares no properties. */
function noPropertiesNotes(model: Model, verdict: Verdict): readonly Footnote[] {
  const stated = [model.properties, model.behaviours.properties, model.runs, model.exceptions];
  if (verdictKind(verdict) !== "holds" || stated.some((items) => items.length > 0)) return [];
  return [faint("the model declares no properties: only deadlocks, model errors and assertions were checked")];
}

function scenarioNotes({ runs }: JobResult, isUnderPass: boolean): readonly Footnote[] {
  const cut = runs.filter(({ isCut }) => isCut).length;
  const failed = runs.filter(({ failure }) => failure).length - cut;
  const share = (part: number): string => `${part} of ${plural(runs.length, "scenario")}`;
  if (failed + cut > 0)
    return [
      ...(failed > 0 ? [{ text: `${share(failed)} failed`, style: "bad" as const }] : []),
      ...(cut > 0 ? [warning(`${share(cut)} ${cut === 1 ? "is" : "are"} inconclusive`)] : []),
    ];
  return runs.length === 0 || isUnderPass ? [] : [faint(`${plural(runs.length, "scenario")} passed`)];
}

/** Says what a scenario violates, unless its failure has said all of that. */
export function violationNotes(result: RunResult): readonly Footnote[] {
  const text = violationsText(result);
  return text && !(result.unexpected && result.violations!.every((one, at) => at === 0 && one.isWithinConstraints))
    ? [warning(`run ${result.heading ?? result.run.name} ${text}`)]
    : [];
}
