/** Replays the saved tests that a definition lists as known failures, and avoids the steps at which they still fail. */
import { culpritIn } from "./avoided-steps.ts";
import { callText, membersOf } from "./calls.ts";
import type { FailedRun } from "./driver.ts";
import type { Positions } from "./positions.ts";
import type { Replays } from "./replays.ts";

export interface KnownFailure {
  readonly file: string;
  readonly title: string;
  readonly calls: readonly string[];
  /** Whether to avoid its actions with all arguments at all positions. */
  readonly everywhere: boolean;
}

export interface KnownResult extends KnownFailure {
  /** `stale`: the model does not allow its calls. */
  readonly result: "fails" | "passes" | "stale";
  /** The steps that the check leaves out for it, such as `put(1) with remove(1)`. */
  readonly avoided: readonly string[];
}

/** `unexpected` is a run that has failed before the last step of its test, at a step that no other test explains. */
export async function avoidKnownFailures(
  known: readonly KnownFailure[],
  replays: Replays,
  positions: Positions,
): Promise<{ readonly results: readonly KnownResult[]; readonly unexpected: FailedRun | undefined }> {
  const replayed = [];
  // One test may pass through the last step of another, so nothing is avoided until all have run.
  for (const test of known) replayed.push({ test, ...(await replays.run(test.calls, { findsAll: true })) });
  const results = replayed.map(({ test, failures, stale }): KnownResult => {
    const avoided = failures.flatMap(({ run, isAtEnd }) => {
      if (!isAtEnd) return [];
      const step = test.everywhere ? culpritIn(run.calls)! : run.calls.at(-1)!;
      positions.avoided.add(step, test);
      return membersOf(step.call)
        .map((call) => (test.everywhere ? call.handled.action.name : callText(call, positions.machine)))
        .map((text, at) => (membersOf(step.call)[at]!.killedAt ? `a killed ${text}` : text))
        .join(" with ");
    });
    return { ...test, avoided, result: failures[0] ? "fails" : stale === undefined ? "passes" : "stale" };
  });
  const isUnexplained = ({ calls }: FailedRun): boolean =>
    !calls[0] || calls.every(({ call, from }) => "call" in positions.move(from, call));
  const early = replayed.flatMap(({ failures }) => failures.flatMap(({ run, isAtEnd }) => (isAtEnd ? [] : run)));
  return { results, unexpected: early.find(isUnexplained) };
}
