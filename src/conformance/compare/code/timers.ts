/** Extracts the timer effects of a node's steps. */

import type { Step } from "../../protocol/definition/index.ts";
import { canonicalText, partsOfStep, type TypedData } from "../../protocol/runtime/index.ts";

export interface RunningTimer {
  readonly input: TypedData;
  /** Identifies the timer. Starting a timer that is already running restarts it. */
  readonly text: string;
  /** The delay as the code gave it; `null` stops the timer. */
  readonly after: unknown;
}

/**
 * Returns a text that is equal for a timer and the input that it delivers. That input comes from the node itself, even
 * if the timer has another `from`, as in `later: { ...input, type: "retry", after: 100 }`.
 */
export const deliveredText = ({ from: _sender, ...fields }: object & { readonly from?: unknown }): string =>
  canonicalText(fields, "a timer");

/** Returns the timers that the steps start or stop. */
export const timersOf = ({ name }: { readonly name: string }, steps: readonly Step[]): readonly RunningTimer[] =>
  steps
    .flatMap((step) => partsOfStep(step, name))
    .flatMap((part) =>
      part.kind === "later"
        ? [{ input: part.input, text: canonicalText(part.input, "a timer"), after: part.after }]
        : [],
    );
