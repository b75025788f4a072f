/** A proof that fails says what to do next: it names a step, shows a state, or refutes the claim. */
import { describe, expect, it } from "vitest";
import { cached } from "../../../src/base/support/index.ts";
import { type LemmaSearch, QueryCutShort } from "../../../src/prover/index.ts";
import { induce } from "../../../src/prover/induction/index.ts";
import { supervised } from "../../supervised.ts";
import { closeSolverAfterAll, proveModel, solve } from "./support.ts";

closeSolverAfterAll();

const flat = (text: string) => text.replace(/\s+/g, " ");
const answers = new Map<string, Promise<string>>();
const solveOnce = (script: string) => cached(answers, script, () => solve(script));
const isInstance = (script: string) => script.includes(":rlimit 10000000)");

/** `Hard` is true, but not inductive for `add` and `jump`. Only its queries have the number 77. */
const even = `model Even
param Max = 2
state x: 0..100 = 0
state flag: Bool = False
action add when x < 99 { x += 2 }
action jump when x < 97 { x += 4 }
action mark when x = 70 + 7 + Max - Max { flag := True }
invariant Hard: x ≠ 77
invariant Easy: x ≠ 1
proof default { } proves Hard, Easy`;
const isHard = (script: string) => / 77\b/.test(script);

describe("at the time limit", () => {
  it("the report names each open step", async () => {
    let now = 0;
    const solver = {
      solve: async (script: string) => {
        if (script.includes(":rlimit 1500000")) now = 1e9;
        return isHard(script) ? "unknown" : solveOnce(script);
      },
    };
    const { claims, text } = await proveModel(even, {
      solver,
      watch: supervised({ now: () => now }, { maxTime: 100 }),
    });
    expect(claims).toMatchObject([
      { name: "Hard", status: "undecided", step: "add", openSteps: ["add", "jump"] },
      { name: "Easy", status: "proved" },
    ]);
    expect(flat(text)).toMatch(/Hard is open for add, jump .* cut short.* raise `maxTime`/);
  });

  it("the report has a state, if half of the time was over before the short attempts were", async () => {
    let now = 0;
    const solver = {
      solve(script: string) {
        if (isHard(script) && !isInstance(script)) now = script.includes("mbqi false") ? 60_000 : 1e9;
        return solveOnce(script);
      },
    };
    const watch = supervised({ now: () => now }, { maxTime: 100 });
    const { claims, text } = await proveModel(even, { solver, watch });
    expect(claims[0]).toMatchObject({ status: "not inductive", step: "add" });
    expect(text).toContain("x: 75 → 77");
  });
});

describe("one query", () => {
  it("that never ends is stopped after a quarter of the time", async () => {
    let [now, cancelled, isHanging] = [0, 0, false];
    const solver = {
      solve(script: string) {
        isHanging = cancelled === 0 && isHard(script);
        return isHanging ? new Promise<string>(() => {}) : solveOnce(script);
      },
      cancel() {
        cancelled++;
        isHanging = false;
      },
    };
    const watch = supervised({ now: () => now }, { maxTime: 100 });
    watch.untilPause = async (answer) => {
      if (!isHanging) return answer;
      now += 1000;
      return undefined;
    };
    const { statuses, limit } = await proveModel(even, { solver, watch });
    expect([now, cancelled, limit]).toEqual([25_000, 1, undefined]);
    expect(statuses).toEqual({ Hard: "not inductive", Easy: "proved" });
  });

  it.each(["time", "memory"] as const)("that runs out of %s is named, and leaves the other claims", async (limit) => {
    const solver = {
      solve: (script: string) => (isHard(script) ? Promise.reject(new QueryCutShort(limit, "")) : solveOnce(script)),
    };
    const { statuses, text } = await proveModel(even, { solver });
    expect(statuses).toEqual({ Hard: "unknown", Easy: "proved" });
    expect(flat(text)).toContain(`Hard: unknown for add; a query ran out of ${limit}`);
  });
});

it("shows a state of a model with too many possible messages to list", { tags: "slow" }, async () => {
  let longest = 0;
  const solver = {
    solve(script: string) {
      longest = Math.max(longest, script.length);
      return solveOnce(script);
    },
  };
  const { claims } = await proveModel(
    `model Wide
param Nodes = 2
param Max = 2
type Part = (1..Max, 1..Max, 1..Max, 1..Max, 1..Max)
message Big { a: Part, b: Part, c: Part } from Node to Node
network unordered capacity 1
state isFree: Bool = True
process Node as n[1..Nodes] {
  durable isBusy: Bool = False
  action enter when isFree { isFree := False; isBusy := True }
  on Big { }
}
invariant Alone: ∀ p, q ∈ Node: p.isBusy ∧ q.isBusy → p = q`,
    { solver },
  );
  expect(claims[0]).toMatchObject({ status: "not inductive", values: { Nodes: 2, Max: 1 } });
  expect(longest).toBeLessThan(100_000);
});

