/** Tests `--disk` and `--resume` in-process, with models in memory and a real folder. `test/e2e/cli/kills.test.ts` kills processes. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, describe, expect, test } from "vitest";
import { checkResult as check } from "../../../check-result.ts";
import { createSession, wordsOf } from "../../../e2e/docs/session.ts";

const root = mkdtempSync(join(tmpdir(), "lockstep-disk-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));
let folders = 0;
const newFolder = () => join(root, String(folders++));

const theory = "theory Rules\nstate top: 0..9\naxiom Low: top ≤ 9\n";
const model = `use "rules"
model Dials
param N = 3
param Limit = 100
process Dial as d[1..N] { durable x: 0..4 = 0 action turn when x < 4 { x += 1 } }
fault crash { total: 0 }
invariant InRange: ∀ p ∈ Dial: p.x ≤ 4
invariant Below: sum(p.x for p in Dial) < Limit
terminal when True
check default { } expect holds
check low { Limit = 9 } expect violates Below
check sizes for N in 2..4 { } expect holds
`;

function setUp() {
  const session = createSession(400);
  session.files.set("m.spec", model).set("rules.spec", theory);
  const folder = newFolder();
  const plain = (...args: readonly string[]) => session.run(["m.spec", ...args]);
  const run = (...args: readonly string[]) => plain("--disk", folder, ...args);
  return { session, folder, plain, run };
}

const resultsOf = ({ output }: { output: string }) => JSON.parse(output).results;
const outcomesOf = (ran: { code: number; output: string }) => [
  ran.code,
  ...resultsOf(ran).map(({ config, member, verdict, states, transitions, depth, trace }) => ({
    ...{ config, member, verdict, states, transitions, depth },
    trace: trace?.states,
  })),
];
const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .sort();
const contentsOf = (folder: string) => filesIn(folder).map((path) => [path, readFileSync(path, "hex")]);

describe("resuming", { tags: "slow" }, () => {
  test.each([["--max-states", "40"], ["--max-depth=4"]])("the printed command continues after %s", async (...limit) => {
    const { session, folder, plain, run } = setUp();
    const { code, output } = await run(...limit);
    expect(code).toBe(3);
    const command = `check m.spec --disk ${folder} --resume`;
    expect(output).toContain(`continue it: ${command}\n`);
    const resumed = await session.run([...wordsOf(command).args, "--json"]);
    expect(outcomesOf(resumed)).toEqual(outcomesOf(await plain("--json")));
    expect(resultsOf(resumed)[0]!.disk.resumedFrom).toBeGreaterThan(1);
    expect(JSON.parse(resumed.output).resume).toBeUndefined();
  });

  test("each configuration and family member has its own checkpoint, and finished ones keep their results", async () => {
    const { plain, run } = setUp();
    const expected = outcomesOf(await plain("--all", "--json"));
    const stopped = await run("--all", "--json", "--max-states", "50");
    expect([stopped.code, JSON.parse(stopped.output).resume]).toEqual([3, expect.stringMatching(/--json --resume$/)]);
    expect(outcomesOf(await run("--all", "--json", "--resume", "--max-memory", "1GiB"))).toEqual(expected);
    const again = await run("--all", "--json", "--resume");
    expect(outcomesOf(again)).toEqual(expected);
    for (const { verdict, disk, states } of resultsOf(again))
      if (verdict === "holds") expect(disk.resumedFrom).toBe(states);
  });

  test("a finished search keeps no data, and new searches start beside it and leave all other files", async () => {
    const { folder, run } = setUp();
    mkdirSync(folder);
    writeFileSync(join(folder, "manifest.json"), "mine");
    expect((await run()).code).toBe(0);
    writeFileSync(join(folder, "lockstep-search/notes.txt"), "mine");
    const before = contentsOf(folder).filter(([path]) => !path!.endsWith(join("lockstep-search", "manifest.json")));
    const resultOf = async (...args: readonly string[]) => resultsOf(await run(...args, "--json"))[0];
    expect(await resultOf("--set", "N=2")).toMatchObject({ states: 25 });
    expect((await resultOf("--resume")).disk).toMatchObject({ resumedFrom: 125 });
    const { disk } = await resultOf("--max-states", "40");
    expect(disk).toEqual({ keptFolder: dirname(before[0]![0]!), savedStates: 53, peakBytes: expect.any(Number) });
    expect(await resultOf("--resume")).toMatchObject({ states: 125, disk: { resumedFrom: 53 } });
    expect((await run()).output).toContain(`the earlier search is kept in \`${disk.keptFolder}.2\``);
    expect(contentsOf(folder)).toEqual(expect.arrayContaining(before));
    expect(filesIn(folder).filter((path) => path.endsWith(".data"))).toEqual([]);
  });

  test("the model may move, and a parameter may be given its own value", async () => {
    const { session, folder, run } = setUp();
    await run("--max-states", "40");
    session.files.set("moved.spec", model.replaceAll("\n", "\r\n"));
    const { code, output } = await session.run(["moved.spec", "--disk", folder, "--resume", "--set", "N=3"]);
    expect([code, output]).toEqual([0, expect.stringMatching(/125 states.* resumed at \d+ states/s)]);
  });
});

describe("refusals", () => {
  test("an unfinished search is continued only as it began, and is never modified otherwise", async () => {
    const { session, folder, run } = setUp();
    await run("--max-states", "40");
    const before = contentsOf(folder);
    const refuses = async (args: readonly string[], message: string) => {
      const { code, text } = await run(...args);
      expect([code, text]).toEqual([151, expect.stringContaining(message)]);
    };
    await refuses([], "holds an unfinished search of Dials\n  hint     add `--resume`");
    await refuses(["--resume", "--set", "N=4"], "N was 3 and is now 4");
    await refuses(["--resume", "--fault", "crash.total=1"], "crash.total was not set and is now 1");
    await refuses(["--resume", "--config", "low"], "it checks Dials, not Dials (low)");
    await refuses(["--resume", "--only", "Below"], "properties was Below, InRange, deadlock and is now Below");
    await refuses(["--resume", "--seed", "5"], "the seed was 0 and is now 5");
    await refuses(["--resume", "--symmetry", "off"], "symmetry reduction was on for Dial and is now off");
    await refuses(["--resume", "--continue"], "`--continue` was off and is now on");
    session.files.set("rules.spec", theory.replace("≤ 9", "≤ 8"));
    await refuses(["--resume"], ": `rules.spec` has changed\n");
    session.files.set("rules.spec", theory).set("m.spec", model.replace("x < 4", "x < 3"));
    await refuses(["--resume"], ": `m.spec` has changed\n");
    expect(contentsOf(folder)).toEqual(before);
  });

  test("a change to any file is detected", { tags: "slow" }, async () => {
    const { folder, run } = setUp();
    await run("--max-states", "40");
    const files = filesIn(folder).filter((path) => readFileSync(path).length > 0);
    expect(files.some((path) => path.endsWith(".data"))).toBe(true);
    for (const path of files) {
      const bytes = readFileSync(path);
      for (const damaged of [bytes.subarray(0, -2), bytes.map((byte, at) => byte ^ +(at === bytes.length >> 1))]) {
        writeFileSync(path, damaged);
        const { code, output } = await run("--resume", "--json");
        const message = expect.stringContaining(`damaged: \`${path}\``);
        expect([code, JSON.parse(output).diagnostics]).toMatchObject([151, [{ rule: "checkpoint", message }]]);
      }
      writeFileSync(path, bytes);
    }
    expect((await run("--resume")).code).toBe(0);
  });

  test.each(["--exact", "--engine interpreter", "--simulate", "--profile", "--coverage", "--watch", "--dot"])(
    "--disk cannot be combined with %s",
    async (flag) => {
      const { folder, run } = setUp();
      const { code, text } = await run(...flag.split(" "));
      expect([code, existsSync(folder)]).toEqual([151, false]);
      for (const named of ["`--disk`", `\`${flag}\``]) expect(text).toContain(named);
    },
  );

  test("--resume needs a folder with a search, and --disk a folder that can be written", async () => {
    const { folder, plain, run } = setUp();
    const refusal = (message: string) => ({ code: 151, text: expect.stringContaining(message) });
    expect(await plain("--resume")).toMatchObject(refusal("`--resume` requires `--disk`"));
    expect(await plain("--disk", "--resume")).toMatchObject(refusal("`--disk` needs a value"));
    expect(await run("--resume")).toMatchObject(refusal("there is no search to resume"));
    expect(existsSync(folder)).toBe(false);
    writeFileSync(folder, "a file");
    expect(await run()).toMatchObject(refusal(`cannot use the folder \`${folder}\``));
  });
});

test("running out of memory suggests --disk", async () => {
  const { plain } = setUp();
  expect((await plain("--max-memory", "1MiB")).output).toContain("or `--disk FOLDER` to search on disk");
  expect((await plain("--max-memory", "1MiB", "--exact")).output).toContain("`--disk FOLDER` instead of `--exact`");
  expect(resultsOf(await plain("--max-memory", "1MiB", "--json"))[0]!.hint).toContain("--disk");
});

describe("the library", () => {
  const text = { file: "m.spec", text: model.replace('use "rules"', "") };

  test("resumes, and refuses what the command line refuses", { tags: "slow" }, async () => {
    const disk = newFolder();
    expect(await check(text, { disk, maxStates: 40 })).toMatchObject({ verdict: "inconclusive", limit: "states" });
    await expect(check(text, { disk })).rejects.toThrow("add `resume: true`");
    await expect(check(text, { disk, resume: true, set: { N: 2 } })).rejects.toMatchObject({
      diagnostics: [{ rule: "checkpoint" }],
    });
    const result = await check(text, { disk: pathToFileURL(disk), resume: true, maxMemory: 2 ** 28 });
    expect(result).toMatchObject({ verdict: "holds", states: 125, disk: { resumedFrom: expect.any(Number) } });
  });

  test.each([
    [{ resume: true }, "`resume` requires `disk`"],
    [{ disk: "" }, '`disk` is ""; expected a path'],
    [{ maxMemory: "2GiB" as never }, '`maxMemory` is "2GiB"; expected a number'],
  ])("rejects %j", (options, message) => expect(check(text, options)).rejects.toThrow(message));
});

test("a temporal property is decided after a search on disk, or is undecided if its graph does not fit", {
  tags: "slow",
}, async () => {
  const { session, run } = setUp();
  session.files.set(
    "m.spec",
    "model Up\nstate x: 0..299 = 0\nstate y: 0..299 = 0\naction up when x < 299 { x += 1 }\naction right when y < 299 { y += 1 }\n" +
      "fair weak up\nproperty Ends: ◇ (x = 299)\nterminal when True\n",
  );
  const { code, output } = await run("--max-memory", "1MiB");
  expect([code, output]).toEqual([3, expect.stringMatching(/undecided: Ends\n.*need the state graph in memory/)]);
  expect((await run("--resume")).code).toBe(0);
});
