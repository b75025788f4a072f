/**
 * Merges the traces of a system's nodes and the history of its clients into one log. The files are streamed, so their
 * size does not matter. Events are written in causal order, by vector clock or timestamp. The header says what that
 * order guarantees (see `joined-header.ts`).
 */

import type { EndLine, EventLine, HeaderLine, TraceLine } from "../../../base/log/index.ts";
import type { ByteSource } from "../../input/index.ts";
import { joinHeaders, type Part } from "./joined-header.ts";
import { type SourceLine, TraceFile } from "./trace-file.ts";
import { notOneRun, Unmergeable } from "./unmergeable.ts";

export interface Merged {
  readonly events: number;
  readonly operations: number;
  /** The nodes whose files have no `end` line, because they were killed and not restarted, or are still running. */
  readonly unfinished: readonly string[];
  /** The nodes of the header for which there is no file. */
  readonly absent: readonly string[];
  /** Those of them that have events, according to the vector clocks of others. */
  readonly missing: readonly string[];
  readonly files: readonly Pick<TraceFile, "path" | "summary" | "tornLine">[];
  /** One sentence for each guarantee that some files make but the merged trace cannot. */
  readonly dropped: readonly string[];
}

export interface MergedLine {
  readonly text: string;
  /** The index of its file, and its line there. A line that the merge adds has the place of a related one. */
  readonly file: number;
  readonly line: number;
}

/** `write` must consume all lines. Throws `Unmergeable`, possibly from within `write`. */
export function mergeTraces(
  logs: readonly { readonly path: string; readonly open: ByteSource }[],
  write: (lines: Iterable<MergedLine>) => void,
): Merged {
  const sources = logs.map(({ path, open }) => new TraceFile(path, open));
  const parts = sources.map(partOf);
  const inputs = sources.map((source) => new TraceInput(source));
  const { header, dropped } = joinHeaders(parts);
  // If only one file has events, it may contain several nodes, because nothing has to be interleaved with it.
  const alone = parts.filter(({ node }) => node !== undefined).length < 2;
  for (const input of inputs) {
    input.allowsSeveralNodes = alone;
    // If nodes are watched for crashes, real-time order matters beyond causality. Sort by time then, because
    // `check conform` tries the order of lines first.
    input.clock = header.order.includes("vc") && !header.watched ? "vc" : "ts";
    input.advance();
  }
  checkOwners(inputs);
  write(mergedLines(header, inputs));
  const absent = header.nodes.filter(
    (node) => !header.byzantine?.includes(node) && !inputs.some((input) => input.mentions(node)),
  );
  const sum = (of: (input: TraceInput) => number) => inputs.reduce((total, input) => total + of(input), 0);
  return {
    events: sum((input) => input.events),
    operations: sum((input) => input.operations),
    unfinished: inputs.flatMap(({ counts, end }) => (end ? [] : [...counts.keys()])),
    absent,
    missing: absent.filter((node) => inputs.some(({ vc }) => vc?.[node])),
    files: sources,
    dropped,
  };
}

/**
 * Adds a final crash for each watched node. A process logs its crash only when it restarts, but other nodes may have
 * detected a crash from which it never did.
 */
const lastCrashes = ({ watched = [] }: HeaderLine, inputs: readonly TraceInput[]): readonly MergedLine[] =>
  watched.flatMap((node) => {
    const input = inputs.find(({ last }) => last.has(node));
    const { i, isDown } = input?.last.get(node) ?? { i: 0, isDown: false };
    return isDown ? [] : lineAt(inputs, input ?? inputs[0]!, JSON.stringify({ fault: "crash", node, i }));
  });

const lineAt = (inputs: readonly TraceInput[], input: TraceInput, text: string): MergedLine => ({
  text: `${text}\n`,
  file: inputs.indexOf(input),
  line: input.number,
});

function* mergedLines(header: HeaderLine, inputs: readonly TraceInput[]): Generator<MergedLine> {
  const first = inputs[0]!;
  yield { ...lineAt(inputs, first, JSON.stringify(header)), line: first.headerNumber };
  for (let next = earliest(inputs); next; next = earliest(inputs)) {
    yield lineAt(inputs, next, next.text);
    next.advance();
    if (next.fresh) checkOwners(inputs);
  }
  checkEnds(inputs);
  yield* lastCrashes(header, inputs);
  yield lineAt(inputs, first, JSON.stringify({ end: Object.fromEntries(inputs.flatMap(({ counts }) => [...counts])) }));
}

/** A file that ends with `{"end":{"a":2,"b":0}}` is a whole run in which `b` did nothing, and not the part of `a`. */
function checkEnds(inputs: readonly TraceInput[]): void {
  for (const input of inputs)
    for (const node of Object.keys(input.end ?? {})) {
      const other = inputs.find((one) => one !== input && one.counts.get(node));
      if (other)
        throw notOneRun(
          `the \`end\` of \`${input.path}\` says that ${node} has no events, but \`${other.path}\` has some`,
        );
    }
}

const earliest = (inputs: readonly TraceInput[]): TraceInput | undefined =>
  inputs.reduce<TraceInput | undefined>(
    (found, input) => (input.text !== "" && (!found || input.weight < found.weight) ? input : found),
    undefined,
  );

