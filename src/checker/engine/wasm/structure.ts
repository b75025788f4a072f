/**
 * Blocks, loops and jumps with labels that are objects. WebAssembly counts the blocks between a jump and its target;
 * code here is built from the inside out, where nobody knows yet how deep it will lie, so jumps name their label and
 * `resolve` counts when the function is complete. A piece of code may stand in several places.
 */
import { assert } from "../../../base/source/index.ts";
import { ByteWriter } from "./bytes.ts";
import type { Code, Labelled, ValueType } from "./instructions.ts";
import { unsigned, valueType } from "./instructions.ts";

/** What can be jumped to: the end of a block or `when`, the start of a loop. */
export class Label {
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

const noResult = 0x40;
const resultOf = (result: ValueType | undefined): number => (result ? valueType(result) : noResult);

const region = (label: Label | undefined, body?: Code): Labelled => ({ label, body });

/** A jump to `label` leaves the block. */
export const block = (label: Label, body: Code, result?: ValueType): Code => [
  0x02,
  resultOf(result),
  region(label, body),
  0x0b,
];

/** A jump to `label` starts the body again; reaching its end leaves it. */
export const loop = (label: Label, body: Code): Code => [0x03, noResult, region(label, body), 0x0b];

export const when = (condition: Code, then: Code, otherwise?: Code, result?: ValueType): Code => [
  condition,
  0x04,
  resultOf(result),
  region(undefined, then),
  otherwise ? [0x05, region(undefined, otherwise)] : [],
  0x0b,
];

export const jump = (label: Label): Code => [0x0c, region(label)];
export const jumpIf = (condition: Code, label: Label): Code => [condition, 0x0d, region(label)];

/** The body of a function: all jumps with their depths. */
export const resolve = (body: Code): Code => [flatten(body)];

/** All bytes of a piece of code, in order. */
export function flatten(code: Code): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter();
  write(code, writer, []);
  return writer.written;
}

function write(code: Code, writer: ByteWriter, enclosing: (Label | undefined)[]): void {
  for (let at = 0; at < code.length; at++) {
    const part = code[at];
    if (typeof part === "number") writer.push(part);
    else if (Array.isArray(part)) write(part, writer, enclosing);
    else if (part instanceof Uint8Array) writer.append(part);
    else writeLabelled(part as Labelled, writer, enclosing);
  }
}

function writeLabelled({ label, body }: Labelled, writer: ByteWriter, enclosing: (Label | undefined)[]): void {
  if (body) {
    enclosing.push(label);
    write(body, writer, enclosing);
    enclosing.pop();
    return;
  }
  const at = enclosing.lastIndexOf(label);
  assert(at >= 0, `a jump to ${label?.name}, which is not around it`);
  write(unsigned(enclosing.length - 1 - at), writer, enclosing);
}
