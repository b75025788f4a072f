/** Checks that logs of random runs are accepted, at several levels of detail. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { TraceLine } from "../../../../src/base/log/index.ts";
import raftProtocol from "../../../../src/protocols/raft/index.ts";
import type { Conformance } from "../../../../src/traces/logs/index.ts";
import type { Sample } from "../../../sample.ts";
import {
  type CheckOptions,
  checkLog,
  faultFree,
  type LogDetail,
  linesOf,
  simulated,
  textOf,
  verdictOf,
  withDetail,
} from "../../../unit/traces/logs/logs.ts";
import { randomRun } from "./random-run.ts";

export const raft = "models/raft.spec";
export const twoPhase = "models/two-phase-commit.spec";
/** A random run of the two-phase commit model. */
export const transaction = (seed: number): readonly TraceLine[] =>
  randomRun({ model: twoPhase, constants: { Managers: 3 }, seed, steps: 60 });
export const folder = "test/fixtures/logs";
/** Reads a recorded log whose events have action names and arguments. */
export const logged = (name: string): readonly TraceLine[] => linesOf(readFileSync(join(folder, name), "utf8"));

export function conformanceOf(model: string, lines: readonly TraceLine[], asked: CheckOptions = {}): Conformance {
  const outcome = checkLog(model, textOf(lines), asked);
  if (outcome.kind === "refused") throw new Error(outcome.diagnostics.map(({ message }) => message).join("; "));
  return outcome.conformance;
}

export function generatedLogTests(sample: Sample): void {
  const seeds = sample.seeds(sample.isExtended ? 6 : 1);

  describe("a run of Raft is accepted", () => {
    const detailLevels: readonly [string, LogDetail][] = [
      ["fully logged, ordered by vector clocks", {}],
      ["fully logged, with no order between nodes", { order: [] }],
    ];
    it.each(detailLevels)("%s", { tags: "slow" }, (_name, detail) => {
      for (const seed of seeds) {
        const lines = withDetail(simulated(raftProtocol, seed), detail);
        expect(`${seed} ${verdictOf(checkLog(raft, textOf(lines)))}`).toBe(`${seed} accepted`);
      }
    });

    if (sample.isExtended)
      it("with its faults unlogged, if the model allows them", () => {
        const lines = withDetail(logged("raft-restarts.jsonl"), { faults: false });
        expect(verdictOf(checkLog(raft, textOf(lines), { settings: "restart.total = 9" }))).toBe("accepted");
        expect(verdictOf(checkLog(raft, textOf(lines), { settings: "restart.total = 0" }))).toBe("rejected");
        // The search limit is reached first, so the result is undecided.
        const few = conformanceOf(raft, lines, { settings: "restart.total = 1", limits: { places: 3000 } });
        expect(few.result.verdict).toBe("unknown");
        expect(few.result.limits.join()).toContain("restart may happen at most once without being logged");
      });

    if (sample.isExtended)
      it("of 3,000 events", () => {
        const long = simulated(raftProtocol, 1, { ...faultFree, calm: 30_000, operations: 500 });
        const { survey, result } = conformanceOf(raft, withDetail(long, {}));
        expect(survey.events).toBeGreaterThan(3_000);
        expect(result).toMatchObject({ verdict: "accepted", choices: 0 });
      });
  });

  describe("a run of two-phase commit is accepted", { tags: "slow" }, () => {
    it.each([
      ["fully logged", {}],
      ["without any order", { order: [] as const }],
      ["with names only, and no order", { order: [] as const, namesOnly: true }],
    ])("%s", (_name, detail) => {
      for (const seed of sample.seeds(sample.isExtended ? 60 : 4)) {
        const lines = withDetail(transaction(seed), detail);
        expect(`${seed} ${verdictOf(checkLog(twoPhase, textOf(lines)))}`).toBe(`${seed} accepted`);
      }
    });
  });
}
