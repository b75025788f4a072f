/**
 * Tests that a flag has an effect or a diagnostic: adding it to a command line must change the exit code, the output or
 * the written files. The flags come from the option table, so a new one fails until it is handled in every mode.
 */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { type CommandName, optionsOf } from "../../../../src/base/options/index.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

/** Runs a command line on `given` and the real files. What it writes stays in memory. */
export async function runLine(line: string, given: Readonly<Record<string, string>>) {
  const fake = createFakeHost(new Map(Object.entries(given)), { columns: 200 });
  const holderOf = (path: string) => (fake.kind(path) ? fake : disk);
  const exit = await main(line.split(" "), {
    ...fake,
    packageFolder: process.cwd(),
    kind: (path) => holderOf(path).kind(path),
    read: (path) => holderOf(path).read(path),
    list: (path) => holderOf(path).list(path),
  });
  const textOf = (name: string) => fake.written.map(({ stream, text }) => (stream === name ? text : "")).join("");
  const files = Object.fromEntries([...fake.files].filter(([path, text]) => given[path] !== text));
  return { exit, output: textOf("output"), errors: textOf("errors"), files };
}

export interface ModeCases {
  /** Command lines in this mode. A flag must change the result of one of them. */
  readonly lines: readonly string[];
  /** The flags whose effect these lines cannot show, by reason. */
  readonly unseen?: Readonly<Record<string, string>>;
}

export interface CommandCases extends Pick<ModeCases, "unseen"> {
  /** An argument for each flag that takes one. */
  readonly values: Readonly<Record<string, string>>;
  readonly modes: Readonly<Record<string, ModeCases>>;
}

const sharedValues: CommandCases["values"] = {
  junit: "out.xml",
  sarif: "out.sarif",
  html: "out.html",
  "trace-out": "out.json",
  "test-out": "out.test.mjs",
  "max-states": "1",
  "max-depth": "1",
  "max-memory": "64MiB",
  workers: "2",
  seed: "7",
  grow: "Missing",
  // An invalid address gets an error wherever the queue would be used.
  queue: "invalid://",
};

export function testOptionEffects(
  command: CommandName,
  cases: CommandCases,
  files: Record<string, string>,
  prepare = () => {},
): void {
  const observe = async (line: string) => {
    prepare();
    const result = await runLine(line, files);
    expect(result.exit, line).not.toBe(70);
    // The `again` line repeats flags whether or not they were used.
    return { ...result, output: result.output.replace(/^ *"again".*|repeat it:\s+.*|\d+(\.\d+)? m?s\b/gm, "") };
  };
  it.each(Object.entries(cases.modes))(
    `every flag of \`${command}\` counts in %s`,
    { tags: "slow" },
    async (_mode, { lines, unseen }) => {
      const excused = [cases.unseen, unseen].flatMap((one) =>
        Object.values(one ?? {})
          .join(" ")
          .split(" "),
      );
      const plain: string[] = [];
      for (const line of lines) {
        const result = await observe(line);
        expect(result.exit, result.errors).toBeLessThan(16);
        expect(result.errors).not.toContain("ignored-option");
        expect(await observe(line), "the result must be repeatable").toEqual(result);
        plain.push(JSON.stringify(result));
      }
      const changesResult = async (added: string): Promise<boolean> => {
        for (const [at, line] of lines.entries())
          if (JSON.stringify(await observe(`${line} ${added}`)) !== plain[at]) return true;
        return false;
      };
      const silent: string[] = [];
      for (const { flag } of Object.values(optionsOf(command))) {
        const name = flag && /--(\S+)/.exec(flag)![1]!;
        if (!name || excused.includes(name) || lines.every((line) => line.split(" ").includes(`--${name}`))) continue;
        const value = flag.includes("<") ? (cases.values[name] ?? sharedValues[name]) : "";
        expect(value, `a value for --${name}`).toBeDefined();
        if (!(await changesResult(`--${name} ${value}`.trim()))) silent.push(name);
      }
      expect(silent).toEqual([]);
    },
  );
}
