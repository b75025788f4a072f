/** Tests a message that the model cannot forge, the choice of a certificate, and the schedules of lock-step. */
import { expect, it } from "vitest";
import { replica } from "./replica.ts";
import { Run } from "./schedule.ts";
import * as schedules from "./schedules.ts";
import { nullRequest, requestOf } from "./service.ts";
import { sign } from "./signatures.ts";
import type { Replica, State, Turning } from "./types.ts";
import { statementOf } from "./view-change.ts";

const me: Turning["me"] = {
  name: "r2",
  peers: ["r0", "r1", "r3"],
  names: { Replica: "r2" },
  nodes: { Client: ["client"], Replica: ["r0", "r1", "r2", "r3"] },
  parameters: { F: 1, Period: 4 },
};
const requestBy = (client: string) => requestOf({ client, timestamp: 1, operation: { kind: "get", key: "x" } });
const after = (...inputs: readonly Replica["inputs"][]): State =>
  inputs.reduce<State>((state, input) => replica.step(state, input, me)?.state ?? state, replica.recover({}));

it("ignores a request that is signed by a replica instead of the client", () => {
  const request = requestBy("c1");
  const signedBy = (from: string) => after({ type: "RequestMessage", from, request, signature: sign(from, [request]) });
  expect(signedBy("client").pending).toHaveLength(1);
  expect(signedBy("r0").pending).toEqual([]);
});

it.each([
  ["r0", "r3"],
  ["r3", "r0"],
])("picks the later of two certificates and fills the gap before it: %s, %s", (early, late) => {
  const changeOf = (from: string, view: number) => {
    const request = requestBy(from);
    const proof = me.peers.map((name) => sign(name, ["Prepare", 2, view, request]));
    const change = { view: 2, stable: 0, prepared: { 2: { view, request, proof } } };
    return { type: "ViewChange", from, ...change, signature: sign(from, statementOf(change)) } as const;
  };
  const { preprepared } = after(changeOf(early, 0), changeOf(late, 1), { type: "proceed", from: "r2" });
  expect(preprepared).toEqual({ 1: nullRequest, 2: requestBy(late) });
});

it.each([
  ["competingCertificates", schedules.competingCertificates, 1, 4, "r2", { view: 2, executed: 1 }],
  ["byzantinePrimary", schedules.byzantinePrimary, 1, 4, "r0", { view: 2, executed: 1 }],
  ["failedViews", schedules.failedViews, 1, 4, "r0", { view: 4, executed: 1 }],
  ["gapAndDuplicate", schedules.gapAndDuplicate, 1, 4, "r3", { executed: 3, committed: { 1: nullRequest } }],
  ["waterMarks", schedules.waterMarks, 1, 1, "r2", { executed: 3, checkpoint: { sequence: 2 } }],
  ["primaryAhead", schedules.primaryAhead, 1, 2, "r1", { view: 1, executed: 3, checkpoint: { sequence: 2 } }],
  ["primaryBehind", schedules.primaryBehind, 1, 2, "r2", { view: 1, active: true, checkpoint: { sequence: 2 } }],
  ["everyPhase", schedules.everyPhase, 1, 1, "r1", { view: 1, checkpoint: { sequence: 1 } }],
  ["sevenReplicas", schedules.sevenReplicas, 2, 1, "r5", { checkpoint: { sequence: 1 } }],
] as const)("the schedule %s runs to its end", (_name, schedule, F, Period, node, expected) => {
  const run = new Run({ F, Period });
  schedule(run);
  expect(run.states.get(node)).toMatchObject(expected);
});
