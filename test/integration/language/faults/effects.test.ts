/** Tests how faults combine with rounds, restart handlers, `sent`, capacities and fairness. */
import { describe, it } from "vitest";
import { check, deadlocks, expectOutcome, holds, invalid, modelError, violated, warned } from "./check.ts";

describe("rounds", () => {
  const model = (code: string, rest = "network synchronous rounds 1") => `model M
    message Hello from Node | Hub to Node
    message Bye from Node to Hub
    process Hub as hub { on round 0 { broadcast Hello } }
    process Node as n[1..3] { durable bad: Bool = False
      on round 0 { send Hello to Node }
      ${code} }
    invariant Good: forall p in Node: not p.bad
    terminal when True
    ${rest}`;

  it.each([
    ["exists p in Node: inbox(Hello)[p] = None", violated],
    ["exists p in Node: (inbox(Hello)[p] = None) != partitioned(self, p)", holds],
    ["inbox(Hello)[hub] = None", holds],
  ])("a partition empties exactly the inboxes across it: %s", async (isBad, exit) => {
    for (const code of [`on round 1 { bad := ${isBad} }`, `on round 1 when ${isBad} { bad := True }`])
      expectOutcome(await check(model(code), "partition.of=Node"), exit);
  });

  it("a partition stops forged messages", async () => {
    const code = "on round 1 { bad := partitioned(self, hub) and inbox(Hello)[hub] != None }";
    expectOutcome(await check(model(code), "partition.total=1", "byzantine.of=Hub"), holds);
  });

  it.each([
    [2, violated],
    [3, holds],
  ])("`overflow drop` counts all messages of a round against the capacity %i", async (capacity, exit) => {
    const text = `model M
      message Vote { yes: Bool } from Node to Hub
      network synchronous rounds 1 capacity ${capacity} overflow drop
      process Node as n[1..3] ordered { }
      process Hub as hub { on round 0 { for p in Node { send Ask { n: index(p) } to p } } }
      message Ask { n: 1..3 } from Hub to Node
      invariant AllOrNone: copies(Ask) in {0, 3}
      terminal when True`;
    expectOutcome(await check(text), exit);
  });

  it("warns of a handler after the last round", async () => {
    const code = "on round 2 { bad := True }";
    expectOutcome(await check(model(code)), warned, "never runs, because the rounds are 0..1");
    expectOutcome(await check(model(code, "network synchronous rounds 2")), violated);
    expectOutcome(await check(model("on round when round = 2 { bad := True }")), holds);
  });

  it("runs the rounds of every network", async () => {
    const networks = (first: string) => `network synchronous ${first} carries Hello\nnetwork synchronous rounds 2`;
    const code = "on round 2 { bad := True }";
    expectOutcome(await check(model(code, networks("rounds 1"))), violated, "all networks run until round 2");
    expectOutcome(await check(model(code, networks("rounds 2"))), violated);
  });

  it("reports an inbox that does not exist", async () => {
    const code = "on round 1 { bad := inbox(Bye)[self] != None }";
    const networks = "network synchronous rounds 1 carries Hello\nnetwork set";
    expectOutcome(await check(model(code, networks)), invalid, "requires Bye to be on a synchronous network");
    expectOutcome(await check(model(code)), warned, "Bye is not sent to Node");
    expectOutcome(await check(model("on round len(inbox(Hello)) { }")), invalid, "inbox-outside-round");
  });
});

