/**
 * Tests the explanation that accompanies a verdict. It must give the useful reason even when a message has different
 * fields, a silent step leads the search astray, a handler has several variants, or the log starts outside the model's
 * bounds.
 */
import { describe, expect, it } from "vitest";
import { createPaint } from "../../../../src/output/report/index.ts";
import { logSummary, logText } from "../../../../src/output/report/traces/index.ts";
import { type CheckOptions, checkLog, verdictOf } from "./logs.ts";

const header = (model: string, nodes: readonly string[], more: object = {}) =>
  JSON.stringify({
    trace: "lockstep/1",
    model,
    constants: {},
    nodes,
    logged: { variables: [], args: true, msg: false, pre: false, faults: true },
    order: ["lines"],
    ...more,
  });

/** Builds a log: numbers the events that have no number, and appends the `end` line with the counts. */
function log(first: string, events: readonly object[]): string {
  const counts: Record<string, number> = Object.fromEntries(
    (JSON.parse(first) as { nodes: string[] }).nodes.map((node) => [node, 0]),
  );
  const lines = events.map((event) => {
    if (!("node" in event) || "fault" in event) return JSON.stringify(event);
    const node = String(event.node);
    counts[node] = (counts[node] ?? 0) + 1;
    return JSON.stringify({ i: counts[node], ...event });
  });
  return [first, ...lines, JSON.stringify({ end: counts }), ""].join("\n");
}

function reportOf(model: string, text: string, asked: CheckOptions = {}): string {
  const outcome = checkLog(model, text, asked);
  if (outcome.kind === "refused") return outcome.diagnostics.map(({ message }) => message).join("\n");
  const report = { path: "run.jsonl", conformance: outcome.conformance, mapping: asked.mapping ?? {} };
  return logText(logSummary({ kind: "log", ...report }), { paint: createPaint(false), width: 200 });
}

const lease = `model Lease
message Ask { request: 0..9 } from Client to Server
message Granted { request: 0..9, lease: 0..9 } from Server to Client
message Release { lease: 0..9 } from Client to Server
network unordered capacity 4 overflow block
process Server as server {
  durable lease: 0..9 = 0
  on Ask from client { lease += 1; send Granted { request: msg.request, lease: lease } to client }
  on Release when msg.lease = lease { lease := 0 }
  on Release when msg.lease ≠ lease {}
}
process Client as c[1..2] {
  durable lease: 0..9 = 0
  durable request: 0..9 = 0
  action ask { request += 1; send Ask { request } to server }
  on Granted when msg.request = request { lease := msg.lease }
  action release when lease > 0 { send Release { lease } to server; lease := 0 }
}
terminal when True
`;
const nodes = ["server", "c1", "c2"];
const granted = (fields: object) => ({
  received: { message: "Granted", from: "server", to: "c1", fields },
});

describe("a received message that is not in flight", () => {
  const until = [
    { node: "c1", action: "ask" },
    { node: "server", action: "on Ask" },
  ];
  const grant = (fields: object) =>
    log(header("Lease", nodes), [...until, { node: "c1", action: "on Granted", msg: granted(fields) }]);

  it("is compared with the closest message in flight", () => {
    const text = reportOf(lease, grant({ request: 1, lease: 7 }));
    expect(text).toContain("The model can take this step, but the values differ:");
    expect(text).toContain("log    Granted {request: 1, lease: 7} from server to c1");
    expect(text).toContain("model  Granted {request: 1, lease: 1} from server to c1");
    expect(text).not.toContain("no Granted to c1");
  });

  it("is reported with the reason why the closest message cannot be received either", () => {
    const behind = log(header("Lease", nodes), [
      ...until,
      { node: "c1", action: "ask" },
      { node: "c1", action: "on Granted", msg: granted({ request: 2, lease: 1 }) },
    ]);
    const text = reportOf(lease, behind);
    expect(text).toContain("The model has no Granted {request: 2, lease: 1} from server to c1. Closest matches:");
    expect(text).toContain("Granted {request: 1, lease: 1} from server to c1");
    expect(text).toContain("c1: on Granted is not enabled: msg.request = request is false");
  });

  it("is reported as missing when no message of that type is in flight", () => {
    const none = log(header("Lease", nodes), [{ node: "c1", action: "on Granted", msg: granted({ request: 1 }) }]);
    expect(reportOf(lease, none)).toContain("c1: on Granted is not enabled: no Granted to c1");
  });

  it("is reported as such when the vector clock includes no event that sent it", () => {
    const clocks = log(header("Lease", nodes, { order: ["vc"] }), [
      { node: "c1", action: "ask", vc: { c1: 1 } },
      { node: "server", action: "on Ask", vc: { server: 1, c1: 1 } },
      { node: "c1", action: "on Granted", msg: granted({ request: 1, lease: 1 }), vc: { c1: 2 } },
    ]);
    expect(reportOf(lease, clocks)).toContain("includes no event that sent the message");
  });
});

