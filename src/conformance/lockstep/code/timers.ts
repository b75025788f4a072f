/** What steps do to the timers of their node. */

import type { Step } from "../../protocol/definition/index.ts";
import { dataText, partsOfStep, type TypedData } from "../../protocol/runtime/index.ts";
import type { CodeNode } from "./node.ts";

export interface RunningTimer {
  readonly input: TypedData;
  /** Equal for equal inputs: a timer that runs already starts anew. */
  readonly text: string;
  /** As the code says it: `null` stops it. */
  readonly after: unknown;
}

/** What steps of a node start, and stop. */
export const timersOf = ({ name }: CodeNode, steps: readonly Step[]): readonly RunningTimer[] =>
  steps
    .flatMap((step) => partsOfStep(step, name))
    .flatMap((part) =>
      part.kind === "later" ? [{ input: part.input, text: dataText(part.input, "a timer"), after: part.after }] : [],
    );
