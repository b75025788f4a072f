/**
 * Tests the memoization of properties and definitions. With formulas that read every kind of state and are true in some
 * states and false in others, the engine must agree with the interpreter in each state.
 */
import { describe, expect, it } from "vitest";
import { compare, modelOfText } from "../../../unit/checker/engine/differential.ts";

/** Cache sizes: one so small that most entries are evicted, and one that holds everything. */
const sizes = [1, 2 ** 14];

/** With a large `most`, messages have so many values that the network uses slots instead of a bit set. */
const model = (most: number): string => `model M
  message Ask { n: 0..2 } from A to B
  message Tell { n: 0..2, m: 0..${most} } from B to A
  network set capacity 3 overflow block
  process A as a[1..2] ordered {
    shared x: 0..2 = 0
    shared far: -3..0 = -3
    action ask when x < 2 { x += 1 send Ask { n: x } to b1 }
    action walk when far < 0 { far += 1 }
    on Tell(n) { far := if n = 1 then -3 else far }
  }
  process B as b[1..1] ordered {
    shared y: 0..2 = 0
    on Ask(n) from a { y := n send Tell { n: n, m: 10 * n } to a }
  }
  state idle: Set<0..3> = {}
  action turn(k in 0..3) when k notin idle and len(idle) < 2 { insert k into idle }
  action rest when len(idle) > 0 { idle := idle }
  invariant OneVariable: a1.x < 2
  invariant Difference: a2.far != -1
  invariant AnyMember: not exists a in A: a.x + a.far = 0
  invariant Bits: 2 notin idle
  invariant Fails: 6 div (a1.x + a2.x - 1) > -9
  invariant Sent: not sent(Ask { n: 1 } from a2)
  invariant SentOther: not sent(Tell { m: 10 }) or a1.x > 0
  invariant Able: enabled(a1.ask) or enabled(a2.ask)
  reachable Late: len(idle) = 2 and a2.x = 2
  step invariant Grows: forall a in A: a.far >= old(a.far)
  step invariant Keeps: old(a1.x) = 1 => a1.x = 1
  step invariant Loses: old(sent(Ask from a1)) => sent(Ask from a1)
  step invariant NoRest: idle != old(idle)
  terminal when True`;

describe("memoized properties", () => {
  it.each([20, 2000])("with messages of %i values", (most) => {
    const compiled = modelOfText(model(most));
    for (const size of sizes)
      expect([size, compare(compiled, 60, undefined, size).difference]).toEqual([size, undefined]);
  });
});

/** Step properties that fail or are violated by steps that change nothing they read, in some states only. */
const neutral = (copies: number): string => `model M
  state x: 0..2 = 0
  state y: 0..2 = 0
  state other: 0..3 = 0
  action changeX(k in 0..2) { x := k }
  action changeY(k in 0..2) { y := k }
  action changeOther(k in 0..3) { other := k }
  step invariant OnlyOld: old(y) != 2
  step invariant Mixed: x >= old(y)
  step invariant Fails: 2 div (x + old(x) - 2) > -9
  ${Array.from({ length: copies }, (_none, at) => `step invariant Leaves${at}: old(x) = ${at % 3} => x != old(x)`).join("\n")}
  invariant Sum: x + y < 4
  invariant Ratio: 2 div y > 0
  terminal when True`;

describe("properties that are memoized together", () => {
  // A group has at most 32 properties.
  it.each([1, 27, 29])("with %i more step properties", (copies) => {
    const compiled = modelOfText(neutral(copies));
    for (const size of sizes)
      expect([size, compare(compiled, 36, undefined, size).difference]).toEqual([size, undefined]);
  });
});

/**
 * `few` is always 2, but its type is large, so the compiler considers definitions that loop over it worth memoizing.
 */
const definitions = (most: number): string => `model M
  message Ask { n: 0..2, m: 0..${most} } from A to A
  network set capacity 2 overflow block
  state few: 0..20000 = 2
  state x: 0..3 = 0
  state y: 0..3 = 0
  process A as a[1..2] ordered {
    shared own: 0..2 = 0
    define mine(k: 0..3) = exists i in 0..few: i + k = own + x
    action claim(k in 0..2) when mine(k) and own < 2 { own += 1 if mine(k) { y := min(3, y + 1) } }
    action ask when own = 1 and not asked(own) { send Ask { n: own, m: x } to a1 }
  }
  define near(k: 0..3) = exists i in 0..few: i = 1 and x + i = k
  define asked(k: 0..2) = exists i in 0..few: sent(Ask { n: k, m: i })
  define ratio(k: 0..3) = exists i in 0..few: i = 6 div (x - k)
  define grown(k: 0..3) = exists i in 0..few: old(x) + i = x and i = k
  action step(k in 0..3) when near(k) { x := k if near(k) { y := 0 } else if near(min(3, k + 1)) { y := min(3, y + 1) } }
  action back when x = 3 and ratio(y) { x := 0 }
  invariant Near: near(y) or near(2)
  invariant Mine: forall a in A: not a.mine(2)
  invariant Asked: not asked(1)
  step invariant Grown: grown(0) or grown(y)
  terminal when True`;

describe("memoized definitions", () => {
  it.each([20, 2000])("with messages of %i values", (most) => {
    const compiled = modelOfText(definitions(most));
    for (const size of sizes)
      expect([size, compare(compiled, 60, undefined, size).difference]).toEqual([size, undefined]);
  });
});
