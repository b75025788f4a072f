/**
 * Tries to get false statements proved. Each holds at the default size, so that the first search cannot stand in for
 * the induction. Each has a true neighbour that must be proved, so that a prover that proves nothing fails too.
 */
import { describe, expect, it } from "vitest";
import { SolverError } from "../../../src/prover/index.ts";
import { closeSolverAfterAll, induceAlone, proofJob, proveModel, sideOf, solve } from "./support.ts";

closeSolverAfterAll();

interface Trap {
  /** `«false|true»` marks where the two models differ. */
  readonly model: string;
  /** The false claim. The default is `Claim`. */
  readonly claim?: string;
  /** Its status after the induction, before the searches for a real run. The default is `not inductive`. */
  readonly status?: string;
  /** The default is 12. */
  readonly exit?: number;
  /** The size of the violation. */
  readonly values?: Readonly<Record<string, number>>;
}

const trapModel = (model: string, side: boolean) => `model Trap\n${sideOf(model, side)}`;

/** A tenth of the usual limit ends the failing attempts sooner. It is enough for the true neighbours. */
const effort = 0.1;

function trap(name: string, { model, claim = "Claim", status = "not inductive", exit = 12, values }: Trap): void {
  describe(name, () => {
    it("the false statement is not proved", async () => {
      const found = await proveModel(trapModel(model, false), { effort });
      const induced = found.result.induction?.claims.find((one) => one.name === claim);
      expect([induced?.status, found.exit], found.text).toEqual([status, exit]);
      if (values) expect(found.claims.find((one) => one.status === "violated")?.values).toMatchObject(values);
    });

    it("its true neighbour is proved", { tags: "slow" }, async () => {
      const found = await proveModel(trapModel(model, true), { effort });
      expect([found.statuses[claim], found.exit], found.text).toEqual(["proved", 0]);
    });
  });
}

const counter = `param N = 2
state x: 0..N = 0
action up when x < N { x += 1 }`;

describe("what holds only at the default size", () => {
  trap("a range check that the default size does not need", {
    model: `${counter}
      state y: 0..«3|N» = 0
      action copy { y := x }
      invariant Behind: y ≤ x`,
    claim: "noModelError",
    exit: 75,
    values: { N: 4 },
  });
  trap("the inferred range of a set's items", {
    model: `${counter}\ninvariant Claim: ∀ k ∈ { i + 1 for i in 0..x }: k ≤ «3|N + 1»`,
    values: { N: 3 },
  });
  trap("the inferred range of a local", {
    model: `${counter}
      state isLarge: Bool = False
      action look { let twice = x + x; isLarge := twice > «4|2 * N» }
      invariant Claim: ¬isLarge`,
    values: { N: 3 },
  });
  trap("a computed parameter", {
    model: `${counter}\nparam Twice = 2 * N\ninvariant Claim: x + «2|N» ≤ Twice ∧ Twice ≤ «4|N + N»`,
  });
  trap("the number of processes", {
    model: `param N = 2
      process Node as n[1..N] { durable on_: Bool = False action turn { on_ := True } }
      invariant Claim: count(p in Node where p.on_) ≤ «2|len(Node)»`,
    values: { N: 3 },
  });
});

describe("types", () => {
  const model = `param N = 2
    «|assume N ≤ 3»
    state x: 0..3 = 0
    action up when x < N { x += 1 }
    invariant Small: x ≤ 3`;
  trap("a range error at a larger size", { model, claim: "noModelError", exit: 75, values: { N: 4 } });
  trap("a sequence that overflows at a larger size", {
    model: `param N = 2
      assume N ≥ 1
      state items: Seq<Bool, «2|N»> = []
      action add when len(items) < N { append True to items }
      invariant Short: len(items) ≤ N`,
    claim: "noModelError",
    exit: 75,
    values: { N: 3 },
  });

  it("a proof without `noModelError` says that it ends at the first model error", async () => {
    const { exit, text } = await proveModel(`${trapModel(model, false)}\nproof default { } proves Small`);
    expect([exit, text]).toEqual([0, expect.stringContaining("up to its first model error")]);
  });
});

