/** Derives the dependencies that hold in every version order, and the writes whose order the reads leave open. */
import type { Datum } from "../datum.ts";
import type { DependencyKind, IsolationLevel } from "../isolation-levels.ts";
import { predecessorsOf, sessionsOf } from "../sessions.ts";
import { type Edge, Graph } from "./graph.ts";
import type { Transaction } from "./transaction.ts";
import type { KeyVersions, Version, Versions, Write } from "./versions.ts";

/** Consecutive versions of a key: each writer read the version before its own, so no write can come between them. */
export interface Segment {
  readonly key: Datum;
  readonly first: Write;
  readonly last: Version;
}

export class Dependencies {
  readonly graph: Graph;
  /** For each key that has several: the segments whose order is unknown. */
  readonly unordered: Segment[][] = [];
  /** The anti-dependencies between two transactions that read one version and both wrote its key. */
  lostUpdate: readonly Edge[] | undefined;
  readonly #versions: Versions;
  /** Read committed allows every cycle with an anti-dependency, so it needs neither those nor the unknown orders. */
  readonly #hasAntiDependencies: boolean;

  /** With `lag`, a transaction follows all that completed more than this many events before its invocation. */
  constructor(
    transactions: readonly Transaction[],
    versions: Versions,
    { reads, order }: IsolationLevel,
    lag?: number,
  ) {
    this.graph = new Graph(transactions, reads === "snapshot", versions.workload.checkpoint);
    this.#versions = versions;
    this.#hasAntiDependencies = reads !== "committed";
    for (const key of versions.keys.values()) this.#addKey(key);
    const committed = transactions.filter((one) => versions.committed.has(one));
    if (order === "realtime" || lag !== undefined) this.#addTimeOrder("realtime", committed, lag);
    if (order === "process")
      for (const session of sessionsOf(committed, (one) => one.operation)) this.#addTimeOrder("process", session);
  }

  #addKey(versions: KeyVersions): void {
    const { graph } = this;
    const { key, initial, observed, finalWrites } = versions;
    const remaining = new Set([...finalWrites.values()].filter(({ writer }) => this.#versions.committed.has(writer)));
    for (const write of remaining)
      for (const reader of write.readers) graph.add(graph.edge("wr", write.writer, reader, key, write));
    const successors = this.#hasAntiDependencies
      ? this.#successors(versions, [initial, ...remaining])
      : new Map<Version, Write>();
    const append = (earlier: Version, later: Write): Version => {
      for (const edge of edgesBetween(graph, key, earlier, later))
        if (edge.kind === "ww" || this.#hasAntiDependencies) graph.add(edge);
      remaining.delete(later);
      return later;
    };
    const extend = (first: Version): Version => {
      let last = first;
      for (let next = successors.get(last); next && remaining.has(next); next = successors.get(last))
        last = append(last, next);
      return last;
    };
    const known = extend(observed.reduce(append, initial));
    const followers = new Set(this.#versions.workload.kind === "registers" ? successors.values() : []);
    const segments = [...remaining]
      .filter((write) => !followers.has(write))
      .map((first) => ({ key, first, last: extend(first) }));
    if (segments.length > 0) this.#addBeforeAll(key, known, segments);
    if (segments.length > 1 && this.#hasAntiDependencies) this.unordered.push(segments);
  }

  /** For each version: the write of the transaction that read it and also wrote the key. */
  #successors({ key, finalWrites }: KeyVersions, all: readonly Version[]): Map<Version, Write> {
    const successors = new Map<Version, Write>();
    for (const version of all) {
      const [one, other] = version.readers.flatMap((reader) => finalWrites.get(reader) ?? []);
      if (one) successors.set(version, one);
      if (one && other)
        this.lostUpdate ??= [
          this.graph.edge("rw", one.writer, other.writer, key, version, other),
          this.graph.edge("rw", other.writer, one.writer, key, version, one),
        ];
    }
    return successors;
  }

  #addBeforeAll(key: Datum, earlier: Version, segments: readonly Segment[]): void {
    const { graph } = this;
    for (const { first } of segments)
      if (earlier.writer && earlier.writer !== first.writer)
        graph.add(graph.edge("ww", earlier.writer, first.writer, key, earlier, first));
    if (!this.#hasAntiDependencies || earlier.readers.length === 0) return;
    const hub = graph.addNode();
    for (const reader of earlier.readers) graph.add({ from: graph.start(reader), to: hub, kind: "rw", key, earlier });
    for (const { first } of segments)
      graph.add({ from: hub, to: graph.commit(first.writer), kind: "link", later: first });
  }

  /** Links the completions to a path of auxiliary nodes, and that path to the later invocations. */
  #addTimeOrder(kind: DependencyKind, committed: readonly Transaction[], lag = 0): void {
    const { graph } = this;
    const completed = committed.filter(({ operation }) => operation.outcome === "ok");
    const byEnd = completed.toSorted((a, b) => a.operation.end - b.operation.end);
    let passed = 0;
    let now: number | undefined;
    for (const transaction of committed.toSorted((a, b) => a.operation.begin - b.operation.begin)) {
      const hasEnded = () => passed < byEnd.length && byEnd[passed]!.operation.end + lag < transaction.operation.begin;
      if (hasEnded()) {
        const next = graph.addNode();
        if (now !== undefined) graph.add({ from: now, to: next, kind: "link" });
        while (hasEnded()) graph.add({ from: graph.commit(byEnd[passed++]!), to: next, kind });
        now = next;
      }
      if (now !== undefined) graph.add({ from: now, to: graph.start(transaction), kind: "link" });
    }
    for (const [at, earlier] of predecessorsOf(completed.map(({ operation }) => operation)).entries())
      for (const before of earlier ?? []) graph.add(graph.edge(kind, completed[before]!, completed[at]!));
  }
}

/** The dependencies that hold if one version precedes another. */
export function edgesBetween(graph: Graph, key: Datum, earlier: Version, later: Write): Edge[] {
  const edges: Edge[] = [];
  if (earlier.writer && earlier.writer !== later.writer)
    edges.push(graph.edge("ww", earlier.writer, later.writer, key, earlier, later));
  for (const reader of earlier.readers)
    if (reader !== later.writer) edges.push(graph.edge("rw", reader, later.writer, key, earlier, later));
  return edges;
}