/**
 * Rejects two files for the same node, whose event numbers would clash, and two files with operations, which are
 * ordered only within a file.
 */
function checkOwners(inputs: readonly TraceInput[]): void {
  for (const [index, input] of inputs.entries()) {
    for (const other of inputs.slice(index + 1)) {
      if (input.node !== undefined && input.node === other.node)
        throw notOneRun(`\`${input.path}\` and \`${other.path}\` both contain events of ${input.node}`);
      if (input.operations > 0 && other.operations > 0)
        throw notOneRun(
          `\`${input.path}\` and \`${other.path}\` both contain operations, which cannot be ordered across files`,
        );
    }
  }
}

/** Reads the header of a file, and finds the node that it belongs to. A client history belongs to none. */
function partOf(source: TraceFile): Part {
  const input = new TraceInput(source);
  do input.advance();
  while (input.text !== "" && input.node === undefined);
  const { path, header, node, end, operations } = input;
  if (node !== undefined) return { path, header, node };
  const idleNodes = Object.keys(end ?? {});
  return { path, header, ...(idleNodes.length + operations > 0 && { idleNodes }) };
}

/** A cursor over one input file. */
class TraceInput {
  readonly path: string;
  readonly header: HeaderLine;
  readonly headerNumber: number;
  /** The current line, or empty at the end of the file. */
  text = "";
  /** A sort key that increases along causal order: the sum of the vector clock, or the start time of the event. */
  weight: number | bigint = 0;
  /** The source of `weight`. */
  clock: "vc" | "ts" = "vc";
  /** The node of its first event. */
  node: string | undefined;
  /** Whether the file may contain events of several nodes. */
  allowsSeveralNodes = false;
  /** The number of events per node. */
  readonly counts = new Map<string, number>();
  /** Each node's last event number, and whether its last line is a crash. */
  readonly last = new Map<string, { readonly i: number; readonly isDown: boolean }>();
  /** The vector clock of its last event. */
  vc: EventLine["vc"];
  events = 0;
  operations = 0;
  end: EndLine["end"] | undefined;
  /** Whether the current line is the first to reveal the file's node, or its first operation. */
  fresh = false;
  /** The number of the last line that was read. */
  number: number;
  readonly #lines: Iterator<SourceLine, undefined>;

  constructor(source: TraceFile) {
    this.path = source.path;
    this.#lines = source.lines()[Symbol.iterator]();
    const first = this.#lines.next().value;
    if (!first || !("trace" in first.line))
      throw new Unmergeable(`\`${this.path}\` is not a trace, because it has no header`, {
        hint: "`conform` checks other logs with a mapping that has `read`",
      });
    this.header = first.line;
    this.number = this.headerNumber = first.number;
  }

  mentions(node: string): boolean {
    return this.counts.has(node) || this.end?.[node] !== undefined;
  }

  /** Moves to the next line to copy to the merged trace. */
  advance(): void {
    const next = this.#lines.next().value;
    this.text = "";
    if (!next) return;
    const { line } = next;
    this.number = next.number;
    if ("trace" in line) throw this.#problem("unexpected second header; put each trace in its own file");
    if ("end" in line) this.#finish(line.end);
    else {
      this.text = next.text;
      this.#take(line, next.begin);
    }
  }

  /**
   * Validates the `end` line. The merged trace gets a new one, which must not hide missing or extra lines in this file.
   */
  #finish(end: EndLine["end"]): void {
    this.end = end;
    for (const node of new Set([...Object.keys(end), ...this.counts.keys()])) {
      const [stated, found] = [end[node] ?? 0, this.counts.get(node) ?? 0];
      if (stated !== found && stated !== this.last.get(node)?.i)
        throw this.#problem(`\`end\` counts ${stated} events of ${node}, but the file has ${found}`);
    }
    const after = this.#lines.next().value;
    if (!after) return;
    this.number = after.number;
    throw this.#problem("unexpected line after `end`; put each trace in its own file");
  }

  #problem(message: string): Unmergeable {
    return new Unmergeable(`line ${this.number} of \`${this.path}\`: ${message}`);
  }

  #take(line: TraceLine, begin: bigint | undefined): void {
    this.fresh = false;
    if ("i" in line) this.last.set(line.node, { i: line.i, isDown: "fault" in line && line.fault === "crash" });
    if ("action" in line) {
      this.#claim(line.node);
      this.events++;
      this.vc = line.vc;
      this.counts.set(line.node, (this.counts.get(line.node) ?? 0) + 1);
      const clock = Object.values(line.vc ?? {});
      if (this.clock === "ts" && begin !== undefined) this.weight = begin;
      else if (line.vc) this.weight = clock.reduce((sum, count) => sum + count, 0);
    } else if ("operation" in line) this.fresh = this.operations++ === 0;
    else if ("gap" in line) this.#claim(line.gap);
    else if ("node" in line) this.#claim(line.node);
  }

  #claim(node: string): void {
    if (!this.counts.has(node)) this.counts.set(node, 0);
    if (this.node !== undefined && this.node !== node && !this.allowsSeveralNodes)
      throw notOneRun(this.#problem(`a file may contain only one node, and this one belongs to ${this.node}`).message);
    this.fresh = this.node === undefined;
    this.node ??= node;
  }
}
