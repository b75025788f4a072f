/** Tests `fault partition { partial: True }` against links that are written by hand, and in scenarios and traces. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";
import { compare } from "../../../unit/checker/engine/differential.ts";
import { modelOf } from "../../../unit/language/ir/program.ts";
import { check, expectOutcome, holds, invalid, notLive, run, violated, warned } from "./check.ts";

const takeover = (settings: string, rest = ""): string => `model Takeover
  state leader: Node in Node
  process Node as n[1..3] {
    action takeOver when partitioned(self, leader) and isQuorum({ p for p in Node where not partitioned(self, p) }) {
      leader := self
    }
  }
  fault partition { ${settings} }
  terminal when True
  ${rest}`;
const settles = "property Settles: exists p in Node: eventually always leader = p";

const gossip = (network: string, guard: string, rest: string): string => `model Gossip
  message News from Node | Source to Node
  network ${network}
  process Source as source { durable told: Bool = False  action tell(p in Node) when not told { told := True; send News to p } }
  process Node as n[1..3] {
    durable knows: Bool = False
    on News from p ${guard} { if not knows { knows := True; broadcast News } }
  }
  invariant Told: forall p in Node: p.knows => source.told
  terminal when True
  ${rest}`;

const byHand = (guard: string): string => `state cut: Set<Set<Node>> = {}
  state splits: 0..2 = 0
  action split(a in subsets(Node), b in subsets(Node minus a))
    when splits < 2 and ${guard} and (exists p in a, q in b: {p, q} notin cut) {
    splits += 1
    cut := cut union { {p, q} for p in a, q in b }
  }
  action mend when cut != {} { cut := {} }`;

async function statesOf(model: string, ...flags: readonly string[]): Promise<string | undefined> {
  const { code, text } = await run(model, ...flags);
  expect(code, text).toBe(holds);
  return /([\d,]+) states? ·/.exec(text)![1];
}

it("finds a failure that needs a node that reaches both ends, and says which partitions a pass covers", async () => {
  expectOutcome(await check(takeover("total: 2", settles)), holds, "at most 2 two-sided partitions");
  expectOutcome(await check(takeover("total: 2", settles), "partition.partial=True"), notLive, "failed links: n1–n2");
  const healing = takeover("total: 2, partial: True", `${settles} fair weak heal`);
  expectOutcome(await check(healing), holds, "at most 2 partial partitions");
});

describe.each(["set", "unordered capacity 2 overflow drop"])("on a network %s", (network) => {
  it.each([
    ["", "True"],
    [", atOnce: 1", "cut = {}"],
  ])("has the states and steps of links written by hand%s", async (limit, guard) => {
    const model = gossip(network, "", `fault partition { of: Node, total: 2, partial: True${limit} }`);
    const twin = gossip(network, "when not (exists q in Node: q = p and {q, self} in cut)", byHand(guard));
    expect(await statesOf(model)).toBe(await statesOf(twin));
    expect(compare(modelOf(model), 60).difference).toBeUndefined();
  });
});

it("allows symmetry reduction", async () => {
  const model = takeover(
    "partial: True",
    "invariant Mutual: forall p in Node, q in Node: partitioned(p, q) = partitioned(q, p)",
  );
  // Each of 8 graphs has 3 leaders. Up to renaming, the empty and the full graph have one, and the two others two.
  expect(await statesOf(model)).toBe("24");
  expect(await statesOf(model, "--symmetry", "auto")).toBe("6");
});

it("answers `partitioned` by the failed links", async () => {
  const scenario = `run links {
    expect not partitioned()
    partition n2 from n1
    expect partitioned() and partitioned(n1) and not partitioned(n3) and partitioned(n1, n2) and not partitioned(n1, n1)
    expect not partitioned({n1, n2}, n3)
    expect disabled partition {n1} from {n2}
    partition {n1}
    expect partitioned(n3, n1) and not partitioned(n2, n3)
    heal
    expect not partitioned()
  }`;
  expectOutcome(
    await check(takeover("partial: True", `invariant Any: leader in Node ${scenario}`)),
    holds,
    "1 scenario",
  );
});

it.each([
  ["total: 2", "partition {n1} from {n2}", "unless the fault has `partial: True`"],
  ["partial: True", "partition {n1} from {n2}\n partition {n2} from {n1}", "these links have already failed"],
  ["partial: True, atOnce: 1", "partition {n1} from {n2}\n partition {n1} from {n3}", "already partitioned"],
  ["partial: True, total: 1", "partition {n1} from {n2}\n partition {n1} from {n3}", "has already occurred once"],
])("explains why a link cannot fail with %s", async (settings, steps, reason) => {
  const { code, text } = await run(takeover(settings, `run links { ${steps} }`));
  expect(code).not.toBe(holds);
  expect(text).toContain(reason);
});

it("lets a scenario name both sides of a two-sided partition", async () => {
  const scenario = "run sides { partition {n2, n3} from {n1}\n expect partitioned(n1, n3) }";
  expectOutcome(await run(takeover("total: 1", `${settles} ${scenario}`)), holds, "1 scenario");
});

it.each([
  ["", warned],
  ["and not partitioned(self, p)", holds],
])("warns of a `sent` that sees across a failed link: %s", async (test, exit) => {
  const model = `model M
    message Hello from Node to Node
    network set
    process Node as n[1..3] {
      durable heard: Bool = False
      action greet { broadcast Hello }
      action hear(p in Node) when sent(Hello from p to self) ${test} { heard := True }
    }
    fault partition { partial: True }
    invariant Greeted: forall p in Node: p.heard => sent(Hello)`;
  const { code, text } = await run(model, "--strict");
  expect(code, text).toBe(exit);
});

it("saves and replays a trace", async () => {
  const session = createSession(300);
  const invariant =
    "invariant Transitive: forall p in Node, q in Node, r in Node: partitioned(p, q) => partitioned(p, r) or partitioned(q, r)";
  session.files.set("m.spec", takeover("partial: True", invariant));
  expectOutcome(await session.run(["m.spec", "--trace-out", "t.itf.json"]), violated);
  expectOutcome(await session.run(["m.spec", "--replay", "t.itf.json"]), violated, "is still a counterexample");
  expect((await session.run(["m.spec", "--replay", "t.itf.json", "--as-run"])).text).toContain(
    "partition {n1} from {n2}",
  );
});

it.each([
  ["partial: 1", "`partial` must be True or False"],
  ["partial: True, atOnce: 2", "cannot be greater than 1"],
])("refuses %s", async (settings, message) => {
  expectOutcome(await run(takeover(settings)), invalid, message);
});

it("refuses too many processes", async () => {
  expectOutcome(await run(takeover("partial: True").replace("1..3", "1..12")), invalid, "at most 11 processes");
});
