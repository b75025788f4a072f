/** Crosses each source of warnings with each entry point: it must report the warning, and apply strictness by one rule. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, describe, expect, it, vi } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { answerCall } from "../../../src/apps/mcp/run-call.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { checkTarget } from "../../../src/apps/web/checking/check-target.ts";
import { disk } from "../../../src/host/host.ts";
import { dataOfPage } from "../../../src/host/page-files.ts";
import { check, conform, explore, lockstep, prove, simulate } from "../../../src/index.ts";
import { textLibrary } from "../../../src/output/view/index.ts";
import { slowIf } from "../../tiers.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { FakeQueue, observe, packageWithPage } from "./cli/jobs/fake-queue.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-warnings-"));
const withPage = packageWithPage();
afterAll(() => {
  for (const folder of [home, withPage]) rmSync(folder, { recursive: true });
});

const kinds = ["check", "prove", "compare", "simulate", "conform", "explore", "code", "history"];
const misleading = "invariant Both: lamp.lit => True and lamp.lit => True";

/** `reaches` lists the kinds of check that have the warning, and `passes` those whose strict run passes with it. */
const sources = [
  { name: "nothing", rule: undefined, passes: kinds },
  { name: "the parser", rule: "misleading-precedence", model: misleading },
  {
    name: "the type checker",
    rule: "type-mismatch",
    model: "define lamps = count(one.lit for one in Lamp)",
    reaches: kinds.filter((kind) => kind !== "history"),
  },
  {
    name: "a dead assertion",
    rule: "no-effect",
    model: 'procedure test() { return; assert False, "dead" }',
    reaches: ["check", "conform", "explore"],
  },
  {
    name: "half an invariant",
    rule: "initial-only",
    model: "property Half: always (lamp.lit or not lamp.lit) and not lamp.lit",
    reaches: ["check", "conform"],
  },
  {
    name: "a narrow `always`",
    rule: "always-scope",
    model: "property Narrow: always lamp.lit => not lamp.lit",
    reaches: ["conform"],
  },
  {
    name: "deprecated syntax",
    rule: "deprecated",
    model: "theory Old\nstate done: Bool\nliveness axiom Done: ◇ done",
    passes: ["conform", "explore"],
  },
  {
    name: "a malformed comment",
    rule: "invalid-ignore",
    model: "// lockstep-ignore held-up",
    passes: ["conform()", "explore"],
  },
  {
    name: "an accepted warning",
    rule: "misleading-precedence",
    model: `${misleading} // lockstep-ignore misleading-precedence: it is meant`,
    passes: kinds,
    isAccepted: true,
  },
  {
    name: "the search",
    rule: "never-enabled",
    model: "state n: 0..1 = 0\naction never when n = 1 { }",
    reaches: ["check"],
  },
  { name: "a stale comment", rule: "unused-ignore", model: "// lockstep-ignore held-up: it was", reaches: ["check"] },
  {
    name: "a family",
    rule: "never-enabled",
    config: "sizes",
    reaches: ["check"],
    model: "param N = 0\nstate n: 0..2 = N\naction never when n = 2 { }\ncheck sizes for N in 0..1 { } expect holds",
  },
  {
    name: "the code",
    rule: "side-effect",
    text: "Date.now",
    statement: "Date.now()",
    reaches: ["compare", "simulate"],
  },
  { name: "the log", rule: "unchecked-log-data", text: "`lot`", logged: ',"lot"', reaches: ["conform"] },
  {
    name: "the exploration",
    rule: "explore-warning",
    text: "left-pad",
    system: 'standIns: { "left-pad": "noop" }',
    reaches: ["explore"],
    passes: kinds,
  },
];

