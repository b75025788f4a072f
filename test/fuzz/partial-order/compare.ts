/** Checks a model with and without partial-order reduction, and compares the results. */
import { deepStrictEqual, ok } from "node:assert/strict";
import { Supervisor } from "../../../src/base/support/index.ts";
import { type Finding, findingKind, type Verdict } from "../../../src/checker/counterexample/index.ts";
import type { SearchRequest } from "../../../src/checker/driver/request/request.ts";
import { checkSafety } from "../../../src/checker/driver/search/safety.ts";
import { limitsOf } from "../../../src/checker/engine/index.ts";
import { asSearchable, createMachine } from "../../../src/checker/interpreter/index.ts";
import { searchReduced, unsupportedConstruct } from "../../../src/checker/partial-order/index.ts";
import { type Model, symmetryOf } from "../../../src/language/ir/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { supervised } from "../../supervised.ts";
import { idle } from "../dead-data/compare.ts";

const work = () => 3e6;
const subjectOf = (finding: Finding) =>
  `${findingKind(finding)} ${"property" in finding ? finding.property?.name : ""}`;

async function fullVerdict(model: Model, request: SearchRequest): Promise<Verdict> {
  const { verdict } = await checkSafety(createMachine(model), { ...request, maxStates: 2000 }, new Supervisor(idle));
  if (verdict.limit) throw new NothingCompared("the model is too large");
  return verdict;
}

/** Compares the reduced search alone with the interpreter's full search. `search` may have a planted bug. */
export async function compareSearches(model: Model, deadlock: boolean, search = searchReduced) {
  const full = await fullVerdict(model, { engine: "interpreter", exact: true, continue: false, deadlock });
  const reduced = await search(model, { deadlock, work, watch: supervised() });
  if (typeof reduced === "string") return { isDecided: false, isReduced: false, holds: false };
  const { outcome, marks, searches } = reduced;
  deepStrictEqual(outcome.kind === "holds", full.findings.length === 0, "one search finds a violation");
  if (outcome.kind === "violated") {
    const [first] = outcome.violations;
    deepStrictEqual(first.kind === "unreached", full.findings[0]!.kind === "unreached");
    if (first.kind === "unreached") deepStrictEqual(outcome.properties, full.properties);
  } else {
    deepStrictEqual(marks, full.marks, "the vacuity warnings or the full networks differ");
    const { cut, constrained } = outcome.statistics;
    deepStrictEqual(cut + constrained > 0, full.statistics.cut > 0, "one search cuts steps");
  }
  const holds = outcome.kind === "holds";
  return { isDecided: true, holds, isReduced: holds && outcome.statistics.states < searches * full.statistics.states };
}

/**
 * Compares whole checks, in which the reduced search interrupts the compiled engine at its first pause. `run` selects
 * symmetry, dead-data removal and the other options.
 */
export async function compareChecks(model: Model, run: number) {
  if (limitsOf(model).length > 0) throw new NothingCompared("the engine does not support the model");
  if (unsupportedConstruct(model)) throw new NothingCompared("the reduction does not support the model");
  const { sorts } = symmetryOf(model);
  const request = {
    engine: "compiled",
    exact: false,
    continue: run % 3 === 0,
    deadlock: run % 5 === 0,
    renaming: run % 4 === 3 ? undefined : { sorts, fewStates: 0, use: { types: [], refused: [], exact: true } },
    removesDeadData: run % 2 === 0 ? "always" : undefined,
  } as const;
  const full = await fullVerdict(model, request);
  let clock = 0;
  const machine = createMachine(model);
  // The first attempt runs out of work in some models, and the full search ends before the second in some.
  const attempts = [
    { startsAt: 0, work: () => 2 ** (9 + (run % 11)) },
    { startsAt: 1 + 3 * (run % 7), work },
  ];
  const partialOrder = { attempts, shortensUntil: 0 };
  const { verdict } = await checkSafety(
    machine,
    { ...request, partialOrder },
    new Supervisor({ ...idle, now: () => (clock += 100) }),
  );
  deepStrictEqual(verdict.limit, undefined);
  deepStrictEqual(verdict.findings.length > 0, full.findings.length > 0, "one check finds a violation");
  if (request.continue || full.findings.length === 0) {
    deepStrictEqual(verdict.findings.map(subjectOf).sort(), full.findings.map(subjectOf).sort());
    deepStrictEqual(verdict.properties, full.properties);
  }
  const boundsOf = ({ statistics }: Verdict) => statistics.cutBy?.map(({ bound }) => bound).sort();
  if (full.findings.length === 0 && !full.reduced) deepStrictEqual(boundsOf(verdict), boundsOf(full));
  const lengthOf = ({ findings: [first] }: Verdict) => (first && "trace" in first ? first.trace?.steps.length : 0);
  if (!verdict.mayHaveShorterTrace && !full.mayHaveShorterTrace) deepStrictEqual(lengthOf(verdict), lengthOf(full));
  for (const finding of verdict.findings) {
    if (!("trace" in finding) || !finding.trace) continue;
    const { key, expand } = asSearchable(machine);
    const { initial, steps } = finding.trace;
    for (const [at, { target }] of steps.entries())
      ok(expand(steps[at - 1]?.target ?? initial).steps.some((step) => key(step.target) === key(target)));
  }
  return { isUsed: verdict.partialOrder !== undefined };
}
