/** Tests what `--replay` says about a saved trace after an edit of its model. */
import { describe, expect, it } from "vitest";
import { runLine } from "./option-effects.ts";

const save = (text: string) => runLine("m.spec --engine interpreter --trace-out t.itf.json", { "m.spec": text });

async function replayAfter(text: string, edits: readonly string[], flags = "") {
  const { files } = await save(text);
  let edited = text;
  for (let at = 0; at < edits.length; at += 2) {
    expect(edited).toContain(edits[at]);
    edited = edited.replace(edits[at]!, edits[at + 1]!);
  }
  const { exit, output, errors } = await runLine(`--replay t.itf.json ${flags}`.trim(), { ...files, "m.spec": edited });
  return { exit, text: output + errors };
}

const stock = `model Stock
param Buyers = 2
state left: -1..1 = 1
process Buyer as b[1..Buyers] {
  durable hasSeen: Bool = False
  action look when left > 0 { hasSeen := True }
  action buy when hasSeen { hasSeen := False; left -= 1 }
}
terminal when True
invariant NoOversell: left >= 0
`;
const counter = (rest: string) => `model Counter\nstate n: 0..3 = 0\n${rest}\n`;
const rising = counter("action up when n < 3 { n += 1 }\nterminal when True\ninvariant Small: n < 3");
const overflowing = counter("action up { n += 1 }\nterminal when True");
const stuck = counter("action up when n < 2 { n += 1 }");
const jumping = counter(
  "action up when n < 3 { n += 1 }\nterminal when True\nstep invariant Low: n != old(n) + 1 or n < 2",
);
const retrying = counter(`state tries: 0..3 = 0
action send_ when n = 0 { n := 1 }
action retry when n = 1 { n := 0 }
action finish when n = 1 { n := 2 }
fair weak send_, retry, finish
terminal when n = 2
property Ends: eventually n = 2`);
const sending = `model Sending
message Put { v: 0..3 } from Client to Server
network unordered capacity 2
process Client as c { durable done: Bool = False
  action put when not done { done := True; send Put { v: 1 } to s } }
process Server as s { durable got: 0..3 = 0
  on Put { got := msg.v } }
terminal when True
invariant Empty: s.got = 0
`;

const fence = `model Fence
message Write { token: 0..5 } from Client to Store
network unordered capacity 2
process Client as c { durable n: 0..2 = 0
  action write when n < 2 { send Write { token: n + 1 } to store; n += 1 } }
process Store as store { durable last: 0..5 = 0
  ghost back: Bool = False
  on Write { back := back or msg.token < last; last := msg.token } }
terminal when True
invariant Monotonic: not store.back
`;
const restarting = `model Restarting
process Node as p { volatile isSet: Bool = False
  durable sets: 0..3 = 0
  action mark when not isSet and sets < 3 { isSet := True; sets += 1 } }
fault restart { of: Node, total: 2 }
terminal when True
invariant Few: p.sets < 3
`;
const picking = counter(`state other: 0..1 = 0
procedure setN() { pick v in 0..3; n := v }
procedure setOther() { pick v in 0..1; other := v }
action go { setN() }
invariant Small: n < 3`);

describe("the saved fields denote another message", () => {
  it.each([
    [12, ["token: n + 1", "token: n + 2"], /step 3 has another message.*still a counterexample/s],
    [
      12,
      ["token: n + 1", "token: n + 2", "on Write", "on Write when msg.token != 3 or last = 0"],
      /still a counterexample/,
    ],
    [0, ["back or msg.token < last; last := msg.token", "False"], /violate nothing/],
    [
      0,
      ["on Write", "on Write when msg.token > last"],
      /violate nothing \(with other messages\).*with the saved messages, step 4 .* msg.token > last is false/s,
    ],
    [0, ["on Write", "on Write when last = 0"], /passes on Fence: step 4 .* is no longer possible: last = 0 is false/],
  ])("case %#", async (exit, edits, answer) => {
    expect(await replayAfter(fence, edits)).toEqual({ exit, text: expect.stringMatching(answer) });
  });
});

