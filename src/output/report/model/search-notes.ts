/** Words how a search of a model has worked, and what to do about one that has stopped at a limit. */
import { type OptionSyntax, optionNamer } from "../../../base/options/index.ts";
import { countsRepresentatives } from "../../../checker/counterexample/index.ts";
import { isResumable, type JobResult, linksProcesses, overriddenValues } from "../../../checker/driver/index.ts";
import type { Verbosity } from "../summary/facts.ts";
import { duration, plural } from "../text/numbers.ts";
import { collisionRiskText, cutTexts } from "../text/statistics.ts";
import { limitTexts, statisticsTexts } from "../verdict/verdict-line.ts";
import { diskText, type EngineOptions, memoryAdvice } from "./disk.ts";
import { guidedWalksText, walkStatistics } from "./simulation.ts";

/** The options of the run that decide which notes are worth printing. */
export interface NoteOptions extends EngineOptions, Verbosity {
  readonly symmetry?: string;
  readonly syntax?: OptionSyntax;
}

export function searchFigures(result: JobResult, { verbose, symmetry }: NoteOptions): readonly (string | undefined)[] {
  const { job, verdict, disk, simulation, guidedWalks } = result;
  const { statistics, audit, partialGraph } = verdict;
  // The text explains unused symmetry only if it was requested. JSON always has the reasons.
  const refused = symmetry === "auto" ? (verdict.symmetry?.refused ?? []) : [];
  const requested = [
    disk && diskText(disk, isResumable(verdict.limit), Boolean(verbose) && countsRepresentatives(verdict)),
    ...refused.map(({ type, reason }) => `symmetry not used${type === undefined ? "" : ` for ${type}`}: ${reason}`),
  ];
  if (!verbose) return [plural(statistics.states, "state"), duration(statistics.seconds), ...requested];
  return [
    ...statisticsTexts(verdict),
    ...cutTexts(statistics),
    verdict.findings.length === 0 ? collisionRiskText(statistics) : undefined,
    audit?.states ? `${plural(audit.states, "state")} audited` : undefined,
    ...(simulation ? walkStatistics(job.model, simulation) : []),
    guidedWalks?.found && guidedWalksText(guidedWalks),
    partialGraph &&
      `${partialGraph.again ? "found the violation" : "also looked for liveness violations"} in a part of the graph: ${plural(partialGraph.states, "state")}`,
    ...requested,
  ];
}

const limitOptions = { states: "maxStates", depth: "maxDepth", time: "maxTime" } as const;

/** What to do about a search that has found no violation, and has not finished. */
export function limitAdvice(result: JobResult, options: NoteOptions): readonly string[] {
  const { limit, findings, outOfMemoryAt } = result.verdict;
  const option = optionNamer("check", options.syntax ?? "flags");
  const onMemory = memoryAdvice(result, options, options.syntax);
  const isRaisable = findings.length === 0 && !result.disk && limit !== undefined && limit in limitOptions;
  return [
    ...(isRaisable
      ? [`raise ${option(limitOptions[limit as keyof typeof limitOptions])}, or check smaller sizes`]
      : []),
    ...(limit === "walks" && findings.length === 0 ? [`to check every state, leave out ${option("simulate")}`] : []),
    ...partialOrderNotes(result),
    ...ownConfigurationNotes(result),
    ...(outOfMemoryAt === undefined
      ? limit === "memory"
        ? [onMemory]
        : []
      : [
          `${limitTexts.memory} after ${plural(outOfMemoryAt, "state")}, and the search restarted without recording the graph for liveness; ${onMemory}`,
        ]),
  ];
}

/** If a search was too large for a limit, names the file's configuration that the user's settings have enlarged. */
function ownConfigurationNotes({ job, verdict, simulation }: JobResult): readonly string[] {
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
