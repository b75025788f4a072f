/** Checks that a command that runs unattended cannot download a package, and that npm takes none of its options. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { documentation } from "./documentation.ts";

const workflows = readdirSync(".github/workflows").map((name) => `.github/workflows/${name}`);
const unattended = [...workflows, "skills/lockstep/SKILL.md", "docs/tools/ci.md", "docs/tools/mcp.md"];
const linesWith = (pattern: RegExp, files: readonly string[]): readonly string[] =>
  files.flatMap((file) => readFileSync(file, "utf8").split("\n")).filter((line) => pattern.test(line));

it("passes `--no` to npx in workflows, skills and the configurations of servers", () => {
  expect(linesWith(/npx (?:lockstep|check)/, unattended)).toEqual([]);
  const stepOrServer = /run: npx (?:lockstep|check)|npx lockstep (?:mcp|lsp|worker)\b|"npx"(?!.*"--no")/;
  expect(linesWith(stepOrServer, documentation())).toEqual([]);
});

it("puts no option directly after `npx --no lockstep`", () => {
  expect(linesWith(/npx --no (?:lockstep|check) -/, [...unattended, ...documentation()])).toEqual([]);
});

it.each(["--no lockstep models --all --json --strict", "--no -- lockstep --replay bug.json --strict"])(
  "`npx %s` passes on every argument",
  (line) => {
    const cwd = mkdtempSync(join(tmpdir(), "lockstep-npx-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    mkdirSync(join(cwd, "node_modules/.bin"), { recursive: true });
    writeFileSync(join(cwd, "node_modules/.bin/lockstep"), '#!/bin/sh\nprintf %s "$*"', { mode: 0o755 });
    const env = { PATH: process.env.PATH, HOME: cwd, npm_config_offline: "true", npm_config_update_notifier: "false" };
    expect(execFileSync("npx", line.split(" "), { cwd, env, encoding: "utf8" })).toBe(line.split("lockstep ")[1]);
  },
);
