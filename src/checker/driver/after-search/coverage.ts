/**
 * Measures coverage. After the verdict, the interpreter explores the same states again and counts what it evaluates.
 * This is a separate pass so that counting does not slow down the search. The pass is limited in size, and the report
 * says when the limit was reached.
 */

import type { Model } from "../../../language/ir/index.ts";
import { type Coverage, CoverageCounter, coverageOf } from "../../counterexample/index.ts";
import {
  asSearchable,
  createMachine,
  type Failure,
  type Label,
  type State,
  type Step,
} from "../../interpreter/index.ts";
import { search } from "../../search/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { SearchRequest } from "../request/request.ts";

/** The maximum number of states to expand, unless `maxStates` asks for more. */
const defaultMaxStates = 300_000;

interface MeasuredCoverage extends Coverage {
  /** Present if the time limit or an interrupt stopped the measurement. */
  readonly limit?: "time" | "interrupted";
}

export async function measureCoverage(
  model: Model,
  request: SearchRequest,
  watch: CheckerSupervisor,
): Promise<MeasuredCoverage> {
  const counter = new CoverageCounter();
  const maxExpanded = Math.max(defaultMaxStates, request.maxStates ?? 0);
  const searchable = asSearchable(createMachine(model, counter));
  let expanded = 0;
  let isCut = false;
  let starts = 0;
  const limited = {
    ...searchable,
    initial: () => {
      // A second call means that the search is replaying the paths to its violations. Do not count those evaluations.
      starts += 1;
      if (starts > 1) counter.isStopped = true;
      return searchable.initial();
    },
    expand: (state: State) => {
      if (counter.isStopped) return searchable.expand(state);
      if (expanded >= maxExpanded) {
        isCut = true;
        return { steps: [], failures: [], cut: 0, deadlocked: false };
      }
      expanded += 1;
      const expansion = searchable.expand(state);
      for (const { label } of expansion.steps) {
        counter.taken(label.action);
        if (label.handshake) counter.taken(label.handshake.handler);
      }
      return expansion;
    },
  };
  watch.enter("coverage");
  const { continue: continueAfterViolation, maxStates, maxDepth, deadlock } = request;

  const outcome = await search<State, Step, Label, Failure>(limited, {
    continueAfterViolation,
    maxStates,
    maxDepth,
    deadlock,
    watch,
  });
  const limit = outcome.kind === "holds" ? undefined : outcome.limit;
  const coverage = coverageOf(model, counter, expanded, isCut || limit !== undefined);
  return limit === "time" || limit === "interrupted" ? { ...coverage, limit } : coverage;
}
