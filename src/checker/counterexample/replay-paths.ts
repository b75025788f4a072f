/**
 * Follows the actions of a saved trace on the current model, wherever they lead. Every step that has the saved action and
 * choices is taken, and the loop of a lasso is repeated until a state recurs. An edit may change what a message carries,
 * so that the saved fields now denote another message. So the actions are also followed with any fields.
 */

import type { Span } from "../../base/source/index.ts";
import { cached, distinct } from "../../base/support/index.ts";
import { asSearchable, type Machine, type State, type Step } from "../interpreter/index.ts";
import { lastState, type Trace } from "./behaviours/trace.ts";
import type { ItfDocument } from "./itf/document.ts";
import { doubtAboutObstacle, missingActionIn } from "./replay-obstacles.ts";
import {
  decodeState,
  forgeriesFrom,
  hasMessage,
  lacksForgeries,
  type MatchingSteps,
  matchingSteps,
  obstacleText,
  type SavedState,
  savedStepText,
  similarTo,
} from "./replay-steps.ts";
import { type Absence, failedStepOf, isFinding, isTrue, type Judge } from "./replay-violation.ts";
import { arrow } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";
import type { Finding } from "./verdict.ts";

/** How a trace departs from the saved one. */
export interface Departures {
  /** Where it takes another initial state or message. */
  readonly notes: readonly string[];
  readonly hasOtherMessages?: boolean;
}

export type Followed = Departures &
  (
    | { readonly kind: "found"; readonly finding: Finding }
    | ({ readonly kind: "ended"; readonly trace: Trace } & Absence)
    | {
        readonly kind: "stopped";
        /** The steps before the obstacle. Absent if the model has no initial state. */
        readonly trace?: Trace;
        /** The number of the saved step. */
        readonly step: number;
        readonly reason: string;
        /** The false guard, or the statement that fails. */
        readonly span?: Span;
        /** Why the violation may still be there: some ways to take the steps were not tried, or the obstacle is no fix. */
        readonly doubt?: string;
      }
  );

interface Options {
  /** Set if the judge reads all of a trace. Otherwise paths that reach the same state are merged. */
  readonly readsHistory: boolean;
  /** Whether a saved step that fails is a finding. The one that was saved as failing is then judged like any other. */
  readonly findsErrors?: boolean;
}

interface Path extends Departures {
  readonly trace: Trace;
  /** By state: the length that the trace had at each start of the saved loop. */
  readonly passes: ReadonlyMap<string, number>;
}

const maxPaths = 20_000;
const maxPasses = 64;

/** A state outside the constraints is checked, but only steps that change nothing are taken from it. */
export const isWithinConstraints = (machine: Machine, state: State, target: State): boolean =>
  isTrue(asSearchable(machine).inside(state)) || machine.key(target) === machine.key(state);

/** Prefers the saved messages. Others count only if they lead to a finding, get further, or leave a doubt. */
export function followActions(document: ItfDocument, machine: Machine, judge: Judge, options: Options): Followed {
  const asSaved = follow(document, machine, judge, options, false);
  if (asSaved.kind === "found" || !savedSteps(document).some(hasMessage)) return asSaved;
  const any = follow(document, machine, judge, options, true);
  if (any.kind === "found") return any;
  if (asSaved.kind === "ended")
    return any.kind === "ended" && any.isUndecided && !asSaved.isUndecided
      ? { ...asSaved, reason: `with other messages, ${any.reason}`, isUndecided: true }
      : asSaved;
  if (any.kind === "stopped" && any.step <= asSaved.step)
    return any.doubt && !asSaved.doubt ? { ...asSaved, doubt: `with other messages, ${any.doubt}` } : asSaved;
  return { ...any, notes: [...any.notes, `with the saved messages, ${asSaved.reason}`] };
}

function savedSteps(document: ItfDocument): readonly SavedState[] {
  const failed = failedStepOf(document);
  const failedStep = failed?.action && { "mbt::actionTaken": failed.action, "mbt::nondetPicks": failed.picks ?? {} };
  return [...document.states.slice(1), ...(failedStep ? [failedStep] : [])];
}

const departuresOf = ({ notes, hasOtherMessages }: Path): Departures => ({
  notes,
  ...(hasOtherMessages && { hasOtherMessages }),
});