it("says that only the saved steps were tried, if a deadlock is only postponed", async () => {
  expect((await replayAfter(stuck, ["n < 2", "n < 3"])).text).toContain(
    "other runs: a replay tries only the saved steps",
  );
});

describe("the steps still lead to the violation", () => {
  it.each([
    ["through other states", stock, ["hasSeen := False; ", ""]],
    ["with more processes", stock, ["Buyers = 2", "Buyers = 3"]],
    [
      "without a variable",
      stock,
      [
        "durable hasSeen: Bool = False",
        "",
        "{ hasSeen := True }",
        "{ left := 1 }",
        "when hasSeen { hasSeen := False;",
        "{",
      ],
    ],
    [
      "for one value of a new variable",
      rising,
      ["state n", "state k: 0..2 in 0..2\nstate n", "when n < 3", "when k = 2 and n < 3"],
    ],
    ["for one value of a new pick", rising, ["n += 1", "pick d in 0..1; n += d"]],
    ["with a later pick of the same name", picking, ["{ setN() }", "{ setN(); setOther() }"]],
    ["with an earlier pick of the same name", picking, ["{ setN() }", "{ setOther(); setN() }"]],
    ["from another initial state", rising, ["= 0", "= 1"]],
    ["sooner, although a later step is blocked", rising, ["Small: n < 3", "Small: n < 1", "when n < 3", "when n < 2"]],
    ["of a step invariant, sooner", jumping, ["or n < 2", "or n > 1"]],
    ["that is a deadlock, sooner", stuck, ["n < 2", "n < 1"]],
    ["that is a model error, sooner", overflowing, ["n += 1", "n += 2"]],
    ["with another value in a message", sending, ["v: 1", "v: 2"]],
    ["with a new field in a message", sending, ["v: 0..3 }", "v: 0..3, w: Bool }", "v: 1", "v: 1, w: True"]],
    ["of a lasso that closes after several passes", retrying, ["{ n := 0 }", "{ n := 0; tries := min(3, tries + 1) }"]],
  ])("%s", async (_, text, edits) => {
    expect(await replayAfter(text, edits)).toEqual({
      exit: (await save(text)).exit,
      text: expect.stringContaining("still a counterexample"),
    });
  });
});

describe("a step is no longer possible", () => {
  it.each([
    [
      0,
      stock,
      ["when hasSeen", "when hasSeen and left > 0"],
      /step 4 \(Buyer.buy\) is no longer possible: left > 0 is false\n.* at m.spec:7:\d+ · where left = 0/,
    ],
    [0, overflowing, ["up {", "up when n < 3 {"], /step 4 \(up\) is no longer possible: n < 3 is false/],
    [0, rising, ["{ n += 1 }", "{ require n < 1; n += 1 }"], /step 2 \(up\) is no longer possible: .*n < 1/],
    [3, rising, ["action up", "action raise"], /step 1 \(up\) is no longer possible: the model has no such action/],
    [0, sending, ["; send Put { v: 1 } to s", ""], /step 2 .* is no longer possible: no Put to s/],
    [0, sending, ["on Put", "on Put when msg.v > 1"], /step 2 .* msg.v > 1 is false/],
    [
      0,
      retrying,
      ["n = 1 { n := 0 }", "n = 1 and tries < 2 { n := 0; tries += 1 }"],
      /step 2 \(retry\), in pass 3 of the loop, is no longer possible: tries < 2 is false/,
    ],
    [3, rising, ["when n < 3", "bound n < 2"], /step 3 \(up\) is not possible: its guard is true, but a bound cuts it/],
    [3, rising, ["terminal", "constraint n < 1\nterminal"], /step 2 \(up\) starts in a state outside the constraints/],
    [75, rising, ["n += 1", "n -= 1"], /step 1 \(up\) now fails: /],
    [
      0,
      picking,
      ["v in 0..3;", "v in 0..3 where v < 3;", "invariant", "terminal when True\ninvariant"],
      /saved choices/,
    ],
    [
      3,
      counter("action go(v in 0..3) { n := v }\ninvariant Small: n < 3"),
      ["v in 0..3", "v in 0..2"],
      /its value of `v`/,
    ],
    [3, stock, ["Buyers = 2", "Buyers = 1"], /does not have its process b2/],
    [3, stock, ["as b[", "as buyer["], /does not have its process b[12]/],
    [3, rising, ["when n < 3", "when n < 1", "Small", "Tiny"], /no longer has a property Small/],
    [3, stock, ["when left > 0", "when left > 1", "action buy", "action pay"], /has no action Buyer.buy/],
    [3, restarting, ["total: 2", "total: 1"], /which is its limit.*is no fix/s],
    [
      11,
      rising,
      ["when n < 3", "when n < 2", "terminal when True", ""],
      /n < 2 is false.*the steps before it lead to another violation: deadlock/s,
    ],
  ])("case %#", async (exit, text, edits, answer) => {
    expect(await replayAfter(text, edits)).toEqual({ exit, text: expect.stringMatching(answer) });
  });
});

