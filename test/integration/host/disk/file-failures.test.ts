/** Fails each file operation of a search on disk in turn. The result must be right or no verdict, and no work may be lost. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, it, vi } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

const root = fs.mkdtempSync(join(tmpdir(), "lockstep-file-failures-"));
const [saved, folder] = [join(root, "saved"), join(root, "search")];
const session = createSession(400);
// Each state has one predecessor and the violation is the last, so a lost or changed state shows.
session.files.set(
  "tree.spec",
  `model Tree state x: 1..8191 = 1
  action grow(bit in 0..1) when x < 4096 { x := 2 * x + bit }
  invariant NotLast: x ≠ 8191 terminal when True`,
);
const run = (path: string, ...args: readonly string[]) =>
  session.run(["tree.spec", "--disk", path, "--max-memory", "1MiB", "--checkpoint-every", "1000", ...args]);
const right = { code: 12, text: expect.stringContaining("8,191 states · ") };

function restore(): void {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
}
beforeAll(async () => expect((await run(saved, "--max-depth", "12")).code).toBe(3));
afterEach(restore);
afterAll(() => fs.rmSync(root, { recursive: true, force: true }));

function reset(isResumed: boolean): void {
  fs.rmSync(folder, { recursive: true, force: true });
  if (isResumed) fs.cpSync(saved, folder, { recursive: true });
}

type Call = (...args: unknown[]) => unknown;

/** Runs the search, with `fault` in place of call number `at` of an operation. Undefined if there are fewer calls. */
async function runWithFault(
  name: string,
  at: number,
  isResumed: boolean,
  fault: (real: Call, args: unknown[]) => unknown,
) {
  reset(isResumed);
  const calls = fs as unknown as Record<string, Call>;
  const real = calls[`${name}Sync`]!;
  let count = 0;
  // The lock has its own tests. This process would outlive one that it fails to delete.
  const isOfSearch = (file: unknown) =>
    typeof file === "number" || (String(file).startsWith(folder) && !/\block\b/.test(String(file)));
  vi.spyOn(calls, `${name}Sync`).mockImplementation((...args) =>
    isOfSearch(args[0]) && count++ === at ? fault(real, args) : real(...args),
  );
  syncBuiltinESMExports();
  const result = await run(folder, ...(isResumed ? ["--resume"] : [])).finally(restore);
  return count > at ? result : undefined;
}

it.each(["open", "close", "read", "readFile", "write", "fsync", "rename", "rm", "rmdir", "mkdir", "readdir", "stat"])(
  "each failure of %s is reported or harmless",
  { tags: "slow" },
  async (name) => {
    const fail = () => {
      throw Object.assign(new Error("EIO: i/o error"), { code: "EIO", syscall: name });
    };
    let failures = 0;
    for (const isResumed of [false, true])
      for (let at = 0; ; at++, failures++) {
        const result = await runWithFault(name, at, isResumed, fail);
        if (!result) break;
        expect([12, 3, 151], result.text).toContain(result.code);
        expect(result).toMatchObject(result.code === 12 ? right : { text: expect.stringContaining("cannot") });
        if (!isResumed) continue;
        const again = await run(folder, "--resume");
        expect(again, again.text).toMatchObject(right);
        expect(again.text).toContain("resumed at");
      }
    expect(failures).toBeGreaterThan(0);
  },
);

it.each([false, true])("a changed bit in any read stops the search (resumed: %s)", async (isResumed) => {
  const codes = new Set<number>();
  for (let at = 0; ; at++) {
    const result = await runWithFault("read", at, isResumed, (real, args) => {
      const count = real(...args) as number;
      (args[1] as Uint8Array)[count - 1]! ^= 2;
      return count;
    });
    if (!result) break;
    expect(result.text).toContain("damaged");
    expect(result.text).not.toContain("free some disk space");
    codes.add(result.code);
  }
  expect([...codes]).toEqual(isResumed ? [151, 3] : [3]);
});

it("says so if there is no checkpoint to resume", async () => {
  reset(true);
  for (const name of fs.readdirSync(folder, { recursive: true, encoding: "utf8" }))
    if (name.endsWith("checkpoint.json")) fs.rmSync(join(folder, name));
  const result = await run(folder, "--resume");
  expect(result).toMatchObject(right);
  expect(result.text).toContain("there was no checkpoint to resume");
});
