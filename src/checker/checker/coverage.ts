/**
 * After the verdict, the interpreter explores the same states with somebody watching what it evaluates. A
 * pass of its own, so that nothing that counts is in the way of a search; its size is limited, and that is said.
 */

import type { Model } from "../../language/ir/index.ts";
import { type Coverage, CoverageCounter, coverageOf } from "../counterexample/index.ts";
import { search } from "../explore/index.ts";
import { asSearchable, createMachine, type Failure, type Label, type State, type Step } from "../interpreter/index.ts";
import type { SearchRequest } from "./request.ts";
import { Watch } from "./watch.ts";
import type { World } from "./world.ts";

/** States that are expanded, unless more are asked for. */
const mostStates = 300_000;

interface MeasuredCoverage extends Coverage {
  /** Present if the measurement was ended early, and not by a limit on states or depth. */
  readonly limit?: "time" | "interrupted";
}

export async function measureCoverage(model: Model, request: SearchRequest, world: World): Promise<MeasuredCoverage> {
  const counter = new CoverageCounter();
  const most = Math.max(mostStates, request.maxStates ?? 0);
  const searchable = asSearchable(createMachine(model, counter));
  let expanded = 0;
  let isCut = false;
  let starts = 0;
  const limited = {
    ...searchable,
    initial: () => {
      // At the end the ways to what is wrong are taken again, from the start: that is no part of the search.
      starts += 1;
      if (starts > 1) counter.isOver = true;
      return searchable.initial();
    },
    expand: (state: State) => {
      if (counter.isOver) return searchable.expand(state);
      if (expanded >= most) {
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
  const watch = new Watch(world, request);
  watch.enter("coverage");
  const { continue: continueAfterViolation, maxStates, maxDepth, maxTime, deadlock } = request;
  try {
    const outcome = await search<State, Step, Label, Failure>(
      limited,
      {
        continueAfterViolation,
        maxStates,
        maxDepth,
        maxTime,
        deadlock,
        now: () => world.now(),
        endable: watch.endable,
      },
      watch.progress,
    );
    const limit = outcome.kind === "holds" ? undefined : outcome.limit;
    const coverage = coverageOf(model, counter, expanded, isCut || limit !== undefined);
    return limit === "time" || limit === "interrupted" ? { ...coverage, limit } : coverage;
  } finally {
    watch.end();
  }
}
