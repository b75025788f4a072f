/**
 * Tests that `check conform` passes only if it has decided every invariant in every state, unless the user asked it to
 * skip states.
 */
import { describe, expect, it } from "vitest";
import { logOf, runConform } from "../../../unit/traces/logs/command-run.ts";
import { checkLog } from "../../../unit/traces/logs/logs.ts";

const counter = (properties: string, body = "") => `model Counter
process Node as node {
  durable count: 0..500 = 0
  durable flag: Bool = False
  action up when count < 500 { count += 1; ${body} }
  action flip { flag := ¬flag }
}
${properties}
`;
const up = { node: "node", action: "up" };
const ups = (count: number) => logOf("Counter", ["node"], Array(count).fill(up));
/** False only while the count is 150, and expensive in every state. */
const brief = "invariant Brief: ∀ a, b ∈ 1..40: (a + b) * node.count ≠ 12000 ∨ a ≠ 40 ∨ b ≠ 40";

describe("invariants", () => {
  it("are evaluated in every state, and each has its own verdict", async () => {
    const model = counter(`${brief}\ninvariant Small: node.count < 180\ninvariant Sane: node.count ≥ 0`);
    const { code, checks, text } = await runConform(model, ups(200));
    expect(code).toBe(12);
    expect(checks).toEqual({
      "conforms to Counter": "holds",
      "invariant Brief": "violated",
      "invariant Small": "violated",
      "invariant Sane": "holds",
      "no failed assertion": "holds",
    });
    expect(text).toContain("invariant Brief does not hold after line 151");
    expect(text).toContain("invariant Small does not hold after line 181");
  });

  it("are not requested in the states that --work skips", async () => {
    const { code, checks, text } = await runConform(counter(brief), ups(200), ["--work", "0"]);
    expect([code, checks["invariant Brief"]]).toEqual([0, "not requested"]);
    expect(text).toContain("invariant Brief: --work skipped 200 of 201 states");
  });

  it("are evaluated in the last state under any --work", async () => {
    const model = counter(`${brief}\nstep invariant Slow: node.count = 150 → old(node.count) = 0`);
    const { checks } = await runConform(model, ups(150), ["--work", "0"]);
    expect(checks).toMatchObject({ "invariant Brief": "violated", "step invariant Slow": "violated" });
  });

  it("are undecided when evaluating one state is too expensive", async () => {
    // Each of the 4,000 searches of the sequence is charged its 4,000 items.
    const huge = "invariant Huge: ∀ a ∈ 1..4000: a mod 2 ∈ [i mod 2 for i in 1..4000]";
    const model = counter(`${huge}\ninvariant Sane: node.count ≥ 0`);
    const { code, checks, text } = await runConform(model, ups(1), ["--work", "100"]);
    expect(code).toBe(3);
    expect(checks).toMatchObject({ "invariant Huge": "undecided", "invariant Sane": "holds" });
    expect(text).toContain("undecided: Huge: abandoned");

    const outcome = checkLog(model, ups(1), { limits: { workPerState: 1000 } });
    const endings = outcome.kind === "held" && outcome.conformance.path.invariants.map(({ ending }) => ending?.kind);
    expect(endings).toEqual(["given up", undefined]);
  });

  it("on steps also apply to a step that changes only other variables", async () => {
    const log = logOf("Counter", ["node"], [up, { node: "node", action: "flip" }, up]);
    const { code, text } = await runConform(counter("step invariant Grows: node.count > old(node.count)"), log);
    expect([code, text]).toEqual([12, expect.stringContaining("Grows does not hold after line 3")]);
  });

  it("are undecided after a failed assertion", async () => {
    const model = counter("invariant Sane: node.count ≥ 0", 'assert count < 2, "too many"');
    const { code, checks, result } = await runConform(model, ups(3));
    expect([code, result.verdict]).toEqual([14, "violated"]);
    expect(checks).toMatchObject({ "invariant Sane": "undecided", "no failed assertion": "violated" });
  });
});

