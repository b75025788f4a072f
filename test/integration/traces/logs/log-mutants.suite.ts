/** Corrupts logs of real processes, and checks that validation rejects them. */
import { afterAll, beforeAll, expect, it } from "vitest";
import type { TraceLine } from "../../../../src/base/log/index.ts";
import { createRandom, type Random } from "../../../../src/conformance/simulation/random.ts";
import type { Sample } from "../../../sample.ts";
import { bundleProgram } from "../../../unit/conformance/cluster/program.ts";
import { checkLog, isEvent, textOf, verdictOf } from "../../../unit/traces/logs/logs.ts";
import { couldHaveBeen, type Mutant, mutantKinds, mutate } from "./log-mutants.ts";
import { collectLogs, type ProcessLog } from "./process-logs.ts";

/** Initial bounds. Growing them again for each log would dominate the running time. */
const bounds = { MaxTerm: 8, MaxElections: 8, MaxLog: 16, Values: 16, InFlight: 16 };

function validate({ model }: ProcessLog, lines: readonly TraceLine[]): string {
  const mapping = model === "models/raft.spec" ? { bounds } : {};
  return verdictOf(checkLog(model, textOf(lines), { mapping }));
}
const nameOf = ({ model, seed, script }: ProcessLog): string => `${model} ${seed} (${script})`;

/**
 * Mutates the log as a text editor would, without repairs: changes a value, deletes a line or swaps two lines of a
 * node.
 */
function inFile(
  lines: readonly TraceLine[],
  at: number,
  random: Random,
): Pick<Mutant, "kind" | "what" | "lines"> | undefined {
  const indexes = [...lines.keys()].filter((index) => isEvent(lines[index] as TraceLine));
  const nodeOf = (index: number): string => (lines[index] as { readonly node: string }).node;
  const pairs = indexes.flatMap((index) => {
    const next = indexes.find((other) => other > index && nodeOf(other) === nodeOf(index));
    return next === undefined ? [] : [[index, next] as const];
  });
  // The logs alternate between two protocols, so the kind of mutant changes every two logs.
  const wanted = mutantKinds[Math.floor(at / 2) % mutantKinds.length] ?? "altered value";
  const kind = wanted === "swapped pair" && pairs.length === 0 ? "dropped event" : wanted;
  if (kind === "altered value") return mutate(lines, kind, random);
  if (kind === "dropped event") {
    const index = random.pick(indexes);
    return { kind, what: `line ${index + 1}`, lines: lines.toSpliced(index, 1) };
  }
  const [one, other] = random.pick(pairs);
  const [first, second] = [lines[one] as TraceLine, lines[other] as TraceLine];
  return { kind, what: `lines ${one + 1} and ${other + 1}`, lines: lines.with(one, second).with(other, first) };
}

export function logMutantTests(sample: Sample): void {
  const count = sample.isExtended ? 40 : 6;
  let logs: readonly ProcessLog[] = [];
  let remove = () => {};

  beforeAll(async () => {
    const program = await bundleProgram();
    remove = program.remove;
    logs = await collectLogs(program.file, sample.seeds(count));
  });
  afterAll(() => remove());

  /**
   * The number of unexplained survivors to tolerate. Steps in these logs have no names, and one step may be several
   * actions of the model, so a mutant is occasionally valid for a reason that `couldHaveBeen` does not recognize: one
   * entry fewer was applied, a reply went to another node, or the next step did the work of the dropped one.
   */
  const maxSurvivors = { inFile: 2 + count / 10, repaired: 2 + count / 3 };

  it("accepts the original logs", () => {
    expect(logs).toHaveLength(count);
    for (const log of logs) expect(`${nameOf(log)} ${validate(log, log.lines)}`).toBe(`${nameOf(log)} accepted`);
  });

  it("rejects nearly all raw edits of a file", () => {
    const tally: Record<string, { made: number; rejected: number }> = {};
    const others: string[] = [];
    for (const [at, log] of logs.entries()) {
      const mutant = inFile(log.lines, at, createRandom(log.seed));
      if (!mutant) throw new Error(`${nameOf(log)} is too short to mutate`);
      const verdict = validate(log, mutant.lines);
      const entry = tally[mutant.kind] ?? { made: 0, rejected: 0 };
      tally[mutant.kind] = entry;
      entry.made += 1;
      if (verdict === "rejected") entry.rejected += 1;
      else others.push(`${nameOf(log)}: ${mutant.kind}: ${mutant.what}: ${verdict}`);
    }
    if (process.env.LOCKSTEP_FIGURES) process.stdout.write(`${JSON.stringify({ tally, others })}\n`);
    expect(others.length, others.join("\n")).toBeLessThanOrEqual(maxSurvivors.inFile);
  });

  it("accepts a repaired mutant only if it is a valid behaviour", () => {
    const tally: Record<string, { made: number; rejected: number }> = {};
    const unexplained: string[] = [];
    for (const log of logs)
      for (const kind of mutantKinds) {
        const mutant = mutate(log.lines, kind, createRandom(log.seed));
        if (!mutant) continue;
        const entry = tally[kind] ?? { made: 0, rejected: 0 };
        tally[kind] = entry;
        const verdict = validate(log, mutant.lines);
        entry.made += 1;
        if (verdict !== "accepted") entry.rejected += 1;
        else if (!couldHaveBeen(mutant, log.lines)) unexplained.push(`${nameOf(log)}: ${kind}: ${mutant.what}`);
      }
    if (process.env.LOCKSTEP_FIGURES) process.stdout.write(`${JSON.stringify({ tally, unexplained })}\n`);
    expect(Object.keys(tally).sort()).toEqual(mutantKinds.toSorted());
    expect(unexplained.length, unexplained.join("\n")).toBeLessThanOrEqual(maxSurvivors.repaired);
  });
}