trap("a `bound` grows with its parameter", {
  model: `param N = 2
    state x: 0..N = 0
    action up bound x < N { x += 1 }
    invariant Claim: x ≤ «2|N»`,
  values: { N: 3 },
});

describe("the budget of a fault", () => {
  const pausing = (budget: number, most: string) => `param Pauses = ${budget}
    process Node as n[1..3] { durable x: Bool = False action flip { x := ¬x } }
    fault pause { total: Pauses }
    invariant Claim: ${most}`;
  const never = trapModel(pausing(0, "∀ p ∈ Node: ¬paused(p)"), false);

  it("is fixed if it is 0, because that removes the fault", async () => {
    const { exit, scope, text } = await proveModel(never);
    expect([exit, scope.arbitrary, text]).toEqual([
      0,
      [],
      expect.stringContaining("within    Pauses=0 (a budget of 0"),
    ]);
  });

  it("brings the fault back if it is set", async () => {
    expect(await induceAlone(proofJob(never, { set: { Pauses: 1 } }))).toMatchObject({ Claim: "unknown" });
    expect((await proveModel(never, { set: { Pauses: 1 } })).exit).toBe(12);
  });
});

trap("a full network drops messages", {
  model: `param N = 2
    message Ping from Source to Sink
    network unordered capacity 2 overflow «drop|block»
    process Source as source { durable pings: 0..N = 0 action ping when pings < N { pings += 1; send Ping to sink } }
    process Sink as sink { durable got: 0..N = 0 on Ping { got += 1 } }
    invariant Claim: source.pings = sink.got + copies(Ping from source to sink)`,
  // The solver drops a message although there is room, which the interpreter does not confirm.
  status: "unknown",
});

describe("a loop that is approximated", () => {
  /** The approximation could leave any value in `total`, so it would make the action possible at every size. */
  const counted =
    "var total: 0..N = 0; «for i in 1..N { total += 1 }; require total < 3|total := N; require total ≤ N»";
  const refused = { status: "unsupported", exit: 3 };
  trap("under `urgent`", {
    model: `param N = 2
      process Node as node {
        durable timer alarm: 0..1
        action set when alarm = None { start alarm at 1 }
        urgent action cancel when alarm ≠ None { ${counted}; stop alarm }
      }
      invariant Claim: ¬expired(node.alarm)`,
    ...refused,
  });
  trap("under `enabled`", {
    model: `param N = 2
      state x: Bool = False
      action flip { ${counted}; x := ¬x }
      invariant Claim: enabled(flip)`,
    ...refused,
    exit: 12,
  });
  trap("under `refines`", {
    model: `param N = 2
      state x: Bool = False
      action flip { ${counted}; x := ¬x }
      model Concrete
      param M = 2
      assume M ≥ 0
      state y: Bool = False
      action flip { y := ¬y }
      refines Trap with { N = M, x = y }`,
    claim: "Trap",
    ...refused,
  });
});

describe("an abstract action whose choices cannot be listed", () => {
  // If N > 2, the choice `False` is a model error, so the choice `True` is no step either.
  const value = "(if b ∨ «N ≤ 2|True» then Some(True) else None).value";
  it.each([
    ["a `pick`", `action flip { pick b in Bool where ${value}; x := ¬x }`],
    ["its parameters", `action flip(b in Bool, c in { ${value} }) { x := ¬x }`],
  ])("has no step if the error is in %s", async (_name, action) => {
    const model = `param N = 2
      state x: Bool = False
      ${action}
      model Concrete
      param M = 2
      state y: Bool = False
      action flip { y := ¬y }
      refines Trap with { N = M, x = y }`;
    const statusOf = async (side: boolean) => (await induceAlone(proofJob(trapModel(model, side)))).Trap;
    expect([await statusOf(false), await statusOf(true)]).toEqual(["unknown", "proved"]);
  });
});

