/** Finishes proofs by hand, in rounds. */
// @module-tag slow
import { execFileSync } from "node:child_process";
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { compacted, type ToolAnswer } from "../../../src/apps/mcp/answer.ts";
import { answerCall } from "../../../src/apps/mcp/run-call.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { prove } from "../../../src/index.ts";
import { savingSteps } from "../../../src/output/report/prover/index.ts";
import type { LemmaSearch } from "../../../src/prover/index.ts";
import { savedFields, saveProof } from "../../../src/runs/save-proof.ts";
import { project } from "../../e2e/editors/project.ts";
import { resultOf } from "../../outcome.ts";
import { supervised } from "../../supervised.ts";
import { createFakeHost, type FakeSettings } from "../../unit/apps/cli/fake-host.ts";
import { closeSolverAfterAll, proveModel } from "./support.ts";

closeSolverAfterAll();

/** Each invariant needs one lemma. */
const model = `model Copies
param Max = 2
state top: 0..Max = 0
${["x", "y", "z"]
  .map(
    (v) => `state ${v}: 0..Max = 0
state ${v}Read: 0..Max = 0
action ${v}Step { ${v} := ${v}Read; ${v}Read := top }
invariant Low${v.toUpperCase()}: ${v} ≤ top`,
  )
  .join("\n")}
action up when top < Max { top += 1 }
`;
const [readX, readY, readZ] = ["lemma ReadX: xRead ≤ top", "lemma ReadY: yRead ≤ top", "lemma ReadZ: zRead ≤ top"];
const all = [readX, readY, readZ].join("\n");
const finding =
  (declarations: string, uses: Record<string, string[]> = {}): LemmaSearch =>
  async () => ({
    end: "exhausted",
    suspects: [],
    states: 1,
    lemmas: { declarations, uses: new Map(Object.entries(uses)) },
  });

let files: Map<string, string>;
const partial = "a-partial.spec";
const add = (text: string, path = partial) => files.set(path, `${files.get(path)}${text}\n`);
beforeEach(() => {
  vi.stubEnv("NODE_DISABLE_COMPILE_CACHE", "1");
  files = new Map([["a.spec", model]]);
});
afterEach(() => void vi.unstubAllEnvs());

