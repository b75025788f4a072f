/** Finds the values of parameters that let a cut step through, by raising whichever bound stops it until none does. */
import { createMachine } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { withoutGhosts } from "../../../traces/logs/index.ts";
import { widenedState } from "../code/widening.ts";
import type { Bound } from "../model/bound.ts";
import { CutCauses, type CutStep } from "./cut-causes.ts";

/** Values by the name of a parameter or a fault budget. */
export type RaisedSettings = Readonly<Record<string, number>>;

/** Each attempt loads the model again. The first few raise a value by one, and the others double the increase. */
const maxAttempts = 16;
const singleIncrements = 6;

/**
 * `step` is a step of `model` that `bound` cuts, and `modelWith` loads the model with other settings. Returns undefined
 * if no setting helps, as for a bound that is written as a number.
 */
export function settingsThatAllow(
  step: CutStep,
  bound: Bound,
  model: Model,
  modelWith: (settings: RaisedSettings) => Model | undefined,
): RaisedSettings | undefined {
  const settings: Record<string, number> = {};
  const lean = withoutGhosts(model);
  let obstacle: Bound | undefined = bound;
  for (let attempt = 0; obstacle && attempt < maxAttempts; attempt++) {
    const [setting] = obstacle.settings;
    if (!setting || !Number.isSafeInteger(Number(setting.value))) return undefined;
    settings[setting.name] = Number(setting.value) + 2 ** Math.max(0, attempt - singleIncrements + 1);
    const loaded = modelWith(settings);
    const raised = loaded && withoutGhosts(loaded);
    if (!raised || layoutOf(raised) !== layoutOf(lean)) return undefined;
    const machine = createMachine(raised);
    obstacle = new CutCauses(machine).ofStep({ ...step, state: widenedState(machine, step.state, lean) });
  }
  return obstacle ? undefined : settings;
}

/** A state and its steps can be converted only to a model with the same processes, variables and actions. */
const layoutOf = ({ processes, variables, actions }: Model): string =>
  [
    processes.flatMap(({ members }) => members),
    ...[variables, actions].map((list) => list.map(({ name }) => name)),
  ].join(";");
