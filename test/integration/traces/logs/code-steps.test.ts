/**
 * Tests logs whose events are unnamed implementation steps. One event may be several actions of the model, and a
 * message that the model cannot receive may be ignored, but neither excuses any other difference.
 */
import { describe, expect, it } from "vitest";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

const model = `model Count
param Voters = 2
message Yes from Voter to Chair
message Closed from Chair to Voter
message Knock from Voter to Chair
network NETWORK
process Chair as chair {
  durable yes: Set<Voter> = {}
  durable closed: Bool = False
  durable knocks: 0..5 = 0
  on Knock { knocks += 1 }
  on Yes from voter when ¬closed { insert voter into yes }
  action close when ¬closed ∧ len(yes) = Voters { closed := True; broadcast Closed }
}
process Voter as v[1..Voters] {
  durable voted: Bool = False
  durable mark: 0..3 = 0
  action vote when ¬voted { voted := True; send Yes to chair }
  action knock { send Knock to chair }
  action write(next in 0..3) { mark := next }
  on Closed {}
}
fault crash { total: 1 }
`;
const unordered = model.replace("NETWORK", "unordered capacity 4");
const kept = model.replace("NETWORK", "set");

const yes = (from: string) => ({ message: "Yes", from, to: "chair", fields: {} });
const closed = ["v1", "v2"].map((to) => ({ message: "Closed", from: "chair", to, fields: {} }));
const votes = (node: string) => ({ node, set: { voted: true }, msg: { sent: [yes(node)] } });
const counts = (from: string, set: object, sent: readonly object[] = []) => ({
  node: "chair",
  set,
  msg: { received: yes(from), sent },
});
const one = counts("v1", { yes: ["v1"] });
const last = counts("v2", { yes: ["v1", "v2"], closed: true }, closed);

function verdict(events: readonly object[], text = unordered): string {
  const header = {
    trace: "lockstep/1",
    model: "Count",
    constants: { Voters: 2 },
    nodes: ["chair", "v1", "v2"],
    logged: {
      variables: { chair: ["yes", "closed", "knocks"], v1: ["voted", "mark"], v2: ["voted", "mark"] },
      args: false,
      msg: true,
      pre: false,
      faults: ["crash", "restart"],
      steps: true,
    },
    order: ["lines"],
  };
  const counts: Record<string, number> = { chair: 0, v1: 0, v2: 0 };
  const lines = events.map((event) => {
    const node = "node" in event ? String(event.node) : "";
    if (!("fault" in event)) counts[node] = (counts[node] ?? 0) + 1;
    return { i: counts[node], ...event };
  });
  return verdictOf(
    checkLog(text, [header, ...lines, { end: counts }].map((line) => `${JSON.stringify(line)}\n`).join("")),
  );
}

