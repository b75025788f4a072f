/** Tests the guided walks that follow a pass, with the sizes under `cut by` raised by one. */

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { checkResult as check } from "../../../check-result.ts";
import { stoppingAt } from "../../../supervised.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { repeatCommand } from "../../../verdict-text.ts";
import { observe } from "./jobs/fake-queue.ts";
import { runLine } from "./option-effects.ts";

/** `rest` adds properties and configurations. */
const counter = (rest: string) => `model Counter
param Max = 2
state n: 0..Max = 0
action up bound n < Max { n += 1 }
invariant Within: n <= Max
${rest}
`;
const low = "invariant Low: n <= 2";

/** Two items overtake each other only if both are in flight. */
const link = (network: string, rest = "") => `model Link
param Slots = 1
message Data { number: 1..2 } from Sender to Receiver
${network}
process Sender as sender {
  durable next: 1..3 = 1
  action post when next <= 2 { send Data { number: next } to receiver; next += 1 }
}
process Receiver as receiver {
  durable last: 0..2 = 0
  on Data { last := msg.number }
}
step invariant InOrder: receiver.last >= old(receiver.last)
terminal when sender.next = 3
${rest}
`;
const accept = "// lockstep-ignore size-dependent: the link holds one frame";

const run = (text: string, flags = "") => runLine(`m.spec ${flags}`.trim(), { "m.spec": text });

/** `passed` has the sizes of walks without a violation, and `failed` those of the violation. */
async function outcome(text: string, flags = "") {
  const { exit, output } = await run(text, `${flags} --json`.trim());
  const result = JSON.parse(output).results.at(-1);
  const warnings = result.warnings?.map((one: { message: string }) => one.message);
  const [passed, failed] = [result.beyondBounds?.set, result.growth?.trials[1].set];
  const except = result.beyondBounds?.except;
  return { exit, passed, except, failed, warnings: warnings?.length ? warnings : undefined };
}

const againOf = (output: string): string => repeatCommand(output).replace(/^check /, "");

describe("a violation beyond a bound", () => {
  it.each([
    ["a bound", counter(low), 12, { Max: 3 }],
    [
      "a constraint",
      "model M\nparam Max = 1\nstate n: 0..9 = 0\naction up { n += 1 }\nconstraint n <= Max\ninvariant Low: n <= 2",
      12,
      { Max: 2 },
    ],
    ["a capacity", link("network unordered capacity Slots overflow bound"), 12, { Slots: 2 }],
    ["a written capacity", link("network unordered capacity 1 overflow bound"), 12, { "network.capacity": 2 }],
    ["an assertion", counter('action look { assert n <= 2, "too high" }'), 14, { Max: 3 }],
  ])("fails for %s, with a command and a trace that reproduce it", async (_name, text, exit, failed) => {
    expect(await outcome(text)).toEqual({ exit, failed });
    expect((await run(text, "--grow=")).exit).toBe(0);
    const { output } = await run(text);
    expect(output).toContain(`fails with ${Object.entries(failed)[0]!.join("=")}: `);
    expect((await runLine(`${againOf(output)} --grow=`, { "m.spec": text })).exit).toBe(exit);
    const saved = await run(text, "--trace-out t.json");
    const replayed = await runLine("--replay t.json", { ...saved.files, "m.spec": text });
    expect([replayed.exit, replayed.output]).toEqual([exit, expect.stringContaining("still")]);
  });

  it("names only the sizes that its trace needs", async () => {
    const text = counter(`param Other = 1\nstate m: 0..Other = 0\naction more bound m < Other { m += 1 }\n${low}`);
    expect(await outcome(text)).toEqual({ exit: 12, failed: { Max: 3 } });
  });

  it("raises the user's values, and checks only the selected properties", async () => {
    const text = counter(`${low}\ninvariant Natural: n != 4`);
    expect(await outcome(text, "--set Max=1")).toEqual({ exit: 0, passed: { Max: 2 } });
    expect(await outcome(text, "--only Natural")).toEqual({ exit: 0, passed: { Max: 3 } });
    const { output } = await run(text, "--only Natural --set Max=3");
    expect(againOf(output)).toBe("m.spec --set Max=4 --only Natural");
  });

  it("finds one of a refinement, in a variant", async () => {
    const text = `model Small\nstate k: 0..9 = 0\naction up when k < 2 { k += 1 }\nterminal when True
${counter("")}model Checked from Counter\nrefines Small with { k = n }`;
    expect(await outcome(text, "--model Checked")).toEqual({ exit: 12, failed: { Max: 3 } });
  });

  it("is found however deep the bound lies", async () => {
    expect(await outcome(counter("invariant Byte: n < 256"), "--set Max=255")).toEqual({
      exit: 12,
      failed: { Max: 256 },
    });
  });

  it("says whose counts it shows, and gives the line that declares a limit", async () => {
    const { output } = await run(counter(low));
    expect(output).toContain("no violation before the sizes were raised");
    expect(output.replace(/\s+/g, " ")).toMatch(
      /`assume Max <= 2`; to check only within the bounds, use `--grow ""` repeat it: /,
    );
    expect((await check({ file: "m.spec", text: counter(low) })).report).toMatch(/`grow:\s+\[\]`\n/);
    expect((await run(counter(low), "--grow Max")).output).not.toContain("assume");
  });

  it("is the same for any number of workers and any seed", async () => {
    const text = counter(
      "state m: 0..7 = 0\naction mix(k in 0..7) { m := (m + k * n) mod 8 }\ninvariant I: n + m < 10",
    );
    const traces = [{ workers: 1 }, { workers: 2, seed: 7 }].map(
      async (one) => (await check({ file: "m.spec", text }, one)).trace,
    );
    const [first, second] = await Promise.all(traces);
    expect(first).toBeDefined();
    expect(second).toEqual(first);
  });
});

