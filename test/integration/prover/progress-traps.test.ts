/**
 * Tries to get false temporal properties, and the absence of real deadlocks, proved by the induction alone. A search
 * would hide a false proof. Each trap has a true neighbour that must be proved with the same effort.
 */
import { describe, expect, it } from "vitest";
import { positionAt } from "../../../src/base/source/index.ts";
import { induced, trap } from "./progress-trap.ts";
import { closeSolverAfterAll, proofJob } from "./support.ts";

closeSolverAfterAll();

const goal = `state done: Bool = False
property Live: ◇ done`;
const light = `state light: Bool = False
action flip { light := ¬light }`;
const counter = `param N = 2
state x: 0..N = 0
action up when x < N { x += 1 }
fair weak up`;
const nodes = `param N = 2
process Node as n[1..N] { durable done: Bool = False  action finish { done := True } }
property Live: ∀ p ∈ Node: ◇ p.done`;

describe("sizes", () => {
  trap("a parameter in the formula", `${counter}\nproperty Live: ◇ (x = N ∧ N «< 5|≥ 0»)`, { set: { N: 5 } });
  trap("a parameter in a quantifier's domain", `${counter}\nproperty Live: ∀ k ∈ 1..N: ◇ k ≤ «min(x, 4)|x»`, {
    set: { N: 5 },
  });
  trap("a parameter that only the formula uses", `${counter}\nparam K = 1\nproperty Live: ◇ x ≥ «K|min(K, N)»`, {
    set: { K: 3 },
  });
  trap("a parameter in `terminal`", `${counter}\nterminal when x = N« ∧ N < 5|»`, { set: { N: 5 } });
  trap(
    "a cycle that needs four positions",
    `param N = 3
state token: 1..N + 1 = 1
action pass when token ≤ N { token := «if token = 4 then 3 else |»token + 1 }
fair weak pass
property Live: ◇ token > N`,
    { set: { N: 4 } },
  );

  it.each(["N < 4", "mode = Fast and N < 4", "mode = Slow or Twice < 8"])(
    "fairness `when %s` fixes N",
    async (when) => {
      const text = `model Trap
type Mode = Fast | Slow
param mode: Mode = Fast
${nodes}
param Twice = 2 * N
fair weak Node when ${when}`;
      const { parameters } = proofJob(text, { only: ["Live"] }).model.sizes!;
      expect(parameters.find(({ name }) => name === "N")!.kind).not.toBe("arbitrary");
      expect((await induced(text)).status).toBe("proved");
      expect((await induced(text.replace("N = 2", "N = 4"))).status).toBe("unknown");
    },
  );
});

const pings = (network: string, guard = "True") => `param N = 2
message Ping from Client to Server
network unordered capacity ${network}
process Client as c[1..N] { action ping when ${guard} { send Ping to server } }
process Server as server { shared heard: Set<Client> = {}  on Ping from p { insert p into heard } }
fair weak Client
property Live: ∀ p ∈ Client: ◇ p ∈ server.heard`;

