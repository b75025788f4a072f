/** Tests the check that `prove` includes, and the bounds that limit what a proof says. */

import { describe, expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { spanText } from "../../../src/base/source/index.ts";
import { createFakeHost, type FakeSettings } from "../../unit/apps/cli/fake-host.ts";
import { repeatCommand } from "../../verdict-text.ts";
import { proofJob } from "./support.ts";

async function run(files: Map<string, string>, args: readonly string[], settings?: FakeSettings) {
  const host = createFakeHost(files, { columns: 200, ...settings });
  const exit = await main(args, host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}
const prove = (model: string, ...flags: string[]) =>
  run(new Map([["a.spec", model]]), ["prove", "a.spec", "--z3=z3", ...flags]);
const ending = (exit: number, text: RegExp) => ({ exit, text: expect.stringMatching(text) });
const slow = { tags: "slow" };

const counter = (rest = "", reset = "action reset when x = Max { x := 0 }") => `model Counter
param Max = 2
assume Max >= 1
state x: 0..Max + 1 = 0
action up when x < Max { x += 1 }
${reset}
invariant Low: x <= Max
${rest}
`;
const alarm = "action alarm when x > 2 { x := 0 }";
const ends = "property Ends: eventually x = Max";

describe("the included check", () => {
  it.each([
    ["an unused action", counter(alarm), 15, /^\? Counter is not established: alarm never runs/m],
    ["a false temporal property", counter(ends), 13, /^✗ Counter fails its check: property Ends violated/m],
    ["a deadlock", counter("", ""), 11, /^✗ Counter fails its check: deadlock/im],
    ["a failed scenario", counter("run twice { reset }"), 1, /^✗ Counter fails its check: /m],
    [
      "a property that the proof leaves out",
      counter("invariant Zero: x = 0\nproof default { } proves Low"),
      12,
      /Zero/,
    ],
  ])("fails the proof for %s", async (_, model, exit, text) => {
    expect(await prove(model)).toEqual(ending(exit, text));
  });

  it("prints the command that repeats it, and saves nothing if it fails", async () => {
    const files = new Map([
      ["a.spec", counter("check small { Max = 1 } expect holds\ncheck default { } expect holds", "")],
    ]);
    const { exit, text } = await run(files, ["prove", "a.spec", "--z3=z3", "-c", "small", "--set", "Max=3", "--save"]);
    const again = repeatCommand(text).replace(/^check /, "");
    expect([exit, again, files.size]).toEqual([11, "a.spec --config small --set Max=3", 1]);
    expect((await run(files, again.split(" "))).text.split("  within")[0]).toBe(text.split("  within")[0]);
  });

  it("is the first that expects no failure, if none is called `default`", async () => {
    const checks = "check bug { Max = 1 } expect deadlocks\ncheck fixed { } expect holds";
    for (const proof of ["", "proof default { }"])
      expect(await prove(counter(`${checks}\n${proof}`, ""))).toEqual(
        ending(11, /repeat it: check a.spec --config fixed/),
      );
  });

  it("has its trace in JSON", async () => {
    const { results } = JSON.parse((await prove(counter("", ""), "--json")).text);
    expect(results).toMatchObject([
      { verdict: "violated", check: { isComplete: false }, trace: { states: [{}, {}, {}] } },
    ]);
  });

  const crashing = counter(`process Node as node { durable on: Bool = False  action flip { on := not on } }
fault crash { total: 1 }
fair weak Node.flip, restart
property Flips: always eventually (up(node) and node.on)`).replaceAll("action up", "action raise");

  it.each([
    ["a correct model", counter(), [], /for Max=2 passes \(3 states\)\n.*deadlock: checked, but not proved/],
    [
      "another configuration",
      counter(`${alarm}\ncheck default { } expect holds\ncheck big { Max = 3 } expect holds`),
      [],
      /^✓/,
    ],
    [
      "a list of checks",
      counter(
        `${ends}\nproof p { } proves Low\ncheck default { } checks Low expect holds\ncheck bug { } expect violates Ends`,
      ),
      [],
      /^✓/,
    ],
    [
      "an expected violation",
      counter(`${ends}\ncheck default { } expect violates Ends`),
      [],
      /check default: it expects/,
    ],
    ["`--only`", counter(ends, ""), ["--only=Low"], /is proved for all sizes, up to the first model error/],
    ["`--set`", counter(alarm), ["--set", "Max=1"], /note\[never-enabled\]/],
    ["a fault without a limit", crashing, ["--fault", "crash.total=any"], /any number of crashes.*at most 1 crash/s],
    [
      "many states",
      counter("check default { Max = 99999 } expect holds", ""),
      [],
      /the rest of check default.*after 50,000 states/,
    ],
    [
      "a large other configuration",
      counter(
        "action alarm when x > 80000 { x := 0 }\ncheck default { } expect holds\ncheck big { Max = 99999 } expect holds",
      ),
      [],
      /whether another configuration uses/,
    ],
    [
      "a full network",
      counter(
        "message Ping from Node to Node\nnetwork unordered capacity 1\nprocess Node as node { action ping { send Ping to self }  on Ping { } }",
      ),
      [],
      /the rest of check default.*full network/,
    ],
  ])("lets the proof pass with %s", slow, async (_, model, flags, text) => {
    expect(await prove(model, ...flags)).toEqual(ending(0, text));
  });

  it("is undecided if the time limit stops it", async () => {
    const files = new Map([["a.spec", counter("check default { Max = 99999 } expect holds")]]);
    const { text } = await run(files, ["prove", "a.spec", "--z3=z3", "--max-time=1", "--json"], { tick: 10 });
    expect(JSON.parse(text)).toMatchObject({
      exit: 3,
      checks: expect.arrayContaining([
        expect.objectContaining({ name: expect.stringContaining("check default"), verdict: "undecided" }),
      ]),
    });
  });
});

const bank = (limit: string, rest = "") => `model Bank
param Clients = 2
param Max = 2
process Client as c[1..Clients] {
  shared deposits: 0..Max + 9 = 0
  action deposit when deposits < Max + 9 ${limit} { deposits += 1 }
}
invariant Few: forall c in Client: c.deposits <= Max + 9
terminal when True
${rest}
`;
const fresh = (count: string) => `model Ids
param N = 2
type Id = symmetric id[1..${count}]
state last: Option<Id> = None
state size: 0..N = 0
action draw { pick i in fresh(Id); last := Some(i) }
invariant Small: size <= N
terminal when True`;

describe("a bound", () => {
  it.each(["2", "min(Max, 2)"])(
    "of %s fails the proof, which is not for all sizes if that is accepted",
    async (limit) => {
      const model = bank(`bound deposits < ${limit}`);
      const { exit, text } = await prove(model);
      expect(exit).toBe(15);
      expect(text).toContain(`? Bank is not established: it stops at the fixed bound \`deposits < ${limit}\``);
      const accept = /\/\/ lockstep-ignore .*/.exec(text)![0];
      const accepted = await prove(model.replace("  action", `${accept}\n  action`));
      expect(accepted).toEqual(ending(0, /^✓ Bank is proved only within a fixed bound/));
    },
  );

  it.each([
    ["deposits < 2", bank("bound deposits < Max and deposits < 2")],
    ["c.deposits <= 3", bank("", "constraint forall c in Client: c.deposits <= Max and c.deposits <= 3")],
    ["n < 2", bank("bound fits(deposits)", "define fits(n: 0..Max + 9) = n < 2")],
    ["count(c in Client where c.deposits > 0) < 2", bank("", "constraint count(c in Client where c.deposits > 0) < 2")],
    ["fresh(Id)", fresh("2")],
    [undefined, fresh("N")],
    ["deposits < 2", bank("bound Limited => (deposits < 2 and deposits < Max)", "param Limited = True")],
    [undefined, bank("bound not Limited or deposits < 2", "param Limited = True\nproof default { Limited = False }")],
    [undefined, bank("bound deposits < Max")],
    [undefined, bank("bound fits(deposits, Max)", "define fits(n: 0..Max + 9, limit: 0..Max) = n < limit")],
    [undefined, bank("bound deposits < limit", "define limit = Max + 1")],
    [undefined, bank("bound deposits < Max", "proof default { Max = 2 }")],
    [undefined, bank("bound deposits < limit", "define limit = Max + 1\nproof default { Max = 2 }")],
  ])("is fixed in %s (%#)", slow, async (fixed, model) => {
    const { text } = await prove(model, "--json");
    const { exit, results } = JSON.parse(text.slice(text.search(/^\{$/m)));
    expect([exit, results[0].scope.fixedBounds]).toEqual(fixed ? [15, [fixed]] : [0, undefined]);
  });

  const fixedIn = (bound: string, rest = "") =>
    proofJob(bank(`bound ${bound}`, `param Other = 1\n${rest}`)).fixedBounds.map(({ span }) => spanText(span));

  it.each([
    ["not (deposits >= Max or deposits >= 2)"],
    ["within(Max)", "define within(m: Int) = forall c in Client: c.deposits < m and c.deposits < 2", "c.deposits < 2"],
    ["deposits < Limit", "param Limit: 1..2 = 2"],
    ["deposits < Max", "assume Max <= 5"],
    ["deposits < Max", "assume Max <= Other + 1 and Other < 5"],
    ["deposits < Max", "assume Max + Other < 9 and Other > 0"],
    ["Clients > 0 => deposits < 2", "", "deposits < 2"],
    ["deposits < Max mod 3"],
    ["deposits < (if Max > 5 then 2 else Max)"],
    ["deposits < 5 - Max"],
    ["deposits + Max < Max + 2"],
    ["deposits < Max * 0 + 2"],
    ["deposits != 2 + Max - Max"],
    ["deposits in 1..Max"],
    ["forall i in 1..Max: deposits < i + 2", "", "deposits < i + 2"],
    ["deposits < Max - Other and deposits < Other - Max + 3", "", "deposits < Other - Max + 3"],
    ["deposits < limit", "state limit: 0..Max + 2 = Max\naction cut { let two = 2; limit := two }"],
    ["any < 2", "state any: -Max..Max in -Max..Max"],
    ["late < Max + 2", "state late: 0..Max + 9 = 0\naction jump { late := Max }"],
    ["room > 0", "state room: 0..Max = Max\naction reserve when room > 2 { room -= 1 }"],
    ["room > 0", "state room: 0..Max = Max\naction reserve { pick k in 0..Max where k = Max - 2; room -= k }"],
    [
      "deposits < Max",
      "state open: Bool = False\naction start when exists c in Client: c.deposits = Max - 2 { open := True }",
    ],
    ["deposits < Max", "state x: 0..Max = 0\naction step { require x in Max - 2..Max; x := 0 }"],
    ["deposits < Max", "state x: 0..Max = 0\naction step { if x < Max { x += 1 } else { x := 0 } }"],
    ["deposits < Max", "state x: 0..Max = 0\ndefine reaches(m: Int) = x = m\naction step when reaches(Max) { x := 0 }"],
    ["deposits < Max", "initially Max <= 2"],
    ["deposits < min(Max, 2)", "proof default { Max = 50 }"],
    ["deposits + Other <= 2", "proof default { Other = 1 }"],
  ])("is not lifted in %s (%#)", (bound, rest = "", part = bound) => {
    expect(fixedIn(bound, rest)).toEqual([part]);
  });

  it.each([
    ["deposits < limit", "state limit: 0..Max = Max"],
    ["deposits < Max", "state x: 0..Max = 0\naction step when x < Max { x += 1 }"],
    ["deposits < Max", "state x: 0..Other = 0\naction step when x != Other { x += 1 }"],
    ["deposits < Max", "proof default { Max = 50 }"],
    ["deposits + Other <= Max", "proof default { Other = 1 }"],
    ["deposits < Limit", "param Limit = Max + 1\nproof default { Max = 2 }"],
    ["deposits < Other", "assume Other = 1\nproof default { Other = 1 }"],
    ["deposits < min(Max, Other)"],
    ["deposits < max(Max, 2)"],
    ["deposits < Max * Other"],
    ["deposits < Max div 2"],
    ["deposits < Max - Other and deposits < Other"],
    ["deposits < Max or deposits < 2"],
    ["deposits in 0..Max"],
    ["not (exists c in Client: c.deposits >= Max)"],
    ["count(c in Client where c.deposits > 0) < Max"],
    ["deposits < Max", "assume Max <= 2 * Other"],
    ["deposits < Max", "state near: Max..Max + 1 = Max\nstate far: Max..2 * Max = Max"],
    ["deposits < (if Large then Max else 2)", "param Large = True"],
    ["fits(deposits, Other)", "define fits(n: Int, m: Int) = n < m and n < Max\nproof default { Other = 1 }"],
  ])("is lifted in %s (%#)", (bound, rest = "") => {
    expect(fixedIn(bound, rest)).toEqual([]);
  });

  const gate = (limit: string, rest: string) => `model Gate
param Max = 2
assume Max >= 1
state x: 0..Max + 1 = 0
state open: Bool = False
action knock ${limit} { x += 1 }
action unlock when not open { open := True }
property Opens: eventually open
terminal when open
${rest}`;
  const bounded = "bound x < Max";

  it("on a fair action fails a proof of progress, which names it even if that is accepted", async () => {
    const model = gate(bounded, "fair weak knock, unlock\nproof default { } proves Opens");
    const { exit, text } = await prove(model);
    expect({ exit, text }).toEqual(ending(15, /warning\[bounded-progress\] Opens .* the fair action knock/));
    const accepted = model
      .replace("action knock", "// lockstep-ignore bounded-progress: few knocks\naction knock")
      .replace("property", "// lockstep-ignore held-up: few knocks\nproperty");
    expect(await prove(accepted)).toEqual(ending(0, /^✓ .*, but progress assumes that knock stays within a bound/));
  });

  it.each([
    [0, /all sizes, but progress assumes that knock stays within a bound/, bounded, "fair weak unlock", "Opens"],
    [0, /all sizes {2}\d/, bounded, "fair weak knock, unlock", "deadlock"],
    [0, /all sizes {2}\d/, "when x < Max", "fair weak knock, unlock", "Opens"],
    [
      15,
      /bounded-progress.*a constraint/,
      "when x < Max",
      "fair weak unlock\nconstraint x <= Max\nlemma Low: x <= Max",
      "Opens",
    ],
  ])("gives a claim of progress exit code %i and %s", slow, async (exit, text, limit, rest, claim) => {
    expect(await prove(gate(limit, rest), "--only", claim)).toEqual(ending(exit, text));
  });
});
