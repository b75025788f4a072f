/** Reads the file that a protocol's command names, with the encodings and checks of the input layer. */
import { constants } from "node:buffer";
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { textDecoder } from "../../../base/source/index.ts";
import { codeOf } from "../../../files/index.ts";
import { InputError, megabytes, readLines } from "../../../traces/input/index.ts";
import type { FileRecord, RecordOptions } from "../../protocol/definition/index.ts";
import { decodeInChild, isBinaryFormat, isRecordFormat, recordFormats } from "../../records/index.ts";
import { type Failure, failureOf, isFailure } from "../outside/failure.ts";

const maxBytes = constants.MAX_STRING_LENGTH;

const refusal = (path: string, reason: string, hint?: string): Failure => ({
  about: "usage",
  failure: `cannot read \`${path}\`: ${reason}`,
  hint,
});

/** Passes the bytes of a file to `decode`, after decompressing gzip. */
function readWith<Data>(path: string, decode: (bytes: Buffer) => Data): Data | Failure {
  const tooLarge = refusal(path, `it is larger than the limit of ${megabytes(maxBytes)}`, "split the file");
  try {
    const stored = readFileSync(path);
    const bytes = stored[0] === 0x1f && stored[1] === 0x8b ? gunzipSync(stored, { maxOutputLength: maxBytes }) : stored;
    return bytes.length > maxBytes ? tooLarge : decode(bytes);
  } catch (error) {
    if (error instanceof InputError) return refusal(path, error.message, "save it as plain UTF-8 text");
    const code = codeOf(error);
    if (code === "") throw error;
    if (code.endsWith("_TOO_LARGE")) return tooLarge;
    if (code.startsWith("Z_")) return refusal(path, "its gzip data is damaged");
    return failureOf("usage", `cannot read \`${path}\``, error);
  }
}

/** Returns the text with its own line ends, and without a byte order mark. */
export const readDataFile = (path: string): string | Failure =>
  readWith(path, (bytes) => {
    for (const { number, problem } of readLines(() => [bytes]))
      if (problem !== undefined)
        return refusal(
          path,
          problem.replace("this line", `line ${number}`),
          "convert the file to UTF-8, for example with `iconv`",
        );
    return textDecoder(bytes).decode(bytes);
  });

/** `decoder` is the script that decodes the formats. */
export function readDataRecords(
  path: string,
  options: RecordOptions,
  decoder: string,
): readonly FileRecord[] | Failure {
  const { format, required = [], optional = [] } = options;
  if (!isRecordFormat(format))
    return refusal(path, `\`${format}\` is not a format`, `the formats are ${recordFormats.join(", ")}`);
  const content = isBinaryFormat(format) ? readWith(path, (bytes) => bytes) : readDataFile(path);
  if (isFailure(content)) return content;
  const decoded = decodeInChild(decoder, { path, content, format, required, optional });
  return "records" in decoded ? decoded.records : { about: "usage", failure: decoded.problem, hint: decoded.hint };
}