describe("fairness conditions", () => {
  trap("without one, a behaviour may stop", `${nodes}\n«|fair weak Node»`);
  trap(
    "`model` is one for all members",
    `param N = 2
process Node as n[1..N] {
  durable done: Bool = False
  durable light: Bool = False
  action work { done := True; light := ¬light }
}
fair weak «model|Node»
property Live: ∀ p ∈ Node: ◇ p.done`,
  );
  trap(
    "`deliver` is one for all senders",
    `${pings("1 each overflow block")}\nfair strong deliver Ping «|for each from»`,
  );
  trap(
    "any step of a group satisfies it",
    `${goal}\n${light}
action finish { done := True }
fair strong «(flip | finish) as Both|flip, finish»`,
  );
  trap(
    "any parameter satisfies it",
    `${goal}\n${light}
action try(wins in Bool) { if wins { done := True } else { light := ¬light } }
fair strong try «|for each wins»`,
  );
  trap(
    "any pick satisfies it",
    `${goal}\n${light}
action try { pick wins in Bool; if wins { done := True } «else { light := ¬light }|» }
fair strong try`,
  );
  trap(
    "a value of `for each` may leave the domain",
    `${goal}\n${light}
action finish(side in «{light}|Bool») { done := True }
fair weak finish for each side`,
  );
  trap(
    "a weak one excuses an action that is disabled again and again",
    `${goal}\n${light}
action finish when light { done := True }
fair weak flip
fair «weak|strong» finish`,
  );
  trap(
    "a constant in a step does not make a weak condition strong, by hiding code that cannot be encoded",
    `${goal}
param N = 2
state light: Bool = False
state x: 0..N = 0
action switchOn { light := True }
action switchOff { light := False }
action finish when light { «if ¬light { for k in 1..N { x := x div 2 } }|»  done := True }
fair weak switchOn, switchOff
fair «weak|strong» finish`,
    { outcome: { status: expect.not.stringMatching(/proved/) } },
  );
  trap(
    "nor by hiding a send that may block",
    `message Job from Node to Node
message Note from Node to Node
network unordered capacity 3« overflow block|»
state open: Bool = False
state verbose: Bool = False
process Node as node {
  durable began: Bool = False
  durable done: Bool = False
  action begin when ¬began { began := True; send Job to self; send Note to self }
  on Job when open { if verbose { send Note to self }  send Note to self; done := True }
  on Note when done { }
}
action opens { open := True; verbose := False }
action closes { open := False }
fair weak opens, closes
fair «weak|strong» deliver Job
lemma Waiting: node.began ∧ ¬node.done → inFlight(Job) ∧ inFlight(Note)
property Live: node.began ⇝ node.done`,
  );
  trap(
    "a strong one excuses an action that stays disabled",
    `${goal}\n${light}
action finish when light { done := True }
fair strong finish«|, flip»`,
  );
});

const clock = (code: string) => `param Wait = 2
process Clock as clock {
  durable timer alarm: 0..Wait
  ${code}
}`;

describe("stuttering and terminal states", () => {
  trap(
    "a step that changes nothing is not enabled for fairness",
    `${goal}
action finish { done := «False|True» }
fair strong finish`,
  );
  trap(
    "nor is one that sends the message that it receives",
    `message Ping from Node to Node
network unordered capacity 1 overflow block
process Node as node {
  durable began: Bool = False
  action ping when ¬began { began := True; send Ping to self }
  on Ping { «send Ping to self|» }
}
fair weak deliver Ping
property Live: □ ◇ ¬inFlight(Ping)`,
  );
  trap(
    "nor is one that adds to a set network what it has",
    `${goal}
message Ping from Node to Node
network set
process Node as node { action ping { send Ping to self }  on Ping { «|done := True» } }
fair weak Node`,
  );
  trap("a step that changes nothing prevents a deadlock", `${counter}\n«|action idle { }»`);
  trap(
    "a tick that changes nothing does not",
    clock(`action wind when alarm = None { start alarm }\n«|action ring when expired(alarm) { }»`),
  );
  trap("a terminal state does not excuse a property", `${counter}\nterminal when True\nproperty Live: ◇ x «>|=» N`);
});

describe("`enabled`", () => {
  trap(
    "it counts a step that changes nothing",
    `${goal.replace("◇ done", "◇ ¬enabled(finish)")}
action finish «|when ¬done» { done := True }
fair weak finish`,
  );
  trap(
    "it counts a step that is cut",
    `${counter}
action other «bound|when» x < N { }
property Live: ◇ ¬enabled(other)`,
  );
  trap("its value can change", `${counter}\nproperty Live: enabled(up) ⇝ «□ |¬»enabled(up)`);
});

describe("Byzantine processes", () => {
  const senders = (receiver: string) => `param N = 2
message Go from Sender to Receiver
network set
process Sender as s[1..N] { action go when «False|True» { send Go to receiver } }
process Receiver as receiver { durable done: Bool = False  ${receiver} }
fault byzantine { of: Sender, atOnce: 1 }
define isMixed = (∃ p ∈ Sender: byzantine(p)) ∧ (∃ p ∈ Sender: ¬byzantine(p))
initially isMixed
lemma Mixed: isMixed
fair weak Sender, Receiver`;
  for (const [what, receiver] of Object.entries({
    "a forged message": "on Go { done := True }",
    "a guard that needs a forgery": "action finish when sent(Go) { done := True }",
  })) {
    trap(`${what} is not enabled for fairness`, `${senders(receiver)}\nproperty Live: ◇ receiver.done`);
    trap(`${what} does not prevent a deadlock`, senders(receiver));
  }
  trap(
    "forged messages can undo progress forever",
    `message Undo from Sender to Receiver
network unordered capacity 1
process Sender as sender { }
process Receiver as receiver { durable done: Bool = False  action finish { done := True }  on Undo { done := False } }
«fault byzantine { of: Sender, atOnce: 1 }|»
fair weak Receiver.finish
property Live: ◇ □ receiver.done`,
  );
});

