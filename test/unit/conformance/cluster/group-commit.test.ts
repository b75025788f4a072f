/** Checks that steps share a sync, and that nothing leaves a node before the writes that precede it are durable. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import type { DurableLine } from "../../../../src/conformance/cluster/disk/node-log.ts";
import { GroupCommit } from "../../../../src/conformance/cluster/node/group-commit.ts";
import { Timers } from "../../../../src/conformance/cluster/node/timers.ts";
import raft from "../../../../src/protocols/raft/index.ts";
import notes from "../../../fixtures/cluster/notes/index.mjs";
import { systemWith } from "./running-system.ts";

function node(sync = () => {}) {
  const effects: string[] = [];
  /** The numbers of the lines in each journal record. */
  const records: number[][] = [];
  const batch = new GroupCommit({
    sync() {
      sync();
      effects.push("sync");
    },
    log: (lines) => effects.push(...lines.map(({ i }) => `log ${i}`)),
    fail: (problem) => effects.push(String(problem)),
  });
  function step(i: number, writes: boolean): void {
    const lines: DurableLine[] = [{ node: "s1", i, action: null }];
    if (writes) records.push([...batch.noteWrite(lines), ...lines].map((line) => line.i));
    batch.log(lines);
    batch.send(() => effects.push(`send ${i}`));
  }
  return { effects, records, batch, step };
}

it("holds back everything after a write until one sync for the whole turn", async () => {
  const { effects, records, step } = node();
  for (const [at, writes] of [false, true, false, true, false].entries()) step(at + 1, writes);
  expect(effects.splice(0)).toEqual(["log 1", "send 1"]);
  await nextTurn();
  expect(effects.splice(0).join()).toBe("sync,log 2,log 3,log 4,log 5,send 2,send 3,send 4,send 5");
  step(6, true);
  // A restart restores the log up to the last durable step, without a gap.
  expect(records).toEqual([[2], [3, 4], [6]]);
  await nextTurn();
  expect(effects).toEqual(["sync", "log 6", "send 6"]);
});

it("releases nothing if the sync fails or the node crashes", async () => {
  const [failing, crashing] = [node(() => expect.unreachable("EIO")), node()];
  failing.step(1, true);
  crashing.step(1, true);
  crashing.batch.discard();
  await nextTurn();
  expect([failing.effects, crashing.effects]).toEqual([[expect.stringContaining("EIO")], []]);
});

it("batches only messages that the model may lose", () => {
  expect(systemWith(raft, "models/raft.spec").mayLose("AppendEntries")).toBe(true);
  const reliable = systemWith(
    { model: "notes.spec", processes: notes.processes },
    "test/fixtures/cluster/notes/notes.spec",
  );
  expect(["Added", "changed"].map(reliable.mayLose)).toEqual([false, true]);
});

it("lets a node read its connections although a zero-delay timer restarts itself forever", async () => {
  let fired = 0;
  const timers = new Timers((timer) => {
    fired++;
    timers.start(timer, [0, 0]);
  });
  timers.start("again", [0, 0]);
  await nextTurn();
  timers.stopAll();
  await nextTurn();
  expect(fired).toBe(256);
});
