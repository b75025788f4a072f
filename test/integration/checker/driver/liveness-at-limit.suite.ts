/**
 * Compares searches of a part of the state graph with complete searches, on random models. A part may miss a violation,
 * but must never add one: a state at its edge is neither a deadlock nor the end of a run, and its fair steps stay enabled.
 */
import { expect, it } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import type { Finding } from "../../../../src/checker/counterexample/index.ts";
import type { GraphPart } from "../../../../src/checker/driver/search/graph.ts";
import { searchPart } from "../../../../src/checker/driver/search/partial-liveness.ts";
import { stepClasses, symmetryOf } from "../../../../src/language/ir/index.ts";
import { compareGenerated, NothingCompared } from "../../../comparisons.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import type { Sample } from "../../../sample.ts";
import { check, usualRequest } from "../../../unit/checker/search/liveness/check.ts";
import { symmetricModel } from "../engine/symmetry/random-symmetric-models.ts";
import { livenessModel } from "../search/liveness/random.ts";

const reaching = `invariant Returns: level = 0 or canReach(level = 0)
property Recovers: always eventually canReach(flag)
`;
const namesOf = (findings: readonly Finding[]) =>
  findings.flatMap((finding) => (finding.kind === "liveness" ? finding.property.name : [])).sort();

/** Returns the numbers of parts that found, and that missed, a violation. */
async function compareParts(text: string, seed: number): Promise<{ found: number; missed: number }> {
  const { machine, verdict } = await check(text, { maxStates: 1500 });
  const { limit, findings, statistics } = verdict;
  if ((limit && limit !== "bounds") || findings.some(({ kind }) => kind === "error") || statistics.states < 20)
    throw new NothingCompared("the search is incomplete, or the model is tiny");
  const violated = namesOf(findings);
  const classes = stepClasses(machine.model);
  const search = async (states: number, more: Partial<GraphPart>, engine: "compiled" | "interpreter" = "compiled") => {
    const part = { size: { states, steps: states, hasMore: true, isPartial: true as const }, sorts: [], ...more };
    const searched = (await searchPart(machine, classes, part, { ...usualRequest, engine }, new Supervisor(idle)))!;
    return {
      states: searched.states,
      names: namesOf(searched.findings),
      kinds: searched.findings.map(({ kind }) => kind),
    };
  };
  const { sorts } = symmetryOf(machine.model);
  const tally = { found: 0, missed: 0 };
  for (const states of [1, 7, statistics.states >> 2, statistics.states - 1])
    for (const more of [{}, { walks: { length: states, depth: 30, seed } }, ...(sorts.length > 0 ? [{ sorts }] : [])]) {
      const context = `${states} states, ${Object.keys(more)}\n${text}`;
      const part = await search(states, more);
      expect(violated, context).toEqual(expect.arrayContaining(part.names));
      expect(part.kinds, context).toHaveLength(part.names.length);
      if (!("sorts" in more)) expect(await search(states, more, "interpreter"), context).toEqual(part);
      if (violated.length > 0) tally[part.names.length > 0 ? "found" : "missed"] += 1;
    }
  // A part with room for all states misses nothing.
  const all = await search(statistics.states + statistics.cut, {});
  expect(all.names, text).toEqual(violated);
  return tally;
}

export function partialGraphTests(sample: Sample): void {
  const seed = sample.seed(121);
  const generators = {
    "temporal formulas": (run: number) => livenessModel(seed, run),
    "`canReach`": (run: number) => livenessModel(seed + 1, run, "small") + reaching,
    "symmetric members": (run: number) => symmetricModel(seed, run),
  };
  for (const [name, generate] of Object.entries(generators))
    it(`a part of the graph has only real violations: ${name}`, { tags: "slow" }, async () => {
      const tallies = await compareGenerated(sample.isExtended ? 100 : 5, (run) => compareParts(generate(run), run));
      expect(tallies.some(({ found }) => found > 0)).toBe(true);
      if (sample.isExtended) expect(tallies.some(({ missed }) => missed > 0)).toBe(true);
    });
}
