/**
 * Runs every example in the documentation with the packed and installed CLI. Models must give the stated verdict, and
 * commands must print the output shown. `UPDATE_DOCS=1` writes the current output into the pages; review the diff.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withoutProgress } from "../../progress-lines.ts";
import { slowIf } from "../../tiers.ts";
import type { CommandBlock } from "./commands.ts";
import { documentation, isStartingPoint } from "./documentation.ts";
import { type ConsoleBlock, completed, type Page, readPage, type SpecBlock } from "./page.ts";
import { createReader, type Reader, type Session, wordsOf } from "./reader.ts";

const pages = documentation();

let reader: Reader;
beforeAll(async () => {
  reader = await createReader();
});
afterAll(() => reader.end());

for (const path of pages) {
  describe(path, () => {
    const text = readFileSync(path, "utf8");
    const page = readPage(text);
    it("links only to files that exist", () => {
      expect(page.links.filter((link) => !existsSync(join(dirname(path), link)))).toEqual([]);
    });
    it("has no code block in an unknown language", () => expect(page.unknown).toEqual([]));
    let session: Session;
    beforeAll(() => {
      session = reader.open(path);
    });
    const updates: Update[] = [];
    for (const block of page.blocks) {
      it(`line ${block.line}`, slowIf(path !== "README.md"), async () => {
        if (block.kind === "file") session.write(block.file, block.text);
        else if (block.kind === "spec") await checkSpec(block, page, session);
        else if (block.kind === "command") await checkCommand(block, session);
        else await checkConsole(block, path, session, updates);
      });
    }
    afterAll(() => {
      if (updates.length === 0) return;
      let written = text;
      for (const { block, actual } of updates.toReversed()) {
        written = written.slice(0, block.start) + actual + written.slice(block.start + block.text.length);
      }
      writeFileSync(path, written);
    });
  });
}

interface Update {
  readonly block: ConsoleBlock;
  readonly actual: string;
}

interface Report {
  readonly exit: number;
  readonly diagnostics: readonly { readonly rule: string; readonly message: string; readonly line?: number }[];
  readonly results: readonly {
    readonly config: string;
    readonly verdict: string;
    readonly search: string;
    readonly property?: string;
    readonly error?: { readonly rule: string; readonly message: string };
    readonly states: number;
    readonly transitions: number;
    readonly runs?: readonly { readonly name: string; readonly passed: boolean }[];
    readonly expectation?: { readonly expected: string; readonly found: string };
  }[];
}

async function checkSpec(block: SpecBlock, page: Page, session: Session): Promise<void> {
  const path = block.file ?? `line-${block.line}.spec`;
  const text = (block.extendsOutput ? session.read(path) : "") + completed(block, page.frames);
  session.write(path, text);
  const declares = /^\s*check \w+ (?:\{|for )/m.test(text) && block.config === undefined;
  // A fragment without an expectation only has to compile.
  const compileOnly = block.frame !== undefined && !block.values && block.expect === undefined && !declares;
  const how = declares ? ["--all"] : block.config === undefined ? [] : ["--config", block.config];
  const { output } = await session.run([
    "check",
    path,
    "--json",
    ...how,
    ...(compileOnly ? ["--max-states", "1"] : []),
  ]);
  const report = JSON.parse(output) as Report;
  const rejected = /^rejected:(.+)$/.exec(block.expect ?? "")?.[1];
  if (rejected !== undefined) {
    expect([...new Set(report.diagnostics.map((item) => item.rule))]).toEqual([rejected]);
    return;
  }
  expect(report.diagnostics.map(({ rule, message, line }) => `${line}: ${message} [${rule}]`)).toEqual([]);
  if (compileOnly) return;
  expect(report.results.flatMap((result) => (result.runs ?? []).filter((run) => !run.passed))).toEqual([]);
  if (declares && block.expect === undefined) {
    const found = report.results.map((result) => result.expectation ?? result.verdict);
    expect(block.undecided ? [0, 3] : [0], JSON.stringify(found)).toContain(report.exit);
  } else {
    expect(report.results.map(outcome)).toEqual(report.results.map(() => block.expect ?? "holds"));
  }
  const [first] = report.results;
  if (block.states !== undefined) expect(first?.states).toBe(block.states);
  if (block.transitions !== undefined) expect(first?.transitions).toBe(block.transitions);
}

function outcome({ search, verdict: judged, property, error }: Report["results"][number]): string {
  const verdict = search === "holds" ? judged : search;
  if (verdict === "violated" || verdict === "unreached") return `violates:${property}`;
  if (verdict === "deadlock") return "deadlocks";
  return error ? `error:${error.rule}` : verdict;
}

async function checkCommand({ command, exit }: CommandBlock, session: Session): Promise<void> {
  const { code, text } = await session.run(wordsOf(command));
  expect(code, `${command}\n${text}`).toBe(exit);
}

async function checkConsole(block: ConsoleBlock, path: string, session: Session, updates: Update[]): Promise<void> {
  const shown: string[] = [];
  let last = 0;
  for (const { command, output } of block.commands) {
    shown.push(`$ ${command}`);
    let text = `${last}\n`;
    if (command !== "echo $?") {
      const result = await session.run(wordsOf(command));
      last = result.code;
      // An elided line could hide a warning.
      if (isStartingPoint(path)) expect(last, `${command}\n${result.text}`).not.toBe(15);
      text = withoutProgress(result.text);
    }
    const lines = text
      .replace(/\n+$/, "")
      .split("\n")
      .filter((line, at) => line !== "" || at > 0);
    const elided = output.includes("…") && matches(lines.map(normalise), output.map(normalise));
    shown.push(...(elided ? output : lines));
  }
  const actual = `${shown.join("\n").replace(/[ \t]+$/gm, "")}\n`;
  if (normalise(actual) === normalise(block.text)) return;
  if (process.env.UPDATE_DOCS) {
    updates.push({ block, actual });
    return;
  }
  expect(normalise(actual)).toBe(normalise(block.text));
}

/** Masks durations and time percentages, which vary between runs, and the number of obligations of a proof. */
const normalise = (text: string) =>
  text
    .replace(/\d+ min (?=\d+\s+s\b)/g, "")
    .replace(/\d+(\.\d+)?(\s+)s\b/g, "0.0$2s")
    .replace(/[\d,]+ obligations/g, "0 obligations")
    .replace(/(?<=peak disk use )[\d.]+ \w+/g, "0 bytes")
    .replace(/ +time$| +\d+\.\d%$/gm, " 0%")
    .trimEnd();

/** Whether `lines` match `pattern`, in which a line `…` matches any number of lines. */
function matches(lines: readonly string[], pattern: readonly string[]): boolean {
  const [head, ...rest] = pattern;
  if (head === undefined) return lines.length === 0;
  if (head === "…") return lines.some((_, at) => matches(lines.slice(at), rest)) || rest.length === 0;
  return lines[0] === head && matches(lines.slice(1), rest);
}