describe("the members of the default size", () => {
  trap("a quorum of integers", {
    model: `param N = 3
      state chosen: Set<1..N> = {}
      action add(i in 1..N) { insert i into chosen }
      invariant Claim: «len(chosen) ≥ 2|2 * len(chosen) > N» → isQuorum(chosen)`,
    values: { N: 4 },
  });
  trap("a quorum of computed integers", {
    model: `param N = 3
      state x: 0..N = 0
      action up when x < N { x += 1 }
      invariant Claim: x = N ∧ N ≥ 1 → isQuorum(«{ i + 1 for i in 1..N where i ≤ 2 }|1..x», 1..N)`,
  });
  trap("a quorum among some of the members", {
    model: `param N = 2
      state chosen: Set<1..N> = {}
      action add(i in 1..N) { insert i into chosen }
      invariant Claim: «len(chosen) ≥ 2|{1, 2} ⊆ chosen» → isQuorum(chosen, {1, 2})`,
    values: { N: 3 },
  });
  trap("a reply to a process of another type", {
    model: `param N = 2
      message Ask
      message Grant
      network set
      process Client as c[1..N] { action ask { send Ask to server } on Grant { } }
      process Admin as admin { action probe { send Ask to server } }
      process Server as server { on Ask from who { if who ∈ Client« ∨ N > 2|» { reply Grant } } }
      invariant Claim: N ≥ 1`,
    claim: "noModelError",
    exit: 75,
  });
  trap("a refinement mapping", {
    model: `param N = 2
      process Node as n[1..N] ordered { durable done: Bool = False action finish { done := True } }
      model Concrete
      param N = 2
      process Node as n[1..N] ordered {
        durable stage: 0..1 = 0
        action finish { stage := 1 }
        action undo when index(self) > «2|N» { stage := 0 }
      }
      refines Trap with { N = N, Node.done = stage = 1 }`,
    claim: "Trap",
    values: { N: 3 },
  });
});

describe("a false lemma", () => {
  trap("proves nothing that assumes it, directly or not", {
    model: `${counter}
      state y: 0..N = 0
      state z: 0..N = 0
      action copy { y := x }
      action again { z := y }
      lemma First: x ≤ «2|N» ∧ x ≥ 0
      lemma Second using First: y ≤ «2|N»
      invariant Claim: z ≤ «2|N»
      proof default { } proves Claim using Second`,
    status: "depends",
  });
  trap("is not proved by a lemma that it proves", {
    model: `${counter}
      lemma Claim using Other: x ≤ «2|N»
      lemma Other using Claim: x < «3|N + 1»
      invariant Natural: x ≥ 0`,
  });
  trap("is not proved by a step lemma that it proves", {
    model: `${counter}
      step lemma Claim using Other: x ≤ «2|N»
      step lemma Other using Claim: x < «3|N + 1»
      invariant Natural: x ≥ 0`,
  });
  trap("is not proved by a step lemma about the next state", {
    model: `${counter}
      step lemma Next using Claim: x ≤ «2|N»
      lemma Claim using Next: x ≤ «2|N»
      invariant Natural: x ≥ 0`,
    status: "depends",
  });
  trap("is not proved in the initial state by a lemma that it proves", {
    model: `param N = 2
      state x: 0..N = N
      action stay { x := x }
      lemma Claim using Other: x ≤ «2|N»
      lemma Other using Claim: x < «3|N + 1»
      invariant Natural: x ≥ 0`,
  });
  trap("is not proved by a loop invariant that it proves", {
    model: `param N = 2
      state x: 0..N = 0
      action fill when x = 0 { for i in 1..N { x += 1 } }
      loop invariant Counts in fill for i using Claim: x = i - 1 ∧ x ≤ «2|N»
      invariant Claim: x ≤ «2|N»`,
    status: "depends",
  });
});

