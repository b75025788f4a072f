/** Tests which definitions and types a unit can import from theories, and what they mean there. */
import { expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

const files = {
  "base.spec": "theory Base\nparam Most = 3\ntype Small = 0..Most\ndefine twice(a: Int) = max(a, 0) * 2",
  "util.spec": `use "base.spec"
    theory Util
    type Phase = Idle | Busy(level: Small)
    type Value = symmetric v[1..2]
    type Rank = rank[1..2] ordered
    type Process
    state phase: Phase
    define power(n: Int): Int = if n = 0 then 1 else twice(power(n - 1))
    define abs(n: Int) = 7
    define isIdle = phase = Idle
    define isBusy = not isIdle
    axiom Low: phase != Busy(3)`,
  "other.spec": "theory Other\ndefine twice(a: Int) = 0\nmodel Elsewhere\ndefine hidden = 1",
};

function run(body: string, uses = 'use "util.spec"') {
  const session = createSession(200);
  for (const [path, text] of Object.entries(files)) session.files.set(path, text);
  session.files.set("m.spec", `${uses}\nmodel M\nterminal when True\n${body}`);
  return session.run(["m.spec"]);
}

it.each([
  "invariant I: twice(2) = 4 and power(3) = 8 and Util.power(0) = 1 and Base.Most = Most and abs(1) = 7",
  "state p: Phase = Idle action a(n in Small) { p := Busy(n) } reachable R: Util.Busy(Most) = p",
  "state v: Value in Value state r: Rank = rank1 invariant I: r < Rank[2] and len(Value) = 2",
  "state n: 0..twice(Most)+Base.twice(Base.Most) = 12",
  "state a: Bool = True define max(i: Int, j: Int) = 0 define Most = 9 invariant I: twice(1) = 2 and len(Small) = 4",
  "define twice(n: Int) = n type Phase = Idle | Off invariant I: twice(1) = 1 and power(1) = 2 and len(Phase) = 2",
  "invariant I: forall power in 1..2: power < 3",
  "state p: Phase = Idle satisfies Util with { Process = Bool, phase = p }",
  "state p: Phase = Idle refines A with { o = p } model A state o: Phase = Idle terminal when True",
])("holds: %s", async (body) => {
  const { code, text } = await run(body);
  expect(code, text).toBe(0);
});

it.each([
  ["invariant I: isBusy", "depends on that theory's state"],
  ["invariant I: Util.isBusy", "depends on that theory's state"],
  ["state s: Set<Process> = {}", "abstract types"],
  ["invariant I: hidden = 1", "move it to a `theory`"],
  ["invariant I: twice(1) = 2", "write `Base.twice`"],
  ["invariant I: Util.powr(1) = 2", "did you mean `power`"],
  ["type Mine = symmetric v[1..3] state v: Value in Value", "is also declared in M"],
])("is an error: %s", async (body, message) => {
  expect(await run(body, 'use "util.spec"\nuse "other.spec"')).toMatchObject({
    code: 150,
    text: expect.stringContaining(message),
  });
});
