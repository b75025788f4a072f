/** Reports how a search used its `--disk` folder, and what to do when memory runs out. */

import { type OptionSyntax, optionNamer } from "../../../base/options/index.ts";
import type { DiskUse, JobResult } from "../../../checker/driver/index.ts";
import { byteSize, plural } from "../text/numbers.ts";
import { statesText } from "../text/statistics.ts";

/** The field `disk` of a JSON result. */
export const diskJson = ({
  peakBytes,
  resumedFrom,
  savedStates,
  isRestarted,
  keptFolder,
  isCheckpointMissing,
  isDamaged,
  failure,
}: DiskUse) => ({
  peakBytes,
  ...(resumedFrom === undefined ? {} : { resumedFrom }),
  ...(savedStates === undefined ? {} : { savedStates }),
  ...(isRestarted ? { restarted: true } : {}),
  ...(keptFolder === undefined ? {} : { keptFolder }),
  ...(isCheckpointMissing ? { checkpointMissing: true } : {}),
  ...(isDamaged ? { damaged: true } : {}),
  ...(failure === undefined ? {} : { error: failure }),
});

/** Describes the checkpoints and the space used: `resumed at 1,200 states · peak disk use 3.1 MiB`. */
export function diskText(
  { peakBytes, resumedFrom, savedStates }: DiskUse,
  isUnfinished: boolean,
  areRepresentatives: boolean,
): string {
  const at = (states: number) => `at ${statesText(states, areRepresentatives)}`;
  const saved = savedStates === undefined ? "no checkpoint yet" : `checkpoint ${at(savedStates)}`;
  return [
    ...(resumedFrom === undefined ? [] : [`resumed ${at(resumedFrom)}`]),
    ...(isUnfinished ? [saved] : []),
    `peak disk use ${byteSize(peakBytes)}`,
  ].join(" · ");
}

export const restartReason =
  "may be wrong, because the version of Lockstep that wrote it evaluates this model or stores states differently";

export const diskWarnings = ({ isRestarted, keptFolder, isCheckpointMissing, failure }: DiskUse): readonly string[] => [
  ...(isRestarted ? [`the checkpoint ${restartReason}, so the search started again`] : []),
  ...(keptFolder === undefined ? [] : [`the earlier search is kept in \`${keptFolder}\``]),
  ...(isCheckpointMissing ? ["there was no checkpoint to resume, so the search started from the beginning"] : []),
  ...(failure === undefined ? [] : [failure]),
];

/** The options of a run that rule out `--disk`. */
export interface EngineOptions {
  readonly exact?: boolean;
  readonly engine?: string;
}

const fallbackReasons = {
  "no-webassembly": "WebAssembly is not available",
  "address-space": "the address space is limited (`ulimit -v`)",
  allocation: "the system refused memory to the compiled engine",
} as const;

export const fallbackNotes = ({ verdict: { fallback } }: JobResult): readonly string[] =>
  fallback ? [`by the slower interpreter, because ${fallbackReasons[fallback]}`] : [];

/** Says what to do about a search that ran out of memory. */
export function memoryAdvice(
  { verdict, disk, simulation }: JobResult,
  { exact, engine }: EngineOptions,
  syntax: OptionSyntax = "flags",
): string {
  const option = optionNamer("check", syntax);
  if (verdict.fallback) {
    const remedy = verdict.fallback === "no-webassembly" ? "run Node without `--jitless`" : "raise the system's limit";
    return syntax === "options"
      ? remedy
      : `${remedy}, or use \`--engine interpreter\` to let the interpreter go further`;
  }
  if (verdict.isAllocationRefused)
    return `the system refused to allocate memory: raise \`ulimit -v\` if it is set, use ${option("workers", 1)}, or use ${option("disk")} with a lower ${option("maxMemory")}`;
  if (verdict.graphCeiling !== undefined)
    return `the graph for temporal properties can have at most ${plural(verdict.graphCeiling, "state")}, with any amount of memory: check them with smaller parameters, and use ${option("only", "NAME")} for the invariants at this size`;
  const raise = `use ${option("maxMemory")} to raise the memory limit of the search`;
  const advice = disk ? `${raise}, together with ${option("resume", true)}` : raise;
  // Marks are present once the search for safety violations is complete.
  if (verdict.marks)
    return `${advice}; temporal properties need the state graph in memory, even with ${option("disk")}`;
  if (disk || simulation) return advice;
  const obstacle = exact ? "--exact" : engine === "interpreter" ? "--engine interpreter" : undefined;
  return `${raise}, or ${option("disk", "FOLDER")}${obstacle ? ` instead of \`${obstacle}\`` : ""} to search on disk`;
}
