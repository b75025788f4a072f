/**
 * Tests the commands `node`, `cluster` and `merge`: their output, their errors, and that they leave no process running.
 */
// @module-tag slow
import { type ChildProcess, spawn } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { lockFolder } from "../../../../src/conformance/cluster/disk/node-lock.ts";
import { encodeRecord } from "../../../../src/conformance/cluster/disk/record-format.ts";
import { findFreeAddresses } from "../../../../src/conformance/cluster/network/addresses.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { bundleProgram, type Program } from "../../../unit/conformance/cluster/program.ts";
import { readTrace } from "../../../unit/conformance/cluster/witness.ts";

const folder = mkdtempSync(path.join(tmpdir(), "lockstep-commands-"));
let program: Program;
beforeAll(async () => {
  program = await bundleProgram();
});
afterAll(() => {
  program.remove();
  rmSync(folder, { recursive: true, force: true });
});

/**
 * Runs the program in this process, expects exit code 151, and returns the first line. For commands that fail before
 * starting a node.
 */
async function refused(args: readonly string[]): Promise<string> {
  const host = Object.assign(createFakeHost(new Map()), disk);
  expect(await main(args, host)).toBe(151);
  const text = host.written.map((line) => line.text).join("");
  return text.replaceAll(`${folder}/`, "").split("\n")[0] ?? "";
}

const nodeWith = (peers: string, data = path.join(folder, "none"), more: readonly string[] = []) =>
  ["node", "raft", "--node", "1", "--peers", peers, "--data", data, ...more] as const;
const identity = { lockstep: "log/1", protocol: "Raft", node: "s1", nodes: ["s1", "s2", "s3"] };
const vote = { record: { change: { store: { currentTerm: 1, votedFor: "s2" }, append: {} } }, events: [] };

function dataOf(name: string, ...bytes: readonly Uint8Array[]): string {
  const data = path.join(folder, name);
  mkdirSync(data);
  writeFileSync(path.join(data, "log"), Buffer.concat(bytes));
  return data;
}

