/**
 * Tests semantic errors. Each model must produce exactly the diagnostics that are marked in it: a `//!` comment lists
 * the rule ids expected on its line.
 */
import { describe, expect, it } from "vitest";
import { diagnose, modelOf } from "./program.ts";

const cases: Readonly<Record<string, string>> = {
  "undeclared names": `
    model M
    state count: 0..3 = 0
    action up when coutn < 3 { count += 1 }                 //! unknown-name
    action down { cuont := 0 }                              //! unknown-name
    invariant Small: total(count) < 3                       //! unknown-name
    state other: Trem = 0                                   //! unknown-name`,

  "unbounded integers in stored values": `
    model M
    type Entry = { term: Int }
    message Tell { entry: Entry } from P to P               //! unbounded-integer
    state total: Int = 0                                    //! unbounded-integer
    state table: Map<Bool, Option<Int>> = { b: None for b in Bool }   //! unbounded-integer
    define double(x: Int) = x * 2
    process P as p[1..2] {
      durable log: Seq<Entry, 2> = []                       //! unbounded-integer
      action go when double(total) > 2 { total := 0 }
      on Tell { }
    }`,

  "names declared twice": `
    model M
    state count: 0..3 = 0
    state count: Bool = True                                //! duplicate-name
    param N = 1
    param N = 2                                             //! duplicate-name
    type Role = A | B | A                                   //! duplicate-name
    define f(x: 0..3) = x
    define f(x: Bool) = x                                   //! duplicate-name
    process P as p[1..2] { durable x: 0..1 = 0  durable x: 0..1 = 1 }   //! duplicate-name`,

  "look-alike names": `
    model M
    param λ = 1
    param Δt = 2
    param φ = 3
    state x: 0..1 = 0
    state х: 0..1 = 0                                       //! look-alike
    state o: 0..1 = 0
    state ο: 0..1 = 0                                       //! look-alike
    state café: 0..1 = 0
    state cafe\u0301: 0..1 = 0                               //! look-alike
    state total: 0..1 = 0
    state ｔotal: 0..1 = 0                                  //! look-alike
    state cоunt: 0..1 = 0                                   //! look-alike
    state 状态: 0..1 = 0
    invariant J: λ + Δt + φ > 状态`,

  "actions, tasks, steps and scenarios declared twice": `
    model M
    state count: 0..3 = 0
    action up { count := 1 }
    action up { count := 0 }                                //! duplicate-name
    process P as p[1..2] {
      action up { count := 1 }
      action down { count := 1 }
      action down { count := 0 }                            //! duplicate-name
      task first { step one { count := 0 } }
      task first { step two { count := 1 } }                //! duplicate-name
      task other { step one { count := 2 } }                //! duplicate-name
    }
    process Q as q[1..2] { action up { count := 1 } }
    run story { up }
    run story { up }                                        //! duplicate-name`,

  "message loss and duplication on a set network": `
    model M
    message Ask from P to P
    message Tell from P to P
    network unordered carries Ask capacity 2 overflow block
    network set
    fault loss                                              //! fault-on-set
    fault duplication { of: {Ask, Tell}, total: 1 }         //! fault-on-set
    process P as p[1..2] { on Ask { } on Tell { } action go { broadcast Ask broadcast Tell } }`,

  "valid: loss restricted to the unordered network, and a fault with no budget": `
    model M
    message Ask from P to P
    message Tell from P to P
    network unordered carries Ask capacity 2 overflow block
    network set
    fault loss { of: Ask }
    fault duplication { total: 0 }
    process P as p[1..2] { on Ask { } on Tell { } action go { broadcast Ask broadcast Tell } }`,

  "mismatched operand types": `
    model M
    type Role = Follower | Leader
    state role: Role = Follower
    state count: 0..3 = 0
    invariant A: role = count                               //! type-mismatch
    invariant B: count + True > 1                           //! type-mismatch
    invariant C: count ∈ {Follower}                         //! type-mismatch
    invariant D: ¬count                                     //! type-mismatch
    action a { role := 3 }                                  //! type-mismatch
    action b { if count { count := 0 } }                    //! type-mismatch`,

  "constructors that two types share": `
    model M
    type Vote = Working | Committed
    type Decision = Open | Committed
    state vote: Vote = Working
    invariant Fine: vote = Committed ∨ vote ∈ {Working, Committed}
    define what = Committed                                 //! ambiguous-case
    action a { vote := Open }                               //! type-mismatch`,

  "options, records and matches": `
    model M
    type Entry = { term: 0..2, value: Bool }
    state entry: Entry = { term: 0, value: True }
    state maybe: Option<Entry> = None
    invariant A: entry.trem = 1                             //! unknown-field
    invariant B: maybe.term = 1                             //! unknown-field
    invariant C: match maybe { None: True }                 //! match-cases
    invariant D: match maybe { None: True, Some(x, y): False }   //! argument-count
    invariant E: maybe is Missing                           //! unknown-case
    invariant F: maybe = Some(entry)`,

  "no order among interchangeable members": `
    model M
    process P as p[1..3] { shared x: 0..1 = 0 }
    process Q as q[1..3] ordered { shared y: 0..1 = 0 }
    invariant A: p1.x = 0                                   //! unordered
    invariant B: ∀ a, b ∈ P: a < b                          //! unordered
    invariant C: ∀ a ∈ P: index(a) > 0                      //! unordered
    invariant D: P[1].x = 0                                 //! unordered
    invariant E: q1.y = Q[1].y ∧ index(q1) = 1 ∧ q1 < q2`,

  "access to private fields, ghosts and constants": `
    model M
    ghost seen: 0..3 = 0
    process P as p[1..2] {
      durable secret: 0..3 = 0
      shared open: 0..3 = 0
      define mine = secret
      action a(o in P) when o.open = 0 { open := o.open }
      action b(o in P) when o.secret = 0 { }                //! private-field
      action c(o in P) { o.secret := 1 }                    //! private-field
      action d(o in P) when o.mine = 0 { }                  //! private-field
      action e when seen = 0 { }                            //! ghost-read
      action f(o in P) { seen := o.secret }
      action g { let x = 1  x := 2 }                        //! not-assignable
    }
    invariant All: ∀ p ∈ P: p.secret ≥ 0 ∧ seen ≥ 0`,

  "keywords outside their context": `
    model M
    message Ping
    process P as p[1..2] {
      durable x: 0..3 = 0
      on Ping { reply Ping }
      action a { reply Ping }                               //! reply-outside-handler
      action b { goto somewhere }                           //! goto-outside-task
      action c { return 3 }                                 //! return-value
    }
    action d { let me = self }                              //! no-self
    action e { broadcast Ping }                             //! no-self
    invariant F: old(1) = 1                                 //! old-outside-step
    invariant G: ◇ True                                     //! temporal`,

  "messages and handlers": `
    model M
    message Ask { what: 0..1 }
    message Answer { what: 0..1 }
    message Lost { }
    process P as p[1..2] {
      on Ask from q { send Answer { what: msg.waht } to q } //! unknown-field
      on Answer { broadcast Ask { }  }                      //! missing-field
      on Aks { }                                            //! unknown-name
      action a { broadcast Ask { what: 1, why: 0 } }        //! unknown-field
      action b { broadcast Lsot }                           //! unknown-name
    }`,

  "a message without a handler": `
    model M
    message Lost                                            //! unhandled-message
    process P as p[1..2] { action a { broadcast Lost } }`,

  "recursive definitions": `
    model M
    type Tree = Leaf | Node(left: Tree)                     //! recursion
    define f(x: 0..3) = g(x)
    define g(x: 0..3) = f(x)                                //! recursion
    procedure loop() { loop() }                             //! recursion
    action a { loop() }`,

  "non-constant, empty and oversized types": `
    model M
    state n: 0..3 = 0
    type T = 0..n                                           //! constant-expected
    type U = 3..1                                           //! empty-type
    process P as p[1..0] { }                                //! empty-type
    type Big = 0..1000
    state many: Set<Big> = {}                               //! large-set
    state few: Set<Big, 3> = {}`,

  "faults and parameters": `
    model M
    process P as p[1..2] { durable x: 0..1 = 0 }
    fault crsh { total: 1 }                                 //! unknown-fault
    fault crash { ofAll: P }                                //! unknown-parameter
    invariant Up: ∀ p ∈ P: correct(p)                       //! correct-under-crashes
    check a { Servers = 4 } expect holds                    //! unknown-parameter
    check b { } checks Nothing expect violates Upp          //! unknown-name unknown-name`,

  "initial values": `
    model M
    process P as p[1..2] {
      volatile copy: 0..1 = x
      durable x: 0..1 = y                                   //! initial-order
      durable y: 0..1                                       //! missing-initial
    }
    state z: 0..3 = True                                    //! type-mismatch
    state w: 0..3 in 4                                      //! type-mismatch`,

  shadowing: `
    model M
    param N = 2
    process P as p[1..2] {
      durable term: 0..1 = 0
      action a(term in 0..1) { }                            //! shadowed-name
      action b { let N = 3 }                                //! shadowed-name
      action c { let fresh = 3 }
    }`,

  scenarios: `
    model M
    message Ping
    process P as p[1..2] {
      durable x: 0..1 = 0
      action go(n in 0..1) { broadcast Ping }
      on Ping { }
    }
    run story {
      p1.og(1)                                              //! unknown-name
      p3.go(1)                                              //! unknown-name
      p1.go(1, 2)                                           //! argument-count
      crash p1                                              //! unknown-action
      deliver Pong from p1 to p2                            //! unknown-name
      deliver Ping from p1 to p2
      expect p1.x = 0
    }`,

  theories: `
    theory T
    type Thing
    state chosen: Set<Thing>
    axiom One: ∀ a, b ∈ chosen: a = b
    axiom Wrong: ∀ a ∈ chosen: a = 3                        //! type-mismatch`,
};