describe("restarts", () => {
  const model = (handlers: string) => `model M
    process Node as node { durable skips: Bool = True
      durable bad: Bool = False
      durable saved: Set<Bool> = {}
      procedure recover() { require not skips }
      ${handlers} }
    invariant Good: not node.bad
    terminal when True`;

  it.each<[handlers: string, exit: number, warning?: string]>([
    ["on restart { if skips { return } }\n on restart { bad := True }", violated],
    ["on restart { return }\n on restart { pick b in Bool; return }\n on restart { bad := old(skips) }", violated],
    ["on restart { if skips { return }; bad := True }\n on restart { }", holds],
    ["on restart { require not skips; bad := True }", warned, "no restart is checked in a state where this is false"],
    ["on restart { recover(); bad := True }", warned, "no restart is checked in a state where this is false"],
    ["on restart { pick b in saved; bad := True }", warned, "no restart is checked in a state where this is empty"],
    ["on restart { pick b in Bool; require b = skips }", holds],
    ["on restart { require not bad }", holds],
    ["on restart { insert skips into saved; pick b in saved }", holds],
    [
      "on restart { pick b in Bool; require b and not skips }",
      warned,
      "no restart is checked in a state where this is false",
    ],
    ["on restart { if saved != {} { pick b in saved }; bad := True }", violated],
  ])("%s", async (handlers, exit, warning) => {
    for (const fault of ["crash", "restart"])
      expectOutcome(await check(model(handlers), `${fault}.total=1`), exit, warning);
  });

  it.each([
    ["Server.restart", deadlocks],
    ["Client.restart", holds],
    ["restart", holds],
  ])("fair weak %s prevents only the deadlocks of those processes", async (target, exit) => {
    const text = `model M
      process Server as server { }
      process Client as client { durable isDone: Bool = False
        action finish when not isDone { isDone := True } }
      fault crash { total: 1 }
      fair weak ${target}
      terminal when client.isDone`;
    expectOutcome(await check(text), exit);
  });
});

it.each<[code: string, warns: boolean]>([
  ["action see when exists p in Node: sent(Ping from p) { }", false],
  ["action see when not sent(Ping from self) { }", false],
  ["action see(p in Node) when partitioned(self, p) or not sent(Ping from p) { }", false],
  ['on Ping { assert sent(Ping), "it arrived" }', false],
  ["action see when not sent(Ping) { }", true],
  ["define isQuiet = not sent(Ping)\n action see when isQuiet { }", true],
  ["urgent action see when sent(Ping) { }", true],
  ["action see when sent(Ping) { }\n action other when not enabled(Node.see) { }", true],
  ["action see(p in Node, q in Node) when partitioned(self, q) or not sent(Ping from p) { }", true],
  ["action see(p in Node, q in Node) when partitioned(q, p) or not sent(Ping from p) { }", true],
  ["action see(p in Node) { if not partitioned(self, p) { require sent(Ping) } }", true],
  ["action see(p in Node) { if not partitioned(p, self) { require sent(Ping from p) } }", false],
  ["action see when partitioned() or not sent(Ping) { }", false],
  ["action see when partitioned(self, Node) or not sent(Ping) { }", false],
  [
    "define far(q: Node) = partitioned(self, q)\n action see(p in Node) when far(p) or not sent(Ping from p) { }",
    false,
  ],
  ["action see { if sent(Ping) { broadcast Ping } }", true],
])("`sent` under a partition that heals: %s", async (code, warns) => {
  const model = `model M
    message Ping from Node to Node
    network set
    process Node as n[1..2] { action ping { broadcast Ping }
      ${code} }
    fault partition { total: 1 }
    fair weak heal`;
  expectOutcome(await check(model), warns ? warned : holds, warns ? "has no effect on `sent`" : undefined);
});

it.each(["fifo capacity 1 each", "unordered capacity 1 each", "unordered capacity 3 overflow drop"])(
  "unlimited duplication repeats every message of a full network %s",
  async (network) => {
    const model = `model M
      message Pay from Client to Server
      network ${network}
      process Client as client { task once { step pay { broadcast Pay } } }
      process Server as s[1..3] { durable paid: 0..3 = 0
        on Pay { paid := min(3, paid + 1) } }
      fault duplication
      invariant Rare: exists p in Server: p.paid < 3
      terminal when True`;
    expectOutcome(await check(model), violated);
  },
);

it.each([
  "up(leader.value)",
  "paused(leader.value)",
  "byzantine(leader.value)",
  "correct(leader.value)",
  "up({leader.value}) = {}",
  "partitioned(leader.value)",
  "partitioned(hub, leader.value)",
])("%s is a model error although no fault affects the process", async (formula) => {
  const model = `model M
    process Node as n[1..2] { }
    process Hub as hub { }
    state leader: Option<Node> = None
    state flag: Bool = False
    invariant I: (${formula}) or not flag
    terminal when True`;
  expectOutcome(await check(model), modelError);
  expectOutcome(await check(model, "pause.of=Hub"), modelError);
});
