/**
 * Restores a program's lines from the files of Kubernetes and Docker. They cut a long line at a number of bytes, also
 * inside a character, and lines of the other stream may come between the parts.
 */
import { bytesOf, concatBytes, decodeLine, type Line } from "./decode.ts";
import { runtimePrefix } from "./decoration.ts";
import { dockerOutput, envelopeIn } from "./envelopes.ts";
import { inputLimits, lineTooLong } from "./limits.ts";

/** A line of a runtime's file. `head` is the prefix of Kubernetes, which stays in the restored line. */
interface Part {
  readonly stream: string;
  readonly isLast: boolean;
  readonly head: string;
  readonly time: string | undefined;
  /** Text only if it is one valid line with its line end, which need not be decoded again. */
  readonly content: Uint8Array | string;
}

/** Docker writes this escape sequence only for an invalid byte. */
const dockerInvalidByte = /\\ufffd(?<=[^\\](?:\\\\)*\\ufffd)/g;
const plainLine = /^[^\r\n\0\ufeff\ud800-\udfff]*\n$/;
/** The parts of a line are written at once. After a longer pause, a part begins another line. */
const maxPauseMilliseconds = 1000;

function partOf({ text, problem, illegible }: Line, bytes: Uint8Array | undefined): Part | undefined {
  if (text[0] !== "{") {
    const [head, container = "", time, stream, tag] = runtimePrefix.exec(text) ?? [];
    if (head === undefined) return undefined;
    // A byte order mark may precede the head.
    const all = bytes ?? bytesOf(text);
    const content = new Uint8Array(all.subarray(all.indexOf(head.charCodeAt(0)) + head.length));
    return { stream: container + stream, isLast: tag === "F", head: `${container}${time} ${stream} F `, time, content };
  }
  if (illegible || !text.includes('"stream"') || !text.includes('"log"')) return undefined;
  // The lone surrogates U+DC80 to U+DCFF carry bytes through the JSON parser.
  const json = problem
    ? Array.from(bytes!, (byte) => String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte)).join("")
    : text;
  const record = envelopeIn(json.replace(dockerInvalidByte, "\udcff"));
  const log = record && dockerOutput(record);
  if (log === undefined) return undefined;
  const bytesIn = (piece: string, at: number) => (at % 2 ? Uint8Array.of(piece.charCodeAt(0)) : bytesOf(piece));
  const content = plainLine.test(log) ? log : concatBytes(log.split(/([\udc80-\udcff])/u).map(bytesIn));
  const { stream, time, attrs } = record as { stream: string; time?: string; attrs?: object };
  // Docker always writes the time, so a record without one is not a part.
  const isLast = time === undefined || log.endsWith("\n");
  return { stream: attrs ? stream + JSON.stringify(attrs) : `Docker ${stream}`, isLast, head: "", time, content };
}

interface BegunLine {
  readonly number: number;
  readonly contents: Uint8Array[];
  last: Part;
  length: number;
}

export class SplitLines {
  readonly #begun = new Map<string, BegunLine>();
  #previous: Part | undefined;

  /**
   * Takes the next line of the file, with its bytes unless it is valid. Returns the whole lines that it ends, or undefined
   * if it is whole itself.
   */
  add(line: Line, bytes?: Uint8Array, isAfterReturn = false): readonly Line[] | undefined {
    let part = partOf(line, bytes);
    // For Kubernetes, a CR in a part is output like any other.
    if (!part && isAfterReturn && this.#previous?.head && !this.#previous.isLast)
      part = { ...this.#previous, content: concatBytes([Uint8Array.of(0x0d), bytes ?? bytesOf(line.text)]) };
    this.#previous = part;
    if (!part || (part.head && part.isLast && !this.#begun.has(part.stream))) return undefined;
    const { content, time } = part;
    let begun = this.#begun.get(part.stream);
    if (!begun && typeof content === "string")
      return [{ number: line.number, text: content.slice(0, -1), terminated: true, time }];
    const isLate = begun && Math.abs(Date.parse(time!) - Date.parse(begun.last.time!)) > maxPauseMilliseconds;
    const lost = isLate ? withoutLastPart(begun!, line.number) : [];
    if (!begun || isLate) begun = { number: line.number, contents: [], last: part, length: 0 };
    begun.contents.push(typeof content === "string" ? bytesOf(content) : content);
    begun.last = part;
    begun.length += content.length;
    if (begun.length > inputLimits.lineLength) throw lineTooLong(begun.number);
    if (part.isLast) this.#begun.delete(part.stream);
    else this.#begun.set(part.stream, begun);
    return part.isLast ? [...lost, ...linesOf(begun, line.number, line.terminated || !part.head)] : lost;
  }

  /** Reports the lines whose last part is missing, at the file's last line. */
  unfinished(number: number): readonly Line[] {
    return [...this.#begun.values()].flatMap((begun) => withoutLastPart(begun, number));
  }
}

/** The output may have line ends of its own. */
function linesOf({ contents, last: { head, time } }: BegunLine, number: number, terminated: boolean): readonly Line[] {
  const bytes = concatBytes([bytesOf(head), ...contents]);
  const lines: Line[] = [];
  for (let start = 0, end = 0; end <= bytes.length; end++) {
    if (end < bytes.length && bytes[end] !== 0x0a && bytes[end] !== 0x0d) continue;
    if (end > start || (end === bytes.length && lines.length === 0))
      lines.push({ ...decodeLine(bytes.subarray(start, end), number, terminated), time: head ? undefined : time });
    start = end + 1;
  }
  return lines;
}

function withoutLastPart(begun: BegunLine, number: number): readonly Line[] {
  const lines = linesOf(begun, number, true);
  const problem = `the last part of the split line that begins at line ${begun.number} is missing`;
  return lines.with(-1, { ...lines.at(-1)!, problem, illegible: true });
}
