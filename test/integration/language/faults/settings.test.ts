/** Tests that every setting of a fault and every clause of a network has an effect or a diagnostic. */
import { describe, expect, it } from "vitest";
import { hasUnhashedCorrection } from "../../../../src/checker/driver/resume/corrected-constructs.ts";
import {
  type FaultKind,
  type FaultSetting,
  hasSetting,
  settingsOfFaults,
} from "../../../../src/language/ir/program/settings.ts";
import { parse } from "../../../../src/language/syntax/index.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { check, expectOutcome, holds, ignoredOption, invalid, modelError, run, violated, warned } from "./check.ts";

/** The exit code and the size of the search. */
async function searchOf(model: string, ...flags: readonly string[]): Promise<string> {
  const { code, text } = await run(model, "--engine", "interpreter", "--json", ...flags);
  expect([holds, warned, violated, modelError], text).toContain(code);
  expect(text).not.toContain("no-effect");
  // An unused part is a warning, but only a note with `--fault`.
  return `${code === warned ? holds : code} ${text.match(/"(states|transitions|cut)": ?\d+/g)}`;
}

describe("the settings of faults", () => {
  const calls = (kind: FaultKind) => `model M
    message Ask from Client to Server
    message Answer from Server to Client
    message Gossip from Client to Client
    network unordered capacity 2 overflow block
    process Server as server { durable asked: Bool = False
      on Ask { asked := True; reply Answer }
      ${kind === "drift" ? "durable timer t: 0..1\n action wait { start t }" : ""} }
    process Client as c[1..2] ordered { volatile busy: Bool = False
      action ask when self = c1 and not busy { busy := True; send Ask to server }
      on Answer { }
      ${kind === "drift" ? "durable timer t: 0..1\n action wait { start t }" : ""} }
    terminal when True`;
  const tokens = `model M
    type Key = k[1..2] ordered
    type Tag = Mac(key: Key)
    type Large = Big(n: 0..200)
    message Open { tag: Tag } from Owner to Lock
    message Note { large: Large } from Owner to Lock
    network set
    process Owner as owner { action ask(n in 1..2) { send Open { tag: Mac(k1) } to lock; send Note { large: Big(n) } to lock } }
    process Lock as lock { durable seen: Option<Tag> = None
      on Open { seen := Some(msg.tag) }
      on Note { } }
    invariant Secret: not known(k1) or lock.seen = None
    terminal when True`;
  const values: Readonly<Record<FaultSetting, string>> & Readonly<Record<string, string>> = {
    of: "Client",
    atOnce: "1",
    total: "1",
    who: "{c1}",
    forges: "{Ask}",
    restart: "False",
    dropsReplies: "True",
    secrets: "{Large}",
    hashes: "{Tag}",
    knows: "{k2}",
    memory: "1",
    active: "False",
    partial: "True",
    "loss.of": "Ask",
    "duplication.of": "Ask",
    "partition.atOnce": "0",
    "byzantine.atOnce": "2",
    "byzantine.total": "2",
    "attacker.of": "Note",
    "attacker.total": "0",
  };
  const names = [...new Set(Object.values(settingsOfFaults).flat())];

  it.each(Object.keys(settingsOfFaults) as FaultKind[])("%s", async (kind) => {
    const modelWith = (settings: Readonly<Record<string, string>>) => {
      const all = Object.entries({ ...(kind === "attacker" && { secrets: "{Key, Large}" }), ...settings });
      return `${kind === "attacker" ? tokens : calls(kind)}\nfault ${kind} { ${all.map((one) => one.join(": ")).join(", ")} }`;
    };
    const plain = await searchOf(modelWith({}));
    for (const name of names) {
      const value = values[`${kind}.${name}`] ?? values[name];
      const [declared, flags] = [modelWith({ [name]: value }), ["--fault", `${kind}.${name}=${value}`]];
      if (hasSetting(kind, name)) {
        const changed = await searchOf(declared);
        expect(changed, name).not.toBe(plain);
        expect(await searchOf(modelWith({}), ...flags), name).toBe(changed);
      } else
        for (const { code, text } of [
          await run(declared, "--engine", "interpreter"),
          await run(modelWith({}), "--engine", "interpreter", ...flags),
        ])
          expect([code === holds, text]).toEqual([false, expect.stringContaining(`has no setting \`${name}\``)]);
    }
  });

  it.each(Object.keys(settingsOfFaults) as FaultKind[])("%s with nothing to affect", async (kind) => {
    const limit = hasSetting(kind, "atOnce") ? "atOnce: 1" : "";
    for (const model of [
      `${calls(kind)}\nfault ${kind} { of: {}, ${limit} }`,
      `model M\nstate x: Bool = False\nterminal when True\nfault ${kind} { ${limit} }`,
    ])
      if (kind === "disconnect") expectOutcome(await check(model), invalid, "no connection");
      else expectOutcome(await check(model), warned, "has nothing to affect");
  });

  it.each([
    ["drift", "none of its processes has a timer"],
    ["partition { of: Server }", "no message travels between its processes"],
    ["byzantine { of: Server, forges: {Ask, Answer} }", "has no effect on Ask, because"],
    ["crash { who: {} }", "has nothing to affect"],
    ["crash { of: Server, who: {c1} }", "not the name of a process that the fault can affect"],
    ["pause { who: 7 }", "not the name of a process that the fault can affect"],
    ["attacker { total: 0, active: True }", "`attacker.active` has no effect"],
  ])("warns of fault %s", async (fault, warning) => {
    expectOutcome(await check(`${calls("crash")}\nfault ${fault}`), warned, warning);
  });

  it("refuses a flag that adjusts a fault that is turned off", async () => {
    for (const off of ["fault crash { total: 0 }", "check default { crash.total = 0 } expect holds"]) {
      const model = `${calls("crash")}\ninvariant Up: up(c1)\n${off}`;
      expectOutcome(await check(model, "crash.atOnce=2"), ignoredOption, "`crash.total = 0` turns the fault off");
      expectOutcome(await check(model, "crash.atOnce=2", "crash.total=1"), violated);
    }
    const on = `${calls("crash")}\ncheck default { crash.total = 1, crash.atOnce = 1 } expect holds`;
    expectOutcome(await check(on, "crash.total=0"), holds);
  });

  it.each<[declared: string, flags: string[], exit: number, diagnostic?: string]>([
    ["crash { atOnce: 1, total: 1 }", ["crash.atOnce=2"], ignoredOption, "because `crash.total` is 1"],
    ["pause { total: 1 }", ["pause.atOnce=2"], ignoredOption, "because `pause.total` is 1"],
    ["crash { atOnce: 1, total: 1, restart: False }", ["crash.total=2"], ignoredOption, "is 1 and no process restarts"],
    ["crash { atOnce: 1, total: 1 }", ["crash.atOnce=2", "crash.total=2"], violated],
    ["crash { atOnce: 1, total: 1 }", ["crash.total=2", "crash.atOnce=3"], violated],
    ["crash { atOnce: 1, total: 1 }", ["crash.total=2"], holds],
    ["crash { atOnce: 1, total: 1 }", ["crash.atOnce=any"], holds],
    ["crash { atOnce: 2, total: 2 }", ["crash.total=1"], holds],
    ["crash { atOnce: 3, total: 1 }", ["crash.atOnce=2"], holds],
  ])("warns only of a raised limit that the other one caps: %s with %j", async (declared, flags, exit, diagnostic) => {
    const model = `model M
      process Node as n[1..3] { }
      fault ${declared}
      invariant Majority: count(p in Node where ${declared.startsWith("pause") ? "not paused" : "up"}(p)) >= 2
      terminal when True`;
    expectOutcome(await check(model, ...flags), exit, diagnostic);
  });

  it("turns the attacker on over a declared total of 0", async () => {
    const model = `${calls("attacker")}\nfault attacker { total: 0 }\ninvariant Asked: server.asked => c1.busy`;
    expectOutcome(await check(model), warned, "no Gossip is ever received");
    expectOutcome(await check(model, "attacker.active=True"), violated);
  });

  it.each([
    ["crash", "invariant I: up(P)"],
    ["pause", "invariant I: not paused(P)"],
    ["restart", "step invariant I: old(P.t) != None => P.t != None"],
    ["drift", "step invariant I: old(running(P.t) and running(clock.t)) and expired(clock.t) => expired(P.t)"],
  ])("restricts %s to `who`", async (kind, claim) => {
    const timed = "{ volatile timer t: 0..1\n action wait { start t } }";
    const model = (who: string, member: string) => `model M
      process Node as n[1..2] ordered ${timed}
      process Clock as clock ${timed}
      fault ${kind} { who: ${who} }
      terminal when True
      ${claim.replaceAll("P", member)}`;
    expectOutcome(await check(model("{n1, clock}", "n2")), holds, "(only n1 and clock)");
    expectOutcome(await check(model("n1", "n1")), violated);
    expectOutcome(await check(model("Node", "n2")), violated);
  });

  it("does not single out an interchangeable member", async () => {
    const model = "model M\nprocess Node as n[1..2] { }\nfault crash { who: {n1} }\nterminal when True";
    expectOutcome(await check(`${model}\ninvariant I: exists p in Node: up(p)`), violated, "interchangeable");
  });
});

