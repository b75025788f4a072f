/**
 * Runs a search with the compiled engine. The model is compiled with an estimated state layout, and recompiled with
 * larger capacities if the search overflows it. That can happen with a network that has no declared capacity, or a
 * branch with many choices.
 */

import type { DeadData, Model, Sort, StepClasses } from "../../../language/ir/index.ts";
import {
  assemble,
  type CapacityOverflow,
  deadDataRemover,
  engineVersion,
  type Features,
  featuresOf,
  type Layout,
  needsDeadData,
  pageBytes,
  uncorrectedFeaturesOf,
  withSufficientCapacity,
} from "../../engine/index.ts";
import {
  asSearchable,
  createMachine,
  type Failure,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../../interpreter/index.ts";
import {
  type Attempt,
  type CompiledSearchOptions,
  type LevelObserver,
  type Outcome,
  type Resources,
  type SearchStorage,
  type StartWorker,
  savedAttempt,
  searchCompiled,
  searchOnDisk,
} from "../../search/index.ts";
import type { AuditedSearch } from "../audit/audited-search.ts";
import { levelSampler } from "../audit/sample.ts";
import { ReductionAbandoned, withoutDeadData } from "../dead-data/reduced-machine.ts";
import { restoredResult } from "../dead-data/restore.ts";
import type { DeadDataSample } from "../dead-data/sample.ts";
import { threadsWithin, type WorkerDemand } from "../request/worker-count.ts";
import {
  hasUnhashedCorrection,
  triesOnlySearchedSteps,
  trustsLenientDeadlocks,
} from "../resume/corrected-constructs.ts";
import { needsCutCounters, withCutCounters } from "./cut-bounds.ts";
import { canRecord, type ImagedGraph, recordingOf, withImages } from "./graph.ts";
import { fromPlain, toPlain } from "./plain-states.ts";

export interface CompiledRequest extends Omit<CompiledSearchOptions, "workers">, WorkerDemand {
  /** Compare whole states instead of fingerprints. */
  readonly exact: boolean;
  /** The sorts to use for symmetry reduction. States are counted up to renaming of their members. */
  readonly sorts?: readonly Sort[];
  /** Present if the state graph is needed too. It is recorded during the search as long as it fits in memory. */
  readonly classes?: StepClasses;
  /** The dead data to remove. The search may then throw `ReductionAbandoned`. */
  readonly deadData?: DeadData;
  /** Observes the search, and may stop it. */
  readonly sample?: DeadDataSample;
  /** Whether to keep what an audit needs. */
  readonly isAudited?: boolean;
  readonly startWorker?: StartWorker;
  /** Present for a disk-backed search. */
  readonly disk?: { readonly storage: SearchStorage; readonly stage: Attempt["stage"] };
}

interface CompiledResult {
  readonly outcome: Outcome<State, Step, Label, Failure>;
  readonly resources: Resources;
  /** Coverage marks (`coverageMarksOf`). */
  readonly marks: Uint8Array;
  /** The state graph, if it was requested and the search visited all of it. */
  readonly graph?: ImagedGraph;
  /** Present with `isAudited`, unless the result is void because it depends on the order of symmetric members. */
  readonly audited?: AuditedSearch;
  readonly mayHaveShorterTrace?: boolean;
  /** If an attempt that recorded the graph ran out of memory: the number of states that it had found. */
  readonly outOfMemoryAt?: number;
}

type Found = { readonly kind: "done" } & CompiledResult;

const maxTableBytes = 4 * 2 ** 30;
const maxTables = 4;

export async function compileAndSearch(machine: Machine, request: CompiledRequest): Promise<CompiledResult> {
  const classes = canRecord(machine.model, request) ? request.classes : undefined;
  const search = async (layout: Layout): Promise<Found | CapacityOverflow> => {
    const first = await attempt(machine, layout, request, classes);
    if (!classes || !("outcome" in first) || first.outcome.kind === "holds" || first.outcome.limit !== "memory")
      return first;
    // Without the graph, the states alone may fit in memory.
    const second = await attempt(machine, layout, request, undefined);
    if (!("outcome" in second)) return second;
    const { outcome } = second;
    const outOfMemoryAt = first.outcome.statistics.states;
    if (outcome.kind !== "inconclusive" || outcome.statistics.states >= outOfMemoryAt)
      return { ...second, outOfMemoryAt };
    // The first attempt got further, so report its results.
    return { ...first, outcome: { ...first.outcome, limit: outcome.limit }, outOfMemoryAt };
  };
  // A resumed search starts with the capacities of its checkpoint.
  const saved = request.disk && savedAttempt(request.disk.storage);
  const slots = saved?.slots.map((count) => count ?? undefined);
  return withSufficientCapacity(request.deadData?.model ?? machine.model, search, slots);
}

/** The features of the earlier code whose checkpoints have the same results for this model. */
function trustedFeatures(model: Model, version: number, { deadlock }: CompiledRequest): readonly Features[] {
  const strictDeadlocks = version >= 7 || !trustsLenientDeadlocks(model, deadlock !== false);
  const isUncorrected = !uncorrectedFeaturesOf(version).failingEnabled && triesOnlySearchedSteps(model);
  return [
    ...(strictDeadlocks ? [] : [featuresOf(version)]),
    ...(isUncorrected ? [uncorrectedFeaturesOf(version)] : []),
  ].map((features) => ({ ...features, strictDeadlocks }));
}

async function attempt(
  original: Machine,
  layout: Layout,
  request: CompiledRequest,
  classes: StepClasses | undefined,
): Promise<Found | CapacityOverflow> {
  const { deadData, disk, sample } = request;
  const machine = deadData ? createMachine(deadData.model) : original;
  const { model } = machine;
  const properties = [...model.properties.keys()].filter(
    (at) => request.only?.includes(model.properties[at]!.name) ?? true,
  );
  const last = disk && savedAttempt(disk.storage);
  const resumed = last?.stage === disk?.stage ? last : undefined;
  const version = resumed?.engineVersion ?? engineVersion;
  const features = featuresOf(version);
  const options = {
    features,
    countsCuts: features.cutCounters && needsCutCounters(model),
    tables: Math.min(maxTables, Math.ceil(request.memoryBytes / maxTableBytes)),
    exact: request.exact,
    wide: request.disk !== undefined,
    properties,
    sorts: request.sorts,
    deadData,
    recording: classes && recordingOf(model, classes),
  };
  const assembly = request.watch.cancellable(() => assemble(model, layout, options));
  const encode = (state: State) => layout.encode(toPlain(layout, state));
  const decode = (words: Uint32Array) => fromPlain(layout, machine, layout.decode(words));
  const engine = { assembly, encode, decode };
  const removeDeadData = deadData && deadDataRemover(layout, deadData);
  const searchable = removeDeadData ? withoutDeadData(machine, engine, removeDeadData) : asSearchable(machine);
  const slots = layout.slots.map((count) => count ?? null);
  const ofLevels: Uint32Array[] = [];
  const observers = [
    request.isAudited ? levelSampler(layout.wordCount, ofLevels) : undefined,
    request.observeLevel,
    sample?.observer(layout, request.sorts),
  ];
  const observeLevel: LevelObserver = (level) =>
    observers.some((observe) => observe?.(level) === "stop") ? "stop" : "continue";
  // An exact search runs on one thread.
  const threads = threadsWithin(
    request.exact ? {} : request,
    request.memoryBytes,
    assembly.addresses.pages * pageBytes,
  );
  const observed = { ...request, ...threads, observeLevel };
  const saved = disk && {
    stage: disk.stage,
    slots,
    ...(sample && { isSampled: true }),
    engineVersion: version,
  };
  const trustsShortSignature = resumed && !hasUnhashedCorrection(original.model);
  const earlierAssemblies = (disk && resumed ? trustedFeatures(model, version, request) : []).map((trusted) =>
    assemble(model, layout, { ...options, features: trusted }),
  );
  const counting = withCutCounters(searchable, machine);
  const found = await (disk && saved
    ? searchOnDisk(counting, engine, {
        ...observed,
        storage: disk.storage,
        attempt: saved,
        trustsShortSignature,
        earlierAssemblies,
      })
    : searchCompiled(counting, engine, observed));
  if ("crowded" in found && found.crowded === needsDeadData) throw new ReductionAbandoned();
  if (!("outcome" in found)) return found;
  const { kind, outcome, resources, marks, graph: built } = found;
  const audited: AuditedSearch = {
    ...found.evidence,
    machine,
    engine,
    outcome,
    ofLevels,
    deadlock: request.deadlock !== false,
    seed: request.seed,
    sorts: request.sorts ?? [],
    isApproximate: resources.approximate === true,
    deadData,
    removeDeadData,
  };
  const rest = { kind, outcome, resources, marks, ...(request.isAudited && !resources.orderShows && { audited }) };
  if (deadData) return { ...rest, ...restoredResult(rest, original, searchable, deadData) };
  if (!built || !assembly.recorded) return rest;
  const graph = withImages(model, built, assembly.recorded.images);
  return "crowded" in graph ? graph : { ...rest, graph };
}
