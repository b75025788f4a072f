/** Tests that a ghost field of a message reaches properties, cannot affect behaviour, and is absent from code and logs. */
import { lockstep, type Process, simulate } from "lockstep";
import { describe, expect, it } from "vitest";
import { createMachine, type State, storedEnvelopes } from "../../../src/checker/interpreter/index.ts";
import { createSession } from "../../e2e/docs/session.ts";
import { compare } from "../../unit/checker/engine/differential.ts";
import { diagnose, modelOf } from "../../unit/language/ir/program.ts";
import { inlineModels } from "../conformance/compare/inline-model.ts";
import { check, expectOutcome, holds, invalid, run, violated } from "./faults/check.ts";

const modelFile = inlineModels();

/** `age` is the number of updates that the primary had made when it sent the value that the replica has. */
const replication = (environment: string, handler = "", rest = ""): string => `model Replication
  message Sync {
    value: 0..1,
    ghost age: 0..3
  } from Primary to Replica
  ${environment}
  process Primary as primary {
    volatile updates: 0..3 = 0
    ghost made: 0..3 = 0
    action update when updates < 3 { updates += 1; made += 1; send Sync { value: updates mod 2, age: made } to replica }
  }
  process Replica as replica {
    volatile value: 0..1 = 0
    ghost age: 0..3 = 0
    on Sync { value := msg.value; age := msg.age; ${handler} }
  }
  invariant Parity: replica.value = replica.age mod 2
  invariant Counted: primary.made = primary.updates
  terminal when True
  ${rest}`;
const ordered = "step invariant Ordered: replica.age >= old(replica.age)";

it("carries history to a property", async () => {
  expectOutcome(await check(replication("network fifo", "", ordered)), holds);
  expectOutcome(await check(replication("network unordered", "", ordered)), violated, "Sync{value: 1, age: 1}");
});

/** The steps of a model, without its ghosts. */
function visibleSteps(text: string): ReadonlySet<string> {
  const machine = createMachine(modelOf(text));
  const { variables, networks } = machine.model;
  const visible = (state: State): string => {
    const values = variables.flatMap((one) => (one.storage === "ghost" ? [] : state.get(one, one.process?.members[0])));
    const sent = networks.flatMap(({ id }) => storedEnvelopes(state, id).map(({ fields }) => fields.get(0)));
    return `${values} ${networks[0]!.discipline === "set" ? [...new Set(sent)].sort() : sent}`;
  };
  const states = new Map(machine.initialStates().states.map((state) => [machine.key(state), state]));
  const steps = new Set<string>();
  for (const state of states.values())
    for (const { label, target } of machine.expand(state).steps) {
      steps.add(`${visible(state)} ${label.action.name} ${visible(target)}`);
      states.set(machine.key(target), target);
    }
  return steps;
}

it.each([
  "network set",
  "network unordered capacity 2 overflow drop fault loss",
  "network unordered capacity 3 fault duplication { total: 1 }",
  "network fifo capacity 1 overflow block fault duplication",
  "network unordered capacity 0",
  "network unordered fault byzantine { of: Primary }",
])("changes no step with %s", (environment) => {
  const text = replication(environment);
  const plain = text
    .replace(/,\s+ghost age: 0..3/, "")
    .replace(", age: made", "")
    .replace("age := msg.age;", "");
  expect(visibleSteps(text)).toEqual(visibleSteps(plain));
  expect(compare(modelOf(text), 100).difference).toBeUndefined();
});

const rulesOf = (text: string): readonly string[] => diagnose(text).map(({ rule }) => rule);

it.each([
  "value := msg.age mod 2",
  "if msg.age > 1 { value := 0 }",
  "require msg.age > 1",
  "let n = msg.age; value := n mod 2",
  "require sent(Sync { age: 1 })",
  "for n in 1..msg.age { value := 0 }",
])("cannot be read by `%s`", (code) => {
  expect(rulesOf(replication("network set", code))).toEqual(["ghost-read"]);
});

it("cannot be read by a guard, a definition that code uses, or through the whole message", () => {
  const text = replication("network set");
  expect(rulesOf(text.replace("on Sync", "on Sync when msg.age > 0"))).toEqual(["ghost-read"]);
  expect(rulesOf(replication("network set", "require isOld", "define isOld = sent(Sync { age: 1 })"))).toEqual([
    "ghost-read",
  ]);
  expect(rulesOf(replication("network set", "let all = msg; value := all.age"))).toEqual(["unknown-field"]);
  expect(rulesOf(text.replace("value: updates mod 2", "value: made mod 2"))).toEqual(["ghost-read"]);
});

