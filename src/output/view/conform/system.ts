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
  const last = rows.at(-1);
  const start = first > 1 && { number: first - 1, action: `after step ${first - 1}` };
  const steps: StepData[] = [{ ...startStep, ...start, state: stateData(path[first - 1]!.state, machine) }];
  const operations: OperationData[] = [];
  for (let number = first; number <= (last?.number ?? 0); number++) {
    const { state, steps: taken, previous } = path[number]!;
    const calls = rows.filter((row) => row.number === number);
    const lines = linesOfSteps({ model, initial: previous!.state, steps: taken }, model).flat();
    const placesOf = (fails?: boolean) => (fails && place ? [place, ...lines] : lines);
    const ending = {
      state: stateData(state, machine),
      ...(calls.at(-1)!.unshown && {
        stateNote: `the state before step ${number}; the system did not show the next one`,
      }),
    };
    if (!calls[0]!.overlap) {
      const fails = calls[0] === last || undefined;
      const mark = taken[0] && laneMark(taken[0].label, model);
      const numbered = steps.length !== number && { number, label: String(number) };
      steps.push({ ...stepOf(calls[0]!, fails), ...mark, ...numbered, fails, places: placesOf(fails), ...ending });
      continue;
    }
    // Each start and each end is a row, on the lane of its call. A call without a known end gets the last rows.
    const events = calls
      .flatMap((row) => [
        { row, time: row.overlap!.start, isEnd: false },
        { row, time: row.overlap!.end ?? Number.MAX_SAFE_INTEGER, isEnd: true },
      ])
      .sort((one, other) => one.time - other.time);
    const offset = steps.length;
    const during = { state: stateData(previous!.state, machine), stateNote: `the state before step ${number}` };
    for (const [at, { row, isEnd }] of events.entries()) {
      const { name, end } = row.overlap!;
      const begin = offset + events.findIndex((event) => event.row === row);
      const [fails, isLast] = [(isEnd && row.fails) || undefined, at === events.length - 1];
      steps.push({
        ...(isEnd ? stepOf(row, number === last!.number) : { ...emptyStep, process: row.who }),
        ...{ number, label: at === 0 ? String(number) : "", lane: name, fails },
        action: `${name} ${isEnd ? (end === undefined ? "has no answer:" : "ends:") : "starts:"} ${row.what}`,
        places: fails || isLast ? placesOf(fails) : [],
        ...(isLast ? ending : during),
      });
      if (isEnd) operations.push({ client: name, text: row.what, begin, end: offset + at, fails });
    }
  }
  return withLanes({
    ...{ ...emptyRun, title: explanation.title, place, lanes: lanesOf(model), steps, operations },
    extent: divergenceExtent(explanation, origin),
    remarks: remarksOf(explanation, again),
  });
}
