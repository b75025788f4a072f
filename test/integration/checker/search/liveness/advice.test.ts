/** Applies each kind of hint of a counterexample to a model with a bug, which must still be found. */
import { describe, expect, it } from "vitest";
import { explainFinding, vacuityOf } from "../../../../../src/checker/counterexample/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { allSymmetry } from "../../../../unit/checker/engine/symmetry/behaviours.ts";
import { check } from "../../../../unit/checker/search/liveness/check.ts";

async function explained(text: string) {
  const { machine, verdict } = await check(text, { deadlock: true, continue: false });
  expect(verdict.findings, text).not.toEqual([]);
  return explainFinding(verdict.findings[0]!, machine);
}

/** Adds the suggested `fair` lines until there are none, and returns them. */
async function followedFairness(text: string): Promise<readonly string[]> {
  const { title, missingFairness: missing } = await explained(text);
  expect(title).toBe("property Served violated");
  const lines = missing?.targets.map((target) => `fair ${missing.strength} ${target}`);
  return lines?.length ? [...lines, ...(await followedFairness([text, ...lines].join("\n")))] : [];
}

/** The bug: the last request is served only when another one arrives. */
const lagging = (inServer: string, more = ""): string => `model M
  process Server as server {
    shared asked: 0..5 = 1
    durable served: 0..5 = 0
    action serve when served + 1 < asked { served += 1 }
    ${inServer}
  }
  ${more}
  terminal when True
  property Served: forall i in 1..5: server.asked = i leadsto server.served >= i`;
const bounded = "action ask bound asked < 3 { asked += 1 }";
const message = "message Ask from Client to Server";

describe("suggested fairness", () => {
  it.each([
    ["a bound that this lasso does not reach", lagging(bounded)],
    ["a constraint", lagging("action ask { asked += 1 }", "constraint server.asked < 3")],
    [
      "fresh values",
      lagging(
        "durable ids: Set<Id> = {} action ask { pick id in fresh(Id) insert id into ids; asked += 1 }",
        "type Id = symmetric id[1..2]",
      ),
    ],
    [
      "a full network",
      lagging(
        "action ask { send Log to server; asked += 1 } on Log when asked = 0 { }",
        "message Log from Server to Server network unordered capacity 2 overflow bound",
      ),
    ],
    ["a bound on an action of the same name", lagging(bounded, "state on1: Bool = False action ask { on1 := True }")],
    [
      "a bound on another handler",
      lagging(
        "on Ask when asked = 1 { asked += 1 } on Ask when asked > 1 bound asked < 3 { asked += 1 }",
        `${message} network unordered capacity 1 overflow block process Client as c { action ask { send Ask to server } }`,
      ),
    ],
    [
      "a constraint on a handshake",
      lagging(
        "on Ask { asked += 1 }",
        `${message} network fifo capacity 0 process Client as c { action ask { send Ask to server } } constraint server.asked < 3`,
      ),
    ],
  ])("does not hide a bug behind %s", async (_name, text) => {
    expect((await followedFairness(text)).join()).not.toMatch(/Server\.ask|weak ask|deliver/);
  });

  it.each([
    ["fair weak Server.ask", lagging("action ask when asked < 3 bound asked < 4 { asked += 1 }")],
    [
      "fair strong Server.ask",
      lagging("durable b: Bool = False action flip { b := not b } action ask when b and asked < 3 { asked += 1 }"),
    ],
    [
      "fair weak Server.ask for each b",
      lagging("durable c: Bool = False action ask(b in Bool) { c := not c; if b { asked := 2 } }"),
    ],
    [
      "fair weak deliver Ask",
      lagging(
        "on Ask { asked := 2 }",
        `${message} network unordered capacity 1 overflow block process Client as c { action ask { send Ask to server } }`,
      ),
    ],
  ])("includes `%s`, which is never cut", { tags: "slow" }, async (line, text) => {
    expect(await followedFairness(text)).toContain(line);
  });
});

describe("the bug behind another failure is found after", () => {
  const counter = (body: string, more: string): string => `model M
    process Node as n { durable x: 0..5 = 0 action count when x < 5 { x += 1; ${body} } }
    invariant Small: n.x < 5
    ${more}`;
  const expectBug = async (text: string) => expect((await explained(text)).title).toBe("invariant Small violated");

  it.each([
    ["fair weak restart", ""],
    ["terminal when", "not up(n)"],
  ])("`%s` for a deadlock", async (hint, rest) => {
    const text = counter("", "fault crash { total: 1 }");
    expect((await explained(text)).advice).toContain(hint);
    await expectBug(`${text} ${hint} ${rest}`);
  });

  it("each remedy for a full network", { tags: "slow" }, async () => {
    const text = counter(
      "send Log to sink",
      "message Log from Node to Sink process Sink as sink { on Log { } } network fifo capacity 1",
    );
    const { choices } = (await explained(text)).fullNetwork!;
    for (const word of Object.keys(choices)) await expectBug(`${text} overflow ${word}`);
    await expectBug(text.replace("capacity 1", "capacity 5"));
  });

  it("each remedy for a loop that depends on the order", async () => {
    const text = counter(
      "for p in Peer { if chosen = None { chosen := Some(p) } }",
      "state chosen: Option<Peer> = None process Peer as peer[1..2] { }",
    );
    expect((await explained(text)).advice).toMatch(/`pick`.*`ordered`/);
    await expectBug(text.replace("for p", "pick p"));
    await expectBug(text.replace("[1..2]", "[1..2] ordered"));
  });
});

describe("`held-up`", () => {
  async function warningOf(text: string) {
    const model = modelIn(text);
    const { machine, verdict } = await check(model, { renaming: allSymmetry(model) });
    return vacuityOf(machine, verdict).warnings.find(({ rule }) => rule === "held-up")!;
  }

  it("shows the run to the cut, and a declaration that reveals the bug", async () => {
    const { found, hint } = await warningOf(lagging(bounded, "fair weak Server"));
    expect(found).toMatch(/^this run to the cut:\n(\d server: ask · \w+: .* → .*\n){2}then a bound cuts `Server.ask`$/);
    expect(await followedFairness(lagging(bounded, /`(fair .*?)`/.exec(hint!)![1]))).toEqual([]);
  });

  it("names the action that a constraint cuts", async () => {
    const { found } = await warningOf(
      lagging("action ask { asked += 1 }", "constraint server.asked < 3 fair weak Server"),
    );
    expect(found).toContain("a constraint cuts `Server.ask`");
  });

  it.each(["property Live: eventually exists p in Node: p.x = 2", "refines Goal with { done = False }"])(
    "shows a run under symmetry, for `%s`",
    async (claim) => {
      const { found } = await warningOf(`model M process Node as n[1..2] {
        durable x: 0..2 = 0 durable b: Bool = False action flip { b := not b } action count when b bound x < 1 { x += 1 }
      }
      fair strong Node.flip, Node.count ${claim}
      model Goal state done: Bool = False action finish { done := True } fair weak finish`);
      expect(found).toMatch(/1 (n\d): flip.*\n2 \1: count.*\nthen a bound cuts `Node.count`$/);
    },
  );
});
