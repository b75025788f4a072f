/** Replays the saved tests that a definition lists as known failures, and avoids what still fails in them. */
import { type Avoided, avoid, avoidEverywhere, needsTiming, type Repeat } from "./avoidance.ts";
import type { FailedRun } from "./driver.ts";
import type { Positions } from "./positions.ts";
import type { Replays } from "./replays.ts";

export interface KnownFailure {
  readonly file: string;
  readonly title: string;
  readonly calls: readonly string[];
  /** Whether to avoid its overlap or its killed start with all arguments at all positions. */
  readonly everywhere: boolean;
}

export interface KnownResult extends KnownFailure {
  /** `stale`: the model does not allow its calls. */
  readonly result: "fails" | "passes" | "stale";
  readonly avoided: readonly Avoided[];
}

/** `unexpected` is a run that has failed before the last step of its test, at a step that no other test explains. */
export async function avoidKnownFailures(
  known: readonly KnownFailure[],
  replays: Replays,
  positions: Positions,
  repeat: Repeat,
): Promise<{ readonly results: readonly KnownResult[]; readonly unexpected: FailedRun | undefined }> {
  const replayed = [];
  // One test may pass through the last step of another, so nothing is avoided until all have run.
  for (const test of known) replayed.push({ test, ...(await replays.run(test.calls, { findsAll: true })) });
  const isUnexplained = ({ calls }: FailedRun): boolean =>
    calls.every(({ call, from }) => {
      const move = positions.move(from, call);
      return "call" in move && !(move.ignoresAnswer && call === calls.at(-1)!.call);
    });
  const results: KnownResult[] = [];
  for (const { test, failures, stale } of replayed) {
    const avoided: Avoided[] = [];
    for (const { run } of failures.filter(({ isAtEnd }) => isAtEnd))
      if (test.everywhere && needsTiming(run)) avoided.push(avoidEverywhere(run, positions));
      else if (isUnexplained(run)) avoided.push(await avoid(run, positions, repeat));
    results.push({ ...test, avoided, result: failures[0] ? "fails" : stale === undefined ? "passes" : "stale" });
  }
  const early = replayed.flatMap(({ failures }) => failures.flatMap(({ run, isAtEnd }) => (isAtEnd ? [] : run)));
  return { results, unexpected: early.find(isUnexplained) };
}
