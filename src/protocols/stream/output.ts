/** Checks of a finished run, against a sequential computation that shares no code with the operator. */
import { type FinishedRun, isSame, type Protocol } from "lockstep";
import type { CoordinatorState } from "./coordinator.ts";
import type { OperatorState } from "./operator.ts";
import type { SourceState } from "./source.ts";

type States = FinishedRun["states"];

const sourcesIn = (states: States): readonly (readonly [string, SourceState])[] =>
  [...states].filter(([name]) => name !== "coordinator" && name !== "operator");

/** Describes why the job has not ended, or returns undefined if it has. */
export function unfinished(states: States): string | undefined {
  const coordinator: CoordinatorState | undefined = states.get("coordinator");
  const operator: OperatorState | undefined = states.get("operator");
  if (!coordinator || !operator) return "the coordinator or the operator is down";
  const { ended, transaction } = coordinator.latest;
  const live = coordinator.sources.find((name) => !ended.includes(name));
  if (live) return `no checkpoint has the end of ${live}`;
  if (coordinator.latest.open.length > 0) return "windows are still open at the end of the input";
  if (sourcesIn(states).length < Object.keys(coordinator.latest.offsets).length) return "a source is down";
  return (operator.output.at(-1)?.transaction ?? 0) < transaction
    ? `transaction ${transaction} is not published`
    : undefined;
}

/** The events that the job has consumed. One is late if its source had an event more than `Delay` windows later. */
function expectedEvents({ states, parameters: { WindowSize, Delay } }: FinishedRun) {
  const { offsets } = (states.get("coordinator") as CoordinatorState).latest;
  return sourcesIn(states).flatMap(([name, { log }]) => {
    let newest = 0;
    return log.slice(0, offsets[name]).map(({ time, key }) => {
      const window = Math.floor(time / WindowSize);
      newest = Math.max(newest, window);
      return { window, key, isLate: window < newest - Delay };
    });
  });
}

type Counted = ReturnType<typeof expectedEvents>[number];

const publishedEvents = ({ states }: FinishedRun): readonly Counted[] =>
  (states.get("operator") as OperatorState).output.flatMap(({ window, counts, late }) =>
    counts.flatMap(([key, count]) => Array<Counted>(count).fill({ window, key, isLate: late !== null })),
  );

/** Describes the first event that is published too often or too rarely. */
function difference(run: FinishedRun, describe: (event: Counted) => string): string | undefined {
  const surplus = new Map<string, number>();
  const add = (event: Counted, count: number) =>
    surplus.set(describe(event), (surplus.get(describe(event)) ?? 0) + count);
  for (const event of publishedEvents(run)) add(event, 1);
  for (const event of expectedEvents(run)) add(event, -1);
  const [text, count = 0] = [...surplus].find(([, count]) => count !== 0) ?? [];
  return text && `the count of ${text} is ${Math.abs(count)} too ${count > 0 ? "high" : "low"}`;
}

export const output: Protocol["output"] = {
  "each event is published once": (run) => difference(run, ({ window, key }) => `${key} in window ${window}`),

  "each window is published once, in order": ({ states }) => {
    const windows = (states.get("operator") as OperatorState).output.filter(({ late }) => !late);
    const wrong = windows.find(({ window }, at) => at > 0 && window <= windows[at - 1]!.window);
    return wrong && `window ${wrong.window} is published again or out of order`;
  },

  // If the watermark may pass a source that is idle or left out, lateness depends on timing.
  "the late events are those of the sequential computation": (run) => {
    const { parameters, requests, hasAllMessages } = run;
    const mayHaveMerged = hasAllMessages ? requests.some(({ type }) => type === "merge") : parameters.Merges > 0;
    if (parameters.DetectsIdle || mayHaveMerged) return undefined;
    return difference(run, ({ window, key, isLate }) => `${isLate ? "late" : "timely"} ${key} in window ${window}`);
  },

  "each acknowledged batch is in its source once": ({ states, requests, responses, hasAllMessages }) => {
    if (!hasAllMessages) return undefined;
    const isAcknowledged = ({ from, sequence }: { readonly from: string; readonly sequence: number }) =>
      responses.some((answer) => answer.type === "appended" && answer.to === from && answer.sequence === sequence);
    // The workload never emits two equal events.
    const wrong = requests
      .filter((request) => request.type === "append" && isAcknowledged(request))
      .find(
        ({ to, events }) => (states.get(to) as SourceState).log.filter((one) => isSame(one, events[0])).length !== 1,
      );
    return wrong && `batch ${wrong.sequence} of ${wrong.from} is not in ${wrong.to} exactly once`;
  },
};
