/**
 * Tests the fast paths for finding envelopes against the interpreter: windows on a bitset, the index of receivers, and
 * guards on the sender of a forged message.
 */
import { expect, it } from "vitest";
import { compare, modelOfText } from "../../../unit/checker/engine/differential.ts";

const patterns = ["", "{ n: k }", "{ last: True }", "{ n: k, last: False }"];
const ends = ["", " from a3", " to a1", " from a1 to a3"];

// With 2 × (max + 1) contents, a window covers three senders, two, one, or only a part of one.
it.each([2, 5, 27, 28, 60])("finds the envelopes in a bitset, with a field of 0..%i", (max) => {
  const queries = patterns.flatMap((pattern) => ends.map((end) => `sent(Tell ${pattern}${end})`));
  const model = modelOfText(`model M
  message Before from A to A
  message Tell { n: 0..${max}, last: Bool } from A to A
  message After from A to A
  network set
  process A as a[1..3] ordered {
    shared heard: Option<(A, 0..${max}, Bool)> = None
    action fill when self = a1 { send Before to A send After to A }
    on Before { }
    on After { }
    action first when self != a2 { send Tell { n: 0, last: False } to a3 }
    action last { send Tell { n: ${max}, last: True } to A }
    on Tell from sender { heard := Some((sender, msg.n, msg.last)) }
  }
  ${queries.map((sent, at) => `invariant Not${at}: not exists k in {0, ${max}}: ${sent}`).join("\n")}
  terminal when True`);
  expect(compare(model, 25).difference).toBeUndefined();
});

it.each(["fifo", "unordered"])("skips only the handlers that have nothing to do on a %s network", (discipline) => {
  // Members 1 and 33 share a bit of the index.
  const model = modelOfText(`model M
  message Ask { n: 0..1 } from A to A
  message Tell from A to A
  message Never from A to A
  network ${discipline} capacity 3 overflow block
  process A as a[1..34] ordered {
    shared x: 0..2 = 1
    action ask(n in 0..1) when self = a2 { send Ask { n } to A[1 + 32 * n] }
    action tell when self = a2 { send Tell to a1 }
    on Ask { x := msg.n; reply Tell }
    on Tell { x := 2 }
    on Never when 2 div x = 1 { x := 1 }
  }
  terminal when True`);
  expect(compare(model, 40).difference).toBeUndefined();
});

it("tests the sender of a forged message first, unless that would hide a failure", () => {
  const model = modelOfText(`model M
  message Ask { n: 0..2 } from A to A
  message Tell { n: 0..2 } from A to A
  network set
  process A as a[0..2] ordered {
    shared x: 0..2 = 0
    on Ask from sender when msg.n != x and sender = A[x mod len(A)] { x := msg.n }
    on Tell from sender when 2 div msg.n = 1 and sender = a1 { x := 0 }
  }
  fault byzantine { of: A, atOnce: 1 }
  invariant Claimed: forall a in A: sent(Ask { n: a.x } from a) => a.x = 0
  terminal when True`);
  expect(compare(model, 30).difference).toBeUndefined();
});
