/** Resolves the names that the user gives to `--grow`. */
import { closest, type Diagnostic, type Phase } from "../../../base/source/index.ts";
import { isFaultKind } from "../../../language/ir/index.ts";
import { budgetSettings, type Size, sizesOf } from "./neighbours.ts";
import { isClaim, propertiesOf } from "./raised-job.ts";
import { checksProperty, type Job } from "./selection.ts";
import { parseSettings } from "./settings.ts";

/** Returns the job's values of `names`, or an error for each name that is not a size, or if there is nothing to check. */
export function namedSizes(job: Job, names: readonly string[]): Phase<readonly Size[]> {
  const known = sizesOf(job.model);
  const sizes: Size[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const name of new Set(names)) {
    const size = known.find((one) => one.name === name) ?? budgetOfAbsentFault(job, name);
    if (size) sizes.push(size);
    else diagnostics.push(notASize(job, name, known));
  }
  if (!checksProperty("deadlock", job) && propertiesOf(job.model).every(isClaim))
    diagnostics.push({
      rule: "usage",
      message: `cannot grow ${job.name}: it selects only \`reachable\` and \`possible\` claims, which do not apply to larger sizes`,
      hint: "also select a property, or `deadlock`",
    });
  return diagnostics.length > 0 ? { diagnostics } : { value: sizes, diagnostics };
}

/** Returns the kind of fault if `name` is one of its budgets. */
function faultOfBudget(name: string): string | undefined {
  const [kind = ""] = name.split(".");
  return isFaultKind(kind) && budgetSettings.some((one) => name === `${kind}.${one}`) ? kind : undefined;
}

/** A model with `crash.total = 0` has no crashes at all. The budget is a size if raising it to 1 brings them back. */
function budgetOfAbsentFault({ model, modelWith }: Job, name: string): Size | undefined {
  const kind = faultOfBudget(name);
  if (kind === undefined || model.faults.some((fault) => fault.kind === kind)) return undefined;
  const raised = modelWith?.(parseSettings([], [`${name}=1`]).value!).value;
  return raised && sizesOf(raised).some((one) => one.name === name) ? { name, value: 0 } : undefined;
}

function notASize({ name: job, model }: Job, name: string, known: readonly Size[]): Diagnostic {
  const names = known.map((one) => one.name);
  const refusal = (reason: string, hint?: string): Diagnostic => ({
    rule: "usage",
    message: `cannot grow \`${name}\` in ${job}: ${reason}`,
    expected: names.join(", ") || "an integer parameter or a finite fault budget, but the model has none",
    hint,
  });
  const parameter = model.parameters.find((one) => one.name === name);
  if (parameter) return refusal("it is not an integer");
  const kind = faultOfBudget(name);
  if (kind !== undefined)
    return model.faults.some((fault) => fault.kind === kind)
      ? refusal("it has no finite value", `to give it one, set \`${name}=1\``)
      : refusal("the fault is off, and raising this budget does not turn it on");
  if (/[=,]/.test(name))
    return refusal("it is not a name", "give each name by itself, and set its first value as usual");
  const near = closest(name, names);
  return refusal("there is no such parameter or fault budget", near && `did you mean \`${near}\`?`);
}
