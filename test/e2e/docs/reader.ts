/**
 * Sets up the environment in which a reader would try the examples: a project with the installed package and the
 * libraries that they use, and a working folder per page with the package's models and examples.
 */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { splitCommand } from "../../../src/host/program.ts";
import { installedProject } from "../installed/package.ts";
import { type CallResult, installedProgram } from "../installed/program.ts";

export interface Reader {
  /** Creates the working folder for a page, with links to the package folders listed in `copies`. */
  open(page: string, copies?: readonly string[]): Session;
  end(): void;
}

export interface Session {
  write(file: string, text: string): void;
  read(file: string): string;
  run(words: readonly string[]): Promise<CallResult>;
}

const libraries = ["ts-morph", "async-mutex", "bullmq", "cockatiel", "p-queue", "redlock"];
const clients = ["express", "ioredis", "pg"];

export async function createReader(): Promise<Reader> {
  const project = mkdtempSync(path.join(tmpdir(), "lockstep-docs-"));
  const modules = path.join(project, "node_modules");
  cpSync(path.join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
  for (const name of libraries) symlinkSync(path.resolve("node_modules", name), path.join(modules, name));
  for (const name of clients) symlinkSync(path.resolve("test/clients/node_modules", name), path.join(modules, name));
  const program = installedProgram(project);
  return {
    open(page, copies = ["adapters", "examples", "models", "spec"]) {
      const folder = path.join(project, page.replaceAll("/", "-"));
      mkdirSync(folder);
      // Code below node_modules would not count as the user's.
      const isCopied = (name: string) =>
        existsSync(page) && readFileSync(page, "utf8").includes(`cp -R node_modules/lockstep/${name} .`);
      for (const name of copies)
        if (isCopied(name)) cpSync(path.join(modules, "lockstep", name), path.join(folder, name), { recursive: true });
        else symlinkSync(path.join(modules, "lockstep", name), path.join(folder, name));
      return {
        write(file, text) {
          // The commands share a process, in which Node caches ES modules.
          if (file.endsWith(".mjs") && existsSync(path.join(folder, file))) program.end();
          mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
          writeFileSync(path.join(folder, file), text);
        },
        read: (file) => readFileSync(path.join(folder, file), "utf8"),
        async run([command = "", ...args]) {
          if (command === "lockstep") return program.run(folder, args, command);
          if (command === "check") {
            // Pages that use `check` assume a clone of the repository, where hints say `npx check`.
            const called = await program.run(folder, args, command);
            return { ...called, text: called.text.replaceAll("npx lockstep", "npx check") };
          }
          // The pages show TAP, which only older versions of Node write to a pipe by default.
          if (args[0] === "--test") args.unshift("--test-reporter=tap");
          const { status, stdout, stderr, error } = spawnSync(command, args, { cwd: folder, encoding: "utf8" });
          if (error)
            throw new Error(
              `the examples need \`${command}\`; install it as .ci/install-programs does: ${error.message}`,
            );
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

/** Other programs that the pages may run. */
const others = ["node", "go"];

/** Splits a command line into words, removing quotes and a leading `npx`. */
export function wordsOf(command: string): readonly string[] {
  const words = [...(splitCommand(command) ?? [])];
  while (["npx", "--no-install"].includes(words[0]!)) words.shift();
  if (!["check", "lockstep", ...others].includes(words[0] ?? "")) throw new Error(`not a command of ours: ${command}`);
  return words;
}
