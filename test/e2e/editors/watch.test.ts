/** Tests `check --watch` as a child process with piped output. */
// @module-tag slow
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { counter, eventually, large, program, project, variant } from "./project.ts";

function watch(folder: string, ...args: readonly string[]) {
  const child = spawn(process.execPath, [program, "--watch", "--workers", "1", ...args], { cwd: folder });
  onTestFinished(() => void child.kill());
  let [unread, output] = ["", ""];
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding("utf8").on("data", (text) => (unread += text));
  child.stdout.on("data", (text) => (output += text));
  return {
    child,
    output: () => output,
    /** Resolves when all processes have closed the pipes. A search that was left running would keep them open. */
    closed: once(child, "close").then(([code]) => code),
    async prints(...texts: readonly string[]) {
      for (const text of texts) await eventually(() => expect(unread).toContain(text));
      expect(unread).not.toContain("\u001b");
      unread = "";
    },
  };
}

describe("--watch", () => {
  it("rechecks when an imported file is broken, deleted or saved by renaming, until Ctrl-C", async () => {
    const folder = project({ "counter.spec": counter, "variant.spec": variant });
    const used = join(folder, "counter.spec");
    const { child, prints, closed } = watch(folder, "variant.spec");
    await prints("Small violated", "Watching");
    writeFileSync(used, `${counter}(`);
    await prints("counter.spec changed", "error[", "Watching");
    rmSync(used);
    await prints("cannot find the file", "Watching");
    writeFileSync(`${used}~`, counter.replace("< 2", "< 9"));
    renameSync(`${used}~`, used);
    await prints("Variant holds", "Watching");
    child.kill("SIGINT");
    expect(await closed).toBe(130);
  });

  it("finds new files in a folder, cancels the search on a save, and leaves no process behind", async () => {
    const folder = project({});
    const { child, prints, closed } = watch(folder, ".");
    await prints("no .spec file", "Watching");
    mkdirSync(join(folder, "new"));
    writeFileSync(join(folder, "new/a.spec"), counter + large);
    await prints("Small violated");
    writeFileSync(join(folder, "new/a.spec"), counter.replaceAll("Small", "Tiny") + large);
    await prints("Stopped", "Tiny violated");
    child.kill("SIGKILL");
    await closed;
  });

  it("writes only the results of checks to stdout", async () => {
    const { prints, output } = watch(project({ "counter.spec": counter }), "counter.spec", "--json");
    await prints("Watching");
    await eventually(() => expect(JSON.parse(output()).results).toHaveLength(1));
  });

  it("ends when its output is closed", async () => {
    const { child, prints, closed } = watch(project({ "counter.spec": counter }), "counter.spec");
    await prints("Watching");
    child.stdout.destroy();
    expect(await closed).toBe(12);
  });

  it.skipIf(process.platform === "win32")("ends with an error when the working folder is deleted", async () => {
    const folder = project({ "counter.spec": counter });
    const { prints, closed } = watch(folder, "counter.spec");
    await prints("Watching");
    rmSync(folder, { recursive: true });
    await prints("error[usage] the working folder has been deleted");
    expect(await closed).toBe(151);
  });

  it.each([[["typo.spec"]], [[]]])("exits immediately on an error that editing a file cannot fix: %j", async (args) => {
    expect(await watch(project({}), ...args).closed).toBe(151);
  });
});
