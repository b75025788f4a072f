/** The parsed options of the main `check` command, as produced by `arguments.ts`. */

import type { GivenOptions } from "../../../base/options/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import type { TimeLimit } from "../../../base/support/index.ts";
import type { GrowthRequest, JobRequest } from "../../../checker/driver/index.ts";
import type { Host } from "../../../host/host.ts";
import type { ReportRequest } from "../invocation/reports.ts";

export interface CheckRequest extends Omit<GrowthRequest, "compares" | "coverage">, ReportRequest, TimeLimit {
  /** The whole command line, without the program. */
  readonly args: readonly string[];
  readonly paths: readonly string[];
  readonly given: GivenOptions;
  readonly model?: readonly string[];
  readonly config?: readonly string[];
  readonly scenario?: readonly string[];
  /** The values of `--set` and `--fault`, in order. */
  readonly set: readonly string[];
  readonly fault: readonly string[];
  /** Check every configuration and compare each verdict with its expectation. */
  readonly all: boolean;
  readonly only: readonly string[];
  /** The LCOV output path, or the empty string to print coverage only. */
  readonly coverage?: string;
  readonly mutate?: boolean;
  /** The folder of a disk-backed search. */
  readonly disk?: string;
  readonly resume?: boolean;
  /** The time between checkpoints, in seconds. */
  readonly checkpointEvery?: number;
  readonly trace: TraceRequest;
  readonly traceOut?: string;
  readonly replay?: string;
  readonly asRun: boolean;
  readonly json: boolean;
  /** The output format of the axiom table. */
  readonly format?: TableFormat;
  /** Folders to search for models that claim the theories. */
  readonly models: readonly string[];
  readonly quiet: boolean;
  /** Shorten no list in a pass. */
  readonly verbose?: boolean;
  /** Treat warnings as failures. */
  readonly strict: boolean;
  /** The URL of the job queue. It may contain a password, so it is never printed. */
  readonly queue?: string;
}

export const jobRequest = (request: CheckRequest): JobRequest => ({
  ...request,
  coverage: request.coverage !== undefined,
  compares: request.all,
});

/** The request for the members of a family. Their expected verdict does not apply when `--only` selects other properties. */
export const memberRequest = (request: CheckRequest): JobRequest => ({
  ...jobRequest(request),
  compares: request.only.length === 0,
});

export const hidesProgress = ({ quiet, json }: CheckRequest, { errors }: Host): boolean =>
  quiet || (json && !errors.isTerminal);

type TableFormat = "text" | "md" | "html" | "json";

/** How to print a trace: the changes in each step, full states, or only steps `first` to `last`. */
interface TraceRequest {
  readonly full: boolean;
  readonly first?: number;
  readonly last?: number;
}

/** The options that cannot be combined with `--disk`, and why. */
const diskConflicts: Readonly<Record<string, string>> = {
  "--exact": "a search on disk stores 96-bit fingerprints instead of whole states",
  "--engine interpreter": "only the compiled engine can search on disk",
  "--simulate": "random walks need little memory, and have nothing to resume",
  "--profile": "it measures in memory; profile a smaller configuration",
  "--coverage": "it measures in memory; measure a smaller configuration",
  "--watch": "a checkpoint is valid only for an unchanged model",
  "--replay": "a replay does not search",
  "--queue": "a search on disk stays on one machine",
};

/** Returns a usage error if `--disk` is missing or cannot work. `flags` lists the options given on the command line. */
export function validateDiskOptions(request: CheckRequest, flags: readonly string[]): Diagnostic | undefined {
  if (request.disk === undefined) {
    const flag = flags.find((name) => name === "resume" || name === "checkpoint-every");
    const hint = "add `--disk FOLDER`, where the search keeps its checkpoints";
    return flag === undefined ? undefined : { rule: "usage", message: `\`--${flag}\` requires \`--disk\``, hint };
  }
  if (request.disk === "" || request.disk.startsWith("--"))
    return { rule: "usage", message: "`--disk` needs a value", expected: "<folder>" };
  const conflict = flags
    .map((name) => (name === "engine" ? `--engine ${request.engine}` : `--${name}`))
    .find((flag) => flag in diskConflicts);
  if (conflict === undefined) return undefined;
  return {
    rule: "usage",
    message: `\`--disk\` cannot be combined with \`${conflict}\``,
    hint: diskConflicts[conflict],
  };
}

/** The options that cannot be combined with `--mutate`, and why. */
const mutationConflicts: Readonly<Record<string, string>> = {
  simulate: "random walks cannot show that an edit goes unnoticed; mutate a smaller configuration",
  "max-depth": "only a complete search shows that an edit goes unnoticed; use `--max-states` or `--max-time`",
  disk: "each edit needs a search of its own; mutate a configuration that fits in memory",
  queue: "the edits are checked on the cores of this machine",
  replay: "a replay does not search",
  scenario: "`--mutate` runs the scenarios together with the search",
  dot: "`--dot` does not check the model",
  "as-run": "`--as-run` prints only a counterexample",
};

/** Returns a usage error if `--mutate` cannot work with `flags`, the options given on the command line. */
export function validateMutateOptions({ mutate }: CheckRequest, flags: readonly string[]): Diagnostic | undefined {
  const flag = flags.find((name) => mutate && name in mutationConflicts);
  if (flag === undefined) return undefined;
  return {
    rule: "usage",
    message: `\`--mutate\` cannot be combined with \`--${flag}\``,
    hint: mutationConflicts[flag],
  };
}

/** Returns a usage error if the request combines incompatible options. */
export function validateOptions(request: CheckRequest): Diagnostic | undefined {
  const given = (flags: Readonly<Record<string, unknown>>) =>
    Object.keys(flags).find((flag) => flags[flag] !== undefined && flags[flag] !== false);
  if (!request.simulate) {
    const flag = given({
      "--guided": request.guided,
      "--walks": request.walks,
      "--depth": request.depth,
      "--sample-above": request.sampleAbove,
    });
    if (flag === undefined) return undefined;
    return {
      rule: "usage",
      message: `\`${flag}\` requires \`--simulate\``,
      hint: `add \`--simulate\`, or remove \`${flag}\``,
    };
  }
  const flag = given({
    "--exact": request.exact,
    "--reduce auto": request.reduce === "auto",
    "--profile": request.profile,
    "--coverage": request.coverage,
    "--continue": request.continue,
    "--max-states": request.maxStates,
    "--max-depth": request.maxDepth,
    "--engine interpreter": request.engine === "interpreter",
  });
  if (flag === undefined) return undefined;
  const hint = flag.startsWith("--max") ? "use `--walks` and `--depth` to limit a simulation" : undefined;
  return {
    rule: "usage",
    message: `\`${flag}\` applies only to an exhaustive search and cannot be combined with \`--simulate\``,
    hint,
  };
}
