/** Runs the real search for lemmas from the command and the library, and tests the files that `--save` writes. */
// @module-tag slow
import { existsSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { disk } from "../../../src/host/host.ts";
import { prove } from "../../../src/index.ts";
import { project } from "../../e2e/editors/project.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { drawn, tickets } from "./support.ts";

beforeAll(() => {
  vi.stubEnv("NODE_DISABLE_COMPILE_CACHE", "1");
  return () => void vi.unstubAllEnvs();
});

describe("saving", () => {
  async function run(texts: Iterable<readonly [string, unknown]>, ...args: readonly string[]) {
    const host = createFakeHost(new Map(texts as Iterable<[string, string]>));
    const exit = await main(args[0] === "prove" ? [...args, "--z3", "z3"] : args, host);
    return { exit, text: host.written.map(({ text }) => text).join(""), files: host.files };
  }

  it("writes a file that passes `check`, `fmt --check` and `prove` without the search", async () => {
    const saved = await run([["m/a.spec", tickets]], "prove", "m/a.spec", "--save", "--fault", "crash.total=any");
    expect([saved.exit, saved.text]).toEqual([0, expect.stringContaining("saved the proof as m/a-proof.spec")]);
    for (const command of [[], ["fmt", "--check"]])
      expect(await run(saved.files, ...command, "m/a-proof.spec")).toMatchObject({ exit: 0 });
    const again = await run(saved.files, "prove", "m/a-proof.spec", "--no-search");
    expect([again.exit, again.text]).toEqual([0, expect.stringContaining("any number of crashes")]);
  });

  it("writes a file that also claims a property that the model gains later", async () => {
    const { files } = await run([["a.spec", tickets]], "prove", "a.spec", "--save");
    files.set("a.spec", `${tickets}invariant Never: next = 1`);
    expect(await run(files, "prove", "a-proof.spec", "--no-search")).toMatchObject({ exit: 12 });
  });

  it("gives each model a free name, and repeats no file", async () => {
    const texts = { "a.spec": `${tickets}model Other from Tickets`, "a-proof.spec": "mine" };
    const { text, files } = await run(Object.entries(texts), "prove", "a.spec", "--save", "--json");
    expect(JSON.parse(text).results).toMatchObject([{ saved: "a-proof-2.spec" }, { saved: "a-proof-3.spec" }]);
    expect(files.get("a-proof.spec")).toBe("mine");
    const again = await run(files, "prove", "a.spec", "--save", "--model", "Other");
    expect([again.text, again.files.size]).toEqual([expect.stringContaining("a-proof-3.spec already has"), 4]);
  });

  it.each([
    [0, "nothing to save: Tickets needs no further lemmas", tickets + drawn, "--save"],
    [3, "a proof cannot claim R", `${tickets}reachable R: True`, "--save", "--only=Distinct", "--only=R"],
    [151, "it would also claim Own", `${tickets}lemma Own using Distinct: Max ≥ 0`, "--save", "--only", "Distinct"],
    [0, "`--save` writes", tickets],
    [3, "--only Distinct --action Client.draw --no-search", tickets, "--no-search"],
  ])("writes nothing, exits with %i and says %s", async (exit, text, model, ...args) => {
    const result = await run([["a.spec", model]], "prove", "a.spec", ...args);
    expect([result.exit, result.text, result.files.size]).toEqual([exit, expect.stringContaining(text), 1]);
  });

  it("creates a new file only if the name is free", () => {
    const folder = project({ "a.spec": "mine" });
    symlinkSync(join(folder, "missing.spec"), join(folder, "link.spec"));
    for (const name of ["a.spec", "link.spec"])
      expect(disk.write(join(folder, name), "", "new")).toMatchObject({ failure: "it already exists" });
    expect([readFileSync(join(folder, "a.spec"), "utf8"), existsSync(join(folder, "missing.spec"))]).toEqual([
      "mine",
      false,
    ]);
  });

  it("can be left to the caller of the library, which gets the text", async () => {
    const { verdict, lemmaSearch } = await prove({ file: "a.spec", text: tickets }, { z3: "z3" });
    expect([verdict, lemmaSearch?.variant]).toEqual(["proved", expect.stringContaining('use "./a.spec"')]);
    await expect(prove({ file: "a.spec", text: tickets }, { z3: "z3", search: false })).rejects.toMatchObject({
      result: { verdict: "not proved" },
    });
  });
});

it("the library names the verdict if it cannot write `smt2`", async () => {
  const file = join(project({ "a.spec": tickets + drawn }), "a.spec");
  await expect(prove(file, { z3: "z3", smt2: join(file, "out") })).rejects.toThrow(
    /cannot write.*the verdict was "proved"/s,
  );
});
