/**
 * Tests the parts of `npm run mutation`. Mutants must be numerous, uniquely named, deterministic and syntactically
 * valid. The detectors must accept the original code and report bugs.
 */
import { appendFileSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Project } from "ts-morph";
import { afterAll, describe, expect, it } from "vitest";
import { firstViolationOf } from "../../unit/conformance/simulation/simulators.ts";
import { explained, subjects } from "../../unit/protocols/subjects.ts";
import { detectors, type Effort } from "./detectors.ts";
import { Ledger, partOf, UsageError } from "./ledger.ts";
import { load } from "./load.ts";
import { mutantsOf, protocolsFolder, sampleOf } from "./mutants.ts";
import { operators, runtimeNodes } from "./operators.ts";
import { score, table } from "./score.ts";

const root = path.resolve(import.meta.dirname, "../../..");
const mutants = mutantsOf(root);

/** Returns every version of `code` that the named operator generates. */
function variants(name: string, code: string): readonly string[] {
  const operator = operators.find((item) => item.name === name);
  const file = new Project({ useInMemoryFileSystem: true, skipLoadingLibFiles: true }).createSourceFile("a.ts", code);
  return [...runtimeNodes(file)].flatMap((node) =>
    (operator?.mutate(node) ?? []).map(({ start, end, by }) => code.slice(0, start) + by + code.slice(end)),
  );
}

describe("operators", () => {
  it.each<readonly [string, string, readonly string[]]>([
    ["negate condition", "if (a) b();", ["if (!(a)) b();"]],
    ["negate condition", "const c = a ? 1 : 2;", ["const c = !(a) ? 1 : 2;"]],
    ["shift boundary", "f(a < b);", ["f(a <= b);"]],
    ["reverse comparison", "f(a <= b, c === d);", ["f(a >= b, c === d);", "f(a <= b, c !== d);"]],
    ["reverse comparison", "if (a === b) f();", []],
    ["swap and with or", "f(a && b);", ["f(a || b);"]],
    ["drop operand", "f(a && b);", ["f(a);", "f(b);"]],
    ["swap plus with minus", "f(a + 1);", ["f(a - 1);"]],
    ["off by one", "f(0);", ["f(1);"]],
    ["swap min with max", "f(Math.min(a, b));", ["f(Math.max(a, b));"]],
    ["drop statement", "persist(a);", [";"]],
    ["drop early return", "function f() { if (a) return; b(); }", ["function f() { ; b(); }"]],
    ["return early", "function f(): void { b(); }", ["function f(): void { return;  b(); }"]],
    ["return early", "function f(): number { return 1; }", []],
    ["drop branch", "if (a) b(); else c();", ["c();"]],
    ["flip boolean", "f(true);", ["f(false);"]],
    ["other case", `f("Leader");`, [`f("Follower");`]],
    ["other case", `let role: "Leader";`, []],
    ["drop change of a collection", "f(votes.add(a));", ["f(votes);"]],
    ["drop field of an update", "turn.update({ a: 1, b });", ["turn.update({ b });", "turn.update({ a: 1 });"]],
    ["empty list", "for (const a of all) f(a);", ["for (const a of [...all].slice(0, 1)) f(a);"]],
    ["drop field", "f({ a, b: 1 });", ["f({ b: 1 });", "f({ a });"]],
    ["drop case", "switch (a) { case 1: return b; }", ["switch (a) { case 1: return undefined; }"]],
  ])("%s: %s", (name, code, expected) => expect(variants(name, code)).toEqual(expected));

  it("leave types and imports alone", () => {
    const code = `import type { A } from "./a.ts";\ninterface B { role: "Leader" }\ntype C = "Leader" | 1;`;
    for (const { name } of operators) expect(variants(name, code), name).toEqual([]);
  });
});

describe("mutants of the protocols", () => {
  it("cover every protocol", () => {
    const folders = readdirSync(path.join(root, protocolsFolder));
    expect(Object.keys(subjects).sort()).toEqual(folders.filter((name) => !name.includes(".")).sort());
  });

  it("are numerous, use every operator, have unique names and are deterministic", () => {
    expect(mutants.length).toBeGreaterThan(400);
    expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
    expect(new Set(mutants.map(({ operator }) => operator)).size).toBe(operators.length);
    expect(mutantsOf(root, "paxos")).toEqual(mutants.filter(({ protocol }) => protocol === "paxos"));
  });

  it("are sampled deterministically from a seed", () => {
    const sample = sampleOf(mutants, 100, 1);
    expect(sample).toHaveLength(100);
    expect(sampleOf(mutants, 100, 1)).toEqual(sample);
    expect(sampleOf(mutants, 100, 2)).not.toEqual(sample);
  });

  it("include every mutant that has an explanation", () => {
    const names = new Set(mutants.map(({ name }) => name));
    expect(Object.keys(explained).filter((name) => !names.has(name))).toEqual([]);
  });
});

