/** What a program must provide to run as a job, and the order of a job's stages. */

export type Kind = "Batch" | "MapReduce" | "Graph";

/** A job's input, divided among its tasks. */
export interface Input {
  readonly splits: readonly string[];
  /** What `format` needs besides the results, such as the names of a graph's vertices. */
  readonly context: string;
}

export interface TaskInput {
  /** Stages and tasks are numbered from 1. */
  readonly stage: number;
  readonly task: number;
  readonly tasks: number;
  /** The task's part of the input. It is empty in a reduce stage. */
  readonly split: string;
  /** One block from each task of the previous stage. */
  readonly blocks: readonly string[];
}

export interface TaskOutput {
  /** One block for each task of the next stage. In the last stage, the task's own block is its result. */
  readonly blocks: readonly string[];
  /** Whether a superstep sent a message to another task. */
  readonly active: boolean;
}

export interface Program {
  readonly kind: Kind;
  /** The name of the optional argument after the file, if there is one. */
  readonly argument?: string;
  /** Runs on the client. Throws an `InputError` if the text is malformed. */
  split(text: string, tasks: number, argument?: string): Input;
  /** Runs on a worker. It must be deterministic, because any attempt of a task may be the one that counts. */
  run(input: TaskInput): TaskOutput;
  /** Runs on the client, and turns the results of the tasks into lines. */
  format(results: readonly string[], context: string): readonly string[];
}

/** An error in a job's input. Its message is meant for the user. */
export class InputError extends Error {}

/** Quotes a piece of input in a message. */
export const quoted = (text: string): string => `\`${text.length > 40 ? `${text.slice(0, 40)}…` : text}\``;

/** Whether the master stores a stage's output. Otherwise it stays in the memory of the workers. */
export const isStored = (kind: Kind, stage: number): boolean => kind === "Batch" || stage % 2 === 0;

export const needsSplit = (kind: Kind, stage: number): boolean => stage === 1 || kind === "Graph";

/** The numbers from 1 to `count`. */
export const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at + 1);

/** The output of a task that has a result and sends nothing. */
export const resultOnly = ({ task, tasks }: TaskInput, result: string): TaskOutput => ({
  blocks: upTo(tasks).map((part) => (part === task ? result : "")),
  active: false,
});

/** Cuts a text into pieces of about equal length. Each cut is made after a match of `separator`. */
export function cutText(text: string, count: number, separator: RegExp): readonly string[] {
  const search = new RegExp(separator, "g");
  let start = 0;
  return upTo(count).map((piece) => {
    const from = start;
    search.lastIndex = Math.max(start, Math.ceil((text.length * piece) / count));
    start = search.test(text) ? search.lastIndex : text.length;
    return text.slice(from, start);
  });
}

export const compareText = (one: string, other: string): number => Number(one > other) - Number(one < other);
