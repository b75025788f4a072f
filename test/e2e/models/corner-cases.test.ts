/** Tests that the bundled models catch the unsafe edits that only a scenario or a special configuration reveals. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { runLine } from "../../integration/apps/cli/option-effects.ts";

/** `caughtBy` is the scenario or the configuration that fails. */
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
    ["staysSafe", "self = s1 ∧ leads ∧ everybodyElse", "self = s1 ∧ everybodyElse"],
    ["staysSafe", "self ≠ s1 ∧ leads", "self ≠ s1"],
  ],
};

it.each(Object.entries(unsafeEdits).flatMap(([name, rows]) => rows.map((row) => [name, ...row] as const)))(
  "%s: %s catches %j replaced by %j",
  { tags: "slow" },
  async (name, caughtBy, before, after) => {
    const path = `models/${name}.spec`;
    const text = readFileSync(path, "utf8");
    expect(text).toContain(before);
    const line = caughtBy === "staysSafe" ? `--config ${caughtBy}` : `--scenario ${caughtBy}`;
    const run = (edited: string) => runLine(`models/edited.spec ${line}`, { "models/edited.spec": edited });
    expect(await run(text)).toMatchObject({ exit: 0 });
    expect(await run(text.replace(before, after))).toMatchObject({ exit: caughtBy === "staysSafe" ? 12 : 1 });
  },
);
