// @module-tag essential
/** Crosses each command with each kind of outcome: all entry points have one result, and every verdict has one form. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { explanationOf } from "../../../src/apps/help/topics.ts";
import { verdictLabels, verdictTerms } from "../../../src/output/report/index.ts";
import { resultOf } from "../../outcome.ts";
import { slowIf } from "../../tiers.ts";
import { repeatCommand, unwrapped } from "../../verdict-text.ts";
import { observe } from "./cli/jobs/fake-queue.ts";
import { argsOf, callLibrary, callTool, hostOf, kinds, projectOf, useProjects, without } from "./entry-points.ts";

useProjects();

const passingWords = ["holds", "proved", "accepted", "linearizable"];

function wrongProject() {
  const project = projectOf({ model: "invariant Dark: not lamp.lit" });
  writeFileSync(project.code, 'export function toggle() { trace("dim"); }');
  writeFileSync(project.history, "{:process 0 :type :invoke :f :ring}\n{:process 0 :type :ok :f :ring :value 1}\n");
  writeFileSync(
    project.spec,
    readFileSync(project.spec, "utf8").replace(
      "op ring() { rung := True }",
      "op ring(): 0..1 { rung := True  return 0 }",
    ),
  );
  return project;
}

const outcomes = [
  { name: "a pass", project: () => projectOf({}), passes: true, of: kinds },
  { name: "a violation", project: wrongProject, passes: false, isFailure: true, of: kinds },
  {
    name: "a failed scenario",
    project: () => projectOf({ model: "run lights { lamp.toggle; expect not lamp.lit }" }),
    passes: false,
    isFailure: true,
    of: ["check", "prove"],
  },
  {
    name: "a missed expectation",
    project: () => projectOf({ model: "check default { } expect states 7" }),
    passes: false,
    isFailure: true,
    of: ["check", "prove"],
  },
  {
    name: "a warning",
    project: () => projectOf({ model: "state n: 0..1 = 0\naction never when n = 1 { }" }),
    passes: false,
    of: ["check", "prove"],
  },
];

const resultsIn = (json) => [json.lockstep ?? json.simulated ?? json.explored ?? json.results].flat();

/** Only the library has the text, and only the command line has a command and a process of its own to measure. */
const ofOneEntryPoint = ["report", "again", "bytesPerState", "cpuSeconds", "peakMemory"];

const run = (args) => observe(args, hostOf());

/** Whether `explain` has an entry that is about verdicts, and not only a keyword or an option of that name. */
const isExplained = (term) => explanationOf(term, hostOf())?.rule?.name in verdictTerms;

describe.each(outcomes)("$name", ({ project: create, passes, isFailure, of }) => {
  for (const kind of of) {
    const tags = slowIf(kind === "prove" || kind === "code");

    it(`of ${kind} has one result in JSON, the library and MCP`, tags, async () => {
      const project = create();
      const { exit, output } = await run([...argsOf(kind, project), "--json"]);
      const json = JSON.parse(output);
      const [printed] = resultsIn(json);
      expect([exit === 0, json.verdict === "holds", passingWords.includes(printed.verdict)]).toEqual(
        Array(3).fill(passes),
      );
      if (kind !== "code") {
        const answer = await callTool(kind, project);
        expect([answer.verdict === "holds", answer.results[0].verdict]).toEqual([passes, printed.verdict]);
      }
      if (!without("code", "history").includes(kind)) return;
      const returned = await resultOf(callLibrary(kind, project));
      const stored = JSON.parse(JSON.stringify(returned));
      expect(stored).toEqual(returned);
      expect(Object.getOwnPropertyNames(returned)).toEqual(Object.keys(returned));
      const fieldsOf = (result) => Object.keys(result).filter((field) => !ofOneEntryPoint.includes(field));
      expect(fieldsOf(stored).sort()).toEqual(fieldsOf(printed).sort());
      expect(stored).toMatchObject({ verdict: printed.verdict, notChecked: { length: printed.notChecked.length } });
    });

    it(`of ${kind} has the common form, in terms that \`explain\` knows`, tags, async () => {
      const args = argsOf(kind, create());
      const { output } = await run(args);
      const [{ summary }] = resultsIn(JSON.parse((await run([...args, "--json"])).output));
      expect(output).toMatch(passes ? /^✓ /m : /^[✗?] /);
      expect(summary.strength !== undefined).toBe(!isFailure && kind !== "code");
      if (isFailure) {
        const last = output.slice(output.lastIndexOf("\n✗ ") + 1).trimEnd();
        expect(unwrapped(last)).toContain(unwrapped(summary.cause));
        expect(last.endsWith(repeatCommand(last))).toBe(true);
        const again = await run(repeatCommand(last).split(" ").slice(1));
        expect(unwrapped(again.output)).toContain(unwrapped(summary.cause));
      } else if (passes) {
        const [, ...rows] = output
          .slice(output.search(/^✓ /m))
          .trimEnd()
          .split(/\n(?!✓ theory)/);
        const labels = rows.map((line) => line.slice(0, 12).trim()).filter(Boolean);
        expect(Object.values(verdictLabels)).toEqual(expect.arrayContaining(labels));
      }
      const verbose = kind === "code" ? output : (await run([...args, "--verbose"])).output;
      const units = [...verbose.matchAll(/(?<=(?: {2}| · )[\d,]+ )[a-z][a-z ]+?(?= · |$)/gm)].map(([unit]) => unit);
      expect(units.filter((unit) => !explanationOf(unit, hostOf()))).toEqual([]);
    });
  }
});