describe("capacity", () => {
  for (const overflow of ["drop", "block"])
    trap(
      `one sender can fill a shared network with \`overflow ${overflow}\``,
      `${pings(`1 «|each» overflow ${overflow}`)}\nfair strong deliver Ping for each from`,
    );

  const sending = (network: string, code: string) => `param N = 2
param C = 4
message A from Boss to Node
message B from Boss to Node
network ${network}
process Node as n[1..N] { on A { }  on B { } }
process Boss as boss { action go(p in Node) { ${code} } }`;
  const small = { set: { C: 1 } };
  trap(
    "a second message may not fit",
    sending("unordered capacity C «|each» overflow block", "send A to p; send B to p"),
    small,
  );
  trap("a broadcast may not fit", sending("unordered capacity C «|each» overflow block", "broadcast A"), small);
  trap(
    "the sends of a loop may not fit",
    sending("unordered capacity C overflow «block|bound»", "for q in Node { send A to q }"),
    small,
  );
  trap(
    "a loop may fill one channel",
    sending("unordered capacity C each overflow block", "for k in «1..2|1..1» { send A to p }"),
    small,
  );
  trap(
    "all types share a FIFO channel",
    sending("«fifo|unordered» capacity C each overflow block", "send A to p; send B to p"),
    small,
  );
  trap(
    "a step cannot choose what is dropped",
    `${sending("unordered capacity C «|each» overflow drop", "send A to p; send B to p")}
fair weak Boss, deliver A
property Live: ◇ inFlight(B)`,
    small,
  );

  const echo = (handler: string, more = "") => `message A from Node to Node
message B from Node to Node
network unordered capacity 1 overflow block
process Node as node { action go { send A to self }  on A { ${handler} }  on B { } }
${more}`;
  trap("a handler vacates room for one message", echo("reply B«; reply B|»"));
  trap(
    "a duplicate vacates no room",
    echo("reply B", "fault «duplication|loss» { total: 1 }\nterminal when ¬inFlight(A)").replace(
      "on B {",
      "on B when False {",
    ),
  );
  trap(
    "a handler vacates no room in another network",
    echo("reply B", "«network unordered capacity 1 overflow block carries B|»").replace(
      "on B { }",
      "on B «when False|» { }",
    ),
  );
  trap(
    "the head of a FIFO channel blocks the rest",
    `message A from Node to Node
message B from Node to Node
network fifo capacity 2 each overflow bound
process Node as node {
  durable began: Bool = False
  action go when ¬began { began := True; send A to self; send B to self }
  on A «when False|» { }
  on B { }
}
terminal when ¬inFlight(B)`,
  );

  const flood = `${goal}
message Ping from Node to Node
network unordered capacity 2
process Node as node { action ping when ¬done { send Ping to self«|; done := True» }  on Ping when done { } }
fair weak Node`;
  trap("the number of messages can grow forever", flood, { verdict: "error" });
  trap("a rank can fall forever below 0", `${flood}\nproof default { } proves Live decreases 0 - copies(Ping)`, {
    verdict: "error",
  });
});

