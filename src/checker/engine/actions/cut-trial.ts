/** Generates the trial that tells a step that a bound cuts from one that would block anyway (see `CutTrial`). */
import { type Action, cutTrialOf, type TrialSlice } from "../../../language/ir/index.ts";
import type { Scope } from "../code/routine.ts";
import { sameCells } from "../code/values.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jumpIf, Label, when } from "../wasm/structure.ts";
import { type Instance, materializeParameters } from "./instances.ts";
import { type BranchHooks, runInstance } from "./run.ts";

/** Generates what keeps the working copy equal to the previous state at the start of each branch. */
type Resets = () => Pick<BranchHooks, "start" | "end">;

/** Generates code that runs `cut` for an instance whose `bound` is false, unless its body would block. */
export function cutByBound(action: Action, instance: Instance, working: Scope, resets: Resets, cut: Code): Code {
  const { model, features } = working.routine.unit;
  if (!features.strictDeadlocks || !cutTrialOf(model, action).afterBound) return cut;
  const { trial, goesOn } = tryWithoutBounds(action, instance, working, resets, !working.trial);
  return [trial, when(goesOn, cut)];
}

/** Like `runInstance`, but a branch that is cut ends as blocked if the body would block without the bounds. */
export function runWithTriedCuts(
  action: Action,
  instance: Instance,
  working: Scope,
  resets: Resets,
  makeHooks: () => Omit<BranchHooks, "start" | "end">,
): Code {
  const { model, features } = working.routine.unit;
  const isTried = features.strictDeadlocks && cutTrialOf(model, action).afterBranch;
  const tried = isTried ? tryWithoutBounds(action, instance, working, resets, false) : undefined;
  const run = runInstance(action, instance, working, () => ({ ...makeHooks(), ...resets() }), tried?.goesOn);
  return [tried?.trial ?? [], run];
}

/** After `trial`, `goesOn` is whether each slice has a branch that does not block. With `asksForChange`, an idle redelivery blocks. */
function tryWithoutBounds(
  action: Action,
  instance: Instance,
  working: Scope,
  resets: Resets,
  asksForChange: boolean,
): { readonly trial: Code; readonly goesOn: Code } {
  const { routine } = working;
  const { slices, effects } = cutTrialOf(routine.unit.model, action);
  const answer = routine.local();
  const yes = local.set(answer, i32.const(1));
  const trySlice = (cutTrial: TrialSlice): Code => {
    const scope: Scope = { ...working, names: new Map(working.names), trial: true, cutTrial };
    const done = new Label("tried without bounds");
    const { touched } = routine;
    routine.touched = { cells: new Set(), own: new Set() };
    const parameters = materializeParameters(action, scope);
    const run = runInstance(action, instance, scope, () => {
      const { start, end } = resets();
      const [after, before] = [
        { base: scope.state, offset: 0 },
        { base: scope.past, offset: 0 },
      ];
      const changes = () => i32.eqz(sameCells(routine, after, before, routine.unit.plan.cellCount));
      const completed = cutTrial === effects ? when(changes(), yes) : yes;
      return { start, completed, cut: yes, failed: yes, end: [end, jumpIf(local.get(answer), done)] };
    });
    routine.touched = touched;
    return when(local.get(answer), [local.set(answer, i32.const(0)), parameters, block(done, run)]);
  };
  const tried = effects && asksForChange ? [...slices, effects] : slices;
  return { trial: [yes, tried.map(trySlice)], goesOn: local.get(answer) };
}
