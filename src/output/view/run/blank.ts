/** Default values for the fields of results, runs and steps. */
import type { RunData, StepData } from "./data.ts";

export const emptyResult = { figures: [], notes: [], warnings: [], runs: [], asked: [] } as const;

export const emptyRun = {
  kind: "finding",
  tone: "bad",
  lanes: [],
  steps: [],
  messages: [],
  operations: [],
  remarks: [],
  blocked: [],
} as const;

export const emptyStep = {
  kind: "step",
  changes: [],
  messages: [],
  places: [],
  state: { groups: [], inFlight: [] },
} as const;

export const startStep: StepData = { ...emptyStep, kind: "start", process: "", action: "start" };

/** Adds a lane for each sender, receiver or client that is not a process of the model. */
export function withLanes(run: RunData): RunData {
  const names = new Set([
    ...run.operations.map(({ client }) => client),
    ...run.messages.flatMap(({ from, to }) => [from, to]),
  ]);
  for (const name of run.lanes.flatMap(({ members }) => members)) names.delete(name);
  if (names.size === 0) return run;
  const members = [...names].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return { ...run, lanes: [...run.lanes, { kind: "clients", members }] };
}
