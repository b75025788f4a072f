/** Explains a `held-up` warning: the run that is stuck at a bound, and the fairness that keeps it from counting. */

import type { Diagnostic } from "../../base/source/index.ts";
import type { Action, Fairness } from "../../language/ir/index.ts";
import type { Machine } from "../interpreter/index.ts";
import { endsInStuttering, fairnessOn, loopStart } from "./behaviours/behaviour.ts";
import { lastState, stateAt, type Trace } from "./behaviours/trace.ts";
import { cutActionsOf } from "./cut-actions.ts";
import { qualifiedName } from "./missing-fairness.ts";
import { stateChanges } from "./text/changes.ts";
import { actionText, dispatches } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export function explainStuckRun(run: Trace, machine: Machine): Pick<Diagnostic, "found" | "hint" | "isFoundList"> {
  const { model } = machine;
  const statuses = fairnessOn(run, model.behaviours, machine);
  const unmet = model.behaviours.fairness.filter((_condition, at) => statuses[at]!.how === "unmet");
  const cut = cutFairActions(run, unmet, machine);
  const names = namesOf(cut)
    .map((name) => `\`${name}\``)
    .join(", ");
  const found = ["this stuck run:", ...runLines(run, machine)].join("\n");
  if (endsOutsideConstraints(run, machine)) {
    const remedy = "replace the constraint with a `bound` on actions that need no fairness, or with guards";
    return {
      found,
      isFoundList: true,
      hint: `a constraint cuts ${names || "every step"} there. To check such runs, ${remedy}`,
    };
  }
  const lines = [...new Set(unmet.flatMap((condition) => narrowedLine(condition, cut) ?? []))];
  const example = lines.length > 0 ? `, as in ${lines.join(" and ")}` : "";
  const them = namesOf(cut).length > 1 ? "them" : "it";
  return {
    found,
    isFoundList: true,
    hint: `a bound cuts ${names} there. To get this run as a counterexample, leave ${them} out of the fairness${example}. If progress does rely on ${them}, replace the bound with a guard, and claim progress only below that limit`,
  };
}

/** Whether the last state fails a constraint, which cuts every step that changes it. */
const endsOutsideConstraints = (trace: Trace, machine: Machine): boolean =>
  machine.model.constraints.some((constraint) => {
    const result = machine.evaluate(constraint, lastState(trace));
    return !("value" in result && result.value);
  });

const namesOf = (actions: readonly Action[]): readonly string[] => [...new Set(actions.map(qualifiedName))];

/** The actions of these conditions that have a cut step in the loop. */
function cutFairActions(run: Trace, conditions: readonly Fairness[], machine: Machine): readonly Action[] {
  const isOutside = endsOutsideConstraints(run, machine);
  const patterns = conditions.flatMap((one) => one.patterns);
  const states = [lastState(run), ...run.steps.slice(loopStart(run), -1).map(({ target }) => target)];
  const actions = states
    .map((state) => machine.expand(state))
    .flatMap(({ cuts, steps }) => (isOutside ? [...cuts, ...steps.map(({ label }) => label)] : cuts))
    .filter((label) => !label.isAided && patterns.some((pattern) => machine.fits(pattern, label)))
    .map(({ action }) => action);
  return cutActionsOf(machine.model).filter((action) => actions.includes(action));
}

/** The declaration for the other steps of a process. Other conditions could change their meaning as a group. */
function narrowedLine({ strength, family, patterns }: Fairness, cut: readonly Action[]): string | undefined {
  if (!family.steps.every(({ keys }) => keys.length === 1 && keys[0] === "self")) return undefined;
  const actions = patterns.flatMap(({ action }) => (action.dropsReply || action.isForgery ? [] : action));
  const rest = namesOf(actions).filter((name) => !namesOf(cut).includes(name));
  if (rest.length === 0) return undefined;
  return `\`fair ${strength} ${rest.length > 1 ? `(${rest.join(" | ")})` : rest[0]}\``;
}

const maxSteps = 30;

/** One line for each of the last steps of the prefix and of the loop, with what it changes and sends. */
function runLines(run: Trace, machine: Machine): readonly string[] {
  const show = valueFormatter(machine);
  const lines = run.steps.map((step, at) => {
    const { self } = step.label;
    const parts = [
      `${self === undefined ? "" : `${self}: `}${actionText(step.label, show)}`,
      ...stateChanges(run.model, stateAt(run, at), step.target, self, show),
      ...dispatches(step, show).map(({ text }) => text),
    ];
    return `${at + 1} ${parts.join(" · ")}`;
  });
  const last = (all: readonly string[]): readonly string[] =>
    all.length > maxSteps ? ["…", ...all.slice(-maxSteps)] : all;
  const start = loopStart(run);
  const end = endsInStuttering(run) ? ["then no further steps"] : ["then forever:", ...last(lines.slice(start))];
  return [...(start > 0 ? last(lines.slice(0, start)) : ["the initial state"]), ...end];
}
