/** Searches for edits that make a failing model pass. */
import type { JobResult } from "../../../../checker/driver/index.ts";
import type { Unit } from "../../../../language/syntax/index.ts";
import { searchFixes } from "../search/search.ts";
import { editsOfCode } from "./code-edits.ts";
import { editsOfDeclarations } from "./declaration-edits.ts";
import { ModelStructure } from "./model-structure.ts";
import { reachabilityProbesOf } from "./probes.ts";
import { sampleOf } from "./sample.ts";
import { suspectsOf } from "./suspects.ts";
import { terminalCondition } from "./terminal-condition.ts";
import { ModelValidator, type RepairContext } from "./validator.ts";

/** `unit` is the model's linked syntax tree. */
export async function repairModel(failure: JobResult, unit: Unit, context: RepairContext): Promise<void> {
  const { machine, verdict } = failure;
  const [finding] = verdict.findings;
  const steps = finding && "trace" in finding ? (finding.trace?.steps ?? []) : [];
  const sample = sampleOf(
    machine,
    steps.map(({ target }) => target),
  );
  const { formulas, still } = reachabilityProbesOf(sample, machine);
  const isSafety = finding?.kind === "violated" || finding?.kind === "error";
  const structure = new ModelStructure(
    unit,
    machine.model,
    suspectsOf(failure),
    finding?.kind === "violated" ? still : [],
  );
  const candidates = [
    ...editsOfDeclarations(structure, finding),
    ...editsOfCode(structure, isSafety),
    ...(finding?.kind === "deadlock" ? terminalCondition(structure, sample, machine) : []),
  ];
  await searchFixes(candidates, new ModelValidator(failure, structure, sample, formulas, context).validate, context);
}
