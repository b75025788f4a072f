/** Tests `dropsReplies` against a model with hand-written incarnation numbers, and with each way of checking. */
import { describe, expect, it } from "vitest";
import { runScenario } from "../../../../src/checker/counterexample/index.ts";
import { dispatches } from "../../../../src/checker/counterexample/text/label.ts";
import type { State } from "../../../../src/checker/interpreter/index.ts";
import { validateCode } from "../../../../src/conformance/compare/index.ts";
import { compare } from "../../../unit/checker/engine/differential.ts";
import { allSymmetry } from "../../../unit/checker/engine/symmetry/behaviours.ts";
import { machineOf } from "../../../unit/checker/interpreter/spec.ts";
import { check, summary } from "../../../unit/checker/search/liveness/check.ts";
import { diagnose, modelOf } from "../../../unit/language/ir/program.ts";
import { checkLog } from "../../../unit/traces/logs/logs.ts";

/** The client asks twice. `got` records which of its requests were answered, and `served` which took effect. */
const calls = (network: string, faults: string, isByHand = false) => {
  const only = (text: string) => (isByHand ? text : "");
  return `model Calls
  message Ask { n: 1..2 ${only(", life: 0..2")} } from Client to Server
  message Done { n: 1..2 ${only(", life: 0..2")} } from Server to Client
  message Note from Server to Client
  ${network}
  process Server as server {
    durable served: Set<1..2> = {}
    durable hasNoted: Bool = False
    on Ask { insert msg.n into served; reply Done { n: msg.n ${only(", life: msg.life")} } }
    action note when not hasNoted { hasNoted := True; send Note to client }
  }
  process Client as client {
    durable asked: 0..2 = 0
    durable restarts: 0..2 = 0
    volatile mine: Set<1..2> = {}
    volatile got: Set<1..2> = {}
    volatile isNoted: Bool = False
    action ask when asked < 2 {
      asked += 1
      insert asked into mine
      send Ask { n: asked ${only(", life: restarts")} } to server
    }
    on Done ${only("when msg.life = restarts")} { insert msg.n into got }
    ${only("on Done when msg.life != restarts { }")}
    on Note { isNoted := True }
    on restart { restarts := min(2, restarts + 1) }
  }
  ${faults.replaceAll("DROPS", isByHand ? "" : ", dropsReplies: True")}
  invariant OnlyMine: client.got subset client.mine
  reachable OrphanServed: 1 in server.served and 1 notin client.mine
  reachable NoteArrives: client.restarts > 0 and client.isNoted
  reachable AnsweredAgain: client.restarts > 0 and 2 in client.got
  terminal when True`;
};

/** The number of reachable states, and their steps as seen in the declared variables. */
function behaviourOf(text: string): { readonly states: number; readonly steps: readonly string[] } {
  const machine = machineOf(text);
  const declared = machine.model.variables.filter(({ role }) => role === "field" || role === "up");
  const view = (state: State) => declared.map((one) => machine.show(state.get(one, one.process?.members[0]))).join();
  const states = new Map(machine.initialStates().states.map((state) => [machine.key(state), state]));
  const steps = new Set<string>();
  for (const state of states.values()) {
    const expansion = machine.expand(state);
    expect(expansion.failures).toEqual([]);
    for (const { target } of expansion.steps) {
      if (view(state) !== view(target)) steps.add(`${view(state)} → ${view(target)}`);
      if (!states.has(machine.key(target))) states.set(machine.key(target), target);
    }
  }
  return { states: states.size, steps: [...steps].sort() };
}

const crashes = "fault crash { of: Client, total: 2 DROPS }";
const restart = "fault restart { of: Client, total: 1 DROPS }";
const allHold = "OnlyMine: holds, OrphanServed: holds, NoteArrives: holds, AnsweredAgain: holds";

describe.each([
  ["network unordered", crashes],
  ["network fifo capacity 2 each overflow block", restart],
  ["network set", restart],
  ["network unordered capacity 1 overflow drop", crashes],
  ["network fifo capacity 1 overflow block", crashes],
  ["network unordered capacity 0 carries Ask\n network fifo", restart],
  ["network unordered capacity 0 carries Done\n network fifo", restart],
  ["network unordered", `${restart} fault duplication { of: {Ask, Done}, total: 1 }`],
  ["network fifo", `${restart} fault disconnect { total: 1 }`],
  ["network fifo", `${restart} fault crash { of: Client, total: 1 DROPS } fault loss { of: Done, total: 1 }`],
])("%s, %s", (network, faults) => {
  it("has the steps of hand-written incarnation numbers", () => {
    const [generated, byHand] = [behaviourOf(calls(network, faults)), behaviourOf(calls(network, faults, true))];
    expect(generated.steps).toEqual(byHand.steps);
    // With more crashes than room in the network, numbers are reused, so the states do not correspond one to one.
    if (!network.includes("capacity 1")) expect(generated.states).toBe(byHand.states);
  });

  it("has the same steps in the compiled engine", () => {
    expect(compare(modelOf(calls(network, faults)), 150).difference).toBeUndefined();
  });
});

