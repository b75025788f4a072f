/** Rule ids that earlier releases reported. No current diagnostic uses them; `explain` says what replaced them. */
import type { Rule } from "./rule.ts";

export const legacyRules: Readonly<Record<string, Rule>> = {
  "lockstep-configuration": {
    title: "Lock-step could not explore this configuration of the model (release 0f38c42)",
    explanation:
      "Lock-step now supports every network and fault. A protocol definition that does not match its model is reported under the rule `protocol`.",
  },
  "mapping-refused": {
    title: "The code did not expose every variable of the model (release 0f38c42)",
    explanation:
      "A process exposes the model's variables as fields of its state or through `shows`. A missing variable is now reported as a difference between the code and the model.",
  },
};
