/** Recognizes the exceptions with which Node refuses oversized input. They are not bugs in Lockstep. */
import { type Diagnostic, isStackOverflow, takeDeepest, tooDeepError } from "../../../base/source/index.ts";
import { isError } from "../../../base/support/index.ts";
import { maxTextBytes, sizeText } from "../../../host/text-limit.ts";

export function oversizedError(error: unknown): Diagnostic | undefined {
  if (isStackOverflow(error)) return tooDeepError(takeDeepest());
  if (!isError(error) || error.message !== "Invalid string length") return undefined;
  return {
    rule: "file-size",
    message: `a trace or report would be larger than the limit of ${sizeText(maxTextBytes)}`,
    hint: "use smaller sizes",
  };
}
