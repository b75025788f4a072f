/** Says what keeps the open claims of a proof from being proved. */
import type { Span } from "../../../base/source/index.ts";
import type { ProofResult } from "../../../prover/index.ts";
import { formatLocation } from "../text/diagnostics.ts";

/** What keeps a claim from being proved. */
export interface ProofObstacle {
  /**
   * `capacity`: all is proved, except that no sequence, set or bag exceeds its capacity. `loop`: the proof only
   * approximates a loop. `step`: the search for lemmas last failed at a step. `message order`: the same, and the claim
   * is false without the order of some messages, which the search cannot state.
   */
  readonly kind: "capacity" | "loop" | "step" | "message order";
  readonly claim: string;
  /** The action at which the proof fails, or `the initial state` or `any state`. Only a `capacity` may lack it. */
  readonly step?: string;
  /** The loops, or the statement that may exceed a capacity, as `FILE:LINE`. */
  readonly places?: readonly string[];
  /** For `message order`: the names of the messages. */
  readonly messages?: readonly string[];
}

export const placeText = (span: Span): string => formatLocation(span).replace(/:\d+$/, "");

export const onlyCapacityText = "only a capacity is open: the proved claims hold as long as it is not exceeded";

export function obstaclesOf({
  job,
  induction,
  lemmaSearch,
  violation,
  isOnlyCapacityOpen,
  orderedMessages,
}: ProofResult): readonly ProofObstacle[] {
  if (violation || !induction) return [];
  const found = induction.claims.flatMap((outcome): ProofObstacle[] => {
    if (outcome.status !== "unknown" && outcome.status !== "not inductive") return [];
    const claim = outcome.name;
    if (outcome.status === "unknown" && outcome.approximatedLoops.length > 0)
      return [{ kind: "loop", claim, step: outcome.step, places: outcome.approximatedLoops.map(placeText) }];
    const stuck = lemmaSearch?.stuck?.find((one) => one.claim === claim);
    if (!stuck) return [];
    const { step, loops } = stuck;
    const messages = orderedMessages.get(claim);
    if (loops) return [{ kind: "loop", claim, step, places: loops.map(placeText) }];
    return [messages ? { kind: "message order", claim, step, messages } : { kind: "step", claim, step }];
  });
  if (!isOnlyCapacityOpen) return found;
  const claim = job.provable.find(({ kind }) => kind === "no model error")!.name;
  const outcome = induction.claims.find(({ name }) => name === claim);
  const finding = outcome?.status === "not inductive" ? outcome.counterexample.finding : undefined;
  const step = outcome && "step" in outcome ? outcome.step : induction.openErrorStep;
  const capacity: ProofObstacle = {
    kind: "capacity",
    claim,
    ...(step !== undefined && { step }),
    ...(finding?.kind === "error" && { places: [placeText(finding.failure.span)] }),
  };
  return [capacity, ...found.filter(({ kind }) => kind === "loop")];
}

export function obstacleText({ kind, claim, step, places, messages }: ProofObstacle, isSearchStopped: boolean): string {
  const search = `${claim}: the search ${isSearchStopped ? "was cut short after a failed attempt" : "is stuck"} at ${step}`;
  const where = places ? ` (${places.join(", ")})` : "";
  switch (kind) {
    case "capacity":
      return `${onlyCapacityText}${where || (step ? ` (in ${step})` : "")}`;
    case "loop":
      return `${claim}: the proof approximates a loop in ${step}${where}, which may then do anything to its variables`;
    case "step":
      return search;
    case "message order":
      return `${search}, and cannot state the order of the messages ${messages!.join(", ")}`;
  }
}

const orderHint = "a lemma can state the order of messages with `inFlight(A before B)`";

/** `messages` are the one that is overtaken and the one that overtakes it, unless they have the same name. */
export const overtakingHint = ([first, later = `a later ${first}`]: readonly string[]): string =>
  `the claim is false if ${later} can overtake ${first}; ${orderHint}`;

export const obstacleHints: Readonly<Record<ProofObstacle["kind"], string | undefined>> = {
  capacity:
    "if no lemma limits the `len` of the collection, write one. Otherwise, state in a lemma why the step adds nothing when it is full, or give the step a `bound`",
  loop: "add a `loop invariant`, or replace the loop with a comprehension; no lemma can make up for it",
  step: undefined,
  "message order": orderHint,
};
