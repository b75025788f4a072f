/** Compares both encodings of a model with the interpreter, the general one at several sizes. */
import { Unsupported } from "../../../../src/prover/encoding/index.ts";
import { withTerms } from "../../../../src/prover/logic/index.ts";
import { type Dice, rolled } from "../../../fuzz/soundness/dice.ts";
import type { Subject, Values } from "../../../unit/prover/subject.ts";
import { Comparison, noCounts } from "./comparison.ts";
import { Formulas } from "./formulas.ts";

export interface Options {
  readonly seed: number;
  /** The number of states on each walk. */
  readonly length: number;
}

/** Throws at the first difference. Otherwise returns what was compared, and what the general encoding refused. */
export const compareModel = (subject: Subject, { seed, length }: Options) =>
  withTerms(async () => {
    const dice = rolled((own) => own, seed, 0);
    const { defaults, general } = subject;
    const result = { general: noCounts(), instance: noCounts(), sizes: 0, refusals: [] as string[] };
    const others = drawnSizes(subject, dice);
    const walk = (formulas: Formulas, values: Values) => {
      const encoding = formulas.isInstance ? "instance" : "general";
      try {
        new Comparison(formulas, subject.at(values)!, values, dice, result[encoding]).walk(length);
      } catch (problem) {
        const size = [...values].map((pair) => pair.join(" = ")).join(", ");
        throw new Error(`${encoding} encoding at { ${size} }: ${(problem as Error).message}`, { cause: problem });
      }
    };
    try {
      // Every fourth seed tries the other encoding of `isQuorum`.
      const formulas = new Formulas(general, seed % 4 === 0);
      for (const values of [defaults, ...others]) walk(formulas, values);
      result.sizes = 1 + others.length;
      result.refusals.push(...formulas.refusals);
      walk(new Formulas(subject.at(defaults)!), defaults);
    } catch (problem) {
      if (!(problem instanceof Unsupported)) throw problem;
      if (result.sizes === 0) result.refusals.push(problem.message);
    }
    return result;
  });

/** One size at which parameters grow, and one at which they move either way. */
function drawnSizes({ defaults, at }: Subject, dice: Dice): readonly Values[] {
  return [0, -1].flatMap((least) => {
    for (let attempt = 0; attempt < 6; attempt++) {
      const values = new Map([...defaults].map(([name, value]) => [name, value + dice.between(least, 1)]));
      if ([...values].some(([name, value]) => value !== defaults.get(name)) && at(values)) return [values];
    }
    return [];
  });
}