describe("the limits of a specification", () => {
  const log = (step: string) => `model Log
param MaxEntries = 2
state length: 0..9 = 0
action add bound length < MaxEntries { length += 1 }
model Primary
param Max = 3
state n: 0..Max = 0
state written: 0..9 = 0
action write bound n < Max - 1 { n += 1; written += ${step} }
refines Log with { length = written }`;

  it("do not include the bound of an abstract model", async () => {
    expect(await outcome(log("1"), "--model Primary")).toEqual({ exit: 0, passed: { Max: 4 } });
    expect(await outcome(log("if n = 3 then 2 else 1"), "--model Primary")).toEqual({ exit: 12, failed: { Max: 4 } });
  });

  it("end only the walks for the refinement if the abstract type is too small", async () => {
    const text = log("1").replace("length: 0..9", "length: 0..MaxEntries");
    expect((await outcome(text, "--model Primary")).exit).toBe(0);
    const later = "state late: Bool = False\naction mark { late := n = 3 }\ninvariant Early: not late";
    expect(await outcome(`${text}\n${later}`, "--model Primary")).toEqual({ exit: 12, failed: { Max: 4 } });
  });

  const mailbox = (limit: string, result: string) => `use "lockstep/objects/queue"
model Mailbox
param Max = 2
history ops: Queue by User with { Value = Bool, Capacity = 2 }
state n: 0..9 = 0
state total: 0..9 = 0
process User as u[1..1] {
  action put bound ${limit} < Max { invoke ops.enqueue(True); n += 1; total := min(total + 1, 9); respond ops }
  action take when n > 0 { invoke ops.dequeue(); respond ops with Some(${result}); n -= 1 }
}
invariant OneQueue: linearizable(ops)
invariant Few: n <= Max`;

  it("leave out a history at the capacity of its object, but not the other properties", async () => {
    expect(await outcome(mailbox("n", "True"))).toEqual({ exit: 0, passed: { Max: 3 }, except: ["OneQueue"] });
  });

  const cell = (field: string, effect: string, stored: string) => `model Cell
param Max = 2
type Value = 0..1
object Register {
  state value: Value = 0
  state writes: ${field} = 0
  op read(): Value { return value }
  op write(new: Value) { value := new; ${effect} }
}
history ops: Register by Client
state stored: Value = 0
state calls: 0..Max = 0
process Client as c[1..1] {
  action write(new in Value) bound calls < Max { invoke ops.write(new); calls += 1; stored := ${stored}; respond ops }
  action read { invoke ops.read(); respond ops with stored }
}
invariant Atomic: linearizable(ops)
invariant Few: calls <= Max`;

  it.each([
    ["0..2", "writes += 1"],
    ["-2..0", "writes -= 1"],
  ])("leave out a history whose object exceeds %s", async (field, effect) => {
    expect(await outcome(cell(field, effect, "new"))).toEqual({ exit: 0, passed: { Max: 3 }, except: ["Atomic"] });
  });

  it.each([
    ["a wrong result", cell("0..9", "writes += 1", "if calls < 3 then new else stored")],
    ["a false `require`", cell("0..9", "require writes in 0..1; writes += 1", "new")],
  ])("do not excuse %s, whose trace replays", async (_name, text) => {
    const { exit, output, files } = await run(text, "--trace-out t.json");
    expect([exit, output]).toEqual([12, expect.stringContaining("fails with Max=3")]);
    expect((await runLine("--replay t.json", { ...files, "m.spec": text })).exit).toBe(12);
  });
});

