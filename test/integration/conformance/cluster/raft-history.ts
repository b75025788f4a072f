/** Checks that a run of Raft lost no acknowledged operation, and that its history is linearizable. */
import { expect } from "vitest";
import { checkHistory, readHistory } from "../../../../src/traces/histories/index.ts";
import { committedLog, historyViolations } from "../../../unit/conformance/cluster/witness.ts";
import { objectOf } from "../../../unit/traces/histories/objects.ts";
import { nodes, type RaftRun } from "./raft-run.ts";

export function checkRun({ folder, history, injectedFaults }: RaftRun, operations: number): void {
  expect(history.filter(({ operation }) => operation === "invoke").length).toBe(operations + 3);
  expect(historyViolations(committedLog(folder, nodes), history), injectedFaults.join(", ")).toEqual([]);
  const lines = history.map((line) => `${JSON.stringify(line)}\n`).join("");
  const { history: read, diagnostics } = readHistory("history", Buffer.from(lines, "utf8"), {});
  expect(diagnostics).toEqual([]);
  const { verdict, misfits } = checkHistory(read.operations, { object: objectOf("kv", read.operations) });
  expect([verdict, misfits], injectedFaults.join(", ")).toEqual(["linearizable", []]);
}
