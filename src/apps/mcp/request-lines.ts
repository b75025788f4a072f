/** Splits the server's input into messages, and drops oversized ones, at which the SDK would close the connection. */
import { Transform } from "node:stream";
import type { RequestId } from "@modelcontextprotocol/sdk/types.js";

/** With its line break. */
export const maxRequestBytes = 10 * 2 ** 20;

/** Passes on one whole line at a time. `onOversized` gets the id of a longer one, unless it has none. */
export function requestLines(onOversized: (id: RequestId | undefined) => void): Transform {
  let [pieces, size]: [Buffer[], number] = [[], 0];
  let outline: Outline | undefined;
  return new Transform({
    readableObjectMode: true,
    transform(chunk: Buffer, _encoding, done) {
      for (let start = 0; start < chunk.length; ) {
        const end = chunk.indexOf("\n", start) + 1;
        const piece = chunk.subarray(start, end || chunk.length);
        pieces.push(piece);
        size += piece.length;
        if (size > maxRequestBytes) {
          outline ??= new Outline();
          for (const one of pieces.splice(0)) outline.add(one);
        }
        if (end === 0) break;
        if (outline) onOversized(outline.id);
        else this.push(Buffer.concat(pieces));
        [pieces, size, outline, start] = [[], 0, undefined, end];
      }
      done();
    },
  });
}

const maxOutlineLength = 10_000;

/** The top level of a JSON text, such as `{"params":{},"id":7}`. Clients put the id before or after the large part. */
class Outline {
  #text = "";
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  add(bytes: Buffer): void {
    for (const character of bytes.toString("latin1")) {
      if (!this.#isInString && (character === "}" || character === "]")) this.#depth--;
      if (this.#depth <= 1 && this.#text.length < maxOutlineLength) this.#text += character;
      if (!this.#isInString && (character === "{" || character === "[")) this.#depth++;
      if (character === '"' && !this.#isEscaped) this.#isInString = !this.#isInString;
      this.#isEscaped = character === "\\" && !this.#isEscaped;
    }
  }

  get id(): RequestId | undefined {
    try {
      const { id } = JSON.parse(Buffer.from(this.#text, "latin1").toString());
      return typeof id === "string" || typeof id === "number" ? id : undefined;
    } catch {
      return undefined;
    }
  }
}
