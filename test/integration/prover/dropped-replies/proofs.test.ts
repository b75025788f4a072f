/** Proves models that use `dropsReplies`, and tries to get false claims about them proved by the induction alone. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { findLemmas } from "../../../../src/lemmas/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { trap } from "../progress-trap.ts";
import { closeSolverAfterAll, proofJob, proveModel } from "../support.ts";
import { disciplines } from "./models.ts";

closeSolverAfterAll();

const fromManual = (name: string): string =>
  new RegExp(`^model ${name}\n[^\`]*`, "m").exec(readFileSync("docs/language/messages-time-faults.md", "utf8"))![0];

const calls = `param Clients = 1
message Ask from Client to Server
message Answer from Server to Client
process Server as server { on Ask { reply Answer } }
process Client as c[1..Clients] {
  volatile asked: Bool = False
  volatile answered: Bool = False
  action ask when ¬asked { asked := True; send Ask to server }
  on Answer { answered := True }
}
define isPending(p: Client) =
  inFlight(Ask { incarnation: incarnation(p) } from p) ∨ inFlight(Answer { forIncarnation: incarnation(p) } to p)
`;
const restart = "fault restart { of: Client, total: 1, dropsReplies: True }";
const expected = "invariant Claim: ∀ p ∈ Client: p.answered ∨ isPending(p) → p.asked ∧ up(p)";

describe("the search for lemmas", { tags: "slow" }, () => {
  it.each(["Calls", "Replies"])("proves the manual's model %s", async (name) => {
    expect(fromManual(name)).toContain("dropsReplies: True");
    const { exit, text } = await proveModel(fromManual(name), { findLemmas });
    expect(exit, text).toBe(0);
  });

  it("says if a define hides `incarnation`", async () => {
    const { lemmaSearch } = await proveModel(`${fromManual("Replies")}define incarnation(n: 0..1) = n`, { findLemmas });
    expect(lemmaSearch.leftOut).toEqual([expect.stringContaining("hides the built-in `incarnation`")]);
  });

  it.each([
    `network set\n${restart}`,
    "network unordered capacity 2 overflow block\nfault crash { of: Client, dropsReplies: True }",
  ])("proves any number of callers with %j", async (environment) => {
    const model = `model M\n${calls}${environment}\ninvariant Claim: ∀ p ∈ Client: p.answered → p.asked`;
    const { exit, text } = await proveModel(model, { findLemmas });
    expect([exit, text]).toEqual([0, expect.stringContaining("proved for all sizes")]);
  });
});

it("shows a counterexample to induction with its incarnation numbers", { tags: "slow" }, async () => {
  const { statuses, text } = await proveModel(fromManual("Replies"));
  expect(statuses).toEqual({ Expected: "not inductive", noModelError: "proved" });
  expect(text).toContain("forIncarnation");
});

it("does not run out of incarnation numbers in its searches", { tags: "slow" }, async () => {
  const environment = "network unordered capacity 1 overflow block\nfault restart { of: Client, dropsReplies: True }";
  const { exit, text } = await proveModel(`model M\n${calls}${environment}\n${expected}`);
  expect(exit, text).toBe(0);
});

describe("the induction alone knows that", { tags: "slow" }, () => {
  const claim = "Claim";
  for (const discipline of disciplines)
    trap(
      `a crash without the setting drops nothing on a \`network ${discipline}\``,
      `${calls}network ${discipline}\n${restart}\nfault crash { of: Client, total: 1«|, dropsReplies: True» }\n${expected}`,
      { claim },
    );
  trap(
    "a request outlives the crash",
    `${calls}${restart}\ninvariant Claim: ∀ p ∈ Client: inFlight(Ask «|{ incarnation: incarnation(p) }» from p) → p.asked`,
    { claim },
  );
  trap(
    "a forged reply can have the current number",
    `${calls}${restart}\nfault byzantine { of: «Server|Client» }\n${expected}`,
    { claim },
  );
  trap(
    "a larger budget has more numbers",
    `${calls}param Crashes = 1\nfault restart { of: Client, total: Crashes, dropsReplies: True }
    invariant Claim: ∀ p ∈ Client: incarnation(p) «≤ 3|≥ 0»`,
    { claim, set: { Crashes: 4 } },
  );
  trap(
    "a number can be reused",
    `${calls}network unordered capacity 2 overflow block\nfault restart { of: Client, dropsReplies: True }
    step invariant Claim: ∀ p ∈ Client: incarnation(p) < old(incarnation(p)) → «False|¬isPending(p)»`,
    { claim },
  );

  const waiting = `${calls.replace("volatile asked", "«durable|volatile» asked")}${restart}
    terminal when ∀ p ∈ Client: p.answered
    lemma Waits: ∀ p ∈ Client: p.asked → p.answered ∨ isPending(p)`;
  const options = { effort: 0.3, outcome: { status: expect.stringMatching(/^(?:unknown|depends)$/) } };
  trap("a caller that waits for a dropped reply is deadlocked", waiting, options);
  trap(
    "a caller that waits for a dropped reply makes no progress",
    `${waiting}\nfair weak Client, Server\nproperty Live: ∀ p ∈ Client: ◇ p.answered`,
    options,
  );
});

describe("`incarnation`", () => {
  it.each([
    ["∀ p ∈ Client: incarnation(p) = 0", "violated"],
    ["∀ p ∈ Client: incarnation(p) ≤ 1 ∧ incarnation(server) = 0", "holds"],
  ])("gives `%s` the verdict %s", async (formula, verdict) => {
    const text = `model M\n${calls}${restart}\ninvariant Claim: ${formula}`;
    expect((await check({ file: "m.spec", text }, { only: ["Claim"], workers: 1 })).verdict).toBe(verdict);
  });

  it.each([
    ["action peek when incarnation(server) = 0 { }", "only in properties"],
    ["define number = incarnation(server)\naction peek when number = 0 { }", "only properties"],
    ["invariant Claim: incarnation(1) = 0", "wrong type"],
    ["invariant Claim: incarnation() = 0", "wrong number"],
  ])("is refused in `%s`", (text, message) =>
    expect(() => proofJob(`model M\n${calls}${restart}\n${text}`)).toThrow(message),
  );
});
