/** Reads the file that a protocol's command names, with the encodings and checks of the input layer. */
import { constants } from "node:buffer";
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { decodeText, InputError, megabytes, readLines } from "../../input/index.ts";
import { codeOf, type Failure, failureOf } from "../outside/failure.ts";

const maxBytes = constants.MAX_STRING_LENGTH;

/** Returns the text with its own line ends, and without a byte order mark. */
export function readDataFile(path: string): string | Failure {
  const what = `cannot read \`${path}\``;
  const refuse = (reason: string, hint?: string): Failure => ({ about: "usage", failure: `${what}: ${reason}`, hint });
  const tooLarge = refuse(`it is larger than the limit of ${megabytes(maxBytes)}`, "split the file");
  try {
    const stored = readFileSync(path);
    const bytes = stored[0] === 0x1f && stored[1] === 0x8b ? gunzipSync(stored, { maxOutputLength: maxBytes }) : stored;
    if (bytes.length > maxBytes) return tooLarge;
    const open = () => [bytes];
    for (const { number, problem } of readLines(open))
      if (problem !== undefined)
        return refuse(
          problem.replace("this line", `line ${number}`),
          "convert the file to UTF-8, for example with `iconv`",
        );
    return Array.from(decodeText(open), ({ text }) => text)
      .join("")
      .replace(/^\ufeff/, "");
  } catch (error) {
    if (error instanceof InputError) return refuse(error.message, "save it as plain UTF-8 text");
    const code = codeOf(error);
    if (code === "") throw error;
    if (code.endsWith("_TOO_LARGE")) return tooLarge;
    return code.startsWith("Z_") ? refuse("its gzip data is damaged") : failureOf("usage", what, error);
  }
}