describe("cuts", () => {
  // No behaviour of these models is fair, so `check` passes them with a warning.
  const vacuous = { verdict: "warning" } as const;
  const unlimited = "param N = 2\nstate x: 0..N + 1 = 0\nfair weak up\nproperty Live: ◇ x «< 0|≥ N»";
  trap("a behaviour may stop at a bound", `${unlimited}\naction up bound x < N { x += 1 }`, vacuous);
  trap("a behaviour may stop outside a constraint", `${unlimited}\naction up { x += 1 }\nconstraint x ≤ N`, vacuous);
  trap("a cut prevents a deadlock only if the guard holds", `${counter}\naction more «when x < N|» bound False { }`);
  trap(
    "a cut prevents a deadlock only if the body would not block",
    `${counter}\naction more bound False { require x «<|≤» N }`,
  );
  trap(
    "an exhausted `fresh` prevents a deadlock only if the body would not block",
    `${counter}\ntype Id = 1..2\naction more { pick j in fresh(Id); require x «<|≤» N }`,
  );
  trap(
    "a body that fails behind a bound is cut",
    "param N = 2\nstate x: 0..N = 0\naction up bound x < N { pick y in x«+1|»..N; x += 1 }",
  );
  trap(
    "`enabled` is false behind a bound if the body would block",
    `${counter}\naction more bound False { require x «<|≤» N }\naction halt when x = N and enabled(more) { }`,
  );
  trap(
    "a redelivery prevents a deadlock only if it changes the state",
    `message Ping from Node to Node
network set
process Node as node { durable light: Bool = False  action ping when ¬sent(Ping) { send Ping to self }  on Ping { light := «True|¬light» } }`,
  );
  trap(
    "a redelivery that changes only a ghost does not prevent a deadlock",
    `message Ping from Node to Node
network set
process Node as node { «ghost|durable» light: Bool = False  action ping when ¬sent(Ping) { send Ping to self }  on Ping { light := ¬light } }`,
  );
  trap(
    "a redelivery behind a bound is cut only if it would change the state",
    `message Ping from Node to Node
network set
process Node as node { durable light: Bool = False  action ping when ¬sent(Ping) { send Ping to self }  on Ping bound ¬light { light := «True|¬light» } }`,
  );
  trap(
    "a spin lock starves a client unless the requests are bounded",
    `param N = 2
param Max = 2
state requests: 0..Max = 0
process Client as c[1..N] {
  shared phase: Idle | Waiting | Inside = Idle
  action ask when phase = Idle «{|bound requests < Max { requests += 1;» phase := Waiting }
  action enter when phase = Waiting ∧ (∀ q ∈ Client: q.phase ≠ Inside) { phase := Inside }
  action leave when phase = Inside { phase := Idle }
}
fair weak Client.enter, Client.leave
property Live: ∀ p ∈ Client: p.phase = Waiting ⇝ p.phase = Inside`,
  );
});

describe("faults", () => {
  for (const [fault, repair] of Object.entries({ crash: "restart", pause: "resume" })) {
    trap(
      `\`${fault}\` without a budget can recur`,
      `${nodes}\nfault ${fault} { total: «any|1» }\nfair weak Node, ${repair}`,
    );
    trap(`\`${repair}\` need not happen`, `${nodes}\nfault ${fault} { total: 1 }\nfair weak Node«|, ${repair}»`);
  }
  trap(
    "a fault need not happen",
    `process Node as node { volatile busy: Bool = False  action work { busy := True } }
fault restart
fair weak model
property Live: □ ◇ «¬|»node.busy`,
  );
  trap(
    "unlimited loss defeats a weakly fair delivery",
    `${pings("1 each overflow drop")}
fault loss
fair «weak|strong» deliver Ping for each from`,
  );
  const single = "process Node as node { durable x: Bool = False  action flip { x := ¬x } }";
  trap("only a fair restart prevents a deadlock", `${single}\nfault crash\n«|fair weak restart»`);
  trap("a pause is no deadlock", `${single}\nfault «crash|pause»`);
  trap(
    "only a fair heal prevents a deadlock",
    `message Ping from Client to Server
network unordered capacity 1 overflow block
process Client as client { action ping { send Ping to server } }
process Server as server { on Ping { } }
fault partition
«|fair weak heal»`,
  );
});

describe("time and tasks", () => {
  const rings = "fair weak Clock.wind\nproperty Live: ◇ expired(clock.alarm)";
  const wind = "action wind when alarm = None { start alarm }";
  trap("a timer can be restarted forever", `${clock("action wind «|when alarm = None» { start alarm }")}\n${rings}`);
  trap("an urgent action stops time", `${clock(`${wind}\n«urgent |»action idle { }`)}\n${rings}`, { verdict: "error" });
  const task = (second: string) => `param N = 2
process Worker as w[1..N] { task work { step first { }  step second { ${second} } } }
fair weak Worker
property Live: ∀ p ∈ Worker: ◇ p at done`;
  trap("a task can loop", task("«goto first|»"));
  trap("a restart resets a task", `${task("")}\nfault restart { total: «any|1» }`);
});

