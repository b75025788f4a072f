/** Formats the warnings of `compare` and `simulate` about code that uses a clock, a random source or a timer. */
import type { CodeWarning } from "../../../../instrumentation/interception/index.ts";
import type { Paint } from "../../text/paint.ts";
import { wrap } from "../../text/width.ts";

export const codeWarningLines = (warnings: readonly CodeWarning[], paint: Paint, width: number): readonly string[] =>
  warnings.flatMap(({ message }) =>
    wrap(`warning: ${message}`, width - 4, "  ").map((line) => `  ${paint.warning(line)}`),
  );
