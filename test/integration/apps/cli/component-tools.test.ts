/** Tests the commands for models, such as `show`, `eval` and `prove`, on models that include another. */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const pair = `model Pair
param Max = 2
param Workers = 2
type Phase = Idle | Busy
state free: Bool = True
state served: 0..Max = 0
define isFree = free and served >= 0
process Worker as w[1..Workers] {
  durable phase: Phase = Idle
  action take when isFree and phase = Idle bound served + 1 <= Max { free := False; phase := Busy; served += 1 }
  action give when phase = Busy { free := True; phase := Idle }
}
invariant Mutex: forall a, b in Worker: a.phase = Busy and b.phase = Busy => a = b
`;
const pairs = `use "./pair.spec"
model Pairs
param Top = 2
include Pair as X with { Max = Top, Workers = Top }
include Pair as Y with { Max = 1 }
`;
const variant = (edits: string) => `use "./pairs.spec"\nmodel V from Pairs\n${edits}\n`;
const careless = variant("process Y.Worker { action barge { phase := Y.Busy } }\ninvariant Mutex: X.served <= Top");

function project(others: Readonly<Record<string, string>> = {}) {
  let files = new Map<string, string | Uint8Array>(
    Object.entries({ "pair.spec": pair, "pairs.spec": pairs, ...others }),
  );
  return {
    write: (path: string, text: string) => files.set(path, text),
    async run(...args: string[]) {
      const host = createFakeHost(files, { columns: 300 });
      const exit = await main(args, host);
      files = host.files;
      return { exit, text: host.written.map(({ text }) => text).join("") };
    },
  };
}
const result = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });
const statesIn = ({ text }: { readonly text: string }): string => /([\d,]+) states? ·/.exec(text)![1]!;

it.each([
  ["replace include Pair as Y with { Workers = 1 }", "model V  // Pairs"],
  ['remove Y because "one is enough"', "model V  // Pairs"],
  ["include Pair as Z with { Max = 1 }\ninvariant Few: Z.served <= X.Max", "model V  // Pairs"],
  ["replace param Y.Workers = 1", "shown as written"],
  ["process X.Worker { action rest { X.served := 0 } }", "shown as written"],
])("shows a model with the same states after %j", async (edits, expected) => {
  const { run, write } = project({ "v.spec": variant(edits) });
  const shown = await run("show", "v.spec");
  expect(shown).toEqual(result(0, expected));
  write("shown.spec", shown.text);
  expect(statesIn(await run("shown.spec"))).toBe(statesIn(await run("v.spec")));
});

it("tells the properties of components from one of the same name", async () => {
  const { run } = project({ "v.spec": careless, "e.spec": `${careless}check default { } expect violates Mutex` });
  expect(await run("v.spec", "--only", "Mutex")).toEqual(result(0, "X.Mutex, Y.Mutex: excluded"));
  expect(await run("v.spec", "--only", "X.Mutex")).toEqual(result(0, "1 property: X.Mutex"));
  expect(await run("v.spec", "--only", "Y.Mutex")).toEqual(result(12, "invariant Y.Mutex violated"));
  expect(await run("e.spec", "--all")).toMatchObject({ exit: 1 });
});

it("saves, replays and inspects a trace, and turns it into a scenario", async () => {
  const { run, write } = project({ "v.spec": careless });
  await run("v.spec", "--set", "Y.Workers=3", "--trace-out", "t.itf.json");
  expect(await run("--replay", "t.itf.json")).toEqual(result(12, "still a counterexample"));
  const busy = "len({ w for w in Y.Worker where w.phase = Y.Busy }) * 10 + Y.Workers";
  expect(await run("eval", "v.spec", "--trace", "t.itf.json", busy)).toEqual({ exit: 0, text: "23\n" });
  write("v.spec", careless + (await run("v.spec", "--as-run")).text);
  expect(await run("v.spec", "--scenario", "violatesYMutex")).toEqual(result(0, "violatesYMutex"));
});

