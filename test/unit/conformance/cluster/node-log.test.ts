/** Tests what the durable log recovers after a crash, disk corruption or operator error. */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { lockFolder } from "../../../../src/conformance/cluster/disk/node-lock.ts";
import { type Identity, type NodeLog, openNodeLog } from "../../../../src/conformance/cluster/disk/node-log.ts";
import { encodeRecord, scanRecords } from "../../../../src/conformance/cluster/disk/record-format.ts";
import { createForgetfulStorage, openFile, type Storage } from "../../../../src/conformance/cluster/disk/storage.ts";
import type { Failure } from "../../../../src/conformance/cluster/index.ts";
import { natural, record } from "../../../../src/conformance/cluster/outside/shape.ts";
import { Memory } from "./memory.ts";

const identity: Identity = { lockstep: "log/1", protocol: "test", node: "s1", nodes: ["s1", "s2"] };
const shape = record({ n: natural });
type Log = NodeLog<{ readonly n: number }>;

const open = (storage: Storage, whose: Identity = identity) => openNodeLog(storage, whose, shape, "log");

function opened(storage: Storage): Log {
  const log = open(storage);
  if ("failure" in log) throw new Error(log.failure);
  return log;
}

const numbersOf = (log: Log) => log.entries.map((entry) => entry.record.n);

/** Returns the bytes of a log with `count` records, each synced before the next. */
function written(count: number): Buffer {
  const memory = new Memory();
  const log = opened(memory);
  log.begin({ boot: "b", traced: false });
  for (let n = 0; n < count; n++) {
    log.append({ record: { n }, events: [] });
    log.sync();
  }
  return memory.bytes;
}

function startsOf(bytes: Buffer): readonly number[] {
  const starts = [];
  for (let at = 0; at < bytes.length; at += 16 + bytes.readUInt32LE(at + 4)) starts.push(at);
  return starts;
}

describe("a truncated log", () => {
  const whole = written(4);
  const starts = startsOf(whole);

  it("keeps its complete records and accepts new ones, wherever it is truncated", () => {
    for (let length = 0; length <= whole.length; length++) {
      const memory = new Memory(whole.subarray(0, length));
      const log = opened(memory);
      const records = Math.max(0, starts.filter((start) => start > 0 && start <= length).length - 2);
      const expected = length === whole.length ? 4 : records;
      expect(numbersOf(log), `${length} bytes`).toEqual([0, 1, 2, 3].slice(0, expected));
      log.append({ record: { n: 9 }, events: [] });
      log.sync();
      expect(numbersOf(opened(new Memory(memory.bytes)))).toEqual([...[0, 1, 2, 3].slice(0, expected), 9]);
    }
  });

  it("reports the number of torn bytes", () => {
    const last = starts.at(-1) ?? 0;
    expect(opened(new Memory(whole.subarray(0, last + 5))).torn).toBe(5);
    expect(opened(new Memory(whole)).torn).toBe(0);
  });
});

describe("a corrupt log", () => {
  it("is rejected if any byte before the last record is corrupt", () => {
    const whole = written(3);
    const last = startsOf(whole).at(-1) ?? 0;
    for (let at = 0; at < whole.length; at++) {
      const bytes = Buffer.from(whole);
      bytes.writeUInt8(bytes.readUInt8(at) ^ 0x10, at);
      const log = open(new Memory(bytes));
      if (at < last) expect("failure" in log, `byte ${at}`).toBe(true);
      else expect("failure" in log ? log.failure : numbersOf(log), `byte ${at}`).toEqual([0, 1]);
    }
  });

  it("is reported with the offset", () => {
    const bytes = written(3);
    const second = startsOf(bytes)[2] ?? 0;
    bytes.writeUInt8(0, second + 20);
    expect(open(new Memory(bytes))).toMatchObject({
      about: "data",
      failure: `\`log\` is corrupt at byte ${second}: that data was durable, and later records depend on it`,
    });
  });

  it("counts as torn if the corrupt part was never synced", () => {
    const first = encodeRecord({ n: 0 }, 0);
    const second = encodeRecord({ n: 1 }, 0);
    const bytes = Buffer.concat([first, second]);
    bytes.writeUInt8(0, 17);
    expect(scanRecords(bytes)).toEqual({ contents: [], end: 0, torn: bytes.length });
    const synced = Buffer.concat([first, encodeRecord({ n: 1 }, first.length)]);
    synced.writeUInt8(0, 17);
    expect(scanRecords(synced).damagedAt).toBe(0);
  });

  it("counts as torn if it ends in zeros, as some file systems leave it", () => {
    const whole = written(2);
    const log = opened(new Memory(Buffer.concat([whole, Buffer.alloc(100)])));
    expect([numbersOf(log), log.torn]).toEqual([[0, 1], 100]);
  });
});