it.each([
  ['assert msg.age > 0, "was made"', ""],
  ["if msg.age > age { age := msg.age }", ""],
  ["require msg = { value: 1 } and sent(Sync { value: 1 })", ""],
  ["", "invariant Sent: replica.age = 0 or sent(Sync { age: replica.age })"],
])("allows `%s%s`", (code, rest) => {
  expect(rulesOf(replication("network set", code, rest))).toEqual([]);
});

it.each([
  [replication("network set capacity 3"), "would fill the capacity"],
  [replication("network unordered capacity 1 overflow drop fault duplication"), "delivery of a duplicate"],
  [replication("fault attacker"), "would overhear it"],
  ["model M message V { ghost g: Bool } network synchronous rounds 1 process P as p { on round { } }", "`inbox`"],
  ["model M state s: { ghost g: Bool } = { g: True }", "a field of a record"],
])("is refused where it could affect behaviour (%#)", (text, reason) => {
  expect(diagnose(text)).toMatchObject([{ rule: "ghost-field", message: expect.stringContaining(reason) }]);
});

it("leaves `ghost` a valid name of a field, and is kept by `fmt`", async () => {
  const session = createSession(300);
  session.files.set("m.spec", "model M\nmessage V {ghost: Bool,ghost   g: Bool}\n");
  expect((await session.run(["fmt", "m.spec"])).output).toContain("message V { ghost: Bool, ghost g: Bool }");
});

describe("code and logs", () => {
  const Primary: Process = {
    recover: () => ({ updates: 0 }),
    inputs: () => [{ type: "update" }],
    step: ({ updates }, { type }) =>
      type === "update" && updates < 3
        ? { state: { updates: updates + 1 }, send: [{ type: "Sync", to: "replica", value: (updates + 1) % 2 }] }
        : undefined,
  };
  const Replica: Process = {
    recover: () => ({ value: 0 }),
    step: (_state, { type, value }) => (type === "Sync" ? { state: { value } } : undefined),
  };
  const processes = { Primary, Replica };
  const claim = "reachable Latest: replica.age = 3";

  it("`compare` matches messages without the field, and checks the design with it", async () => {
    const { reachable } = await lockstep(
      modelFile(replication("network fifo", 'assert msg.age > 0, "was made"', `${ordered} ${claim}`)),
      processes,
    );
    expect(reachable).toMatchObject({ undecided: ["Latest"] });
    await expect(lockstep(modelFile(replication("network unordered", "", ordered)), processes)).rejects.toThrow(
      "Ordered",
    );
  });

  it("`simulate` evaluates nothing that depends on the field", async () => {
    const model = modelFile(replication("network fifo", 'assert msg.age > 0, "was made"', ordered));
    expect(await simulate({ model, processes }, { seeds: 3 })).toMatchObject({ runs: 3 });
  });

  it("`conform` evaluates only the other properties, and `types` leaves the field out", async () => {
    const session = createSession(300);
    session.files.set("m.spec", replication("network fifo", "", "property Grows: always replica.age <= primary.made"));
    const message = { message: "Sync", from: "primary", to: "replica", fields: { value: 1 } };
    const logged = { variables: [], args: false, msg: true, pre: false, faults: true };
    const lines = [
      {
        trace: "lockstep/1",
        model: "Replication",
        constants: {},
        nodes: ["primary", "replica"],
        logged,
        order: ["lines"],
      },
      { node: "primary", i: 1, action: "update", msg: { sent: [message] } },
      { node: "replica", i: 1, action: "on Sync", msg: { received: message } },
      { end: { primary: 1, replica: 1 } },
    ];
    session.files.set("run.ndjson", lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
    const outcome = await session.run(["conform", "m.spec", "run.ndjson"]);
    expectOutcome(outcome, holds, "Parity, Grows: it depends on a ghost field");
    expect(outcome.text).toContain("1 property in 3 states: Counted");
    const { output } = await session.run(["types", "m.spec"]);
    expect(output).toContain("value");
    expect(output).not.toMatch(/\bage\b/);
  });
});

it("suggests a record for a set of names that have different types", () => {
  const text = `model M state log: Seq<Bool, 2> = [] state commit: 0..2 = 0
    action report { let all = { log, commit }; commit := all.commit; log := all.log }`;
  expect(diagnose(text)).toMatchObject([
    { rule: "type-mismatch", hint: "for a record, write `{ log: log, commit: commit }`" },
  ]);
});

it("stays a ghost in an included model", async () => {
  const including = (handler: string): string => `model Whole include Replication as R terminal when True
    ${replication("network fifo", handler)}`;
  expectOutcome(await run(including(""), "--model", "Whole"), holds, "R.Parity");
  expectOutcome(await run(including("require msg.age > 0"), "--model", "Whole"), invalid, "ghost-read");
});
