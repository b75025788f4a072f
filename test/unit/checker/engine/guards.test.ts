/**
 * Tests guard hoisting: conjuncts that mention neither parameters nor messages are evaluated first, unless an earlier
 * conjunct could fail.
 */
import { expect, test } from "vitest";
import { compare, modelOfText } from "./differential.ts";

const model = (first: number): string => `model M
  message Ask { n: 0..2 } from P to P
  network set capacity 3 overflow block
  process P as p[${first}..${first + 2}] ordered {
    shared x: 0..2 = 0
    shared open: Bool = True
    action close when open { open := False }
    action grow(n in 0..2) when n = x + 1 and open { x := n send Ask { n } to p${first + 1} }
    action divides(n in 0..2) when n > 0 and 2 div x = n and open { open := False }
    action behind(n in 0..2) when n > x and not open and 2 div x = n { open := True }
    action missing(n in 0..2) when n = 1 and P[(n + x) mod 4] = p${first + 1} and open { x := 0 }
    on Ask from q when q = P[(msg.n + x) mod len(P)] and not open and msg.n < 2 { open := True }
  }
  terminal when True`;

test.each([0, 1])("with members numbered from %i, the same steps are enabled and the same guards fail", (first) => {
  expect(compare(modelOfText(model(first)), 60).difference).toBeUndefined();
});
