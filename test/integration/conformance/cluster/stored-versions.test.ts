/**
 * Tests the versioning of journals and keys: old journals are migrated atomically, and files from a newer version are
 * left unchanged.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { type Identity, logVersion, openNodeLog } from "../../../../src/conformance/cluster/disk/node-log.ts";
import { encodeRecord, encodeRecords, scanRecords } from "../../../../src/conformance/cluster/disk/record-format.ts";
import {
  findFreeAddresses,
  isFailure,
  openFile,
  openKey,
  type ProtocolMigration,
} from "../../../../src/conformance/cluster/index.ts";
import { migrateJournal } from "../../../../src/conformance/cluster/migration/journal.ts";
import { DurableData, writtenShape } from "../../../../src/conformance/cluster/node/durable-data.ts";
import { codecOf } from "../../../../src/conformance/cluster/node/encoding.ts";
import { disk } from "../../../../src/host/host.ts";
import raftMigration from "../../../../src/protocols/raft/migration.ts";
import commitMigration from "../../../../src/protocols/two-phase-commit/migration.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

const root = mkdtempSync(path.join(tmpdir(), "lockstep-versions-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const raft: ProtocolMigration = raftMigration;
const commit: ProtocolMigration = commitMigration;
const identity: Identity = { lockstep: logVersion, protocol: "Raft", node: "s1", nodes: ["s1", "s2"] };
const oldIdentity = { ...identity, lockstep: "log/1", protocol: "raft" };
const start = { start: { boot: "boot", traced: true } };
const entry = (term: number, sequence: number, value: unknown) => ({
  term,
  value: { client: "ann", sequence, operation: { kind: "put", key: "7", value } },
});
const step = (record: object) => ({ record, events: [] });
/** A vote, two entries, a new term whose leader overwrites the second, and another vote. */
const oldRecords = [
  oldIdentity,
  start,
  step({ currentTerm: 1, votedFor: "s1", keep: 0, entries: [] }),
  step({ currentTerm: 1, votedFor: "s1", keep: 0, entries: [entry(1, 1, "5"), entry(1, 2, "lost")] }),
  step({ currentTerm: 2, keep: 1, entries: [entry(2, 2, "5.0")] }),
  step({ currentTerm: 3, votedFor: "s2", keep: 2, entries: [] }),
];
const oldJournal = encodeRecords(oldRecords);
const log = [entry(1, 1, 5), entry(2, 2, "5.0")];
const wholeDisk = { currentTerm: 3, votedFor: "s2", log };

/** Creates a journal with these bytes, and returns its path. */
function journalWith(bytes: Uint8Array): string {
  const folder = path.join(mkdtempSync(path.join(root, "data-")), "s1");
  mkdirSync(folder);
  writeFileSync(path.join(folder, "log"), bytes);
  return path.join(folder, "log");
}

/**
 * Opens a journal the way a node does. Returns its data and whether the node has run before, or the reason for
 * rejecting it.
 */
function reopen(file: string) {
  const migration = migrateJournal(file, identity, raft);
  if (isFailure(migration)) return migration.failure;
  const storage = openFile(file);
  const opened = openNodeLog(storage, identity, writtenShape, file);
  storage.close();
  if (isFailure(opened)) return opened.failure;
  return { disk: new DurableData(opened, codecOf(undefined)).content, hasRun: opened.starts.length > 0 };
}

const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((found) => found.isFile())
    .map(({ name, parentPath }) => [name, readFileSync(path.join(parentPath, name), "hex")]);

