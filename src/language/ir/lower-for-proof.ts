/** Lowers a model together with its `Sizes`, so that it describes all values of its arbitrary parameters. */
import type { Phase, Span } from "../../base/source/index.ts";
import type { Setting, Unit } from "../syntax/tree.ts";
import { lower } from "./lower.ts";
import type { Model } from "./model/model.ts";
import type { Program } from "./program/program.ts";
import { SizeRecorder } from "./program/size-recorder.ts";
import { unrecordedParameters } from "./proof/compare-sizes.ts";
import { finishSizes } from "./proof/finish-sizes.ts";
import type { ProgressRequest } from "./properties/progress.ts";

export interface ProofLoweringOptions {
  /** Whether a setting fixes its parameter. Any other setting only chooses the value of an arbitrary parameter. */
  isFixed(setting: Setting): boolean;
  /** Whether a property will be proved, as for `lower`. */
  readonly looksAt?: (property: string) => boolean;
  readonly progress?: ProgressRequest;
  /** Parameters that stay arbitrary even where a proof needs their value. Such a model is for analysis only. */
  readonly unpinned?: readonly string[];
}

/** The model has no scenarios. `Sizes` covers `progress`, but neither `behaviours` nor `reachable` properties. */
export function lowerForProof(
  program: Program,
  unit: Unit,
  settings: readonly Setting[],
  { isFixed, looksAt, progress, unpinned = [] }: ProofLoweringOptions,
): Phase<Model> {
  const fixed = new Set(settings.filter(isFixed).map(({ value }) => value));
  const lowerWith = (all: readonly Setting[]) => {
    const recorder = new SizeRecorder(fixed);
    const lowered = lower(program, unit, all, { largeSets: true, looksAt, progress, sizes: recorder });
    const finish = () => lowered.value && { ...lowered.value, sizes: finishSizes(recorder, lowered.value, unpinned) };
    return { lowered, recorder, finish };
  };
  const { lowered, recorder, finish } = lowerWith(settings);
  const model = finish();
  if (!model) return lowered;
  const unrecorded = unrecordedParameters(model, (changes) =>
    lowerWith([...settings, ...[...changes].map(([name, value]) => settingOf(name, value, unit.name.span))]).finish(),
  );
  for (const [parameter, reason] of unrecorded) recorder.pin({ parameter }, reason);
  return { value: unrecorded.size > 0 ? finish()! : model, diagnostics: [] };
}

const settingOf = (name: string, value: number, span: Span): Setting => ({
  target: { kind: "path", names: name.split(".").map((text) => ({ text, span })) },
  separator: "=",
  value: { kind: "integer", value, span },
  span,
});
