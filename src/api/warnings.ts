/** How a library call reports the warnings that it has collected. */

import { severityOf } from "../base/source/index.ts";
import { diagnosticText, openWarnings, printableLines, type Warning } from "../output/report/index.ts";
import type { Diagnostic } from "./diagnostic.ts";
import { paint, width } from "./model-file.ts";

/** The `acceptedWarnings` property of a result. */
export interface WithAcceptedWarnings {
  /** The warnings that `// lockstep-ignore` comments accept, each with its reason. Absent if there are none. */
  readonly acceptedWarnings?: readonly (Diagnostic & { readonly reason: string })[];
}

const emittedTexts = new Set<string>();

/** Emits the advice of a call that passes, once in each process, since a test that ignores the result would not show it. */
export function emitAdvice(warnings: readonly Warning[]): void {
  for (const advice of openWarnings(warnings).filter((one) => severityOf(one) === "advice")) {
    const text = printableLines(diagnosticText(advice, paint, width, "warning"));
    if (!emittedTexts.has(text)) process.emitWarning(text, "LockstepWarning");
    emittedTexts.add(text);
  }
}
