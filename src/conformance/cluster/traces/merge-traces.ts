/**
 * Joins the traces of the nodes of a system, and the history of its clients, into one file. Files are read line by line,
 * so that their size does not matter. Events come after those that happened before them, by their vector clocks or times;
 * what that order means is what the header promises (`joined-header.ts`).
 */
import { closeSync, openSync, renameSync, rmSync } from "node:fs";
import type { EndLine, HeaderLine, TraceLine } from "../../../base/log/index.ts";
import { writeWhole } from "../disk/durable-files.ts";
import { codeOf, type Failure, failureOf } from "../outside/failure.ts";
import { joinHeaders, type Part, Unmergeable } from "./joined-header.ts";

export interface Merged {
  readonly events: number;
  readonly operations: number;
  /** Nodes whose files have no end: they were killed and not started again, or they are still running. */
  readonly unfinished: readonly string[];
  /** What some files promise and the whole can't, in sentences. */
  readonly dropped: readonly string[];
}

/** A line of one of the files, which the caller has read and checked. */
export interface SourceLine {
  readonly number: number;
  /** As JSON on one line. */
  readonly text: string;
  readonly line: TraceLine;
  /** When its event began, by `ts`. */
  readonly begin?: bigint;
}

/** `lines` starts a new pass at each call. What it throws passes through `mergeTraces`, and nothing is written. */
export interface TraceSource {
  readonly path: string;
  lines(): Iterable<SourceLine>;
}

export function mergeTraces(from: readonly TraceSource[], to: string): Merged | Failure {
  try {
    return merge(from, to);
  } catch (error) {
    if (error instanceof Unmergeable) return { about: "trace", failure: error.message };
    if (codeOf(error) === "") throw error;
    const path = error instanceof Error && "path" in error ? String(error.path) : to;
    return failureOf("trace", `\`${path}\``, error);
  }
}

function merge(sources: readonly TraceSource[], to: string): Merged {
  const parts = sources.map(partOf);
  const inputs = sources.map((source) => new TraceInput(source));
  const { header, dropped } = joinHeaders(parts);
  // Nobody else's events come between those of a file that is the only one with any.
  const alone = parts.filter(({ node }) => node !== undefined).length < 2;
  for (const input of inputs) {
    input.isOfMany = alone;
    // Where silence means something, the order matters beyond the clocks, and `check conform` tries that of the lines first.
    input.clock = header.order.includes("vc") && !header.watched ? "vc" : "ts";
    input.advance();
  }
  checkOwners(inputs);
  const partial = `${to}.part`;
  try {
    const output = openOutput(partial);
    try {
      output.put(JSON.stringify(header));
      for (let next = earliest(inputs); next; next = earliest(inputs)) {
        output.put(next.text);
        next.advance();
        if (next.fresh) checkOwners(inputs);
      }
      for (const line of lastCrashes(header, inputs)) output.put(JSON.stringify(line));
      const ends = inputs.flatMap(({ counts }) => [...counts]);
      output.put(JSON.stringify({ end: Object.fromEntries(ends) }));
      output.flush();
    } finally {
      output.close();
    }
    renameSync(partial, to);
  } finally {
    rmSync(partial, { force: true });
  }
  const sum = (of: (input: TraceInput) => number) => inputs.reduce((total, input) => total + of(input), 0);
  return {
    events: sum((input) => input.events),
    operations: sum((input) => input.operations),
    unfinished: inputs.flatMap(({ counts, ended }) => (ended ? [] : [...counts.keys()])),
    dropped,
  };
}

/** A process tells of its crash when it comes back. Where others notice its end, they may tell of one after which it has not. */
const lastCrashes = ({ watched = [] }: HeaderLine, inputs: readonly TraceInput[]): readonly TraceLine[] =>
  watched.flatMap((node) => {
    const last = inputs.find((input) => input.last.has(node))?.last.get(node) ?? { i: 0, isDown: false };
    return last.isDown ? [] : [{ fault: "crash", node, i: last.i }];
  });

/** A file that takes many lines at once. */
function openOutput(path: string) {
  const file = openSync(path, "w");
  let [lines, length] = [[] as string[], 0];
  const flush = () => {
    writeWhole(file, Buffer.from(lines.join(""), "utf8"));
    [lines, length] = [[], 0];
  };
  return {
    put(line: string): void {
      lines.push(line, "\n");
      length += line.length;
      if (length > 64 * 1024) flush();
    },
    flush,
    close: () => closeSync(file),
  };
}

