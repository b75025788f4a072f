/** The entry points that give a verdict, each run on one small project. The matrices of warnings and omissions share them. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, expect, vi } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { answerCall } from "../../../src/apps/mcp/run-call.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { checkTarget } from "../../../src/apps/web/checking/check-target.ts";
import { disk } from "../../../src/host/host.ts";
import { dataOfPage } from "../../../src/host/page-files.ts";
import { check, conform, explore, lockstep, prove, simulate } from "../../../src/index.ts";
import { escapeXml } from "../../../src/output/report/text/escape.ts";
import { textLibrary } from "../../../src/output/view/index.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { FakeQueue, observe, packageWithPage } from "./cli/jobs/fake-queue.ts";

let home = "";
let withPage = "";

/** Gives the calling test file the folders that the projects need. */
export function useProjects() {
  beforeAll(() => {
    [home, withPage] = [mkdtempSync(join(tmpdir(), "lockstep-verdicts-")), packageWithPage()];
    return () => {
      for (const folder of [home, withPage]) rmSync(folder, { recursive: true });
    };
  });
}

export const kinds = ["check", "prove", "compare", "simulate", "conform", "explore", "code", "history"];
/** Writes a project that has the warning or omission of `source`. Each call has new files, since the library emits a warning only once. */
export function projectOf({
  model = "",
  variant = "",
  statement = "",
  definition = "",
  mapped = "",
  system = "",
  config = "default",
}) {
  const folder = mkdtempSync(join(home, "project-"));
  const write = (name, text) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const text = `model Light
process Lamp as lamp { volatile lit: Bool = False  action toggle { lit := not lit } }
invariant Defined: lamp.lit or not lamp.lit
${model}
theory Objects
object Bell { state rung: Bool = False  op ring() { rung := True } }
`;
  const base = write("light.spec", text);
  const variantText = `use "./light.spec"\nmodel Dimmed from Light\n${variant}`;
  const spec = variant ? write("dimmed.spec", variantText) : base;
  return {
    texts: { "light.spec": text, "dimmed.spec": variantText },
    name: variant ? "Dimmed" : "Light",
    config,
    spec,
    protocol: write(
      "protocol.mjs",
      `const step = ({ lit }, { type }) => { ${statement}; if (type === "toggle") return { state: { lit: !lit } }; };
      export default { model: ${JSON.stringify(spec)}, processes: { Lamp: { recover: () => ({ lit: false }), step } }, ${definition} };`,
    ),
    system: write(
      "system.mjs",
      `export default { model: ${JSON.stringify(spec)}, stores: { db: new Map() }, nodes: { a: ({ db }) => db.set("lit", 1) },
        as: ({ db }) => ({ lamp: { lit: db.has("lit") } }), ${system} };`,
    ),
    log: write(
      "run.jsonl",
      `{"trace":"lockstep/1","model":"${variant ? "Dimmed" : "Light"}","constants":{},"order":[],"nodes":["lamp"],"logged":{"variables":["lit"],"args":true,"msg":false,"pre":false,"faults":true}}
{"node":"lamp","i":1,"action":"toggle","set":{"lit":true}}
{"end":{"lamp":1}}\n`,
    ),
    service: write("service.jsonl", '{"lamp":"a"}\n'),
    mapping: write(
      "mapping.mjs",
      `export default { read: ({ lamp }) => ({ key: lamp, node: "lamp", action: "toggle" }), ${mapped} };`,
    ),
    code: write("lamp.js", 'export function toggle() { trace("toggle"); }'),
    history: write("run.edn", "{:process 0 :type :invoke :f :ring}\n{:process 0 :type :ok :f :ring}\n"),
  };
}

export const hostOf = (packageFolder = process.cwd()) => ({
  ...createFakeHost(new Map(), { columns: 200 }),
  ...{ kind: disk.kind, read: disk.read, list: disk.list, packageFolder },
});

export const argsOf = (kind, { spec, config, protocol, system, log, code, history }, strict) => [
  ...{
    check: [spec, "--config", config],
    prove: ["prove", spec],
    compare: ["compare", protocol],
    simulate: ["simulate", protocol, "--seeds", "2"],
    conform: ["conform", spec, log],
    explore: ["explore", system],
    code: ["code", code, "--model", spec],
    history: ["history", history, "--object", spec],
  }[kind],
  ...(strict ? ["--strict"] : []),
];

export const fieldsNamed = (name, data) =>
  Object.entries(typeof data === "object" ? (data ?? {}) : {}).flatMap(([key, value]) =>
    key === name ? value : fieldsNamed(name, value),
  );

const textsOf = (items = []) => items.map(({ name, reason }) => `${name}: ${reason}`);

