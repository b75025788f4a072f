/** Checks that a verdict names the bounds that cut steps and the claims that the code misses, and is never empty. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { files } from "../../../../src/api/model-file.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { CutCauses } from "../../../../src/conformance/compare/bounds/cut-causes.ts";
import { lockstep, type Options, type Process, type Protocol } from "../../../../src/index.ts";
import { jobsOf } from "../../../../src/runs/jobs.ts";
import { withOfferedAccept } from "../../../offered-accept.ts";
import eagerRaft from "./eager-raft.mjs";

const folder = mkdtempSync(path.join(tmpdir(), "lockstep-bounds-"));
afterAll(() => rmSync(folder, { recursive: true }));
let models = 0;

function modelOf(text: string): string {
  const file = path.join(folder, `${models++}.spec`);
  writeFileSync(file, `model Counter\nparam Max = 2\nparam Other = 5\n${text}\nterminal when True\n`);
  return file;
}

/** A counter of type `type`. `head` follows the action's name, and `more` the process. */
const counterModel = (type: string, head = "", more = "", body = "") =>
  modelOf(`process Node as node {\n  volatile n: ${type} = 0\n  action add ${head} { n += 1; ${body} }\n}\n${more}`);

/** Lets one request add several times. */
const repeatedly = { sequences: [["add:", "add+"]] };

const counter: Process = {
  matching: "inferred",
  recover: () => ({ n: 0 }),
  inputs: () => [{ type: "add" }],
  step: ({ n }, { type }) => (type === "add" ? { state: { n: n + 1 } } : undefined),
};

const run = (model: string, Node = counter, more: Partial<Protocol> = {}, options: Options = {}) =>
  lockstep({ model, processes: { Node }, grow: ["Max", "Other"], ...more }, {}, options);
const cutsOf = async (result: ReturnType<typeof run>) =>
  (await result).cutBy.map(({ bound, steps }) => `${steps} by ${bound}`);
const errorOf = (result: Promise<unknown>) =>
  result.then(
    () => expect.unreachable("the search passed"),
    (error) => error,
  );

describe("the bound that cuts a step", () => {
  it.each([
    ["the false conjunct of a bound", "0..9", "bound n < Other ∧ n < Max", "", "Max = 2"],
    ["a parameter in a definition", "0..9", "bound fits(n)", "define fits(x: 0..9) = x < Max + 1", "Max = 2"],
    ["a parameter in a constant", "0..9", "bound n < limit", "define limit = Max + 1", "Max = 2"],
    ["a bound without a parameter", "0..9", "bound n < Other ∧ n < 3", "", "`n < 3` (line 6)"],
    ["a range", "0..Max", "", "", "Max = 2"],
    ["a named type", "Count", "", "type Count = 0..Max", "Max = 2"],
    ["a constraint", "0..9", "", "constraint node.n ≤ Other ∧ node.n ≤ Max", "Max = 2"],
    ["a constraint without a parameter", "0..9", "", "constraint node.n ≤ 1", "`node.n ≤ 1` (line 8)"],
  ])("is named for %s", async (_, type, head, more, bound) => {
    expect(await cutsOf(run(counterModel(type, head, more)))).toEqual([`1 by ${bound}`]);
  });

  it("tells the length of a sequence from the type of its items", async () => {
    const model = modelOf(`process Node as node {
      volatile log: Seq<0..Other, Max> = []
      action add { append 4 * len(log) to log }
    }`);
    const appender: Process = {
      matching: "inferred",
      recover: () => ({ log: [] }),
      step: ({ log }, { type }) => (type === "add" ? { state: { log: [...log, 4 * log.length] } } : undefined),
    };
    expect(await cutsOf(run(model, appender, { set: { Other: 9 } }))).toEqual(["1 by Max = 2"]);
    expect(await cutsOf(run(model, appender, { set: { Max: 3 } }))).toEqual(["1 by Other = 5"]);
  });

  it.each([
    ["a parameter", "action add(m in Count) when m = n + 1 { n := m }"],
    ["a pick", "action add { pick m in Count where m = n + 1 { n := m } }"],
  ])("is the type that lacks the value of %s", async (_, action) => {
    const model = modelOf(`type Count = 0..Max\nprocess Node as node {\nvolatile n: 0..9 = 0\n${action}\n}`);
    expect(await cutsOf(run(model))).toEqual(["1 by Max = 2"]);
  });

  it.each(["overflow block", "overflow bound", ""])("is the capacity of a network with `%s`", async (overflow) => {
    const model = modelOf(`message Ping from Node to Sink
      network unordered capacity Max ${overflow}
      process Node as node { action add { send Ping to sink } }
      process Sink as sink { on Ping { } }`);
    const sender: Process = {
      matching: "inferred",
      recover: () => ({}),
      step: (_, { type }) => (type === "add" ? { send: { type: "Ping", to: "sink" } } : undefined),
    };
    expect(await cutsOf(run(model, sender))).toEqual(["1 by Max = 2"]);
  });

  it.each([false, "edge"] as const)("is `within` if that returns %s", async (outside) => {
    const within: Protocol["within"] = (states) => states.get("node").n < 2 || outside;
    expect(await cutsOf(run(counterModel("0..9"), counter, { within }))).toEqual(["1 by the definition's `within`"]);
  });

  it("is a fault's budget if the model's steps need one fault too many", () => {
    const { jobs } = jobsOf(counterModel("0..9", "", "fault restart { total: 1 }"), {}, files);
    const machine = createMachine(jobs[0].model);
    const [state] = machine.initialStates().states;
    const { label } = machine.expand(state).steps.find((step) => step.label.action.kind === "restart");
    const causes = new CutCauses(machine);
    expect(causes.ofStep({ state, labels: [label] })).toBeUndefined();
    expect(causes.ofStep({ state, labels: [label, label] })?.text).toBe("restart.total = 1");
  });

  it("is counted for the processes without code too, and the counts add up", async () => {
    const other = "process Clock as clock {\nvolatile t: 0..Other = 0\naction advance { t += 1 }\n}";
    const result = await run(counterModel("0..9", "bound n < Max", other));
    expect(result.cutBy).toEqual([
      { bound: "Max = 2", parameters: ["Max"], steps: 6 },
      { bound: "Other = 5", parameters: ["Other"], steps: 3 },
    ]);
    expect(result.cut).toBe(9);
  });
});

