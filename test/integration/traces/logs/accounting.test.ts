/** Tests that every event, name and field of a log affects the verdict or is reported. */
import { describe, expect, it } from "vitest";
import { LogItems } from "../../../../src/traces/logs/log/items.ts";
import { LineOrigins } from "../../../../src/traces/logs/log/line-origins.ts";
import { LogErrors } from "../../../../src/traces/logs/log/log-errors.ts";
import { survey } from "../../../../src/traces/logs/log/survey.ts";
import { runConform } from "../../../unit/traces/logs/command-run.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

type Line = Readonly<Record<string, unknown>>;

const modelWith = (network = "fifo capacity 4", more = "") => `model Shop
param Max = 9
message Charge { amount: 1..3 } from Till to Till
network ${network}
state taken: Bool = False
process Till as t[1..2] {
  durable total: 0..Max = 0
  durable marks: Set<1..3> = {}
  action enter when not taken { taken := True }
  action leave when taken { taken := False }
  action add bound total < Max { total += 1 }
  action mark { marks := {1, 2} }
  action order(amount in 1..3) { broadcast Charge { amount } }
  on Charge { }
}
fault crash { total: 1 }
${more}
`;

/** An event belongs to `t1` and gets the next number, unless it says otherwise. A node's fault follows its last event. */
function logOf(lines: readonly Line[], logged: Line = {}, more: Line = {}): string {
  const last: Record<string, number> = { t1: 0, t2: 0 };
  const end = { ...last };
  const numbered = lines.map((line) => {
    if ("gap" in line) return line;
    const node = String(line.node ?? "t1");
    if ("fault" in line) return { node, i: last[node], ...line };
    end[node]! += 1;
    last[node] = Number(line.i ?? last[node]! + 1);
    return { node, i: last[node], ...line };
  });
  const fields = { variables: [], args: false, msg: false, pre: false, faults: true, ...logged };
  const header = {
    trace: "lockstep/1",
    model: "Shop",
    constants: {},
    nodes: ["t1", "t2"],
    logged: fields,
    order: ["lines"],
    ...more,
  };
  return [header, ...numbered, { end }].map((line) => `${JSON.stringify(line)}\n`).join("");
}

/** The verdict, followed by the defects of the log and the warnings about it. */
function resultOf(log: string, model = modelWith()): string {
  const outcome = checkLog(model, log, { limits: { gap: 2 } });
  if (outcome.kind === "refused") return verdictOf(outcome);
  const { damage, attempt } = outcome.conformance;
  return [
    verdictOf(outcome),
    ...damage.map(({ message }) => message),
    ...attempt.unchecked.map(({ text }) => text),
  ].join(": ");
}

const restart = (more: Line = {}) => [
  { fault: "crash", ...more },
  { fault: "restart", ...more },
];
const add = (i: number, total = i) => ({ i, action: "add", set: { total } });
const charge = (amount: number) => ({ message: "Charge", from: "t1", to: "t2", fields: { amount } });
const order = (amount: number) => ({ action: "order", msg: { sent: [charge(amount)] } });
const receive = (amount: number) => ({ node: "t2", action: "on Charge", msg: { received: charge(amount) } });

describe("timestamps", () => {
  const at = (node: string, action: string, from: number, to = from + 1) => ({ node, action, ts: [from, to] });

  it.each<[string, readonly Line[]]>([
    ["nothing", []],
    ["a restart", restart()],
    ["a pause", [{ fault: "pause" }, { fault: "resume" }]],
    ["a wide interval", [at("t1", "add", 1, 100)]],
    ["an event without a time", [{ action: "add" }]],
    [
      "a gap",
      [
        { gap: "t1", from: 1, to: 1 },
        { ...add(2), ts: [1, 2] },
      ],
    ],
  ])("order the events behind %s", (_name, before) => {
    const leavingAt = (time: number) =>
      logOf(
        [...before, at("t1", "enter", 10), at("t2", "enter", 20), at("t2", "leave", 30), at("t1", "leave", time)],
        {},
        { order: ["ts"] },
      );
    expect([resultOf(leavingAt(15)), resultOf(leavingAt(40))]).toEqual(["accepted", "rejected"]);
  });

  it("cannot go backwards across a wide interval", () => {
    const log = logOf([at("t1", "add", 50), at("t1", "add", 1, 100), at("t1", "add", 10)], {}, { order: ["ts"] });
    expect(resultOf(log)).toBe("damaged: according to `ts`, event 3 of t1 happened before event 1");
  });

  it("are compared without reading the rest of the log", () => {
    const events = Array.from({ length: 3000 }, (_, time) => at("t1", "add", time, time + 5));
    const lines = logOf([...restart(), ...events], {}, { order: ["ts"] }).split(/(?<=\n)/);
    let read = 0;
    function* open() {
      for (read = 0; read < lines.length; read++) yield Buffer.from(lines[read]!);
    }
    const items = new LogItems(open, survey(open, new LogErrors(new LineOrigins(["log"])))!);
    const isBefore = (time: bigint) => items.hasEventBefore(0, 0, time * 10n ** 18n);
    expect([isBefore(5n), isBefore(6n), items.at(1, 0)]).toEqual([false, true, undefined]);
    expect(read).toBeLessThan(1000);
  });
});