describe("semantic errors", () => {
  it.each(Object.entries(cases))("%s", (_, text) => {
    const expected = text
      .split("\n")
      .flatMap((line, index) =>
        (line.split("//!")[1]?.trim().split(/\s+/) ?? []).map((rule) => `${index + 1} ${rule}`),
      );
    expect(
      diagnose(text)
        .map(({ line, rule }) => `${line} ${rule}`)
        .sort(),
    ).toEqual(expected.sort());
  });

  it("include what was expected, what was found and a hint", () => {
    const [first] = diagnose(`model M\nstate count: 0..3 = 0\naction up when coutn < 3 { }`);
    expect(first).toMatchObject({
      rule: "unknown-name",
      line: 3,
      message: "`coutn` is not declared",
      hint: "did you mean `count`?",
    });
    const [second] = diagnose(`model M\nstate count: 0..3 = 0\ninvariant A: count = True`);
    expect(second).toMatchObject({
      rule: "type-mismatch",
      expected: "the same type on both sides; left: an integer",
      found: "right: Bool",
    });
  });

  it.each([
    [
      "a field without its process",
      "invariant A: term = 0",
      "`term` is a field of Node; write `p.term`, where p is a process of that type",
    ],
    [
      "a field of a process type",
      "invariant A: Node.term = 0",
      "access the field of a single process: `∀ p ∈ Node: p.term …`",
    ],
    ["shadowing", "define d(n1: Int) = n1", "shadowing is not allowed; choose another name"],
    ["no suggestion for an unrelated one-letter name", "invariant A: x = 0", undefined],
    [
      "a type from another language",
      "state s: string = None",
      "the language has no strings; list the values in a type: `type Phase = Idle | Busy`",
    ],
    [
      "a function from another language",
      "invariant A: Cardinality(Node) = 2",
      "write `len(S)`, or `count(x in S where …)`",
    ],
  ])("%s", (_, line, hint) => {
    const text = `model M\nprocess Node as n[1..2] { durable term: 0..1 = 0 }\nstate Term: 0..1 = 0\n${line}`;
    expect(diagnose(text)[0]?.hint).toBe(hint);
  });

  it("classifies an axiom as a state, step or temporal property", () => {
    const theory = (axioms: string) => `theory T\nstate on: Bool\ndefine later = ◇ on\n${axioms}`;
    const model = modelOf(
      `${theory("axiom State: on ∨ ¬on\nstep axiom Step: old(on) → on\naxiom Ever: ◇ on\naxiom Named: later")}
model M
state x: Bool = False
satisfies T with { on = x }`,
    );
    expect(model.properties.map(({ name }) => name)).toEqual(["State", "Step"]);
    expect(model.behaviours.properties.map(({ name }) => name)).toEqual(["Ever", "Named"]);
    expect(diagnose(theory("step axiom Wrong: ◇ on")).map(({ rule }) => rule)).toEqual(["temporal"]);
  });

  it("reports missing and ill-typed symbols in a theory mapping", () => {
    const theory = "theory T\ntype Thing\nstate chosen: Set<Thing>\naxiom One: ∀ a, b ∈ chosen: a = b\n";
    const model = (mapping: string) => `${theory}model M\nprocess P as p[1..2] { durable x: Bool = False }\n${mapping}`;
    const rules = (mapping: string) => diagnose(model(mapping)).map(({ rule }) => rule);
    expect(rules("satisfies T with { Thing = P, chosen = { p for p in P where p.x } }")).toEqual([]);
    expect(rules("satisfies T with { Thing = P }")).toEqual(["missing-symbol"]);
    expect(rules("satisfies T with { Thing = P, chosen = 3 }")).toEqual(["type-mismatch"]);
    expect(rules("satisfies T with { Thing = P, chosen = {}, extra = 1 }")).toEqual(["unknown-name"]);
    expect(rules("satisfies T only { Two } with { Thing = P, chosen = {} }")).toEqual(["unknown-name"]);
    expect(rules("satisfies U with { Thing = P }")).toEqual(["unknown-name"]);
  });
});