describe("detectors", () => {
  const effort: Effort = { seeds: 5, traces: 2, places: 100_000, pairs: 200 };
  /** Returns the detectors that report the mutant, of all or of the one named `only`. */
  const examine = async (protocol: string, name?: string, only?: string) => {
    const mutant = mutants.find((item) => item.name === name);
    if (name !== undefined && !mutant) throw new Error(`there is no mutant ${name}`);
    const found: string[] = [];
    for (const catcher of detectors.filter((one) => one.name === (only ?? one.name))) {
      const what = await catcher.examine(await load(root, protocol, mutant), protocol, effort);
      if (what !== undefined) found.push(catcher.name);
    }
    return found;
  };

  it("find nothing in the original", async () => {
    expect(await examine("two-phase-commit")).toEqual([]);
  });

  it("find that a resource manager does not store its vote", async () => {
    const mutant = "two-phase-commit/resource-manager.ts become: drop field 2";
    expect(await examine("two-phase-commit", mutant, "lock-step")).toEqual(["lock-step"]);
  });

  it("find in a trace that a candidate with all votes does not become leader", async () => {
    const mutant = "raft/election.ts election.RequestVoteResponse: drop statement 3";
    expect(await examine("raft", mutant, "traces")).toEqual(["traces"]);
  });
});

describe("the ledger", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "lockstep-ledger-"));
  const file = path.join(folder, "found.jsonl");
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const found = (name: string) => ({ name, found: { traces: null }, seconds: {} });

  it("restores the results of an earlier run, except for a partly written line", () => {
    new Ledger(file, "code").keep(found("one"));
    appendFileSync(file, '{"name":"tw');
    const again = new Ledger(file, "code");
    expect([...again.known.values()]).toEqual([found("one")]);
    again.keep(found("two"));
    expect([...new Ledger(file, "code").known.keys()]).toEqual(["one", "two"]);
  });

  it("rejects a file for different code, and a file that is not a ledger", () => {
    expect(() => new Ledger(file, "other code")).toThrow(UsageError);
    const text = path.join(folder, "text.txt");
    writeFileSync(text, "no ledger\n");
    expect(() => new Ledger(text, "code")).toThrow(UsageError);
  });

  it("can be filled in parts that together cover all mutants", () => {
    const shares = [1, 2, 3].map((share) => partOf([1, 2, 3, 4, 5], `${share}/3`));
    expect(shares).toEqual([[1, 4], [2, 5], [3]]);
    expect(() => partOf([1], "4/3")).toThrow("--part");
  });
});

it("an infinite loop is detected by counting iterations", async () => {
  const mutant = mutants.find(({ name }) => name === "raft/commitment.ts advanceCommitIndex: drop statement 1");
  expect(firstViolationOf(await load(root, "raft", mutant), 5)).toContain("infinite loop");
});

describe("the score", () => {
  const [one, two, three, four] = mutants;
  it("excludes equivalent mutants, and counts the findings of each detector", () => {
    if (!one || !two || !three || !four) throw new Error("too few mutants");
    const result = score(
      [one, two, three, four],
      [
        { name: one.name, found: { traces: "rejected", "lock-step": "after 3 steps" }, seconds: {} },
        { name: two.name, found: { traces: null, "lock-step": "after 4 steps" }, seconds: {} },
        { name: three.name, found: { traces: null, "lock-step": null }, seconds: {} },
        { name: four.name, found: { traces: null, "lock-step": null }, seconds: {} },
      ],
      { [three.name]: { kind: "equivalent", why: "no difference" } },
    );
    expect(result).toMatchObject({ examined: 4, caught: 2, share: 2 / 3 });
    expect(result.missed).toEqual([four]);
    expect(result.by.get("lock-step")).toEqual({ caught: 2, alone: 1 });
    expect(table(result)).toContain(four.name);
  });
});