describe("a lemma without a value", () => {
  const model = (lemma: string) => `param N = 2
    state items: Seq<Bool, N> = [True]
    assume N ≥ 1
    state x: 0..N = 0
    action up when x < N { x += 1 }
    lemma One: len(items) = 1 ∧ items[1]
    lemma Partial using One: ${lemma}
    invariant Natural: x ≥ 0`;
  const asError = { claim: "noModelError", exit: 75, values: { N: 3 } };
  trap("is a model error, although it is a tautology", {
    model: model("x ≥ 3 → items[«2|1»] = items[«2|1»]"),
    ...asError,
  });
  trap("is a model error if it divides by zero", { model: model("6 div «(3 - x)|3» = 6 div «(3 - x)|3»"), ...asError });
  trap("does not prove a false claim", {
    model: `${model("x ≥ «3|N + 1» → items[2] ∧ ¬items[2]")}
      invariant Claim: x ≤ «2|N»
      proof default { } proves Claim using Partial`,
    status: "depends",
  });
});

describe("a loop invariant", () => {
  const model = (invariant: string, claim: string) => `param N = 2
    state x: 0..N = 0
    action fill when x = 0 { for i in 1..N { x += 1 } }
    loop invariant Counts in fill for i: ${invariant}
    invariant Claim: ${claim}`;
  trap("that an iteration breaks", { model: model("x = «min(i - 1, 2)|i - 1»", "x ≤ N"), claim: "Counts" });
  trap("that is false at the start", { model: model("x = i - 1 ∧ «N ≤ 2|N ≥ 0»", "x ≤ N"), claim: "Counts" });
  trap("that is wrong proves nothing after the loop", {
    model: model("x = «min(i - 1, 2)|i - 1»", "x = 0 ∨ x = «min(N, 2)|N»"),
    status: "depends",
  });
  trap("that is right proves no false claim", { model: model("x = i - 1", "x = 0 ∨ x = «min(N, 2)|N»") });
  trap("that is too weak does not prove a true claim", {
    model: model("x «≤|=» i - 1", "x = 0 ∨ x = N"),
    status: "unknown",
    exit: 3,
  });
});

describe("a bug that needs a large size", () => {
  const election = (wins: string) => `param N = 3
    process Node as n[1..N] {
      shared vote: Option<Bool> = None
      action cast(choice in Bool) when vote = None { vote := Some(choice) }
    }
    define voters(choice: Bool) = { p for p in Node where p.vote = Some(choice) }
    define wins(choice: Bool) = ${wins}
    invariant Claim: ¬(wins(True) ∧ wins(False))`;
  trap("five nodes", {
    model: election("len(voters(choice)) ≥ «if N ≤ 4 then N div 2 + 1 else N div 2|N div 2 + 1»"),
    values: { N: 5 },
  });
  trap("seven nodes", {
    model: election("isQuorum(voters(choice))« ∨ (len(voters(choice)) = 3 ∧ N ≥ 7)|»"),
    values: { N: 7 },
  });
  trap("a parameter of 20", {
    model: `${counter}\n«|assume N < 20»\ninvariant Claim: x < 20`,
    values: { N: 20 },
  });
});

trap("an unordered network is not FIFO", {
  model: `param N = 1
    message Data { n: 1..N } from Source to Sink
    network «unordered|fifo» capacity 2 overflow block
    process Source as source {
      durable last: 0..N = 0
      action put when last < N { last += 1; send Data { n: last } to sink }
    }
    process Sink as sink { durable last: 0..N = 0 on Data { last := msg.n } }
    lemma Sent: sink.last ≤ source.last ∧ ∀ k ∈ 1..N: inFlight(Data { n: k }) → k ≤ source.last
    «|lemma InOrder: ∀ j, k ∈ 1..N: inFlight(Data { n: j } from source to sink before Data { n: k }) → j ≤ k»
    lemma Claim: ∀ k ∈ 1..N: inFlight(Data { n: k }) → sink.last ≤ k
    step invariant Grows: sink.last ≥ old(sink.last)`,
  values: { N: 2 },
});

