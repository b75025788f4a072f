/** The fuzzers ("examinations") that `npm run soundness` runs. Each pairs a model generator with an oracle. */

import fc from "fast-check";
import { lookAtLadder } from "../../unit/apps/cli/random-ladders.ts";
import { compare as compareStates } from "../../unit/checker/engine/differential.ts";
import { compareBehaviours } from "../../unit/checker/engine/symmetry/behaviours.ts";
import { compareReduced } from "../../unit/checker/engine/symmetry/comparison.ts";
import { crowdModel } from "../../unit/checker/engine/symmetry/random-crowds.ts";
import { relationModel } from "../../unit/checker/engine/symmetry/random-relations.ts";
import { compare as compareBehaviour } from "../../unit/checker/explore/liveness/compare.ts";
import { livenessModel } from "../../unit/checker/explore/liveness/random.ts";
import { edgeModel } from "../../unit/checker/explore/liveness/random-edges.ts";
import { lookAtFormulas } from "../../unit/checker/explore/liveness/random-graphs.ts";
import { lookAtGrid } from "../../unit/checker/explore/random-grids.ts";
import { Judges } from "../../unit/language/ir/histories/both-judges.ts";
import { subjects } from "../../unit/language/ir/histories/free-clients.ts";
import { bodies, modelWith, networks } from "../order/bodies.ts";
import { judgements } from "../order/judgements.ts";
import { lookAtMaze, lookAtTwin } from "../reference/examine.ts";
import { lookAtEachValue } from "../sum-types/each-value.ts";
import { lookAtStores } from "../sum-types/stores.ts";
import { lookAtSums } from "../sum-types/sums.ts";
import { lookAtWalk } from "../walks/walk.ts";
import { compare, differences as differing, type Examiner, interpreted } from "./compare.ts";
import { exact, evaluators as usual, withWorkers } from "./evaluators.ts";
import { type Limits, limitsOf, modelIn } from "./examine.ts";
import { shrink } from "./shrink.ts";
import { modelOf } from "./whole-model.ts";

export interface Finding {
  /** One line per discrepancy. */
  readonly differences: readonly string[];
  /** Returns a model that reproduces the finding, shrunk for at most `seconds`. */
  readonly shrunk: (seconds: number) => Promise<string>;
}

export interface Examination {
  readonly name: string;
  /** Percentage of the CPU time. */
  readonly share: number;
  readonly look: (seed: number, run: number, print?: boolean) => Promise<Finding | undefined>;
}

const limits: Limits = { maxStates: 1000, maxTime: 10 };
const now = () => performance.now();

/** Created on first use. */
let team: Awaited<ReturnType<typeof withWorkers>> | undefined;
export const endWorkers = (): void => team?.end();

async function lookAtEvaluators(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = modelOf(seed, run);
  if (print) console.log(text);
  if (run % 10 === 9 || print) team ??= await withWorkers();
  const threads = run % 10 === 9 || print ? team : undefined;
  const others: Readonly<Record<string, Examiner>> = { ...usual, ...(threads ? { ...exact, ...threads.workers } : {}) };
  const { disagreements } = await compare(text, limitsOf(run, limits), others);
  const [first] = disagreements;
  if (!first) return undefined;
  // Shrinking must preserve the same differing field or exception, so that it does not drift to another bug.
  const wrongs = new Set(first.lines.map(figureOf));
  const keeps = async (candidate: string) => {
    const expected = await interpreted(candidate, limitsOf(run, limits));
    const examine = others[first.who] as Examiner;
    const found = await examine(candidate, limitsOf(run, limits)).catch((problem: Error) => problem);
    return differing(expected, found).some((line) => wrongs.has(figureOf(line)));
  };
  return {
    differences: disagreements.flatMap(({ who, lines }) => lines.map((line) => `${who}: ${line}`)),
    shrunk: (seconds) => shrink(text, (candidate) => keeps(candidate).catch(() => false), seconds, now),
  };
}

const figureOf = (line: string): string => line.replace(/\d+/g, "#").replace(/: interpreter .*/s, "");

