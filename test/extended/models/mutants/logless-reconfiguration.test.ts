/** Mutants of logless reconfiguration. */
import { brokenRules } from "./mutants.ts";

brokenRules("logless-reconfiguration", [
  ["a voter ignores the candidate's configuration", " ∧ hasConfig", "", "PrimaryHasCommitted"],
  ["a voter ignores the candidate's log", " ∧ hasLog", "", "PrimaryHasCommitted"],
  ["a change does not wait for the previous one", "isQuorum(informed, config.members)", "True", "PrimaryHasCommitted"],
  ["a change does not wait for the committed entries", "isOnMajority(commitIndex)", "True", "PrimaryHasCommitted"],
  [
    "a change does not wait for the inherited entries",
    "commitIndex ≥ inherited",
    "True",
    "PrimaryHasCommitted",
    "terms",
  ],
]);