trap("a Byzantine threshold that is too low", {
  model: `param F = 1
    assume F ≥ 1
    message Vouch from Witness to Judge
    network set
    process Witness as w[1..3 * F + 1] { durable saw: Bool = False action vouch { saw := True; send Vouch to judge } }
    process Judge as judge {
      durable believes: Bool = False
      action believe when count(w in Witness where sent(Vouch from w)) ≥ «2|F + 1» { believes := True }
    }
    fault byzantine { of: Witness, atOnce: F }
    lemma Few: count(w in Witness where byzantine(w)) ≤ F
    lemma Honest: ∀ w ∈ correct(Witness): sent(Vouch from w) → w.saw
    invariant Claim: judge.believes → ∃ w ∈ correct(Witness): w.saw`,
  values: { F: 2 },
});

trap("a Byzantine process that withholds its veto", {
  model: `param N = 1
    message Veto from Witness to Judge
    network set
    process Witness as w[1..N] { }
    process Judge as judge {
      durable believes: Bool = False
      action believe when N > 1 ∧ byzantine(Witness) ≠ {} ∧ «¬|»sent(Veto) { believes := True }
    }
    fault byzantine { of: Witness }
    invariant Claim: judge.believes → sent(Veto)`,
  values: { N: 2 },
});

describe("a solver that misbehaves", () => {
  const model = trapModel(`${counter}\ninvariant Claim: x ≤ 2`, false);
  /** The first query asks whether the assumptions are consistent, so `unsat` would end the proof for another reason. */
  const afterFirst = (answer: (script: string) => Promise<string>) => {
    let count = 0;
    return { solve: (script: string) => (count++ === 0 ? solve(script) : answer(script)), cancel() {} };
  };

  it("has its proof withdrawn if it only says `unsat`, which shows that the cases below reach the obligations", async () => {
    expect(await proveModel(model, { solver: afterFirst(async () => "unsat\n") })).toMatchObject({
      exit: 12,
      isWithdrawn: true,
    });
  });

  it.each([
    '(error "line 3 column 9: unknown constant x")\nunsat\n',
    'unsat\n(error "out of memory")\n',
    "unsupported\nunsat\n",
    "unsat\nunsat\n",
    "unsatisfiable\n",
    "\u0000\u0001garbage",
    "",
  ])("proves nothing by printing %j", async (output) => {
    const { exit, statuses, text } = await proveModel(model, { solver: afterFirst(async () => output) });
    expect([exit, statuses.Claim, text]).toEqual([3, "undecided", expect.stringContaining("the solver failed")]);
  });

  it("proves nothing by crashing", async () => {
    const solver = afterFirst(() => Promise.reject(new SolverError("it was killed")));
    expect(await proveModel(model, { solver })).toMatchObject({ exit: 3, statuses: { Claim: "undecided" } });
  });

  it("proves nothing if Z3 skips a malformed command, and then answers `unsat`", async () => {
    const solver = afterFirst((script) => solve(`(assert missing)(assert false)${script}`));
    const { exit, text } = await proveModel(model, { solver });
    expect([exit, text]).toEqual([3, expect.stringContaining("(error")]);
  });
});

describe("a contradiction", () => {
  const withClaim = (text: string) => trapModel(`${counter}\n${text}\ninvariant Claim: x < 0`, false);

  it("in the assumptions is rejected", () =>
    expect(() => proofJob(withClaim("assume N > 1\nassume N < 1"))).toThrow(/assum/));

  it.each(["initially x > N", "state y: 0..N ∈ { i for i in 0..N where i > N }"])(
    "in `%s` proves nothing, with or without a search",
    { tags: "slow" },
    async (text) => {
      const { exit, verdict } = await proveModel(withClaim(text));
      expect([exit, verdict]).toEqual([3, "not proved"]);
      await expect(induceAlone(proofJob(withClaim(text)))).rejects.toThrow("no initial state");
    },
  );
});
