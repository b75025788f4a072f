/** Tests that a key fails without a declaration that it needs, and that the declaration in its report allows it. */
import { describe, expect, it } from "vitest";
import type { ConformResult, Mapping } from "../../../../../src/index.ts";
import { checkModel, linesOf, outcomes } from "../../../../unit/traces/logs/keys/order-logs.ts";

const till = `param Most = 3
  process Clerk as clerk {
    volatile isOpen: Bool = False
    durable isPaid: Bool = False
    durable total: 0..Most = 0
    action open when not isOpen { isOpen := True }
    action pay when not isPaid { isPaid := True }
    action mark { isPaid := True }
    action reset when isPaid { isPaid := False }
    action add(cents in 1..Most) { total += cents }
    action take(cents in 1..Most) when cents <= total { total -= cents }
    action look { }
  }
  fault restart { total: 1 }`;

const check = (a: string, mapping: Mapping = {}) =>
  checkModel(till, linesOf({ a }), { lag: 0, grow: ["Most"], ...mapping });
const hintsOf = ({ failures }: ConformResult): string => failures[0]!.example.hints.join(" ");
const declarationOf = (result: ConformResult) => /add `(.*?)` to the mapping/.exec(hintsOf(result))?.[1];

it.each<[string, string, Mapping?]>([
  ["open@1 open@2", "loggedFaults: false"],
  ["pay@1 pay@1", "repeats: true"],
  ["open@1 open@1", "repeats: true"],
  ["add:1#1 add:1#1", "repeats: true"],
  ["open@1 open@2 pay@3 pay@3", "repeats: true, loggedFaults: false"],
  ["open@1 open@1", "loggedFaults: false", { repeats: false }],
  ["pay@1 pay@1 add:5000@2 take:4999@3", "repeats: true"],
])("fails %s, and prints `%s`", async (log, declaration, mapping) => {
  const result = await check(log, mapping);
  expect([result.verdict, declarationOf(result)]).toEqual(["rejected", declaration]);
  const fields: Mapping = JSON.parse(`{${declaration.replace(/(\w+):/g, '"$1":')}}`);
  expect((await check(log, { ...mapping, ...fields })).verdict).toBe("accepted");
});

it.each<[string, Mapping]>([
  ["pay@1 pay@2", {}],
  ["open@1 open@2 pay@3 pay@4", {}],
  ["open@1 open@2", { loggedFaults: true }],
  ["pay@1 pay@1", { repeats: false }],
])("prints no declaration for %s with %j", async (log, mapping) => {
  expect(declarationOf(await check(log, mapping))).toBeUndefined();
});

it("names the total that the faults need too", async () => {
  expect(hintsOf(await check("open@1 open@2 open@3"))).toMatch(/loggedFaults: false.*--fault restart.total=2/);
});

describe("lines with one version", () => {
  it.each([
    ["add:1#1 add:2#2 add:3#2", "rejected"],
    ["add:1#1 add:2#2 look#2 add:3#2", "rejected"],
    ["add:1@1#1 look@2 add:2@3#1", "rejected"],
    ["add:1#1 look#1 look#1 add:2#2 look#2", undefined],
    ["mark#1 mark#1", undefined],
    // In the order of the lines, `reset` and `mark` are both changes. In the other order, `mark` is none.
    ["pay#1 reset#2 mark#2", undefined],
  ])("%s", async (log, outcome) => {
    expect(outcomes(await check(log)).a).toBe(outcome);
  });

  it("names both changes, and the number is accepted as a time", async () => {
    const result = await check("add:1#1 add:2#2 add:3#2");
    expect(result.failures).toMatchObject([
      { lines: ["log:3"], example: { reasons: [expect.stringContaining("log:2")] } },
    ]);
    expect(hintsOf(result)).toContain("`time` instead of `version`, with `lag: 0`");
    expect((await check("add:1@1 add:2@2 add:3@2")).verdict).toBe("accepted");
  });

  it.each([
    ["add:1#7 add:2#7", "undecided"],
    ["take:1#6 add:1#7 add:2#7", "undecided"],
    ["take:1#6 add:1#7 look#7", "began earlier"],
  ])("in an excerpt: %s", async (a, outcome) => {
    const lines = linesOf({ a, b: "add:1#1" });
    expect(outcomes(await checkModel(till, lines, { window: 0 }))).toEqual({ a: outcome });
  });
});

it.each<[string, string, Mapping, boolean]>([
  ["the end of an excerpt", "look@50#1 look@98#3", { window: 10 }, false],
  ["the start of an excerpt", "look@2#1 look@50#3", { window: 10 }, false],
  ["the middle of an excerpt", "look@40#1 look@50#3", { window: 10 }, true],
  ["the end of a whole log", "look@50#1 look@98#3", {}, true],
])("warns of a missing version unless its line may lie beyond the log: %s", async (_, a, mapping, warns) => {
  const lines = linesOf({ first: "look@0#1", a, last: "look@100#1" });
  const { report } = await checkModel(till, lines, { lag: 5, ...mapping });
  expect(report.includes("lack 1 version")).toBe(warns);
});

it.each([
  [{ a: "pay#1 pay#3", b: "look#1 look#3" }, 2],
  [{ a: "pay#1 pay#5" }, 3],
])("spends `lost` once on needed lines and missing versions: %j", async (keys, lost) => {
  const checkWith = (lost: number) => checkModel(till, linesOf(keys), { lost });
  for (const tooFew of [0, lost - 1]) {
    const { verdict, report } = await checkWith(tooFew);
    expect(verdict).not.toBe("accepted");
    const advised = report.replace(/`lost: \d+` excuses no key/, "").match(/lost:\s+\d+/g);
    expect(new Set(advised)).toEqual(new Set([`lost: ${lost}`]));
  }
  expect(outcomes(await checkWith(lost))).toEqual({ a: "lost lines" });
});

it("blames an overdraft on its guard, and not on a domain that may grow", async () => {
  const { failures } = await check("add:4 take:70");
  expect(failures).toMatchObject([{ cause: "`take` is not enabled: cents <= total is false" }]);
});