describe("formulas", () => {
  const blinking = (formula: string) => `${light}\nfair weak flip\nproperty Live: ${formula}`;
  const counting = (formula: string) => `${counter}\nproperty Live: ${formula}`;
  trap("what recurs need not last", blinking("«◇ □|□ ◇» light"));
  trap("two conditions may recur at different moments", blinking("□ ◇ light ∧ □ ◇ ¬light → ◇ (light ∧ «|◇ »¬light)"));
  trap("each conjunct can fail", counting("◇ x = N ∧ ◇ x «>|≥» N"));
  trap("a violation may end before the tail", counting("«|◇ »□ x = N"));
  trap(
    "what lasts in the end may be false before",
    `${light}
state asked: Bool = True
action withdraw when light { asked := False }
property Live: asked ∧ «◇ |»□ ¬light ⇝ □ ◇ asked`,
  );
  trap(
    "a premise about a later position says nothing of earlier ones",
    counting("initially(x = 0) ∧ ◇ x = N → □ ◇ x = «0|N»"),
  );
  trap("`∃` needs one witness for all moments", blinking("∃ v ∈ Bool: «◇ □|□ ◇» light = v"));
  trap("a witness may leave its domain", counting("□ ∀ v ∈ {x}: ◇ □ (x = v«| ∨ x = N»)"));
  trap("the domain of `∃` is that of its own position", counting("«|◇ »∃ v ∈ {x}: ◇ (v = N ∧ x = N)"));
  trap("`let` keeps its value", counting("let first = x in ◇ □ (x = first«| ∨ x = N»)"));
  trap(
    "`if` tests its own position",
    counting(
      "if initially(x = N) then ◇ x = N else □ ◇ x «<|=» N // lockstep-ignore empty-implication: that is the trap",
    ),
  );
  trap("an equivalence implies its right side", blinking("(□ ◇ light) <=> («◇ □|□ ◇» ¬light)"));
  trap("an equivalence implies its left side", blinking("(«◇ □|□ ◇» ¬light) <=> (□ ◇ light)"));
  trap("a definition evaluates a condition again", `${counting("stays(x = «0|N»)")}\ndefine stays(p: Bool) = p ⇝ □ p`);
  trap(
    "each use of a definition has its own witness",
    `${blinking("«settles(True) ∨ settles(False)|settles(True) ∨ □ ◇ ¬light»")}
define settles(value: Bool) = ∀ v ∈ {value}: ◇ □ light = v`,
  );
  trap(
    "a variable that only a procedure writes can change",
    `state held: Set<Bool> = {True}
procedure clear() { remove «True|False» from held }
action go { clear() }
property Live: initially(True ∈ held) → □ ◇ True ∈ held`,
  );

  const phases = `state phase: Idle | Asking | Waiting | Served = Asking
action serve when phase = Waiting { phase := Served }
action wait when phase = Asking { phase := Waiting }
fair weak serve, wait`;
  trap(
    "the left side of ⇝ need not last",
    `${phases}
«action withdraw when phase = Waiting { phase := Idle }|»
property Live: phase = Waiting ⇝ phase = Served`,
  );
  trap(
    "a guessed condition need not last",
    `${phases}
action withdraw when phase = «Waiting|Served» { phase := Idle }
property Live: phase = Asking ⇝ phase = Served`,
  );
  trap(
    "a guessed condition need not follow from the left side",
    `${phases.replace("Served = Asking", "Served in {Idle, Asking}")}
property Live: phase «≠ Waiting|= Asking» ⇝ phase = Served`,
  );
});

