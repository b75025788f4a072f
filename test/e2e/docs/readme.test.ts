/**
 * Follows the README in a real shell, from a copy of the repository in which nothing is installed or built. Runs each
 * command of its blocks as it is written, and each command that the output suggests. `docs.test.ts` compares the output.
 */
// @module-tag slow
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readPage } from "./page.ts";

const readme = readFileSync("README.md", "utf8");

/** The lines of the `sh` blocks and the commands of the `console` blocks, in order, with the output that is shown. */
const steps = [...readme.matchAll(/^```(sh|console)\b.*\n([\s\S]*?)^```$/gm)]
  .flatMap(([, language, body = ""]) => body.split(language === "sh" ? "\n" : /^\$ /m).filter(Boolean))
  .map((text) => ({ command: text.split("\n")[0]!, shown: text.split("\n").slice(1).join("\n") }));
const firstInProject = steps.findIndex(({ command }) => command.endsWith("# in your project"));

const suggestionsIn = (output: string): readonly string[] => output.match(/\bnpx [^`\n]+/g) ?? [];

let parent: string;
beforeAll(() => {
  parent = mkdtempSync(join(tmpdir(), "lockstep-readme-"));
  const untracked = [".git", ".test-results", "dist", "generated", "node_modules"];
  cpSync(".", join(parent, "lockstep"), { recursive: true, filter: (path) => !untracked.includes(basename(path)) });
  mkdirSync(join(parent, "project"));
  writeFileSync(join(parent, "project/package.json"), "{}");
  for (const block of readPage(readme).blocks)
    if ("file" in block && block.file) writeFileSync(join(parent, "project", block.file), block.text);
});
afterAll(() => rmSync(parent, { recursive: true, force: true }));

const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(?:VITEST|LOCKSTEP_|NODE_ENV$)/.test(name))),
  npm_config_prefer_offline: "true",
  npm_config_audit: "false",
  npm_config_update_notifier: "false",
  // After a failed installation, npx must not download another package of the same name.
  npm_config_yes: "false",
};

/** Runs a command, expects the exit code, and returns the output. */
async function run(command: string, folder: string, exit: number): Promise<string> {
  const child = spawn(command, { cwd: join(parent, folder), env, shell: true, stdio: ["ignore", "pipe", "pipe"] });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding("utf8").on("data", (text) => (output += text));
  const [code] = await once(child, "close");
  expect(code, `${command}\n${output}`).toBe(exit);
  return output;
}

it("starts with a check of Raft, and with the tests that the gate runs", () => {
  const [check, tests] = steps.map(({ command }) => command);
  expect(check).toMatch(/^npm ci && npx check models\/raft.spec/);
  expect(readFileSync(".ci/run", "utf8")).toContain(` ${tests}\n`);
});

for (const [at, { command, shown }] of steps.entries())
  describe(command, { timeout: 1_800_000 }, () => {
    const folder = at < firstInProject ? "lockstep" : "project";
    const exit = /^✗/m.test(shown) ? 12 : 0;
    let suggested: readonly string[] = [];

    it(`exits with ${exit}`, async () => {
      suggested = suggestionsIn(await run(command, folder, exit));
    });

    // The one check in an `sh` block is repeated with its output.
    if (shown === "") return;
    it("suggests commands that have the same verdict, or that grow its sizes", async () => {
      expect(suggested).toEqual(expect.arrayContaining([...suggestionsIn(shown)]));
      for (const next of new Set(suggested))
        if (!next.includes("--grow")) await run(next, folder, exit);
        // Raft's neighbours take far longer than either limit.
        else await run(next.replace(/--max-time \d+/, "--max-time 3"), folder, 3);
    });
  });