async function runCommand(kind, project, strict, queue) {
  const args = [...argsOf(kind, project, strict), "--json", "--sarif", "out.sarif", "--junit", "out.xml"];
  const { exit, output, errors, saved } = await observe(args, hostOf(), queue);
  expect([0, 15], output + errors).toContain(exit);
  const json = JSON.parse(output);
  const [warnings, accepted] = [fieldsNamed("warnings", json), json.acceptedWarnings ?? []];
  const [{ results: alerts, properties }] = JSON.parse(saved["out.sarif"]).runs;
  expect(alerts.some(({ level }) => level === "error")).toBe(exit === 15);
  expect(alerts.length > 0).toBe(warnings.length > 0);
  const { notChecked = [] } = json;
  expect(properties?.notChecked ?? []).toEqual(
    notChecked.map(({ suite, name, reason }) => `${suite}: ${name}: ${reason}`),
  );
  const skipped = [...saved["out.xml"].matchAll(/<skipped message="(.*)"/g)].map(([, reason]) => reason);
  expect(skipped.sort()).toEqual(notChecked.map(({ reason }) => escapeXml(reason)).sort());
  return { passes: exit === 0, warnings, isAccepted: accepted.length > 0, omissions: textsOf(notChecked) };
}

export function callLibrary(kind, { spec, protocol, system, log }, strict) {
  const load = async (path) => (await import(pathToFileURL(path).href)).default;
  const calls = {
    check: () => check(spec, { strict }),
    prove: () => prove(spec, { strict }),
    compare: async () => lockstep(await load(protocol), {}, { strict }),
    simulate: async () => simulate(await load(protocol), { strict, seeds: 2 }),
    conform: () => conform(spec, log, { strict }),
    explore: async () => explore({ ...(await load(system)), strict }),
  };
  return calls[kind]();
}

export async function runLibrary(kind, project, strict) {
  const emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  try {
    const { report = "", warnings = [], acceptedWarnings, notChecked } = await callLibrary(kind, project, strict);
    return {
      passes: report === "",
      warnings: [...warnings, ...emit.mock.calls],
      isAccepted: Boolean(acceptedWarnings),
      omissions: textsOf(notChecked),
    };
  } catch (error) {
    const checks = error.result?.checks ?? error.checks;
    expect(checks, error.message).toBeDefined();
    return { passes: false, warnings: checks.filter(({ verdict }) => verdict === "violated"), isAccepted: false };
  } finally {
    emit.mockRestore();
  }
}

export async function callTool(kind, { spec, config, protocol, system, log, history }, strict) {
  const tool = commandTools[kind === "compare" ? "lockstep" : kind];
  const operands = {
    check: { path: spec, config },
    compare: { protocol },
    simulate: { protocol, runs: 2 },
    conform: { model: spec, log },
    explore: { path: system },
    history: { path: history, object: spec },
  }[kind] ?? { path: spec };
  const answers = [];
  const call = { ...tool.use(tool.input.parse({ ...operands, strict })), suggestSeconds: 0 };
  await answerCall(call, main, hostOf(), async ({ answer }) => void answers.push(answer));
  return answers.at(-1);
}

async function runTool(kind, project, strict) {
  const { verdict, warnings, report, notChecked } = await callTool(kind, project, strict);
  expect(["holds", "warning"], report.join("\n")).toContain(verdict);
  return {
    passes: verdict !== "warning",
    warnings,
    isAccepted: report.join().includes("1 accepted warning"),
    omissions: textsOf(notChecked),
  };
}

const shownBy = ({ tone, warnings, notes, asked }) => ({
  passes: tone === "good",
  warnings,
  isAccepted: notes.some(({ text }) => text.includes("1 accepted warning")),
  omissions: [
    ...notes.map(({ text }) => text),
    ...asked.map(({ name, answer }) => `${name}: ${answer.replace("not checked: ", "")}`),
  ],
});

async function runReport(kind, project, strict) {
  const { saved } = await observe([...argsOf(kind, project, strict), "--html", "out.html"], hostOf(withPage));
  return shownBy(dataOfPage(saved["out.html"]).results[0]);
}

async function runPlayground(_kind, { texts, name, config }) {
  const { value } = await checkTarget(
    { path: `${name.toLowerCase()}.spec` },
    { kind: "check", model: name, name: config },
    textLibrary((path) => texts[path]),
    hostOf(),
  );
  return shownBy(value.live.data);
}

export const without = (...others) => kinds.filter((kind) => !others.includes(kind));
export const entryPoints = [
  { name: "the command", run: runCommand, kinds },
  { name: "the library", run: runLibrary, kinds: without("code", "history") },
  { name: "MCP", run: runTool, kinds: without("code") },
  { name: "the HTML report", run: runReport, kinds: without("code", "prove") },
  { name: "the playground", run: runPlayground, kinds: ["check"], modes: [false] },
  {
    name: "the queue",
    run: (...args) => runCommand(...args, new FakeQueue({ host: hostOf(), folders: [home] })),
    kinds: ["check", "compare", "simulate"],
  },
];
