/** Tests that each variant in `models/corner-cases` catches the unsafe edits that the checks of its base miss. */
import { basename } from "node:path";
import { describe, expect, it } from "vitest";
import { runScenario } from "../../../src/checker/counterexample/index.ts";
import { runLine } from "../../integration/apps/cli/option-effects.ts";
import { specs } from "./expectations.ts";
import { configurationsOf, type Edit, machineOf } from "./model.ts";
import { judge } from "./verdicts.ts";

/** `caughtBy` is a scenario that fails, or else the verdict of the search. */
type Row = readonly [caughtBy: string, before: string, after: string];

const unsafeEdits: Readonly<Record<string, readonly Row[]>> = {
  raft: [["staleAcknowledgement", "role = Leader ∧ msg.term = currentTerm", "role = Leader"]],
  zab: [
    ["followsOnlyOthers", " ∧ other ≠ self", ""],
    ["returnsDuringDiscovery", "if msg.epoch = acceptedEpoch ∧ phase ≠ Discovery", "if msg.epoch = acceptedEpoch"],
    ["remembersTheBestEpoch", "bestEpoch := msg.currentEpoch", ""],
    ["staleAcknowledgement", "acked := { p: 0 for p in Server }", ""],
    ["missedProposal", "if msg.upTo > len(history) { return }", ""],
    ["missedProposal", " ∧ msg.proposed = len(history)", ""],
    ["heartbeatFromALaterEpoch", "phase = Broadcast ∧ msg.epoch = currentEpoch", "phase = Broadcast"],
  ],
  pbft: [
    ["messagesForAnotherView", "∧ msg.view = view\n", "\n"],
    ["messagesForAnotherView", "msg.view = view ∧ ¬active", "¬active"],
    ["duplicateAfterACheckpoint", "i ≤ stable", "False"],
    ["duplicateAfterACheckpoint", "i ≤ stable", "i < stable"],
    ["duplicateAfterACheckpoint", " ∨ sent(Reply { request: m, result: i } from q)", ""],
    ["olderCheckpoint", "∧ s > stable", ""],
    ["certificateAboveACheckpoint", "if n > s then", "if False then"],
    ["requestInAGap", "x = NullRequest ∧ ", ""],
  ],
  "three-phase-commit": [
    ["violates Atomicity", "self = s1 ∧ leads ∧ everybodyElse", "self = s1 ∧ everybodyElse"],
    ["violates Atomicity", "self ≠ s1 ∧ leads", "self ≠ s1"],
  ],
};

async function objectionsTo(path: string, edit: Edit): Promise<readonly string[]> {
  const machine = machineOf(path, { edits: [edit] });
  const failed = machine.model.runs.filter((run) => runScenario(machine, run).failure).map(({ name }) => name);
  return failed.length > 0 ? failed : [await judge(machine.model, { only: configurationsOf(path)[0]!.checks })];
}

describe.each(specs("models/corner-cases"))("%s", (path) => {
  it("passes --all --strict", { tags: "slow" }, async () => {
    const { exit, output } = await runLine(`${path} --all --strict`, {});
    expect(exit, output).toBe(0);
  });

  it.each(unsafeEdits[basename(path, ".spec")]!)(
    "%s: catches %j replaced by %j",
    { tags: "slow" },
    async (caughtBy, before, after) => {
      expect(await objectionsTo(path, [before, after])).toContain(caughtBy);
    },
  );
});
