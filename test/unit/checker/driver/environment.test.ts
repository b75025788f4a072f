/** Rules of networks and faults that random models rarely reach, in both evaluators. */
import { describe, expect, it } from "vitest";
import { check, summary } from "../search/liveness/check.ts";

describe.each(["compiled", "interpreter"])("the %s evaluator", (engine) => {
  it("counts an action as enabled if `overflow bound` cuts its send", async () => {
    const text = `model M message Ping network unordered capacity 1 overflow bound
      process A as a { action ping { send Ping to a } on Ping { } }
      invariant P: enabled(a.ping)`;
    expect(summary(await check(text, { engine }))).toBe("P: holds");
  });

  it("reports a deadlock in which only a forged message can be delivered", async () => {
    const text = `model M message Ping from Liar to A network set
      process Liar as liar { action ping { send Ping to a } }
      process A as a { durable x: Bool = False on Ping { x := ¬x } }
      fault byzantine { of: Liar, atOnce: 1 }`;
    const { verdict } = await check(text, { engine, deadlock: true });
    expect(verdict.findings.map(({ kind }) => kind)).toEqual(["deadlock"]);
  });

  it("computes the initial values of volatile variables at the restart", async () => {
    const text = `model M state epoch: 0..1 = 0
      process A as a { volatile seen: 0..1 = epoch }
      action advance when ¬up(a) { epoch := 1 }
      fault crash { total: 1 }
      invariant P: up(a) → a.seen = epoch`;
    expect(summary(await check(text, { engine }))).toBe("P: holds");
  });
});