it("drops only replies, and still lets the request take effect", async () => {
  expect(summary(await check(calls("", crashes)))).toBe(allHold);
  expect(summary(await check(calls("", crashes.replace("DROPS", ""))))).toContain("OnlyMine: violated");
});

it.each(["network unordered", "network set"])(
  "finds the caller that waits for a dropped reply, on a %s",
  async (network) => {
    const text = `model Waits
    message Ask from Client to Server
    message Answer from Server to Client
    ${network}
    process Server as server {
      durable done: Bool = False
      on Ask when not done { done := True; reply Answer }
    }
    process Client as client {
      durable asked: Bool = False
      durable answered: Bool = False
      action ask when not asked { asked := True; send Ask to server }
      on Answer when not answered { answered := True }
    }
    fault restart { of: Client, total: 1, dropsReplies: True }
    terminal when client.answered`;
    const kindsIn = async (model: string) =>
      (await check(model, { deadlock: true })).verdict.findings.map(({ kind }) => kind);
    expect(await kindsIn(text)).toEqual(["deadlock"]);
    expect(await kindsIn(text.replace("Replies: True", "Replies: False"))).toEqual([]);
  },
);

it.each(["send", "broadcast"])("takes a `%s` to the sender for a reply", async (verb) => {
  const text = calls("", crashes)
    .replace("on Ask {", "on Ask from caller {")
    .replace(/reply (Done {.*?})/, `${verb} $1 to caller`);
  expect(summary(await check(text))).toBe(allHold);
});

it("is finite with unlimited crashes", async () => {
  const checked = await check(calls("network unordered capacity 2 overflow block", "fault crash { of: Client DROPS }"));
  expect([summary(checked), checked.verdict.limit]).toEqual([allHold, undefined]);
});

it("drops a reply that is sent after the restart, in a step that says so", () => {
  const run = "run late { client.ask; restart client; deliver Ask; deliver Done; expect client.got = {} }";
  const machine = machineOf(`${calls("", restart)}\n${run}`);
  const result = runScenario(machine, machine.model.runs[0]!);
  expect(result.failure).toBeUndefined();
  expect(dispatches(result.trace!.steps.at(-1)!, machine.show).map(({ text }) => text)).toEqual([
    "dropped Done{n: 1, forIncarnation: 0} from server, which answers a request from before the crash",
  ]);
});

it.each(["on Done", "deliver Done"])("includes the drop in `fair weak %s`", async (target) => {
  const live = `fair weak ${target}\n fair weak deliver Note\n property Drains: always eventually not inFlight(Note)`;
  expect(summary(await check(`${calls("network fifo", restart)}\n${live}`))).toContain("Drains: holds");
});

/** A restarted node agent lists pods from a stale API server, and runs a pod that has moved. */
const pods = (isConsistent: string, drops: string) => `model StalePods
  message List from Kubelet to ApiServer
  message Pods { rev: 0..3, node: Option<Kubelet> } from ApiServer to Kubelet
  state etcd: Seq<Option<Kubelet>, 3> = []
  action schedule(k in Kubelet) when len(etcd) = 0 or last(etcd) = None bound len(etcd) < 3 { append Some(k) to etcd }
  process ApiServer as api[1..2] {
    volatile rev: 0..3 = 0
    action sync when rev < len(etcd) { rev += 1 }
    on List when not ${isConsistent} or rev = len(etcd) { reply Pods { rev, node: if rev = 0 then None else etcd[rev] } }
  }
  process Kubelet as k[1..2] {
    volatile seen: 0..3 = 0
    volatile asking: Bool = False
    durable running: Bool = False
    action list(a in ApiServer) when not asking { asking := True; send List to a }
    on Pods { asking := False; if msg.rev >= seen { seen := msg.rev; running := msg.node = Some(self) } }
    action finishDelete when running and last(etcd) = Some(self) bound len(etcd) < 3 {
      running := False; append None to etcd; seen := len(etcd)
    }
  }
  fault crash { of: Kubelet, total: 1, dropsReplies: ${drops} }
  invariant AtMostOne: count(k for k in Kubelet where k.running) <= 1`;