describe("implementation steps", () => {
  it("may be several actions of the model", () => {
    expect(verdict([votes("v1"), votes("v2"), one, last])).toBe("accepted");
    expect(verdict([votes("v1"), votes("v2"), one, { ...last, action: ["on Yes", "close"] }])).toBe("accepted");
    expect(verdict([votes("v1"), votes("v2"), one, { ...last, action: "on Yes" }])).toBe("rejected");
  });

  it("are rejected when no sequence of actions has the logged effects", () => {
    expect(verdict([votes("v1"), votes("v2"), counts("v1", { yes: ["v1"], closed: true }, closed)])).toBe("rejected");
    expect(verdict([votes("v1"), votes("v2"), one, counts("v2", { yes: ["v1", "v2"], closed: true })])).toBe(
      "rejected",
    );
  });

  it("may ignore a message only if the model cannot receive it", () => {
    const ignores = { node: "chair", msg: { received: yes("v1") } };
    expect(verdict([votes("v1"), votes("v2"), ignores])).toBe("rejected");
    const again = { node: "chair", msg: { received: yes("v2") } };
    expect(verdict([votes("v1"), votes("v2"), one, last, again])).toBe("accepted");
  });

  it("may follow a crash that the model does not declare, if the crash changes nothing", () => {
    const steadfast = unordered.replace(/fault crash.*/, "");
    const crashed = { fault: "crash", node: "chair" };
    const back = (yes: readonly string[]) => ({ fault: "restart", node: "chair", set: { yes, closed: false } });
    expect(verdict([votes("v1"), votes("v2"), one, crashed, back(["v1"]), last], steadfast)).toBe("accepted");
    expect(verdict([votes("v1"), votes("v2"), one, crashed, back([]), last], steadfast)).toBe("rejected");
    expect(verdict([votes("v1"), crashed, { fault: "restart", node: "chair" }], steadfast)).toBe("rejected");
  });

  it("may follow a restart of one process type, if crashes are declared for another", () => {
    const faults = "fault crash { of: Voter, total: 1 }\nfault restart { of: Chair, total: 1 }";
    const text = unordered.replace(/fault crash.*/, faults).replace("durable yes", "volatile yes");
    const restarts = (yes: readonly string[]) => [
      { fault: "crash", node: "chair" },
      { fault: "restart", node: "chair", set: { yes, closed: false } },
    ];
    expect(verdict([votes("v1"), one, ...restarts([])], text)).toBe("accepted");
    expect(verdict([votes("v1"), one, ...restarts(["v1"])], text)).toBe("rejected");
  });

  it("may not receive a message that is addressed to another node or was never sent", () => {
    const ignores = (msg: object) => ({ node: "chair", msg: { received: { ...yes("v1"), ...msg } } });
    for (const text of [unordered, kept])
      expect(verdict([votes("v1"), votes("v2"), one, last, ignores({ to: "v2" })], text)).toBe("rejected");
    expect(verdict([votes("v1"), votes("v2"), one, last, ignores({})], kept)).toBe("accepted");
    expect(verdict([votes("v1"), ignores({ from: "v2" })], kept)).toBe("rejected");
  });

  it("may receive unlogged duplicates, which excuse nothing else", () => {
    const knock = { message: "Knock", from: "v1", to: "chair", fields: {} };
    const heard = (knocks: number) => ({ node: "chair", msg: { received: knock }, set: { knocks } });
    const knocked = { node: "v1", msg: { sent: [knock] } };
    const verdicts = (limit: string) =>
      [
        [heard(1), heard(2)],
        [heard(1), heard(2), heard(3)],
        [heard(1), heard(3)],
      ].map((events) => verdict([knocked, ...events], `${unordered}fault duplication ${limit}\n`));
    expect(verdicts("{ total: 1 }")).toEqual(["accepted", "unknown", "rejected"]);
    expect(verdicts("")).toEqual(["accepted", "accepted", "rejected"]);
  });

  it("must match their input if it has the name of a model action", () => {
    const writes = (input: string, next: number) => [{ node: "v1", input, args: { next }, set: { mark: 2 } }];
    expect(verdict(writes("write", 2))).toBe("accepted");
    expect(verdict(writes("write", 3))).toBe("rejected");
    expect(verdict(writes("put", 3))).toBe("accepted");
  });

  it("must also match their input if they name its action, and may have more arguments than it", () => {
    const writes = (next: number) => [
      { node: "v1", action: ["write"], input: "write", args: { next, payload: "x" }, set: { mark: 2 } },
    ];
    expect(verdict(writes(2))).toBe("accepted");
    expect(verdict(writes(3))).toBe("rejected");
  });

  it("may resend a message that the network keeps", () => {
    const repeats = { node: "v1", msg: { sent: [yes("v1")] } };
    expect(verdict([votes("v1"), repeats, one], kept)).toBe("accepted");
    expect(verdict([votes("v1"), repeats, one], unordered)).toBe("rejected");
  });

  it("may span several events, with a crash between them", () => {
    const [toOne, toOther] = closed;
    const begun = counts("v2", { yes: ["v1", "v2"] }, [toOne!]);
    const rest = { node: "chair", set: { closed: true }, msg: { sent: [toOther] } };
    const before = [votes("v1"), votes("v2"), one];
    expect(verdict([...before, { ...begun, continues: true }, rest])).toBe("accepted");
    expect(verdict([...before, begun, rest])).toBe("rejected");
    const dies = (closed: boolean) => [
      { ...begun, continues: true },
      { fault: "crash", node: "chair" },
      { fault: "restart", node: "chair", set: { yes: ["v1", "v2"], closed } },
    ];
    expect(verdict([...before, ...dies(true)])).toBe("accepted");
    // The chair has announced that it is closed, but lost that state in the crash.
    expect(verdict([...before, ...dies(false)])).toBe("rejected");
  });

  it("may continue after a restart with the messages sent during recovery", () => {
    const back = (closed: boolean, sent: readonly object[]) => [
      { fault: "crash", node: "chair" },
      { fault: "restart", node: "chair", set: { yes: ["v1", "v2"], closed }, msg: { sent } },
    ];
    const open = counts("v2", { yes: ["v1", "v2"] });
    expect(verdict([votes("v1"), votes("v2"), one, open, ...back(true, closed)])).toBe("accepted");
    expect(verdict([votes("v1"), votes("v2"), one, open, ...back(true, [])])).toBe("rejected");
    expect(verdict([votes("v1"), votes("v2"), one, last, ...back(false, [])])).toBe("rejected");
  });
});