describe("`reachable` claims", () => {
  const bounded = (claims: string, body = "") => counterModel("0..9", "bound n < Max", claims, body);

  it("are listed by whether the code reaches them", async () => {
    const { reachable } = await run(bounded("reachable Two: node.n = 2\nreachable Three: node.n = 3"));
    expect(reachable).toEqual({ reached: ["Two"], unreached: ["Three"], undecided: [] });
  });

  /** Each reset returns to the initial product state, so no shortest path contains one. */
  const resetting = (claims: string, more = "") =>
    modelOf(`ghost resets: 0..Other = 0
      process Node as node {
        volatile n: 0..9 = 0
        action add bound n < Max { n += 1 }
        action reset when n > 0 { n := 0; resets := min(resets + 1, Other) }
        ${more}
      }
      ${claims}`);
  const resetter: Process = {
    ...counter,
    inputs: () => [{ type: "add" }, { type: "reset" }],
    step: (state, input, me) => (input.type === "reset" ? { state: { n: 0 } } : counter.step(state, input, me)),
  };

  it("are decided on all paths if they read ghosts", async () => {
    const model = resetting("reachable Twice: resets = 2\nreachable Never: resets = 1 ∧ node.n = 3");
    expect((await run(model, resetter)).reachable).toEqual({ reached: ["Twice"], unreached: ["Never"], undecided: [] });
  });

  it("are sought on more paths if the model reaches them", async () => {
    const model = resetting("reachable One: node.n = 1\nreachable Often: resets = Other");
    const { reachable } = await run(model, resetter, { set: { Other: 5_000 } });
    expect(reachable).toEqual({ reached: ["One", "Often"], unreached: [], undecided: [] });
  });

  it("are undecided, and do not fail the search, if they depend on an action without a visible effect", async () => {
    const model = resetting("ghost seen: Bool = False\nreachable Seen: seen", "action look { seen := True }");
    expect((await run(model, resetter)).reachable).toEqual({ reached: [], unreached: [], undecided: ["Seen"] });
  });

  it("count as reached between the model's actions in one step of the code", async () => {
    const twice: Process = {
      ...counter,
      step: ({ n }, { type }) => (type === "add" ? { state: { n: n + 2 } } : undefined),
    };
    expect((await run(bounded("reachable One: node.n = 1"), twice, repeatedly)).reachable?.reached).toEqual(["One"]);
  });

  it("fail a search only if the model can reach them", async () => {
    expect((await run(bounded("reachable Three: node.n = 3"))).reachable?.unreached).toEqual(["Three"]);
    const once: Process = { ...counter, step: (_, { type }) => (type === "add" ? { state: { n: 1 } } : undefined) };
    await expect(run(bounded("reachable Two: node.n = 2"), once)).rejects.toThrow("never reached: Two");
  });
});