describe("the events after a gap", () => {
  const [open, closed] = [
    { gap: "t1", from: 2 },
    { gap: "t1", from: 2, to: 3 },
  ];

  it.each<[string, readonly Line[], string]>([
    ["an open gap and a restart", [open, ...restart({ i: 3 })], "unknown"],
    ["an open gap and a restart with an earlier number", [open, ...restart({ i: 1 })], "unknown"],
    ["a closed gap and a restart", [closed, ...restart({ i: 3 })], "rejected"],
    ["a restart inside a closed gap", [closed, ...restart({ i: 2 })], "rejected"],
    ["a gap that is declared twice", [closed, closed], "rejected"],
    ["a gap that includes logged events", [{ gap: "t1", from: 1, to: 4 }], "rejected"],
  ])("are checked after %s", (_name, lines, wrong) => {
    const endingWith = (total: number) => resultOf(logOf([add(1), ...lines, add(4), add(5, total)]));
    expect([endingWith(5), endingWith(1)]).toEqual(["accepted", wrong]);
  });

  it("keep their line order if the gap is declared last", () => {
    const visit = ["enter", "leave"].map((action) => ({ node: "t2", action }));
    expect(resultOf(logOf([add(1), add(4), { action: "enter" }, ...visit, closed]))).toBe("rejected");
  });

  it("must not be missing elsewhere", () => {
    expect(resultOf(logOf([add(1), add(3), { gap: "t1", from: 4 }]))).toBe("rejected: event 2 of t1 is missing");
    expect(resultOf(logOf([add(1), ...restart({ i: 2 })]))).toBe("rejected: event 2 of t1 is missing");
  });
});

describe.each(["fifo", "unordered"])("each copy on a %s network", (network) => {
  const model = modelWith(`${network} capacity 4`, "fault loss { total: 1 }\nfault duplication { total: 1 }");
  const loss = (amount: number) => ({ fault: "loss", msg: charge(amount) });
  const copy = (amount: number) => ({ fault: "duplication", msg: charge(amount) });
  const inQueue = network === "fifo" ? "rejected" : "accepted";

  it.each<[string, readonly Line[], string]>([
    ["lost and received", [order(1), loss(1), receive(1)], "rejected"],
    ["sent again after a loss", [order(1), loss(1), order(1), receive(1)], "accepted"],
    ["overtaken, while another is lost", [order(1), order(2), order(3), loss(3), receive(2)], inQueue],
    ["duplicated when sent again", [...[1, 2, 1].map(order), copy(1), ...[1, 2, 1, 1].map(receive)], "accepted"],
    ["duplicated and overtaken", [order(1), order(2), copy(1), receive(1), receive(2)], inQueue],
    ["duplicated but never sent", [order(1), copy(2)], "rejected"],
  ])("is counted: %s", (_name, lines, expected) => {
    expect(resultOf(logOf(lines, { msg: true }), model)).toBe(expected);
  });

  it.each([
    [2, true, "accepted"],
    [1, true, "rejected"],
    [1, false, "accepted"],
  ])("needs a send that its receiver knows of: clock %i, all faults logged %s", (known, faults, expected) => {
    const sends = [1, 2].map((t1) => ({ ...order(1), vc: { t1 } }));
    const receipts = [1, known].map((t1, at) => ({ ...receive(1), vc: { t1, t2: at + 1 } }));
    expect(
      resultOf(logOf([...sends, ...receipts], { faults: faults || ["crash", "restart"] }, { order: ["vc"] }), model),
    ).toBe(expected);
  });
});

it("rejects the loss of a message that was never sent on a `set` network", () => {
  const losing = (amount: number) =>
    resultOf(logOf([order(1), { fault: "loss", msg: charge(amount) }], { msg: true }), modelWith("set"));
  expect([losing(1), losing(2)]).toEqual(["accepted", "rejected"]);
});

