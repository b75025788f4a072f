/** Lowers one model for a proof, and at given sizes. */
import { readFileSync } from "node:fs";
import { spanText } from "../../../src/base/source/index.ts";
import { parseSettings } from "../../../src/checker/driver/index.ts";
import { evaluateSize, lower, lowerForProof, type Model } from "../../../src/language/ir/index.ts";
import { programAt } from "../language/ir/proof-lowering.ts";

export type Values = ReadonlyMap<string, number>;

export interface Subject {
  /** Lowered for a proof, at the default size. */
  readonly general: Model;
  /** The values of the arbitrary parameters. */
  readonly defaults: Values;
  /** Undefined if the values break an assumption or do not compile, or if a budget of 0 removes a fault. */
  at(values: Values): Model | undefined;
}

/** `source` is a path or a text. The model is the file's first, or a text's last. Its histories get no monitor. */
export function subjectOf(source: string): Subject {
  const path = source.includes("\n") ? "model.spec" : source;
  const program = programAt(path, (at) => (at === "model.spec" ? source : readFileSync(at, "utf8")));
  const models = program.units.filter(({ kind }) => kind === "model");
  const unit = (path === source ? models[0] : models.at(-1)) ?? program.units[0]!;
  const whole = lowerForProof(program, unit, [], { isFixed: () => true });
  if (!whole.value)
    throw new Error(whole.diagnostics.map(({ message, span }) => `${span && spanText(span)}: ${message}`).join("\n"));
  const looksAt = () => whole.value!.histories.length === 0;
  const general = looksAt() ? whole.value : lowerForProof(program, unit, [], { isFixed: () => true, looksAt }).value!;
  const { parameters, assumptions } = general.sizes!;
  return {
    general,
    defaults: new Map(parameters.flatMap((one) => (one.kind === "arbitrary" ? [[one.name, one.value]] : []))),
    at(values) {
      if (assumptions.some(({ condition }) => !evaluateSize(condition, values))) return undefined;
      const texts = [...values].map((pair) => pair.join("="));
      const options = { largeSets: true, recordsAllForgeries: true, looksAt };
      const model = lower(program, unit, parseSettings(texts, []).value!, options).value;
      return model?.actions.length === general.actions.length && model.variables.length === general.variables.length
        ? model
        : undefined;
    },
  };
}
