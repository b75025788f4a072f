/**
 * Joins the parts in which Kubernetes and Docker store a long line. They cut at a number of bytes, also inside a
 * character, and lines of the other stream may come between the parts.
 */
import { bytesOf, concatBytes, decodeLine, type Line, notUtf8 } from "./decode.ts";
import { runtimePrefix } from "./decoration.ts";
import { inputLimits, lineTooLong } from "./limits.ts";

/** A line of a runtime's file: the program's output between `head` and `tail`. */
interface Part {
  readonly stream: string;
  readonly isLast: boolean;
  readonly head: string;
  readonly tail: string;
}

const dockerHead = /^\{"log": ?"/;
const dockerTail = /", ?"stream": ?"(stdout|stderr)"(?:\}$|, ?"(?:time|attrs)")/;
/** Docker keeps the line end in the last part, and writes this escape sequence only for an invalid byte. */
const dockerLineEnd = /\\n$(?<=[^\\](?:\\\\)*\\n)/;
const dockerInvalidByte = /\\ufffd(?<=[^\\](?:\\\\)*\\ufffd)/;

function partOf(text: string): Part | undefined {
  if (text[0] !== "{") {
    const found = runtimePrefix.exec(text);
    return found
      ? { stream: `${found[1] ?? ""}${found[2]}`, isLast: found[3] === "F", head: found[0], tail: "" }
      : undefined;
  }
  const head = dockerHead.exec(text);
  const tail = head && dockerTail.exec(text);
  if (!tail || !text.endsWith("}")) return undefined;
  const isLast = dockerLineEnd.test(text.slice(0, tail.index));
  return { stream: `Docker ${tail[1]}`, isLast, head: head[0], tail: text.slice(tail.index) };
}

export class SplitLines {
  readonly #begun = new Map<string, { readonly first: Line; readonly contents: Uint8Array[]; length: number }>();

  /** Takes the next line of the file. Returns the whole line that it ends, if any. */
  add(line: Line, bytes: Uint8Array): Line | undefined {
    const part = partOf(line.text);
    if (!part) return line;
    const begun = this.#begun.get(part.stream) ?? { first: line, contents: [], length: 0 };
    let whole = line;
    if (!part.isLast || begun.first !== line) {
      const [head, tail] = [bytesOf(part.head), bytesOf(part.tail)];
      // A byte order mark may precede the head.
      const start = bytes.indexOf(head[0]!) + head.length;
      begun.contents.push(new Uint8Array(bytes.subarray(start, bytes.length - tail.length)));
      begun.length += bytes.length - start - tail.length;
      if (begun.length > inputLimits.lineLength) throw lineTooLong(begun.first.number);
      if (!part.isLast) return void this.#begun.set(part.stream, begun);
      this.#begun.delete(part.stream);
      whole = decodeLine(concatBytes([head, ...begun.contents, tail]), line.number, line.terminated);
    }
    return part.tail !== "" && dockerInvalidByte.test(whole.text)
      ? { problem: notUtf8, invalidBytes: "", ...whole }
      : whole;
  }

  /** Reports the lines whose last part is missing, at the file's last line. */
  *unfinished(number: number): Generator<Line> {
    for (const { first } of this.#begun.values()) {
      const problem = `the file ends before the last part of the split line that begins at line ${first.number}`;
      yield { number, text: first.text, terminated: true, problem, illegible: true };
    }
  }
}