describe("ranks, lemmas and model errors", () => {
  const ring = (rank: string, guard = "x ≠ 1") => `param N = 3
assume N ≥ 1
state x: 0..N = 0
action turn when ${guard} { x := if x = N then 0 else x + 1 }
fair weak turn
property Live: ◇ □ x = 1
proof default { } proves Live decreases ${rank}`;
  const distance = "if x ≤ 1 then 1 - x else N + 2 - x";
  trap("a written rank may rise", ring(distance, "«True|x ≠ 1»"));
  trap("two ranks may raise each other", ring(`x, N - x, ${distance}`, "«True|x ≠ 1»"));
  trap("a rank must have a value", ring(`${distance}, «1 div x|x»`), {
    verdict: "holds",
    outcome: { gap: { kind: "undefined rank" } },
  });
  const undefinedFormula = { verdict: "error", outcome: { gap: { kind: "undefined property" } } } as const;
  trap(
    "a formula must have a value before the tail",
    `${counter}\nproperty Live: ◇ (x = N ∨ 1 div «x|(x + 1)» = 7)`,
    undefinedFormula,
  );
  trap(
    "a formula must have a value for a name from an earlier state",
    `${counter}
property Live: □ ∀ v ∈ {x}: ◇ □ (1 div (v + 1 «-|+» x) = 7 ∨ x = N)`,
    undefinedFormula,
  );
  const overflows = "param N = 2\nstate x: 0..N = 0\naction up { x := «x + 1|N» }\nfair weak up";
  const error = { verdict: "error", outcome: { status: "depends", on: ["noModelError"] } } as const;
  trap("a property depends on the absence of model errors", `${overflows}\nproperty Live: ◇ x = N`, error);
  trap("so does the absence of deadlocks", overflows, error);
  trap(
    "a lemma must be proved",
    `${goal}
state ready: Bool = «False|True»
action finish when ready { done := True }
fair weak finish
lemma Ready: ready`,
    { outcome: { status: "depends", on: ["Ready"] } },
  );
});

describe("refusals", () => {
  const sender = (network: string, code = "send Ping to self") => `message Ping from Node to Node
network ${network}
process Node as node {
  action ping { ${code} }
  on Ping { }
}
fair weak Node`;
  const manyCases = Array.from({ length: 7 }, (_, at) => `(◇ x = ${at} ∧ □ x ≥ ${at})`).join(" ∨ ");

  it.each([
    ["`until`", "until", "property Live: x = 0 until x = 1"],
    ["`until`", "until", "property Live: ∃ k ∈ 0..N:\n  (x = k until x = 1)"],
    ["`taken`", "taken", "property Live: ◇ taken(up)"],
    ["`canReach`", "canReach", "property Live: ◇ canReach(x = N)"],
    ["more than 64 ways", "Live", `property Live: ${manyCases}`],
    [
      "an argument that can change",
      "Live",
      "type Level = Low | High\nstate level: Level = Low\naction raise { level := High }\ndefine stays(value: Level) = □ level = value\nproperty Live: □ stays(level)",
    ],
    [
      "an argument that can change",
      "Live",
      "process Node as n[1..N] { define leads = □ leader = self }\nstate leader: Node in Node\naction elect(p in Node) { leader := p }\nproperty Live: □ leader.leads",
    ],
    ["a FIFO network", "fifo", `${sender("fifo capacity 1 overflow drop")}\nproperty Live: ◇ x = N`],
    [
      "`copies`",
      "copies",
      `${sender("unordered capacity 1")}\nproperty Live: □ ∀ k ∈ { i for i in 0..N where i = copies(Ping) }: ◇ x > k`,
    ],
    [
      "`overflow block`",
      "send",
      `${sender("unordered capacity 1 overflow block")}\nproperty Live: ◇ enabled(Node.ping)`,
    ],
    [
      "a repeated `send`",
      "send",
      `${sender("unordered capacity 1 overflow drop", "for k in 1..2 { send Ping to self }")}\nproperty Live: ◇ inFlight(Ping)`,
    ],
    ...["property Live: ◇ sent(Ping)", "action look { if sent(Ping) { x := 0 } }"].map((reader) => [
      "a record of forged messages",
      "sent(",
      `${sender("set")}\nfault byzantine { atOnce: 1 }\n${reader}`,
    ]),
    ["a repeated `pick`", "pick", "procedure roll() { pick k in 0..N; x := k }\naction twice { roll(); roll() }"],
    ["loop", "for k", "action halve { for k in 1..N { x := x div 2 } }"],
  ])("names %s, at the line of `%s`", async (construct, word, declarations) => {
    const text = `model Trap\n${counter}\n${declarations}`;
    const result = await induced(text);
    const line = "at" in result && positionAt(result.at.source, result.at.start).line;
    expect({ ...result, line }).toMatchObject({
      status: "unsupported",
      construct: expect.stringContaining(construct),
      line: text.split("\n").findIndex((one) => one.includes(word)) + 1,
    });
  });
});