it("reports the differing message, not a guard that a silent step made false", () => {
  const model = `model Pass
message Token { q: 0..99 } from Node to Node
network unordered capacity 4 overflow block
process Node as n[1..2] {
  durable hold: Option<0..99> = Some(9)
  action pass(next in Node) when hold ≠ None ∧ next ≠ self { send Token { q: hold.value } to next; hold := None }
  action putBack when hold ≠ None { hold := None }
  on Token { hold := Some(msg.q) }
}
terminal when True
`;
  const pass = (q: number) =>
    log(header("Pass", ["n1", "n2"], { logged: { variables: [], args: true, msg: true, pre: false, faults: true } }), [
      {
        node: "n1",
        action: "pass",
        args: { next: "n2" },
        msg: { sent: [{ message: "Token", from: "n1", to: "n2", fields: { q } }] },
      },
    ]);
  const mapping = { silent: { putBack: "not logged" } };
  expect(verdictOf(checkLog(model, pass(9), { mapping }))).toBe("accepted");
  const text = reportOf(model, pass(10), { mapping });
  expect(text).toContain("log    Token {q: 10} from n1 to n2");
  expect(text).toContain("model  Token {q: 9} from n1 to n2");
  expect(text).not.toContain("hold ≠ None is false");
});

describe("handler coverage", () => {
  const run = (late: boolean) =>
    log(header("Lease", nodes), [
      { node: "c1", action: "ask" },
      { node: "server", action: "on Ask" },
      { node: "c1", action: "on Granted" },
      ...(late
        ? [
            { node: "c2", action: "ask" },
            { node: "server", action: "on Ask" },
          ]
        : []),
      { node: "c1", action: "release" },
      { node: "server", action: "on Release" },
    ]);

  it("lists each variant of a handler that was not exercised", () => {
    expect(reportOf(lease, run(false))).toContain("never taken: Server.on Release when msg.lease ≠ lease");
    expect(reportOf(lease, run(true))).toContain("never taken: Server.on Release when msg.lease = lease");
  });

  it("lists a handler once if none of its variants was exercised", () => {
    expect(reportOf(lease, log(header("Lease", nodes), [{ node: "c1", action: "ask" }]))).toContain(
      "never taken: Server.on Ask, Server.on Release, Client.on Granted, Client.release",
    );
  });
});

describe("a log that starts outside the model's bounds", () => {
  const model = (fields: string) => `model Tiny
param Most = 3
param Start = 1
process P as p { durable x: 0..99 = 0
  ${fields}
  action up { x := 1 } }
terminal when True
`;
  const lines = (start: number) =>
    log(header("Tiny", ["p"], { constants: { Start: start } }), [{ node: "p", action: "up" }]);

  it.each([
    "durable y: 0..Most = Start",
    "ghost y: 0..Most = Start",
    "durable y: Seq<0..9, Most> = [1, 2, 3, 4, 5]",
    "durable y: Set<0..Most> = {0, Start}",
  ])("%s", (fields) => {
    expect(verdictOf(checkLog(model(fields), lines(5), { mapping: { grow: ["Most"] } }))).toBe("accepted");
  });

  it("is an error if the model has no initial state", () => {
    expect(reportOf(model("durable y: 0..Most = Start"), lines(-5))).toBe(
      "Tiny has no initial state with the log's constants (Start = -5): y becomes -5, outside 0..3",
    );
  });
});

it("groups the waiting nodes by the node that they wait for", () => {
  const model = `model Wait
process P as p[1..5] { durable x: 0..9 = 0  action up when x < 1 { x += 1 } }
terminal when True
`;
  const names = ["p1", "p2", "p3", "p4", "p5"];
  const events = ["p1", "p1", "p2", "p3", "p4", "p5"].map((node) => ({ node, action: "up" }));
  expect(reportOf(model, log(header("Wait", names), events))).toContain("p2, p3, p4 and p5 wait for p1");
});

