/**
 * Tests `check code` on a small project that does not use Lockstep's API, both unmodified and with planted bugs, and on
 * invalid input.
 */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { readSarif } from "../../../unit/output/report/sarif-essentials.ts";
import { readXml } from "../../../unit/output/report/xml.ts";

const root = path.resolve(import.meta.dirname, "../../../..");

/** Reads the files under `folder`, keyed by their paths relative to the repository root. */
function filesIn(folder: string): Map<string, string> {
  const names = readdirSync(path.join(root, folder), { recursive: true, withFileTypes: true });
  return new Map(
    names
      .filter((entry) => entry.isFile())
      .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)))
      .map((file) => [file, readFileSync(path.join(root, file), "utf8")]),
  );
}

const project = "examples/vote";
const names = "--trace-point journal.step --persist disk.save --send network.post --variable votedFor=vote".split(" ");
const projectArguments = [project, "--model", `${project}/vote.spec`, ...names];

async function check(files: ReadonlyMap<string, string>, ...args: readonly string[]) {
  const host = createFakeHost(new Map<string, string | Uint8Array>(files), { columns: 120 });
  const code = await main(["code", ...args], host);
  const text = (stream: string) =>
    host.written
      .filter((item) => item.stream === stream)
      .map((item) => item.text)
      .join("");
  return { code, output: text("output"), errors: text("errors"), files: host.files };
}

interface JsonReport {
  readonly exit: number;
  readonly results: readonly {
    readonly verdict: string;
    readonly notChecked: readonly string[];
    readonly excuses: readonly { readonly place: string; readonly reason: string }[];
    readonly findings: readonly { readonly rule: string; readonly file?: string; readonly line?: number }[];
  }[];
}

async function findings(files: ReadonlyMap<string, string>, ...args: readonly string[]) {
  const { code, output } = await check(files, ...args, "--json");
  const report = JSON.parse(output) as JsonReport;
  expect(report.exit).toBe(code);
  expect(report.results[0]?.verdict).toBe(code === 0 ? "accepted" : "rejected");
  return (report.results[0]?.findings ?? []).map((item) =>
    item.file === undefined ? item.rule : `${item.rule} ${path.basename(item.file)}:${item.line}`,
  );
}

/** Returns the project with one edit. `replace` must occur exactly once in `file`. */
function planted(file: string, replace: string, by: string): Map<string, string> {
  const files = filesIn(project);
  const text = files.get(`${project}/${file}`) ?? "";
  expect(text.split(replace).length, `${file}: ${replace}`).toBe(2);
  return files.set(
    `${project}/${file}`,
    text.replace(replace, () => by),
  );
}

