/** Tests which steps rule out a deadlock, in every kind of search. */
import { describe, expect, it } from "vitest";
import { runLine } from "../apps/cli/option-effects.ts";

const run = (text: string, flags = "") => runLine(`m.spec -w 1 ${flags}`.trim(), { "m.spec": `model M\n${text}` });

const workers = (action: string) => `type Worker = symmetric w[1..2]
state idle: Set<Worker> = Worker
state jobs: 0..2 = 0
${action}`;

const client = (network: string, ask: string, handler: string) => `message Ask from Client to Server
network ${network}
process Server as server { durable seen: 0..1 = 0  ${handler} }
process Client as client { durable asks: 0..1 = 0  ${ask} }`;
const neverReads = "on Ask when seen = 1 { }";
const askOnce = "action ask when asks = 0 { asks := 1; send Ask to server }";

const drawing = (action: string) => workers(`type Id = symmetric id[1..2]\nstate ids: Set<Id> = {}\n${action}`);
const take = "pick w in idle; remove w from idle";

const giving = (
  network: string,
  give: string,
  handler = "on Job when not busy { busy := True }",
) => `type Id = symmetric id[1..1]
message Job { n: 0..2, id: Option<Id>, rest: { all: Set<Id>, log: Seq<Bool, 1>, pair: (Bool, Main) } } from Main to Worker
network ${network}
process Main as main { durable jobs: 0..2 = 0  durable last: Option<Id> = None  action give ${give} }
process Worker as worker { durable busy: Bool = False  ${handler} }`;
const sendJob = (n: string) =>
  `send Job { n: ${n}, id: None, rest: { all: {}, log: [], pair: (True, self) } } to worker`;
const giveNext = `bound jobs < 2 { jobs += 1; ${sendJob("jobs")} }`;

const pool = (body: string) => `state pool: { idle: Set<1..2>, jobs: 0..2 } = { idle: {1, 2}, jobs: 0 }
define free = pool.idle
action assign bound pool.jobs < 2 { pool.jobs += 1; ${body} }`;

const deadlocking = {
  "a refused handshake with a field that is out of range": giving(
    "unordered capacity 0",
    giveNext,
    "durable got: 0..2 = 0  on Job when got < 2 { got += 1 }",
  ),
  "a blocked send with a field that is out of range": giving("fifo capacity 1 overflow block", giveNext),
  "a refused handshake with a `fresh` field": giving(
    "unordered capacity 0",
    "{ pick j in fresh(Id); last := Some(j); send Job { n: 0, id: Some(j), rest: { all: {}, log: [], pair: (True, self) } } to worker }",
  ),
  "an empty `pick` after a range error in another field": pool("pick w in free; remove w from pool.idle"),
  "an empty `pick` after the last `fresh` value": drawing(
    `action assign { pick j in fresh(Id); ${take}; ids := ids ∪ {j} }`,
  ),
  "an empty `pick` in a procedure that is given a `fresh` value":
    drawing(`procedure give(j: Id) { ${take}; ids := ids ∪ {j} }
action assign { pick j in fresh(Id); give(j) }`),
  "an empty `pick` between a `fresh` value and a test of it": drawing(
    `action assign { pick j in fresh(Id); ${take}; require j notin ids; ids := ids ∪ {j} }`,
  ),
  "an empty `pick` after a range error": workers(`action assign bound jobs < 2 { jobs += 1; ${take} }`),
  "a `require` of a value that a loop computes, after a range error": workers(`action assign bound jobs < 2 {
  jobs += 1
  var last: 0..3 = 0
  var earlier: 0..3 = 0
  for i in 1..2 { earlier := last; last := 1 }
  require earlier = 0 or idle != {}
  if idle != {} { ${take} }
}`),
  "a `require` after an overflow": client(
    "unordered capacity 1",
    "action ask bound asks < 1 { send Ask to server; require asks = 0; asks := 1 }",
    neverReads,
  ),
  "a `require` after a query and a send that is cut": `message Note from Client to Server
${client("set capacity 1 overflow bound", `${askOnce} action note { if sent(Ask) { send Note to server }; require asks = 0 }`, "on Note { }")}`,
  "a restart that would block after a send that is cut": `${client(
    "unordered capacity 1 overflow bound",
    `${askOnce} on restart { send Ask to server; require asks = 0 }`,
    neverReads,
  )}
fault crash { of: Client, total: 1 }
fair weak restart
terminal when up(client) and client.asks = 1`,
  "a redelivery that changes only a ghost": client(
    "set",
    askOnce,
    "ghost odd: Bool = False  on Ask { seen := 1; odd := not odd }",
  ),
  "a redelivery that would change only a ghost behind a bound": client(
    "set",
    askOnce,
    "ghost count: 0..1 = 0  on Ask bound seen < 1 { seen := 1; count += 1 }",
  ),
  "a redelivery that would send the same message behind a bound": `message Answer from Server to Client
${client("set capacity 3 overflow bound", `${askOnce} on Answer { }`, "on Ask bound seen < 1 { reply Answer; require seen >= 0; seen := 1 }")}`,
  "an empty `pick` behind a bound": workers(
    "action assign bound jobs < 2 { pick w in idle; remove w from idle; jobs += 1 }",
  ),
  "a `require` in a procedure behind a bound": workers(`procedure take() { require jobs < 2 }
action assign bound jobs < 2 { take(); jobs += 1 }`),
  "a blocked send behind a bound": client(
    "unordered capacity 1 overflow block",
    "action ask bound asks < 1 { send Ask to server; asks += 1 }",
    neverReads,
  ),
  "a `require` after a send that is cut": client(
    "unordered capacity 1 overflow bound",
    "action ask { send Ask to server; require asks = 0; asks := 1 }",
    neverReads,
  ),
  "a receiver of a handshake that would block behind its bound": client(
    "unordered capacity 0",
    "action ask { send Ask to server }",
    "on Ask bound seen < 1 { require seen = 0; seen += 1 }",
  ),
  "a redelivery that changes nothing": client("set", askOnce, "on Ask { seen := 1 }"),
  "a redelivery that would change nothing behind a bound": client(
    "set",
    askOnce,
    "on Ask bound seen < 1 { seen := 1 }",
  ),
  "a redelivery that sends the same message": `message Answer from Server to Client
${client("set", `${askOnce} on Answer { }`, "on Ask { reply Answer }")}`,
};

