/**
 * Tests that JUnit and SARIF reports are complete, valid and consistent with the exit code, for every outcome of a
 * check.
 */
import { sep } from "node:path";
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { type Checked, conclusionOf, junitText, sarifText } from "../../../../src/output/report/index.ts";
import { createFakeHost } from "../../apps/cli/fake-host.ts";
import { readSarif } from "./sarif-essentials.ts";
import { readXml } from "./xml.ts";

const lamp = `model Lamp
param Most = 2
state switched: 0..9 = 0
action toggle when switched < Most { switched += 1 }
invariant Few: switched < 3
invariant Sane: switched >= 0
reachable On: switched = 1
terminal when True
run once { toggle; expect switched = 1 }
check default { } expect holds, states 3, transitions 3
check many { Most = 5 } expect violates Few
check wrong { Most = 4 } expect holds
`;
const models = new Map([
  ["lamp.spec", lamp],
  ["odd name/läuft ≤ 3 & <so>.spec", lamp.replace("switched < 3", "switched < 1")],
  ["stuck.spec", "model Stuck\nstate done: Bool = False\naction finish when not done { done := True }\n"],
  ["leaves.spec", "model Leaves\nstate n: 0..2 = 0\naction more { n += 1 }\n"],
  ["asserts.spec", 'model Asserts\nstate n: 0..2 = 0\naction more { assert n < 0, "n is < 0 & so on" }\n'],
  ["scenario.spec", lamp.replace("expect switched = 1", "expect switched = 2")],
  ["sets.spec", "model Sets\nstate s: Set<0..1> = {0}\ninvariant Empty: s = {}\nterminal when True\n"],
  ["idle.spec", "model Idle\nstate n: 0..1 = 0\naction wake when n = 1 { n := 0 }\nterminal when True\n"],
  ["broken.spec", "model Broken\nstate x: Bool = Flase\naction a == b\n"],
]);

async function run(...args: readonly string[]) {
  const host = createFakeHost(new Map(models));
  const code = await main([...args, "--junit", "out/junit.xml", "--sarif", "out/check.sarif", "--quiet"], host);
  const xml = readXml(String(host.files.get("out/junit.xml")));
  const { document, schemaErrors } = readSarif(String(host.files.get("out/check.sarif")));
  expect(schemaErrors).toEqual([]);
  const [first] = document.runs;
  expect(first?.invocations[0]?.exitCode).toBe(code);
  const suites = xml.children.map(({ attributes, children }) => {
    const kinds = children.map((item) => item.children[0]?.name ?? "passed");
    expect(Number(attributes.tests)).toBe(children.length);
    expect(Number(attributes.failures)).toBe(kinds.filter((kind) => kind === "failure").length);
    expect(Number(attributes.errors)).toBe(kinds.filter((kind) => kind === "error").length);
    expect(Number(attributes.skipped)).toBe(kinds.filter((kind) => kind === "skipped").length);
    return children.map((item, at) => `${item.attributes.classname}: ${item.attributes.name}: ${kinds[at]}`);
  });
  return { code, xml, cases: suites.flat(), run: first, results: first?.results ?? [] };
}

const firstProblem = (xml: ReturnType<typeof readXml>) =>
  xml.children
    .flatMap((suite) => suite.children)
    .flatMap((item) => item.children)
    .find(({ name }) => name !== "skipped");

