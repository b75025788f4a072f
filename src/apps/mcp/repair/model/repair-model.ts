/** Searches for edits that make a failing model pass. */
import type { JobResult } from "../../../../checker/checker/index.ts";
import type { Unit } from "../../../../language/syntax/index.ts";
import { searchFixes } from "../search/search.ts";
import { Anatomy } from "./anatomy.ts";
import { editsOfCode } from "./code-edits.ts";
import { editsOfDeclarations } from "./declaration-edits.ts";
import { achievementsOf } from "./probes.ts";
import { terminalCondition } from "./resting.ts";
import { sampleOf } from "./sample.ts";
import { suspectsOf } from "./suspects.ts";
import { ModelTrial, type Workshop } from "./trial.ts";

/** `unit` is the model's linked syntax tree. */
export async function repairModel(wrong: JobResult, unit: Unit, workshop: Workshop): Promise<void> {
  const { machine, verdict } = wrong;
  const [finding] = verdict.findings;
  const steps = finding && "trace" in finding ? (finding.trace?.steps ?? []) : [];
  const sample = sampleOf(
    machine,
    steps.map(({ target }) => target),
  );
  const { formulas, still } = achievementsOf(sample, machine);
  const doesTooMuch = finding?.kind === "violated" || finding?.kind === "error";
  const anatomy = new Anatomy(unit, machine.model, suspectsOf(wrong), finding?.kind === "violated" ? still : []);
  const candidates = [
    ...editsOfDeclarations(anatomy, finding),
    ...editsOfCode(anatomy, doesTooMuch),
    ...(finding?.kind === "deadlock" ? terminalCondition(anatomy, sample, machine) : []),
  ];
  await searchFixes(candidates, new ModelTrial(wrong, anatomy, sample, formulas, workshop).validate, workshop);
}