const earliest = (inputs: readonly TraceInput[]): TraceInput | undefined =>
  inputs.reduce<TraceInput | undefined>(
    (found, input) => (input.text !== "" && (!found || input.weight < found.weight) ? input : found),
    undefined,
  );

/** Numbers of events are of one node, and the order of operations is that of one file. */
function checkOwners(inputs: readonly TraceInput[]): void {
  for (const [place, input] of inputs.entries()) {
    for (const other of inputs.slice(place + 1)) {
      if (input.node !== undefined && input.node === other.node)
        throw new Unmergeable(`\`${input.path}\` and \`${other.path}\` are both of ${input.node}`);
      if (input.operations > 0 && other.operations > 0)
        throw new Unmergeable(`\`${input.path}\` and \`${other.path}\` both hold operations, which nothing orders`);
    }
  }
}

/** The header of a file, and the node that it is of, if it is of any: a history of clients is not. */
function partOf(source: TraceSource): Part {
  const input = new TraceInput(source);
  do input.advance();
  while (input.text !== "" && input.node === undefined);
  const { path, header, node } = input;
  return { path, header, ...(node === undefined ? {} : { node }) };
}

/** One of the files, with the line that comes next. */
class TraceInput {
  readonly path: string;
  readonly header: HeaderLine;
  /** The next line; empty after the last one. */
  text = "";
  /** Grows along whatever happened before what: the sum of the vector clock, or the time at which an event began. */
  weight: number | bigint = 0;
  /** What the weight is taken from. */
  clock: "vc" | "ts" = "vc";
  /** The node of its first event. */
  node: string | undefined;
  /** Whether it may hold events of several nodes. */
  isOfMany = false;
  /** Events of each node. */
  readonly counts = new Map<string, number>();
  /** Where the lines of each node end. */
  readonly last = new Map<string, { readonly i: number; readonly isDown: boolean }>();
  events = 0;
  operations = 0;
  ended = false;
  /** It has just shown for the first time whose it is. */
  fresh = false;
  private number = 0;
  private readonly lines: Iterator<SourceLine, undefined>;

  constructor(source: TraceSource) {
    this.path = source.path;
    this.lines = source.lines()[Symbol.iterator]();
    const header = this.lines.next().value?.line;
    if (!header || !("trace" in header)) throw new Unmergeable(`\`${this.path}\` is no trace: it has no header`);
    this.header = header;
  }

  /** Goes to the next line that belongs into the whole. */
  advance(): void {
    const next = this.lines.next().value;
    this.text = "";
    if (!next) return;
    const { line } = next;
    this.number = next.number;
    if ("trace" in line) throw this.problem("a second header; give each trace as a file of its own");
    if ("end" in line) this.finish(line.end);
    else {
      this.text = next.text;
      this.take(line, next.begin);
    }
  }

  /** The whole gets a new `end`, which must not hide that lines of this file are missing or left over. */
  private finish(end: EndLine["end"]): void {
    this.ended = true;
    for (const node of new Set([...Object.keys(end), ...this.counts.keys()])) {
      const [stated, found] = [end[node] ?? 0, this.counts.get(node) ?? 0];
      if (stated !== found && stated !== this.last.get(node)?.i)
        throw this.problem(`\`end\` counts ${stated} events of ${node}, and the file has ${found}`);
    }
    const after = this.lines.next().value;
    if (!after) return;
    this.number = after.number;
    throw this.problem("there is a line after `end`; give each trace as a file of its own");
  }

  private problem(message: string): Unmergeable {
    return new Unmergeable(`line ${this.number} of \`${this.path}\`: ${message}`);
  }

  private take(line: TraceLine, begin: bigint | undefined): void {
    this.fresh = false;
    if ("i" in line) this.last.set(line.node, { i: line.i, isDown: "fault" in line && line.fault === "crash" });
    if ("action" in line) {
      this.claim(line.node);
      this.events++;
      this.counts.set(line.node, (this.counts.get(line.node) ?? 0) + 1);
      const clock = Object.values(line.vc ?? {});
      if (this.clock === "ts" && begin !== undefined) this.weight = begin;
      else if (line.vc) this.weight = clock.reduce((sum, count) => sum + count, 0);
    } else if ("operation" in line) this.fresh = this.operations++ === 0;
    else if ("gap" in line) this.claim(line.gap);
    else if ("node" in line) this.claim(line.node);
  }

  private claim(node: string): void {
    if (!this.counts.has(node)) this.counts.set(node, 0);
    if (this.node !== undefined && this.node !== node && !this.isOfMany)
      throw this.problem(`one file is of one node, this one of ${this.node}`);
    this.fresh = this.node === undefined;
    this.node ??= node;
  }
}
