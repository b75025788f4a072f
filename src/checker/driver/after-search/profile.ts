/**
 * Profiles a model. After the verdict, an instrumented build of the model visits the same states again. This is a
 * separate pass so that instrumentation does not slow down the search.
 */

import { isStepProperty } from "../../../language/ir/index.ts";
import type { Verdict } from "../../counterexample/index.ts";
import { withSufficientCapacity } from "../../engine/index.ts";
import { asSearchable, type Machine } from "../../interpreter/index.ts";
import { type Profile, profileStates } from "../../search/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { memoryFor, type SearchRequest } from "../request/request.ts";
import { toPlain } from "../search/plain-states.ts";

/** Returns limits that make the profiling pass stop where the search did. */
function extentOf(verdict: Verdict, continues: boolean): { readonly maxDepth?: number; readonly maxStates?: number } {
  const { statistics, findings, limit } = verdict;
  if (limit === "time" || limit === "memory" || limit === "interrupted") return { maxStates: statistics.states };
  const isWhole = limit === undefined && (continues || findings.every(({ kind }) => kind === "unreached"));
  return isWhole ? {} : { maxDepth: statistics.depth };
}

export async function profile(
  machine: Machine,
  verdict: Verdict,
  request: SearchRequest & { readonly stepsOnly?: boolean },
  watch: CheckerSupervisor,
): Promise<Profile> {
  const { model } = machine;
  const searchable = asSearchable(machine);
  watch.enter("profile");
  const properties = [...model.properties.keys()];
  const options = {
    ...extentOf(verdict, request.continue),
    properties,
    stepProperties: properties.filter((at) => isStepProperty(model.properties[at]!)),
    stepsOnly: request.stepsOnly,
    memoryBytes: memoryFor(request, watch.environment),
    watch,
  };

  const states = watch.cancellable(() =>
    machine.initialStates().states.filter((state) => {
      const inside = searchable.inside(state);
      return "value" in inside && inside.value;
    }),
  );
  return await withSufficientCapacity(model, async (layout) => {
    const initial: Uint32Array[] = [];
    for (const state of states) {
      const words = layout.encode(toPlain(layout, state));
      if ("crowded" in words) return words;
      initial.push(words);
    }
    return profileStates({ ...options, layout, initial });
  });
}