describe("all steps are possible", () => {
  it.each([
    [0, "and violate nothing", stock, ["left -= 1", "left := max(0, left - 1)"]],
    [0, "and violate nothing", stuck, ["n < 2", "n < 3"]],
    [0, "and violate nothing", overflowing, ["n += 1", "n := min(3, n + 1)"]],
    [0, "and violate nothing", overflowing, ["0..3", "0..4"]],
    [0, "and violate nothing", retrying, ["weak send_, retry, finish", "weak send_, retry\nfair strong finish"]],
    [0, "and violate nothing", sending, ["v: 1", "v: 0"]],
    [
      0,
      "and violate nothing",
      rising,
      ["Small: n < 3", "Small: n < 4\ninvariant Known: n < 1\ncheck default {} checks Small expect holds"],
    ],
    [
      12,
      "and lead to another violation: invariant Other",
      rising,
      ["Small: n < 3", "Small: n < 4\ninvariant Other: n != 1"],
    ],
    [11, "and lead to another violation: deadlock", rising, ["Small: n < 3", "Small: n < 4", "terminal when True", ""]],
    [75, "and lead to another violation", rising, ["Small: n < 3", "Small: 6 div (3 - n) > 0"]],
    [
      13,
      "and lead to another violation: property Other",
      retrying,
      ["eventually n = 2", "eventually n = 1\nproperty Other: eventually n = 3"],
    ],
    [3, "but the model no longer has a property Small", rising, ["invariant Small: n < 3", ""]],
    [
      3,
      "but its loop does not close",
      retrying,
      ["tries: 0..3", "tries: 0..999", "{ n := 0 }", "{ n := 0; tries += 1 }"],
    ],
    [
      3,
      "but a bound or constraint cuts",
      rising,
      ["state n", "state k: 0..1 in 0..1\nstate n", "when n < 3 { n += 1 }", "bound k = 0 { n += k }"],
    ],
  ])("%i: %s (case %#)", async (exit, answer, text, edits) => {
    expect(await replayAfter(text, edits)).toEqual({
      exit,
      text: expect.stringContaining(`: all steps are possible, ${answer}`),
    });
  });
});

it.each([
  ["Small: n < 4", "", /^✓ invariant Small now holds\n/],
  ["Small: n < 4\ninvariant Other: n < 2", "", /^✓ invariant Small now holds\n\n✗ invariant Other violated/],
  ["Small: n < 4", " --max-states 2", /^(?!.*now holds)/s],
  ["Small: n < 3\ninvariant Other: n < 9", " --only Other", /^(?!.*now holds)/s],
])("a check that expects a violation, with `%s`%s", async (edited, flags, start) => {
  const text = `${rising.replace("Small: n < 3", edited)}check default {} expect violates Small\n`;
  expect((await runLine(`m.spec${flags}`, { "m.spec": text })).output).toMatch(start);
});