describe("the Byzantine processes", () => {
  const model = (settings: string) => `model M
    process Node as n[1..3] ordered { }
    process Other as other { }
    state chosen: Set<Node> in subsets(Node)
    fault byzantine { ${settings} }
    invariant Few: len(byzantine(Node)) < 2
    terminal when True`;

  it.each([
    ["total: 2", "", true],
    ["who: {n1}", "byzantine.atOnce = 2", true],
    ["who: {n1}", "", false],
    ["atOnce: 2", "", false],
  ])("{ %s } with { %s } invalidates an old checkpoint: %s", (declared, setting, isCorrected) => {
    expect(hasUnhashedCorrection(modelIn(`${model(declared)}\ncheck default { ${setting} } expect holds`))).toBe(
      isCorrected,
    );
  });

  it.each<[declared: string, flags: string[], exit: number, diagnostic?: string]>([
    ["total: 1", [], holds],
    ["total: 2", [], violated],
    ["atOnce: 1", ["total=2"], violated],
    ["total: 1", ["atOnce=2"], violated],
    ["atOnce: 2", ["total=0"], holds],
    ["who: {n1}", ["atOnce=2"], violated],
    ["who: {n1}", ["total=2"], violated],
    ["atOnce: 2", ["who={n1}"], holds],
    ["atOnce: 1", ["who={n1,n2}"], violated],
    ["who: {n1}, atOnce: 0", ["atOnce=1"], holds],
    ["atOnce: 0", ["who={n1,n2}"], ignoredOption, "turns the fault off"],
    ["who: {n1}, atOnce: 2", [], warned, "`byzantine.atOnce` has no effect beside `byzantine.who`"],
    ["atOnce: 1, total: 2", [], warned, "`byzantine.total` has no effect beside `byzantine.atOnce`"],
    ["total: any", [], warned, "allows only one"],
    ["who: n1", [], holds],
    ["who: {}", [], holds],
    ["who: Node", [], violated],
    ["who: chosen", [], violated],
    ["who: 2", [], invalid, "wrong type"],
    ["who: {True}", [], invalid, "wrong type"],
    ["who: [n1]", [], invalid, "wrong type"],
    ["of: Node, who: {other}", [], invalid, "wrong type"],
    ["of: Node, who: {n1, other}", [], invalid, "wrong type"],
  ])("{ %s } with %j", async (declared, flags, exit, diagnostic) => {
    expectOutcome(await check(model(declared), ...flags.map((flag) => `byzantine.${flag}`)), exit, diagnostic);
  });
});