describe("a capacity that may be part of the design", () => {
  it.each([
    ["capacity Slots overflow block", "Slots=2"],
    ["capacity 1 overflow drop", "network.capacity=2"],
  ])("gives a warning with its trace for %s", async (clause, size) => {
    const text = link(`network unordered ${clause}`);
    expect(await outcome(text)).toEqual({ exit: 15, warnings: [`InOrder is violated with ${size}`] });
    const { output } = await run(text);
    expect(output).toMatch(/4 receiver: on Data · last: 2 → 1.*lockstep-ignore size-dependent/s);
    expect((await run(text, `--set ${size}`)).exit).toBe(12);
    for (const flags of ["--strict", "--strict --grow="])
      expect((await run(link(`${accept}\nnetwork unordered ${clause}`), flags)).exit).toBe(0);
  });

  it("saves the trace of the warning, and has it in a JUnit report", async () => {
    const text = link("network unordered capacity 1 overflow drop");
    const { files } = await run(text, "--trace-out t.json --junit r.xml");
    expect(files["r.xml"]).toMatch(/4 receiver: on Data.*--set network.capacity=2/s);
    const replayed = await runLine("--replay t.json", { ...files, "m.spec": text });
    expect([replayed.exit, replayed.output]).toEqual([12, expect.stringContaining("still")]);
  });

  const lossy = (capacity: string, lag: number) => `model Lossy
param Max = 2
message Item from Sender to Receiver
network fifo capacity ${capacity} overflow drop
process Sender as sender { shared n: 0..Max = 0  action post bound n < Max { n += 1; send Item to receiver } }
process Receiver as receiver { durable got: 0..Max = 0  on Item { got += 1 } }
invariant Lag: not inFlight(Item) => sender.n - receiver.got <= ${lag}`;

  it("keeps its losses while the bounds are raised", async () => {
    expect(await outcome(lossy("1", 1))).toEqual({ exit: 12, failed: { Max: 3 } });
    expect(await outcome(lossy("1", 2))).toEqual({ exit: 0, passed: { Max: 3, "network.capacity": 2 } });
  });

  it("gives a warning if the losses need it to lag behind its parameter", async () => {
    const warnings = ["Lag is violated with Max=3, network.capacity=2"];
    expect(await outcome(lossy("Max", 0))).toMatchObject({ exit: 15, warnings });
  });

  const later = (limit: string) => `state n: 0..60 = 0
action up bound n < 20 * ${limit} { n += 1 }
invariant Low: n < 40`;

  it("hides no violation beyond a bound once it is accepted", async () => {
    const text = link(`${accept}\nnetwork unordered capacity Slots overflow block`, `param Max = 1\n${later("Max")}`);
    expect(await outcome(text)).toMatchObject({ exit: 12, failed: { Max: 2 } });
  });

  it("is judged by the trace if a bound has the same parameter", async () => {
    const network = "network unordered capacity Slots overflow block";
    const harmless = later("Slots").replace("n < 40", "n <= 20 * Slots");
    expect(await outcome(link(network, harmless))).toMatchObject({ exit: 15, passed: { Slots: 2 } });
    expect(await outcome(link(`${accept}\n${network}`, later("Slots")))).toMatchObject({
      exit: 12,
      failed: { Slots: 2 },
    });
  });
});

