/** Tests that no verdict silently relies on `sent` seeing a message that was sent to a Byzantine process. */
import { describe, expect, it } from "vitest";
import { holds, run, warned } from "./check.ts";

const voting = (send: string, claim: string, leaders = 1, guard = "True"): string => `model M
  message Propose { v: Bool } from Leader to Voter
  message Vote { v: Bool } from Voter to Leader
  network set
  process Leader as l[1..${leaders}] { action propose { broadcast Propose { v: True } } }
  process Voter as voter { on Propose from leader when ${guard} { ${send.replace("Vote", "Vote { v: msg.v }")} } }
  fault byzantine { of: Leader, atOnce: 1 }
  terminal when True
  ${claim}`;

const oneVote = "invariant I: not (sent(Vote { v: True }) and sent(Vote { v: False }))";
const noFalse = "invariant I: not sent(Vote { v: False })";

/** Nodes vote for the leader `n1`, and `reader` asks for the votes. */
const certifying = (reader: string, nodes = 3): string => `model M
  message Vote from Node to Node
  message Decide from Node to Node
  network set
  define certified = exists p in Node: sent(Vote from p)
  process Node as n[1..${nodes}] ordered {
    durable done: Bool = False
    action vote { send Vote to n1 }
    ${reader}
  }
  fault byzantine { of: Node, atOnce: 1 }
  terminal when True`;

async function noticeOf(model: string): Promise<string> {
  const { code, text } = await run(model, "--engine", "interpreter");
  expect(code, text).toBe(text.includes("warning[") ? warned : holds);
  if (text.includes("sending Vote to a Byzantine process")) return "warning";
  return /omits\s+Vote/.test(text) ? "remark" : "none";
}

describe("`sent` of a message to a Byzantine process", () => {
  it.each([
    ["a reply", voting("reply Vote", oneVote), "warning"],
    ["a broadcast to one process", voting("broadcast Vote", oneVote), "warning"],
    [
      "a named receiver",
      voting("reply Vote", "invariant I: forall q in Leader: not sent(Vote { v: False } to q)"),
      "warning",
    ],
    ["a temporal property", voting("reply Vote", "property P: always not sent(Vote { v: False })"), "warning"],
    ["the sender's own guard", voting("reply Vote", "", 1, "not sent(Vote from self)"), "warning"],
    ["a computed set", voting("send Vote to { q for q in Leader where q = leader }", noFalse), "remark"],
    ["a broadcast that reaches a correct process", voting("broadcast Vote", noFalse, 2, "msg.v"), "none"],
    [
      "a correct receiver",
      voting("reply Vote", "invariant I: forall q in correct(Leader): not sent(Vote { v: False } to q)"),
      "none",
    ],
    ["a handler that verifies a certificate", certifying("on Decide when certified { done := True }"), "warning"],
    ["an action that verifies a certificate", certifying("action decide when certified { done := True }"), "warning"],
    ["a statement", certifying("action decide { if not done { done := certified } }"), "warning"],
    ["the leader's guard", certifying("action decide when self = n1 and certified { done := True }"), "remark"],
    ["a handler of the votes", certifying("on Vote when certified { done := True }"), "remark"],
    ["a process's own messages", certifying("action decide when sent(Vote to self) { done := True }"), "none"],
    ["the only receiver", certifying("action decide when certified { done := True }", 1), "none"],
    ["a claim that needs the message", voting("reply Vote", "reachable R: sent(Vote)"), "none"],
  ])("%s", async (_name, model, expected) => {
    expect(await noticeOf(model)).toBe(expected);
  });
});
