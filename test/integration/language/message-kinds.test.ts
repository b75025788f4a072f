/** Tests that ambiguous text stops a check, and that the line printed with each warning about a model accepts it. */
import { describe, expect, it } from "vitest";
import { applyEdits, type Diagnostic, modelWarningRules } from "../../../src/base/source/index.ts";
import { selectJobs } from "../../../src/checker/driver/index.ts";
import { parse } from "../../../src/language/syntax/index.ts";
import { createSession } from "../../e2e/docs/session.ts";
import { diagnose } from "../../unit/language/ir/program.ts";

function run(text: string, ...flags: readonly string[]) {
  const session = createSession(300);
  session.files.set("m.spec", text);
  return session.run([...flags, "m.spec"]);
}

const counter = (rest: string): string => `model M
param N = 2
state x: 0..3 = 0
action up when x < 2 { x += 1 }
fair weak up
terminal when True
${rest}`;

const nodes = (code: string, rest = ""): string => `model M
message Ping from Node to Node
process Node as n[1..2] ordered {
  durable done: Bool = False
  action ping when not done { done := True; broadcast Ping }
${code}
}
terminal when True
${rest}`;

describe("ambiguous text", () => {
  const cases = [
    ["misleading-precedence", counter("invariant I: x = 1 => x > 0 and x = 2 => x > 1")],
    ["misleading-layout", counter("invariant I:\n  forall i in 0..1:\n    x + i >= i\n  and x < 3")],
    ["comment-as-division", counter("param Half = N // 2")],
    ["always-scope", counter("property P: always x = 1 => eventually x = 2")],
    ["initial-only", counter("property P: x = 1 => eventually x = 2")],
    ["implication-as-goal", counter("reachable R: x = 2 => x > 2")],
    ["quorum-whole", counter("invariant I: isQuorum({1, 2})")],
    ["type-mismatch", nodes("on Ping { } durable timer t: 0..1 = 0")],
    ["argument-count", nodes("on Ping { }", "invariant I: not partitioned(n1, n2, n1)")],
    ["misleading-text", counter("action down when x > 0 { return; x := 0 }")],
    ["misleading-text", counter("invariant I: count(x + i for i in 0..1) = 2")],
    ["invalid-ignore", counter("// lockstep-ignore never-enabled\ninvariant I: x < 3")],
  ];

  it.each(cases)("is the error %s, which no comment accepts", async (rule, text) => {
    const accepted = text.replaceAll("\n", `\n// lockstep-ignore ${rule}: intended\n`);
    for (const model of [text, accepted]) {
      const { code, text: printed } = await run(model);
      expect(code, printed).toBe(150);
      expect(printed).toContain(`error[${rule}]`);
      expect(printed).not.toMatch(/\d states? ·/);
    }
  });

  it.each(cases)("has no error left after either quick fix for %s", (_, text) => {
    const [error] = diagnose(text) as readonly Diagnostic[];
    for (const { edits } of [error!.fix, error!.otherFix].flatMap((fix) => fix ?? []))
      expect(diagnose(applyEdits(text, edits)), applyEdits(text, edits)).toEqual([]);
  });

  it("is not reported beside another error, which may be its cause", () => {
    expect(diagnose(counter("property P: x = 1 => eventually y = 2"))).toMatchObject([{ rule: "unknown-name" }]);
  });

  it("is a warning in a file that a stored search needs as it is", () => {
    const file = parse({ path: "m.spec", text: cases[0]![1]! }).value;
    const library = { resolve: (use: string) => use, load: () => ({ file, failed: false }) };
    const select = (isStored: boolean) => {
      const stored = {
        hasSources: () => isStored,
        hasText: () => isStored,
        storedTextOf() {},
        bundled: [],
        engineVersion: 6,
      };
      return selectJobs("m.spec", library, { all: false, only: [], settings: [], stored });
    };
    expect(select(true).value!.jobs[0]!.warnings).toMatchObject([{ rule: "misleading-precedence" }]);
    expect(select(false).diagnostics).toMatchObject([{ rule: "misleading-precedence" }]);
  });

  it("is reported in the abstract model of a refinement", () => {
    const abstract = "model A state y: 0..3 = 0 action go when y < 2 { y += 1; return; y := 0 }";
    const [error] = diagnose(`${counter("refines A with { y = x }")}\n${abstract}`);
    expect(error).toMatchObject({ rule: "misleading-text" });
  });
});

