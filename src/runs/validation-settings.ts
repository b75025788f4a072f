/** Selects the settings with which the traces of simulated runs are validated. A trace's header has only parameters. */
import { type Model, settingName } from "../language/ir/index.ts";
import { readSettings, type Setting, type Unit } from "../language/syntax/index.ts";

/** The faults whose number a trace records, so that validation takes their budgets from it. */
const countedFaults: readonly string[] = [
  "crash",
  "restart",
  "loss",
  "duplication",
  "disconnect",
  "partition",
  "pause",
];
const ampleBudget = 1_000_000;

/**
 * Returns the fault settings among `settings`, without the budgets, which simulated runs exceed. It also keeps the `pinned`
 * parameters.
 */
export function validationSettings(
  unit: Unit,
  model: Model,
  settings: readonly Setting[],
  pinned: readonly string[],
): readonly Setting[] {
  const kept = settings.filter((setting) => {
    if (pinned.includes(settingName(setting))) return true;
    const [kind = "", name] = settingName(setting).split(".");
    if (model.parameters.some((one) => !one.isImported && one.name === settingName(setting))) return false;
    return name !== undefined && !(countedFaults.includes(kind) && (name === "total" || name === "atOnce"));
  });
  // A budget can also add a fault that the model's text does not declare. Partitions and pauses only delay steps.
  const declared = unit.declarations.flatMap((node) => (node.kind === "fault" ? node.fault.text : []));
  const added = model.faults
    .filter(({ kind, total }) => total !== 0 && !declared.includes(kind))
    .filter(({ kind }) => countedFaults.includes(kind) && kind !== "partition" && kind !== "pause")
    .map(({ kind }) => `${kind}.total = ${ampleBudget}`);
  return [...kept, ...readSettings("the faults of a simulated run", added)];
}
