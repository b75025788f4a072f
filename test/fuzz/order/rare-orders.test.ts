/** Tests order dependence that is easy to miss. For example, reversing three members leaves the middle one in place. */
import { describe, expect, it } from "vitest";
import { namedOrders, symmetricSwaps, symmetryOf } from "../../../src/language/ir/index.ts";
import { interpreted } from "../soundness/compare.ts";
import { evaluators } from "../soundness/evaluators.ts";
import { modelIn } from "../soundness/examine.ts";

const limits = { maxStates: 10_000 };

async function verdicts(text: string): Promise<readonly string[]> {
  const found = [await interpreted(text, limits), await evaluators.engine?.(text, limits)];
  return found.map((findings) => `${findings?.verdict} ${findings?.about.split(":")[0]}`);
}

const orderErrors = ["error order", "error order"];

/** The server whose vote is counted at the given position becomes the signer. */
const certificate = (members: number, position: number) => `model Certificate
process Server as s[1..${members}] { shared x: 0..1 = 0 }
process Leader as leader {
  durable signedBy: Option<Server> = None
  durable counted: 0..${members} = 0
  action certify when signedBy = None ∧ votes = Server {
    for p in votes { counted += 1; if counted = ${position} { signedBy := Some(p) } }
  }
}
state votes: Set<Server> = {}
action collect(p in Server) when p ∉ votes { insert p into votes }
property NobodySigns: ∀ p ∈ Server: □ leader.signedBy ≠ Some(p)
terminal when True`;

/** Numbers the members, and detects only the iteration order that matches that numbering. */
const sorted = (members: number) => `model Sorted
process Node as n[1..${members}] { shared x: 0..${members} = 0 }
state given: 0..${members} = 0
state found: Bool = False
state k: 0..${members} = 0
state hits: 0..${members} = 0
action number(p in Node) when p.x = 0 ∧ given < ${members} { given += 1; p.x := given }
action go when given = ${members} ∧ ¬found {
  for p in Node {
    k += 1
    if p.x = k { hits += 1 }
    if k = ${members} { if hits = k { found := True } hits := 0 }
  }
  k := 0
}
terminal when True`;

const round = (members: number, position: number) => `model Round
message H from N to N
network synchronous rounds 1
state k: 0..${members} = 0
state mid: Option<N> = None
process N as n[1..${members}] { durable x: 0..1 = 0
  on round 0 { k += 1; if k = ${position} { mid := Some(self) } }
  on round 1 { if mid = Some(self) { x := 1 } } }
property Nobody: ∀ p ∈ N: □ p.x = 0
terminal when True`;

describe("order dependence that shows in few orders is detected", () => {
  it.each([3, 4, 5])("dependence on the middle one of %i members", async (members) => {
    const middle = Math.ceil(members / 2);
    expect(await verdicts(certificate(members, middle))).toEqual(orderErrors);
    expect(await verdicts(round(members, middle))).toEqual(orderErrors);
  });

  it.each([3, 4, 5])("dependence on a single order of %i members", async (members) => {
    expect(await verdicts(sorted(members))).toEqual(orderErrors);
  });
});

describe("when there are too many orders to try", () => {
  it("the loop runs in name order, and symmetry is turned off with a reason", async () => {
    const model = modelIn(certificate(7, 4));
    expect(await verdicts(certificate(7, 4).replace(/^property.*$/m, ""))).toEqual(["holds ", "holds "]);
    expect(symmetricSwaps(model)).toEqual([]);
    expect(namedOrders(model).map(({ what }) => what)).toEqual(["the loop over votes"]);
    const { sorts, refused } = symmetryOf({ ...model, behaviours: { ...model.behaviours, properties: [] } });
    expect(sorts).toEqual([]);
    expect(refused.map(({ reason }) => reason)).toEqual(["the loop over votes in Leader.certify runs in name order"]);
  });

  it("a round also runs in name order", () => {
    expect(symmetricSwaps(modelIn(round(7, 4)))).toEqual([]);
    expect(namedOrders(modelIn(round(7, 4))).map(({ what }) => what)).toEqual(["the round"]);
  });

  it("symmetry stays on if static analysis proves that the order does not matter", () => {
    const text = certificate(7, 4).replace(/for p in votes .*$/m, "for p in votes { counted += 1 }");
    expect(namedOrders(modelIn(text))).toEqual([]);
    expect(symmetricSwaps(modelIn(text))).not.toEqual([]);
  });
});

// One iteration cuts or blocks the step and another fails, so the outcome depends on which runs first.
it.each(["bound", "block"])(
  "iterations that end the step differently do not commute: overflow %s",
  async (overflow) => {
    const text = `model Ends message M from L to Node network unordered capacity 2 overflow ${overflow}
    process Node as n[1..3] { shared x: 0..1 = 0 action set when x = 0 { x := 1 } on M { } }
    process L as l { action go { for p in Node { send M to p if p.x = 1 { assert False, "one" } } } } terminal when True`;
    expect(await verdicts(text)).toEqual(orderErrors);
  },
);

// A partial sum exceeds the safe integer range in one order but not in another.
it("a sum does not depend on the order of its summands", async () => {
  const most = Number.MAX_SAFE_INTEGER;
  const text = `model Sum process Node as n[1..3] { shared x: -${most}..${most} = 0 } state given: 0..3 = 0
    state total: -${most}..${most} = 0
    action give(p in Node) when p.x = 0 ∧ given < 3 {
      p.x := if given = 0 then ${most} else if given = 1 then FIRST else SECOND
      given += 1
    }
    action add when given = 3 { total := sum(p.x for p in Node) } terminal when True`;
  expect(await verdicts(text.replace("FIRST", "5").replace("SECOND", "-10"))).toEqual(["error range", "error range"]);
  expect(await verdicts(text.replace("FIRST", "-5").replace("SECOND", "-10"))).toEqual(["holds ", "holds "]);
});
