import { describe, expect, it } from "vitest";
import { conformResult } from "../../conform-result.ts";
import { slowIf } from "../../tiers.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { observe } from "./cli/jobs/fake-queue.ts";
import { argsOf, entryPoints, hostOf, kinds, projectOf, runLibrary, useProjects } from "./entry-points.ts";

useProjects();

const misleading = "invariant Both: lamp.lit => True and lamp.lit => True";

/** `reaches` lists the kinds of check that have the warning, and `passes` those whose strict run passes with it. */
const sources = [
  { name: "nothing", rule: undefined, passes: kinds },
  { name: "the parser", rule: "misleading-precedence", model: misleading },
  {
    name: "the type checker",
    rule: "type-mismatch",
    model: "define lamps = count(one.lit for one in Lamp)",
    reaches: kinds.filter((kind) => kind !== "history"),
  },
  {
    name: "a dead assertion",
    rule: "no-effect",
    model: 'procedure test() { return; assert False, "dead" }',
    reaches: ["check", "conform", "explore"],
  },
  {
    name: "half an invariant",
    rule: "initial-only",
    model: "property Half: always (lamp.lit or not lamp.lit) and not lamp.lit",
    reaches: ["check", "conform"],
  },
  {
    name: "a narrow `always`",
    rule: "always-scope",
    model: "property Narrow: always lamp.lit => not lamp.lit",
    reaches: ["conform"],
  },
  {
    name: "a malformed comment",
    rule: "invalid-ignore",
    model: "// lockstep-ignore held-up",
    passes: ["conform()", "explore"],
  },
  {
    name: "an accepted warning",
    rule: "misleading-precedence",
    model: `${misleading} // lockstep-ignore misleading-precedence: it is meant`,
    passes: kinds,
    isAccepted: true,
  },
  {
    name: "the search",
    rule: "never-enabled",
    model: "state n: 0..1 = 0\naction never when n = 1 { }",
    reaches: ["check"],
  },
  { name: "a stale comment", rule: "unused-ignore", model: "// lockstep-ignore held-up: it was", reaches: ["check"] },
  {
    name: "a family",
    rule: "never-enabled",
    config: "sizes",
    reaches: ["check"],
    model: "param N = 0\nstate n: 0..2 = N\naction never when n = 2 { }\ncheck sizes for N in 0..1 { } expect holds",
  },
  {
    name: "the code",
    rule: "side-effect",
    text: "Date.now",
    statement: "Date.now()",
    reaches: ["compare", "simulate"],
  },
  { name: "the log", rule: "unchecked-log-data", text: "`lot`", logged: ',"lot"', reaches: ["conform"] },
  {
    name: "the exploration",
    rule: "explore-warning",
    text: "left-pad",
    system: 'standIns: { "left-pad": "noop" }',
    reaches: ["explore"],
    passes: kinds,
  },
];

describe.each(sources)("a warning from $name", (source) => {
  const { rule, text = rule, reaches = kinds, passes = [], isAccepted = false } = source;
  for (const { name, run, kinds: supported, modes = [false, true] } of entryPoints) {
    if (source.config && run === runLibrary) continue;
    for (const kind of supported.filter((one) => reaches.includes(one)))
      it(
        `in ${kind}, through ${name}`,
        slowIf(kind === "prove" || (name === "the queue" && kind !== "check")),
        async () => {
          const isTolerated = passes.includes(kind) || (run === runLibrary && passes.includes(`${kind}()`));
          for (const strict of modes) {
            const found = await run(kind, projectOf(source), strict);
            expect(found, `strict: ${strict}`).toMatchObject({ passes: !strict || isTolerated, isAccepted });
            if (!rule || isAccepted) expect(found.warnings).toEqual([]);
            else expect(JSON.stringify(found.warnings)).toMatch(new RegExp(`${rule}|${text}`));
          }
        },
      );
  }
});

it("`explore` obeys the `strict` of a system, without the flag", async () => {
  const project = projectOf({ model: misleading, system: "strict: true" });
  const { exit, errors } = await observe([...argsOf("explore", project), "--quiet"], hostOf());
  expect([exit, errors]).toEqual([15, expect.stringContaining("misleading-precedence")]);
});

it("`conform()` does not accept an unpaid shipment because of a misleading invariant", async () => {
  const text = `model Order
state status: Pending | Paid | Shipped = Pending
state charged: Bool = False
action pay when status = Pending { status := Paid; charged := True }
action ship when status != Shipped { status := Shipped }
invariant Charged: status = Paid => charged and status = Shipped => charged`;
  const mapping = { read: ({ event }) => ({ key: "o1", action: event }) };
  const result = await conformResult({ file: "order.spec", text }, { lines: [{ event: "ship" }] }, { mapping });
  expect(result).toMatchObject({ verdict: "unknown", warnings: [{ rule: "misleading-precedence", line: 6 }] });
  expect(result.report).toContain("warning[misleading-precedence]");
});

it("the axiom table has the warnings that need a second search", async () => {
  const model = `use "../spec/live.spec"
model Pool
message Job from Main to Worker
network unordered capacity 0
process Main as main { durable given: Bool = False  action give when not given { given := True; send Job to worker } }
process Worker as worker { on Job { } }
fault byzantine { of: Worker, forges: {} }
fair weak give
terminal when True
satisfies Live with { finished = main.given }`;
  const theory = "theory Live\nstate finished: Bool\naxiom Ends: eventually finished";
  const host = createFakeHost(
    new Map([
      ["spec/live.spec", theory],
      ["models/pool.spec", model],
    ]),
  );
  const { exit, errors } = await observe(["spec/live.spec", "--all", "--strict"], host);
  expect([exit, errors]).toEqual([15, expect.stringContaining("silence-not-checked")]);
});

it("two warnings with one message have different names in JUnit, and different fingerprints in SARIF", async () => {
  const model = "state n: 0..3 = 0\ninvariant A: n = 2 => lamp.lit\ninvariant B: n = 3 => lamp.lit";
  const args = [...argsOf("check", projectOf({ model }), true), "--junit", "out.xml", "--sarif", "out.sarif"];
  const { saved } = await observe(args, hostOf());
  const names = [...saved["out.xml"].matchAll(/name="warning this condition.*?\((invariant \w)/g)].map(
    ([, name]) => name,
  );
  expect(names).toEqual(["invariant A", "invariant B"]);
  const { results } = JSON.parse(saved["out.sarif"]).runs[0];
  expect(new Set(results.map(({ partialFingerprints }) => JSON.stringify(partialFingerprints))).size).toBe(
    results.length,
  );
});
