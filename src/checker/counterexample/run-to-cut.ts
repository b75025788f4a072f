/** Explains a `held-up` warning: the run to a state in which a bound cuts a fair step while the claim is open. */

import type { Diagnostic } from "../../base/source/index.ts";
import type { Action, Fairness } from "../../language/ir/index.ts";
import { asSearchable, type Label, type Machine, type State } from "../interpreter/index.ts";
import { lastState, stateAt, type Trace } from "./behaviours/trace.ts";
import { qualifiedName } from "./missing-fairness.ts";
import { stateChanges } from "./text/changes.ts";
import { actionText, dispatches } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export function explainRunToCut(run: Trace, machine: Machine): Pick<Diagnostic, "found" | "hint" | "isFoundList"> {
  const { cuts, leaving } = cutLabels(lastState(run), machine);
  const labels = [...cuts, ...leaving].filter(({ isAided }) => !isAided);
  const fits = ({ patterns }: Fairness, label: Label) => patterns.some((pattern) => machine.fits(pattern, label));
  const conditions = machine.model.behaviours.fairness.filter((one) => labels.some((label) => fits(one, label)));
  const fair = labels.filter((label) => conditions.some((one) => fits(one, label)));
  const cut = fair.map(({ action }) => action);
  const limit = fair.some((label) => cuts.includes(label)) ? "bound" : "constraint";
  const names = namesOf(cut)
    .map((name) => `\`${name}\``)
    .join(", ");
  const end = `then a ${limit} cuts ${names}`;
  const found = ["this run to the cut:", ...runLines(run, machine), end].join("\n");
  const them = namesOf(cut).length > 1 ? "them" : "it";
  const lines = [...new Set(conditions.flatMap((condition) => narrowedLine(condition, cut) ?? []))];
  const example = lines.length > 0 ? `, as in ${lines.join(" and ")}` : "";
  const remedy = `If progress must not rely on ${names}, leave ${them} out of the fairness${example}. Otherwise replace the ${limit} with a guard, and claim progress only below that limit`;
  return { found, isFoundList: true, hint: `the run may go on like this forever. ${remedy}` };
}

const namesOf = (actions: readonly Action[]): readonly string[] => [...new Set(actions.map(qualifiedName))];

/** The steps from `state` that a bound cuts, and those that a constraint cuts. */
function cutLabels(state: State, machine: Machine): Readonly<Record<"cuts" | "leaving", readonly Label[]>> {
  const { inside } = asSearchable(machine);
  const isInside = (one: State): boolean => {
    const result = inside(one);
    return "value" in result && result.value;
  };
  const { cuts, steps } = machine.expand(state);
  const leaving = steps.filter(
    ({ target }) => !(isInside(state) && isInside(target)) && !machine.isStuttering(state, target),
  );
  return { cuts, leaving: leaving.map(({ label }) => label) };
}

/** The declaration for the other steps of a process. Other conditions could change their meaning as a group. */
function narrowedLine({ strength, family, patterns }: Fairness, cut: readonly Action[]): string | undefined {
  if (!family.steps.every(({ keys }) => keys.length === 1 && keys[0] === "self")) return undefined;
  const actions = patterns.flatMap(({ action }) => (action.dropsReply || action.isForgery ? [] : action));
  const rest = namesOf(actions).filter((name) => !namesOf(cut).includes(name));
  if (rest.length === 0) return undefined;
  return `\`fair ${strength} ${rest.length > 1 ? `(${rest.join(" | ")})` : rest[0]}\``;
}

/** One line for each of the last `maxSteps` steps of the run, with what it changes and sends. */
export function runLines(run: Trace, machine: Machine, maxSteps = 30): readonly string[] {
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
  if (lines.length === 0) return ["the initial state"];
  return lines.length > maxSteps ? ["…", ...lines.slice(-maxSteps)] : lines;
}