async function run(args: readonly string[], settings?: FakeSettings) {
  const host = createFakeHost(files, settings);
  const exit = await main(args, host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}
const proveWith = (line: string, settings?: FakeSettings) =>
  run(["prove", "--z3=z3", "--no-search", ...line.split(" ")], settings);
const jsonOf = async (line: string) =>
  JSON.parse(/^\{$.*/ms.exec((await proveWith(`${line} --json`)).text)![0]).results[0];

/** Proves and saves with a scripted search, which leaves open what the real one would prove. */
async function searchAndSave(path: string, findLemmas: LemmaSearch, only: readonly string[] = []) {
  const { result, verdict } = await proveModel(path, { texts: Object.fromEntries(files), findLemmas, only });
  return savedFields(saveProof(result, verdict === "proved", createFakeHost(files)).value);
}

/** The arguments that a shell passes for the last line of a report. */
const nextRoundIn = (report: string): string[] =>
  execFileSync("sh", ["-c", `check() { printf '%s\\n' "$@"; }; ${report.trim().split("\n").at(-1)}`], {
    encoding: "utf8",
  })
    .trim()
    .split("\n");

it("the command in the report leads to the complete proof, with the scope of the first run", async () => {
  const stem = "my models/it's $a";
  const path = `${stem}-partial.spec`;
  files = new Map([[`${stem}.spec`, `${model}proof big { Max = 3 }`]]);
  const flags = "--save --no-search --z3 z3 --model Copies --config big --only LowX --only LowY --effort 2 --seed 7";
  const first = await run(["prove", `${stem}.spec`, ...flags.split(" ")]);
  const next = nextRoundIn(first.text);
  expect([first.exit, next]).toEqual([
    3,
    ["prove", path, ..."--effort 2 --no-search --seed 7 --z3 z3 --save".split(" ")],
  ]);
  add(readX, path);
  const second = await run(next);
  expect([second.exit, nextRoundIn(second.text), files.size]).toEqual([3, next, 2]);
  add(`// Mine.\n${readY}`, path);
  expect(await run(next)).toEqual({ exit: 0, text: expect.stringContaining(`saved the proof as ${stem}-proof.spec`) });
  files.delete(path);
  expect(files.get(`${stem}-proof.spec`)).toMatch(/^use .*proves LowX, LowY.*\/\/ Mine\./s);
  expect(await run(["prove", `${stem}-proof.spec`, "--no-search", "--z3=z3"])).toEqual({
    exit: 0,
    text: expect.stringMatching(/proved LowX, LowY, with 2 lemmas.*within +Max=3/s),
  });
  for (const command of [[], ["fmt", "--check"]])
    expect(await run([...command, `${stem}-proof.spec`])).toMatchObject({ exit: 0 });
});

describe("a partial proof", () => {
  it.each([
    ["a failed induction", "", {}, 3],
    ["one action", " --action up", {}, 3],
    ["a time limit", " --max-time 1", { tick: 100 }, 3],
    ["an interrupt", "", { tick: 100, interruptAfter: 1 }, 130],
  ])("keeps its open claims after %s", async (_, flags, settings, exit) => {
    expect(await proveWith(`a.spec --save${flags}`, settings)).toMatchObject({ exit });
    const { claims } = await jsonOf(partial);
    expect(claims).toMatchObject([...Array(3).fill({ status: "not inductive" }), { name: "noModelError" }]);
  });

  it("keeps an open claim of progress, with its rank", async () => {
    add(
      "fair weak up\nproperty Full: ◇ top = Max\nproof default { } proves Full decreases Max - top proves LowX",
      "a.spec",
    );
    await proveWith("a.spec --save");
    expect(await searchAndSave(partial, finding(readX, { LowX: ["ReadX"] }), ["LowX"])).toEqual({
      savedPartial: partial,
    });
    expect(files.get(partial)).toMatch(/proves LowX using ReadX\s+proves Full decreases Max - top/);
  });

  it("replaces neither a complete proof nor an earlier partial one", async () => {
    files.set("a-proof.spec", "mine");
    const result = await jsonOf("a.spec --save");
    expect([result.saved, result.savedPartial]).toEqual([undefined, partial]);
    expect(await jsonOf("a.spec --save")).toMatchObject({ savedPartial: partial });
    const before = [...add(readX)];
    expect((await proveWith("a.spec --save")).text).toContain(`${partial} has other contents`);
    add(all, "a-partial-2.spec");
    expect(await jsonOf("a-partial-2.spec --save")).toMatchObject({ saved: "a-proof-2.spec" });
    expect([...files].slice(0, 3)).toEqual(before);
  });

  it("has the lemmas that were found, and lets its open claims use the user's", async () => {
    await searchAndSave("a.spec", finding(readX, { LowX: ["ReadX"], LowY: ["ReadX"] }));
    add(`${readY}\n${readZ}`);
    const { exit, text } = await proveWith(partial);
    expect([exit, nextRoundIn(text).at(-1), files.size]).toEqual([0, "--save", 2]);
  });

  it.each(["a.spec", partial])("claims an invariant that is added after a search on %s", async (path) => {
    if (path === partial) await proveWith("a.spec --save");
    await searchAndSave(path, finding(readX, { LowX: ["ReadX"] }), path === partial ? ["LowX"] : []);
    expect((await jsonOf(partial)).claims).toContainEqual({ name: "LowX", kind: "invariant", status: "proved" });
    add(`${readY}\n${readZ}\ninvariant Wrong: top = 0`);
    expect(await proveWith(partial)).toMatchObject({ exit: 12 });
  });

  it("gains the lemmas of later searches, and keeps the user's", async () => {
    await proveWith("a.spec --save");
    files.set(partial, files.get(partial)!.replace("proof default { }", "proof default { // Why.\n}"));
    add(`${readX} // Mine.`);
    const search = finding(readY, { LowY: ["ReadY"], ReadX: ["ReadY"] });
    expect(await searchAndSave(partial, search)).toEqual({ savedPartial: partial });
    expect(await searchAndSave(partial, finding(readZ, { LowZ: ["ReadZ"] }))).toEqual({ saved: "a-proof.spec" });
    files.delete(partial);
    expect(files.get("a-proof.spec")).toMatch(/Why\..*Mine\./s);
    expect(await proveWith("a-proof.spec")).toEqual({
      exit: 0,
      text: expect.stringContaining("LowX, LowY, LowZ, with 3 lemmas"),
    });
  });

  it("is left alone if the user edits it during the search", async () => {
    await proveWith("a.spec --save");
    const search: LemmaSearch = (...given) => {
      add(readX);
      return finding(readY)(...given);
    };
    expect(await searchAndSave(partial, search)).toEqual({ savedPartial: "a-partial-2.spec" });
    expect(files.get(partial)).toContain(readX);
  });

  it.each(["--only ReadX", "--set Max=0"])("is neither completed nor narrowed by %s", async (flags) => {
    await proveWith("a.spec --save");
    const before = new Map(add(readX));
    const { verdict, saved } = await jsonOf(`${partial} --save ${flags}`);
    expect([verdict, saved, files]).toEqual(["proved", undefined, before]);
  });

  it("has a `check` that covers the user's lemmas, and is skipped in a folder", async () => {
    await proveWith("a.spec --save");
    for (const command of [["--all"], ["fmt", "--check"]])
      expect(await run([...command, partial])).toMatchObject({ exit: 0 });
    add("lemma Wrong: top = 0");
    expect(await run([partial])).toMatchObject({ exit: 12 });
    add(all, "a.spec");
    expect([await run([".", "--all"]), await proveWith(".")]).toMatchObject([
      { exit: 0, text: expect.stringContaining(`${partial}`) },
      { exit: 0, text: expect.stringContaining(`${partial}`) },
    ]);
  });

  it.each([
    ["", ""],
    ["checks LowX, Full ", "checks LowX, Full, ReadX, ReadY, ReadZ "],
  ])("keeps what the user has added to its check when it is completed, with %j", async (list, completed) => {
    await proveWith("a.spec --save");
    files.set(partial, files.get(partial).replace("expect holds", `${list}expect holds`));
    add(`${all}\nfair weak up\nproperty Full: ◇ top = Max`);
    expect(await jsonOf(`${partial} --save`)).toMatchObject({ saved: "a-proof.spec" });
    expect(files.get("a-proof.spec")).toContain(`check default { } ${completed}expect holds`);
    expect(await run(["a-proof.spec"])).toEqual({ exit: 0, text: expect.stringMatching(/holds .*Full/s) });
  });

  it("is named if the complete proof imports it", async () => {
    await proveWith("a.spec --save");
    add(`${readX}\n${readY}`);
    const { text } = await run(["prove", partial, "--z3=z3", "--set", "Max=3", "--save"]);
    expect(text).toContain(`saved the proof as a-partial-proof.spec\n            it imports ${partial}`);
  });

  it("can continue a search that was cut short", async () => {
    let now = 0;
    const findLemmas: LemmaSearch = async (_, { onStop, pause }) => {
      onStop!({ stuck: [{ claim: "LowX", step: "xStep" }], suspects: [], states: 1 });
      now = 1e9;
      await pause();
      throw new Error("the search was not stopped");
    };
    const watch = supervised({ now: () => now }, { maxTime: 1000 });
    const proof = await proveModel("a.spec", { texts: Object.fromEntries(files), findLemmas, watch });
    expect(proof.text).toContain("LowX: the search was cut short");
    const saving = saveProof(proof.result, false, createFakeHost(files));
    const lines = savingSteps(proof.result, proof, saving, { option: "", noSearch: "--no-search", nextRound: String });
    expect(lines).toContain("to continue the search, leave --no-search out of the next run");
  });

  it("is not written after a violation", async () => {
    add("invariant Wrong: top = 0", "a.spec");
    expect([(await proveWith("a.spec --save")).exit, files.size]).toEqual([12, 1]);
  });

  it("that cannot be written is reported, with the exit code of the proof", async () => {
    const host = { ...createFakeHost(files), write: () => ({ failure: "the disk is full" }) };
    expect(await main(["prove", "a.spec", "--save", "--no-search", "--z3=z3"], host)).toBe(3);
    expect(host.written.map(({ text }) => text).join("")).toContain(`cannot write \`${partial}\``);
  });
});

it.each([
  ["b-partial.spec", ""],
  ["b.spec", "// lockstep-partial\n"],
])("a folder includes %s, which has only the name or the header of a partial proof", async (path, header) => {
  files.set(path, `${header}${model}invariant Wrong: top = 0`);
  expect(await run(["."])).toMatchObject({ exit: 12 });
});

describe("the library", () => {
  it("saves each round", async () => {
    const folder = project({ "a.spec": model });
    const { savedPartial, report } = await resultOf(
      prove(join(folder, "a.spec"), { z3: "z3", search: false, save: true }),
    );
    appendFileSync(savedPartial!, all);
    const nextRound = new Function("prove", `return ${report.split("\n").at(-1)}`);
    expect(await nextRound(prove)).toMatchObject({ saved: expect.stringContaining("a-proof.spec") });
    expect(readFileSync(join(folder, "a-proof.spec"), "utf8")).toContain(readZ);
  });

  it("saves before it rejects for its signal", async () => {
    const folder = project({ "a.spec": model });
    const controller = new AbortController();
    const proving = prove(join(folder, "a.spec"), { z3: "z3", save: true, signal: controller.signal });
    controller.abort(new Error("enough"));
    await expect(proving).rejects.toThrow("enough");
    expect(readFileSync(join(folder, partial), "utf8")).toContain("model CopiesProof from Copies");
  });
});

it("the MCP tool returns the files to write, and the next call", async () => {
  async function ask(given: object) {
    const tool = commandTools.prove!;
    const call = tool.use({ ...(tool.input.parse(given) as object), maxTime: 3000 });
    let answer: ToolAnswer = { next: "" };
    await answerCall(call, main, createFakeHost(files), async (draft) => {
      answer = compacted(draft.answer);
    });
    return { next: answer.next, ...(answer.results![0] as { file: string; partial: string; nextCall: object }) };
  }
  const first = await ask({ path: "a.spec", search: false });
  expect([first.nextCall, first.next, files.size]).toEqual([
    { path: partial, search: false },
    expect.stringContaining("with `nextCall`."),
    1,
  ]);
  files.set(first.file, first.partial + all);
  expect((await ask({ ...first.nextCall, only: ["ReadX"] })).next).toContain("To prove the other claims");
  expect(await ask(first.nextCall)).toMatchObject({
    file: "a-proof.spec",
    variant: expect.stringMatching(/^use ".\/a.spec".*lemma ReadX.*lemma ReadZ/s),
  });
});