describe("a parameter with another role", () => {
  const node = "process Node as p[1..COUNT] { volatile seen: Bool = False  action see { seen := True } }";

  it.each([
    ["a fault budget", `${node.replace("COUNT", "1")}\nfault restart { total: Max }`],
    ["the source of a fault budget", `param F = Max - 1\n${node.replace("COUNT", "1")}\nfault restart { total: F }`],
    ["a number of processes", node.replace("COUNT", "Max")],
    [
      "a number of ids",
      "type Id = symmetric id[1..Max]\nstate ids: Set<Id> = {}\naction add(id in Id) { ids := {id} }",
    ],
    ["limited by an assumption", "assume Max <= 2"],
  ])("is not raised if it is %s, but the others are", async (_name, role) => {
    const other = "param Other = 1\nstate m: 0..Other = 0\naction more bound m < Other { m += 1 }";
    expect(await outcome(counter(`${role}\n${other}\n${low}`))).toEqual({ exit: 0, passed: { Other: 2 } });
  });

  it("is raised if it is a supply of fresh values", async () => {
    const text = `model Ids
param Max = 2
type Id = symmetric id[1..Max]
state ids: Set<Id> = {}
action add { pick id in fresh(Id); ids := ids ∪ {id} }
invariant Few: len(ids) <= 2`;
    expect(await outcome(text)).toEqual({ exit: 12, failed: { Max: 3 } });
  });

  it("is not raised if it is a lower limit", async () => {
    const text = counter("param Min = 1\nstate m: 0..3 = 3\naction down bound m > Min { m -= 1 }");
    expect(await outcome(text)).toEqual({ exit: 0, passed: { Max: 3 } });
  });

  it("is given up after a model error, but the others are not", async () => {
    const fixed = "param Other = 1\nstate m: 0..1 = 0\naction more bound m < Other { m += 1 }";
    expect(await outcome(counter(fixed))).toEqual({ exit: 0, passed: { Max: 3 } });
    expect(await outcome(counter(`${fixed}\n${low}`))).toEqual({ exit: 12, failed: { Max: 3 } });
  });

  it("rises in an invariant too, and is given up if that fails within the bounds", async () => {
    expect(await outcome(counter(""))).toEqual({ exit: 0, passed: { Max: 3 } });
    const room = "invariant Room: Max <= 2";
    expect(await outcome(counter(room))).toMatchObject({ exit: 0, passed: { Max: 3 }, except: ["Room"] });
    expect((await run(counter(room))).output).toMatch(/walks with Max=3.*Room: not checked in the random walks/s);
    expect(await outcome(counter(`${room}\n${low}`))).toMatchObject({ exit: 12, failed: { Max: 3 } });
  });

  it("gives a warning if the same steps lead to other states", async () => {
    const text = counter("state m: 0..Max = 0\naction more { m := min(m + 1, Max) }\ninvariant Two: m <= 2");
    expect(await outcome(text)).toMatchObject({ exit: 15, warnings: ["Two is violated with Max=3"] });
  });

  const lease = (claim: string) => `model Lease
param Wait = 2
state now: 0..2 * Wait = 0
state renewed: Bool = False
action pass when renewed or now < Wait bound now < 2 * Wait { now += 1 }
action renew when now = Wait and not renewed { renewed := True }
invariant Claim: ${claim}
`;

  it("gives a warning if the violation needs a guard to change", async () => {
    const text = lease("now > 2 => renewed");
    expect(await outcome(text)).toEqual({ exit: 15, warnings: ["Claim is violated with Wait=3"] });
    expect((await run(text.replace("param", `${accept}\nparam`))).exit).toBe(0);
  });

  it.each(["invariant Early: now > 2 => renewed", 'action look { assert now <= 2 or renewed, "late" }'])(
    "hides no other violation once the warning for `%s` is accepted",
    async (early) => {
      const text = (claim: string) => `${lease(claim).replace("param", `${accept}\nparam`)}${early}`;
      expect(await outcome(text("now != 7"))).toMatchObject({ exit: 0, passed: { Wait: 3 } });
      // Each trace to this has the steps of the new guard, but the old guard allows another.
      expect(await outcome(text("now != 5"))).toMatchObject({ exit: 12, failed: { Wait: 3 } });
    },
  );

  it.each([
    ["(d in 0..9) when d <= Max", 15],
    ["(d in 0..9) when d in 0..Max", 15],
    ["(d in 0..9) when not (d notin 0..Max)", 15],
    ["(d in 0..Max)", 12],
  ])("tells a guard from a supply of values in `put%s`", async (head, exit) => {
    const text = counter(`state m: 0..9 = 0\naction put${head} { m := d }\ninvariant Sum: m < 3 or n = 0`);
    expect((await outcome(text)).exit).toBe(exit);
  });

  it("is no rule in an assertion, unless that is what fails", async () => {
    const sane = counter(low).replace("n += 1", 'n += 1; assert n <= Max, "sane"');
    expect(await outcome(sane)).toEqual({ exit: 12, failed: { Max: 3 } });
    expect((await outcome(counter('action look { assert n + 2 >= Max, "room" }'))).exit).toBe(15);
  });

  it("fails if the violation also occurs with the old guard", async () => {
    const text = counter(`state m: 0..9 = 0\naction note when m < Max { m += 1 }\n${low}`);
    expect(await outcome(text)).toEqual({ exit: 12, failed: { Max: 3 } });
  });
});

