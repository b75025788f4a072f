/**
 * Runs `examples/etcd-raft` from the installed package, on etcd's Raft library from Debian's `golang-etcd-server-dev`.
 * Bugs are planted in a temporary copy of the library.
 */
import { execFile } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { requireProgram } from "../../programs.ts";
import type { Sample } from "../../sample.ts";
import { library, plantedBugs } from "./etcd-bugs.js";
import { installedProject } from "./package.ts";
import { type InstalledProgram, installedProgram } from "./program.ts";

const model = "node_modules/lockstep/models/raft-permissive.spec";
const execute = promisify(execFile);

type PlantedBug = (typeof plantedBugs)[number];

export function etcdTests(sample: Sample): void {
  let project: string;
  let folder: string;
  let program: InstalledProgram;
  const check = (...args: readonly string[]) => program.run(project, args);

  /** Copies the example and builds it, as its README says. */
  async function build(name: string, GOPATH = ""): Promise<string> {
    const example = path.join(folder, name);
    cpSync(path.join(project, "node_modules/lockstep/examples/etcd-raft"), example, { recursive: true });
    await execute("sh", [path.join(example, "build.sh")], { env: { ...process.env, GOPATH } });
    return example;
  }

  /** Copies only the package that is edited. Go finds the others in the installed library. */
  function buildWith({ edit: [file, before, after] }: PlantedBug): Promise<string> {
    const workspace = path.join(folder, "go");
    const copy = path.join(workspace, "src/go.etcd.io/etcd/raft");
    rmSync(workspace, { recursive: true, force: true });
    for (const directory of new Set([".", path.dirname(file)]))
      for (const name of readdirSync(path.join(library, directory)).filter((name) => name.endsWith(".go")))
        cpSync(path.join(library, directory, name), path.join(copy, directory, name));
    const parts = readFileSync(path.join(copy, file), "utf8").split(before);
    expect(parts).toHaveLength(2);
    writeFileSync(path.join(copy, file), parts.join(after));
    return build("planted", workspace);
  }

  let unchanged: string;
  beforeAll(async () => {
    requireProgram("go");
    if (!existsSync(library)) throw new Error(`These tests need Debian's golang-etcd-server-dev, in ${library}.`);
    project = await installedProject();
    folder = mkdtempSync(path.join(project, "etcd-"));
    program = installedProgram(project, true);
    unchanged = await build("unchanged");
  }, 1_200_000);
  afterAll(() => folder && rmSync(folder, { recursive: true, force: true }));

  const searches: readonly (readonly [name: string, claims: readonly string[]])[] = [
    ["small", ["LeaderElected", "EntryCommitted", "EveryoneApplied"]],
    ["elections", ["SecondLeader", "LogTruncated"]],
    ["commands", ["EveryoneApplied", "HeartbeatAnswered"]],
    ["second-leader", ["SecondLeader", "EveryoneApplied"]],
    ["five-servers", ["LeaderElected", "EntryCommitted"]],
    ["reordering", ["EveryoneApplied", "HeartbeatAnswered"]],
  ];
  it.each(sample.isExtended ? searches.slice(1) : searches.slice(0, 1))(
    "conforms in the search %s, and reaches %j",
    async (name, claims) => {
      const { code, output, text } = await check("compare", unchanged, "--search", name, "--json");
      expect(code, text).toBe(0);
      const { reachable, interrupted } = JSON.parse(output).lockstep;
      expect(reachable.reached).toEqual(expect.arrayContaining([...claims]));
      // Steps in which a node crashes between two effects, after which it restarts.
      if (name === "small") expect(interrupted).toBeGreaterThan(0);
    },
  );

  it.each(sample.cases(plantedBugs, 2, ({ what }) => what).map((bug) => [bug.what, bug] as const))(
    "is rejected if %s",
    { tags: "slow" },
    async (_, bug) => {
      const { code, text } = await check("compare", await buildWith(bug), "--search", bug.search);
      expect(code, text).toBe(12);
      expect(text).toContain("the code takes a step that the model does not allow");
      for (const part of bug.report) expect(text.replace(/\s+/g, " ")).toContain(part);
    },
  );

  it("passes simulated runs with commands and heartbeats, which no bound cuts", { tags: "slow" }, async () => {
    const { code, output, text } = await check("simulate", unchanged, "--seeds", "3", "--nodes", "3", "--json");
    expect(code, text).toBe(0);
    const { neverTaken, cutBy } = JSON.parse(output).simulated;
    for (const action of ["clientRequest", "heartbeat", "apply"]) expect(neverTaken).not.toContain(`Server.${action}`);
    expect(cutBy).toBeUndefined();
  });

  if (sample.isExtended)
    it("is rejected by `simulate` if a server votes for an outdated log", async () => {
      const bug = plantedBugs.find(({ what }) => what.includes("outdated log"))!;
      const { code, text } = await check("simulate", await buildWith(bug), "--seeds", "30", "--nodes", "3");
      expect(code, text).toBe(12);
    });

  /** Writes the log of a random run, after `edit` has changed its lines, and validates it. */
  async function conform(events: number, edit = (lines: string[]) => lines) {
    const args = ["-events", String(events), "-max-size", "40"];
    const { stdout } = await execute(path.join(unchanged, "etcd-node"), args, { maxBuffer: 2 ** 26 });
    const file = path.join(folder, "run.jsonl");
    writeFileSync(file, edit(stdout.split("\n")).join("\n"));
    return {
      log: stdout,
      ...(await check("conform", model, file, "--map", path.join(unchanged, "run.map.mjs"))),
    };
  }

  if (sample.isExtended)
    it("writes a log of 10,000 events that is accepted", async () => {
      const { code, text, log } = await conform(10_000);
      expect(code, text).toBe(0);
      expect(text).toMatch(/conforms to PermissiveRaft\s+10,000 events/);
      expect(text).toMatch(/16 properties hold in all [\d,]+ states/);
      for (const part of ['"fault":"crash"', '"fault":"loss"', '"success":false', '"voteGranted":false'])
        expect(log).toContain(part);
    });

  if (!sample.isExtended)
    it("has its log rejected at the line where a commit index is corrupted", { tags: "slow" }, async () => {
      let line = 0;
      const { code, text } = await conform(60, (lines) => {
        const commit = /(?<="set":\{"commitIndex":)\d+/;
        line = lines.findIndex((one) => commit.test(one)) + 1;
        return lines.with(
          line - 1,
          lines[line - 1]!.replace(commit, (index) => String(Number(index) + 1)),
        );
      });
      expect(code, text).toBe(12);
      expect(text).toContain(`run.jsonl:${line} `);
    });
}
