/** Tests the files of one search: what a commit keeps, what reopening discards, and how damage is detected. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { StorageError } from "../../../../src/checker/search/index.ts";
import { BlockChecksums } from "../../../../src/host/disk/block-checksums.ts";
import { FileStorage, verifyCheckpoint } from "../../../../src/host/disk/file-storage.ts";

const root = mkdtempSync(join(tmpdir(), "lockstep-storage-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));
let folders = 0;
const newFolder = () => join(root, String(folders++));
const verify = (folder: string) => [...verifyCheckpoint(folder)];

const file = fc.integer({ min: 0, max: 2 });
const operation = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant("append"), file, bytes: fc.uint8Array({ maxLength: 5 }) }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("remove"), file }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constantFrom("commit", "commit", "kill", "close", "clear") }) },
);

test("a reopened storage has exactly the files and the value of the last commit", () => {
  const property = fc.property(fc.array(operation, { minLength: 10, maxLength: 25 }), (operations) => {
    const folder = newFolder();
    const empty = { value: undefined as unknown, files: {} as Record<string, number[]>, generations: [0, 0, 0] };
    let [saved, now] = [structuredClone(empty), structuredClone(empty)];
    let storage = new FileStorage(folder);
    const killed: FileStorage[] = [];
    for (const [at, step] of operations.entries()) {
      if (step.kind === "append") {
        const name = `f${step.file}-${now.generations[step.file]}`;
        storage.append(name, step.bytes);
        now.files[name] = [...(now.files[name] ?? []), ...step.bytes];
      } else if (step.kind === "remove") {
        const name = `f${step.file}-${now.generations[step.file]!++}`;
        storage.remove(name);
        delete now.files[name];
      } else if (step.kind === "commit") {
        now.value = { at };
        storage.commit(now.value);
        saved = structuredClone(now);
        const names = Object.keys(now.files).map((name) => `${name}.data`);
        expect(readdirSync(folder).sort()).toEqual(["checkpoint.json", ...names].sort());
      } else if (step.kind === "clear") {
        storage.clear();
        [saved, now] = [structuredClone(empty), structuredClone(empty)];
      } else {
        if (step.kind === "close") storage.close();
        else killed.push(storage);
        verify(folder);
        storage = new FileStorage(folder);
        now = structuredClone(saved);
      }
      expect(storage.committed).toEqual(saved.value);
      for (const [name, bytes] of Object.entries(now.files)) {
        const into = new Uint8Array(bytes.length);
        storage.read(name, 0, into);
        expect([...into]).toEqual(bytes);
      }
    }
    for (const one of [...killed, storage]) one.close();
  });
  fc.assert(property, { numRuns: 40 });
});

function committed(): string {
  const folder = newFolder();
  const storage = new FileStorage(folder);
  storage.append("run-1", Uint8Array.of(1, 2, 3, 4));
  storage.commit({ statistics: { states: 7 } });
  storage.close();
  return folder;
}

const edit = (from: string, to: string) => (path: string) =>
  writeFileSync(path, readFileSync(path, "utf8").replace(from, to));

test.each([
  ["run-1.data", "is missing", (path: string) => rmSync(path)],
  ["run-1.data", "is truncated", (path: string) => truncateSync(path, 3)],
  ["run-1.data", "has the wrong checksum", edit("\x02", "\x03")],
  ["checkpoint.json", "is not valid JSON", (path: string) => truncateSync(path, 30)],
  ["checkpoint.json", "has no format", (path: string) => writeFileSync(path, "null")],
  ["checkpoint.json", "has the wrong checksum", edit('"states":7', '"states":8')],
  ["checkpoint.json", 'has the format "lockstep/checkpoint/7"', edit("checkpoint/5", "checkpoint/7")],
])("%s %s", (name, problem, damage) => {
  const folder = committed();
  expect(verify(folder)).toEqual([4]);
  damage(join(folder, name));
  expect(() => verify(folder)).toThrow(`${name}\` ${problem}`);
});

test("after an I/O error, nothing more is committed", () => {
  const folder = committed();
  const storage = new FileStorage(folder);
  truncateSync(join(folder, "run-1.data"), 2);
  expect(() => storage.read("run-1", 0, new Uint8Array(4))).toThrow(StorageError);
  expect(() => storage.commit({ statistics: { states: 9 } })).toThrow(StorageError);
  expect(storage.close()).toMatchObject({ savedStates: 7, failure: expect.stringContaining("was truncated") });
});

test("block checksums accept every range and detect every changed bit, also after blocks have doubled", () => {
  const pieces = fc.array(fc.uint8Array({ minLength: 1, maxLength: 40 }), { minLength: 1 });
  const property = fc.property(pieces, fc.nat(), fc.nat(), fc.nat(), (appended, from, length, bit) => {
    const checksums = new BlockChecksums(4, 4);
    for (const piece of appended) checksums.append(piece);
    const all = Buffer.concat(appended);
    const position = from % all.length;
    const { start, end } = checksums.blocksAround(position, 1 + (length % (all.length - position)));
    const blocks = all.subarray(start, end);
    expect(checksums.matches(start, blocks)).toBe(true);
    blocks[(bit >> 3) % blocks.length]! ^= 1 << (bit & 7);
    expect(checksums.matches(start, blocks)).toBe(false);
  });
  fc.assert(property);
});

test("files of other programs survive", () => {
  const folder = committed();
  writeFileSync(join(folder, "notes.txt"), "mine");
  const storage = new FileStorage(folder);
  storage.clear();
  storage.close();
  expect(readdirSync(folder)).toEqual(["notes.txt"]);
});