describe("other configurations", () => {
  const checks = (other: string) => counter(`param Bug = False\n${low}\ncheck default { } expect holds\n${other}`);

  it("are not suggested again once they are pasted", async () => {
    const block = "check moreMax { Max = 3 } expect holds";
    expect((await run(checks(""))).output).toContain(block);
    expect((await run(checks(`${block}  // fails`))).output).not.toContain("add to the model");
  });

  it("fails --all", async () => {
    const { exit, output } = await run(checks(""), "--all");
    expect([exit, output]).toEqual([1, expect.stringContaining("fails with Max=3")]);
  });

  it.each(["check three { Max = 3 }", "check more for Max in 4..5 { }"])(
    "passes if `%s` expects the violation",
    async (other) => {
      for (const flags of ["", "--all"])
        expect((await run(checks(`${other} expect violates Low`), flags)).exit).toBe(0);
    },
  );

  it("goes on to the properties whose violation is not expected", async () => {
    const text = checks(
      "state m: 0..1 = 0\naction mark when n > 2 { m := 1 }\ninvariant Unmarked: m = 0\ncheck three { Max = 3 } expect violates Low",
    );
    expect((await check({ file: "m.spec", text })).property).toBe("Unmarked");
  });

  it("is not excused by a configuration with other rules", async () => {
    const text = checks("action jump when Bug { n := Max }\ncheck bug { Bug = True, Max = 3 } expect violates Low");
    expect((await run(text)).exit).toBe(12);
  });

  it.each(["Quorum = 1", "restart.total = 2"])("is not excused by a configuration that also has %s", async (other) => {
    const text = checks(`param Quorum = 2
process Node as p { volatile votes: 0..Quorum = 0  action vote when votes < Quorum { votes += 1 } }
fault restart { total: 1 }
check other { ${other}, Max = 3 } expect violates Low`);
    expect(await outcome(text)).toMatchObject({ exit: 12, failed: { Max: 3 } });
  });

  it("is not excused by a configuration in which another size is smaller", async () => {
    const text = checks(`param Ttl = 2
state t: 0..Ttl = 0
action tick bound t < Ttl { t += 1 }
check other { Max = 3, Ttl = 0 } expect violates Low`);
    expect(await outcome(text)).toEqual({ exit: 12, failed: { Max: 3 } });
  });

  it("names the excused property, and still checks it with the other sizes", async () => {
    const text = (limit: number) =>
      counter(`param Other = 1
param Twice = 2 * Max
state m: 0..Other = 0
action more when n = 2 bound m < Other { m += 1 }
invariant Low: n <= 2 and m <= ${limit}
check default { } expect holds
check three { Max = 3 } expect violates Low`);
    expect(await outcome(text(2))).toEqual({ exit: 0, passed: { Max: 3, Other: 2 }, except: ["Low"] });
    expect(await outcome(text(1))).toEqual({ exit: 12, failed: { Other: 2 } });
  });

  it("says how many members of a large family had walks", async () => {
    const { output } = await run(counter("param K = 1\ncheck many for K in 1..14 { } expect holds"), "--config many");
    expect(output).toContain("random walks beyond the bounds of 1 of 14 members");
  });

  it("blames only the last member of a family, with a command that runs", async () => {
    const text = counter(`${low}\ncheck sizes for Max in 1..2 { } expect holds`);
    const { output } = await run(text, "--config sizes --json");
    expect(JSON.parse(output).results.map((one: { verdict: string }) => one.verdict)).toEqual(["holds", "violated"]);
    const again = againOf((await run(text, "--config sizes")).output);
    expect([again, (await runLine(again, { "m.spec": text })).exit]).toEqual(["m.spec --config sizes --set Max=3", 12]);
  });
});

