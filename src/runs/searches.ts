/** Runs lock-step searches one after another. */

import type { Stop } from "../base/row-search/index.ts";
import type { CheckerSupervisor } from "../checker/driver/index.ts";
import type { Options } from "../conformance/protocol/definition/index.ts";
import { MemoryGuard } from "../host/memory-guard.ts";
import type { SkippedSearch } from "../output/report/conformance/index.ts";
import {
  type ComparedFile,
  type ComparisonRequest,
  type NotCompared,
  type PreparedComparison,
  prepareComparison,
} from "./comparison.ts";
import { type Definition, settingsOf, withSettings } from "./definition.ts";

export interface SearchesRequest extends Omit<ComparisonRequest, "search" | "runner"> {
  /** The names of the definition's searches to run. If empty, there is one search, with the definition's own settings. */
  readonly names: readonly string[];
  /** One runner serves all searches, so that its time limit covers them together. */
  readonly runner: CheckerSupervisor;
  /** The memory limit of each search, in bytes. */
  readonly maxMemory: number;
  /** Called when a search has ended, before the next one starts. */
  readonly onResult?: (compared: ComparedFile, question: ComparisonRequest) => void;
  /** Obtains the outcome of the search at position `at`. By default, it runs here. */
  readonly runSearch?: (
    prepared: PreparedComparison,
    question: ComparisonRequest,
    at: number,
    all: readonly PreparedComparison[],
  ) => ReturnType<PreparedComparison["run"]>;
}

/** The options that shape the searches. `set` and `fault` are texts such as `Clients=3`. */
export interface SearchOptions
  extends Pick<
    Options,
    | "accept"
    | "config"
    | "grow"
    | "values"
    | "sequences"
    | "maxStates"
    | "maxMatchStates"
    | "partial"
    | "engine"
    | "seed"
    | "continue"
    | "replay"
  > {
  readonly set: readonly string[];
  readonly fault: readonly string[];
}

/** The part of a request that follows from the definition and the options. */
export const comparisonOf = <Loaded extends Definition>(
  definition: Loaded,
  { grow, values, sequences, maxMatchStates, ...options }: SearchOptions,
) => ({
  definition: withSettings(definition, { grow, values, sequences, maxMatchStates }),
  overrides: { maxStates: options.maxStates, partial: options.partial },
  replay: options.replay,
  choice: {
    ...(options.config === undefined ? {} : { config: options.config }),
    settings: options.set,
    faults: options.fault,
  },
  engine: options.engine,
  seed: options.seed,
  continues: options.continue,
  accept: options.accept,
});

/** Returns the request for each of the named searches. */
export function questionsOf(shared: ComparisonRequest, names: readonly string[]): readonly ComparisonRequest[] {
  if (names.length === 0) return [shared];
  const unselected = Object.keys(settingsOf(shared.definition).searches ?? {}).filter((name) => !names.includes(name));
  return names.map((name) => ({ ...shared, search: { name, isOneOfSeveral: names.length > 1, unselected } }));
}

export interface ComparedSearches {
  /** The searches that ran. Only the last one can have a violation. */
  readonly compared: readonly [ComparedFile, ...ComparedFile[]];
  readonly skipped: readonly SkippedSearch[];
}

/**
 * Stops at the first violation, at the time limit and at an interrupt. A search that reaches its own limit on product
 * states or memory does not stop the others. Only the statistics of a finished search are kept, not its states.
 */
export async function compareSearches(request: SearchesRequest): Promise<NotCompared | ComparedSearches> {
  const { names, maxMemory, onResult, runSearch = ({ run }) => run(), ...shared } = request;
  const { runner } = shared;
  const isOneOfSeveral = names.length > 1;
  const questions = questionsOf(shared, names);
  // All models are loaded first, so that an error in the last search does not wait for the others.
  const prepared: PreparedComparison[] = [];
  for (const [at, question] of questions.entries()) {
    const one = prepareComparison(question);
    if (!("run" in one)) return isOneOfSeveral ? inSearch(one, names[at]!, at === 0) : one;
    prepared.push(one);
  }
  const compared: ComparedFile[] = [];
  let cause: SkippedSearch["cause"] | undefined;
  runner.memory = new MemoryGuard(maxMemory);
  for (const [at, search] of prepared.entries()) {
    if (isOneOfSeveral) runner.enter(`search ${names[at]} (${at + 1} of ${names.length})`);
    else if (names.length === 1) runner.enter(`search ${names[0]}`);
    const one = await runSearch(search, questions[at]!, at, prepared);
    runner.clear();
    if ("diagnostics" in one) return one;
    if ("problem" in one) return isOneOfSeveral ? inSearch(one, names[at]!, at === 0) : one;
    if ("limit" in one) {
      if (at === 0) return one;
      cause = one.limit;
      break;
    }
    compared.push(one);
    onResult?.(one, questions[at]!);
    cause =
      one.result.kind === "violated" || one.result.kind === "error"
        ? "violation"
        : commandLimit(one.result.statistics.stop);
    if (cause) break;
  }
  const skipped = cause ? names.slice(compared.length).map((name) => ({ name, cause })) : [];
  return { compared: compared as [ComparedFile, ...ComparedFile[]], skipped };
}

const commandLimit = (stop: Stop | undefined): Stop["limit"] | undefined =>
  stop?.limit === "memory" ? undefined : stop?.limit;

/** Names the search in an error. An error in the model's text that the first search meets is not specific to it. */
function inSearch(failure: NotCompared, name: string, isFirst: boolean): NotCompared {
  const prefixed = (message: string) => `in the search \`${name}\`: ${message}`;
  if ("problem" in failure) return { problem: prefixed(failure.problem) };
  if (!("diagnostics" in failure)) return failure;
  return {
    diagnostics: failure.diagnostics.map((one) =>
      one.span && isFirst ? one : { ...one, message: prefixed(one.message) },
    ),
  };
}
