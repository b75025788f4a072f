/** Tests what a short report leaves to `--trace full` and `--verbose`, and what it must keep. */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { printableLines } from "../../../../src/output/report/index.ts";
import { collisionRiskText, notableRiskText } from "../../../../src/output/report/text/statistics.ts";
import { createFakeHost } from "../../apps/cli/fake-host.ts";

async function run(file: string, text: string, args: readonly string[]): Promise<string> {
  const host = createFakeHost(new Map([[file, text]]));
  await main([...args, file], host);
  return host.written.map((one) => one.text).join("");
}

const check = async (text: string, ...args: readonly string[]): Promise<string> =>
  (await run("m.spec", text, ["--engine", "interpreter", "--model", "M", ...args])).replace(/\s+/g, " ");

const pings = (network: string, rest: string): string => `model M
  message Ping from A to B
  network ${network}
  process A as a { durable n: 0..1 = 0  action go when n = 0 { n := 1; send Ping to b } }
  process B as b { on Ping when False { } }
  ${rest}`;

const lock = `model M
  state busy: Bool = False
  process P as p[1..3] {
    durable inside: Bool = False
    action enter when not busy { busy := True; inside := True }
    action leave when inside { busy := False; inside := False }
  }
  fair weak P.enter
  fair weak P.leave
  property Enters: forall q in P: eventually q.inside`;

const refinement = `model Slow
  process P as p[1..2] { durable n: 0..2 = 0  action up when n < 2 { n += 1 } }
  model M
  process P as p[1..2] { durable n: 0..2 = 0  action jump when n = 0 { n := 2 } }
  refines Slow with { P = P, P.n = n }`;

describe("a counterexample", () => {
  it.each([
    ["an unread set network", pings("set", "invariant I: a.n = 0"), "in flight a", "a n = 1"],
    [
      "the same in a lasso",
      pings("set", "terminal when True property L: always eventually a.n = 0"),
      "in flight a",
      "a n = 1",
    ],
    ["citations", pings("set", 'invariant I cites "Paper": a.n = 0'), "Paper", "I violated"],
    ["blocked faults", pings("set", "fault crash { total: 1 }"), "it is up", "no action is enabled: a go"],
    [
      "each instance of fairness",
      lock,
      "weak p3: P.leave: never",
      /weak p\d: P.enter: not enabled after step 1 \(and 1 more at some step\) · p\d: P.enter: taken/,
    ],
    ["the last state of a refinement", refinement, " end ", "p1 n = 0 n = 2"],
    ["unchanged processes of an image", refinement, "p2 n = 0 n = 0", "p1 n = 0 n = 2"],
  ])("shows %s only in full", async (_, model, noise, kept) => {
    const brief = await check(model);
    expect(brief).toMatch(kept);
    expect(brief).not.toContain(noise);
    expect(await check(model, "--trace", "full")).toContain(noise);
  });

  it.each([
    ["the formula reads them", pings("set", "define quiet = not sent(Ping)\ninvariant I: quiet")],
    ["the network is no set", pings("fifo", "invariant I: a.n = 0")],
    ["it is a deadlock", pings("set", "")],
  ])("keeps the messages if %s", async (_, model) => {
    expect(await check(model)).toContain("in flight a");
  });
});

describe("a pass", () => {
  it.each([
    [1e-12, "hash collision risk < 1e-9", false],
    [2.85e-9, "hash collision risk ≤ 2.9e-9", false],
    [2.85e-6, "hash collision risk ≤ 2.9e-6", true],
  ])("with a collision risk of %d", (collision, text, isLeftOut) => {
    expect(collisionRiskText({ collision })).toBe(text);
    expect(notableRiskText({ collision })?.includes(text) ?? false).toBe(isLeftOut);
  });

  it("says why properties were left out", async () => {
    const model = pings("set", "invariant I: a.n < 2\ninvariant J: a.n < 3\ncheck default { } checks I expect holds");
    const subject = "deadlock, J";
    expect(await check(model)).toContain(`${subject}: not in the configuration's`);
    expect(await check(model, "--only", "I")).toContain(`${subject}: excluded by`);
  });
});

describe("a history", () => {
  const history = (client: string, ...args: readonly string[]): Promise<string> => {
    const events = [
      { operation: "invoke", id: 1, call: { kind: "write", value: 1 } },
      { operation: "ok", id: 1, result: { kind: "written" } },
      { operation: "invoke", id: 2, call: { kind: "read" } },
      { operation: "ok", id: 2, result: { kind: "value", value: 2 } },
    ];
    return run("h.jsonl", events.map((event) => `${JSON.stringify({ client, ...event })}\n`).join(""), [
      "history",
      ...args,
    ]);
  };

  it("counts configurations only with --verbose", async () => {
    expect(await history("c1")).not.toContain("configuration");
    expect(await history("c1", "--verbose")).toMatch(/\d configuration/);
  });

  it("quotes a client that looks like a CI command, except in JSON", async () => {
    expect(await history("::error::c2")).toMatch(/^ +"::error::c2" +read/m);
    expect(await history("::error::c2", "--json")).toContain(': "::error::c2"');
  });
});

it.each([
  ["a\n\t ::error file=a::b", 'a\n\t "::error" file=a::b'],
  ["##vso[task.complete]", "##vso\\[task.complete]"],
  ["a = ##[error]b, ##teamcity[c]", "a = ##\\[error]b, ##teamcity\\[c]"],
  ["::1 is a::host\n", '"::1" is a::host\n'],
  ["::1\n## Title\na ::b::", "::1\n## Title\na ::b::"],
])("leaves no CI command in %j", (text, expected) => {
  expect(printableLines(text)).toBe(expected);
  expect(printableLines(expected)).toBe(expected);
});
