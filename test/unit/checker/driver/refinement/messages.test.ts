/** Tests abstract models with messages: their verdicts on both evaluators, their explanations, and what is refused. */
import { describe, expect, it } from "vitest";
import { explainFinding } from "../../../../../src/checker/counterexample/index.ts";
import { diagnose, modelOf } from "../../../language/ir/program.ts";
import { check, summary } from "../../search/liveness/check.ts";

const shared = (order: string) => `
type Value = symmetric v[1..2]
message Put { value: Value } from Writer | Admin to Front
message Stored { value: Value } from Front to Writer | Admin
${order}`;
const writer = "process Writer as w[1..2] { action put(value in Value) { send Put { value } to front } }";
const admin = "process Admin as admin { action put { pick value in Value\n send Put { value } to front } }";

const spec = `model Spec ${shared(`${writer}\n${admin}`)}
network set
state cell: Option<Value> = None
process Front as front {
  on Put when cell = None { cell := Some(msg.value) }
  action tell when cell != None { broadcast Stored { value: cell.value } }
}
terminal when True
`;

/** Declares its processes in another order than the specification. */
const store = `model Store ${shared(`${admin}\n${writer}`)}
message Write { value: Value } from Front to Disk
message Written { value: Value } from Disk to Front
network set carries Put, Stored
network unordered capacity 1 overflow drop
process Front as front {
  on Put { send Write { value: msg.value } to disk }
  on Written { broadcast Stored { value: msg.value } }
}
process Disk as disk {
  durable cell: Option<Value> = None
  on Write { if cell = None { cell := Some(msg.value) }; reply Written { value: cell.value } }
}
refines Spec with { cell = disk.cell }
terminal when True
`;

type Edit = readonly [from: string, to: string];

function edited(text: string, edits: readonly Edit[]): string {
  for (const [from] of edits) expect(text).toContain(from);
  return edits.reduce((result, [from, to]) => result.replace(from, to), text);
}
const pair = (concrete: readonly Edit[] = [], abstract: readonly Edit[] = []): string =>
  edited(spec, abstract) + edited(store, concrete);

const inWriter = (text: string): Edit => ["w[1..2] {", `w[1..2] { ${text}\n`];
const early: Edit = ["to disk }", "to disk; broadcast Stored { value: msg.value } }"];
const fairSpec: Edit = ["terminal", "fair weak tell\nterminal"];
/** So many possible envelopes that the concrete network is not a bitset. */
const large: readonly Edit[] = [
  [
    "network set carries Put, Stored",
    "message Log { n: 0..9999 } from Disk to Disk\nnetwork set carries Put, Stored, Log",
  ],
  ["  on Write {", "  action log { send Log { n: 7 } to self }\n  on Log { }\n  on Write {"],
];

describe.each(["compiled", "interpreter"] as const)("the %s engine", (engine) => {
  it.each<[string, string, RegExp]>([
    ["several senders and a broadcast", pair(), /^Spec: holds$/],
    ["an early answer", pair([early]), /^Spec: violated/],
    ["an answer with another value", pair([["value: cell.value", "value: msg.value"]]), /^Spec: violated/],
    [
      "an answer to only some receivers",
      pair([["broadcast Stored { value: msg.value }", "send Stored { value: msg.value } to Writer"]]),
      /^Spec: violated/,
    ],
    ["a large concrete network", pair(large), /^Spec: holds$/],
    ["an early answer on a large concrete network", pair([...large, early]), /^Spec: violated/],
    ["a fair answer that is never sent", pair([], [fairSpec]), /^Spec: violated \d+\+/],
    [
      "a fair answer that is sent",
      pair(
        [
          ["unordered capacity 1 overflow drop", "set"],
          ["terminal", "fair weak deliver Written\nterminal"],
        ],
        [fairSpec],
      ),
      /^Spec: holds$/,
    ],
  ])("judges %s", async (_, text, expected) => {
    expect(summary(await check(modelOf(text), { engine, continue: false }))).toMatch(expected);
  });
});

describe("the explanation", () => {
  const imageOf = async (text: string) => {
    const { verdict, machine } = await check(modelOf(text), { continue: false });
    return explainFinding(verdict.findings[0]!, machine).image!;
  };

  it("shows messages, and the guard of the action that sends them", async () => {
    const { changes, nearest, after } = await imageOf(pair([early]));
    expect(changes).toEqual([expect.stringMatching(/^front ─Stored\{value: v.\}→ admin, w1, w2$/)]);
    expect(nearest).toMatchObject({
      action: "front.tell",
      sends: "Stored",
      refusal: { reason: "cell != None is false" },
    });
    expect(after.groups).toEqual([{ owner: "", values: ["cell = None"] }]);
    expect(after.inFlight).toContain(changes[0]);
  });

  it("shows the message that the specification would send instead", async () => {
    const { changes, nearest } = await imageOf(
      pair([
        ["value: cell.value", "value: msg.value"],
        ["unordered capacity 1 overflow drop", "set"],
      ]),
    );
    expect(nearest).toMatchObject({ action: "front.tell", instead: [expect.stringContaining("─Stored")] });
    expect(nearest?.instead).not.toEqual(changes);
  });

  it("names the message that the nearest handler receives", async () => {
    const { nearest } = await imageOf(
      pair([["if cell = None { cell := Some(msg.value) }", "cell := Some(msg.value)"]]),
    );
    expect(nearest?.action).toMatch(/^front\.on Put\{value: v.\} from \w+$/);
  });
});

