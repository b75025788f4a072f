/**
 * Every stored log is read whole, and a correct one conforms, given the declarations that the upgrade page names.
 *
 * The logs that Lockstep wrote are in `written`. They have a `grow`, and must get no warning. The logs and histories that users wrote are in the `commands.json`
 * of `RELEASE/logs`, which also checks some of the others without any declaration.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { withSlashes } from "../paths.ts";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { fixtures, releasesWith } from "./fixtures.ts";
import { useProject } from "./project.ts";

interface Log {
  /** Below `fixtures`. A folder has the logs of each node, which are merged first. */
  readonly path: string;
  /** The name of a bundled model, or a `.spec` file beside the log. */
  readonly model: string;
  /** The bundled protocol whose `grow` and `sequences` the mapping copies. */
  readonly protocol?: string;
  /** Absent if the header or the protocol has it. */
  readonly grow?: readonly string[];
  /** Further sequences, as the rejection without them suggests. */
  readonly sequences?: readonly (readonly string[])[];
  /** The `--fault` that turns on a fault which the log records. */
  readonly fault?: string;
}

const logOf = (protocol: string, path: string, model = protocol): Log => ({ path, model, protocol });

const written: readonly Log[] = [
  logOf("two-phase-commit", "0f38c42/data/commit-traces"),
  logOf("two-phase-commit", "0f38c42/data/commit-traces/trace.jsonl"),
  logOf("raft", "0f38c42/data/raft-traces"),
  logOf("raft", "0f38c42/data/raft-traces/trace.jsonl"),
  logOf("raft", "0f38c42/logs/raft.jsonl"),
  logOf("two-phase-commit", "0f38c42/logs/two-phase-commit.jsonl"),
  logOf("two-phase-commit", "0f38c42/logs/two-phase-commit-processes.jsonl"),
  logOf("raft", "7ab3765/data/raft-traces"),
  logOf("raft", "7ab3765/data/raft-traces/trace.jsonl"),
  { ...logOf("raft", "7ab3765/logs/raft-duplication.jsonl"), fault: "duplication.total=1" },
  logOf("channel", "e7064343/data-messaging/channel.jsonl"),
  logOf("registry", "e7064343/data-messaging/registry.jsonl"),
  logOf("stream", "e7064343/data-messaging/stream.jsonl"),
  {
    ...logOf("gateway", "e7064343/data-services/gateway.jsonl"),
    sequences: [["request:", "request", "dispatch"]],
  },
  logOf("jobs", "e7064343/data-services/jobs.jsonl"),
  logOf("recovery", "e7064343/data-services/recovery.jsonl"),
  { path: "e7064343/local-variables/run.jsonl", model: "tally.spec", grow: [] },
  logOf("optimistic-transactions", "e7064343/stores/optimistic-transactions-traces", "sharded-transactions"),
  logOf("quorum-replication", "e7064343/stores/quorum-replication-traces"),
  logOf("sharded-store", "e7064343/stores/sharded-store-traces"),
  logOf("multi-paxos", "9312cc89/logs/multi-paxos.jsonl", "multi-paxos-service"),
  logOf("raft", "9312cc89/logs/raft.jsonl"),
  { path: "9312cc89/logs/tickets.jsonl", model: "tickets.spec", grow: ["MaxIssued"] },
  { path: "a7a83108/log-format/2.jsonl", model: "counter.spec" },
  { path: "a7a83108/logs/raft.jsonl", model: "raft" },
  { path: "a7a83108/logs/tickets.jsonl", model: "tickets.spec" },
  { path: "a2a68938/clusters/commit-traces", model: "two-phase-commit" },
  { path: "a2a68938/clusters/commit-traces/trace.jsonl", model: "two-phase-commit" },
  { path: "a2a68938/clusters/gateway-traces", model: "gateway" },
  { path: "a2a68938/clusters/gateway-traces/trace.jsonl", model: "gateway" },
  { path: "a2a68938/clusters/raft-traces", model: "raft" },
  { path: "a2a68938/clusters/raft-traces/trace.jsonl", model: "raft" },
  { path: "a2a68938/logs/raft.jsonl", model: "raft" },
  { path: "a2a68938/logs/tickets.jsonl", model: "tickets.spec" },
  { path: "next/log-format/3.jsonl", model: "lock.spec" },
];