/** Builds a finding whose model is shrunk while at least one of `differences` persists. */
function ofText(
  text: string,
  differences: readonly string[],
  look: (text: string) => Promise<readonly string[]>,
): Finding | undefined {
  if (differences.length === 0) return undefined;
  const wrongs = new Set(differences.map(figureOf));
  const keeps = async (candidate: string) => (await look(candidate)).some((line) => wrongs.has(figureOf(line)));
  return {
    differences,
    shrunk: (seconds) => shrink(text, (candidate) => keeps(candidate).catch(() => false), seconds, now),
  };
}

/**
 * Compares every step of the first few states bit for bit. This covers far more models than complete searches could.
 */
async function lookAtSteps(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = modelOf(seed, run);
  if (print) console.log(text);
  const look = async (candidate: string) => ofEngine(candidate, 25);
  return ofText(text, await look(text), look);
}

function ofEngine(text: string, states: number): readonly string[] {
  const { difference } = compareStates(modelIn(text), states);
  return difference ? [`engine: ${difference}`] : [];
}

/** `judge` throws if the monitor and the history checker disagree. */
async function lookAtHistories(seed: number, run: number): Promise<undefined> {
  const judges = new Judges(subjects[run % subjects.length]!);
  for (let at = 0; at < 10; at++) judges.judge(1000 * seed + 10 * run + at);
}

async function lookAtGrids(seed: number, run: number, print = false): Promise<Finding | undefined> {
  team ??= await withWorkers();
  return lookAtGrid(seed, run, print, team.startWorker);
}

async function lookAtBehaviours(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = (run % 4 === 0 ? livenessModel : edgeModel)(seed, run);
  if (print) console.log(text);
  const look = async (candidate: string) => {
    const result = await compareBehaviour(candidate, 0);
    return result.kind === "compared" ? result.differences : [];
  };
  return ofText(text, await look(text), look);
}

async function lookAtSymmetry(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = (run % 4 === 0 ? modelOf : relationModel)(seed, run);
  if (print) console.log(text);
  const look = async (candidate: string) => (await compareReduced(modelIn(candidate), 3000, 1500, true)).differences;
  return ofText(text, await look(text), look);
}

async function lookAtCrowds(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = crowdModel(seed, run);
  if (print) console.log(text);
  const look = (candidate: string) => compareBehaviours(candidate, run % 10 === 9, run % 5 !== 3);
  return ofText(text, await look(text), look);
}

async function lookAtLoops(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const models = fc
    .tuple(networks, bodies)
    .map(([network, body]) => modelWith(run % 10 === 9 ? 4 : 3, network, `for p in Node { ${body} }`));
  const [text = ""] = fc.sample(models, { numRuns: 1, seed: Math.imul(seed, 1_000_003) ^ run });
  if (print) console.log(text);
  const look = async (candidate: string) =>
    judgements(candidate)
      .filter((judgement) => judgement.said !== judgement.true)
      .map(({ said }): string =>
        said
          ? "the loop is rejected although all orders give the same result"
          : "the result depends on the order, but no error is reported",
      )
      .concat(run % 3 === 0 ? ofEngine(candidate, 16) : []);
  return ofText(text, await look(text), look);
}

/** See docs/soundness.md for what each one tests. */
export const examinations: readonly Examination[] = [
  { name: "walks", share: 24, look: lookAtWalk },
  { name: "twins", share: 12, look: lookAtTwin },
  { name: "mazes", share: 13, look: lookAtMaze },
  { name: "formulas", share: 4, look: lookAtFormulas },
  { name: "sums", share: 3, look: lookAtSums },
  { name: "stores", share: 8, look: lookAtStores },
  { name: "values", share: 1, look: lookAtEachValue },
  { name: "ladders", share: 2, look: lookAtLadder },
  { name: "histories", share: 2, look: lookAtHistories },
  { name: "steps", share: 5, look: lookAtSteps },
  { name: "evaluators", share: 3, look: lookAtEvaluators },
  { name: "behaviours", share: 3, look: lookAtBehaviours },
  { name: "symmetry", share: 6, look: lookAtSymmetry },
  { name: "crowds", share: 7, look: lookAtCrowds },
  { name: "loops", share: 3, look: lookAtLoops },
  { name: "grids", share: 4, look: lookAtGrids },
];
