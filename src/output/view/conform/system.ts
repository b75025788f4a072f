/** Converts the failed run of a real system to a run for the web UI. It has no messages, and calls that overlap are bars. */
import type { SystemFailure } from "../../../conformance/system/index.ts";
import { divergenceExtent } from "../../report/conformance/index.ts";
import { emptyRun, emptyStep, startStep, withLanes } from "../run/blank.ts";
import type { OperationData, RunData, StepData } from "../run/data.ts";
import { lineRange } from "../run/line-ranges.ts";
import { stateData } from "../run/state.ts";
import { linesOfSteps } from "../run/step-lines.ts";
import { laneMark, lanesOf } from "../run/trace-run.ts";
import { remarksOf, stepOf } from "./explanation.ts";

export function systemRun(failure: SystemFailure, again: string | undefined, origin: string): RunData {
  const { explanation, path, machine, span } = failure;
  const [{ model }, { rows }] = [machine, explanation];
  const place = span && lineRange(span);
  const first = rows[0]?.number ?? 1;
  const steps: StepData[] = [{ ...startStep, state: stateData(path[first - 1]!.state, machine) }];
  const operations: OperationData[] = [];
  for (let number = first; number <= (rows.at(-1)?.number ?? 0); number++) {
    const { state, steps: taken, previous } = path[number]!;
    const calls = rows.filter((row) => row.number === number);
    const fails = number === rows.at(-1)!.number || undefined;
    const lines = linesOfSteps({ model, initial: previous!.state, steps: taken }, model).flat();
    const ending = { fails, places: fails && place ? [place, ...lines] : lines, state: stateData(state, machine) };
    const label = steps.length === number && !calls[0]!.overlap ? {} : { label: String(number) };
    if (!calls[0]!.overlap) {
      const mark = taken[0] && laneMark(taken[0].label, model);
      steps.push({ ...stepOf(calls[0]!, fails), ...mark, ...label, ...ending });
      continue;
    }
    // Each start and each end is a step, on the lane of its call. A call without a known end gets the last steps.
    const events = calls
      .flatMap((row) => [
        { row, time: row.overlap!.start, isEnd: false },
        { row, time: row.overlap!.end ?? Number.MAX_SAFE_INTEGER, isEnd: true },
      ])
      .sort((one, other) => one.time - other.time);
    const [offset, before] = [steps.length, stateData(previous!.state, machine)];
    for (const [at, { row, isEnd }] of events.entries()) {
      const { name, end } = row.overlap!;
      const begin = offset + events.findIndex((event) => event.row === row);
      const step = isEnd ? stepOf(row, fails) : { ...emptyStep, process: row.who };
      const action = `${name} ${isEnd ? (end === undefined ? "has no answer:" : "returns:") : "starts:"} ${row.what}`;
      steps.push({ ...step, ...label, lane: name, action, state: before, ...(at === events.length - 1 && ending) });
      if (isEnd) operations.push({ client: name, text: row.what, begin, end: offset + at, fails });
    }
  }
  return withLanes({
    ...{ ...emptyRun, title: explanation.title, place, lanes: lanesOf(model), steps, operations },
    extent: divergenceExtent(explanation, origin),
    remarks: remarksOf(explanation, again),
  });
}