it("takes qualified names in the value of a setting", async () => {
  const { run } = project({
    "v.spec": variant(
      "param Start: X.Phase = X.Idle\nfault crash { of: X.Worker, total: 1 }\nterminal when X.free or Start = X.Idle",
    ),
  });
  const { text } = await run("v.spec", "--set", "Start=X.Busy", "--set", "crash.of=Y.Worker");
  expect(text).toMatch(/within .*Start=X\.Busy.*only Y\.Worker/s);
});

it("finds the symmetry of the written-out twin", async () => {
  const names = /\b(Max|Workers|Phase|Idle|Busy|free|served|isFree|Worker|w|Mutex)\b/g;
  const copy = (prefix: string) => pair.replace("model Pair\n", "").replace(names, `${prefix}_$1`);
  const { run } = project({ "twin.spec": `model Twin\n${copy("X")}${copy("Y").replace("Max = 2", "Max = 1")}` });
  const reduced = statesIn(await run("pairs.spec", "--symmetry", "auto"));
  expect(reduced).toBe(statesIn(await run("twin.spec", "--symmetry", "auto")));
  expect(Number(reduced)).toBeLessThan(Number(statesIn(await run("pairs.spec", "--symmetry", "off"))));
});

it("mutates the text of a component in all of its copies at once", async () => {
  // Only an edit of both copies violates `NotBoth`.
  const gate =
    "model Gate\nstate n: 0..2 = 0\ndefine isLow = n < 1\naction inc when isLow { n := 2 - (1 - n) * (1 - n) }\n";
  const gates = `use "./gate.spec"\nmodel Gates\ninclude Gate as A\ninclude Gate as B\nterminal when not A.isLow
invariant NotBoth: A.n + B.n < 4\n`;
  const { text } = await project({ "gate.spec": gate, "gates.spec": gates }).run("gates.spec", "--mutate", "--json");
  const [, mutant] = /(\{[^{}]*"A\.isLow and B\.isLow with `<=`.*?NotBoth)/s.exec(text) ?? [];
  expect(mutant).toContain("gate.spec");
  expect(mutant!.match(/"declaration"/g)).toHaveLength(1);
});

describe("prove", { tags: ["slow"] }, () => {
  const z3 = ["--z3", "z3"];

  it("finds lemmas about each component, and saves a proof that passes", async () => {
    const { run } = project();
    expect(await run("prove", "pairs.spec", "--save", ...z3)).toEqual(result(0, "X.Workers = Top"));
    expect(await run("prove", "pairs-proof.spec", "--no-search", ...z3)).toEqual(result(0, "X.Mutex, Y.Mutex"));
  });

  it("does not list the size of a replaced process", async () => {
    const text = `use "./pair.spec"\nmodel Own\nparam N = 2\ninclude Pair as X with { Worker = Mine }
process Mine as m[1..N] { durable phase: X.Phase = X.Idle }\nterminal when True\n`;
    const proof = await project({ "own.spec": text }).run("prove", "own.spec", ...z3);
    expect(proof).toEqual(result(0, "any N, X.Max"));
    expect(proof.text).not.toContain("X.Workers");
  });

  it("does not prove one copy with the lemma of the other", async () => {
    const lemma = "lemma Free using X.Mutex: forall w in X.Worker: X.free => w.phase = X.Idle";
    const { run } = project({ "v.spec": variant(lemma) });
    const { exit, text } = await run("prove", "v.spec", "--no-search", ...z3);
    expect(exit).not.toBe(0);
    expect(text.match(/\S+ is not inductive/g)).toEqual(["Y.Mutex is not inductive"]);
  });

  it("does not prove a copy that fails only at a larger size", async () => {
    const small =
      "model Small\nparam N = 1\nstate n: 0..N = 0\naction inc when n < N { n += 1 }\ninvariant Low: n <= 4\n";
    const two =
      "model Two\nparam K = 1\ninclude Small as A with { N = min(K, 2) }\ninclude Small as B with { N = K }\n";
    const { run } = project({ "two.spec": `${small}${two}terminal when True\n` });
    const prove = (claim: string) => run("prove", "two.spec", "--model", "Two", "--only", claim, "--no-search", ...z3);
    expect(await prove("A.Low")).toEqual(result(0, "proved"));
    expect((await prove("B.Low")).text).not.toContain("is proved for all sizes");
  });
});
