/**
 * Tests `sent` on slot-based networks, where it compares encoded bits. It must agree with the interpreter for any
 * combination of envelope fields.
 */
import { expect, it } from "vitest";
import { compare, modelOfText } from "./differential.ts";

const parts = ["n: k - 1", "o: Some(k)", "o: None", "q: [k]", "q: []", "q: [0, k], m: 7", "n: k, m: 7"];

it.each([4, 5, 9])("with %i slots", (slots) => {
  const model = modelOfText(`model M
  message Ping from A to A
  message Tell { n: -1..2, o: Option<1..2>, q: Seq<0..2, 2>, m: 0..500 } from A to A
  network set capacity ${slots} overflow block
  process A as a[1..3] ordered {
    action ping when self = a2 { send Ping to A }
    on Ping {}
    action tell(k in 0..2) when self != a2 {
      broadcast Tell { n: k - 1, o: if k = 0 then None else Some(k), q: [0, k][3 - k..2], m: 7 * k }
    }
  }
  ${parts
    .flatMap((part) => ["", " from a3", " to a1", " from a1 to a3"].map((ends) => `sent(Tell { ${part} }${ends})`))
    .map((sent, at) => `invariant Not${at}: count(k in 0..3 where ${sent}) != 1`)
    .join("\n")}
  terminal when True`);
  expect(compare(model, 40).difference).toBeUndefined();
});

it.each([
  ["set", 500],
  ["set", 2 ** 30],
  ["unordered", 500],
  ["unordered", 2 ** 30],
])("with enough slots for a binary search, on a network `%s` with values up to %i", (discipline, max) => {
  const model = modelOfText(`model M
  message Ping from A to A
  message Tell { n: 0..7, m: 0..${max} } from A to A
  network ${discipline} capacity 64 overflow block
  process A as a[1..3] ordered {
    action ping when self = a2 { send Ping to a1 }
    action tell(k in 0..2) { for n in 0..6 { broadcast Tell { n, m: ${max} - k } to A } }
    on Ping {}
    on Tell when msg.n = 6 and self = a3 {}
  }
  ${["n: k", `m: ${max} - k`, `n: 6, m: ${max} - k`, `n: 4 + k, m: ${max}`]
    .flatMap((part) =>
      ["", " from a3", " to a1", " from a3 to a3"].map(
        (ends) => `${discipline === "set" ? "sent" : "inFlight"}(Tell { ${part} }${ends})`,
      ),
    )
    .flatMap((sent) => [0, 1, 2, 3].map((k) => `forall k in {${k}}: not ${sent}`))
    .map((formula, at) => `invariant Not${at}: ${formula}`)
    .join("\n")}
  terminal when True`);
  expect(compare(model, 300).difference).toBeUndefined();
});
