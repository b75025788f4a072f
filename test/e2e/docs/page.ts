/**
 * Parses a documentation page into its examples. A `spec` block is a file, a model, or a fragment that is completed by
 * a hidden frame (`<!-- frame NAME … @@@ … -->`). A `console` block is a sequence of commands with their output. A
 * block in any other language is written as a file if it has `file=NAME`. With `append`, a block is added to the
 * previous version of its file. With `line=N` or `line=N-M`, it replaces those lines of it.
 */
import { readFileSync } from "node:fs";
import { type CommandBlock, shellCommands, tableCommands, workflowCommands } from "./commands.ts";

export interface SpecBlock {
  readonly kind: "spec";
  readonly text: string;
  readonly line: number;
  /** The file name by which the page's commands refer to the block. */
  readonly file?: string;
  /** Whether `text` goes at the end of a file that a command of the page has written. */
  readonly extendsOutput?: boolean;
  /** `violates:Agreement`, `error:range`, `rejected:unordered`, `deadlocks`, `warning`, `holds`. */
  readonly expect?: string;
  readonly config?: string;
  readonly states?: number;
  readonly transitions?: number;
  /** The name of the frame that completes a fragment. */
  readonly frame?: string;
  readonly values: boolean;
  /** Whether exit code 3 (inconclusive) is also accepted for the block's checks. */
  readonly undecided: boolean;
}

/** A named block in another language: ```jsonl file=run.jsonl. */
export interface FileBlock {
  readonly kind: "file";
  readonly text: string;
  readonly line: number;
  readonly file: string;
}

export interface ConsoleBlock {
  readonly kind: "console";
  readonly line: number;
  /** The offset of `text` in the page. */
  readonly start: number;
  readonly text: string;
  readonly commands: readonly { readonly command: string; readonly output: readonly string[] }[];
}

export interface Page {
  readonly blocks: readonly (SpecBlock | FileBlock | ConsoleBlock | CommandBlock)[];
  /** The line and language of each block that is neither run nor in a known foreign language. */
  readonly unknown: readonly string[];
  readonly frames: ReadonlyMap<string, string>;
  /** Targets of links to other files. */
  readonly links: readonly string[];
}

const ours = ["spec", "console", "sh"];
/** Languages of other tools, shown for comparison or as input. These blocks are not run. */
const foreign = ["tla", "pluscal", "quint", "promela", "yaml", "jsonl", "edn", "json", "ts", "diff", "text"];

export function readPage(text: string): Page {
  const blocks: (SpecBlock | FileBlock | ConsoleBlock | CommandBlock)[] = [...importedFiles(text)];
  const unknown: string[] = [];
  const files = new Map<string, string>();
  for (const match of text.matchAll(/^ *```(\w*)(.*)\n([\s\S]*?)^ *```$/gm)) {
    const [, language = "", info = "", body = ""] = match;
    const line = text.slice(0, match.index).split("\n").length + 1;
    const file = /\bfile=(\S+)/.exec(info)?.[1];
    const content = edited(files.get(file ?? "") ?? "", info, body);
    const extendsOutput = info.split(" ").includes("append") && !files.has(file ?? "");
    if (file !== undefined && !extendsOutput) files.set(file, content);
    if (language === "spec") blocks.push({ ...specBlock(info, content, line), extendsOutput });
    else if (file !== undefined) blocks.push({ kind: "file", text: content, line, file });
    if (language === "sh") blocks.push(...shellCommands(info, body, line));
    if (language === "yaml" && info.trim() === "run") blocks.push(...workflowCommands(body, line));
    if (!ours.includes(language) && !foreign.includes(language) && file === undefined)
      unknown.push(`${line}: ${language}`);
    const start = match.index + match[0].indexOf("\n") + 1;
    if (language === "console") blocks.push({ kind: "console", line, start, text: body, commands: commandsOf(body) });
  }
  blocks.push(...tableRows(text), ...tableCommands(text));
  const frames = new Map(
    [...text.matchAll(/^<!-- frame (\S+)\n([\s\S]*?)^-->$/gm)].map((match) => [match[1] ?? "", match[2] ?? ""]),
  );
  const links = linksOf(text).flatMap(({ file }) => file ?? []);
  return { blocks, unknown, frames, links };
}

/** The content of a file after a block. */
function edited(previous: string, info: string, body: string): string {
  if (info.split(" ").includes("append")) return `${previous}\n${body}`;
  const [, first, last = first] = /\bline=(\d+)(?:-(\d+))?/.exec(info) ?? [];
  if (first === undefined) return body;
  return previous
    .split("\n")
    .toSpliced(Number(first) - 1, Number(last) - Number(first) + 1, body.trimEnd())
    .join("\n");
}

