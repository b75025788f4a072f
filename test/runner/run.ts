/**
 * The runner of `npm run test:full` and `npm run test:extended`. It tests a frozen copy of one commit, records each
 * file's result, and leaves out the files that have already passed for that commit.
 */
import { createRequire } from "node:module";
import { constants } from "node:os";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { TestModule, TestSpecification, Vitest } from "vitest/node";
import { reject } from "../script-options.ts";
import { enterCopy, hasUncommittedChanges, npm, resolveCommit } from "./frozen-copy.ts";
import { pathOf, Recorder, testNamesOf } from "./recorder.ts";
import { Results, testVariables } from "./results.ts";
import { parseShard, type Shard } from "./selection.ts";

export const runOptions = {
  commit: { type: "string", default: "HEAD" },
  /** `3/20` selects the third of 20 shards. */
  shard: { type: "string", default: "1/1" },
  /** Forgets the results of the selected files. */
  fresh: { type: "boolean" },
  /** Prints the selection instead of running it. */
  list: { type: "boolean" },
} as const;

interface RunOptions {
  readonly commit: string;
  readonly shard: string;
  readonly fresh?: boolean;
}

const quoted = (word = ""): string => (/^[\w./=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

export class Run {
  readonly shard: Shard;
  readonly #commit: string;
  readonly #isFresh: boolean;
  readonly #results: Results;
  readonly #recorder: Recorder;
  readonly #resumeCommand: string;

  /** Enters the copy. `settings` has whatever selects among the tests of a file. */
  constructor(command: string, { commit, shard, fresh }: RunOptions, operands: readonly string[], settings?: unknown) {
    this.shard = parseShard(shard) ?? reject(`--shard takes INDEX/COUNT, such as 3/20, not \`${shard}\`.`);
    this.#commit = resolveCommit(commit);
    this.#isFresh = fresh === true;
    this.#results = new Results(this.#commit, command, settings);
    this.#recorder = new Recorder(this.#results);
    this.#resumeCommand = [
      ...testVariables().map(([name, value]) => `${name}=${quoted(value)}`),
      `npm run test:${command} -- --commit ${this.#commit}`,
      ...(this.shard.count > 1 ? ["--shard", shard] : []),
      ...operands.map(quoted),
    ].join(" ");
    if (commit === "HEAD" && hasUncommittedChanges())
      console.error("Note: uncommitted changes are not tested. Commit them, or use `npx vitest run PATH`.");
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const)
      process.on(signal, () => process.exit(128 + constants.signals[signal]));
    enterCopy(this.#commit);
  }

  statusOf(file: string): "passed" | "failed" | "not run" {
    if (!this.#results.get(file)) return "not run";
    return this.#results.hasPassed(file) ? "passed" : "failed";
  }

  /** Installs and builds the copy, and starts its own Vitest. */
  async startVitest({ needsClients }: { readonly needsClients: boolean }): Promise<Vitest> {
    npm("ci", "--no-audit", "--no-fund");
    if (needsClients) npm("run", "test:install");
    // With `CI`, Vitest rejects `.only` and writes no snapshots.
    Object.assign(process.env, { CI: "true", VITEST: "true", NODE_ENV: process.env.NODE_ENV ?? "test" });
    const { createVitest } = await import(
      pathToFileURL(createRequire(resolve("package.json")).resolve("vitest/node")).href
    );
    const vitest: Vitest = await createVitest("test", {
      watch: false,
      hideSkippedTests: true,
      reporters: ["default", this.#recorder],
      onUnhandledError: (error: Error) => this.#recorder.recordUnhandled(error),
    });
    await vitest.standalone();
    return vitest;
  }

  /** Loads files without running their tests. */
  async collect(vitest: Vitest, specifications: readonly TestSpecification[]): Promise<readonly TestModule[]> {
    const { testModules } = await vitest.collectTests([...specifications]);
    for (const one of testModules) this.#recorder.testNames.set(pathOf(one), testNamesOf(one));
    // Vitest fails the process for any of these files, but only the selected ones count.
    process.exitCode = undefined;
    return testModules;
  }

  /** Returns those of `files` that must run. From now on, the process fails unless all of `files` have passed. */
  select(files: readonly string[]): readonly string[] {
    if (this.#isFresh) for (const file of files) this.#results.delete(file);
    const due = files.filter((file) => !this.#results.hasPassed(file));
    console.log(`Testing ${this.#commit} on Node ${process.version}: ${due.length} of ${files.length} files to run.`);
    if (due.length > 0) console.log(`To resume: ${this.#resumeCommand}`);
    process.prependListener("exit", () => this.#conclude(files));
    return due;
  }

  async execute(vitest: Vitest, specifications: readonly TestSpecification[]): Promise<void> {
    // A single worker gets all files at once, so if it crashes, the rest have not started.
    for (let rest = specifications; rest.length > 0; ) {
      await vitest.runTestSpecifications([...rest]);
      const unstarted = rest.filter((one) => !this.#recorder.started.has(pathOf(one)));
      rest = unstarted.length < rest.length ? unstarted : [];
    }
    await vitest.exit();
  }

  #conclude(files: readonly string[]): void {
    for (const file of files) {
      const { failures = [], earlierFailures = [] } = this.#results.get(file) ?? {};
      const [label, shown] = failures.length > 0 ? ["FAILED", failures] : ["Passed after a failure", earlierFailures];
      if (shown.length > 0) console.log([`${label}: ${file}`, ...shown.map((one) => one.split("\n")[0])].join("\n  "));
    }
    const statuses = files.map((file) => this.statusOf(file));
    const counts = ["passed", "failed", "not run"].map(
      (status) => `${statuses.filter((one) => one === status).length} ${status}`,
    );
    console.log(`\nFiles of ${this.#commit}: ${counts.join(", ")}. This run took ${Math.round(process.uptime())} s.`);
    console.log(`Results: ${this.#results.folder}`);
    if (statuses.every((status) => status === "passed")) return;
    console.log(`To resume: ${this.#resumeCommand}`);
    process.exitCode ||= 1;
  }
}