it("gives the reason and the sizes of an error in an initial value", async () => {
  const { exit, claims, text } = await proveModel(`model Start
param Nodes = 3
param Max = 5
process Node as n[1..Nodes] { action idle { } }
state source: Node in Node
state target: Node in Node
initially source ≠ target
state highest: 0..Max = 1
invariant Small: highest ≤ 1`);
  expect([exit, claims.at(-1)]).toMatchObject([75, { status: "violated", values: { Nodes: 2, Max: 0 } }]);
  expect(flat(text)).toMatch(/highest becomes 1, outside 0\.\.0.* `assume`/);
});

describe("the neighbours of the default size", () => {
  /** False if `Work > Grace`. No counterexample to induction needs that. */
  const lease = `model Lease
param Grace = 6
param Work = 5
state left: 0..Grace = Grace
state todo: 0..Work = Work
action tick when todo > 0 { todo -= 1; left := max(0, left - 1) }
invariant InTime: todo > 0 → left > 0 ∨ Grace < 3
`;

  it("are searched before any lemma is sought", async () => {
    const findLemmas: LemmaSearch = () => Promise.reject(new Error("no lemma must be sought"));
    for (const options of [{ findLemmas }, {}])
      expect(await proveModel(lease, options)).toMatchObject({
        exit: 12,
        claims: [{ status: "violated", values: { Grace: 4 } }, {}],
      });
  });

  it("are searched at the first failure, before the induction has ended", async () => {
    const { exit, result } = await proveModel(lease, { induce });
    expect([exit, result.induction!.isUnfinished]).toEqual([12, true]);
  });

  it("stay within the assumptions", async () => {
    const { exit, statuses } = await proveModel(`${lease}assume Work ≤ Grace`);
    expect([exit, statuses.InTime]).toEqual([3, "not inductive"]);
  });

  it("do not end a proof for an error that is not claimed", async () => {
    const model = `${lease}assume Work ≤ Grace\naction test { assert Work ≠ 4, "four" }\nproof default { } proves InTime`;
    const lemmas = { declarations: "lemma Enough: todo ≤ left", uses: new Map() };
    const findLemmas: LemmaSearch = async () => ({ end: "found", lemmas, suspects: [], states: 0 });
    expect((await proveModel(model, { findLemmas })).exit).toBe(0);
  });
});

describe("the order of messages", () => {
  const greeting = (claim: string) => `model Greeting
message Open from Client to Server
message Data from Client to Server
network fifo
process Client as client {
  durable started: Bool = False
  action start when ¬started { started := True; send Open to server; send Data to server }
}
process Server as server {
  durable isOpen: Bool = False
  durable hasData: Bool = False
  on Open { isOpen := True }
  on Data { hasData := True }
}
invariant Claim: server.hasData → ${claim}`;
  const stuck = [{ claim: "Claim", step: "Server.on Data" }];
  const findLemmas: LemmaSearch = async () => ({ end: "exhausted", stuck, suspects: [], states: 0 });

  it("is named if the claim is false without it", async () => {
    const model = greeting("server.isOpen");
    expect(flat((await proveModel(model)).text)).toContain("the claim is false if Data can overtake Open");
    expect((await proveModel(model, { findLemmas })).obstacles).toEqual([
      { ...stuck[0], kind: "message order", messages: ["Open", "Data"] },
    ]);
  });

  it("is not named for another claim that fails at the same handler", async () => {
    const model = greeting("client.started");
    const { claims, text } = await proveModel(model);
    expect([claims[0]!.step, text]).toEqual(["Server.on Data", expect.not.stringContaining("order")]);
    expect((await proveModel(model, { findLemmas })).obstacles).toEqual([{ ...stuck[0], kind: "step" }]);
  });
});

describe("claims that need only each other are proved beside an open claim and its dependent", () => {
  const pool = `model Pool
param N = 2
state isFree: Bool = True
state x: 0..100 = 0
state flag: Bool = False
process Worker as w[1..N] {
  durable isBusy: Bool = False
  action enter when isFree { isFree := False; isBusy := True }
  action leave when isBusy { isBusy := False; isFree := True }
}
action add when x < 99 { x += 2 }
action mark when x > 76 ∧ x < 78 { flag := True }
invariant Exclusive: ∀ p, q ∈ Worker: p.isBusy ∧ q.isBusy → p = q
invariant Hard: x ≠ 77
invariant Calm: ¬flag
lemma Idle using Exclusive: ∀ w ∈ Worker: isFree → ¬w.isBusy`;

  it("that fails", async () => {
    const { statuses } = await proveModel(pool, { solver: { solve: solveOnce } });
    expect(statuses).toMatchObject({ Exclusive: "proved", Idle: "proved", Hard: "not inductive", Calm: "depends" });
  });

  it("that the time limit cuts short", async () => {
    let now = 0;
    const solver = {
      solve: async (script: string) => {
        if (isInstance(script)) now = 60_000;
        if (script.includes(":rlimit 1500000")) now = 1e9;
        return isInstance(script) ? "unknown" : solveOnce(script);
      },
    };
    const { statuses } = await proveModel(pool, { solver, watch: supervised({ now: () => now }, { maxTime: 100 }) });
    expect(statuses).toMatchObject({ Exclusive: "proved", Idle: "proved", Hard: "undecided", Calm: "undecided" });
  });
});
