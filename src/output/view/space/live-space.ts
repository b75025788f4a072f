/** Answers the web UI's queries about a model's state space. All work is done lazily. */

import { assert } from "../../../base/support/index.ts";
import { lastState, type Trace } from "../../../checker/counterexample/index.ts";
import type { Job } from "../../../checker/driver/index.ts";
import { type Machine, readsPast, type State } from "../../../checker/interpreter/index.ts";
import { count } from "../../report/index.ts";
import { liveTrace, readExpression } from "../run/index.ts";
import type { Grouping, LiveSpace } from "./data.ts";
import { dotOf } from "./dot.ts";
import { ExploredGraph, maxNodes } from "./explored-graph.ts";
import { type Banding, byAction, byLevel, byValue, Folds } from "./folds.ts";
import { Stepper } from "./stepper.ts";
import { Valuation } from "./valuation.ts";

const sliceMilliseconds = 100;
/** Reading a browser's clock can take longer than visiting a state, so it is read only this often. */
const statesPerClockCheck = 32;
const maxValues = 10_000;
const title = "manual walk";

/** `traces` are the traces of the result's runs. */
export function liveSpace(
  job: Job,
  machine: Machine,
  now: () => number,
  traces: readonly (Trace | undefined)[] = [],
): LiveSpace {
  let made: Stepper | undefined;
  let searched: ExploredGraph | undefined;
  let valued: { readonly graph: ExploredGraph; readonly expression: string; readonly valuation: Valuation } | undefined;
  let shown: { readonly graph: ExploredGraph; readonly folds: Folds } | undefined;
  const stepper = () => (made ??= new Stepper(job, machine));
  const graph = () => (searched ??= new ExploredGraph(stepper()));

  /** Starts a time slice, and returns a function that tests whether it is over. */
  function slice(): () => boolean {
    const end = now() + sliceMilliseconds;
    let asked = 0;
    return () => ++asked % statesPerClockCheck === 0 && now() >= end;
  }

  function show(by: Grouping, banding: Banding) {
    shown = { graph: graph(), folds: new Folds(graph(), by, banding) };
    return shown.folds.chart;
  }

  function chartOf(expression: string): ReturnType<LiveSpace["chart"]> {
    if (valued?.expression !== expression || valued.graph !== graph()) {
      const read = readExpression(expression, machine);
      if ("error" in read) return read;
      if (readsPast(read.expr))
        return {
          error: {
            message: "`old` refers to a step, so it cannot be used to group states",
            hint: "watch the expression along a walk instead",
          },
        };
      valued = { graph: graph(), expression, valuation: new Valuation(graph(), read.expr) };
    }
    const { valuation } = valued;
    const { states } = graph().extent;
    for (const isOver = slice(); valuation.values.length < states; valuation.advance()) {
      if (isOver()) return { grouped: valuation.values.length };
      if (valuation.names.size <= maxValues) continue;
      const message = `the expression has more than ${count(maxValues)} distinct values`;
      return { error: { message, hint: "group by a part of the value, by its size, or by a condition" } };
    }
    return show({ expression }, byValue(valuation));
  }

  function chartPositionOf(value: State) {
    const state = shown?.graph.numberOf(value);
    if (state === undefined) return null;
    const fold = shown?.folds.foldOf(state);
    return fold ? { ...fold, state } : null;
  }

  function stateOf(goal: Parameters<LiveSpace["routeTo"]>[0]): number | undefined {
    if (typeof goal === "number") return goal;
    if ("rank" in goal) return shown?.folds.statesOf(goal)[goal.rank];
    const after = (first: number) => shown?.graph.flaws.findIndex((flaw, state) => flaw && state > first) ?? -1;
    return [goal.flawedAfter, -1].map(after).find((state) => state >= 0);
  }

  return {
    search() {
      searched = graph().search(slice());
      return searched.extent;
    },
    chart: (by) =>
      typeof by === "string" ? show(by, by === "level" ? byLevel : byAction(graph())) : chartOf(by.expression),
    routeTo(goal) {
      const state = stateOf(goal);
      if (state === undefined || !shown?.folds.foldOf(state)) return [];
      const { route, trace } = stepper().follow(shown.graph.pathTo(state).map((ordinal) => ({ ordinal })));
      assert(
        trace && shown.graph.numberOf(lastState(trace)) === state,
        "the engine and the interpreter must reach the same state",
      );
      return route;
    },
    routeOfRun: (run) => (traces[run] ? stepper().routeOf(traces[run]) : []),
    walk(wanted) {
      const followed = stepper().follow(wanted);
      const { route, trace } = followed.trace ? followed : stepper().follow([{ ordinal: 0 }]);
      const states = trace ? [trace.initial, ...trace.steps.map(({ target }) => target)] : [];
      const run = trace && liveTrace(trace, machine, title).data;
      return { route, run, places: shown ? states.map(chartPositionOf) : [], starts: stepper().initial.states.length };
    },
    situation(route, maxOffers, words) {
      const { trace } = stepper().follow(route);
      const position = trace && chartPositionOf(lastState(trace));
      const rank = position ? shown?.folds.statesOf(position).indexOf(position.state) : undefined;
      return {
        ...stepper().situation(trace, { most: maxOffers, words }, (state) => chartPositionOf(state)?.state),
        rank,
      };
    },
    watch(route, expression) {
      const { trace } = stepper().follow(route);
      return trace ? liveTrace(trace, machine, title).watch(expression) : { values: [] };
    },
    dot: () => (graph().extent.states <= maxNodes ? dotOf(graph()) : ""),
  };
}