describe("a foreign log is rejected:", () => {
  const failure = (bytes: Buffer, whose?: Identity) => (open(new Memory(bytes), whose) as Failure).failure;

  it("one from a different node, protocol or set of nodes", () => {
    for (const other of [{ node: "s2" }, { protocol: "other" }, { nodes: ["s1", "s2", "s3"] }])
      expect(failure(written(1), { ...identity, ...other })).toBe("`log` is the log of node s1 of test (nodes s1, s2)");
  });

  it("a file that is not a log, which is left unchanged", () => {
    for (const text of ["my notes\n", "x".repeat(5000), "{}"]) {
      const memory = new Memory(Buffer.from(text));
      expect((open(memory) as Failure).failure).toBe("`log` is not the log of a node, or its beginning is damaged");
      expect(memory.bytes.toString()).toBe(text);
    }
  });

  it("records in a different format", () => {
    const bytes = Buffer.concat([encodeRecord(identity, 0), encodeRecord({ record: { m: 1 }, events: [] }, 0)]);
    expect(failure(bytes)).toBe("`log` has a record that is not valid for test: record 2");
  });
});

it("synced records survive any crash, in their original order", () => {
  const step = fc.oneof(fc.constant("append"), fc.constant("sync"), fc.record({ crash: fc.nat() }));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), fc.nat(), (steps, tear) => {
      const disk = new Memory();
      const open = () => opened(createForgetfulStorage(disk, (length) => tear % (length + 1)));
      let log = open();
      let [next, synced] = [0, 0];
      for (const action of [...steps, { crash: 0 }]) {
        if (action === "append") log.append({ record: { n: next++ }, events: [] });
        else if (action === "sync") {
          log.sync();
          synced = next;
        } else {
          log = open();
          const kept = numbersOf(log);
          expect(kept).toEqual(Array.from({ length: kept.length }, (_, n) => n));
          expect(kept.length).toBeGreaterThanOrEqual(synced);
          next = kept.length;
          synced = next;
        }
      }
    }),
    { numRuns: 300, seed: 1 },
  );
});

describe("a folder", () => {
  let folder: string;
  beforeAll(() => {
    folder = mkdtempSync(path.join(tmpdir(), "lockstep-folder-"));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it("keeps a log in a file", () => {
    const file = path.join(folder, "s1", "log");
    const log = opened(openFile(file));
    log.append({ record: { n: 7 }, events: [] });
    log.sync();
    log.close();
    const reopened = opened(openFile(file));
    expect(numbersOf(reopened)).toEqual([7]);
    reopened.close();
  });

  it("is used by at most one node at a time", () => {
    const unlock = lockFolder(folder);
    if (typeof unlock !== "function") throw new Error(unlock.failure);
    expect(lockFolder(folder)).toMatchObject({ failure: `\`${folder}\` is in use by process ${process.pid}` });
    unlock();
    expect(readdirSync(folder).filter((name) => name.startsWith("lock"))).toEqual([]);
  });
});