/** The small logs, and one that needs each kind of declaration. */
const quick = /commit|tickets|gateway\.jsonl|raft-duplication|log-format/;

const project = useProject();

const isFile = (path: string): boolean => path.endsWith(".jsonl");

/** The logs of the nodes and of the clients in a `--trace-dir`. */
const partsOf = (path: string): readonly string[] =>
  readdirSync(join(fixtures, path)).filter((name) => isFile(name) && name !== "trace.jsonl");

const eventsIn = (path: string): number =>
  readFileSync(join(fixtures, path), "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line))
    .filter((line) => "i" in line && !("fault" in line)).length;

function mappingOf({ protocol, grow, sequences = [] }: Log): string {
  if (!protocol) return `export const mapping = ${JSON.stringify({ grow })};`;
  return `import protocol from "lockstep/protocols/${protocol}";
const sequences = [...(protocol.sequences ?? []), ...${JSON.stringify(sequences)}];
export const mapping = { grow: protocol.grow, sequences };`;
}

for (const log of written)
  it(`${log.path} is read whole, and conforms`, slowIf(!quick.test(log.path)), async () => {
    const { path, model, fault } = log;
    const folder = project.folderOf(isFile(path) ? dirname(path) : path);
    const name = isFile(path) ? basename(path) : "merged.jsonl";
    const parts = isFile(path) ? [path] : partsOf(path).map((part) => `${path}/${part}`);
    if (!isFile(path))
      expect(await project.run(folder, ["merge", ...partsOf(path), "--out", name])).toMatchObject({ code: 0 });
    writeFileSync(join(folder, `${name}.mjs`), mappingOf(log));
    const file = model.endsWith(".spec") ? model : `../node_modules/lockstep/models/${model}.spec`;
    const declarations = ["--map", `${name}.mjs`, ...(fault ? ["--fault", fault] : [])];
    const { output } = await project.run(folder, ["conform", file, name, ...declarations, "--json"]);
    const { exit, results } = JSON.parse(output);
    const events = parts.reduce((sum, part) => sum + eventsIn(part), 0);
    const input = { skipped: 0, damaged: 0 };
    expect(results, output).toMatchObject([{ verdict: "accepted", whole: true, input, events, explained: events }]);
    expect([exit, results[0].warnings]).toEqual([0, undefined]);
  });

describe.each(releasesWith("logs/commands.json"))("the logs of %s", (release) => {
  for (const command of commandsIn(`${release}/logs`))
    it(command.line, slowIf(command.line.includes("node_modules")), () =>
      expectAsRecorded(project, `${release}/logs`, command),
    );
});

it("accepts a stored log with an unlogged restart, once its mapping allows that", async () => {
  const folder = project.folderOf("fca27e01/logs");
  const text = 'import { mapping } from "./session.map.mjs"; export default { ...mapping, loggedFaults: false };';
  writeFileSync(join(folder, "faults.mjs"), text);
  const args = ["conform", "session.spec", "session.jsonl", "--map", "faults.mjs"];
  expect(await project.run(folder, args)).toMatchObject({ code: 0 });
});

it("leaves out no stored log", () => {
  const checked = new Set([
    ...written.flatMap(({ path }) => (isFile(path) ? path : partsOf(path).map((part) => `${path}/${part}`))),
    ...releasesWith("logs/commands.json").flatMap((release) =>
      commandsIn(`${release}/logs`).flatMap(({ line }) => line.split(" ").map((word) => `${release}/logs/${word}`)),
    ),
  ]);
  const stored = readdirSync(fixtures, { recursive: true, encoding: "utf8" })
    .map(withSlashes)
    // The commands of these topics read their own inputs.
    .filter((path) => isFile(path) && !/^\w+\/(?:commands|tutorials|saved-tests)\//.test(path));
  expect(stored.filter((path) => !checked.has(path))).toEqual([]);
});