describe("an old journal", () => {
  it("keeps its term, vote and log, and its original", () => {
    const file = journalWith(oldJournal);
    expect(reopen(file)).toEqual({ disk: wholeDisk, hasRun: true });
    expect(scanRecords(readFileSync(file)).contents[0]).toMatchObject({ lockstep: "log/2", protocol: "Raft" });
    expect(readFileSync(`${file}.legacy`)).toEqual(oldJournal);
  });

  it("loses only a torn write, wherever it ends", () => {
    const durable = encodeRecords(oldRecords.slice(0, -1)).length;
    for (const length of [durable + 1, durable + 16, durable + 30, oldJournal.length - 1])
      expect(reopen(journalWith(oldJournal.subarray(0, length)))).toEqual({
        disk: { currentTerm: 2, votedFor: null, log },
        hasRun: true,
      });
  });

  it.each([
    ["is corrupt at byte", Buffer.from(oldJournal).fill(0, 200, 201)],
    ["is the log of node s2", encodeRecords([{ ...oldIdentity, node: "s2" }, start])],
    ["has a record that is not valid", encodeRecords([oldIdentity, step({ currentTerm: 1, keep: 4, entries: [] })])],
    ["has a record that is not valid", encodeRecords([oldIdentity, step({ vote: "Prepared" })])],
  ])("is rejected and left unchanged if it %s", (reason, bytes) => {
    const file = journalWith(bytes);
    expect(reopen(file)).toContain(reason);
    expect(filesIn(path.dirname(file))).toEqual([["log", bytes.toString("hex")]]);
  });

  it("does not overwrite the original of an earlier migration", () => {
    const file = journalWith(oldJournal);
    writeFileSync(`${file}.legacy`, "earlier");
    expect(migrateJournal(file, identity, raft)).toEqual({ original: `${file}.legacy.2`, torn: 0 });
    expect(readFileSync(`${file}.legacy`, "utf8")).toBe("earlier");
  });

  it("of two-phase commit keeps the last vote, or the commit", () => {
    expect(commit.restore([{ vote: "Prepared" }])).toEqual({ vote: "Prepared" });
    expect(commit.restore([{ vote: "Prepared" }, { vote: "Aborted" }])).toEqual({ vote: "Aborted" });
    expect(commit.restore([{ decision: "Committed" }])).toEqual({ committed: true });
    expect(commit.restore([])).toEqual({});
    expect(commit.restore([{ decision: "Perhaps" }])).toBeUndefined();
  });

  it("survives a kill at each step of its migration", { tags: "slow" }, async () => {
    // Counts the calls that change or sync something after the journal's folder is locked. A killed write is torn.
    const preload = path.join(root, "kill.cjs");
    writeFileSync(
      preload,
      `const fs = require("node:fs");
let left;
for (const name of ["openSync", "writeSync", "fsyncSync", "renameSync"]) {
  const real = fs[name];
  fs[name] = (...args) => {
    const counts = name !== "openSync" || args[1] === "w";
    if (name === "openSync" && args[1] === "a+") process.reallyExit(0);
    if (counts && left-- === 0) {
      if (name === "writeSync") real(args[0], args[1].subarray(0, args[1].length >> 1));
      process.kill(process.pid, "SIGKILL");
    }
    return real(...args);
  };
}
// The count starts once the node has written its lock.
const { writeFileSync } = fs;
fs.writeFileSync = (...args) => {
  writeFileSync(...args);
  if (/lock\\.\\d/.test(args[0])) left = Number(process.env.KILL_AT);
};
require("node:module").syncBuiltinESMExports();
`,
    );
    const peers = (await findFreeAddresses(2)).map(({ port }) => `:${port}`).join(",");
    const states: string[] = [];
    for (let isKilled = true; isKilled; ) {
      const file = journalWith(oldJournal);
      const args = ["node", "raft", "--node", "s1", "--peers", peers, "--data", path.dirname(file)];
      const { exit, errors } = await runProgram(args, {
        cwd: root,
        preload,
        variables: { KILL_AT: `${states.length}` },
      });
      expect([0, "SIGKILL"], errors).toContain(exit);
      isKilled = exit !== 0;
      states.push(readFileSync(file).equals(oldJournal) ? "old" : "new");
      expect(reopen(file)).toEqual({ disk: wholeDisk, hasRun: true });
      expect(readdirSync(path.dirname(file)).sort()).toEqual([expect.stringMatching(/^lock\./), "log", "log.legacy"]);
      expect(readFileSync(`${file}.legacy`)).toEqual(oldJournal);
    }
    // Create, write twice, sync, rename and sync the folder: for the original, and then for the journal. The last run is not killed.
    expect(states).toEqual([...Array(11).fill("old"), "new", "new"]);
  });
});

describe("a file from a newer version is rejected with its format name, and left unchanged:", () => {
  async function refusal(folder: string, ...args: readonly string[]): Promise<string> {
    const before = filesIn(folder);
    const host = Object.assign(createFakeHost(new Map()), disk);
    expect(await main(args, host)).toBe(151);
    expect(filesIn(folder)).toEqual(before);
    return host.written.map(({ text }) => text).join("");
  }

  it.each([
    ["with today's records", encodeRecord({ ...identity, lockstep: "log/3" }, 0)],
    ["with other records", Buffer.from('{"lockstep":"log/3"}\nsomething else\n')],
  ])("a journal %s", { tags: "slow" }, async (_, bytes) => {
    const own = path.dirname(journalWith(bytes));
    const data = path.dirname(own);
    const named = /log` has the format log\/3, from a newer version of Lockstep/;
    expect(await refusal(data, "cluster", "raft", "--nodes", "2", "--data", data)).toMatch(named);
    expect(await refusal(data, "node", "raft", "--node", "1", "--peers", ":1,:2", "--data", own)).toMatch(named);
  });

  it("a key", async () => {
    const data = mkdtempSync(path.join(root, "key-"));
    writeFileSync(path.join(data, "key"), "lockstep key/2\nanything", { mode: 0o600 });
    expect(await refusal(data, "cluster", "raft", "--data", data)).toContain("key` has the format key/2, from a newer");
  });
});

it("a new key names its version, and all of its bytes are the key, as in release 7ab3765", () => {
  const file = path.join(root, "new-key");
  expect(openKey(file, true)).toEqual({ bytes: readFileSync(file), isNew: true });
  expect(readFileSync(file, "latin1")).toMatch(/^lockstep key\/1\n[\0-\xff]{32}$/);
});
