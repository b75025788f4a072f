/** Tests files, pipes and gzip on the real file system: each input is read once, and every pass sees the same bytes. */
import { execFileSync } from "node:child_process";
import { appendFileSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { disk } from "../../../../src/host/host.ts";
import { type OpenedInput, openInput } from "../../../../src/host/open-input.ts";
import { maxBytesInMemory, type Snapshot } from "../../../../src/host/spool.ts";

const folder = mkdtempSync(join(tmpdir(), "lockstep-input-"));
afterAll(() => rmSync(folder, { recursive: true }));

let files = 0;
const nextPath = (): string => join(folder, String(files++));
function fileOf(content: string | Uint8Array): string {
  const path = nextPath();
  writeFileSync(path, content);
  return path;
}

const pass = ({ open }: Snapshot): string => Buffer.concat([...open()]).toString();

/** Returns the content after checking that two passes agree, or else the error message. */
function outcome(opened: OpenedInput): string {
  if ("diagnostic" in opened) return opened.diagnostic.message.replace(/`.*?`/, "FILE");
  if ("stopped" in opened) return `stopped: ${opened.stopped}`;
  const [one, other] = [pass(opened), pass(opened)];
  opened.close();
  expect(one === other).toBe(true);
  return one;
}
const contentOf = async (content: string | Uint8Array) => outcome(await openInput(disk, fileOf(content)));

describe("a file", () => {
  it.each([10, maxBytesInMemory + 10])(
    "of %i bytes keeps its content while it grows",
    { tags: "slow" },
    async (size) => {
      const path = fileOf("a".repeat(size));
      const opened = await openInput(disk, path);
      appendFileSync(path, "more");
      expect(outcome(opened).length).toBe(size);
    },
  );

  it("that is read in place is rejected once it changes", async () => {
    const path = fileOf("a".repeat(maxBytesInMemory + 10));
    const opened = (await openInput(disk, path)) as Snapshot;
    pass(opened);
    writeFileSync(path, "b", { flag: "r+" });
    expect(() => pass(opened)).toThrow("overwritten or truncated");
    truncateSync(path);
    expect(() => pass(opened)).toThrow("overwritten or truncated");
    opened.close();
  });

  it("may be empty, missing or a folder", async () => {
    expect(await contentOf("")).toBe("");
    expect(outcome(await openInput(disk, nextPath()))).toBe("cannot read FILE: there is no such file");
    expect(outcome(await openInput(disk, folder))).toBe("cannot read FILE: it is a folder");
  });
});

describe("gzip", () => {
  const packed = gzipSync("one\n");

  it("may have several members", async () => {
    expect(await contentOf(Buffer.concat([packed, gzipSync("two\n")]))).toBe("one\ntwo\n");
  });

  it("may expand beyond what is kept in memory", { tags: "slow" }, async () => {
    expect((await contentOf(gzipSync(Buffer.alloc(maxBytesInMemory + 10, "ab")))).length).toBe(maxBytesInMemory + 10);
  });

  it("is rejected when it is truncated, damaged or followed by other data", { tags: "slow" }, async () => {
    expect(await contentOf(packed.subarray(0, -3))).toBe("cannot read FILE: its gzip data is cut off");
    expect(await contentOf(packed.with(packed.length - 6, 0))).toContain("is damaged");
    expect(await contentOf(Buffer.concat([packed, Buffer.from("two\n")]))).toContain("is damaged");
    expect(await contentOf(Buffer.concat([packed, Buffer.from("\0two\n")]))).toContain("is followed by other bytes");
  });

  it("is rejected when it is a decompression bomb", { tags: "slow" }, async () => {
    const member = gzipSync(Buffer.alloc(8 << 20, "\n"));
    expect(await contentOf(Buffer.concat(Array(1000).fill(member)))).toContain("expands to more than 200 times");
  });
});

describe.skipIf(process.platform === "win32")("a pipe", () => {
  const pipe = (): string => {
    const path = nextPath();
    execFileSync("mkfifo", [path]);
    return path;
  };

  it.each([Buffer.from("one\n"), gzipSync("one\n")])("can be read in several passes %#", async (bytes) => {
    const path = pipe();
    const [opened] = await Promise.all([openInput(disk, path), writeFile(path, bytes)]);
    expect(outcome(opened)).toBe("one\n");
  });

  it("that never produces data can be abandoned", async () => {
    expect(outcome(await openInput(disk, pipe(), () => "time is up"))).toBe("stopped: time is up");
  });
});
