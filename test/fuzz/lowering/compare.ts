/** Compares the verdicts of a model with those of its transformed texts. */

import { Supervisor } from "../../../src/base/support/index.ts";
import { checkModel } from "../../../src/checker/driver/search/check-model.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { link, lower } from "../../../src/language/ir/index.ts";
import { type File, parse, print } from "../../../src/language/syntax/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { usualRequest } from "../../unit/checker/search/liveness/check.ts";
import type { Dice } from "../soundness/dice.ts";
import { type Compiler, NotAModel, unverifiedModelIn } from "../soundness/examine.ts";
import { type Transformation, transformations } from "./transformations.ts";
import { verified } from "./verifier.ts";

/** The checker, or a copy of it with a planted bug. */
export interface Checker extends Compiler {
  readonly createMachine: typeof createMachine;
  readonly checkModel: typeof checkModel;
}

export interface Comparison {
  readonly transformation: string;
  readonly text: string;
  /** The results of the original model and of `text`. */
  readonly expected: readonly string[];
  readonly found: readonly string[];
}

/** The verdict of each property, the other findings, and the number of states. */
async function resultsOf(text: string, maxStates: number, checker: Checker): Promise<readonly string[]> {
  try {
    const request = { ...usualRequest, deadlock: true, maxStates, maxMemory: 2 ** 26, audit: "off" } as const;
    const model = verified(unverifiedModelIn(text, checker));
    const verdict = await checker.checkModel(
      checker.createMachine(model),
      request,
      new Supervisor(createFakeHost(new Map())),
    );
    const { properties, findings, statistics, limit } = verdict;
    if (limit === "states" || limit === "memory") return ["too large"];
    // Which of several errors is found depends on the order of evaluation.
    if (findings.some((finding) => "failure" in finding && finding.failure.rule !== "timelock")) return ["model error"];
    return [
      `${statistics.states} states`,
      ...properties.map((property) => `${property.name} ${property.verdict}`).sort(),
      ...new Set(findings.map(({ kind }) => kind).sort()),
    ];
  } catch (problem) {
    if (problem instanceof NotAModel) return ["rejected", problem.message];
    throw problem;
  }
}

/** One comparison for each transformation that applies to the first model in `original` and changes its text. */
export async function compareTransformed(
  original: string,
  dice: Dice,
  maxStates: number,
  checker: Checker = { link, lower, createMachine, checkModel },
): Promise<readonly Comparison[]> {
  const expected = await resultsOf(original, maxStates, checker);
  if (expected[0] === "too large" || expected[0] === "rejected") throw new NothingCompared(expected.join(": "));
  const { units, span } = parse({ path: "model.spec", text: original }).value!;
  const file: File = { uses: [], units, comments: [], span };
  const comparisons: Comparison[] = [];
  for (const [transformation, { apply, hidesErrors, mayBeRejected }] of Object.entries<Transformation>(
    transformations,
  )) {
    const text = print(apply(file, dice));
    if (text === print(file) || (hidesErrors && expected[0] === "model error")) continue;
    const found = await resultsOf(text, 2 * maxStates, checker);
    if (found[0] !== "rejected" || !mayBeRejected) comparisons.push({ transformation, text, expected, found });
  }
  return comparisons;
}
