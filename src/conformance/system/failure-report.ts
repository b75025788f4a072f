/** Shrinks and explains a failed run, and adds it to the findings of a check. */
import type { Call } from "./calls.ts";
import type { FailedRun, RunOptions } from "./driver.ts";
import { explainFailure, type SystemFailure } from "./explanation.ts";
import type { Findings } from "./findings.ts";
import { savedRunsIn, savedTexts } from "./saved-calls.ts";
import type { ScriptRunner } from "./script-runner.ts";
import { type ShrunkRun, savedRunsOf, shrink } from "./shrink.ts";

/** The time limit of shrinking, for a new failure and for one like an earlier one. */
const shrinkingSeconds = { first: 30, repeat: 3 };
/** A check that continues spends at most this share of its remaining time on one failure. */
const shareForShrinking = 0.25;

export async function reportFailure(
  failed: FailedRun,
  seed: number,
  runner: ScriptRunner,
  findings: Findings,
): Promise<ShrunkRun> {
  const { method, positions, system, accepted, continues, supervisor, onFailure } = runner.input;
  const isReplay = method.kind === "replay";
  const explain = (one: ShrunkRun): SystemFailure =>
    explainFailure(one, { positions, system, accepted, isReplay, hasOverlapped: runner.tally.overlaps.total > 0 });
  let shrunk: ShrunkRun = { run: failed, repeats: 0, failures: 0, isFinished: true };
  if (!isReplay) {
    const unshrunk = explain(shrunk);
    const isRepeat = findings.has(unshrunk, failed);
    const onShrunk = isRepeat ? undefined : onFailure(unshrunk, seed);
    const spare = continues ? shareForShrinking * (supervisor.secondsLeft ?? Infinity) : Infinity;
    const seconds = Math.min(shrinkingSeconds[isRepeat ? "repeat" : "first"], spare);
    shrunk = await shrinkFailure(failed, seconds, runner).finally(onShrunk);
  }
  const { calls, skipsFirstShows, cause } = shrunk.run;
  const runs = isReplay ? savedRunsIn(method.calls) : savedRunsOf(shrunk);
  const settings = { skipsFirstShows, needsKnownOutcomes: cause.kind === "unknown", runs };
  const saved = savedTexts(
    calls.map(({ call }) => call),
    settings,
  );
  findings.add({ failure: explain(shrunk), savedCalls: saved, seed }, shrunk.run);
  return shrunk;
}

function shrinkFailure(failed: FailedRun, seconds: number, runner: ScriptRunner): Promise<ShrunkRun> {
  const { positions, server, guard, supervisor } = runner.input;
  let runs = 0;
  const replay = (calls: readonly Call[], options: RunOptions): Promise<FailedRun | undefined> => {
    supervisor.show(`shrinking a failure, run ${++runs}, length ${calls.length}`);
    return runner.repeatLike(failed, calls, options);
  };
  return shrink(failed, {
    positions,
    seconds,
    now: guard.now,
    isSlow: server !== undefined,
    maySkipShows: runner.maySkipShows,
    replay,
    leftovers: () => runner.driver.leftovers,
  });
}