/**
 * Files that this page's examples import from another page: `<!-- lock.spec of docs/code/compare.md -->`.
 */
const importedFiles = (text: string): readonly FileBlock[] =>
  [...text.matchAll(/^<!-- (\S+) of (\S+) -->$/gm)].map(([comment, file = "", page = ""]) => {
    const shown = readPage(readFileSync(page, "utf8")).blocks.find((block) => "file" in block && block.file === file);
    if (!shown || !("text" in shown)) throw new Error(`${page} has no ${file}`);
    return { kind: "file", text: shown.text, line: text.slice(0, text.indexOf(comment)).split("\n").length, file };
  });

/** The text of a page without its code blocks. */
export const proseOf = (text: string): string => text.replace(/^ *```[\s\S]*?^ *```$/gm, "");

export interface Link {
  /** Absent for a link within the page. */
  readonly file?: string;
  /** The anchor after `#`. */
  readonly heading?: string;
}

/** The relative links of a page. */
export function linksOf(text: string): readonly Link[] {
  const targets = [...proseOf(text).matchAll(/\]\(([^)\s]+)[^)]*\)/g)].map((match) => match[1] ?? "");
  return targets
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) => {
      const [file = "", heading] = target.split("#");
      return { ...(file !== "" && { file }), ...(heading !== undefined && { heading }) };
    });
}

/** The anchors of a page's headings, as GitHub and most renderers generate them. */
export const headingsOf = (text: string): readonly string[] =>
  [...proseOf(text).matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{Letter}\p{Number} _-]/gu, "")
      .replaceAll(" ", "-"),
  );

/**
 * Extracts fragments from the tables below `<!-- rows NAME -->`. The first code span in the last column of each row is
 * a fragment of the frame NAME, or of the frame that a `<!--OTHER-->` comment in the cell names. Later code spans are
 * ignored.
 */
function tableRows(text: string): SpecBlock[] {
  const tables = [...text.matchAll(/^<!-- rows (\S+) -->\n\n?((?:\|.*\n)+)/gm)];
  return tables.flatMap((table) => {
    const first = text.slice(0, table.index).split("\n").length + 1;
    return (table[2] ?? "").split("\n").flatMap((row, at) => {
      const cell = row.split(/(?<!\\)\|/).at(-2) ?? "";
      const code = /`([^`]+)`/.exec(cell)?.[1]?.replaceAll("\\|", "|");
      const frame = /<!--(\w+)-->/.exec(cell)?.[1] ?? table[1];
      return code === undefined || at < 2 ? [] : [specBlock(`fragment=${frame}`, code, first + at)];
    });
  });
}

function specBlock(info: string, text: string, line: number): SpecBlock {
  const words = info.trim().split(/\s+/);
  const value = (name: string) => words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
  const number = (name: string) => (value(name) === undefined ? undefined : Number(value(name)));
  return {
    kind: "spec",
    text,
    line,
    file: value("file"),
    expect: value("expect"),
    config: value("config"),
    states: number("states"),
    transitions: number("transitions"),
    frame: value("fragment") ?? value("values"),
    values: value("values") !== undefined,
    undecided: words.includes("undecided"),
  };
}

function commandsOf(text: string): ConsoleBlock["commands"] {
  const commands: { command: string; output: string[] }[] = [];
  for (const line of text.replace(/\n$/, "").split("\n")) {
    if (line.startsWith("$ ")) commands.push({ command: line.slice(2), output: [] });
    else commands.at(-1)?.output.push(line);
  }
  return commands;
}

/** The complete model for a block: its text, inserted into its frame if it has one. */
export function completed(block: SpecBlock, frames: Page["frames"]): string {
  if (block.frame === undefined) return block.text;
  const frame = frames.get(block.frame);
  if (frame === undefined) throw new Error(`line ${block.line}: there is no frame ${block.frame}`);
  return frame.replace("@@@", () => (block.values ? asInvariants(block.text) : block.text));
}

/** Turns each line such as `1 + 1   // = 2   (a remark)` into an invariant that asserts the value. */
function asInvariants(text: string): string {
  const lines = text.split("\n").filter((line) => line.trim() !== "" && !line.startsWith("//"));
  return lines
    .map((line, at) => {
      const [, expression, value] = /^(.*?)\s*\/\/ = (.+?)(?: {2,}.*)?$/.exec(line) ?? [];
      if (expression === undefined) throw new Error(`no value is given for \`${line}\``);
      return `invariant Line${at + 1}: (${expression}) = (${value})`;
    })
    .join("\n");
}
