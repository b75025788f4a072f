/**
 * What a reader has who tries the examples of a page: a project with the packed and installed program, ts-morph beside it,
 * as the pages say, and a folder with the models and examples of the package.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { splitCommand } from "../../../src/node/program.ts";
import { installedProject } from "../installed/package.ts";
import { type Called, installedProgram } from "../installed/program.ts";

export interface Reader {
  /** The folder in which the examples of one page are tried, with copies of these folders of the package. */
  open(page: string, copies?: readonly string[]): Session;
  end(): void;
}

export interface Session {
  write(file: string, text: string): void;
  read(file: string): string;
  run(words: readonly string[]): Promise<Called>;
}

export async function createReader(): Promise<Reader> {
  const project = mkdtempSync(path.join(tmpdir(), "lockstep-docs-"));
  const modules = path.join(project, "node_modules");
  cpSync(path.join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
  symlinkSync(path.resolve("node_modules/ts-morph"), path.join(modules, "ts-morph"));
  const program = installedProgram(project);
  return {
    open(page, copies = ["examples", "models", "spec"]) {
      const folder = path.join(project, page.replaceAll("/", "-"));
      mkdirSync(folder);
      for (const name of copies) symlinkSync(path.join(modules, "lockstep", name), path.join(folder, name));
      return {
        write(file, text) {
          mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
          writeFileSync(path.join(folder, file), text);
        },
        read: (file) => readFileSync(path.join(folder, file), "utf8"),
        async run([command = "", ...args]) {
          if (command === "lockstep") return program.run(folder, args, command);
          if (command === "check") {
            // Pages that say `check` are written for a clone, where hints say `npx check`.
            const called = await program.run(folder, args, command);
            return { ...called, text: called.text.replaceAll("npx lockstep", "npx check") };
          }
          const { status, stdout, stderr, error } = spawnSync(command, args, { cwd: folder, encoding: "utf8" });
          if (error) throw new Error(`the examples need \`${command}\`, as .ci/run installs it: ${error.message}`);
          return { code: status ?? -1, text: stdout + stderr, output: stdout };
        },
      };
    },
    end() {
      program.end();
      rmSync(project, { recursive: true, force: true });
    },
  };
}

/** Programs that the pages use beside ours. */
const others = ["node", "go"];

/** The words of a command line, quotes and `npx` left out. */
export function wordsOf(command: string): readonly string[] {
  const words = [...(splitCommand(command) ?? [])];
  if (words[0] === "npx") words.shift();
  if (!["check", "lockstep", ...others].includes(words[0] ?? "")) throw new Error(`not a command of ours: ${command}`);
  return words;
}