describe("names and fields", () => {
  const steps = { steps: true, variables: ["total", "marks", "taken"] };
  const unfinished = (total: number) => ({ set: { total }, continues: true });
  const marking = (mark: number) => ({ action: "mark", set: { marks: { "#insert": [mark] } } });

  it.each<[string, string, RegExp]>([
    ["an omitted change", logOf([{ action: "add" }], { variables: ["total"] }), /^rejected$/],
    ["an omitted change of a global", logOf([{ action: "enter" }], { variables: ["taken"] }), /^rejected$/],
    [
      "a logged change of a global",
      logOf([{ action: "enter", set: { taken: true } }], { variables: ["taken"] }),
      /^accepted$/,
    ],
    ["a misspelt variable", logOf([add(1)], { variables: ["totl"] }), /^accepted: `totl`.*did you mean `total`/],
    ["a node's misspelt variable", logOf([add(1)], { variables: { t1: ["totl"] } }), /^accepted: `totl`.* of t1/],
    ["variables of no node", logOf([add(1)], { variables: { Till: ["total"] } }), /^accepted: `Till`.*not a node/],
    ["a misspelt key of `logged`", logOf([add(1)], { step: true }), /^accepted: `step`.*did you mean `steps`/],
    ["an unknown watched node", logOf([add(1)], {}, { watched: ["t3"] }), /^accepted: `t3`.*`watched`/],
    ["an unknown node in `end`", logOf([add(1)]).replace('"t2":0', '"t3":4'), /^accepted: `t3` in `end`/],
    [
      "an unknown node in a partition",
      logOf([add(1), { fault: "partition", side: ["t3"] }]),
      /^accepted: `t3` in `side`/,
    ],
    [
      "an unknown lost message",
      logOf([add(1), { fault: "loss", msg: { ...charge(1), message: "Chrage" } }]),
      /^accepted: .*`Chrage`/,
    ],
    [
      "a misspelt field of a delta",
      logOf([{ action: "mark", set: { marks: { "#insert": [1, 2], "#delete": [1] } } }]),
      /^accepted: `#delete` has no effect/,
    ],
    ["an undeclared loss", logOf([order(1), { fault: "loss", msg: charge(1) }]), /^accepted: .*no `fault loss`/],
    [
      "an undeclared duplication",
      logOf([order(1), { fault: "duplication", msg: charge(1) }]),
      /^accepted: .*no `fault duplication`/,
    ],
    ["times without an order", logOf([{ ...add(1), ts: [1, 2] }], {}, { order: [] }), /^accepted: `ts` has no effect/],
    ["the `set` of a crash", logOf([add(1), { fault: "crash", set: { total: 7 } }]), /^accepted: `set` has no effect/],
    ["an input without steps", logOf([{ ...add(1), input: "order" }]), /^accepted: `input` has no effect/],
    ["a handler's unsent message", logOf([receive(1)]), /^rejected$/],
    ["an action's unsent message", logOf([order(2), { ...receive(1), action: "add" }]), /^rejected$/],
    [
      "an action's message",
      logOf([order(1), { ...receive(1), action: "add" }]),
      /^accepted: .*none of its actions is a handler/,
    ],
    ["a step's unsent message", logOf([{ ...receive(1), action: null }], steps), /^accepted: .*has not been sent/],
    ["a wrong step", logOf([{ set: { total: -7 } }], steps), /^rejected$/],
    ["a wrong unfinished step", logOf([unfinished(-7)], steps), /^accepted: a step `continues`/],
    [
      "a wrong step before a pause",
      logOf([unfinished(-7), { fault: "pause" }], steps),
      /^accepted: a step `continues`/,
    ],
    ["a correct unfinished step", logOf([unfinished(1)], steps), /^accepted$/],
    ["a step that a crash interrupts", logOf([unfinished(-7), { fault: "crash" }], steps), /^accepted$/],
    [
      "a continuation's action",
      logOf([{ ...add(1), continues: true }, { action: "leave" }]),
      /^accepted: `action` has no effect/,
    ],
    [
      "the action that continues a restart",
      logOf([{ fault: "crash" }, { fault: "restart", continues: true }, { action: "leave" }]),
      /^accepted: `action` has no effect/,
    ],
    ["a continuation's `pre`", logOf([{ action: "add", continues: true }, { pre: { total: 5 } }]), /^rejected$/],
    ["a set that changes in two parts", logOf([{ ...marking(1), continues: true }, marking(2)]), /^accepted$/],
  ])("are not ignored: %s", (_name, log, expected) => {
    expect(resultOf(log)).toMatch(expected);
  });

  it("leave the check undecided if they have no effect", async () => {
    const { code, doubts } = await runConform(modelWith(), logOf([add(1)], { variables: ["totl"] }));
    expect([code, doubts]).toMatchObject([3, [{ rule: "unchecked-log-data" }]]);
  });
});
