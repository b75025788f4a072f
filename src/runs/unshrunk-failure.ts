/** Shows the failure of a `system` before it is shrunk, so that a job which is killed meanwhile still has it in its log. */
import timers from "node:timers";
import type { DivergenceExplanation } from "../conformance/compare/index.ts";
import { formatDivergence } from "../output/report/conformance/index.ts";
import { createPaint } from "../output/report/index.ts";
import type { ComparisonRequest } from "./comparison-outcome.ts";

/** A system may install a fake clock. */
const { setTimeout, clearTimeout } = timers;
/** Shrinking usually ends sooner, and its short trace then makes the long one needless. */
const traceMilliseconds = 1000;

/** Prints the title at once, unless `isQuiet`, and the trace if shrinking is slow. */
export const unshrunkPrinter =
  (write: (text: string) => void, width: number, isQuiet: boolean): NonNullable<ComparisonRequest["onFailure"]> =>
  (explanation: DivergenceExplanation, seed: number) => {
    if (!isQuiet) write(`shrinking a failure: ${explanation.title}\n`);
    const origin = `seed ${seed}, before shrinking`;
    const print = (): void =>
      write(`${formatDivergence(explanation, { origin }, createPaint(false), width).join("\n")}\n`);
    const timer = setTimeout(print, traceMilliseconds);
    return () => clearTimeout(timer);
  };