/** Writes a project that has the warning of `source`. Each call has new files, since the library emits a warning only once. */
function projectOf({ model = "", statement = "", logged = "", system = "", config = "default" }) {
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
  const spec = write("light.spec", text);
  return {
    text,
    config,
    spec,
    protocol: write(
      "protocol.mjs",
      `const step = ({ lit }, { type }) => { ${statement}; if (type === "toggle") return { state: { lit: !lit } }; };
      export default { model: ${JSON.stringify(spec)}, processes: { Lamp: { recover: () => ({ lit: false }), step } } };`,
    ),
    system: write(
      "system.mjs",
      `export default { model: ${JSON.stringify(spec)}, stores: { db: new Map() }, nodes: { a: ({ db }) => db.set("lit", 1) },
        as: ({ db }) => ({ lamp: { lit: db.has("lit") } }), ${system} };`,
    ),
    log: write(
      "run.jsonl",
      `{"trace":"lockstep/1","model":"Light","constants":{},"order":[],"nodes":["lamp"],"logged":{"variables":["lit"${logged}],"args":true,"msg":false,"pre":false,"faults":true}}
{"node":"lamp","i":1,"action":"toggle","set":{"lit":true}}
{"end":{"lamp":1}}\n`,
    ),
    code: write("lamp.js", 'export function toggle() { trace("toggle"); }'),
    history: write("run.edn", "{:process 0 :type :invoke :f :ring}\n{:process 0 :type :ok :f :ring}\n"),
  };
}

const hostOf = (packageFolder = process.cwd()) => ({
  ...createFakeHost(new Map(), { columns: 200 }),
  ...{ kind: disk.kind, read: disk.read, list: disk.list, packageFolder },
});

