/** Words what the check of a `system` has covered of hidden state and of races, and what it has left out. */
import type { SearchStatistics } from "../../../../conformance/compare/index.ts";
import type { SystemCoverage } from "../../../../conformance/protocol/definition/index.ts";
import type { SystemOutcome } from "../../../../conformance/system/index.ts";
import type { Omission } from "../../checks/checked.ts";
import { count, plural } from "../../text/numbers.ts";

const guarantee = "the guarantee of `complete`";
const obstacles = {
  choices: "the model lets the system choose between outcomes",
  sampled: "only a sample of the invalid arguments is tried",
  unshown: "a process shows nothing while it is down or paused",
  bounds: "some positions differ only in calls that are not made, because of a bound or `assumeValid`",
};

export function tourOmissions({
  coverage,
  unfinished,
  asksComplete,
  skipsIdentification,
  unidentified = [],
}: SystemOutcome): readonly Omission[] {
  const { method, tours, unknown, identification } = coverage;
  const { unrevealed = [], obstacle } = identification ?? {};
  return [
    !unfinished &&
      !!tours?.untried && [plural(tours.untried, "pair"), "the system did not repeat the choices that lead there"],
    !!unknown?.pairs && [plural(unknown.pairs, "pair"), "the outcome of the call stayed unknown"],
    skipsIdentification && method === "tours" && ["hidden state after each call", "`identify` is false"],
    unrevealed.length > 0 && [
      `some wrong values of ${unrevealed.join(", ")}`,
      "they change nothing that the calls show within the bounds",
    ],
    unidentified.length > 0 && [
      `further wrong values of ${unidentified.join(", ")}`,
      "they lead to too many states to search for calls that show them",
    ],
    obstacle && [guarantee, obstacles[obstacle]],
    asksComplete && method === "walks" && [guarantee, "only `compare` gives it"],
  ];
}

/** Says what a check has left of the identification of hidden state, and how to do without it. */
export function sequencesLeft({ coverage: { identification }, asksComplete }: SystemOutcome): string | undefined {
  const { sequences = 0, made = 0, isPlanned = true } = identification ?? {};
  if (isPlanned && made === sequences) return undefined;
  const left = isPlanned ? `${count(sequences - made)} of ${plural(sequences, "sequence")}` : "the sequences";
  const remedy = `${asksComplete ? "replace `complete` by" : "write"} \`identify: false\``;
  return `${left} that identify hidden state left; to do without them, ${remedy}`;
}

export function completenessFact(
  { identification, tours, unknown }: SystemCoverage,
  { isComplete: isFinished, assumedValid = [] }: SearchStatistics,
): string | undefined {
  const { sequences = 0, made = 0, isPlanned, states } = identification ?? {};
  if (!isFinished || !isPlanned || made < sequences || states === undefined || tours?.untried || unknown?.pairs)
    return undefined;
  return `complete: if the system is deterministic, always starts in the same state, is not changed by reading it, and has at most ${plural(states, "state")}, it does not differ in any calls within the bounds${assumedValid.length > 0 ? " and `assumeValid`" : ""}, made one at a time`;
}

export function raceOmissions({
  coverage: { method, overlaps },
  isProgram,
  setsOverlap,
}: SystemOutcome): readonly Omission[] {
  if (isProgram) return [["races", "a program gets one call at a time"]];
  if (!overlaps) return [["races", setsOverlap ? "`overlap` is false" : "no handler waited, so no calls overlapped"]];
  const { omitted, never } = overlaps;
  return [
    ["every timing of an overlap", "timings are sampled"],
    omitted.length > 0 && [`races of ${omitted.join(", ")}`, "not listed in `overlap`"],
    never.length > 0 && method !== "replay" && [`races of ${never.join(", ")}`, "the calls never overlapped"],
  ];
}

export const serverOmissions = ({ coverage: { server, method } }: SystemOutcome): readonly Omission[] => [
  server?.killedStarts === 0 &&
    method !== "replay" && [
      "a kill during a restart",
      "no random call was a restart that the model lets repeat without a further effect",
    ],
];

export function serverFacts({ server }: SystemCoverage): readonly (string | false)[] {
  const { stalls = 0, faultsAtWrites = 0, killedStarts = 0 } = server ?? {};
  return [
    stalls > 0 && plural(stalls, "stalled file operation"),
    faultsAtWrites > 0 && `${plural(faultsAtWrites, "fault")} before a write`,
    killedStarts > 0 && `${plural(killedStarts, "kill")} during a restart`,
  ];
}

export const timingFacts = ({ overlaps, unknown }: SystemCoverage): readonly (string | undefined)[] => [
  overlaps &&
    `${plural(overlaps.total, "overlap")} of calls${overlaps.withFault > 0 ? `, ${count(overlaps.withFault)} of them with a fault` : ""}`,
  unknown?.calls ? plural(unknown.calls, "unknown outcome") : undefined,
];

export const overlapOrderFigures = ({ overlaps }: SystemCoverage): readonly string[] =>
  overlaps?.ordered
    ? [
        `the later call took effect first in ${count(overlaps.reversed)} of the ${plural(overlaps.ordered, "overlap")} whose order showed`,
      ]
    : [];

/** With fewer overlaps whose order showed, it may be chance that none was reversed. */
const minOrderedOverlaps = 20;

export const queueAdvice = ({ overlaps }: SystemCoverage): string | false =>
  overlaps?.reversed === 0 &&
  overlaps.ordered >= minOrderedOverlaps &&
  "the later call never took effect first; that is normal if the system serves calls in order, but handlers that share a connection hide every race";