describe("the checks that a log cannot decide", () => {
  it("are listed as not requested", async () => {
    const model = counter("reachable Full: node.count = 500\nproperty Ends: ◇ node.flag");
    const { code, checks, text } = await runConform(model, ups(2));
    expect(code).toBe(0);
    expect(checks).toMatchObject({ "reachable Full": "not requested", "property Ends": "not requested" });
    expect(text).toContain("Full, Ends: no finite log can show a violation");
  });

  it("include conformance, if the event that would explain the rest is damaged", async () => {
    const model = counter("").replace("action flip {", "action flip when count > 0 {");
    const log = logOf("Counter", ["node"], [{ node: "node", action: "flip" }]);
    expect((await runConform(model, log)).code).toBe(12);
    const { code, checks, result } = await runConform(model, log.replace("\n", '\n{"node":"node","action":"u\n'));
    expect([code, result.verdict, checks["conforms to Counter"]]).toEqual([151, "damaged", "undecided"]);
  });

  it("include the events in a gap", async () => {
    const log = logOf("Counter", ["node"], [up, { gap: "node", from: 2, to: 3 }, up]);
    const { code, checks } = await runConform(counter(""), log);
    expect([code, checks["the events in 1 gap"]]).toEqual([0, "not requested"]);
  });

  it.each([
    ["no events", []],
    ["only a gap", [{ gap: "node", from: 1, to: 2 }]],
  ])("include everything, if the log has %s", async (_name, lines) => {
    const { code, checks } = await runConform(counter(""), logOf("Counter", ["node"], lines));
    expect([code, checks["conforms to Counter"]]).toEqual([3, "undecided"]);
  });
});

describe("an invariant that reads the fault state", () => {
  const model = (fault: string, invariant: string) => `model Pair
message Alarm from Node to Node
network set
process Node as n[1..2] {
  action alarm { send Alarm to self }
  on Alarm { }
}
fault crash { ${fault} }
invariant P: ${invariant}
`;
  const alarm = { node: "n1", action: "alarm" };
  const crashes = (...nodes: readonly string[]) =>
    logOf("Pair", ["n1", "n2"], [alarm, ...nodes.map((node) => ({ fault: "crash", node }))]);

  it.each(["atOnce: 1, total: 5", "atOnce: 2, total: 1"])("stops applying beyond the model's %s", async (fault) => {
    const { code, checks } = await runConform(model(fault, "∃ p ∈ Node: up(p)"), crashes("n1", "n2"));
    expect([code, checks["invariant P"]]).toEqual([0, "not requested"]);
  });

  it("is violated within the faults that the model declares", async () => {
    expect((await runConform(model("atOnce: 1, total: 1", "∀ p ∈ Node: up(p)"), crashes("n2"))).code).toBe(12);
  });

  it("is not treated as an assumption if it also reads messages", async () => {
    const quiet = "∀ p ∈ Node: ¬up(p) → ¬sent(Alarm from p)";
    expect((await runConform(model("total: 0", quiet), crashes("n1"))).code).toBe(12);
  });
});

describe("a message in a `set` network", () => {
  const model = (network: string) => `model Beacon
message Ping { hop: 0..1 } from Sender to Listener
network ${network}
process Sender as sender {
  action ping(hop in 0..1) { send Ping { hop } to listener }
  action rest { }
}
process Listener as listener { on Ping { } }
`;
  const event = (action: string, args: object, ...hops: readonly number[]) => ({
    node: "sender",
    action,
    args,
    msg: { sent: hops.map((hop) => ({ message: "Ping", from: "sender", to: "listener", fields: { hop } })) },
  });
  const first = event("ping", { hop: 0 }, 0);

  it.each([
    [0, "set", "only the model resends", [first, event("ping", { hop: 0 })]],
    [0, "set", "only the log resends", [first, event("rest", {}, 0)]],
    [0, "set", "the log resends along with a new message", [first, event("ping", { hop: 1 }, 0, 1)]],
    [12, "set", "the first send is missing", [event("ping", { hop: 0 })]],
    [12, "set", "the first send with other fields is missing", [first, event("ping", { hop: 1 }, 0)]],
    [12, "set", "the log sends a message that the model never sent", [first, event("rest", {}, 1)]],
    [12, "unordered capacity 2", "only the model resends", [first, event("ping", { hop: 0 })]],
    [12, "unordered capacity 2", "only the log resends", [first, event("rest", {}, 0)]],
  ])("exits %i on network %s when %s", async (code, network, _name, events) => {
    const log = logOf("Beacon", ["sender", "listener"], events, { msg: true });
    expect((await runConform(model(network), log)).code).toBe(code);
  });
});
