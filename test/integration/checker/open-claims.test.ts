/** Tests the verdict of a claim of progress while which a bound cuts a step. */
import { expect, it } from "vitest";
import { runLine } from "../apps/cli/option-effects.ts";

const run = (text: string, flags = "") => runLine(`m.spec -w 1 ${flags}`.trim(), { "m.spec": text });

/** Each way to limit `count`, as a declaration, a clause of the action, and a statement. */
const limits = {
  bound: ["", "bound count < 3", ""],
  constraint: ["constraint count < 3", "", ""],
  "overflow bound": [
    "message Note from Node to Sink\nprocess Sink as sink { durable isOpen: Bool = False  on Note when isOpen { } }\nnetwork unordered capacity 3 overflow bound",
    "",
    "send Note to sink;",
  ],
};

/** Two proposers outbid each other until the limit stops one. */
const outbid = ([declaration, clause, statement]: readonly string[], claim: string) => `model Outbid
${declaration}
state count: 0..3 = 0
state chosen: Bool = False
process Node as p[1..2] {
  durable ballot: 0..3 = 0
  action prepare when not chosen and (ballot = 0 or ballot < count) ${clause} { ${statement} count += 1; ballot := count }
  action accept when not chosen and ballot > 0 and ballot = count { chosen := True }
}
fair weak Node
terminal when chosen
${claim}`;

/** The lock starves a client unless the other one stops asking. */
const lock = ([declaration, clause, statement]: readonly string[]) => `model Lock
${declaration}
state count: 0..3 = 0
state free: Bool = True
process Node as c[1..2] {
  durable phase: Idle | Waiting | Holding = Idle
  action ask when phase = Idle ${clause} { ${statement} count += 1; phase := Waiting }
  action enter when phase = Waiting and free { free := False; phase := Holding }
  action leave when phase = Holding { free := True; phase := Idle }
}
fair weak Node.enter, Node.leave
property Served: forall c in Node: c.phase = Waiting leadsto c.phase = Holding`;

const decides = "property Decides: eventually chosen";
const refinement = `refines Goal with { done = chosen }
model Goal state done: Bool = False action finish { done := True } fair weak finish`;

const cases = Object.entries(limits).flatMap(([name, limit]) =>
  ["compiled", "interpreter"].map((engine) => [name, engine, limit] as const),
);

it.each(cases)("a fair step that `%s` cuts is a warning with the run to it (%s)", async (_name, engine, limit) => {
  for (const claim of [decides, refinement]) {
    const { exit, output, errors } = await run(outbid(limit, claim), `--model Outbid --engine ${engine}`);
    expect(exit).toBe(15);
    expect(output + errors).toMatch(
      /warning\[held-up\].*1 p\d: prepare.*2 p\d: prepare.*then a (bound|constraint) cuts `Node.prepare`/s,
    );
  }
});

it.each(cases)("an unfair step that `%s` cuts is a condition of the claim (%s)", async (_name, engine, limit) => {
  const { results } = JSON.parse((await run(lock(limit), `--json --engine ${engine}`)).output);
  expect(results[0].properties).toEqual([expect.objectContaining({ verdict: "holds", ifStops: ["Node.ask"] })]);
  expect(results[0].properties[0].heldUp).toBeUndefined();
});

it("a comment accepts the warning", async () => {
  expect((await run(outbid(limits.bound, `// lockstep-ignore held-up: proposers back off\n${decides}`))).exit).toBe(0);
});

it("every output has the condition", async () => {
  const text = lock(limits.bound);
  const { exit, output, files } = await run(text, "--junit m.xml");
  expect([exit, output]).toEqual([0, expect.stringMatching(/checked +Served, if Node.ask stops/)]);
  expect(files["m.xml"]).toContain("holds, if Node.ask stops");
  expect(JSON.parse((await run(text, "--json")).output).checks[0]).toMatchObject({ condition: "if Node.ask stops" });
  for (const family of ["", "for Size in 1..2"]) {
    const all = await run(
      `${text}\nparam Size = 1\ncheck default { } expect holds\ncheck more ${family} { } expect holds`,
      "--all",
    );
    expect(all.output.match(/checked +Served, if Node.ask stops/g)).toHaveLength(2);
  }
});

it("a cut while the claim is not open has no effect", async () => {
  const { exit, output } = await run(`model M
state asks: 0..2 = 0
state waiting: Bool = False
action ask when not waiting bound asks < 2 { asks += 1; waiting := True }
action serve when waiting { waiting := False }
fair weak ask, serve
property Served: waiting leadsto not waiting`);
  expect([exit, output]).toEqual([0, expect.stringMatching(/checked +1 property: Served ·/)]);
});
