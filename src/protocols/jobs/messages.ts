/** The messages between nodes, with the data that the model omits, and the messages between clients and the master. */
import type { NodeContext } from "lockstep";
import type { Master, Worker } from "./model.ts";
import { compareText } from "./program.ts";

export type WorkerName = Worker["name"];
export type Status = Master["state"]["jobs"][number]["status"];

/** A task of a job, or its output. `job` is an id that the client chose. */
export type Work = Worker<string>["state"]["outputs"][number];

export const keyOf = ({ job, stage, task }: Work): string => `${job} ${stage} ${task}`;
export const isSameWork = (one: Work, other: Work): boolean =>
  one.job === other.job && one.stage === other.stage && one.task === other.task;

/** The task of the previous stage that `work` reads a block from. */
export const sourceOf = ({ job, stage }: Work, task: number): Work => ({ job, stage: stage - 1, task });

/** Sorts a list that stands for a set, so that equal sets give equal states. */
export const sorted = <Item>(items: readonly Item[], key: (item: Item) => string): readonly Item[] =>
  items.toSorted((one, other) => compareText(key(one), key(other)));

interface Payloads {
  /** `split` is empty if it is `cached` or not needed, and `blocks` is empty if they must be fetched. */
  readonly Assign: { readonly program: string; readonly split: string; readonly blocks: readonly string[] };
  readonly Data: { readonly block: string };
  /** `blocks` is empty if the output stays on the worker. */
  readonly Done: { readonly blocks: readonly string[] };
  readonly Failed: { readonly error: string };
}

type WithPayload<Message> = Message extends { readonly type: infer Type }
  ? Type extends keyof Payloads
    ? Message & { readonly type: Type } & Payloads[Type]
    : Message & { readonly type: Type }
  : never;

/** A process type of the model, with payloads in its messages. */
export type WithPayloads<Kind extends Master<string> | Worker<string>> = Omit<Kind, "inputs" | "sends"> & {
  readonly inputs: WithPayload<Kind["inputs"]>;
  readonly sends: WithPayload<Kind["sends"]>;
};

/** What the model and the traces see of each message. */
export const messages = {
  Assign: ({ program: _program, split: _split, blocks: _blocks, ...seen }: Payloads["Assign"]) => seen,
  Data: ({ block: _block, ...seen }: Payloads["Data"]) => seen,
  Done: ({ blocks: _blocks, ...seen }: Payloads["Done"]) => seen,
  Failed: ({ error: _error, ...seen }: Payloads["Failed"]) => seen,
};

/** A job's context and its splits or results, joined so that they can be sent in pieces. */
export interface Packed {
  readonly lengths: readonly number[];
  readonly text: string;
}

/** The size of a piece in JSON. It leaves room for the other fields in a client's frame of 256 KB. */
export const pieceBytes = 200_000;

/** The piece of a text that starts at `offset`, with at most `length` characters. */
export function pieceOf(text: string, offset: number, length = pieceBytes): string {
  const piece = text.slice(offset, offset + length);
  const bytes = new TextEncoder().encode(JSON.stringify(piece)).length;
  return bytes <= pieceBytes ? piece : pieceOf(text, offset, Math.floor((0.9 * piece.length * pieceBytes) / bytes));
}

/** Says why data does not fit in a message between nodes, if so. Its task would occupy a slot forever. */
export function whyTooLarge(what: string, data: unknown, { maxMessageSize }: Pick<NodeContext, "maxMessageSize">) {
  if (maxMessageSize === undefined) return undefined;
  const [size, limit] = [new TextEncoder().encode(JSON.stringify(data)).length, maxMessageSize - maxHeaderSize];
  return size > limit ? `${what} has ${size} bytes, and the limit is ${limit}; raise \`--max-data\`` : undefined;
}

/** An upper bound for the other fields of a message, in bytes. */
const maxHeaderSize = 4096;

export const pack = (parts: readonly string[]): Packed => ({
  lengths: parts.map(({ length }) => length),
  text: parts.join(""),
});

export const totalLength = (lengths: readonly number[]): number => lengths.reduce((sum, length) => sum + length, 0);

export const unpack = ({ lengths, text }: Packed): readonly string[] =>
  lengths.map((_, at) => text.slice(totalLength(lengths.slice(0, at)), totalLength(lengths.slice(0, at + 1))));

/** A piece of a packed text. */
type Piece = Packed & { readonly offset: number };

/** Users refer to a job by its number, which counts from 1. `null` is the latest job. */
export type Request =
  | ({ readonly type: "upload"; readonly id: string; readonly program: string } & Piece)
  | { readonly type: "describe" | "discard"; readonly number: number | null }
  | { readonly type: "download"; readonly number: number; readonly offset: number };

export interface Summary {
  readonly number: number;
  readonly program: string;
  readonly status: Status;
  readonly stage: number;
  /** The number of finished tasks in that stage. */
  readonly finished: number;
  readonly workers: number;
  readonly error: string | null;
}

export type Response =
  | { readonly type: "received"; readonly id: string; readonly offset: number }
  | { readonly type: "accepted"; readonly id: string; readonly number: number }
  | ({ readonly type: "summary" } & Summary)
  | ({ readonly type: "piece"; readonly number: number } & Piece)
  | { readonly type: "discarded"; readonly number: number }
  | { readonly type: "refused"; readonly reason: string };