it("a result does not pass if its report cannot be written", async () => {
  for (const kind of without("prove", "code")) {
    const host = { ...hostOf(), write: () => ({ failure: "the disk is full" }) };
    const { exit, output } = await observe([...argsOf(kind, projectOf({})), "--json", "--junit", "out.xml"], host);
    expect([exit, passingWords.includes(resultsIn(JSON.parse(output))[0].verdict)], kind).toEqual([151, false]);
  }
});

it("an expected violation passes, and `search` has it", async () => {
  const { spec } = projectOf({
    model:
      "invariant Dark: not lamp.lit\ncheck default { } expect violates Dark\ncheck rest { } checks Defined expect holds",
  });
  const { exit, results } = JSON.parse((await run([spec, "--all", "--json"])).output);
  expect({ exit, ...results[0] }).toMatchObject({ exit: 0, verdict: "holds", search: "violated", property: "Dark" });
});

it("a run ends with its first failure, even if later results pass and files are saved", async () => {
  const [wrong, right] = [wrongProject(), projectOf({})];
  const { output } = await run([wrong.spec, right.spec, "--trace-out", "bug.itf.json"]);
  expect(output).toMatch(
    /\n✗ Light fails: invariant Dark violated\n {2}next +repeat it: check --replay bug.itf.json\n$/,
  );
});

it("a lasso lists the blocked actions that cannot affect its property only with `--verbose`", async () => {
  const { spec } = projectOf({
    model: `state key: Bool = False
state door: Bool = False
state other: Bool = False
action fetch when key { key := True }
action open when key { door := True }
action aside when other { other := False }
fair weak fetch, open, aside
property Opens: eventually door`,
  });
  const blocked = async (...flags) => (await run([spec, ...flags])).output.match(/(?<=^ {4}– +)\w+/gm);
  expect([await blocked(), await blocked("--verbose")]).toEqual([
    ["fetch", "open"],
    ["fetch", "open", "aside"],
  ]);
});

it.each([
  ["models/raft.spec", 9],
  ["compare channel", 12],
  ["compare key-value-store", 12],
  ["simulate lease-lock --seeds 5", 12],
])("the pass of `%s` has at most %i lines of 80 columns", { tags: "slow" }, (line, most) => {
  const env = { ...process.env, COLUMNS: "80" };
  const lines = execFileSync(process.execPath, ["dist/cli.js", ...line.split(" ")], { env, encoding: "utf8" }).split(
    "\n",
  );
  expect(lines.length - 1).toBeLessThanOrEqual(most);
  expect(lines.filter((text) => text.length > 80)).toEqual([]);
});

describe("`explain` knows", () => {
  it.each([...Object.values(verdictLabels), "holds", "beyond", "untested"])("the label or term `%s`", (term) => {
    expect(isExplained(term)).toBe(true);
  });

  const folder = "test/fixtures/golden";
  const printed = readdirSync(folder)
    .flatMap((name) => readFileSync(`${folder}/${name}`, "utf8").split("\n"))
    .flatMap((line) => (line.startsWith("| ") ? line.slice(2) : []))
    .join("\n");

  it("each word that introduces a list under a label, in the golden transcripts", () => {
    const rows = printed.match(/^ {2}(?:checked|within|sampled|left out) .*(?:\n {12}\S.*)*/gm);
    const facts = rows.flatMap((row) => row.split("\n")).flatMap((line) => line.slice(12).split(" · "));
    const titles = new Set(facts.flatMap((fact) => /^(?:[\d,]+ )?([a-z]+(?: [a-z]+)?)(?=:|$)/.exec(fact)?.[1] ?? []));
    expect(titles.size).toBeGreaterThan(8);
    const terms = [...titles].map((title) => title.replace(/^configuration .*/, "configuration"));
    expect(terms.filter((term) => !explanationOf(term, hostOf()))).toEqual([]);
  });
});

describe("the verdict of a family", () => {
  const family = async (model) =>
    (await run([projectOf({ model: `param N = 1\n${model}\ncheck f for N in 1..2 { } expect holds` }).spec, "-c", "f"]))
      .output;

  it("has the limits that differ between its members", async () => {
    expect(unwrapped(await family("fault crash { total: N }\nterminal when True"))).toMatch(
      /within these limits.* for N=2: at most 2 crashes/,
    );
  });

  it("does not list a claim that holds with a condition in one member, and fails in another", async () => {
    const output = await family(`state asked: 0..3 = 0
state done: 0..3 = 0
action ask bound asked < 2 { asked += 1 }
action serve when done < asked and N = 1 { done += 1 }
fair weak serve
property Served: asked > 0 leadsto done = asked`);
    expect(output).toContain("violates Served");
    expect(output).not.toContain("Served, if");
  });
});

it("a pass names or counts each parameter", async () => {
  for (const length of [1, 3, 12]) {
    const names = Array.from({ length }, (_, at) => `Setting${at}`);
    const model = `${names.map((name) => `param ${name} = True`).join("\n")}\ninvariant Set: lamp.lit or ${names.join(" and ")}`;
    const { output } = await run([projectOf({ model }).spec]);
    expect(output).toContain("within these limits");
    expect(output).toContain(length < 12 ? `${names.at(-1)}=True` : "the defaults of 12 parameters");
  }
});
