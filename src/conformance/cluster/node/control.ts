/** The requests with which a shell inspects a node and cuts its links. They never reach the node's code. */
import { shorten } from "../../../base/support/index.ts";
import { isRecord, modelValueOf, textOfState, traceValue } from "../../protocol/runtime/index.ts";
import { list, literal, natural, optional, record, type Shape, text } from "../outside/shape.ts";
import type { SystemNode } from "./system.ts";

export interface ControlRequest {
  readonly control: "status" | "state" | "cut" | "heal";
  /** For `state`: where the next piece starts. At 0, the node takes a new snapshot. */
  readonly offset?: number | undefined;
  /** The peers to cut or heal. */
  readonly peers: readonly string[];
}

/** A node's answer to every control request. */
export interface NodeReport {
  readonly cut: readonly string[];
  readonly connected: readonly string[];
  /** For `status`: each field as a name and the text of its value. */
  readonly fields?: readonly (readonly string[])[] | undefined;
  /** For `state`: a piece of the snapshot, and its total length. A Byzantine node has none. */
  readonly snapshot?: { readonly piece: string; readonly length: number } | undefined;
  /** The reason why there are no fields. */
  readonly problem?: string | undefined;
}

export const controlShape = record({
  client: text,
  request: record({ control: literal("status", "state", "cut", "heal"), peers: list(text), offset: optional(natural) }),
});

export const reportShape: Shape<NodeReport> = record({
  cut: list(text),
  connected: list(text),
  fields: optional(list(list(text))),
  snapshot: optional(record({ piece: text, length: natural })),
  problem: optional(text),
});

/** The number of characters that all values of a report may have together, so that it fits into a frame. */
const maxReportLength = 32_000;
/** JSON text has no control characters, so each of its characters takes at most three bytes in a frame. */
const maxSnapshotPiece = 80_000;

/** Returns the fields of the code's `status` or, by default, the model's variables. */
export function statusOf(node: SystemNode, state: unknown): Pick<NodeReport, "fields" | "problem"> {
  try {
    if (node.names.parts.length === 0) return { fields: [["role", "byzantine"]] };
    const status = node.code.status ? node.code.status(state as never, node.me as never) : variablesOf(node, state);
    if (!isRecord(status)) return { problem: "`status` must return an object" };
    const fields = Object.entries(status).filter(([, value]) => value !== undefined);
    const maxLength = Math.floor(maxReportLength / fields.length);
    return { fields: fields.map(([name, value]) => [name, shorten(textOf(value), maxLength)]) };
  } catch (problem) {
    return { problem: shorten(`\`status\` throws ${String(problem)}`, maxReportLength) };
  }
}

/** Serves a snapshot of a node's state in pieces that fit into a frame. */
export class StateSnapshot {
  #text = "";

  pieceAt(offset: number, node: SystemNode, state: unknown): Pick<NodeReport, "snapshot"> {
    if (node.names.parts.length === 0) return {};
    if (offset === 0) this.#text = textOfState(state);
    const { length } = this.#text;
    const piece = this.#text.slice(offset, offset + maxSnapshotPiece);
    if (offset + piece.length >= length) this.#text = "";
    return { snapshot: { piece, length } };
  }
}

function variablesOf({ names: { parts }, code, me }: SystemNode, state: unknown): object {
  const entries = parts.flatMap(({ process, variables }) => {
    const kind = Object.entries(me.names).find(([, name]) => name === process)?.[0];
    const prefix = parts.length > 1 ? `${process}.` : "";
    return variables.map(({ name }) => [`${prefix}${name}`, modelValueOf(code.shows, name, state, kind) ?? null]);
  });
  return Object.fromEntries(entries);
}

/** Formats a value as users type it: a word, `-` for no value, or JSON. */
function textOf(value: unknown): string {
  if (value === null) return "-";
  return typeof value === "string" && /^\p{L}[\p{L}\p{N}_.-]*$/u.test(value)
    ? value
    : JSON.stringify(traceValue(value));
}