describe("what would hide a behaviour from a user", () => {
  const adding = (text: string): Edit => ["terminal", `${text}\nterminal`];

  it.each<[string, string, string]>([
    ["a missing message", pair([], [adding("message Gone from Front to Admin")]), "but this model has none"],
    [
      "an abstract queue",
      pair([], [["network set", "message Tock\nnetwork set carries Put, Stored\nnetwork fifo"]]),
      "it does not keep",
    ],
    ["an abstract capacity", pair([], [["network set", "network set capacity 3"]]), "it does not keep"],
    [
      "a concrete capacity",
      pair([["set carries", "set capacity 3 overflow drop carries"]]),
      "this model does not keep",
    ],
    ["a concrete bag", pair([["carries Put, Stored", "carries Stored"]]), "this model does not keep"],
    [
      "another field",
      pair([
        ["Stored { value: Value }", "Stored { value: Value, late: Bool }"],
        ["Stored { value: msg.value }", "Stored { value: msg.value, late: True }"],
      ]),
      "{ value } there, but { value, late } here",
    ],
    [
      "a wider field",
      pair(
        [adding("message Size { n: 0..2 } from Front to Admin"), ["Put, Stored", "Put, Stored, Size"]],
        [adding("message Size { n: 0..1 } from Front to Admin")],
      ),
      "`n` is 0..1 there, but 0..2 here",
    ],
    ["another sender", pair([["from Front to Writer", "from Front | Disk to Writer"]]), "`from` is Front there"],
    ["a Byzantine sender", pair([adding("fault byzantine { of: Front }")]), "can be Byzantine"],
    [
      "another request",
      pair([
        adding("message Wipe from Writer to Disk"),
        ["  on Write {", "  on Wipe { }\n  on Write {"],
        inWriter("action wipe { send Wipe to disk }"),
      ]),
      "it sends Wipe",
    ],
    ["another reply", pair([adding("message Maybe from Front to Writer")]), "it can receive Maybe"],
    [
      "a caller with a guard",
      pair([["put(value in Value) {", "put(value in Value) when not sent(Put) {"]]),
      "cannot send every Put",
    ],
    ["a caller with fewer values", pair([["put(value in Value)", "put(value in {v1})"]]), "cannot send every Put"],
    ["a caller with a shared field", pair([inWriter("shared busy: Bool = False")]), "shares `busy`"],
    ["an urgent specification", pair([], [["action tell", "urgent action tell"]]), "depends on time"],
  ])("refuses %s", (_, text, message) => {
    expect(diagnose(text)).toContainEqual(
      expect.objectContaining({ rule: "refinement", message: expect.stringContaining(message) }),
    );
  });

  it.each<[string, string]>([
    ["a caller with a bound", pair([["put(value in Value) {", "put(value in Value) bound not sent(Put from self) {"]])],
    ["a caller that records its answers", pair([inWriter("ghost told: Bool = False\n on Stored { told := True }")])],
    [
      "faults inside the component",
      pair([adding("fault loss { of: Write }\nfault crash { of: Disk, total: 1 }\nfault byzantine { of: Disk }")]),
    ],
    [
      "any client for one that is not a caller",
      pair(
        [adding("message Maybe from Front to Writer")],
        [inWriter("durable busy: Bool = False\n on Stored { }")],
      ).replace("disk.cell }", "disk.cell, Writer.busy = False }"),
    ],
  ])("accepts %s", (_, text) => {
    expect(diagnose(text)).toEqual([]);
  });
});

describe("a system that includes the specification", () => {
  const system = (code: string, parts = pair(), bindings = "Writer = App") => `${parts}
model System
include Spec as Cell with { ${bindings} }
process App as app[1..2] {
  durable done: Bool = False
  ghost seen: Bool = False
  action put(value in Cell.Value) when not done { done := True; send Cell.Put { value } to Cell.front }
  ${code}
}
define isSet = Cell.cell != None
invariant Written: sent(Cell.Stored) => isSet`;
  const restrict: Edit = ["put(value in Value) {", "put(value in Value) when not sent(Put) {"];

  it.each([
    [
      "reads its variable in a guard",
      system("on Cell.Stored when Cell.cell != None { }"),
      "cannot use its `Cell.cell`",
    ],
    ["reads it through a definition", system("action peek { done := isSet }"), "cannot use its `Cell.cell`"],
    ["reads it at a restart", `${system("on restart { done := isSet }")}\nfault restart { of: App }`, "cannot use"],
    ["writes it", system("action wipe { Cell.cell := None }"), "cannot use its `Cell.cell`"],
    [
      "replaces a process that is not a caller",
      system("on Cell.Stored { }", pair([restrict, inWriter("on Stored { }")], [restrict, inWriter("on Stored { }")])),
      "only with what Writer does",
    ],
  ])("is refused if it %s", (_, text, message) => {
    expect(diagnose(text)).toMatchObject([{ rule: "refinement", message: expect.stringContaining(message) }]);
  });

  it.each([
    ["only observes its variable", system('on Cell.Stored { seen := isSet; assert isSet, "stored" }')],
    ["has faults", `${system("")}\nfault crash { of: App, total: 1 }`],
    ["reads a model that nothing refines", system("action peek { done := isSet }", spec)],
  ])("is accepted if it %s", (_, text) => {
    expect(diagnose(text)).toEqual([]);
  });
});