describe("a warning", () => {
  const onSet = "network set\nfault byzantine { atOnce: 1 }\n";
  const cases: [rule: string, text: string, headline: string, ...flags: string[]][] = [
    ["never-enabled", counter("action jump when x = 3 { x := 0 }"), "tested: jump never runs"],
    ["never-enabled", counter("action jump bound x > N { x := 0 }"), "tested: jump never runs"],
    ["never-received", nodes("on Ping when not done and done { }"), ": Ping is never received"],
    ["empty-implication", counter("invariant Calm: x = 3 => N = x"), ": Calm holds vacuously"],
    [
      "unused-fault",
      nodes(
        "on Ping { }",
        "// lockstep-ignore never-received: unsent\nmessage Lost from Node to Node\nfault loss { of: Lost, total: 1 }",
      ),
      ": the loss budget is never used",
    ],
    [
      "held-up",
      "model M\nstate x: 0..3 = 0\naction up bound x < 2 { x += 1 }\naction idle { }\nfair weak up\nproperty Top: eventually x = 3",
      ": Top rests on a bound",
    ],
    [
      "no-effect",
      counter("check default { N = 1, N = 2 } expect holds\nassume N > 0"),
      ": a part has no effect (line 7)",
    ],
    [
      "restart-guard",
      nodes("on Ping { }\non restart { require done }", "fault restart { total: 1 }"),
      ": a restart can be blocked (line 7)",
    ],
    [
      "sent-and-fault",
      nodes("action see when sent(Ping) { done := True }", "network set\nfault partition { total: 1 }"),
      ": `sent` does not follow a fault (line 6)",
    ],
    [
      "silence-not-checked",
      nodes(
        "on Ping { done := True }",
        `${onSet}invariant I: forall p in correct(Node): enabled(p.on Ping) or not enabled(p.on Ping)`,
      ),
      ": a Byzantine process is never silent",
    ],
    [
      "unclaimed-property",
      counter("invariant Low: x < 2\ncheck default { } checks deadlock expect holds"),
      ": Low is never checked",
    ],
    [
      "unclaimed-property",
      counter("invariant Low: x < 2\ncheck default { } checks deadlock expect holds\ncheck deep { } expect holds"),
      ": Low is never checked",
      "--all",
    ],
    [
      "never-enabled",
      counter("action jump when x = 3 { x := N }\ncheck sizes for N in 1..2 { } expect holds"),
      ": jump never runs",
    ],
    [
      "size-dependent",
      `model M
message Job from Client to Server
network unordered capacity 1 overflow block
process Client as client { shared pending: 0..2 = 0  action submit when pending < 2 { send Job to server; pending += 1 } }
process Server as server { on Job { client.pending -= 1 } }
invariant One: client.pending <= 1`,
      ": One is violated with network.capacity=2",
    ],
    ["only-lemmas", counter("lemma Small: x < 3\nproperty Ends: eventually x = 2"), "", "prove"],
  ];

  it("has a case for each rule", () => {
    const advice = ["no-choice", "surviving-edit", "unchanged"];
    // `prover/default-check.test.ts` has the rules for bounds in a proof.
    const ofProofs = ["weak-property", "bounded-progress", "fixed-bound"];
    // `apps/account.test.ts` has those for components.
    const others = [...advice, ...ofProofs, "omitted-fault", "omitted-claim", "unchecked-size"];
    expect(new Set([...cases.map(([rule]) => rule), ...others])).toEqual(new Set(Object.keys(modelWarningRules)));
  });

  for (const [rule, text, headline, ...flags] of cases)
    it(`${rule} passes with its line: ${[headline, ...flags].join(" ")}`, {
      tags: flags.includes("prove") ? "slow" : [],
    }, async () => {
      const warned = await run(text, ...flags);
      expect(warned.code, warned.text).toBe(15);
      if (headline) expect(warned.text.split("\n")[0]).toMatch(/^\? M is not fully tested\b/);
      expect(warned.text.split("\n")[0]).toContain(headline);
      const lines = text.split("\n");
      for (const [, line, accept] of warned.text.matchAll(/^m\.spec:(\d+):\d+ warning\[[\s\S]*?^ {2}accept +(.*)/gm)) {
        expect(accept).toBe(`// lockstep-ignore ${rule}: REASON`);
        lines[Number(line) - 1] = `${accept}\n${lines[Number(line) - 1]}`;
      }
      const accepted = await run(lines.join("\n"), ...flags);
      expect(accepted.code, accepted.text).toBe(0);
    });

  it("weak-property passes with its line", { tags: "slow" }, async () => {
    const model = (comment: string) => counter(`invariant Small: x < 3\n${comment}\ninvariant Typed: x <= 3`);
    const { code, text } = await run(model(""), "--mutate");
    expect(code, text).toBe(15);
    const accepted = model(/accept +(.*)/.exec(text)![1]!);
    expect((await run(accepted, "--mutate")).code).toBe(0);
    // The edit that removes the fairness survives, which is advice.
    expect((await run(accepted, "--mutate", "--strict")).code).toBe(15);
  });

  it("is one of at most three clauses in the headline", async () => {
    const dead = (names: string) => [...names].map((name) => `action ${name} when x = 3 { }`).join("\n");
    expect((await run(counter(dead("ab")))).text).toContain(": a never runs, and b never runs  ");
    expect((await run(counter(dead("abcd")))).text).toContain(
      ": a never runs, b never runs, and there are 2 more warnings  ",
    );
  });

  it.each(["compiled", "interpreter"])("says that a bound may cut every step of an action: %s", async (engine) => {
    const { text } = await run(counter("action jump bound x > N { x := 0 }"), "--engine", engine);
    expect(text).toContain("jump is never taken");
    expect((await run(counter("action jump bound x >= N { x := 0 }"), "--engine", engine)).code).toBe(0);
    const small = counter("action jump bound N > 2 { x := 0 }");
    expect((await run(small, "--engine", engine)).text).toContain("jump is never taken");
    expect(
      (await run(`${small}\ncheck default { } expect holds\ncheck large { N = 3 } expect holds`, "--engine", engine))
        .code,
    ).toBe(0);
    const off = counter("param Jumps = False\naction jump bound Jumps { x := 0 }");
    expect((await run(off, "--engine", engine)).code).toBe(0);
  });

  it.each(["compiled", "interpreter"])("says that a constraint cuts every step of an action: %s", async (engine) => {
    const limited = (max: number) => counter(`state y: 0..2 = 0\naction jump { y += 1 }\nconstraint y <= ${max}`);
    const { code, text } = await run(limited(0), "--engine", engine);
    expect([code, text]).toEqual([15, expect.stringContaining("jump is never taken")]);
    expect((await run(limited(1), "--engine", engine)).code).toBe(0);
  });
});

describe("a pick without a choice", () => {
  const model = counter("action stay { pick v in {x}\n x := v }");

  it("is advice of `--coverage` alone", async () => {
    expect((await run(model, "--strict")).code).toBe(0);
    expect(await run(model, "--coverage=")).toMatchObject({
      code: 0,
      text: expect.stringContaining("advice[no-choice]"),
    });
    expect(await run(model, "--strict", "--coverage=")).toMatchObject({
      code: 15,
      text: expect.stringContaining("within these limits, but has advice"),
    });
  });

  it("leaves its comment alone in a plain check", async () => {
    const accepted = model.replace("action stay", "// lockstep-ignore no-choice: one value\naction stay");
    expect((await run(accepted, "--strict")).code).toBe(0);
    expect((await run(accepted, "--strict", "--coverage=")).code).toBe(0);
  });
});

it("does not count an invariant that cannot be false among those that hold", async () => {
  const model = counter("invariant Small: x < 3\ninvariant Typed: x <= 3");
  expect(await run(model)).toMatchObject({ code: 0, text: expect.stringContaining("1 property: Small ·") });
  const { checks, notChecked } = JSON.parse((await run(model, "--json")).text);
  expect(checks).not.toContainEqual(expect.objectContaining({ name: "invariant Typed" }));
  expect(notChecked).toContainEqual(expect.objectContaining({ name: "invariant Typed" }));
});

it("refuses a `--set` that has no effect", async () => {
  expect(await run(counter(""), "--set", "N=3")).toMatchObject({
    code: 151,
    text: expect.stringContaining("has no effect"),
  });
});
