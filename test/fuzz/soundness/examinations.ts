/** The fuzzers ("examinations") that `npm run soundness` runs. Each pairs a model generator with an oracle. */

import fc from "fast-check";
import { symmetricModel } from "../../integration/checker/engine/symmetry/random-symmetric-models.ts";
import { compare as compareBehaviour } from "../../integration/checker/search/liveness/compare.ts";
import { livenessModel } from "../../integration/checker/search/liveness/random.ts";
import { edgeModel } from "../../integration/checker/search/liveness/random-edges.ts";
import { checkRandomFormulas } from "../../integration/checker/search/liveness/random-graphs.ts";
import { checkLadder } from "../../unit/apps/cli/random-ladders.ts";
import { compare as compareStates } from "../../unit/checker/engine/differential.ts";
import { compareBehaviours } from "../../unit/checker/engine/symmetry/behaviours.ts";
import { compareReduced } from "../../unit/checker/engine/symmetry/comparison.ts";
import { relationModel } from "../../unit/checker/engine/symmetry/random-relations.ts";
import { checkRandomGrid } from "../../unit/checker/search/random-grids.ts";
import { subjects } from "../../unit/language/ir/histories/free-clients.ts";
import { HistoryComparison } from "../../unit/language/ir/histories/history-comparison.ts";
import { compareRemoval } from "../dead-data/compare.ts";
import { protocolOf } from "../dead-data/models.ts";
import { bodies, modelWith, networks } from "../order/bodies.ts";
import { judgements } from "../order/judgements.ts";
import { fuzzMaze, fuzzTwin } from "../reference/examine.ts";
import { fuzzEachValue } from "../sum-types/each-value.ts";
import { walkDifferences, writePacking, writeSizes } from "../sum-types/sized-models.ts";
import { fuzzStores } from "../sum-types/stores.ts";
import { fuzzSums } from "../sum-types/sums.ts";
import { fuzzNetworks, fuzzWalk } from "../walks/walk.ts";
import { compare, differences as differing, type Examiner, interpreted } from "./compare.ts";
import { type Dice, rolled } from "./dice.ts";
import { exact, evaluators as usual, withWorkers } from "./evaluators.ts";
import { type Limits, limitsOf, modelIn } from "./examine.ts";
import { fuzzNames } from "./named-subformulas.ts";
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
  /** The number of inputs that one test compares. */
  readonly batchSize: number;
  /** Checks one generated input. Throws `NothingCompared` if the input is unsuitable. */
  readonly look: (seed: number, run: number, print?: boolean) => Promise<Finding | undefined>;
}

const limits: Limits = { maxStates: 1000, maxTime: 10 };
const now = () => performance.now();

/** Created on first use. */
let workerPool: Awaited<ReturnType<typeof withWorkers>> | undefined;

export function endWorkers(): void {
  workerPool?.end();
  workerPool = undefined;
}

async function fuzzEvaluators(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = modelOf(seed, run);
  if (print) console.log(text);
  if (run % 10 === 9 || print) workerPool ??= await withWorkers();
  const threads = run % 10 === 9 || print ? workerPool : undefined;
  const others: Readonly<Record<string, Examiner>> = { ...usual, ...(threads ? { ...exact, ...threads.workers } : {}) };
  const { disagreements } = await compare(text, limitsOf(run, limits), others);
  const [first] = disagreements;
  if (!first) return undefined;
  // Shrinking must preserve the same differing field or exception, so that it does not drift to another bug.
  const signatures = new Set(first.lines.map(signatureOf));
  const keeps = async (candidate: string) => {
    const expected = await interpreted(candidate, limitsOf(run, limits));
    const examine = others[first.who] as Examiner;
    const found = await examine(candidate, limitsOf(run, limits)).catch((problem: Error) => problem);
    return differing(expected, found).some((line) => signatures.has(signatureOf(line)));
  };
  return {
    differences: disagreements.flatMap(({ who, lines }) => lines.map((line) => `${who}: ${line}`)),
    shrunk: (seconds) => shrink(text, (candidate) => keeps(candidate).catch(() => false), seconds, now),
  };
}

