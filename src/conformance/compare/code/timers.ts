/** Extracts the timer effects of a node's steps. */

import type { Step } from "../../protocol/definition/index.ts";
import { canonicalText, partsOfStep, type TypedData } from "../../protocol/runtime/index.ts";
import type { CodeNode } from "./node.ts";

export interface RunningTimer {
  readonly input: TypedData;
  /** Identifies the timer. Starting a timer that is already running restarts it. */
  readonly text: string;
  /** The delay as the code gave it; `null` stops the timer. */
  readonly after: unknown;
}

/** Returns the timers that the steps start or stop. */
export const timersOf = ({ name }: CodeNode, steps: readonly Step[]): readonly RunningTimer[] =>
  steps
    .flatMap((step) => partsOfStep(step, name))
    .flatMap((part) =>
      part.kind === "later"
        ? [{ input: part.input, text: canonicalText(part.input, "a timer"), after: part.after }]
        : [],
    );
