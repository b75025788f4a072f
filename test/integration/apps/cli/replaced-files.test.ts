/** Tests what a file keeps when a command replaces it. */
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { writeAll } from "../../../../src/host/write-files.ts";
import { project } from "../../../e2e/editors/project.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const [untidy, tidy] = ["model A\n// x\nstate x:Bool=True\n", "model A\n// x\nstate x: Bool = True\n"];
let folder: string;
beforeEach(() => {
  folder = project({ "a.spec": untidy });
});
const at = (name: string) => join(folder, name);
const read = (name: string) => fs.readFileSync(at(name), "utf8");
const fmt = (flag: string, ...names: string[]) =>
  main(["fmt", flag, ...names.map(at)], { ...createFakeHost(new Map()), ...disk });
const isRoot = process.getuid?.() === 0;

/** Makes these calls of a function fail, counted from 1. */
function failAt(name: "renameSync" | "linkSync" | "fsyncSync" | "writeSync", code: string, ...calls: number[]): void {
  const original = fs[name];
  const spy = vi.spyOn(fs, name).mockImplementation((...args: unknown[]) => {
    if (calls.includes(spy.mock.calls.length)) throw Object.assign(new Error(code), { code });
    return Reflect.apply(original, fs, args);
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
}

it.each([false, true])("keeps the mode, the owner and links (hard: %s)", async (isHard) => {
  fs.chmodSync(at("a.spec"), 0o766);
  if (isRoot) fs.chownSync(at("a.spec"), 1234, 1235);
  (isHard ? fs.linkSync : fs.symlinkSync)(at("a.spec"), at("b.spec"));
  fs.writeFileSync(at("a.spec.new"), "mine");
  const { mode, uid, gid, nlink } = fs.statSync(at("a.spec"));
  expect(await fmt("--write", "b.spec")).toBe(0);
  expect(fs.statSync(at("a.spec"))).toMatchObject({ mode, uid, gid, nlink });
  expect(fs.readdirSync(folder).sort().map(read)).toEqual([tidy, "mine", tidy]);
});

it("formats a file in its inode, which holds its access control list", async () => {
  const { ino } = fs.statSync(at("a.spec"));
  expect([await fmt("--write", "a.spec"), read("a.spec"), fs.statSync(at("a.spec")).ino]).toEqual([0, tidy, ino]);
});

it.each(["", "\ufeff"])("keeps CRLF after the mark %j", async (mark) => {
  fs.writeFileSync(at("a.spec"), mark + untidy.replaceAll("\n", "\r\n"));
  expect([await fmt("--check", "a.spec"), await fmt("--write", "a.spec"), await fmt("--check", "a.spec")]).toEqual([
    1, 0, 0,
  ]);
  expect(read("a.spec")).toBe(mark + tidy.replaceAll("\n", "\r\n"));
});

it("follows a dangling link in a linked folder, and reports a cycle", () => {
  fs.mkdirSync(at("x/y"), { recursive: true });
  fs.symlinkSync("x/y", at("short"));
  fs.symlinkSync("../missing", at("x/y/link"));
  fs.symlinkSync("cycle", at("cycle"));
  expect([disk.write(at("short/link"), "text"), read("x/missing")]).toEqual([{}, "text"]);
  expect(disk.write(at("cycle"), "").failure).toBe("its symbolic links form a cycle");
  expect(disk.write(at("x"), "").failure).toBe("it is a folder");
});

it("refuses a read-only file, and writes a file in a read-only folder", () => {
  fs.writeFileSync(at("locked"), "old", { mode: 0o444 });
  fs.chmodSync(at("a.spec"), 0o666);
  // The library is loaded at the first write, and the other user may have no access to it.
  disk.write(at("first"), "");
  const writeAsUser = (name: string, folderMode: number) => {
    fs.chmodSync(folder, folderMode);
    if (isRoot) process.seteuid!(1234);
    const { failure } = disk.write(at(name), `${folderMode}`);
    if (isRoot) process.seteuid!(0);
    fs.chmodSync(folder, 0o700);
    return [failure, read(name), fs.statSync(at(name)).uid];
  };
  expect(writeAsUser("locked", 0o777)).toEqual(["access is denied", "old", process.getuid!()]);
  for (const mode of [0o555, 0o1777])
    expect(writeAsUser("a.spec", mode)).toEqual([undefined, `${mode}`, process.getuid!()]);
});

it("restores the earlier files if a later one cannot be renamed", () => {
  failAt("renameSync", "EIO", 3);
  expect(writeAll(new Map(["a.spec", "new/b", "c"].map((name) => [at(name), "text"])))?.path).toBe(at("c"));
  expect(fs.readdirSync(folder).map(read)).toEqual([untidy]);
});

it.each([1, 2])("restores a file with hard links if sync %i fails", async (call) => {
  fs.linkSync(at("a.spec"), at("b.spec"));
  failAt("fsyncSync", "ENOSPC", call);
  expect([await fmt("--write", "a.spec"), ...fs.readdirSync(folder).map(read)]).toEqual([151, untidy, untidy]);
});

it("creates a new file on a file system without links", () => {
  failAt("linkSync", "EPERM", 1, 2);
  expect(["b", "a.spec"].map((name) => disk.write(at(name), "text", "new").failure)).toEqual([
    undefined,
    "it already exists",
  ]);
  expect(fs.readdirSync(folder).sort().map(read)).toEqual([untidy, "text"]);
});

it("keeps the old output if the disk fills during a write", () => {
  const { writeSync } = fs;
  const spy = vi.spyOn(fs, "writeSync");
  spy.mockImplementationOnce((file, bytes) => writeSync(file, bytes, 0, 2));
  spy.mockImplementationOnce(() => {
    throw Object.assign(new Error("ENOSPC"), { code: "ENOSPC" });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  expect(disk.write(at("a.spec"), "a longer text").failure).toBe("the disk is full");
  expect(fs.readdirSync(folder).map(read)).toEqual([untidy]);
});

it("replaces an output, but not its other hard links", () => {
  fs.linkSync(at("a.spec"), at("b"));
  expect([disk.write(at("b"), "text"), read("b"), read("a.spec")]).toEqual([{}, "text", untidy]);
});

it("removes the draft of stored state that a kill has left, and keeps a backup with a similar name", () => {
  for (const [name, text] of Object.entries({ "log.new": ".123456", "log.123456": "draft", "log.20270105": "mine" }))
    fs.writeFileSync(at(name), text);
  expect(disk.write(at("log"), "text", "state")).toEqual({});
  expect(fs.readdirSync(folder).sort()).toEqual(["a.spec", "log", "log.20270105"]);
});

it.each([
  ["/dev/stdout", 1],
  ["/dev/fd/3", 3],
])("writes a report to %s if that is a socket", { tags: "slow" }, (path, descriptor) => {
  const args = ["dist/cli.js", at("a.spec"), "--junit", path];
  const { status, output } = spawnSync(process.execPath, args, { stdio: ["pipe", "pipe", "pipe", "pipe"] });
  expect([status, `${output[descriptor]}`]).toEqual([11, expect.stringMatching(/<\?xml.*<\/testsuites>/s)]);
});

it("repeats a write that would block", () => {
  failAt("writeSync", "EAGAIN", 1, 2);
  expect([disk.write(at("b"), "text"), read("b")]).toEqual([{}, "text"]);
});