const argsOf = (kind, { spec, config, protocol, system, log, code, history }, strict) => [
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

const fieldsNamed = (name, data) =>
  Object.entries(typeof data === "object" ? (data ?? {}) : {}).flatMap(([key, value]) =>
    key === name ? value : fieldsNamed(name, value),
  );

async function runCommand(kind, project, strict, queue) {
  const args = [...argsOf(kind, project, strict), "--json", "--sarif", "out.sarif"];
  const { exit, output, errors, saved } = await observe(args, hostOf(), queue);
  expect([0, 15], output + errors).toContain(exit);
  const json = JSON.parse(output);
  const [warnings, accepted] = [fieldsNamed("warnings", json), json.acceptedWarnings ?? []];
  const alerts = JSON.parse(saved["out.sarif"]).runs[0].results;
  expect(alerts.some(({ level }) => level === "error")).toBe(exit === 15);
  expect(alerts.some(({ suppressions }) => !suppressions)).toBe(warnings.length > 0);
  expect(fieldsNamed("justification", alerts)).toEqual(accepted.map(({ reason }) => reason));
  return { passes: exit === 0, warnings, isAccepted: accepted.length > 0 };
}

async function runLibrary(kind, { spec, protocol, system, log }, strict) {
  const load = async (path) => (await import(pathToFileURL(path).href)).default;
  const calls = {
    check: () => check(spec, { strict }),
    prove: () => prove(spec, { strict }),
    compare: async () => lockstep(await load(protocol), {}, { strict }),
    simulate: async () => simulate(await load(protocol), { strict, seeds: 2 }),
    conform: () => conform(spec, log, { strict }),
    explore: async () => explore({ ...(await load(system)), strict }),
  };
  const emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  try {
    const { report = "", warnings = [], acceptedWarnings } = await calls[kind]();
    return {
      passes: report === "",
      warnings: [...warnings, ...emit.mock.calls],
      isAccepted: Boolean(acceptedWarnings),
    };
  } catch (error) {
    expect(error.message).toContain("the check is strict");
    return { passes: false, warnings: error.checks.filter(({ verdict }) => verdict === "violated"), isAccepted: false };
  } finally {
    emit.mockRestore();
  }
}

async function runTool(kind, { spec, config, protocol, system, log, history }, strict) {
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
  const { verdict, warnings, report } = answers.at(-1);
  expect([kind === "simulate" ? "inconclusive" : "holds", "violated"], report.join("\n")).toContain(verdict);
  return { passes: verdict !== "violated", warnings, isAccepted: report.join().includes("1 accepted warning") };
}

const shownBy = ({ tone, warnings, notes }) => ({
  passes: tone === "good",
  warnings,
  isAccepted: notes.some(({ text }) => text.startsWith("1 accepted warning")),
});

async function runReport(kind, project, strict) {
  const { saved } = await observe([...argsOf(kind, project, strict), "--html", "out.html"], hostOf(withPage));
  return shownBy(dataOfPage(saved["out.html"]).results[0]);
}

async function runPlayground(_kind, { text, config }) {
  const { value } = await checkTarget(
    { path: "light.spec" },
    { kind: "check", model: "Light", name: config },
    textLibrary(() => text),
    hostOf(),
  );
  return shownBy(value.live.data);
}

const without = (...others) => kinds.filter((kind) => !others.includes(kind));
const entryPoints = [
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

describe.each(sources)("a warning from $name", (source) => {
  const { rule, text = rule, reaches = kinds, passes = [], isAccepted = false } = source;
  for (const { name, run, kinds: supported, modes = [false, true] } of entryPoints) {
    if (source.config && run === runLibrary) continue;
    for (const kind of supported.filter((one) => reaches.includes(one)))
      it(
        `in ${kind}, through ${name}`,
        slowIf(kind === "prove" || (name === "the queue" && kind !== "check")),
        async () => {
          const isTolerated = passes.includes(kind) || (run === runLibrary && passes.includes(`${kind}()`));
          for (const strict of modes) {
            const found = await run(kind, projectOf(source), strict);
            expect(found, `strict: ${strict}`).toMatchObject({ passes: !strict || isTolerated, isAccepted });
            if (!rule || isAccepted) expect(found.warnings).toEqual([]);
            else expect(JSON.stringify(found.warnings)).toMatch(new RegExp(`${rule}|${text}`));
          }
        },
      );
  }
});

it("`explore` obeys the `strict` of a system, without the flag", async () => {
  const project = projectOf({ model: misleading, system: "strict: true" });
  const { exit, errors } = await observe([...argsOf("explore", project), "--quiet"], hostOf());
  expect([exit, errors]).toEqual([15, expect.stringContaining("misleading-precedence")]);
});

it("a strict `conform()` does not accept an unpaid shipment because of a misleading invariant", async () => {
  const text = `model Order
state status: Pending | Paid | Shipped = Pending
state charged: Bool = False
action pay when status = Pending { status := Paid; charged := True }
action ship when status != Shipped { status := Shipped }
invariant Charged: status = Paid => charged and status = Shipped => charged`;
  const mapping = { read: ({ event }) => ({ key: "o1", action: event }) };
  const result = await conform({ file: "order.spec", text }, { lines: [{ event: "ship" }] }, { mapping, strict: true });
  expect(result).toMatchObject({ verdict: "unknown", warnings: [{ rule: "misleading-precedence", line: 6 }] });
  expect(result.report).toContain("warning[misleading-precedence]");
});

it("`explore` names the temporal properties of its model, which it does not check", async () => {
  const { output } = await observe(
    argsOf("explore", projectOf({ model: "property Dark: always not lamp.lit" })),
    hostOf(),
  );
  expect(output).toContain("not checked: Dark: temporal");
});

it("the axiom table has the warnings that need a second search", async () => {
  const model = `use "../spec/live.spec"
model Pool
message Job from Main to Worker
network unordered capacity 0
process Main as main { durable given: Bool = False  action give when not given { given := True; send Job to worker } }
process Worker as worker { on Job { } }
fault byzantine { of: Worker, forges: {} }
fair weak give
terminal when True
satisfies Live with { finished = main.given }`;
  const theory = "theory Live\nstate finished: Bool\naxiom Ends: eventually finished";
  const host = createFakeHost(
    new Map([
      ["spec/live.spec", theory],
      ["models/pool.spec", model],
    ]),
  );
  const { exit, errors } = await observe(["spec/live.spec", "--all", "--strict"], host);
  expect([exit, errors]).toEqual([15, expect.stringContaining("silence-not-checked")]);
});

it.each(without("prove", "code", "history"))(
  "%s names the whole that `isQuorum` has inferred, and passes",
  async (kind) => {
    const model = "invariant Most: isQuorum({ i for i in 1..3 where i < 3 or lamp.lit })";
    const { exit, output } = await observe(argsOf(kind, projectOf({ model }), true), hostOf());
    expect([exit, output]).toEqual([0, expect.stringContaining("took 1..3 as the whole")]);
  },
);