function follow(
  document: ItfDocument,
  machine: Machine,
  judge: Judge,
  options: Options,
  hasAnyFields: boolean,
): Followed {
  const { loop, states } = document;
  const steps = savedSteps(document);
  const keyOf = ({ trace }: Path): string => machine.key(lastState(trace));
  let paths = startsOf(document, machine);
  if (paths.length === 0)
    return {
      kind: "stopped",
      step: 0,
      reason: "the model has no initial state",
      notes: [],
      doubt: "no step was tried",
    };
  /** What keeps the paths from being all that there are. */
  let doubt: string | undefined;
  let absence: Absence = { reason: "" };
  /** The first lasso, which is shown if none has a violation. */
  let closed: readonly [Path, Absence] | undefined;
  const ended = (path: Path, why = absence): Followed => ({
    kind: "ended",
    trace: path.trace,
    ...departuresOf(path),
    ...(doubt ? { reason: doubt, isUndecided: true } : why),
  });
  const findingIn = (judged: readonly Path[], isEnd: boolean): Followed | undefined => {
    for (const [at, path] of judged.entries()) {
      const result = judge(path.trace, isEnd);
      if (isFinding(result)) return { kind: "found", finding: result, ...departuresOf(path) };
      if (result.isUndecided) doubt ??= result.reason;
      if (at === 0) absence = result;
    }
    return undefined;
  };

  for (let [taken, pass] = [0, 1]; ; taken++) {
    // A later failure of the action that was saved as failing is not one of the saved steps.
    const isJudged = taken < states.length || options.findsErrors;
    const found = isJudged && findingIn(paths, taken === steps.length);
    if (found) return found;
    if (!options.readsHistory && loop === undefined) paths = distinct(paths, keyOf);
    if (paths.length > maxPaths) doubt ??= `only ${maxPaths} of the ways to take the steps were tried`;
    paths = paths.slice(0, maxPaths);
    if (taken === loop) paths = paths.map((path) => withPass(path, keyOf(path)));
    if (taken === steps.length) {
      if (loop === undefined) return ended(paths[0]!);
      if (loop > taken) doubt = "its loop returns to a state that is not in the trace";
      const lassos = paths.flatMap((path) => {
        const start = path.passes.get(keyOf(path));
        return start === undefined ? [] : { ...path, trace: { ...path.trace, loop: start } };
      });
      const inLasso = findingIn(lassos, true);
      if (inLasso) return inLasso;
      closed ??= lassos[0] && [lassos[0], absence];
      paths = paths.filter((path) => !path.passes.has(keyOf(path))).map((path) => withPass(path, keyOf(path)));
      if (paths.length === 0) return ended(...closed!);
      if (pass === maxPasses) doubt ??= `its loop does not close in ${maxPasses} passes`;
      if (pass === maxPasses || loop > taken) return ended(paths[0]!);
      [taken, pass] = [loop, pass + 1];
    }

    const saved = steps[taken]!;
    const name = `${savedStepText(saved, taken + 1)}${pass > 1 ? `, in pass ${pass} of the loop,` : ""}`;
    const byState = new Map<string, Omit<Attempt, "path">>();
    const attempts = paths.map(
      (path): Attempt => ({
        path,
        ...cached(byState, keyOf(path), () => attemptAt(lastState(path.trace), saved, machine, hasAnyFields)),
      }),
    );
    const failing = attempts.find(({ matching }) => matching.failures.length > 0);
    if (failing && options.findsErrors) {
      const { path, matching } = failing;
      return {
        kind: "found",
        finding: { kind: "error", ...matching.failures[0]!, trace: path.trace },
        ...departuresOf(path),
      };
    }
    const stuck = attempts.filter(({ matching }) => matching.steps.length === 0);
    const atDeadEnd = findingIn(
      stuck.map(({ path }) => path),
      true,
    );
    if (atDeadEnd) return atDeadEnd;
    const cut = attempts.find(({ matching, isExcluded }) => matching.isCut || isExcluded);
    if (stuck.length === attempts.length) {
      if (closed && !cut && !failing) return ended(...closed);
      const shown = failing ?? cut ?? stuck.find(({ matching }) => matching.refusal) ?? stuck[0]!;
      const stopped = stoppedAt(shown, saved, taken + 1, name, machine);
      doubt ??= missingActionIn(steps, machine);
      if (failing) doubt ??= "a step that fails is no fix";
      if (cut) doubt ??= "the violation may lie beyond a bound or constraint";
      for (const { path, matching } of distinct(stuck, ({ path }) => keyOf(path)))
        doubt ??= doubtAboutObstacle(machine, lastState(path.trace), saved, matching);
      return doubt ? { ...stopped, doubt } : stopped;
    }
    if (cut) doubt ??= `a bound or constraint cuts some of the ways to take step ${taken + 1}`;
    paths = attempts.flatMap(({ path, successors }) =>
      successors.map(({ step, hasOtherFields }): Path => {
        const { envelope } = step.label;
        const message = hasOtherFields && envelope && arrow(envelope, [envelope.to], valueFormatter(machine));
        const notes = message && pass === 1 ? [`step ${taken + 1} has another message: ${message}`] : [];
        return {
          ...path,
          trace: { ...path.trace, steps: [...path.trace.steps, step] },
          notes: [...path.notes, ...notes],
          hasOtherMessages: path.hasOtherMessages || hasOtherFields,
        };
      }),
    );
  }
}

