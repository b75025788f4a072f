/** Warns of temporal properties that hold only because the model makes a fault milder than it is. */
import type { Diagnostic } from "../../base/source/index.ts";
import type { Model } from "../../language/ir/index.ts";
import type { Verdict } from "./verdict.ts";

export function mildFaultWarnings({ behaviours }: Model, { properties }: Verdict): readonly Diagnostic[] {
  const warnings: Diagnostic[] = [];
  for (const { name, span } of behaviours.properties) {
    const results = properties.filter((one) => one.name === name);
    if (results.some((one) => one.needsByzantineHelp))
      warnings.push({
        rule: "silence-not-checked",
        span,
        message: `${name} holds only because \`canReach\` counts on a Byzantine process, which may stay silent`,
        hint: "wait for no more messages than the correct processes send; `--fault 'byzantine.forges={}'` checks a process that is always silent",
      });
    if (results.some((one) => one.needsCrossing))
      warnings.push({
        rule: "sent-and-fault",
        span,
        message: `${name} relies on a guard whose \`sent\` sees across a partition that need not heal`,
        hint: "any step of a fairness group satisfies it, so declare `fair weak heal` separately, or test `not partitioned(self, sender)` in the guard",
      });
  }
  return warnings;
}