describe("an error is reported before anything runs:", () => {
  it.each([
    [
      ["node", "gossip", "--node", "1", "--peers", ":1", "--data", "d"],
      "error[usage] cannot find the protocol `gossip`",
    ],
    [["cluster", "rfat"], "error[usage] cannot find the protocol `rfat`"],
    [["node", "raft", "--peers", ":1", "--data", "d"], "error[usage] required option `--node <name>` not specified"],
    [nodeWith("here"), "error[usage] `here` is not a valid address"],
    [nodeWith("10.0.0.1:7001"), "error[usage] `10.0.0.1:7001` is not a loopback address"],
    [nodeWith(":1,:2").with(3, "s7"), "error[usage] `--node s7` is not one of the peers"],
    [nodeWith(":1", undefined, ["--wait", "election=x"]), "error[usage] invalid value `election=x` for `--wait`"],
    [nodeWith(":1,:2", undefined, ["--wait", "patience=5"]), "error[usage] unknown timer `patience`"],
    [
      ["node", "two-phase-commit", "--node", "1", "--peers", ":1", "--data", "d"],
      "error[usage] TwoPhase cannot have 1 node",
    ],
    [["cluster", "zab", "--nodes", "1"], "error[usage] Zab cannot have 1 node"],
    [["cluster", "raft", "--nodes", "0"], "error[usage] invalid value `0` for `--nodes`"],
    [
      ["merge", "nowhere.jsonl", "--out", "x"],
      "error[unusable-trace] cannot read `nowhere.jsonl`: there is no such file",
    ],
  ])("%j", async (args, text) => expect(await refused(args)).toBe(text));

  it("an unusable data folder", async () => {
    const [one, two] = [encodeRecord(identity, 0), encodeRecord(vote, 0)];
    const later = encodeRecord(vote, one.length + two.length);
    const damaged = Buffer.from(two);
    damaged.writeUInt8(0, 20);
    const peers = ":7001,:7002,:7003";
    const file = path.join(folder, "file");
    writeFileSync(file, "");
    const inUse = dataOf("in-use", one);
    lockFolder(inUse);
    expect([
      await refused(nodeWith(peers, file)),
      await refused(nodeWith(peers, inUse)),
      await refused(nodeWith(peers, dataOf("notes", Buffer.from("my notes\n")))),
      await refused(nodeWith(peers, dataOf("other", encodeRecord({ ...identity, node: "s2" }, 0), two))),
      await refused(nodeWith(":7001,:7002", dataOf("larger", one))),
      await refused(nodeWith(peers, dataOf("damaged", one, damaged, later))),
      await refused(nodeWith(peers, dataOf("strange", one, encodeRecord({ record: 1, events: [] }, 0)))),
    ]).toEqual([
      "error[unusable-data] cannot use `file`: a component of the path is a file",
      `error[unusable-data] \`in-use\` is in use by process ${process.pid}`,
      "error[unusable-data] `notes/log` is not the log of a node, or its beginning is damaged",
      "error[unusable-data] `other/log` is the log of node s2 of Raft (nodes s1, s2, s3)",
      "error[unusable-data] `larger/log` is the log of node s1 of Raft (nodes s1, s2, s3)",
      `error[unusable-data] \`damaged/log\` is corrupt at byte ${one.length}: that data was durable, and later records depend on it`,
      "error[unusable-data] `strange/log` has a record that is not valid for Raft: record 2",
    ]);
  });

  it("a key that is invalid or not private", async () => {
    const keyOf = (name: string, bytes: number, mode: number) => {
      const file = path.join(folder, name);
      writeFileSync(file, Buffer.alloc(bytes), { mode });
      return refused(nodeWith(":7001,:7002", undefined, ["--key", file]));
    };
    expect([await keyOf("open", 32, 0o644), await keyOf("short", 31, 0o600)]).toEqual([
      "error[unusable-key] `open` is not private: other users of this machine can read or change it",
      "error[unusable-key] `short` is not a key: a key has 32 to 4096 bytes, but this file has 31",
    ]);
    expect(await refused(nodeWith(":7001,:7002", undefined, ["--key", folder]))).toMatch(
      /is not a regular file, so it cannot be a key$/,
    );
  });

  it.runIf(existsSync("/proc"))("a folder that cannot be created", async () => {
    expect(await refused(nodeWith(":7001,:7002", "/proc/nope/s1", ["--key", path.join(folder, "key")]))).toBe(
      "error[unusable-data] cannot use `/proc/nope/s1`: there is no such file or folder",
    );
  });

  it("a file that is not this node's trace, and an address that is in use", async () => {
    const trace = path.join(folder, "notes.txt");
    writeFileSync(trace, "my notes\n");
    expect(await refused(nodeWith(":7001,:7002", path.join(folder, "a"), ["--trace-file", trace]))).toBe(
      "error[unusable-trace] `notes.txt` is damaged, or is not a trace of this node",
    );
    expect(readFileSync(trace, "utf8")).toBe("my notes\n");
    const [address] = await findFreeAddresses(1);
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(address?.port, "127.0.0.1", () => resolve()));
    expect(await refused(nodeWith(`:${address?.port},:1`, path.join(folder, "b")))).toBe(
      `error[unusable-address] cannot listen on 127.0.0.1:${address?.port}: the address is already in use`,
    );
    server.close();
  });
});

const children: ChildProcess[] = [];
afterEach(() => {
  for (const child of children.splice(0)) child.kill("SIGKILL");
});

/** Starts the program as a child process. */
function run(args: readonly string[], input = "") {
  const child = spawn(process.execPath, [program.file, ...args], { cwd: folder });
  children.push(child);
  const ended = new Promise<number | null>((resolve) => child.on("close", resolve));
  const said = { output: "", errors: "" };
  child.stdout.on("data", (text) => (said.output += text));
  child.stderr.on("data", (text) => (said.errors += text));
  if (input !== "") child.stdin.end(input);
  return { child, ended, said };
}