describe("a pass", () => {
  const text = counter(`param Nodes = 2
process Node as p[1..Nodes] { volatile seen: Bool = False  action see { seen := True } }
fault restart { total: 1 }`);

  it("says what the walks have raised, and suggests the rest", async () => {
    const { output } = await run(text);
    expect(output).toMatch(
      /sampled +[\d,]+ random walks with Max=3.*check larger sizes: check m.spec --grow Nodes --grow restart.total /s,
    );
    expect((await run(text, "--grow=")).output).not.toContain("walks");
    for (const grow of [[], [""]])
      expect((await check({ file: "m.spec", text }, { grow })).beyondBounds).toBeUndefined();
  });

  it("stands if the model only stops beyond a bound", async () => {
    expect(await outcome(counter("").replace("up bound", "up when n < 3 bound"))).toEqual({
      exit: 0,
      passed: { Max: 3 },
    });
  });

  it.each([
    ["time", 3],
    ["interrupted", 130],
  ] as const)("needs all its walks, if the run is stopped: %s", async (reason, code) => {
    const stoppedAt = async (poll: number) => {
      const { environment, counter } = stoppingAt(poll, reason);
      const now = () => (reason === "time" && counter.polls >= poll ? 1e12 : 0);
      const host = { ...createFakeHost(new Map([["m.spec", text]])), ...environment, now };
      const { exit, output } = await observe("m.spec --json --max-time 9999".split(" "), host);
      return { exit, output, polls: counter.polls };
    };
    const { polls, exit } = await stoppedAt(Infinity);
    const stopped = await stoppedAt(polls - 2);
    expect([exit, stopped.exit, stopped.output]).toEqual([0, code, expect.stringContaining("walks beyond the bounds")]);
  });

  it("has more walks after a larger search", async () => {
    const wide = counter("param Side = 2\nstate x: 0..Side = 0\naction move(k in 0..1) { x := (2 * x + k) mod Side }");
    const walksAt = async (Side: number) =>
      (await check({ file: "m.spec", text: wide }, { set: { Side } })).beyondBounds!.walks;
    expect(await walksAt(100_000)).toBeGreaterThan(2 * (await walksAt(300)));
  });
});

describe("the setting for a capacity", () => {
  it("is refused for a network that the model lacks", async () => {
    const { exit, errors } = await run(link(""), "--set network2.capacity=2");
    expect([exit, errors]).toEqual([
      151,
      expect.stringMatching(/unknown setting `network2.capacity`.*network.capacity/s),
    ]);
  });

  it("applies to the default network, and in a `check`", async () => {
    const { within } = await check({
      file: "m.spec",
      text: link("", "check one { network.capacity = 3 } expect violates InOrder"),
    });
    expect(within).toMatch(/3/);
  });
});

describe("Raft", () => {
  it("fails if a follower always truncates its log, although that also gives a model error", {
    tags: "slow",
  }, async () => {
    const append = "for i in 1..len(msg.entries) {";
    const text = readFileSync("models/raft.spec", "utf8").replace(append, `log := log[1..msg.prevLogIndex]\n${append}`);
    const { verdict, growth } = await check({ file: resolve("models/raft.spec"), text }, { workers: 1 });
    expect([verdict, growth?.trials[1]?.set.MaxLog]).toEqual(["violated", 2]);
  });
});
