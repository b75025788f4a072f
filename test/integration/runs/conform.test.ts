/** `conform` gives the same checks and the same verdict through the command, the library and MCP. */

import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { answerCall } from "../../../src/apps/mcp/run-call.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { disk } from "../../../src/host/host.ts";
import { conform } from "../../../src/index.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { logOf } from "../../unit/traces/logs/command-run.ts";
import { project } from "../explore/project.ts";
import { withAbsoluteFiles } from "./absolute-files.ts";

const model = `model Till
param Most = 3
process Clerk as clerk {
  volatile isOpen: Bool = False
  durable total: 0..Most = 0
  action open when not isOpen { isOpen := True }
  action add(cents in 1..Most) when isOpen { total += cents }
}
fault restart { of: Clerk, total: 1 }
`;

const open = (time: number) => ({ action: "open", time });
const add = (time: number, cents = 1, more = {}) => ({ action: "add", time, args: { cents }, ...more });
const header = (faults: boolean, ...actions: readonly string[]) =>
  logOf(
    "Till",
    ["clerk"],
    actions.map((action) => ({ node: "clerk", action })),
    { faults, args: false },
  );

interface Case {
  /** The records of a service's log, or a log in Lockstep's format. */
  readonly log: readonly object[] | string;
  readonly exit: number;
  readonly mapping?: string;
  readonly more?: string;
  readonly options?: { readonly strict?: boolean; readonly grow?: readonly string[]; readonly maxStates?: number };
}

const misleading = "process Bell as bell { volatile rung: Bool = False  on restart { require rung } }";
const unsupported = "property Stays: always (clerk.isOpen => always clerk.total >= 0)";

const cases: Readonly<Record<string, Case>> = {
  "a correct log": { log: [open(1), add(2)], exit: 0 },
  "a rejected log": { log: [add(1)], exit: 12 },
  "a violated invariant": { log: [open(1), add(2)], more: "invariant Empty: clerk.total = 0", exit: 12 },
  "an unlogged restart": { log: [open(1), open(200)], exit: 12 },
  "an unlogged restart that is allowed": { log: [open(1), open(200)], mapping: "loggedFaults: false", exit: 0 },
  "a repeated line": { log: [open(1), open(1)], exit: 12 },
  "a repeated line that is allowed": { log: [open(1), open(1)], mapping: "repeats: true", exit: 0 },
  "a property that is not evaluated": { log: [open(1)], more: unsupported, exit: 15 },
  "a warning about the model": { log: [open(1)], more: misleading, exit: 15 },
  "a declared lag": { log: [add(1), open(5)], options: { strict: true }, exit: 0 },
  "a declared lost line": {
    log: [{ ...add(1), key: "b" }, open(5)],
    mapping: "lost: 1",
    options: { strict: true },
    exit: 0,
  },
  "an exceeded size": { log: [open(1), add(2, 500)], exit: 3 },
  "a size that may grow": { log: [open(1), add(2, 500)], options: { grow: ["Most"] }, exit: 0 },
  "a size that is a rule": { log: [open(1), add(2, 500)], mapping: "grow: []", exit: 12 },
  "two changes with one version": {
    log: [{ ...open(1), version: 1 }, add(2, 1, { version: 2 }), add(3, 2, { version: 2 })],
    exit: 12,
  },
  "a skipped line that may hide an action": { log: [open(1), { msg: "added" }], exit: 3 },
  "a skipped line and an optional action": { log: [open(1), { msg: "hi" }], mapping: 'required: ["open"]', exit: 0 },
  "a limit": { log: header(true, "open", "add", "add"), options: { maxStates: 1 }, exit: 3 },
  "a restart that the header allows": { log: header(false, "open", "open"), options: { strict: true }, exit: 0 },
  "a restart that the header excludes": { log: header(true, "open", "open"), exit: 12 },
  "a damaged log": { log: header(true, "open").replace('"i":1', '"i":'), exit: 151 },
  "an unknown parameter": { log: [open(1)], options: { grow: ["Least"] }, exit: 151 },
};

function filesOf({ log, more = "", mapping = "" }: Case, accept = "") {
  const isText = typeof log === "string";
  const read = isText ? "" : 'read: (line) => line.action && { key: "a", node: "clerk", ...line }, lag: 10,';
  const spec = project({ "till.spec": model + more });
  const [path, map] = [join(dirname(spec), "run.jsonl"), join(dirname(spec), "map.mjs")];
  writeFileSync(path, isText ? log : log.map((line) => `${JSON.stringify(line)}\n`).join(""));
  writeFileSync(map, `export const mapping = { ${read} ${[mapping, accept].filter(Boolean).join()} };`);
  return { spec, path, map };
}

const newHost = () => ({ ...createFakeHost(new Map()), kind: disk.kind, read: disk.read, list: disk.list });

async function command(
  { spec, path, map },
  { strict, grow = [], maxStates }: Case["options"] = {},
  ...flags: string[]
) {
  const host = newHost();
  const options = [...grow.flatMap((name) => ["--grow", name]), ...(strict ? ["--strict"] : [])];
  if (maxStates) options.push("--max-states", String(maxStates));
  const exit = await main(["conform", spec, path, "--map", map, ...options, ...flags], host);
  return { exit, output: host.written.flatMap(({ stream, text }) => (stream === "output" ? text : [])).join("") };
}

it.each(Object.entries(cases))("agrees on %s", async (_, given) => {
  const { exit, options } = given;
  const files = filesOf(given);
  const json = JSON.parse((await command(files, options, "--json")).output);
  expect(json.exit, JSON.stringify(json.checks)).toBe(exit);

  const { mapping } = await import(pathToFileURL(files.map).href);
  const call = conform(files.spec, files.path, { ...options, mapping });
  const [passes, result] = await call.then(
    (value) => [true, value],
    (error) => [false, error.result ?? error],
  );
  expect(passes).toBe(exit === 0);

  const answers = [];
  const { conform: tool } = commandTools;
  const input = tool.input.parse({ model: files.spec, log: files.path, map: files.map, ...options });
  await answerCall(
    { ...tool.use(input), suggestSeconds: 0 },
    main,
    newHost(),
    async ({ answer }) => void answers.push(answer),
  );
  const answer = answers.at(-1);
  expect(answer.verdict === "holds").toBe(exit === 0);

  if (json.results.length === 0) return expect(result.diagnostics).toEqual(json.diagnostics);
  const { checks, notChecked, results } = json;
  expect([withAbsoluteFiles(result.checks), result.notChecked, result.verdict]).toEqual([
    withAbsoluteFiles(checks),
    notChecked,
    results[0].verdict,
  ]);
  expect(answer.results[0].verdict).toBe(results[0].verdict);
  // An answer leaves the omissions out if a check is violated.
  if (exit === 0 || exit === 3) expect(answer.notChecked ?? []).toEqual(notChecked ?? []);
  expect(result.verdict === "accepted").toBe(exit === 0);
  const [headline] = (await command(files, options)).output.split("\n");
  if (exit === 15) expect(headline).toMatch(/^\? (?!.*conform)/);
});

it.each(Object.entries(cases).filter(([, { exit, more }]) => exit === 15 && more !== misleading))(
  "passes %s with the line that accepts it",
  async (_, given) => {
    const [{ accept }] = JSON.parse((await command(filesOf(given), {}, "--json")).output).results[0].warnings;
    expect((await command(filesOf(given))).output).toContain(`accept  ${accept}`);
    expect(await command(filesOf(given, accept), { strict: true })).toMatchObject({ exit: 0 });
  },
);