describe("a user's project", () => {
  it("conforms, and the report says what was checked", async () => {
    const { code, output } = await check(filesIn(project), ...projectArguments);
    expect(output).toBe(
      [
        `✓ ${project} conforms to OneVote, as far as static analysis can tell  3 files`,
        "  checked   4 trace points against 4 actions · the order of 2 sends and 1 write · persistence of term, votedFor",
        "  left out  what the code does when it runs",
        "",
      ].join("\n"),
    );
    expect(code).toBe(0);
  });

  it("is undecided in every report if a write has no type and no `await`", async () => {
    const files = planted("voter.ts", "if (changed) await this.keep();", "if (changed) disk.save();");
    const {
      code,
      output,
      files: saved,
    } = await check(files, ...projectArguments, "--sarif", "out.sarif", "--junit", "out.xml");
    expect(code).toBe(3);
    for (const text of [output.replace(/\s+/g, " "), String(saved.get("out.sarif")), String(saved.get("out.xml"))]) {
      expect(text).toContain(`the write at ${project}/voter.ts:69`);
      expect(text).toContain("write `save(…) as void`");
    }
    const json = JSON.parse((await check(files, ...projectArguments, "--json")).output) as JsonReport;
    expect(json).toMatchObject({ exit: 3, results: [{ verdict: "unknown" }] });
  });

  it.each<readonly [string, string, string, readonly string[]]>([
    [
      "the vote is granted before it is saved",
      `    if (changed) await this.keep();\n    if (grants) this.around.network.post(from, { type: "Granted", term });\n`,
      `    if (grants) this.around.network.post(from, { type: "Granted", term });\n    if (changed) await this.keep();\n`,
      ["sent-before-durable voter.ts:69"],
    ],
    [
      "the save is not awaited",
      "if (changed) await this.keep();",
      "if (changed) this.keep();",
      ["unawaited-persist voter.ts:69", "sent-before-durable voter.ts:70"],
    ],
    [
      "only the vote is saved",
      "save({ term: this.term, vote: this.vote })",
      "save({ vote: this.vote })",
      ["sent-before-durable voter.ts:70", "left-not-durable voter.ts:28"],
    ],
    [
      "one change does not set the dirty flag",
      "      this.vote = from;\n      changed = true;\n",
      "      this.vote = from;\n",
      ["sent-before-durable voter.ts:69"],
    ],
    [
      "a candidate does not save its state",
      '    await this.keep();\n    this.around.journal.step("stand");',
      `    this.around.journal.step("stand");`,
      ["left-not-durable voter.ts:28"],
    ],
    [
      "execution continues after the save fails",
      "if (changed) await this.keep();",
      "try { if (changed) await this.keep(); } catch {}",
      ["sent-before-durable voter.ts:70"],
    ],
    [
      "a step is not traced",
      `        this.around.journal.step("on Granted");\n`,
      "",
      ["missing-trace-point vote.spec:30"],
    ],
    [
      "a step is traced under the wrong name",
      `step("on Granted")`,
      `step("on Grant")`,
      ["missing-trace-point vote.spec:30", "unknown-trace-point voter.ts:52"],
    ],
    [
      "a name is computed at run time",
      `step("on Granted")`,
      `step("on " + message.type)`,
      ["unreadable-trace-point voter.ts:52", "missing-trace-point vote.spec:30"],
    ],
    [
      "an argument has the wrong name",
      `step("ask", { peer })`,
      `step("ask", { to: peer })`,
      ["trace-arguments voter.ts:40"],
    ],
    ["an argument is missing", `step("ask", { peer })`, `step("ask")`, ["trace-arguments voter.ts:40"]],
    ["there is an extra argument", `step("stand")`, `step("stand", { why: "slow" })`, ["trace-arguments voter.ts:32"]],
  ])("%s", async (_what, replace, by, expected) => {
    expect(await findings(planted("voter.ts", replace, by), ...projectArguments)).toEqual(expected);
  });

  it.each([
    ["the name is a constant", `step("on Granted")`, `step(granted);\nconst granted = "on Granted"`],
    ["the name is a conditional expression", `step("on Granted")`, `step(message.term > 1 ? "on Granted" : "stand")`],
    ["the name is qualified with the process", `step("on Granted")`, `step("Voter.on Granted")`],
    [
      "the message is sent once the save completes",
      "if (changed) await this.keep();\n",
      'if (changed) return this.keep().then(() => this.around.network.post(from, { type: "Granted", term }));\n',
    ],
    [
      "the state is saved twice",
      "if (changed) await this.keep();\n",
      "if (changed) { await this.keep(); await this.keep(); }\n",
    ],
    ["the state is saved unconditionally", "if (changed) await this.keep();\n", "await this.keep();\n"],
  ])("still conforms when %s", async (_what, replace, by) => {
    expect(await findings(planted("voter.ts", replace, by), ...projectArguments)).toEqual([]);
  });

  it("shows the path that leads to a finding", async () => {
    const files = planted("voter.ts", "    if (changed) await this.keep();\n", "");
    const { code, output } = await check(files, ...projectArguments);
    expect(code).toBe(12);
    expect(output).toContain(
      `voter.ts:69:17 error[sent-before-durable] \`Granted\` may be sent before \`term\` and \`vote\` (the`,
    );
    expect(output).toMatch(
      /voter\.ts:47:15: calls onAsk\n(.*\n)*.*voter\.ts:60:7: `term` changes\n(.*\n)*.*voter\.ts:66:7: `vote`/,
    );
    expect(output).toContain("✗ examples/vote does not conform to OneVote (1 finding)");
  });

  it("names the state that it cannot follow, without failing", async () => {
    const files = filesIn(project).set(`${project}/reset.js`, "export function reset(a) { a.state = { vote: 0 }; }");
    const [place, reason] = [`${project}/reset.js:1`, "its object is replaced"];
    expect(await check(files, ...projectArguments)).toMatchObject({
      code: 0,
      output: expect.stringContaining(`votedFor at ${place}: ${reason}`),
    });
    const { output } = await check(files, ...projectArguments, "--json");
    expect(JSON.parse(output).results[0].notFollowed).toEqual([{ variable: "votedFor", place, reason }]);
  });

  it("is undecided when the given names match no code", async () => {
    const without = projectArguments.filter((word) => word !== "--variable" && word !== "votedFor=vote");
    const { code, output } = await check(filesIn(project), ...without);
    expect(code).toBe(3);
    expect(output).toContain(
      "undecided: votedFor is persisted before sending: no code modifies a variable with this name",
    );
    expect((await check(filesIn(project), ...without, "--unchecked", "votedFor")).code).toBe(0);
    const silent = await check(
      filesIn(project),
      ...projectArguments.map((word) => (word === "network.post" ? "emit" : word)),
    );
    expect(silent.code).toBe(151);
    const unrelated = projectArguments.map((word) => (word === "network.post" ? "network" : word));
    expect((await check(filesIn(project), ...unrelated)).output).toContain(
      "undecided: state is persisted before sending: no send calls were found",
    );
  });

  it("allows an untraced action, and a change whose comment gives a reason", async () => {
    const silent = planted("voter.ts", `        this.around.journal.step("on Granted");\n`, "");
    expect(await findings(silent, ...projectArguments, "--untraced", "on Granted")).toEqual([]);
    const excused = planted(
      "voter.ts",
      "    this.vote = this.name;\n",
      "    // not durable: only a test\n    this.vote = this.name;\n",
    );
    const { output } = await check(excused, ...projectArguments);
    expect(output).toContain("marked as not durable at examples/vote/voter.ts:30: only a test");
  });

  it("writes JUnit and SARIF reports", async () => {
    const files = planted("voter.ts", `step("on Granted")`, `step("on Grant")`);
    const { code, files: after } = await check(
      files,
      ...projectArguments,
      "--junit",
      "code.xml",
      "--sarif",
      "code.sarif",
    );
    expect(code).toBe(12);
    const xml = readXml(String(after.get("code.xml")));
    expect(xml.attributes).toMatchObject({ tests: "3", failures: "2", errors: "0" });
    const { document, schemaErrors } = readSarif(String(after.get("code.sarif")));
    expect(schemaErrors).toEqual([]);
    expect(document.runs[0]?.results.map((item) => [item.ruleId, item.locations[0]?.physicalLocation])).toEqual([
      [
        "missing-trace-point",
        {
          artifactLocation: { uri: "examples/vote/vote.spec" },
          region: expect.objectContaining({ startLine: 30, startColumn: 3 }),
        },
      ],
      [
        "unknown-trace-point",
        {
          artifactLocation: { uri: "examples/vote/voter.ts" },
          region: expect.objectContaining({ startLine: 52, startColumn: 9 }),
        },
      ],
    ]);
  });
});