describe("a check's reports", () => {
  it("list the checks that hold, with no SARIF results", async () => {
    const { code, cases, results, run: told } = await run("lamp.spec");
    expect(code).toBe(0);
    expect(cases).toEqual([
      "Lamp: invariant Few: passed",
      "Lamp: invariant Sane: skipped",
      "Lamp: reachable On: passed",
      "Lamp: no deadlock: passed",
      "Lamp: no model error: passed",
      "Lamp: run once: passed",
      "Lamp: configurations many, wrong: skipped",
    ]);
    expect(results).toEqual([]);
    expect(told?.invocations[0]?.executionSuccessful).toBe(true);
    expect(told?.automationDetails.id).toBe("lockstep-check/");
  });

  it("show a violated invariant with its counterexample and location, and pass no undecided check", async () => {
    const { code, cases, xml, results } = await run("lamp.spec", "--config", "many", "--set", "Most=5");
    expect(code).toBe(12);
    expect(cases).toContain("Lamp (many): invariant Few: failure");
    expect(cases.filter((item) => item.endsWith("passed"))).toEqual(["Lamp (many): reachable On: passed"]);
    const problem = firstProblem(xml);
    expect(problem?.attributes).toMatchObject({ type: "safety", message: "invariant Few violated" });
    expect(problem?.text).toContain(
      "lamp.spec:5\ninvariant Few violated\n✗ invariant Few violated    3 steps, shortest",
    );
    expect(problem?.text).toContain("switched: 2 → 3");
    expect(results).toHaveLength(1);
    expect(results[0]).toMatchObject({ ruleId: "safety", level: "error" });
    expect(results[0]?.locations[0]?.physicalLocation).toEqual({
      artifactLocation: { uri: "lamp.spec" },
      region: { startLine: 5, startColumn: 1, endLine: 5, endColumn: 28 },
    });
  });

  it("compare the results with the file's expectations under --all", async () => {
    const { code, cases, results } = await run("lamp.spec", "--all");
    expect(code).toBe(1);
    expect(cases).toEqual([
      "Lamp: expect holds, states 3, transitions 3: passed",
      "Lamp: run once: passed",
      "Lamp (many): expect violates Few: passed",
      "Lamp (wrong): expect holds: failure",
    ]);
    expect(results.map((item) => [item.ruleId, item.locations[0]?.physicalLocation.region?.startLine])).toEqual([
      ["expectation", 12],
    ]);
    expect(results[0]?.message.text).toContain("Lamp (wrong): expected holds; found violates Few");
  });

  it("point to the line of a model error, a failed assertion or a failed scenario", async () => {
    for (const [file, code, rule, kind, line] of [
      ["leaves.spec", 75, "model-error", "failure", 3],
      ["asserts.spec", 14, "assertion", "failure", 3],
      ["scenario.spec", 1, "scenario", "failure", 9],
    ] as const) {
      const found = await run(file);
      expect(found.code).toBe(code);
      expect(found.results.map((item) => [item.ruleId, item.locations[0]?.physicalLocation.region?.startLine])).toEqual(
        [[rule, line]],
      );
      expect([firstProblem(found.xml)?.name, firstProblem(found.xml)?.attributes.type]).toEqual([kind, rule]);
    }
  });

  it("show a deadlock in the file, with what blocks each action", async () => {
    const { code, results } = await run("stuck.spec");
    expect(code).toBe(11);
    expect(results[0]).toMatchObject({ ruleId: "deadlock", message: { text: expect.stringContaining("finish") } });
    expect(results[0]?.locations[0]?.physicalLocation).toMatchObject({
      artifactLocation: { uri: "stuck.spec" },
      region: { startLine: 1 },
    });
  });

  it("never show a check as passed if a limit left it undecided", async () => {
    const { code, cases, results } = await run("lamp.spec", "--max-states", "2");
    expect(code).toBe(3);
    expect(cases.filter((item) => item.endsWith("passed"))).toEqual([
      "Lamp: reachable On: passed",
      "Lamp: run once: passed",
    ]);
    expect(cases).toContain("Lamp: invariant Few: error");
    expect(new Set(results.map((item) => `${item.ruleId} ${item.level}`))).toEqual(new Set(["inconclusive warning"]));
  });

  it("show errors in a file with their lines", async () => {
    const { code, cases, results, run: told } = await run("broken.spec");
    expect(code).toBe(150);
    expect(cases.length).toBeGreaterThan(0);
    expect(cases.every((item) => item.endsWith("error"))).toBe(true);
    expect(results.map((item) => item.locations[0]?.physicalLocation.region?.startLine)).toContain(3);
    expect(told?.invocations[0]?.executionSuccessful).toBe(true);
  });

  it("show errors without a source location as notifications", async () => {
    const { code, results, run: told } = await run("nowhere.spec");
    expect(told?.invocations[0]?.executionSuccessful).toBe(false);
    expect(code).toBe(151);
    expect(results).toEqual([]);
    expect(told?.invocations[0]?.toolExecutionNotifications[0]?.message.text).toContain("nowhere.spec");
  });

  it("escape names and messages", async () => {
    const { code, xml, results } = await run("odd name/läuft ≤ 3 & <so>.spec");
    expect(code).toBe(12);
    expect(firstProblem(xml)?.text).toContain(`odd name${sep}läuft ≤ 3 & <so>.spec:5`);
    const uri = results[0]?.locations[0]?.physicalLocation.artifactLocation.uri ?? "";
    expect(uri).toMatch(/^[\x21-\x7e]+$/);
    expect(decodeURIComponent(uri)).toBe("odd name/läuft ≤ 3 & <so>.spec");
  });

  it("cause an error if they cannot be written", async () => {
    const host = { ...createFakeHost(new Map(models)), write: () => ({ failure: "the disk is full" }) };
    expect(await main(["lamp.spec", "-q", "--junit", "a.xml", "--sarif", "b.sarif"], host)).toBe(151);
    const told = host.written.map(({ text }) => text).join("");
    expect(told).toContain("cannot write `a.xml`: the disk is full");
    expect(told).toContain("cannot write `b.sarif`: the disk is full");
  });

  it("are written for a replay, which fails until the model is fixed or expects the violation", async () => {
    const host = createFakeHost(new Map(models));
    const replayed = async (config: string) => {
      const options = ["--junit", "junit.xml", "--sarif", "check.sarif", "-q"];
      const exit = await main(["--replay", "bad.itf.json", "--config", config, ...options], host);
      const { document, schemaErrors } = readSarif(String(host.files.get("check.sarif")));
      expect(schemaErrors).toEqual([]);
      const { failures } = readXml(String(host.files.get("junit.xml"))).attributes;
      return [exit, failures, document.runs[0]?.results.map((item) => item.ruleId)];
    };
    expect(await main(["lamp.spec", "-q", "--config", "many", "--trace-out", "bad.itf.json"], host)).toBe(12);
    expect(await replayed("wrong")).toEqual([12, "1", ["safety"]]);
    expect(await replayed("many")).toEqual([0, "0", []]);
    host.files.set("lamp.spec", lamp.replace("switched < 3", "switched < 9"));
    expect(await replayed("wrong")).toEqual([0, "0", []]);
    expect(await replayed("many")).toEqual([1, "1", ["stale"]]);
  });
});

