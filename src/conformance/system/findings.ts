/**
 * Collects the failures of a check that continues. Two are *alike* if one action throws the same error, or if the same
 * actions differ in the same variables by the same line of the model. The later one is then a *repeat*, which gets one line.
 */
import { avoid, avoidEverywhere, needsTiming, type Repeat, stepText } from "./avoidance.ts";
import { culpritIn, withoutRoute } from "./avoided-steps.ts";
import { callKey, callText, membersOf } from "./calls.ts";
import type { FailedRun } from "./driver.ts";
import type { SystemFailure } from "./explanation.ts";
import { thrownText } from "./guarded-call.ts";
import type { Positions } from "./positions.ts";
import type { ShrunkRun } from "./shrink.ts";

interface Failure {
  readonly failure: SystemFailure;
  readonly savedCalls: readonly string[];
  readonly seed: number;
}

export interface Finding extends Failure {
  readonly repeats: readonly Failure[];
}

interface Group {
  readonly members: Failure[];
  /** The positions with the calls that fail there. Each can have a member for every call that leads to it. */
  readonly places: Set<string>;
  readonly notes: { readonly label: string; readonly text: string }[];
}

/**
 * After this number of places with failures that are alike, their actions are avoided everywhere. Races get fewer, since each takes long to
 * shrink, and a list of their positions could never be complete.
 */
const maxAlike = { calls: 50, races: 4 };
const maxFailures = 200;
const maxListedRepeats = 5;

export class Findings {
  readonly #positions: Positions;
  readonly #groups = new Map<string, Group>();
  #latest: Group | undefined;

  constructor(positions: Positions) {
    this.#positions = positions;
  }

  get all(): readonly Finding[] {
    return Array.from(this.#groups.values(), ({ members: [first, ...repeats], notes }) => {
      const { explanation } = first!.failure;
      const unlisted = repeats.length - maxListedRepeats;
      const more = unlisted > 0 ? [{ label: "also", text: `${unlisted} more runs fail in this way` }] : [];
      const failure = {
        ...first!.failure,
        explanation: { ...explanation, notes: [...explanation.notes, ...notes, ...more] },
      };
      return { ...first!, failure, repeats };
    });
  }

  has(failure: SystemFailure, run: FailedRun): boolean {
    return this.#groups.has(kindOf(failure, run));
  }

  add(found: Failure, run: FailedRun): void {
    const kind = kindOf(found.failure, run);
    const group = this.#groups.get(kind) ?? { members: [], places: new Set<string>(), notes: [] };
    this.#groups.set(kind, group);
    const repeats = group.members.push(found) - 1;
    const steps = run.calls.map(({ call }) => stepText(call, (one) => callText(one, this.#positions.machine)));
    const shown = steps.length > 8 ? ["…", ...steps.slice(-8)] : steps;
    if (repeats > 0 && repeats <= maxListedRepeats)
      group.notes.push({ label: "also", text: `fails in this way at the end of ${shown.join("; ")}` });
    this.#latest = group;
    const last = needsTiming(run) ? undefined : run.calls.at(-1);
    group.places.add(last ? `${withoutRoute(last.from)} ${callKey(last.call, this.#positions.machine)}` : `${repeats}`);
  }

  /** Avoids the failure that was added last. Returns false if the check cannot go on. */
  async avoid({ run, isFinished }: ShrunkRun, repeat: Repeat): Promise<boolean> {
    if (!run.calls[0]) return this.endWith("every run begins with this");
    if (run.stopError ?? run.runningCall) return this.endWith("this run has not ended cleanly");
    const places = [...this.#groups.values()].reduce((sum, group) => sum + group.places.size, 0);
    if (places >= maxFailures) return this.endWith(`${maxFailures} runs have failed`);
    // A long run may have overlaps and detours that its failure does not need.
    if (isFinished) await avoid(run, this.#positions, repeat);
    else this.#positions.avoided.add(run.calls.at(-1)!);
    const { members, notes } = this.#latest!;
    const isRace = needsTiming(run);
    if (this.#latest!.places.size < maxAlike[isRace ? "races" : "calls"]) return true;
    const { text } = avoidEverywhere(run, this.#positions);
    const advice = isRace ? "; to do the same for a known failure, list it as `{ file, everywhere: true }`" : "";
    notes.push({
      label: "note",
      text: `after ${members.length} such failures, ${text} was avoided everywhere${advice}`,
    });
    return true;
  }

  /** Says why there may be further failures. */
  endWith(reason: string): false {
    this.#latest?.notes.push({ label: "note", text: `the check did not continue to its end: ${reason}` });
    return false;
  }
}

function kindOf({ span, explanation }: SystemFailure, { calls, cause }: FailedRun): string {
  const actionsOf = (step: FailedRun["calls"][number] | undefined): readonly string[] =>
    (step ? membersOf(step.call) : [])
      .map(({ handled, killedAt }) => `${handled.action.id}${killedAt ? "k" : ""}`)
      .sort();
  const [last, culprit] = [calls.at(-1), culpritIn(calls)];
  const result = "result" in cause ? cause.result : undefined;
  const error = cause.kind === "exit" ? cause.text : result && "error" in result ? thrownText(result.error) : "";
  // Numbers and random names, such as those of a temporary file, differ each time.
  if (error) return JSON.stringify([cause.kind, cause.kind !== "shows" && span?.start, error.replace(/\w*\d\w*/g, "")]);
  // In a race, it is chance which call comes first, and which shows the damage.
  const isRace = culprit?.call.partners !== undefined;
  const place = isRace ? [] : [actionsOf(last), span?.start, explanation.differences.map(({ what }) => what)];
  return JSON.stringify([cause.kind, actionsOf(culprit), place]);
}
