/**
 * Tests the view data for planted bugs and long logs of the bundled protocols. It must match the text reports and be
 * drawable.
 */
// @module-tag slow
import type { Protocol } from "lockstep";
import { describe, expect, test } from "vitest";
import { files } from "../../../../src/api/model-file.ts";
import { disk } from "../../../../src/host/host.ts";
import { comparisonData, logData, maxMovesShown, simulatedData } from "../../../../src/output/view/conform/index.ts";
import { compareFile } from "../../../../src/runs/comparison.ts";
import { prepareRuns } from "../../../../src/runs/protocol-runs.ts";
import { conform } from "../../../../src/traces/logs/index.ts";
import { load, loadEdited } from "../../../fuzz/mutation/load.ts";
import { supervised } from "../../../supervised.ts";
import { modelPathOf, runs } from "../../../unit/conformance/simulation/simulators.ts";
import { expectDrawable } from "../../../unit/output/view/runs.ts";
import { subjects } from "../../../unit/protocols/subjects.ts";
import { isEvent, requestOf, simulated } from "../../../unit/traces/logs/logs.ts";

async function withPlantedBug(name: string, stalls = false): Promise<Protocol> {
  const { bugs, searches } = subjects[name]!;
  const {
    edits,
    processes,
    search = 0,
  } = Object.values(bugs).find((one) => one.by !== "simulation" && (!stalls || one.lacks))!;
  const protocol = await loadEdited(process.cwd(), name, edits ?? []);
  const [set, , within = protocol.within] = searches[search]!;
  return {
    ...protocol,
    ...(stalls && { contract: {} }),
    within,
    set: { ...protocol.set, ...set },
    processes: { ...protocol.processes, ...processes },
  };
}

describe("code", () => {
  test.each(["raft", "paxos", "byzantine-generals", "lease-lock", "pbft", "two-phase-commit"])(
    "of %s compared with its model",
    async (name) => {
      const protocol = await withPlantedBug(name, name === "two-phase-commit");
      const compared = await compareFile({
        definition: { kind: "protocol", name, file: name, model: modelPathOf(protocol), protocol },
        files,
        runner: supervised(),
      });
      if (!("result" in compared)) throw new Error(JSON.stringify(compared));
      const { rows, calm } = compared.result.explanation!;
      const run = comparisonData(compared.result).runs[0]!;
      expectDrawable(run);
      expect(run.steps.slice(1).map(({ action }) => action)).toEqual(
        [...rows, ...(calm ? [{ what: "then" }, ...calm.rows] : [])].map(({ what }) => what),
      );
      expect(run.messages.filter(({ begin }) => begin === 0)).toEqual([]);
      if (!compared.result.model.byzantine) expect(run.steps[rows.length]!.alternatives).toBeDefined();
      if (calm) expect(new Set(run.messages.map(({ fate }) => fate))).toEqual(new Set(["lost"]));
    },
  );

  test.each(["raft", "paxos", "primary-backup", "two-phase-commit"])("of %s in a simulated run", async (name) => {
    const protocol = await withPlantedBug(name);
    const prepared = prepareRuns(
      { model: modelPathOf(protocol), protocol },
      { set: [], fault: [] },
      { ...files, ...disk },
    );
    if ("diagnostics" in prepared) throw new Error(prepared.diagnostics[0]?.message);
    const result = await runs(protocol, 60);
    const about = { code: name, file: name, from: 1, missing: [], isModelDriven: false, seconds: 0, again: "again" };
    const run = simulatedData({ ...about, model: prepared.model, result }).runs[0]!;
    expectDrawable(run);
    const { explanation } = result.failure!;
    const { rows } = explanation.kind === "run" ? explanation.run : explanation.walk;
    const actions = run.steps.filter(({ process }) => process !== "network").map(({ action }) => action);
    expect(actions.slice(-rows.length)).toEqual(rows.map(({ what }) => what));
    for (const { begin, name } of run.messages.filter(
      ({ from, begin }) => begin > 0 && run.lanes[0]!.members.includes(from),
    ))
      expect(run.steps[begin]!.messages.join()).toContain(name);
  });

  test("a long log shows each of its last steps", async () => {
    const protocol = await load(process.cwd(), "raft");
    const lines = simulated(protocol, 2, { clients: 1 });
    const wrong = lines.findIndex((line, at) => at > 140 && isEvent(line) && line.msg?.received);
    const text = lines.map(
      (line, at) => `${JSON.stringify(at === wrong ? { ...line, set: { currentTerm: 0 } } : line)}\n`,
    );
    const checked = conform({
      ...requestOf(modelPathOf(protocol), text.join(""), { limits: { work: 0 } }),
      movesToKeep: maxMovesShown,
    });
    if (checked.kind !== "held") throw new Error(checked.diagnostics[0]?.message);
    const run = logData({ path: "run.jsonl", conformance: checked.conformance, mapping: {} }).runs[0]!;
    expectDrawable(run);
    const failing = run.steps.findIndex(({ fails }) => fails);
    expect(failing).toBeGreaterThan(maxMovesShown / 2);
    expect(run.steps[failing]!.label).toBe(String(wrong + 1));
    expect(run.messages.filter(({ end }) => end === failing)).toHaveLength(1);
    // If a step were omitted, the next one would show changes of another process.
    expect(run.steps.flatMap(({ changes }) => changes).filter((change) => /^s\d\./.test(change))).toEqual([]);
  });
});