describe("SARIF", () => {
  it("doubles braces, which would otherwise be placeholders", async () => {
    expect((await run("sets.spec")).results[0]?.message.text).toContain("s = {{0}}");
  });

  it("has an error for a warning that fails the run", async () => {
    expect(await run("idle.spec")).toMatchObject({
      code: 15,
      results: [{ ruleId: "never-enabled", level: "error" }],
    });
  });
});

describe("reports with arbitrary text", () => {
  const nasty = `a & b < c > "d" 'e' ]]> \u0000\u001b[31m\ufffe \ud800 tab\tnew\nline\r\n €😀`;
  const check: Checked = {
    suite: nasty,
    name: nasty,
    file: "/abs/dir with space/a#b?.spec",
    verdict: "violated",
    rule: "rejected-trace",
    reason: nasty,
    details: () => nasty,
    place: { file: "/abs/dir with space/a#b?.spec", line: 3, column: 4 },
  };

  it("round-trip through XML, with characters that XML forbids replaced", () => {
    const xml = readXml(
      junitText([check, { ...check, verdict: "not requested" }, { ...check, verdict: "holds" }], String),
    );
    const kept = `a & b < c > "d" 'e' ]]> \ufffd\ufffd[31m\ufffd \ufffd tab\tnew\nline\r\n €😀`;
    const item = xml.children[0]?.children[0];
    expect(xml.children[0]?.children.map(({ attributes }) => attributes.name)).toEqual(
      [1, 2, 3].map((at) => `${kept} (${at})`),
    );
    expect(item?.attributes.line).toBe("3");
    expect(item?.children[0]?.text).toContain(kept);
    expect(xml.attributes).toMatchObject({ tests: "3", failures: "1", errors: "0", skipped: "1" });
  });

  it("have absolute paths as file URIs in SARIF", () => {
    const { document, schemaErrors } = readSarif(
      sarifText(conclusionOf([check]), { version: "1", category: "run", pathOf: String }),
    );
    expect(schemaErrors).toEqual([]);
    expect(document.runs[0]?.results[0]?.locations[0]?.physicalLocation.artifactLocation.uri).toBe(
      "file:///abs/dir%20with%20space/a%23b%3F.spec",
    );
  });
});