describe("an expected violation that is gone", () => {
  const model = (up: string, rest = "") =>
    counter(`param K = 1
action up ${up} { n += 1 }
terminal when True
invariant Small: n < 2
check default {} expect violates Small
${rest}`);
  const check = async (text: string, flags = "") => (await runLine(`m.spec${flags}`, { "m.spec": text })).output;

  it.each([
    ["", ""],
    ["run bug { up; up }", ""],
    ["", " --grow K --max-time 20"],
  ])("is found beyond a bound that hides it (case %#)", async (rest, flags) => {
    const output = await check(model("bound n < K", rest), flags);
    expect(output).toMatch(/^✗ invariant Small violated/m);
    expect(output).not.toMatch(/now holds|mismatch/);
  });

  it.each([
    ["a scenario violates it", model("when n < K", "run big with { K = 3 } { up; up }")],
    ["another violation prevents the walks", model("bound n < K", "invariant Other: n = 0")],
  ])("is not said to hold if %s", async (_, text) => {
    expect(await check(text)).not.toContain("now holds");
  });

  it("holds although another configuration still shows the bug", async () => {
    const rest = "check big { K = 3 } expect violates Small\nrun bug in big { up; up }";
    expect(await check(model("when n < K", rest))).toMatch(/^✓ invariant Small now holds/);
  });

  it("is left open if the model deadlocks instead", async () => {
    const text =
      "model M\nstate n: 0..3 = 0\naction up when False { n += 1 }\ninvariant Small: n < 2\ncheck default {} expect violates Small";
    expect(await check(text)).toMatch(/^\? invariant Small is not violated, but the model deadlocks/);
  });

  it.each(["", " -c bug"])("is left open if the action never runs%s", async (flags) => {
    const text = model("when n > 0", "action stay { n := 0 }\ncheck bug { K = 2 } expect violates Small");
    expect(await check(text, flags)).toMatch(/^\? invariant Small is not violated, but up never runs/);
  });
});

it.each(["invariant Deep: f(n * 100000) < 5", "property Deep: always f(n * 100000) < 5"])(
  "a scenario is inconclusive if the evaluator gives up on `%s`",
  async (property) => {
    const text = counter(`define f(k: Int): Int = if k <= 0 then 0 else 1 + f(k - 1)
action up when n < 3 { n += 1 }
${property}
run r { up; up }`);
    const { exit, output, errors } = await runLine("m.spec --scenario r", { "m.spec": text });
    expect(output + errors).toContain("run r: Deep cannot be evaluated at step 1");
    expect(output).toContain("run r is inconclusive");
    expect(exit).not.toBe(0);
  },
);

describe("an expectation", () => {
  const small = `${rising.replace("when n < 3", "when n < Max")}param Max = 3\ncheck default {} expect violates Small\n`;
  const other = ["terminal", "invariant Other: n != 1\nterminal"];

  it.each([
    ["excuses its violation", 0, small, [], "", /✓ .* still a counterexample for Counter, as expected/],
    ["excuses a deadlock", 0, `${stuck}check default {} expect deadlocks`, [], "", /as expected/],
    ["is missed after a fix", 1, small, ["n < Max", "n < 2"], "", /✗ .* is stale .*change its `expect` clause/s],
    ["leaves a misfit undecided", 3, small, ["action up", "action raise"], "", /\? .* is inconclusive/],
    ["of another violation excuses nothing", 12, small, [...other, "violates Small", "violates Other"], "", /✗ t.itf/],
    ["does not excuse what a fix breaks", 12, small, [...other, "n < Max", "n < 2"], "", /invariant Other violated/],
    ["without `checks` hides other properties", 0, small, other, "", /as expected/],
    ["with `checks` does not", 12, small, [...other, "expect", "checks Small, Other expect"], "", /Other violated/],
    ["does not excuse a failed fix with `--set`", 12, small, [], "--set Max=4", /✗ .* still a counterexample/],
    ["is not missed by a fix with `--set`", 0, small, [], "--set Max=2", /✓ .* passes on Counter/],
  ])("%s", async (_, exit, text, edits, flags, answer) => {
    expect(await replayAfter(text, edits, flags)).toEqual({ exit, text: expect.stringMatching(answer) });
  });
});