const isAlive = (process_: number) => {
  try {
    return process.kill(process_, 0);
  } catch {
    return false;
  }
};
const patient = { timeout: 120_000, interval: 20 };

/** A single-file server, which starts fastest. For tests where the protocol does not matter. */
const lock = path.resolve("examples/lock");

describe("a cluster", () => {
  it("runs a script, and writes a trace", async () => {
    const script =
      "put x 1; get x; cas x 2 3; cas y - 4; kill s1; start s1; get y; load 20 2; nonsense; kill s7; load 0";
    const { ended, said } = run([
      "cluster",
      "raft",
      "--nodes",
      "2",
      "--wait",
      "election=300-600",
      "--trace-dir",
      "traces",
      "--do",
      script,
    ]);
    expect(await ended, said.errors).toBe(1);
    expect(said.errors).toMatch(/^error\[usage\] unknown command `nonsense`/);
    expect(said.errors).toMatch(/unknown node `s7`\n.*the nodes are s1, s2\n.*invalid arguments in `load 0`/);
    const answers = said.output.split("\n").filter((line) => !/^s\d /.test(line));
    expect(answers.slice(0, 5)).toEqual(["written", "1", "not swapped", "swapped", "4"]);
    expect(answers[5]).toMatch(/^20 done, 0 unknown, in .* s: \d+ per second$/);
    expect(said.output).toMatch(/s1 has recovered its stored state/);
    const trace = readTrace(path.join(folder, "traces/trace.jsonl"));
    expect(trace.filter((line) => "operation" in line).length).toBe(50);
    expect(trace.filter((line) => "fault" in line).map((line) => line.fault)).toEqual(["crash", "restart"]);
    expect(Object.keys(trace.at(-1) ?? {})).toEqual(["end"]);
    const file = path.join(folder, "traces/trace.jsonl");
    const held = run(["conform", path.resolve("models/raft.spec"), file]);
    expect(await held.ended, held.said.output + held.said.errors).toBe(0);
    const checked = run(["history", path.join(folder, "traces/clients.jsonl"), "--object", "kv"]);
    expect(await checked.ended, checked.said.output + checked.said.errors).toBe(0);
  });

  it("resumes with its data, traces and history", async () => {
    const again = (script: string) =>
      run([
        "cluster",
        "raft",
        "--nodes",
        "2",
        "--data",
        "one",
        "--trace-dir",
        "one-traces",
        "--wait",
        "election=200-400",
        "--do",
        script,
      ]);
    for (const script of ["put x 1", "get x; kill s2", "put x 2; get x"]) {
      const { ended, said } = again(script);
      expect(await ended, said.errors).toBe(0);
    }
    const checked = run(["history", "one-traces/clients.jsonl", "--object", "kv"]);
    expect(await checked.ended, checked.said.output + checked.said.errors).toBe(0);
    expect(checked.said.output).toContain("4 operations");
    const lines = readTrace(path.join(folder, "one-traces/trace.jsonl"));
    for (const node of ["s1", "s2"]) {
      const own = lines.filter((line) => "node" in line && line.node === node);
      const faults = own.flatMap((line) => ("fault" in line ? [line.fault] : []));
      expect(faults, node).toEqual(["crash", "restart", "crash", "restart"]);
      const numbers = own.flatMap((line) => ("action" in line ? [line.i] : []));
      expect(numbers, node).toEqual(numbers.map((_, at) => at + 1));
    }
  });

  it("reads commands from stdin, and keeps its data", async () => {
    const args = ["cluster", lock, "--data", "kept"];
    const first = run(args, "c1: Request\n");
    expect(await first.ended, first.said.errors).toBe(0);
    expect(first.said.output).toContain("server: Grant c1\n");
    expect(readdirSync(path.join(folder, "kept/server")).join()).not.toContain("lock");
    const second = run(args, "c2: Request\nquit\n");
    expect(await second.ended, second.said.errors).toBe(0);
    expect(second.said.output).toContain("server: Refuse c2\n");
  });

  const processes = (output: string) =>
    [...output.matchAll(/is running \(pid (\d+)\)/g)].map((found) => Number(found[1]));

  async function running(): Promise<{ child: ChildProcess; ended: Promise<number | null>; nodes: readonly number[] }> {
    const { child, ended, said } = run(["cluster", lock]);
    child.stdin.write("nodes\n");
    await vi.waitFor(() => expect(processes(said.output).length).toBe(1), patient);
    return { child, ended, nodes: processes(said.output) };
  }

  it("stops all nodes on Ctrl-C", async () => {
    const { child, ended, nodes } = await running();
    child.kill("SIGINT");
    expect(await ended).toBe(0);
    expect(nodes.filter(isAlive)).toEqual([]);
  });

  it("leaves nothing running when it is killed", async () => {
    const { child, ended, nodes } = await running();
    child.kill("SIGKILL");
    await ended;
    await vi.waitFor(() => expect(nodes.filter(isAlive)).toEqual([]), patient);
  });
});

