/** Tests that no property sees the bookkeeping of duplicates, and that a verdict states the limits on them. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";
import { check, expectOutcome, holds, modelError, notLive, run, violated } from "./check.ts";

describe.each(["unordered", "fifo"])("a step that replaces a duplicate with an equal message: %s", (discipline) => {
  const echo = (claim: string, total = ", total: 1") => `model Echo
message Ping from P to P
network ${discipline} capacity 1 overflow block
process P as p {
  durable go: Bool = False
  action start when ¬go { go := True; send Ping to self }
  on Ping { send Ping to self }
}
fault duplication { of: Ping${total} }
fault loss { total: 1 }
terminal when True
${claim}`;

  it.each([", total: 1", ""])("satisfies every step invariant%s", async (total) => {
    const changes = "step invariant Changes: p.go ≠ old(p.go) ∨ copies(Ping)";
    expectOutcome(await check(echo(`${changes} ≠ old(copies(Ping))`, total)), holds);
    expectOutcome(await check(echo(`${changes} > old(copies(Ping))`, total)), violated);
  });

  it("does not count as a fair step", async () => {
    // Faults can renew the duplicate forever, but the only step of `P` that changes something receives `Stop`.
    const text = (fairness: string) => `model Starved
message Ping from P to P
message Stop from P to P
network ${discipline} capacity 1 overflow block carries Ping
network unordered capacity 1 overflow block carries Stop
process P as p {
  durable phase: 0..2 = 0
  action start when phase = 0 { phase := 1; send Ping to self; send Stop to self }
  on Ping { send Ping to self }
  on Stop { phase := 2 }
}
fault duplication { of: Ping }
fault loss { of: Ping }
fair weak ${fairness}
property Ends: ◇ p.phase = 2
terminal when True`;
    expectOutcome(await check(text("P")), holds);
    expectOutcome(await check(text("P.start")), notLive);
  });
});

it("lets a duplicate that has no effect stutter, although it is counted", async () => {
  const text = `model Round
message Beat from P to P
network synchronous rounds 1
process P as p { on round 0 { send Beat to self } }
// lockstep-ignore no-effect: the duplicate only changes the count
fault duplication { total: 1 }
step invariant Changes: round ≠ old(round) ∨ ¬inFlight(Beat)
terminal when True`;
  expectOutcome(await check(text), holds, "Changes");
});

describe("duplication without a `total`", () => {
  /** Unless `guard` is empty, the client receives only the first reply. */
  const lockout = (guard = "when phase = 1", answer = "reply No") => `model Lockout
param InFlight = 1
message Try from C to S
message No from S to C
network unordered capacity InFlight
process C as c {
  durable phase: 0..2 = 0
  action go when phase = 0 { phase := 1; send Try to s }
  on No ${guard} { phase := 2 }
}
process S as s { durable failures: 0..6 = 0  on Try { failures := min(failures + 1, 6); ${answer} } }
fault duplication { of: Try }
terminal when True
`;
  const fullNetworks = async (text: string, engine: string) =>
    JSON.parse((await run(text, "--json", "--engine", engine)).text).results[0].fullNetworks;

  it("states its limits, and names the capacity that refused a duplicate", async () => {
    const text = `${lockout()}invariant Open: s.failures < 5`;
    expectOutcome(await check(text), violated, "fails with InFlight=2");
    const outcome = await run(text, "--grow", "");
    expectOutcome(outcome, holds, "at most 2 waiting, after the first 2 only within capacity");
    expect(outcome.text).toMatch(/steps beyond InFlight/);
    expectOutcome(await run(text, "--verbose", "--grow", ""), holds, "InFlight = 1 (refused a duplicate)");
    expectOutcome(await run(text, "--set", "InFlight=3"), violated);
  });

  it.each(["interpreter", "compiled"])("names a capacity only if it has refused a duplicate: %s", async (engine) => {
    expect(await fullNetworks(lockout(), engine)).toEqual([
      { bound: "InFlight = 1", parameters: ["InFlight"], overflow: "error", network: 1 },
    ]);
    expect(
      await fullNetworks(lockout("", "if failures = 1 { reply No }").replace("InFlight = 1", "InFlight = 2"), engine),
    ).toBeUndefined();
  });

  it("gives a scenario room for the replies to all of its duplicates", async () => {
    const steps = "duplicate Try; deliver Try; ".repeat(8);
    const text = `${lockout()}run many { c.go; ${steps}expect copies(No) = 8 }`;
    expectOutcome(await run(text, "--scenario", "many"), holds);
  });

  it("keeps an overflow after many duplicates in a replay and in a scenario", async () => {
    const text = lockout("", `if failures = 6 { ${"reply No; ".repeat(4)}reply No }`);
    const session = createSession();
    session.files.set("m.spec", text);
    expectOutcome(await session.run(["m.spec", "--trace-out", "m.itf.json"]), modelError);
    expectOutcome(await session.run(["--replay", "m.itf.json"]), modelError, "still a counterexample");
    const scenario = `run full { c.go; ${"duplicate Try; deliver Try; ".repeat(5)}deliver Try }`;
    expect((await run(text + scenario, "--scenario", "full")).text).toContain("the network is full");
  });
});
