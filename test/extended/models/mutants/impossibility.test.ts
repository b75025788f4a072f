/**
 * Mutants of the protocols that avoid CAP, FLP and n > 3f. They show that the impossibility results do not come from
 * models that are broken anyway.
 */
import { mutants } from "./mutants.ts";

mutants("models/cap.spec", [
  {
    what: "a replica still owns the register after handing it over",
    edits: [
      ["    holding := Copy(value)\n", "    require self = r1\n"],
      ["capacity 1", "capacity 1 overflow block"],
    ],
    config: "whole",
    breaks: "Consistency",
  },
  {
    what: "the register is handed over without its value",
    edits: [["Owner(msg.value)", "Owner(holding.value)"]],
    config: "whole",
    breaks: "Consistency",
  },
  {
    what: "the owner hands over before it has answered",
    edits: [[" ∧ asked = Nothing ∧ ¬partitioned()", " ∧ ¬partitioned()"]],
    config: "whole",
    breaks: "Availability",
  },
]);

mutants("models/flp.spec", [
  { what: "two ones are enough to decide", edits: [["ones = Quorum then", "ones ≥ 2 then"]], breaks: "Agreement" },
  { what: "a single one is adopted", edits: [["2 * ones > Quorum", "ones > 0"]], breaks: "Agreement" },
]);

mutants("models/three-generals.spec", [
  {
    what: "lieutenants always relay Retreat",
    edits: [["relays[told]", "Retreat"]],
    only: ["IC2"],
    breaks: "IC2",
  },
  { what: "lieutenants obey the commander", edits: [["(told, others) ∈ attacks", "told = Attack"]], breaks: "IC1" },
]);
