/** Rule ids that an earlier release reported. No diagnostic has them today; `explain` names their successors. */
import type { Rule } from "./rule.ts";

export const legacyRules: Readonly<Record<string, Rule>> = {
  "lockstep-configuration": {
    title: "Lock-step could not explore this configuration of the model (release 0f38c42)",
    explanation:
      "Lock-step supports every network and fault. A definition that does not fit its model is reported under the rule `protocol`.",
  },
  "mapping-refused": {
    title: "The code did not show every variable of the model (release 0f38c42)",
    explanation:
      "A process shows the model's variables as fields of its state, or through `shows`. A missing one is reported as a difference between the code and the model.",
  },
};