describe("events without an action name", () => {
  const known = header("Lease", nodes, {
    logged: { variables: ["lease", "request"], args: true, msg: false, pre: false, faults: true },
  });
  const run = (last: object) =>
    log(known, [
      { node: "c1", set: { request: 1 } },
      { node: "server", action: null, set: { lease: 1 } },
      { node: "c1", set: { lease: 1 } },
      { node: "c1", ...last },
    ]);

  it("match any step of their node that makes the logged changes", () => {
    expect(verdictOf(checkLog(lease, run({ set: { lease: 0 } })))).toBe("accepted");
    expect(verdictOf(checkLog(lease, run({ set: { request: 2 } })))).toBe("accepted");
    expect(verdictOf(checkLog(lease, run({ set: { lease: 5 } })))).toBe("rejected");
    expect(verdictOf(checkLog(lease, run({ set: { request: 2, lease: 0 } })))).toBe("rejected");
    expect(verdictOf(checkLog(lease, run({})))).toBe("rejected");
  });

  it("match the steps that have the logged arguments", () => {
    const steps = `model Steps
process P as p { durable x: 0..9 = 0
  action up(more in 1..3) { x += more }
  action down(less in 1..3, twice in Bool) { x -= less } }
terminal when True
`;
    const event = (args: object, x: number) =>
      log(header("Steps", ["p"]), [
        { node: "p", args: { more: 3 }, set: { x: 3 } },
        { node: "p", args, set: { x } },
      ]);
    expect(verdictOf(checkLog(steps, event({ less: 1 }, 2)))).toBe("accepted");
    expect(verdictOf(checkLog(steps, event({ twice: true }, 4)))).toBe("rejected");
    expect(reportOf(steps, event({ often: true }, 4))).toContain("`often` is not a parameter of any action of P");
  });

  it("are not read as events when they have an unknown field", () => {
    const wrong = run({ actoin: "release" });
    expect(reportOf(lease, wrong)).toContain("in its readable part");
  });
});

describe("an open-ended gap", () => {
  const model = `model Down
process P as p[1..2] {
  durable x: 0..99 = 0
  volatile y: 0..99 = 0
  action up { x += 1; y += 1 }
}
fault crash { total: 1 }
terminal when True
`;
  const first = header("Down", ["p1", "p2"], {
    logged: { variables: ["x", "y"], args: true, msg: false, pre: false, faults: ["crash", "restart"] },
  });
  const up = (node: string, i: number, y = i) => JSON.stringify({ node, i, action: "up", set: { x: i, y } });
  const run = (...lines: readonly string[]) => [first, ...lines, '{"end":{"p1":2,"p2":2}}', ""].join("\n");
  const gap = '{"gap":"p1","from":2}';

  it("may hide a crash of its node", () => {
    expect(verdictOf(checkLog(model, run(up("p1", 1), gap, up("p1", 3, 1), up("p2", 1), up("p2", 2))))).toBe(
      "accepted",
    );
  });

  it.each([0, 1, 3])("is passed by the vector clocks of others, although %i of its 3 numbers were used", (hidden) => {
    const event = (node: string, i: number, x: number, vc: object) =>
      JSON.stringify({ node, i, action: "up", set: { x, y: x }, vc });
    // The event of p2 comes after the gap, and before the next event of p1.
    const lines = [
      JSON.stringify({ ...JSON.parse(first), order: ["vc"] }),
      event("p1", 1, 1, { p1: 1 }),
      gap,
      event("p1", 5, 2 + hidden, { p1: 5, p2: 1 }),
      event("p2", 1, 1, { p1: 4, p2: 1 }),
      '{"end":{"p1":2,"p2":1}}',
    ];
    expect(verdictOf(checkLog(model, `${lines.join("\n")}\n`))).toBe("accepted");
  });

  it("may not hide a crash of another node, because the header says that crashes are logged", () => {
    const other = run(up("p1", 1), gap, up("p1", 3), up("p2", 1), up("p2", 2, 1));
    expect(verdictOf(checkLog(model, other, { limits: { gap: 2 } }))).not.toBe("accepted");
    expect(reportOf(model, other, { limits: { gap: 2 } })).not.toContain("without being logged");
  });
});

it("shows only the ends of two long values that start alike", () => {
  const model = `model Tape
process Node as node {
  durable cells: Seq<0..9, 300> = [0 for i in 1..200]
  action write { append 1 to cells }
}`;
  const logged = { variables: ["cells"], args: true, msg: false, pre: false, faults: true };
  const event = { node: "node", action: "write", set: { cells: [...Array(200).fill(0), 2] } };
  const report = reportOf(model, log(header("Tape", ["node"], { logged }), [event]));
  expect(report).toMatch(/cells +log +… (0, ){5,20}2\]\n +model +… (0, ){5,20}1\]\n/);
});