describe("the clauses of networks", () => {
  const model = (network: string) => `model M
    message A from Node to Node
    message B from Node to Node
    network ${network}
    process Node as n[1..2] { durable posts: 0..1 = 0
      ${network.startsWith("synchronous") ? "on round" : "on A { }\n on B { }\n action post"} when posts = 0 { posts := 1; broadcast A; broadcast B } }
    terminal when True`;
  /** For each clause: its text, the clauses that it needs, and the networks that ignore it. */
  const clauses: Readonly<Record<string, readonly [readonly string[], string, readonly string[]]>> = {
    rounds: [["rounds 2"], "", ["unordered", "fifo", "set"]],
    capacity: [["capacity 2"], "", ["synchronous"]],
    each: [["each"], "capacity 2", ["synchronous"]],
    overflow: [["overflow drop", "overflow block", "overflow bound"], "capacity 2", ["synchronous"]],
  };

  it("are all covered", () => {
    const [node] = parse({ path: "m.spec", text: "model M network set" }).value!.units[0]!.declarations;
    const others = ["kind", "discipline", "carries", "doc", "span"];
    expect(Object.keys(node!).sort()).toEqual([...Object.keys(clauses), ...others].sort());
  });

  describe.each(["unordered", "fifo", "set", "synchronous"])("%s", (discipline) => {
    const plain = discipline === "synchronous" ? "synchronous rounds 1" : discipline;
    it.each(Object.entries(clauses))("%s", async (name, [texts, needs, ignoring]) => {
      for (const text of texts) {
        const changed = model(`${name === "rounds" ? discipline : plain} ${needs} ${text}`);
        if (ignoring.includes(discipline) && text !== "overflow drop")
          expectOutcome(await check(changed), warned, "has no effect");
        else {
          const before = model(ignoring.includes(discipline) ? plain : `${plain} ${needs}`);
          expect(await searchOf(changed)).not.toBe(await searchOf(before));
        }
      }
    });
  });

  it.each([
    ["set each", warned, "without a capacity"],
    ["set overflow drop", warned, "without a capacity"],
    ["fifo capacity 1 capacity 4", warned, "no-effect"],
    ["fifo carries A, B\nnetwork set", warned, "carries no message"],
    ["fifo carries A, B\nnetwork fifo capacity 0", warned, "carries no message"],
    ["fifo carries A", invalid, "no network carries `B`"],
    ["synchronous", warned, "only round 0 runs"],
    ["synchronous rounds -1", warned, "run until round 0"],
  ])("network %s", async (network, exit, diagnostic) => expectOutcome(await check(model(network)), exit, diagnostic));
});
