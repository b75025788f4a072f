/** Tests the text and JSON output of `--symmetry`. */
import { describe, expect, it } from "vitest";
import { main } from "../../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../apps/cli/fake-host.ts";

const model = `model Counters
param Most = 1
process Node as n[1..4] {
  durable count: 0..9 = 0
  action up when count < Most { count += 1 }
}
type Colour = symmetric {red, blue}
state line: Seq<Colour, 2> = [c for c in Colour]
invariant Small: forall a, b in Node: a.count + b.count < 4
reachable Two: exists a, b in Node: a != b and a.count = 1 and b.count = 1
terminal when True
check default { } expect holds
check counted { } expect holds, states 16
check bad { Most = 3 } expect violates Small
`;

async function run(...args: readonly string[]) {
  const host = createFakeHost(new Map([["counters.spec", model]]));
  const code = await main(["counters.spec", ...args], host);
  const output = host.written.map(({ text }) => text).join("");
  return { code, output };
}

const json = async (...args: readonly string[]) =>
  JSON.parse((await run("--json", ...args)).output).results[0] as Record<string, unknown>;

const reason = "the initial value of line builds a sequence from a set of members";
const listed = { type: "Colour", reason, source: "counters.spec:8" };

describe("--symmetry", () => {
  it("auto counts orbits and lists the types that are not symmetric", async () => {
    const { code, output } = await run("--symmetry", "auto");
    expect(code).toBe(0);
    expect(output).toContain("5 states");
    expect((await run("--symmetry", "auto", "--verbose")).output).toContain("5 representative states");
    expect(output).toContain("symmetry not used for Colour: the initial value of line builds a sequence");
    expect(await json("--symmetry", "auto")).toMatchObject({
      states: 5,
      symmetry: { types: ["Node"], exact: true, refused: [listed] },
    });
  });

  it("off counts states", async () => {
    expect((await run("--symmetry", "off")).output).toContain("16 states");
    expect(await json("--symmetry", "off")).toMatchObject({
      states: 16,
      symmetry: { types: [], refused: [{ reason: "it is turned off" }] },
    });
  });

  it("is skipped by default for small models", async () => {
    expect(await json()).toMatchObject({
      states: 16,
      symmetry: { types: [], refused: [{ reason: "the model is small, so all states were explored" }] },
    });
    const large = await json("--set", "Most=1", "--max-states", "5");
    expect(large).toMatchObject({ verdict: "inconclusive", symmetry: { types: [] } });
  });

  it("is not used if the file expects a state count", async () => {
    const reason = "the file expects a number of states or transitions";
    expect(await json("-c", "counted")).toMatchObject({ states: 16, symmetry: { types: [], refused: [{ reason }] } });
    expect((await run("--all", "--symmetry", "auto")).code).toBe(0);
  });

  it("shows a concrete counterexample", async () => {
    const { code, output } = await run("-c", "bad", "--symmetry", "auto");
    expect(code).toBe(12);
    const full = await run("-c", "bad", "--symmetry", "off");
    const steps = (text: string) => text.match(/^ +\d+ +n\d +up/gm);
    expect(steps(output)).toHaveLength(2);
    expect(steps(full.output)).toHaveLength(2);
  });

  it.each([["--engine", "interpreter"], ["--profile"]])("is refused with %s", async (...args) => {
    const { code, output } = await run("--json", "--symmetry", "auto", ...args);
    expect([code, output]).toEqual([151, expect.stringContaining("`--symmetry` has no effect with")]);
  });

  it("is abandoned if a result depends on the order of members", async () => {
    // In one state, the quantifier finds a witness before it reaches the member for which its body is undefined. In a
    // symmetric state, the order is reversed.
    const text = `model Order
process Node as n[1..3] {
  shared queue: Seq<0..1, 1> = [1]
  shared flag: Bool = False
  action raise when forall m in Node: not m.flag { flag := True }
  action drain when (exists m in Node: m.flag) and not flag { queue := [] }
}
invariant Fine: exists n in Node: n.flag or n.queue[1] = 1
terminal when True`;
    const host = createFakeHost(new Map([["order.spec", text]]));
    expect(await main(["order.spec", "--symmetry", "auto", "--json"], host)).toBe(75);
    const { results } = JSON.parse(host.written.map((item) => item.text).join(""));
    expect(results[0]).toMatchObject({ verdict: "error", symmetry: { types: [] } });
    expect(results[0].symmetry.refused[0].reason).toContain("depends on the order");
  });

  it("rejects an unknown mode", async () => {
    expect((await run("--symmetry", "full")).code).toBe(151);
  });
});
