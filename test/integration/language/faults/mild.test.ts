/** Tests the warnings and remarks about a pass that relies on a fault being milder than it is. */
import { describe, expect, it } from "vitest";
import { holds, run, warned } from "./check.ts";

/** Checks a model that holds, and expects this warning or none about faults. */
async function expectPass(model: string, warning: string | false, remark = "checked"): Promise<void> {
  for (const flags of [
    ["--engine", "interpreter"],
    ["--symmetry", "off"],
    ["--symmetry", "auto"],
  ]) {
    const { code, text } = await run(`model M\n${model}`, ...flags);
    expect(code, text).toBe(text.includes("warning[") ? warned : holds);
    expect(text).toContain(remark);
    expect(text.match(/warning\[(silence-not-checked|sent-and-fault|no-effect)\].*/g) ?? []).toEqual(
      warning ? [expect.stringContaining(warning)] : [],
    );
  }
}

const tally = (code: string, rest: string): string => `message Yes from Peer to Hub
  network set
  process Peer as p[1..2] { action say { send Yes to hub } }
  process Hub as hub { durable done: Bool = False  durable seen: Set<Peer> = {}  durable lamp: Bool = False
    ${code} }
  terminal when True
  ${rest}`;
const waits = "action close when count(q in Peer where sent(Yes from q)) ≥ K { done := True }";

describe("`canReach` with a Byzantine process", () => {
  const fault = "fault byzantine { of: Peer }";
  it.each([
    [waits, "invariant P: canReach(hub.done)"],
    [waits, "property P: □ ◇ canReach(hub.done)"],
    ["on Yes from q { insert q into seen }", "invariant P: canReach(len(hub.seen) ≥ K)"],
    ["", "invariant P: canReach(count(q in Peer where sent(Yes from q)) ≥ K)"],
  ])("warns only if it needs its help: %j, `%s`", async (code, claim) => {
    await expectPass(tally(code, `param K = 2\n${fault}\n${claim}`), "P holds only because `canReach`");
    await expectPass(tally(code, `param K = 1\n${fault}\n${claim}`), false);
  });

  it.each([
    "invariant P: hub.done → ¬canReach(¬hub.done)",
    "invariant P: correct(Peer) = Peer → canReach(hub.done)",
    "possible P: ◇ (correct(Peer) ≠ Peer ∧ canReach(hub.done))",
  ])("accepts `%s`", (claim) => expectPass(tally(waits, `param K = 2\n${fault}\n${claim}`), false));

  it("names the messages of rounds", () =>
    expectPass(
      `message Yes from Peer to Peer
      network synchronous rounds 1
      process Peer as p[1..2] { durable done: Bool = False  on round { broadcast Yes; done := True } }
      ${fault}
      terminal when True
      invariant P: canReach(∃ q ∈ Peer: q.done)`,
      false,
      "`canReach` may rely on a forged Yes",
    ));
});

it("names the messages that a Byzantine process never sends", () =>
  expectPass(
    tally(
      waits,
      "param K = 1\nmessage No from Peer to Hub\nmessage Ask from Hub to Peer\nfault byzantine { of: Peer, forges: {Yes} }",
    ),
    false,
    "forging only Yes, never sends No)",
  ));

it.each<[poll: string, fairness: string, goal: string, warns: boolean]>([
  ["True", "(blink | heal)", "hub.done", true],
  // Every fair behaviour heals, but only because `close` has seen across the partition.
  ["¬done", "(blink | heal)", "hub.done", true],
  ["¬lamp", "(blink | heal)", "hub.done", false],
  ["True", "(blink | heal), heal", "hub.done", false],
  ["True", "(blink | heal)", "sent(Yes)", false],
])("`sent` across a partition, with `blink when %s`, `fair weak %s` and `◇ %s`", (poll, fairness, goal, warns) =>
  expectPass(
    tally(
      `${waits}\naction blink when ${poll} { lamp := ¬lamp }`,
      `param K = 2\nfault partition { total: 1 }\nfair weak say, close, ${fairness}\nproperty P: ◇ ${goal}`,
    ),
    warns && "partition that need not heal",
    fairness.endsWith("heal") ? "1 two-sided partition\n" : "1 two-sided partition (no effect on `sent`)",
  ),
);

it.each<[claims: string, warning: string | false]>([
  ["terminal when True\nproperty P: ◇ hub.told = Peer", "P is violated if a Byzantine process refuses Go"],
  ["terminal when hub.told = Peer", "the model deadlocks if"],
  ["terminal when correct(Peer) ⊆ hub.told\nproperty P: ◇ hub.told ≠ {}", false],
  ["terminal when True\nreachable R: hub.told ≠ hub.told ∩ correct(Peer)", false],
])("a handshake with a Byzantine process: %j", (claims, warning) =>
  expectPass(
    `message Go from Hub to Peer
    network unordered capacity 0
    process Hub as hub { durable told: Set<Peer> = {}  action tell(q in Peer ∖ told) { send Go to q; insert q into told } }
    process Peer as p[1..2] { on Go { } }
    fault byzantine { of: Peer }
    fair weak tell
    ${claims}`,
    warning,
    "never refuses Go",
  ),
);
