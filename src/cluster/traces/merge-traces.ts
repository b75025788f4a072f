/**
 * Joins the traces of the nodes of a system, and the history of its clients, into one file. Files are read line by line,
 * so that their size does not matter. Events come after those that happened before them, by their vector clocks or times;
 * what that order means is what the header promises (`joined-header.ts`).
 */
import { once } from "node:events";
import { closeSync, createReadStream, openSync, renameSync, rmSync } from "node:fs";
import { createInterface } from "node:readline";
import type { EventLine, HeaderLine, TraceLine } from "../../log/index.ts";
import { writeWhole } from "../disk/storage.ts";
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

export async function mergeTraces(from: readonly string[], to: string): Promise<Merged | Failure> {
  const inputs = from.map((path) => new TraceInput(path));
  try {
    for (const input of inputs) await input.open();
    return await merge(inputs, to);
  } catch (error) {
    if (error instanceof Unmergeable) return { about: "trace", failure: error.message };
    if (codeOf(error) === "") throw error;
    const path = error instanceof Error && "path" in error ? String(error.path) : to;
    return failureOf("trace", `\`${path}\``, error);
  } finally {
    for (const input of inputs) input.close();
  }
}

async function merge(inputs: readonly TraceInput[], to: string): Promise<Merged | Failure> {
  const parts: Part[] = [];
  for (const { path, header } of inputs) {
    const node = await firstNode(path);
    if (header) parts.push({ path, header, ...(node === undefined ? {} : { node }) });
  }
  const { header, dropped } = joinHeaders(parts);
  // Nobody else's events come between those of a file that is the only one with any.
  const alone = parts.filter(({ node }) => node !== undefined).length < 2;
  for (const input of inputs) {
    input.isOfMany = alone;
    // Where silence means something, the order matters beyond the clocks, and `check conform` tries that of the lines first.
    input.clock = header.order.includes("vc") && !header.watched ? "vc" : "ts";
    await input.advance();
  }
  checkOwners(inputs);
  const partial = `${to}.part`;
  try {
    const output = openOutput(partial);
    try {
      output.put(JSON.stringify(header));
      for (let next = earliest(inputs); next; next = earliest(inputs)) {
        output.put(next.text);
        await next.advance();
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

/** The node that a file is of, if it is of any: a history of clients is not. */
async function firstNode(path: string): Promise<string | undefined> {
  const input = new TraceInput(path);
  try {
    await input.open();
    do await input.advance();
    while (input.text !== "" && input.node === undefined);
    return input.node;
  } finally {
    input.close();
  }
}

/** An event may be without a name. */
const isEvent = (line: TraceLine): line is EventLine =>
  "action" in line || ("node" in line && "i" in line && !("fault" in line));

/** One of the files, with the line that comes next. */
class TraceInput {
  readonly path: string;
  header: HeaderLine | undefined;
  /** The next line; empty after the last one. */
  text = "";
  /** Grows along whatever happened before what: the sum of the vector clock, or the time at which an event began. */
  weight = 0;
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
  private lines: AsyncIterator<string> | undefined;
  private release: () => void = () => {};

  constructor(path: string) {
    this.path = path;
  }

  async open(): Promise<void> {
    const stream = createReadStream(this.path);
    await once(stream, "open");
    const reader = createInterface({ input: stream, crlfDelay: Number.POSITIVE_INFINITY });
    this.lines = reader[Symbol.asyncIterator]();
    this.release = () => {
      reader.close();
      stream.destroy();
    };
    const header = await this.read();
    if (!header || !("trace" in header)) throw new Unmergeable(`\`${this.path}\` is no trace: it has no header`);
    this.header = header;
  }

  close(): void {
    this.release();
  }

  /** Goes to the next line that belongs into the whole. */
  async advance(): Promise<void> {
    const line = await this.read();
    if (!line || "end" in line) {
      this.ended = line !== undefined;
      this.text = "";
    } else this.take(line);
  }

  private take(line: TraceLine): void {
    this.fresh = false;
    if ("i" in line) this.last.set(line.node, { i: line.i, isDown: "fault" in line && line.fault === "crash" });
    if (isEvent(line)) {
      this.claim(line.node);
      this.events++;
      this.counts.set(line.node, (this.counts.get(line.node) ?? 0) + 1);
      const clock = Object.values(line.vc ?? {});
      if (this.clock === "ts" && line.ts) this.weight = line.ts[0];
      else if (line.vc) this.weight = clock.reduce((sum, count) => sum + count, 0);
    } else if ("operation" in line) this.fresh = this.operations++ === 0;
    else if ("gap" in line) this.claim(line.gap);
    else if ("node" in line) this.claim(line.node);
  }

  private claim(node: string): void {
    if (!this.counts.has(node)) this.counts.set(node, 0);
    if (this.node !== undefined && this.node !== node && !this.isOfMany)
      throw new Unmergeable(
        `line ${this.number} of \`${this.path}\`: one file is of one node, this one of ${this.node}`,
      );
    this.fresh = this.node === undefined;
    this.node ??= node;
  }

  /** A last line that was torn is as good as not written. */
  private async read(): Promise<TraceLine | undefined> {
    const next = await this.lines?.next();
    if (!next || next.done) return undefined;
    this.number++;
    this.text = next.value;
    try {
      return JSON.parse(next.value) as TraceLine;
    } catch {
      if ((await this.lines?.next())?.done) return undefined;
      throw new Unmergeable(`line ${this.number} of \`${this.path}\` is no JSON`);
    }
  }
}