const going = {
  "a handshake that is accepted for its field": giving(
    "unordered capacity 0",
    `bound jobs < 1 { jobs += 1; ${sendJob("jobs")} }`,
    "on Job when msg.n > 0 { }",
  ),
  "a send of what a full `network set` already has": giving(
    "set capacity 1 overflow block",
    `bound jobs < 1 { jobs += 1; ${sendJob("2")} }`,
  ),
  "a `pick` from a field that the step has filled": pool("pool.idle := {1}; pick w in free; pool.idle := {}"),
  "a `pick` from a record that the step has replaced": pool(
    "pool := pool with { idle: {1} }; pick w in pool.idle; pool.idle := {}",
  ),
  "a body that completes": workers("action assign bound jobs < 2 { pick w in idle; jobs := min(jobs + 1, 2) }"),
  "a range error": workers("action assign bound jobs < 2 { pick w in idle; jobs += 1 }"),
  "the last `fresh` value": drawing("action assign { pick j in fresh(Id); pick w in idle; ids := ids ∪ {j} }"),
  "a test of a `fresh` value": drawing("action assign { pick j in fresh(Id); require j notin ids; ids := ids ∪ {j} }"),
  "a `require` of a value that is out of range": workers(
    "action assign bound jobs < 2 { jobs += 1; require jobs != 2 or idle != {} }",
  ),
  "a `return` before a block": workers(`action assign bound jobs < 2 { jobs += 1; if idle = {} { return }; ${take} }`),
  "a `pick` from what the step has added": workers(
    `action assign bound jobs < 2 { jobs += 1; idle := Worker; ${take}; idle := {} }`,
  ),
  "a redelivery that changes a ghost and a field": client(
    "set",
    askOnce,
    "ghost odd: Bool = False  on Ask { seen := 1 - seen; odd := not odd }",
  ),
  "a failed assertion": workers('action assign bound jobs < 2 { pick w in idle; assert jobs < 2, "room"; jobs += 1 }'),
  "one branch of several": workers("action assign bound jobs < 2 { pick n in 0..3; require n = 3; jobs += 1 }"),
  "a body that needs the message that has no room": `message Note from Client to Server
${client(
  "set capacity 1 overflow bound",
  "action note when asks = 0 { asks := 1; send Note to server } action ask when asks = 1 { send Ask to server; require sent(Ask) }",
  "on Ask { } on Note { }",
)}`,
  "a redelivery that changes the state": client("set", askOnce, "on Ask { seen := 1 - seen }"),
  "an idle action": `${client("set", askOnce, "on Ask { seen := 1 }")}\naction idle { }`,
  "a redelivery that a bound cuts": client("set", askOnce, "on Ask bound seen < 1 { seen += 1 }"),
};

const searches = ["", "--engine interpreter", "--reduce auto", "--symmetry auto", "--exact"];

describe.each(searches)("with the options `%s`", (flags) => {
  it.each(Object.entries(deadlocking))("%s is a deadlock", async (_name, text) => {
    expect(await run(text, flags)).toMatchObject({ exit: 11, errors: "" });
  });

  it.each(Object.entries(going))("%s is no deadlock and no error", async (_name, text) => {
    const { checks } = JSON.parse((await run(text, `--json ${flags}`)).output);
    expect(checks.slice(0, 2)).toMatchObject([
      { name: "no deadlock", verdict: "holds" },
      { name: "no model error", verdict: "holds" },
    ]);
  });
});

it.each(Object.entries(deadlocking))("walks find %s", async (_name, text) => {
  expect((await run(text, "--simulate --walks 5")).exit).toBe(11);
});

it("explains what blocks the body, and which handlers change nothing", async () => {
  expect((await run(deadlocking["an empty `pick` behind a bound"])).output).toContain("nothing to pick for w");
  expect((await run(deadlocking["a `require` after a send that is cut"])).output).toContain("asks = 0 is false");
  expect((await run(deadlocking["a redelivery that changes nothing"])).output).toMatch(
    /server +on Ask +delivering its messages again changes nothing/,
  );
});

it.each(["compiled", "interpreter"])(
  "a step that would block is neither enabled nor counted as cut (%s)",
  async (engine) => {
    const text = `${deadlocking["an empty `pick` behind a bound"]}
terminal when jobs = 2
invariant Disabled: enabled(assign) = (idle != {})`;
    const { results } = JSON.parse((await run(text, `--json --engine ${engine}`)).output);
    expect(results).toMatchObject([{ verdict: "holds", cut: 0 }]);
  },
);