describe("a search that its bounds stop before every claim", () => {
  /** Counts 0, 1, 4, …, so it skips the claimed value unless the bounds allow its second step. */
  const leaping: Process = {
    ...counter,
    step: ({ n }, { type }) => (type === "add" ? { state: { n: n === 0 ? 1 : n + 3 } } : undefined),
  };

  it("is a warning, with the settings that let the first cut step through", async () => {
    const model = counterModel("0..Other", "bound n < Max", "reachable Far: node.n ≥ 2");
    const error = await errorOf(run(model, leaping, { ...repeatedly, set: { Other: 2 } }));
    expect(error.raise).toEqual({ bound: "Max = 2", set: { Max: 4, Other: 4 } });
    expect(error.checks).toMatchObject([{ verdict: "holds" }, { verdict: "violated", rule: "never-exercised" }]);
    expect((await run(model, leaping, { ...repeatedly, set: error.raise.set })).reachable?.reached).toEqual(["Far"]);
  });

  it("is not saved by claims that hold without the code", async () => {
    const more = `process Clock as clock {\nvolatile rang: Bool = False\naction ring { rang := True }\n}
      reachable Start: node.n = 0\nreachable Rang: clock.rang\nreachable Far: node.n ≥ 2`;
    const error = await errorOf(run(counterModel("0..9", "bound n < 3", more), leaping, repeatedly));
    expect(error.reachable).toEqual({ reached: ["Start", "Rang"], unreached: ["Far"], undecided: [] });
    expect(error.message).toMatch(/never reached: Far\n.*relax `n < 3` \(line 6\)/s);
  });

  it("names the bound if every step is cut, even without claims", async () => {
    const error = await errorOf(run(counterModel("0..9", "bound n < Max"), counter, { set: { Max: 0 } }));
    expect(error.checks[0].reason).toBe(
      "no step of the code matches an action within the model's bounds; raise Max with `set: { Max: 1 }`",
    );
  });

  it("catches a Raft server that asks for all votes at once on a network with room for one message", {
    tags: "slow",
  }, async () => {
    const error = await errorOf(lockstep(eagerRaft, {}, { set: { InFlight: 1 } }));
    expect(error.message.replace(/\s+/g, " ")).toMatch(
      /never reached: LeaderElected.*raise InFlight with `set: { InFlight: 2 }`/,
    );
    const set = { ...error.raise.set, MaxElections: 1, "restart.total": 0 };
    // SecondLeader holds trivially with one election.
    expect((await withOfferedAccept((more) => lockstep(eagerRaft, {}, { set, ...more }))).reachable?.reached).toEqual([
      "LeaderElected",
      "SecondLeader",
    ]);
  });
});

it("uses the model's claims against an empty pass if the configuration lists none", async () => {
  const model = modelOf(`process Node as node {
      volatile n: 0..Max = 0
      volatile done: Bool = False
      action add bound n < Max { n += 1 }
      action finish { done := True }
    }
    invariant Small: node.n ≤ 2
    reachable Done: node.done
    check default { } checks Small expect holds`);
  const code: Process = {
    matching: "inferred",
    recover: () => ({ n: 0, done: false }),
    step: ({ n }, { type }) => (type === "add" ? { state: { n: n + 1, done: n > 5 } } : undefined),
  };
  expect((await errorOf(run(model, code))).message).toMatch(/^\?.*never reached: Done/s);
});

it.each([
  ["a value that no sequence of steps reaches", "action up { n += 2 }\naction down { n -= 2 }"],
  ["a value outside a choice without a condition", "action roll { pick d in Count { n := d } }"],
  ["a guard that tests membership of the type", "action add when n + 1 ∈ Count { n += 1 }"],
])("does not take %s for a limit", async (_, actions) => {
  const model = modelOf(`type Count = 0..2\nprocess Node as node {\nvolatile n: Count = 0\n${actions}\n}`);
  expect((await errorOf(run(model, counter, { grow: undefined }))).message).toMatch(/^✗/);
});

it.each([
  [0, /^\d+ by Max = 2/],
  [1, /^✗/],
])("cuts a round at a limit that its handler enumerates up to, with an error of %i", async (error, expected) => {
  const model = modelOf(`message Note from Node to Node
    network synchronous rounds 5
    process Node as node {
      volatile log: Seq<0..1, Max> = []
      volatile n: 0..9 = 0
      on round { pick b in Bool { if b { append 1 to log } }; n := len(log[1..Max]) }
    }`);
  const code: Process = {
    matching: "inferred",
    recover: () => ({ log: [], n: 0 }),
    step: ({ log, n }, { type }) =>
      type === "round" ? { state: { log: [...log, n < 2 ? 1 : 1 - error], n: n + 1 } } : undefined,
  };
  const report = await cutsOf(run(model, code)).then(String, ({ message }) => message);
  expect(report).toMatch(expected);
});

it("does not take the first index for a limit", async () => {
  const model = modelOf(`type Index = 1..3
    process Node as node {
      volatile n: Index = 1
      volatile size: Index = 2
      action add { pick i in Index where i ≤ size { n := i } }
    }`);
  const code: Process = {
    matching: "inferred",
    recover: () => ({ n: 1, size: 2 }),
    step: (state, { type }) => (type === "add" ? { state: { ...state, n: 0 } } : undefined),
  };
  expect((await errorOf(run(model, code))).message).toMatch(/^✗/);
});
