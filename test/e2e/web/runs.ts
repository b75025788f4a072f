/** Builds run data by hand for the rendering tests. */
import type { MessageData, ResultData, RunData, StepData } from "../../../src/output/view/run/index.ts";

export const step = (process: string, more?: Partial<StepData>): StepData => ({
  process,
  action: "act",
  kind: "step",
  changes: [],
  messages: [],
  places: [],
  state: { groups: [], inFlight: [] },
  ...more,
});

/** Builds a run. A step can be given as just the name of the process that takes it. */
export const run = (members: string[], steps: readonly (StepData | string)[], more?: Partial<RunData>): RunData => ({
  kind: "finding",
  tone: "bad",
  title: "invariant Safe violated",
  lanes: [{ kind: "Node", members }],
  steps: [
    step("", { kind: "start", action: "start" }),
    ...steps.map((one) => (typeof one === "string" ? step(one) : one)),
  ],
  messages: [],
  operations: [],
  remarks: [],
  blocked: [],
  ...more,
});

export const message = (
  from: string,
  to: string,
  begin: number,
  end?: number,
  more?: Partial<MessageData>,
): MessageData => ({
  from,
  to,
  name: "Ping",
  text: "Ping{round: 1}",
  origin: "sent",
  begin,
  end,
  fate: end === undefined ? "in flight" : "received",
  ...more,
});

export const result = (runs: readonly RunData[], more?: Partial<ResultData>): ResultData => ({
  name: "M",
  tone: "bad",
  verdict: "M fails",
  figures: [],
  notes: [],
  warnings: [],
  runs,
  asked: [{ name: "invariant Safe", tone: "bad", answer: "violated" }],
  ...more,
});
