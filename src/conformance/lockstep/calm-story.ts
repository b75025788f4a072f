/**
 * Code that does not come to its goal, for people: the last of its steps since nothing fails any more, and why there are no others
 * that would help. It may be far beyond the model's bounds, so the code's own names and values are shown.
 */
import { dataText, isRecord } from "../protocol/runtime/index.ts";
import { answerText } from "./code/node.ts";
import type { CalmStep, Standstill } from "./goal/calm.ts";
import { inputText, type StepRow } from "./story.ts";

export interface CalmStory {
  /** From where on nothing fails any more. */
  readonly start: string;
  /** The last steps. */
  readonly rows: readonly StepRow[];
  /** Why there are no others. */
  readonly end: string;
}

const mostRows = 6;
/** Of a value: what goes on for ever may also grow for ever. */
const mostLetters = 80;

const endings: Readonly<Record<Standstill["ending"], string>> = {
  rest: "nothing is on its way, and no timer runs",
  round: "everything is as it was before, and goes round for ever",
  endless: "the run was given up; `maxSteps` of the goal allows more",
  breach: "the last one does not keep the contract",
  complaint: "there the code fails",
};

/** `before`: how many steps led to the pair. */
export function calmStory({ steps, silence, ending }: Standstill, before: number, most = mostRows): CalmStory {
  const first = Math.max(0, steps.length - most);
  const lost =
    silence > 0 ? "; but what was on its way is lost, and so is what is sent before timers have run out twice" : "";
  const left = first > 0 ? `; steps ${before + 1} to ${before + first} are left out` : "";
  return {
    start: `from here on nothing fails any more${lost}${left}`,
    rows: steps.slice(first).map((step, at) => rowOf(before + first + at + 1, step)),
    end: `after ${steps.length === 1 ? "1 step" : `${steps.length} steps`} without faults: ${endings[ending]}`,
  };
}

function rowOf(number: number, { before: { node, memory }, input, call }: CalmStep): StepRow {
  const { after, sent, answers, timers } = call;
  const what = {
    [node.name]:
      input.type === "restart"
        ? "comes back"
        : input.type === "start"
          ? "starts"
          : `timer ${inputText(input).replace(/^input /, "")}`,
    client: `is asked: ${inputText(input).replace(/^input /, "")}`,
  };
  return {
    number,
    who: node.name,
    what: what[input.from] ?? `receives ${input.type} from ${input.from}`,
    actions: [],
    changes: [
      ...changes(memory, after.memory),
      ...timers.map(({ input: { type }, after: wait }) => `${wait === null ? "stops" : "starts"} ${type}`),
    ],
    sent: [
      ...sent.map(({ input: message, receiver }) => `${node.name} ─${message.type}→ ${receiver}`),
      ...answers.map((answer) => answerText(node.name, answer)),
    ],
  };
}

function changes(before: unknown, after: unknown): readonly string[] {
  if (!isRecord(before) || !isRecord(after)) return [];
  const text = (value: unknown, name: string) => {
    const whole = typeof value === "string" ? value : dataText(value, name);
    return whole.length > mostLetters ? `${whole.slice(0, mostLetters)}…` : whole;
  };
  return Object.keys({ ...before, ...after }).flatMap((name) => {
    if (dataText(before[name], name) === dataText(after[name], name)) return [];
    return [`${name}: ${text(before[name], name)} → ${text(after[name], name)}`];
  });
}
