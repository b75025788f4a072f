/** A long log is searched once, and the work for each event does not grow with the log. */
import { describe, expect, it } from "vitest";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { conform } from "../../../../src/traces/logs/index.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { requestOf, verdictOf } from "../../../unit/traces/logs/logs.ts";

const model = `model Journal
param MaxLog = 1
type Slot = 1..MaxLog
message Note { slot: Slot }
network unordered capacity 1000
ghost written: Set<Slot> = {}
define writtenFor(i: Slot) = written
process Node as n[1..1] {
  durable log: Seq<Slot, MaxLog> = []
  action add {
    append len(log) + 1 to log
    insert len(log) into written
    send Note { slot: len(log) } to self
  }
  on Note { assert msg.slot ≠ 30, "unlucky" }
}
fault loss
invariant Written: ∀ n ∈ Node, i ∈ Slot: i ≤ len(n.log) → n.log[i] ∈ writtenFor(i)
step invariant AppendOnly: ∀ n ∈ Node: n.log[1..len(old(n.log))] = old(n.log)
`;

/** Checks a log of `length` appends, after which the notes in `received` arrive. */
function check(length: number, received: readonly number[] = []) {
  const logged = { variables: ["log"], args: false, msg: true, pre: false, faults: true, steps: true };
  const note = (slot: number) => ({ message: "Note", from: "n1", to: "n1", fields: { slot } });
  const append = (at: number) => ({
    input: "add",
    set: { log: { "#keep": at, "#append": [at + 1] } },
    msg: { sent: [note(at + 1)] },
  });
  const events = [
    ...Array.from({ length }, (_, at) => append(at)),
    ...received.map((slot) => ({ action: "on Note", msg: { received: note(slot) } })),
  ];
  return checkEvents(model, ["MaxLog"], logged, events);
}

/** Checks the events of `n1`, and counts how often the log is read. */
function checkEvents(model: string, grow: readonly string[], logged: object, events: readonly object[]) {
  const lines = [
    { trace: "lockstep/2", model: "Journal", constants: {}, grow, nodes: ["n1"], logged, order: ["lines"] },
    ...events.map((event, at) => ({ node: "n1", i: at + 1, action: null, ...event })),
    { end: { n1: events.length } },
  ];
  const request = requestOf(model, lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  let readings = 0;
  // A look at the first bytes, for the encoding, is no reading.
  function* open() {
    const [bytes] = request.open();
    yield bytes.subarray(0, 16);
    readings++;
    yield bytes.subarray(16);
  }
  const outcome = conform({ ...request, open });
  if (outcome.kind !== "held") throw new Error(verdictOf(outcome));
  const { path, fitted } = outcome.conformance;
  const bounds = Object.fromEntries(fitted.lifted.map(({ name, to }) => [name, to]));
  return { readings, verdict: verdictOf(outcome), path, bounds };
}

it("reads a log once for the survey and once for the search, with linear work for each invariant", {
  tags: "slow",
}, () => {
  const [short, long] = [check(1000), check(2000)];
  for (const one of [short, long]) expect(one).toMatchObject({ readings: 2, verdict: "accepted" });
  for (const [at, { work }] of long.path.invariants.entries())
    expect(work / short.path.invariants[at]!.work).toBeLessThan(2.5);
});

describe("the ids of a long log", () => {
  const modelWith = (type: string, initial: string, update: string, rest = "") => `model Journal
param Ids = 1
param Most = 1
type Id = symmetric v[1..Ids]
process Node as n[1..1] {
  durable ids: ${type} = ${initial}
  action add(id in Id) { ${update} }
  ${rest}
}
`;
  const latest = (rest?: string) => modelWith("Option<Id>", "None", "ids := Some(id)", rest);
  const list = modelWith("Seq<Id, Most>", "[]", "append id to ids");

  /** Checks 1,000 calls of `add`. Without `stateOf`, the state is not logged. */
  function checkIds(model: string, count: number, stateOf?: (id: string, at: number) => unknown) {
    const logged = { variables: stateOf ? ["ids"] : [], args: true, msg: true, pre: false, faults: true };
    const events = Array.from({ length: 1000 }, (_, at) => {
      const id = `id${at % count}`;
      return { action: "add", args: { id }, set: stateOf && { ids: stateOf(id, at) } };
    });
    return checkEvents(model, ["Ids", "Most"], logged, events);
  }

  it.each<[string, string, (id: string, at: number) => unknown]>([
    ["whole values", latest(), (id) => id],
    ["appended items", list, (id, at) => ({ "#keep": at, "#append": [id] })],
    ["inserted items", modelWith("Set<Id>", "{}", "insert id into ids"), (id) => ({ "#insert": [id] })],
    [
      "changed entries",
      modelWith("Map<Id, Bool>", "{ id: False for id in Id }", "ids[id] := True"),
      (id) => ({ "#put": [[id, true]] }),
    ],
  ])("are counted before the only search, in %s", { tags: "slow" }, (_, model, stateOf) => {
    expect(checkIds(model, 100, stateOf)).toMatchObject({ verdict: "accepted", readings: 3, bounds: { Ids: 128 } });
  });

  it("are counted past a value of the wrong type, which the search rejects", () => {
    const outcome = checkIds(list, 100, (id, at) => (at === 5 ? true : { "#keep": at, "#append": [id] }));
    expect(outcome).toMatchObject({ verdict: "rejected", bounds: { Ids: 128 } });
  });

  it("enlarge their type only as the search advances if an action chooses a set of them", () => {
    const model = latest("action check(some in Set<Id>) { }");
    const { verdict, bounds } = checkIds(model, 100, (id, at) => (at === 5 ? "id0" : id));
    expect({ verdict, bounds }).toEqual({ verdict: "rejected", bounds: { Ids: 8 } });
  });

  it("share their restarts with a bound that keeps pace", () => {
    // Each bound is raised 9 times.
    expect(checkIds(list, 1000)).toMatchObject({
      verdict: "accepted",
      readings: 14,
      bounds: { Ids: 1024, Most: 1024 },
    });
  });

  it("follow another bound only twice once they have stopped growing", () => {
    expect(checkIds(list, 3).bounds).toEqual({ Ids: 16, Most: 1024 });
  });
});

it("receives each message of a large network once, and checks its handler's assertion", () => {
  expect(check(50, [1, 50, 20]).verdict).toBe("accepted");
  expect(check(50, [20, 20]).verdict).toBe("rejected");
  expect(check(50, [30]).path.failed?.failure.rule).toBe("assertion");
});

it("finds a known message without a scan of the network", () => {
  const machine = createMachine(modelIn(model.replace("MaxLog = 1", "MaxLog = 20")));
  const [add, ...others] = machine.model.actions;
  let state = machine.initialStates().states[0]!;
  for (let count = 0; count < 20; count++) state = machine.take(state, { action: add! }).steps[0]!.target;
  let tests = 0;
  for (const action of others)
    for (const { envelope: sought } of state.envelopes(0)) {
      const { steps } = machine.take(state, { action, sought, envelope: (one) => ++tests > 0 && one === sought });
      expect(steps).toEqual(machine.take(state, { action, envelope: (one) => one === sought }).steps);
    }
  expect(tests).toBe(40);
});
