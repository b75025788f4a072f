/** Repeats the commands in a `commands.json`, which has what a release's own build gave for them. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { wordsOf } from "../e2e/docs/session.ts";
import type { CallResult } from "../e2e/installed/program.ts";
import type { Project } from "./project.ts";
import { changedFields, upgrades } from "./upgrades.ts";

interface Command {
  /** Where it runs, relative to `commands.json`. Default: beside that file. */
  readonly folder?: string;
  /** The arguments of `lockstep`, or `node` and its arguments. */
  readonly line: string;
  readonly exit: number;
  /** Of `--json`, as `fieldsOf` lists them. Those that an earlier command has may be left out. */
  readonly fields?: readonly string[];
  /** The part of `--json` whose values must stay the same too. */
  readonly values?: object;
}

/** The recorded commands of a folder in `test/compat/fixtures`. */
export const commandsIn = (folder: string): readonly Command[] =>
  JSON.parse(readFileSync(join(import.meta.dirname, "fixtures", folder, "commands.json"), "utf8"));

/** Every path in a JSON value with its type: `.results[].states: number`. */
function fieldsOf(value: unknown, at = ""): readonly string[] {
  if (Array.isArray(value)) return [`${at}: array`, ...value.flatMap((item) => fieldsOf(item, `${at}[]`))];
  if (typeof value !== "object" || value === null) return [`${at}: ${value === null ? "null" : typeof value}`];
  return [`${at}: object`, ...Object.entries(value).flatMap(([key, item]) => fieldsOf(item, `${at}.${key}`))];
}

export function runNode(cwd: string, args: readonly string[], variables: Record<string, string> = {}): CallResult {
  const env = { ...process.env, ...variables };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: "utf8" });
  return { code: status ?? -1, text: stdout + stderr, output: stdout };
}

export async function expectAsRecorded(project: Project, fixture: string, command: Command): Promise<void> {
  const { line, fields, values } = command;
  const { flags, says, exit = command.exit } = upgrades[`${fixture}: ${line}`] ?? {};
  const cwd = join(project.folderOf(fixture), command.folder ?? "");
  const { args } = wordsOf(flags ? `lockstep ${line} ${flags}` : `lockstep ${line}`);
  const { code, text, output } = args[0] === "node" ? runNode(cwd, args.slice(1)) : await project.run(cwd, args);
  expect(code, text).toBe(exit);
  if (says) expect(text).toContain(says);
  if (!fields && !values) return;
  const report = JSON.parse(output);
  const today = new Set(fieldsOf(report));
  expect((fields ?? []).filter((field) => !today.has(field) && !changedFields.test(field))).toEqual([]);
  expect(report).toMatchObject(exit === command.exit ? (values ?? {}) : {});
}
