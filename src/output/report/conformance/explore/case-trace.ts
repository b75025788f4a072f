/** The traces that reports show. That of a case of `operations` has the title of its comparison. */
import type { ExploreOutcome } from "../../../../conformance/explore/index.ts";
import { plural } from "../../text/numbers.ts";
import { briefTrace, type ExploredTrace, exploredTrace, type ShowPath } from "./exploration-trace.ts";

const titled =
  (traceOf: typeof exploredTrace) =>
  (outcome: ExploreOutcome, showPath: ShowPath): ExploredTrace | undefined => {
    const trace = traceOf(outcome, showPath);
    const title = outcome.verdict === "violated" ? outcome.counterexample.violation.title : undefined;
    if (!trace || title === undefined) return trace;
    const { delays } = outcome.bounds;
    return { ...trace, title, ...(delays !== undefined && { origin: `at most ${plural(delays, "delay")}` }) };
  };

export const fullTrace = titled(exploredTrace);
export const printedTrace = titled(briefTrace);