const signatureOf = (line: string): string =>
  line.replace(/\d+/g, "#").replace(/(: interpreter | in \{"variables"|(?<=was encoded):).*/s, "");

/** Builds a finding whose model is shrunk while at least one of `differences` persists. */
function findingFor(
  text: string,
  differences: readonly string[],
  look: (text: string) => Promise<readonly string[]>,
): Finding | undefined {
  if (differences.length === 0) return undefined;
  const signatures = new Set(differences.map(signatureOf));
  const keeps = async (candidate: string) => (await look(candidate)).some((line) => signatures.has(signatureOf(line)));
  return {
    differences,
    shrunk: (seconds) => shrink(text, (candidate) => keeps(candidate).catch(() => false), seconds, now),
  };
}

/**
 * Compares every step of the first few states bit for bit. This covers far more models than complete searches could.
 */
async function fuzzSteps(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = modelOf(seed, run);
  if (print) console.log(text);
  const look = async (candidate: string) => engineDifferences(candidate, 25);
  return findingFor(text, await look(text), look);
}

function engineDifferences(text: string, states: number): readonly string[] {
  const { difference } = compareStates(modelIn(text), states);
  return difference ? [`engine: ${difference}`] : [];
}

/** Compares every step of the states along random walks of the given length. */
const fuzzAlongWalks =
  (write: (dice: Dice) => string, length: number): Examination["look"] =>
  async (seed, run, print) => {
    const text = rolled(write, seed, run);
    if (print) console.log(text);
    const look = async (candidate: string) => rolled((dice) => walkDifferences(dice, candidate, length), seed, run);
    return findingFor(text, await look(text), look);
  };

/** `judge` throws if the monitor and the history checker disagree. */
async function fuzzHistories(seed: number, run: number): Promise<undefined> {
  const judges = new HistoryComparison(subjects[run % subjects.length]!);
  for (let at = 0; at < 10; at++) judges.judge(1000 * seed + 10 * run + at);
}

/** `compareRemoval` throws if the results differ. */
async function fuzzDeadData(seed: number, run: number, print = false): Promise<undefined> {
  const text = protocolOf(seed, run);
  if (print) console.log(text);
  await compareRemoval(modelIn(text), run);
}

async function fuzzGrids(seed: number, run: number, print = false): Promise<Finding | undefined> {
  workerPool ??= await withWorkers();
  return checkRandomGrid(seed, run, print, workerPool.startWorker);
}

async function fuzzBehaviours(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = (run % 4 === 0 ? livenessModel : edgeModel)(seed, run);
  if (print) console.log(text);
  const look = async (candidate: string) => (await compareBehaviour(candidate, 0)).differences;
  return findingFor(text, await look(text), look);
}

async function fuzzSymmetry(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = (run % 4 === 0 ? modelOf : relationModel)(seed, run);
  if (print) console.log(text);
  const look = async (candidate: string) => (await compareReduced(modelIn(candidate), 3000, 1500)).differences;
  return findingFor(text, await look(text), look);
}

async function fuzzCrowds(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const text = symmetricModel(seed, run);
  if (print) console.log(text);
  const look = (candidate: string) => compareBehaviours(candidate, run % 10 === 9, run % 5 !== 3);
  return findingFor(text, await look(text), look);
}

async function fuzzLoops(seed: number, run: number, print = false): Promise<Finding | undefined> {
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
      .concat(run % 3 === 0 ? engineDifferences(candidate, 16) : []);
  return findingFor(text, await look(text), look);
}

/** See docs/internals/testing.md for what each one tests. */
export const examinations: readonly Examination[] = [
  { name: "walks", share: 13, batchSize: 30, look: fuzzWalk },
  { name: "networks", share: 6, batchSize: 40, look: fuzzNetworks },
  { name: "twins", share: 10, batchSize: 40, look: fuzzTwin },
  { name: "mazes", share: 9, batchSize: 40, look: fuzzMaze },
  { name: "formulas", share: 4, batchSize: 300, look: checkRandomFormulas },
  { name: "names", share: 2, batchSize: 80, look: fuzzNames },
  { name: "sums", share: 3, batchSize: 15, look: fuzzSums },
  { name: "stores", share: 10, batchSize: 40, look: fuzzStores },
  { name: "values", share: 2, batchSize: 10, look: fuzzEachValue },
  { name: "packing", share: 2, batchSize: 300, look: fuzzAlongWalks(writePacking, 2) },
  { name: "sizes", share: 4, batchSize: 20, look: fuzzAlongWalks(writeSizes, 25) },
  { name: "ladders", share: 2, batchSize: 30, look: checkLadder },
  { name: "histories", share: 2, batchSize: 6, look: fuzzHistories },
  { name: "steps", share: 5, batchSize: 15, look: fuzzSteps },
  { name: "evaluators", share: 3, batchSize: 2, look: fuzzEvaluators },
  { name: "behaviours", share: 3, batchSize: 10, look: fuzzBehaviours },
  { name: "symmetry", share: 6, batchSize: 15, look: fuzzSymmetry },
  { name: "crowds", share: 7, batchSize: 20, look: fuzzCrowds },
  { name: "loops", share: 3, batchSize: 10, look: fuzzLoops },
  { name: "removal", share: 1, batchSize: 10, look: fuzzDeadData },
  { name: "grids", share: 3, batchSize: 2, look: fuzzGrids },
];