/** A real full disk would need its own file system. A file size limit has the same effect on the program. */
it.skipIf(process.platform === "win32")("a cluster with a full disk exits, and reports why", async () => {
  const often = "c1: Request; c1: Release; ".repeat(20);
  const args = ["cluster", lock, "--trace-dir", "full", "--do", often];
  const limited = `ulimit -f 2; exec "$0" "$@"`;
  const child = spawn("bash", ["-c", limited, process.execPath, program.file, ...args], {
    cwd: folder,
    env: { ...process.env, TMPDIR: folder },
  });
  let said = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (said += text));
  expect(await new Promise((resolve) => child.on("close", resolve)), said).toBe(3);
  expect(said).toContain("the file has reached the maximum size");
  expect(readdirSync(folder).filter((name) => name.startsWith("lockstep-cluster-"))).toEqual([]);
  expect(readdirSync(path.join(folder, "full")).filter((name) => name.startsWith("trace.jsonl."))).toEqual([]);
});

it("a client connects to nodes that were started separately", async () => {
  const [one, two] = await findFreeAddresses(2);
  const peers = `:${one?.port},:${two?.port}`;
  const nodes = ["1", "s2"].map((node) =>
    run(["node", "raft", "--node", node, "--peers", peers, "--data", `hand-${node}`]),
  );
  const ask = ["cluster", "raft", "--connect", peers, "--do", "put x 7; get x; kill s1"];
  // The first node creates the key next to the data folders.
  await vi.waitFor(() => expect(nodes.map(({ said }) => said.output).join("")).toContain("is connected to"), patient);
  const client = run([...ask, "--key", "key"]);
  expect(await client.ended, client.said.errors).toBe(1);
  expect(client.said.output).toBe("written\n7\n");
  expect(client.said.errors).toContain("`kill s1` works only on nodes that this command started");
  expect(statSync(path.join(folder, "key")).mode & 0o777).toBe(0o600);
  const without = run(ask);
  expect(await without.ended).toBe(151);
  expect(without.said.errors).toMatch(/^error\[usage\] a key is required to connect to the nodes/);
  writeFileSync(path.join(folder, "other-key"), Buffer.alloc(32), { mode: 0o600 });
  const stranger = run(["cluster", "raft", "--connect", peers, "--key", "other-key"]);
  await vi.waitFor(() => expect(stranger.said.output).toContain("refused the client connection"), patient);
  expect(stranger.said.output).toContain("the node at that address uses a different key");
  stranger.child.kill("SIGTERM");
  expect(await stranger.ended).toBe(0);
  for (const { child } of nodes) child.kill("SIGTERM");
  expect(await Promise.all(nodes.map(({ ended }) => ended))).toEqual([0, 0]);
  expect(nodes.map(({ said }) => said.output.trimEnd().split("\n").at(-1))).toEqual(["s1 stopped", "s2 stopped"]);
});
