/**
 * Searches with the compiled engine: compiles the model for the memory that it may need, and once more with more room when it
 * turns out to need more than it was laid out for: a network without a capacity, or a branch with many choices.
 */

import type { Sort, StepClasses } from "../../language/ir/index.ts";
import { assemble, type Crowded, type Layout, withEnoughRoom } from "../engine/index.ts";
import {
  type CompiledSearchOptions,
  type Outcome,
  type Progress,
  type Resources,
  searchCompiled,
} from "../explore/index.ts";
import { asSearchable, type Failure, type Label, type Machine, type State, type Step } from "../interpreter/index.ts";
import { type ImagedGraph, recordingOf, withImages } from "./graph.ts";
import { fromPlain, toPlain } from "./plain-states.ts";

export interface CompiledRequest extends CompiledSearchOptions {
  /** Compare whole states. */
  readonly exact: boolean;
  /** Members that may be renamed: states are counted up to that. */
  readonly sorts?: readonly Sort[];
  /** The graph of states and steps is wanted, too: it is written down as long as there is memory for it. */
  readonly classes?: StepClasses;
}

interface CompiledResult {
  readonly outcome: Outcome<State, Step, Label, Failure>;
  readonly resources: Resources;
  /** Coverage marks (`coverageMarksOf`). */
  readonly marks: Uint8Array;
  /** Where it was wanted, and all of it was visited. */
  readonly graph?: ImagedGraph;
  /** Whether an earlier attempt was abandoned, so that the outcome's time is that of the last attempt only. */
  readonly isRestarted?: boolean;
  /** If an attempt that recorded the graph ran out of memory: the number of states that it had found. */
  readonly outOfMemoryAt?: number;
}

type Found = { readonly kind: "done" } & CompiledResult;

const memoryOfTable = 4 * 2 ** 30;
const mostTables = 4;

export async function compileAndSearch(
  machine: Machine,
  request: CompiledRequest,
  progress?: Progress,
): Promise<CompiledResult> {
  // Just outside the constraints, the search does not find out what is enabled: a second visit does.
  const isRecorded = !request.exact && !request.sorts && machine.model.constraints.length === 0;
  const classes = isRecorded ? request.classes : undefined;
  let started: number | undefined;
  let isRestarted = false;
  /** All attempts share the time limit. */
  const inRemainingTime = (layout: Layout, recorded: StepClasses | undefined): Promise<Found | Crowded> => {
    isRestarted = started !== undefined;
    const now = request.maxTime === undefined ? 0 : request.now();
    started ??= now;
    const maxTime = request.maxTime && Math.max(0, request.maxTime - (now - started) / 1000);
    return attempt(machine, layout, { ...request, maxTime }, recorded, progress);
  };
  const found = await withEnoughRoom(machine.model, async (layout): Promise<Found | Crowded> => {
    const first = await inRemainingTime(layout, classes);
    if (!classes || !("outcome" in first) || first.outcome.kind === "holds" || first.outcome.limit !== "memory")
      return first;
    // The memory that the graph took may be enough for the states alone.
    const second = await inRemainingTime(layout, undefined);
    if (!("outcome" in second)) return second;
    const { outcome } = second;
    const outOfMemoryAt = first.outcome.statistics.states;
    if (outcome.kind !== "inconclusive" || outcome.statistics.states >= outOfMemoryAt)
      return { ...second, outOfMemoryAt };
    // The first attempt came further, and what it found still counts.
    return { ...first, outcome: { ...first.outcome, limit: outcome.limit }, outOfMemoryAt };
  });
  return { ...found, isRestarted };
}

async function attempt(
  machine: Machine,
  layout: Layout,
  request: CompiledRequest,
  classes: StepClasses | undefined,
  progress: Progress | undefined,
): Promise<Found | Crowded> {
  const { model } = machine;
  const properties = [...model.properties.keys()].filter(
    (at) => request.only?.includes(model.properties[at]!.name) ?? true,
  );
  const options = {
    tables: Math.min(mostTables, Math.ceil(request.memoryBytes / memoryOfTable)),
    exact: request.exact,
    properties,
    sorts: request.sorts,
    recording: classes && recordingOf(model, classes),
  };
  const make = () => assemble(model, layout, options);
  const assembly = request.endable ? request.endable(make) : make();
  const encode = (state: State) => layout.encode(toPlain(layout, state));
  const decode = (words: Uint32Array) => fromPlain(layout, machine, layout.decode(words));
  const engine = { assembly, encode, decode };
  const found = await searchCompiled<State, Step, Label, Failure>(asSearchable(machine), engine, request, progress);
  if (!("outcome" in found)) return found;
  const { graph: built, ...rest } = found;
  if (!built || !assembly.recorded) return rest;
  const graph = withImages(model, built, assembly.recorded.images);
  return "crowded" in graph ? graph : { ...rest, graph };
}