const withPass = (path: Path, key: string): Path => ({
  ...path,
  passes: new Map(path.passes).set(key, path.trace.steps.length),
});

/** Starts in each initial state that has the fewest differences from the saved one. */
function startsOf(document: ItfDocument, machine: Machine): readonly Path[] {
  const comparison = decodeState(machine, document.states[0]!, true);
  const all = distinct(machine.initialStates().states, machine.key).map((state) => ({
    state,
    differences: comparison(state),
  }));
  const fewest = all.reduce((least, { differences }) => Math.min(least, differences.length), Infinity);
  const forges = document.isOlder && lacksForgeries(machine.model, document);
  return all
    .filter(({ differences }) => differences.length === fewest)
    .map(({ state, differences }) => ({
      trace: { model: machine.model, initial: state, steps: forges ? forgeriesFrom(machine, state, comparison) : [] },
      passes: new Map(),
      notes: differences.slice(0, 1).map((text) => `the initial state differs: ${text}`),
    }));
}

interface Attempt {
  readonly path: Path;
  /** It has only the steps that a search takes. */
  readonly matching: MatchingSteps;
  /** Set if a constraint rules out a step. */
  readonly isExcluded: boolean;
  /** One step to each target. Those with the saved message come first. */
  readonly successors: readonly { readonly step: Step; readonly hasOtherFields: boolean }[];
}

function attemptAt(state: State, saved: SavedState, machine: Machine, hasAnyFields: boolean): Omit<Attempt, "path"> {
  const all = matchingSteps(machine, state, saved, hasAnyFields);
  const isInside = isTrue(asSearchable(machine).inside(state));
  const steps = isInside ? all.steps : all.steps.filter(({ target }) => isWithinConstraints(machine, state, target));
  const isAsSaved = similarTo(saved);
  const successors = steps
    .map((step) => ({ step, hasOtherFields: !isAsSaved(step.label) }))
    .sort((one, other) => Number(one.hasOtherFields) - Number(other.hasOtherFields));
  return {
    matching: isInside ? all : { ...all, steps, failures: [] },
    isExcluded: !isInside && steps.length < all.steps.length + all.failures.length,
    successors: distinct(successors, ({ step }) => machine.key(step.target)),
  };
}

function stoppedAt(
  attempt: Attempt,
  saved: SavedState,
  step: number,
  name: string,
  machine: Machine,
): Followed & { readonly kind: "stopped" } {
  const { path, matching, isExcluded } = attempt;
  const { trace, notes } = path;
  const stopped = { kind: "stopped", trace, step, ...departuresOf(path) } as const;
  if (isExcluded) return { ...stopped, reason: `${name} starts in a state outside the constraints` };
  const reason = `${name} ${obstacleText(machine, lastState(trace), saved, matching)}`;
  const refusal = matching.isCut ? undefined : matching.refusal;
  const values = refusal?.values.length ? [`where ${refusal.values.join(", ")}`] : [];
  return { ...stopped, reason, span: (matching.failures[0]?.failure ?? refusal)?.span, notes: [...values, ...notes] };
}
