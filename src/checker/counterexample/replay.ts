/**
 * Replays a saved trace on the current model. The saved states need not recur: an edit may change them and leave the
 * bug in place. So a replay follows the saved actions, and gives one of three answers.
 */

import type { Span } from "../../base/source/index.ts";
import { marksDuplicates } from "../../language/ir/index.ts";
import type { Machine } from "../interpreter/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import type { ItfDocument, TraceOrigin } from "./itf/document.ts";
import { type Departures, followActions, isWithinConstraints } from "./replay-paths.ts";
import { decodeState, duplicatesIn, lacksForgeries, similarTo, takeSteps } from "./replay-steps.ts";
import { type Absence, anyViolation, isFinding, savedViolation } from "./replay-violation.ts";
import { runsLike } from "./unmarked-trace.ts";
import type { Finding } from "./verdict.ts";

export type Replay = Departures &
  (
    | {
        /** The steps still lead to the violation, perhaps sooner. */
        readonly kind: "confirmed";
        readonly finding: Finding;
        /** Absent if the finding is the saved trace. */
        readonly difference?: string;
      }
    | {
        /** This step cannot be taken after `trace`, which is absent if the model has no initial state. */
        readonly kind: "impossible";
        readonly step: number;
        readonly trace?: Trace;
        readonly reason: string;
        /** The false guard, or the statement that fails. */
        readonly span?: Span;
        /** Why the violation may still be there. */
        readonly doubt?: string;
      }
    /** All steps can be taken, and do not lead to the saved violation. */
    | ({ readonly kind: "possible"; readonly trace: Trace } & Absence)
  );

export function replay(document: ItfDocument, origin: TraceOrigin, machine: Machine): Replay {
  const judge = savedViolation(document, origin, machine);
  const { trace, reason } = takeSteps(document, machine, false);
  for (const one of savedRuns(document, machine, reason === undefined ? trace : undefined)) {
    const isSearched = one.steps.every(({ target }, at) => isWithinConstraints(machine, stateAt(one, at), target));
    const finding = isSearched && (one.loop ?? 0) <= one.steps.length && judge(one, true);
    if (finding && isFinding(finding)) return { kind: "confirmed", finding, notes: [] };
  }
  const readsHistory = machine.model.behaviours.properties.some(({ name }) => name === origin.property);
  const followed = followActions(document, machine, judge, { readsHistory });
  switch (followed.kind) {
    case "found":
      return { ...followed, kind: "confirmed", difference: reason ?? "the violation is not at the end of the trace" };
    case "stopped":
      return { ...followed, kind: "impossible" };
    case "ended":
      return { ...followed, kind: "possible" };
  }
}

/**
 * Returns the first violation on the saved steps, as far as they are possible. Without one, it says whether something is
 * undecided. `counts` selects the properties, and `deadlock`.
 */
export function violationOnSteps(
  document: ItfDocument,
  machine: Machine,
  counts: (property: string) => boolean,
): (Departures & { readonly finding: Finding }) | Absence | undefined {
  const readsHistory = machine.model.behaviours.properties.length > 0;
  const followed = followActions(document, machine, anyViolation(machine, counts), {
    readsHistory,
    findsErrors: true,
  });
  if (followed.kind === "found") return followed;
  const reason = followed.kind === "stopped" ? followed.doubt : followed.isUndecided && followed.reason;
  return reason ? { reason, isUndecided: true } : undefined;
}

/** Yields the trace with the saved states, and then its migrations from earlier releases. */
function* savedRuns(document: ItfDocument, machine: Machine, asSaved: Trace | undefined): Generator<Trace> {
  const { model } = machine;
  const { loop, states } = document;
  const withLoop = (trace: Trace, added: number): Trace =>
    loop === undefined ? trace : { ...trace, loop: loop + added };
  if (asSaved) yield withLoop(asSaved, 0);
  if (lacksForgeries(model, document)) {
    const { trace, reason, added } = takeSteps(document, machine, true);
    if (reason === undefined) yield withLoop(trace, added);
  }
  if (!document.isOlder || !model.networks.some(marksDuplicates) || duplicatesIn(document, model) === 0) return;
  const comparison = decodeState(machine, states[0]!);
  const initial = machine.initialStates().states.find((state) => comparison(state).length === 0);
  if (initial) yield* runsLike(machine, { initial, steps: states.slice(1).map((saved) => similarTo(saved)), loop });
}