describe("invalid input", () => {
  const model = `${project}/vote.spec`;
  const args = (...words: readonly string[]) => [...words, "--model", model];
  it.each<readonly [string, readonly string[], number, string]>([
    ["no model", [project], 151, "required option"],
    ["a missing model file", [project, "--model", "no.spec"], 151, "no such file: `no.spec`"],
    ["a model with errors", [project, "--model", "broken.spec"], 150, "broken.spec:2:"],
    ["a theory", [project, "--model", "theory.spec"], 151, "no model"],
    ["no such folder", args("nowhere"), 151, "no such file or folder: `nowhere`"],
    ["a folder without code", args("empty"), 151, "no TypeScript or JavaScript"],
    ["code with syntax errors", args("broken.ts"), 150, "broken.ts:1:"],
    ["a binary file", args("binary.ts"), 151, "not text"],
    [
      "a variable that the model lacks",
      args(project, "--variable", "vote=votedFor"),
      151,
      "no durable variable `vote`",
    ],
    ["a malformed variable", args(project, "--variable", "vote"), 151, "expected MODEL=CODE"],
    ["a malformed setting", args(project, "--set", "Voters"), 151, "takes NAME=VALUE"],
    ["an unknown option", args(project, "--persists", "save"), 151, "--persist"],
  ])("%s", async (_what, words, code, message) => {
    const files = filesIn(project)
      .set("broken.spec", "model Broken\nstate x: Bool = Flase\n")
      .set("theory.spec", "theory Nothing\ntype T\n")
      .set("empty/readme.md", "nothing")
      .set("binary.ts", "\u0000\u0001\u0002\u0003\u0004\u0005\u0006\u0007\u0008\u000e\u000f")
      .set("broken.ts", "class {{");
    const found = await check(files, ...words);
    expect(found.code).toBe(code);
    expect(found.errors).toContain(message);
  });

  it("an --untraced action that the model lacks", async () => {
    expect(await findings(filesIn(project), ...projectArguments, "--untraced", "asks")).toEqual([
      expect.stringContaining("unknown-action"),
    ]);
  });
});
