/** Checks that a command that runs unattended cannot download a package, and that npm takes none of its options. */
// @module-tag essential
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { documentation } from "./documentation.ts";

const workflows = readdirSync(".github/workflows").map((name) => `.github/workflows/${name}`);
const unattended = [...workflows, "skills/lockstep/SKILL.md", "docs/tools/ci.md", "docs/tools/tools.md"];
const linesWith = (pattern: RegExp, files: readonly string[]): readonly string[] =>
  files.flatMap((file) => readFileSync(file, "utf8").split("\n")).filter((line) => pattern.test(line));

it("passes `--no-install` to npx in workflows, skills and the configurations of servers", () => {
  expect(linesWith(/npx (?:lockstep|check)/, unattended)).toEqual([]);
  const stepOrServer = /run: npx (?:lockstep|check)|npx lockstep (?:mcp|lsp|worker)\b|"npx"(?!.*"--no-install")/;
  expect(linesWith(stepOrServer, documentation())).toEqual([]);
});

it("does not recommend `npx --no`, after which npm takes options", () => {
  const pages = documentation().filter((file) => !/upgrading\.md$/.test(file));
  expect(linesWith(/npx --no /, [...unattended, ...pages])).toEqual([]);
});

/** The options that run npx offline, in a project whose command `lockstep` is this shell script. */
function projectWith(script: string) {
  const cwd = mkdtempSync(join(tmpdir(), "lockstep-npx-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, "node_modules/.bin"), { recursive: true });
  writeFileSync(join(cwd, "node_modules/.bin/lockstep"), `#!/bin/sh\n${script}`, { mode: 0o755 });
  const env = { PATH: process.env.PATH, HOME: cwd, npm_config_offline: "true", npm_config_update_notifier: "false" };
  return { cwd, env, encoding: "utf8" } as const;
}

it.each(["--no-install lockstep --all models --json --strict", "--no-install lockstep --replay bug.json --strict"])(
  "`npx %s` passes on every argument",
  { tags: "slow" },
  (line) =>
    expect(execFileSync("npx", line.split(" "), projectWith('printf %s "$*"'))).toBe(line.split("lockstep ")[1]),
);

it("refuses to run if npm has taken `--strict` for itself", () => {
  const project = projectWith(`exec node "${resolve("dist/cli.js")}" "$@"`);
  const model = "model Stale state x: 0..1 = 0\n// lockstep-ignore never-enabled: stale\naction flip { x := 1 - x }";
  writeFileSync(join(project.cwd, "a.spec"), model);
  const exitOf = (line: string) => spawnSync("npx", ["--no", "lockstep", ...line.split(" ")], project).status;
  expect(["a.spec", "a.spec --strict", "--strict a.spec"].map(exitOf)).toEqual([0, 15, 151]);
});

function projectWithFailingConfiguration(): ReturnType<typeof projectWith> {
  const project = projectWith(`exec node "${resolve("dist/cli.js")}" "$@"`);
  const model = `model M param N = 1 state x: 0..N = 0 action flip { x := N - x } invariant Low: x < 2
    check default { } expect holds
    check wide { N = 2 } expect holds`;
  writeFileSync(join(project.cwd, "a.spec"), model);
  return project;
}

it.each(["--all", "--models .", "-cwide"])("does not pass when npm has taken `%s`", (option) => {
  const args = `--no lockstep ${option} a.spec`.split(" ");
  const { status, stderr } = spawnSync("npx", args, projectWithFailingConfiguration());
  expect([status, stderr]).toEqual([151, expect.stringContaining("npm took")]);
});

it("takes no option from `.npmrc` or from an enclosing `npm run`", { tags: "slow" }, () => {
  const project = projectWithFailingConfiguration();
  const scripts = { models: "npx --no-install lockstep a.spec --strict" };
  writeFileSync(join(project.cwd, "package.json"), JSON.stringify({ scripts }));
  writeFileSync(join(project.cwd, ".npmrc"), "depth=0\naudit=false\nengine-strict=true\n");
  const { status, stderr } = spawnSync("npm", ["run", "models", "--config=wide"], project);
  expect([status, stderr]).toEqual([0, expect.not.stringContaining("npm took")]);
});