it.each([
  [0, "n = 2", "", "is still a witness"],
  [1, "n = 3", "", "Two is false after every step"],
  [12, "n = 2", "invariant Low: n < 1", "but its steps lead to another violation"],
])("a witness exits with %i for `%s` and `%s`", async (exit, claim, more, answer) => {
  const text = (formula: string) =>
    counter(`action up when n < 3 { n += 1 }\nterminal when True\nreachable Two: ${formula}`);
  const { files } = await runLine("m.spec --engine interpreter --only Two --trace-out t.json", {
    "m.spec": text("n = 2"),
  });
  const replayed = await runLine("--replay t.json", { ...files, "m.spec": text(claim) + more });
  expect(replayed).toMatchObject({ exit, output: expect.stringContaining(answer) });
});

it("prints a scenario with `--as-run`, and fails as the search does", async () => {
  expect(await replayAfter(rising, [], "--as-run")).toEqual({
    exit: 12,
    text: expect.stringContaining("run replayed"),
  });
});

it("names the step in JSON", async () => {
  const { text } = await replayAfter(rising, ["when n < 3", "when n < 2"], "--json");
  expect(JSON.parse(text)).toMatchObject({
    exit: 0,
    replay: { verdict: "stale", impossibleStep: 3 },
    notChecked: [{ name: "other runs" }],
  });
});

describe("a step with a fault", () => {
  const lossy = `model Lossy
message Ping from A to B
message Other from A to B
process A as a { durable done: Bool = False
  action go when not done { done := True; send Ping to b } }
process B as b { durable got: Bool = False
  on Ping { got := True }
  on Other { } }
fault loss { of: {Ping}, total: 1 }
terminal when b.got`;
  const forging = `model Forging
type Kind = Yes | No
message Vote { v: Kind } from N to S
process N as n[1..2] { durable done: Bool = False
  action go when not done { done := True; send Vote { v: Yes } to s } }
process S as s { durable got: Kind = Yes
  on Vote { got := msg.v } }
fault byzantine { of: N, atOnce: 1 }
terminal when True
invariant Ok: s.got = Yes`;
  const renamed = ["message Ping", "message Hi", "send Ping", "send Hi", "on Ping", "on Hi", "{Ping}", "{Hi}"];

  it.each([
    ["its lost message is renamed", 3, lossy, renamed, "has no message Ping"],
    ["the loss excludes its message", 3, lossy, ["{Ping}", "{Other}"], "which is no fix"],
    ["its forged value is renamed", 3, forging, ["| No", "| Nay"], "cannot forge"],
    ["no process is Byzantine", 3, forging, ["atOnce: 1", "atOnce: 0"], "is inconclusive"],
    ["its message cannot be forged", 3, forging, ["atOnce: 1", "atOnce: 1, forges: {}"], "cannot forge"],
    ["the receiver refuses the forgery", 0, forging, ["on Vote", "on Vote when msg.v = Yes"], "passes on"],
    ["the receiver's body refuses it", 0, forging, ["got := msg.v", "require msg.v = Yes; got := msg.v"], "passes on"],
  ])("if %s, exits with %i", async (_, exit, text, edits, answer) => {
    expect(await replayAfter(text, edits)).toEqual({ exit, text: expect.stringContaining(answer) });
  });
});

it.each(["1..2", "{1, 2}", "1..3 where v < 3"])("passes once a pick is narrowed to %s", async (values) => {
  const text = counter("action go when n = 0 { pick v in 1..3; n := v }\nterminal when True\ninvariant Small: n < 3");
  expect(await replayAfter(text, ["1..3;", `${values};`])).toMatchObject({ exit: 0 });
});
