/**
 * Formats a fault-free run that fails to reach the goal: its last steps, and why no further step helps. The run may be
 * far beyond the model's bounds, so the implementation's own names and values are shown.
 */
import { truncate } from "../../base/support/index.ts";
import { canonicalText, isRecord } from "../protocol/runtime/index.ts";
import { answerText } from "./code/node.ts";
import type { Livelock } from "./goal/fault-free-run.ts";
import type { FaultFreeStep } from "./goal/timed-nodes.ts";
import { inputText, readingsText, type StepRow } from "./trace-rows.ts";

export interface FaultFreeTrace {
  /** The line that marks the start of the fault-free phase. */
  readonly start: string;
  /** The last steps. */
  readonly rows: readonly StepRow[];
  /** The line that explains why the run ends. */
  readonly end: string;
}

const maxRows = 6;
/** The maximum displayed length of a value, which can grow without bound in an endless run. */
const maxValueLength = 80;

const endings: Readonly<Record<Livelock["ending"], string>> = {
  rest: "no message is in flight and no timer is running",
  round: "the state repeats, so the run cycles forever",
  endless: "the run was abandoned; raise the goal's `maxSteps` to allow more",
  breach: "the last step violates the contract",
  complaint: "the code fails in the next step",
  output: "the goal is reached",
};

/** `before` is the number of steps that led to the product state where the run starts. */
export function formatFaultFreeRun(
  { steps, silence, ending }: Livelock,
  before: number,
  rowLimit = maxRows,
): FaultFreeTrace {
  const first = Math.max(0, steps.length - rowLimit);
  const lost =
    silence > 0 ? "; but in-flight messages are lost, and so is everything sent until timers have expired twice" : "";
  const left = first > 0 ? `; steps ${before + 1} to ${before + first} are omitted` : "";
  return {
    start: `no more faults from here on${lost}${left}`,
    rows: steps.slice(first).map((step, at) => rowOf(before + first + at + 1, step)),
    end: `after ${steps.length === 1 ? "1 step" : `${steps.length} steps`} without faults: ${endings[ending]}`,
  };
}

function rowOf(number: number, { before: { node, memory }, input, readings, call }: FaultFreeStep): StepRow {
  const { after, sent, answers, timers } = call;
  const what = {
    [node.name]:
      input.type === "restart"
        ? "restarts"
        : input.type === "start"
          ? "starts"
          : inputText(input).replace(/^input /, "timer "),
    client: `receives request ${inputText(input).replace(/^input /, "")}`,
  };
  return {
    number,
    who: node.parts.find(({ name }) => name === input.to)?.name ?? node.name,
    what: (what[input.from] ?? `receives ${input.type} from ${input.from}`) + readingsText(readings),
    actions: [],
    changes: [
      ...changes(memory, after.memory),
      ...timers.map(({ input: { type }, after: wait }) => `${wait === null ? "stops" : "starts"} ${type}`),
    ],
    sent: [
      ...sent.map(({ input: message, receiver }) => `${message.from} ─${message.type}→ ${receiver}`),
      ...answers.map((answer) => answerText(node.name, answer)),
    ],
  };
}

function changes(before: unknown, after: unknown): readonly string[] {
  if (!isRecord(before) || !isRecord(after)) return [];
  const text = (value: unknown, name: string) =>
    truncate(typeof value === "string" ? value : canonicalText(value, name), maxValueLength);
  return Object.keys({ ...before, ...after }).flatMap((name) => {
    if (canonicalText(before[name], name) === canonicalText(after[name], name)) return [];
    return [`${name}: ${text(before[name], name)} → ${text(after[name], name)}`];
  });
}
