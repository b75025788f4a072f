/**
 * Structured control flow with symbolic labels. A WebAssembly branch identifies its target by nesting depth, but code
 * here is built from the inside out, before the depth is known. So a branch names a `Label`, and `resolve` computes the
 * depths when the function is complete. The same fragment may be used in several positions.
 */
import { assert } from "../../../base/support/index.ts";
import { ByteWriter } from "./bytes.ts";
import type { Code, Labelled, ValueType } from "./instructions.ts";
import { unsigned, valueType } from "./instructions.ts";

/** A branch target: the end of a block, or the start of a loop. */
export class Label {
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

const noResult = 0x40;
const resultOf = (result: ValueType | undefined): number => (result ? valueType(result) : noResult);

const region = (label: Label | undefined, body?: Code): Labelled => ({ label, body });

/** A block. A jump to `label` exits it. */
export const block = (label: Label, body: Code, result?: ValueType): Code => [
  0x02,
  resultOf(result),
  region(label, body),
  0x0b,
];

/** A loop. A jump to `label` starts the next iteration, and reaching the end of the body exits. */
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

/** Resolves all labels in a function body to branch depths. */
export const resolve = (body: Code): Code => [flatten(body)];

/** Flattens code to bytes, resolving its labels. */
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
  assert(at >= 0, `the jump to ${label?.name} is inside that label's block`);
  write(unsigned(enclosing.length - 1 - at), writer, enclosing);
}
