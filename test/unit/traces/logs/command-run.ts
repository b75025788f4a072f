/**
 * Runs `check conform` in memory, and checks that its exit code, headline, JSON, JUnit and SARIF agree with each other.
 */
import { expect } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import type { CheckItem } from "../../../../src/output/report/index.ts";
import { doubtsOf } from "../../../conform-result.ts";
import { createFakeHost, type FakeHost } from "../../apps/cli/fake-host.ts";
import { readSarif } from "../../output/report/sarif-essentials.ts";
import { readXml } from "../../output/report/xml.ts";

type Line = Readonly<Record<string, unknown>>;

/** Builds a complete log, and numbers its events. */
export function logOf(model: string, nodes: readonly string[], lines: readonly Line[], logged: Line = {}): string {
  const end = Object.fromEntries(nodes.map((node) => [node, 0]));
  const last = { ...end };
  const numbered = lines.map((line) => {
    const node = String(line.node ?? line.gap);
    if ("action" in line) end[node]! += 1;
    last[node] = "gap" in line ? Number(line.to) : last[node]! + Number("action" in line);
    return "gap" in line ? line : { ...line, i: last[node] };
  });
  const loggedFields = { variables: [], args: true, msg: false, pre: false, faults: true, ...logged };
  const header = { trace: "lockstep/1", model, constants: {}, nodes, logged: loggedFields, order: ["lines"] };
  return [header, ...numbered, { end }].map((line) => `${JSON.stringify(line)}\n`).join("");
}

interface Document {
  readonly exit: number;
  readonly checks: readonly CheckItem[];
  readonly results: readonly {
    readonly verdict: string;
    readonly explained: number;
    readonly stopped?: { readonly limit: string; readonly phase: string };
  }[];
}

type HostOf = (files: Map<string, string>) => FakeHost;

export async function runConform(
  model: string,
  log: string,
  options: readonly string[] = [],
  hostOf: HostOf = createFakeHost,
) {
  const run = async (...more: readonly string[]) => {
    const host = hostOf(new Map(Object.entries({ "m.spec": model, "run.jsonl": log })));
    const code = await main(["conform", "m.spec", "run.jsonl", ...options, ...more], host);
    const printed = host.written.filter(({ stream }) => stream === "output").map(({ text }) => text);
    return { code, files: host.files, output: printed.join("") };
  };
  const { code, files, output } = await run("--junit", "junit.xml", "--sarif", "check.sarif");
  const document = JSON.parse((await run("--json")).output) as Document;
  const [result] = document.results;
  const verdicts = document.checks.map(({ verdict }) => verdict);
  const cases = readXml(String(files.get("junit.xml"))).children.flatMap(({ children }) => children);
  const problems = cases
    .flatMap(({ children }) => children.map(({ name }) => name))
    .filter((name) => name !== "skipped");
  const sarif = readSarif(String(files.get("check.sarif")));

  expect(document.exit).toBe(code);
  expect(verdicts.every((verdict) => verdict === "holds" || verdict === "not requested")).toBe(code === 0);
  expect(output[0]).toBe(code === 0 ? "✓" : code !== 15 && code !== 3 && verdicts.includes("violated") ? "✗" : "?");
  expect(result?.verdict === "accepted").toBe(code === 0);
  expect(problems.length === 0).toBe(code === 0);
  expect(problems.includes("failure")).toBe(verdicts.includes("violated"));
  expect([sarif.schemaErrors, sarif.document.runs[0]?.invocations[0]?.exitCode]).toEqual([[], code]);

  const checks = Object.fromEntries(document.checks.map(({ name, verdict }) => [name, verdict]));
  return { code, text: output.replace(/\s+/g, " "), checks, doubts: doubtsOf(document), result: result! };
}

/** If a log exceeds a size, checks it once more with the flags that the verdict offers. */
export const runWithOfferedGrow: typeof runConform = async (model, log, options = [], hostOf) => {
  const run = await runConform(model, log, options, hostOf);
  const flags = /pass `(--grow \w[^`]*)`/.exec(run.text)?.[1];
  return run.code === 3 && flags ? runConform(model, log, [...options, ...flags.split(" ")], hostOf) : run;
};
