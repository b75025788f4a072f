/** Reads the JSON records in which Docker's `json-file` driver and `journalctl -o json` give a program's output. */
import { decodeLine, type Line } from "./decode.ts";
import { stripColours } from "./decoration.ts";
import { inputLimits } from "./limits.ts";
import type { JsonObject } from "./parse-json.ts";

/** The output in a record of Docker, or undefined for another record. */
export const dockerOutput = ({ log, stream }: JsonObject): string | undefined =>
  typeof log === "string" && (stream === "stdout" || stream === "stderr") ? log : undefined;

const isByte = (value: unknown): value is number => typeof value === "number" && value === (value & 0xff);

/**
 * Reads a `MESSAGE` of journald that is not a whole string. It is a list of bytes if it has a colour code or is not UTF-8,
 * and `null` if it is long. Undefined for any other record.
 */
export function journalMessage(record: JsonObject): Omit<Line, "number" | "terminated"> | undefined {
  const { MESSAGE: message } = record;
  if (message === undefined && record.__CURSOR === undefined) return undefined;
  const damaged = (problem: string) => ({ text: "", problem, illegible: true as const });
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