it.each([
  ["True", "False", "violated"],
  ["True", "{Pods}", "holds"],
  ["False", "{Pods}", "violated"],
])(
  "with consistent lists %s and dropsReplies %s, the invariant is %s",
  { tags: "slow" },
  async (isConsistent, drops, expected) => {
    const model = modelOf(pods(isConsistent, drops));
    for (const request of [{}, { renaming: allSymmetry(model) }, { removesDeadData: "always" } as const])
      expect(summary(await check(model, { ...request, continue: false }))).toBe(`AtMostOne: ${expected}`);
  },
);

it("tracks a message that is both a reply and a request, and hides the generated fields from `msg`", async () => {
  const text = `model Chain
    message Open from Node to Node
    message Offer { n: 1..2 } from Node to Node
    message Accept from Node to Node
    process Node as n[1..2] {
      durable hasOpened: Bool = False
      volatile isOpening: Bool = False
      volatile hasOffered: Bool = False
      volatile last: { n: 1..2 } = { n: 1 }
      action open when not hasOpened { hasOpened := True; isOpening := True; broadcast Open }
      on Open from peer { hasOffered := True; send Offer { n: 2 } to peer }
      on Offer { assert isOpening and msg = { n: 2 }, "asked"; last := msg; reply Accept }
      on Accept { assert hasOffered, "offered" }
    }
    fault restart { total: 2, dropsReplies: {Offer, Accept} }`;
  expect(summary(await check(text))).toBe("");
  expect(summary(await check(text.replace("{Offer, Accept}", "{Accept}")))).toContain("error");
  expect(summary(await check(text.replace("{Offer, Accept}", "{Offer}")))).toContain("error");
});

it.each(["fault attacker", "fault byzantine { of: Server }"])("can be combined with %s", (fault) => {
  const model = modelOf(calls("network unordered capacity 2 overflow block", `${restart} ${fault}`));
  expect(compare(model, 200).difference).toBeUndefined();
});

it.each([
  [calls("", restart).replace("send Note", "send Done { n: 1 }"), "cannot tell which request this Done answers"],
  [calls("network set", "fault crash { of: Client DROPS }"), "needs a `total`"],
  [`${calls("network set", restart)} invariant Sent: sent(Done)`, "would also see the Done replies"],
  [calls("", "fault crash { of: Server DROPS }"), "no handler uses `reply`"],
  [calls("", "fault crash { of: Client, dropsReplies: {Ask} }"), "Ask is not a reply"],
  [calls("", "fault crash { of: Client, dropsReplies: {Dnoe} }"), "not the name of a message"],
  [calls("", "fault loss { total: 1 DROPS }"), "has no setting `dropsReplies`"],
  [calls("", `${restart} fault crash { dropsReplies: {Note} }`), "must drop the same replies"],
  [
    calls("", "fault crash { total: 1 DROPS }").replace("into got }", "into got; reply Ask { n: 1 } }"),
    "answers a reply, so it may be a new request",
  ],
  [calls("", restart).replace("Ask { n: 1..2", "Ask { incarnation: Bool, n: 1..2"), "adds a field `incarnation`"],
  [calls("", restart).replace("n: asked", "n: asked, incarnation: 0"), "has no field `incarnation`"],
])("rejects what it cannot model (%#)", (text, message) => {
  expect(diagnose(text)[0]?.message).toContain(message);
});

it("is refused for code and for a log with a crash, with the setting that turns it off", () => {
  const text = calls("", crashes);
  expect(validateCode(modelOf(text), {})).toContain("--set crash.dropsReplies=False");
  const logged = { variables: [], args: false, msg: false, pre: false, faults: true };
  const header = {
    trace: "lockstep/1",
    model: "Calls",
    constants: {},
    nodes: ["server", "client"],
    logged,
    order: ["lines"],
  };
  const lines = [
    header,
    { node: "client", i: 1, action: "ask" },
    { fault: "crash", node: "client", i: 1 },
    { end: { server: 0, client: 1 } },
  ];
  const log = lines.map((line) => `${JSON.stringify(line)}\n`).join("");
  expect(JSON.stringify(checkLog(text, log))).toContain("--set crash.dropsReplies=False");
});
