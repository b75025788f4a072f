/**
 * Chooses the line that a trace shows for each statement, among those that have led to it. The innermost one is often in a
 * helper that nearly every statement passes through. The choice is a guess, and affects no verdict.
 */
import { readFileSync } from "node:fs";
import { cached, groupBy } from "../../base/support/index.ts";
import type { SourceLine } from "../outcome/outcome.ts";
import { attempt, type StackLine, type StatementSite } from "../runtime/index.ts";

export interface SentStatement {
  readonly node: string;
  readonly isSql: boolean;
  readonly text: string;
  readonly site: StatementSite;
}

interface Statement {
  readonly site: StatementSite;
  /** Its text without the values. */
  readonly shape: string;
  /** Its table, or the first words of its key. `BEGIN` and its like have none. */
  readonly subjects: readonly string[];
  readonly stack: readonly StackLine[];
}

const tableName = /\b(?:from|into|update)\s+(?:only\s+)?(?:"?\w+"?\.)?"?(\w+)|^select (\w+)\(/i;
const literals = /"[^"\n]*"|'[^'\n]*'|`[^`]*`/g;
const maxCallLines = 20;

function describe({ isSql, text, site }: SentStatement, stack: readonly StackLine[] = []): Statement {
  if (isSql) {
    const [, table, routine] = tableName.exec(text) ?? [];
    return { site, stack, shape: text.replace(/'[^']*'|\b\d+\b/g, ""), subjects: [table ?? routine ?? []].flat() };
  }
  const [command, key = ""] = text.split(" ");
  const subjects = (key.match(/\b[a-z_]+\b/gi) ?? []).slice(0, 2);
  return { site, stack, shape: `${command} ${subjects}`, subjects };
}

/** `OrderItem` names the table `order_items`. A short name must be a whole word. */
function names(code: string, subject: string): boolean {
  const plain = (text: string) => text.toLowerCase().replaceAll("_", "");
  if (subject.length < 4) return new RegExp(`\\b${subject}\\b`, "i").test(code);
  return plain(code).includes(plain(subject).replace(/(?<=.{4})(?:ies|e?s)$/, ""));
}

const isOpen = (code: string, [open, close]: string): boolean => code.split(open!).length > code.split(close!).length;

/**
 * The text of a function up to the end of its call, and the top-level declarations that this text uses. If an async
 * function returns a query builder, the statement's line is the function's header, and the text is the whole function.
 */
function codeOf({ line, firstLine }: StackLine, source: string): string {
  const lines = source.split("\n");
  const brackets = line === firstLine ? ["()", "{}"] : ["()"];
  let end = line;
  while (end < line + maxCallLines && brackets.some((pair) => isOpen(lines.slice(line - 1, end).join(""), pair))) end++;
  const code = lines.slice(firstLine - 1, end).join("\n");
  const words = new Set(code.match(/[\w$]+/g));
  const used = source.split(/^(?=[a-z])/m).filter((part) => {
    const name = /^(?:export )?(?:const|let|var|function) ([\w$]+)/.exec(part)?.[1];
    return name !== undefined && words.has(name) && !part.includes(lines[line - 1]!);
  });
  return [code, ...used].join("\n");
}

class SourceChoice {
  readonly #statements: readonly Statement[];
  /** For each call, the statements that pass through it, with its position in their stacks. */
  readonly #passing = new Map<string, (readonly [Statement, number])[]>();
  readonly #files = new Map<string, string>();
  readonly #code = new Map<string, string>();
  readonly #helpers = new Map<string, boolean>();
  readonly #dispatchers = new Map<string, boolean>();

  constructor(statements: readonly Statement[]) {
    this.#statements = statements;
    for (const statement of statements)
      for (const [at, { call }] of statement.stack.entries())
        cached(this.#passing, call, () => []).push([statement, at]);
  }

  /** The innermost line that names what the statement uses, or else the innermost one that is no helper. */
  lineOf(statement: Statement): StackLine {
    const { stack, subjects } = statement;
    const depthFor = (subject?: string) => {
      const isQuoted = (line: StackLine) => subject && names(String(this.#codeOf(line).match(literals) ?? ""), subject);
      const start = Math.max(
        0,
        stack.findIndex((line) => isQuoted(line) || !this.#isHelper(line)),
      );
      const named = stack.findIndex(
        (line, at) =>
          at >= start && subject && names(this.#codeOf(line), subject) && (at === start || !this.#isDispatcher(line)),
      );
      return Math.max(start, named < 0 && subject ? this.#depthAboveStorage(statement) : named);
    };
    return stack[subjects.length > 0 ? Math.max(...subjects.map(depthFor)) : depthFor()]!;
  }

  /**
   * A storage class has a method for each kind of statement, which a short trace calls only once. Returns the position of
   * the innermost function in another file that uses several of those methods in some request, or -1.
   */
  #depthAboveStorage({ stack }: Statement): number {
    const { file, caller } = stack[0]!;
    const pathOf = (lines: readonly StackLine[]) => String(lines.map(({ call }) => call));
    const requests = this.#statements.flatMap((one) => (pathOf(one.stack) === pathOf(stack) ? [one.site.request] : []));
    const siblings = this.#statements.filter(
      (one) => requests.includes(one.site.request) && one.stack[0]!.file === file && one.stack[0]!.caller !== caller,
    );
    const branchesAt = (line: StackLine) =>
      siblings.some((one) => one.stack.some((other) => other.caller === line.caller && other.call !== line.call));
    return stack.findIndex((line) => line.file !== file && branchesAt(line));
  }

  #codeOf(line: StackLine): string {
    const source = cached(this.#files, line.file, () => {
      const read = attempt(() => readFileSync(line.file, "utf8"));
      return read.ok ? read.value : "";
    });
    return cached(this.#code, line.call, () => codeOf(line, source));
  }

  /** Whether the callers of a line decide which statement it sends. */
  #isHelper({ call }: StackLine): boolean {
    return cached(this.#helpers, call, () => this.#differs(call, (stack, at) => stack.slice(at + 1)));
  }

  /** Whether a line leads to different statements on different paths, as that of a router does. */
  #isDispatcher({ call }: StackLine): boolean {
    return cached(this.#dispatchers, call, () => this.#differs(call, (stack, at) => stack.slice(0, at)));
  }

  /** Whether two of the paths through a call each have a statement that the other lacks. */
  #differs(call: string, pathOf: (stack: readonly StackLine[], at: number) => readonly StackLine[]): boolean {
    const shapes = new Map<string, Set<string>>();
    for (const [{ stack, shape }, at] of this.#passing.get(call)!)
      cached(shapes, String(pathOf(stack, at).map((line) => line.call)), () => new Set()).add(shape);
    const sets = [...shapes.values()].sort((one, other) => other.size - one.size);
    return sets.some((set) => [...set].some((shape) => !sets[0]!.has(shape)));
  }
}

/** Whether the user's code only enters an application that is in a package: one line leads to all of a node's requests. */
function isOnlyEntry(sent: readonly SentStatement[]): boolean {
  const served = sent.filter(({ site }) => site.request !== undefined);
  const lines = (served.length > 0 ? served : sent).flatMap(({ site }) => site.stack?.[0]?.call ?? []);
  return new Set(lines).size < 2;
}

function sourcesInNode(sent: readonly SentStatement[]): (readonly [StatementSite, SourceLine])[] {
  const isPackaged = isOnlyEntry(sent);
  const statements = sent
    .map((one) =>
      describe(one, (isPackaged || !one.site.stack) && one.site.packaged ? one.site.packaged : one.site.stack),
    )
    .filter(({ stack }) => stack.length > 0);
  const choice = new SourceChoice(statements);
  const lines = new Map(statements.map((statement) => [statement, choice.lineOf(statement)]));
  const accesses = statements.filter(({ subjects }) => subjects.length > 0);
  const shown = new Set(accesses.map((statement) => lines.get(statement)!.file));
  const innermost = new Set(accesses.map(({ stack }) => stack[0]!.file));
  return Array.from(lines, ([{ site, stack }, chosen]) => {
    // The `BEGIN` of a helper such as `withTransaction` belongs to its caller.
    const caller = stack.slice(stack.indexOf(chosen)).find(({ file }) => file !== chosen.file);
    const isInHelper = caller && !shown.has(chosen.file) && (innermost.has(chosen.file) || shown.has(caller.file));
    const { file, line } = isInHelper ? caller : chosen;
    return [site, { file, line }];
  });
}

/** Has no entry for a statement whose stack is unknown. */
export function statementSources(sent: readonly SentStatement[]): ReadonlyMap<StatementSite, SourceLine> {
  return new Map([...groupBy(sent, ({ node }) => node).values()].flatMap(sourcesInNode));
}
