/** Crosses each source of a warning or of advice with each entry point. A warning always fails, and advice only if strict. */
import { describe, expect, it } from "vitest";
import { conform } from "../../../src/index.ts";
import { slowIf } from "../../tiers.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { observe } from "./cli/jobs/fake-queue.ts";
import { argsOf, entryPoints, hostOf, kinds, projectOf, runLibrary, useProjects, without } from "./entry-points.ts";

useProjects();

const ineffective = "type Id = symmetric i[1..2] ordered";

/** `reaches` lists the kinds of check that have the message. */
const sources = [
  { name: "nothing", rule: undefined },
  { name: "the text", rule: "no-effect", model: ineffective, reaches: kinds.filter((kind) => kind !== "history") },
  {
    name: "an accepted warning",
    rule: "no-effect",
    model: `${ineffective} // lockstep-ignore no-effect: it is meant`,
    reaches: kinds.filter((kind) => kind !== "history"),
    isAccepted: true,
  },
  {
    name: "the search",
    rule: "never-enabled",
    model: "state n: 0..1 = 0\naction never when n = 1 { }",
    reaches: ["check"],
  },
  {
    name: "a stale comment",
    rule: "unused-ignore",
    model: "// lockstep-ignore held-up: it was",
    reaches: ["check"],
    isAdvice: true,
  },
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
  {
    name: "the log",
    rule: "unevaluated-property",
    text: "Stays",
    model: "property Stays: always (lamp.lit => always (lamp.lit or not lamp.lit))",
    reaches: ["conform"],
  },
  {
    name: "the exploration",
    rule: "explore-warning",
    text: "left-pad",
    system: 'standIns: { "left-pad": "noop" }',
    reaches: ["explore"],
    isAdvice: true,
  },
];

describe.each(sources)("a message from $name", (source) => {
  const { rule, text = rule, reaches = kinds, isAdvice = false, isAccepted = false } = source;
  for (const { name, run, kinds: supported, modes = [false, true] } of entryPoints) {
    if (source.config && run === runLibrary) continue;
    for (const kind of supported.filter((one) => reaches.includes(one)))
      it(
        `in ${kind}, through ${name}`,
        slowIf(kind === "prove" || (name === "the queue" && kind !== "check")),
        async () => {
          for (const strict of modes) {
            const found = await run(kind, projectOf(source), strict);
            expect(found, `strict: ${strict}`).toMatchObject({
              passes: !rule || isAccepted || (isAdvice && !strict),
              isAccepted,
            });
            if (!rule || isAccepted) expect(found.warnings).toEqual([]);
            else expect(JSON.stringify(found.warnings)).toMatch(new RegExp(`${rule}|${text}`));
          }
        },
      );
  }
});

for (const kind of without("history"))
  it(`\`${kind} --quiet\` prints a warning, and JUnit has it as a failure`, slowIf(kind === "prove"), async () => {
    const args = [...argsOf(kind, projectOf({ model: ineffective })), "--quiet", "--junit", "out.xml"];
    const { exit, output, errors, saved } = await observe(args, hostOf());
    expect([exit, output]).toEqual([15, expect.stringMatching(/\? not passed: 1 warning to fix or accept\n$/)]);
    expect(output + errors).toContain("warning[no-effect]");
    expect(saved["out.xml"]).toContain('failures="1"');
  });

it("`conform()` does not accept an unpaid shipment because of a misleading invariant", async () => {
  const text = `model Order
state status: Pending | Paid | Shipped = Pending
state charged: Bool = False
action pay when status = Pending { status := Paid; charged := True }
action ship when status != Shipped { status := Shipped }
invariant Charged: status = Paid => charged and status = Shipped => charged`;
  const mapping = { read: ({ event }) => ({ key: "o1", action: event }) };
  await expect(conform({ file: "order.spec", text }, { lines: [{ event: "ship" }] }, { mapping })).rejects.toThrow(
    "error[misleading-precedence]",
  );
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
  const { exit, errors } = await observe(["spec/live.spec", "--all"], host);
  expect([exit, errors]).toEqual([15, expect.stringContaining("silence-not-checked")]);
});

it("two warnings with one message have different names in JUnit, and different fingerprints in SARIF", async () => {
  const model = "state n: 0..3 = 0\ninvariant A: n = 2 => lamp.lit\ninvariant B: n = 3 => lamp.lit";
  const args = [...argsOf("check", projectOf({ model })), "--junit", "out.xml", "--sarif", "out.sarif"];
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
