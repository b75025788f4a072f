/**
 * Resumes the `--disk` folders that release 587ab68e wrote with `--max-states 300`. `searches.json` has the arguments of each
 * search, and the counts with which that release finished it.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

const root = "test/compat/587ab68e/checkpoints";
const searches: { name: string; line: string; counts: object }[] = JSON.parse(
  readFileSync(`${root}/searches.json`, "utf8"),
);

it.each(searches)("continues the search of $name from its checkpoint", async ({ name, line, counts }) => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-checkpoint-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync(`${root}/${name}`, folder, { recursive: true });
  const { output } = await createSession().run([...line.split(" "), "--disk", folder, "--resume", "--json"]);
  const [result] = JSON.parse(output).results;
  expect(result).toMatchObject({ verdict: "holds", ...counts });
  expect(result.disk.resumedFrom).toBeGreaterThanOrEqual(300);
});
