/** Reads the JSON records in which Docker's `json-file` driver and `journalctl -o json` give a program's output. */
import { decodeLine, type Line } from "./decode.ts";
import { isTimestamp, stripColours } from "./decoration.ts";
import { inputLimits } from "./limits.ts";
import { isObject, type JsonObject } from "./parse-json.ts";

/** The output in a record of Docker. Undefined for one with another field, which a service or a log shipper wrote. */
export function dockerOutput(record: JsonObject): string | undefined {
  const { log, stream, time, attrs } = record;
  if (typeof log !== "string" || (stream !== "stdout" && stream !== "stderr")) return undefined;
  return Object.keys(record).length === 2 + Number(isTimestamp(time)) + Number(isObject(attrs)) ? log : undefined;
}

const damaged = (problem: string) => ({ text: "", problem, illegible: true as const });
const isByte = (value: unknown): value is number => typeof value === "number" && value === (value & 0xff);

/**
 * Reads a `MESSAGE` of journald that is not a whole string. It is a list of bytes if it has a colour code or is not UTF-8,
 * and `null` if it is long. A part of a line from Fluent Bit is damaged like one from journald. Undefined for any other record.
 */
export function journalMessage(record: JsonObject): Omit<Line, "number" | "terminated"> | undefined {
  const { MESSAGE: message } = record;
  if (typeof record.log === "string" && ((record.logtag ?? record._p) === "P" || record.partial_message === "true"))
    return damaged("the `log` of this record is only a part of a long line: let the log shipper join the parts");
  if (message === undefined && record.__CURSOR === undefined) return undefined;
  if (message == null) return damaged("this record has no `MESSAGE`: `journalctl` omits a long one without `--all`");
  if (record._LINE_BREAK === "line-max" || record.CONTAINER_PARTIAL_MESSAGE === "true")
    return damaged("the `MESSAGE` of this record is only a part of a long line");
  if (!Array.isArray(message)) return undefined;
  if (!message.every(isByte)) return damaged("this record has several values for `MESSAGE`");
  const line = decodeLine(Uint8Array.from(message), 0, true);
  return { ...line, text: stripColours(line.text) };
}

/** A runtime repeats no key and writes no large number, so the much faster `JSON.parse` loses nothing. */
export function envelopeIn(text: string): JsonObject | undefined {
  try {
    return text[0] === "{" && text.length < inputLimits.recordLength ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}

/** The line after Docker's time, as `--timestamps` prints it. */
export const withTime = (text: string, time?: string): string => (time === undefined ? text : `${time} ${text}`);

/** Returns the line that the program wrote, after Docker's time. */
export function withoutEnvelope(line: Line): Line {
  if (line.time !== undefined) return { ...line, text: withTime(line.text, line.time), time: undefined };
  const record = !line.illegible && line.text.includes("__CURSOR") && envelopeIn(line.text);
  if (!record) return line;
  const message = journalMessage(record);
  if (message?.illegible) return { ...line, problem: message.problem, illegible: true };
  const output = message?.text ?? record.MESSAGE;
  if (typeof output !== "string" || output.trimEnd().includes("\n")) return line;
  const text = output.replace(/\r?\n$/, "");
  return { number: line.number, text, terminated: true, problem: line.problem ?? message?.problem };
}
