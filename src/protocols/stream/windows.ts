/**
 * Event-time windows and watermarks (Akidau et al., "The Dataflow Model", VLDB 2015), as pure functions of the operator's
 * state. Windows have a fixed size and are numbered from 0. A watermark is the number of the first incomplete window.
 */
import { type PersistentMap, persistentMap } from "lockstep";

export interface StreamEvent {
  readonly time: number;
  readonly key: string;
  /** A positive integer (default: 1). */
  readonly value?: number;
}

/** The count or sum for each key, sorted by key. */
type Counts = readonly (readonly [key: string, count: number])[];

export interface Pane {
  readonly window: number;
  readonly counts: Counts;
}

/** The counts of a complete window, or a single event that arrived after its window was complete. */
export interface Result extends Pane {
  readonly transaction: number;
  readonly late: (StreamEvent & { readonly source: string }) | null;
}

/** Everything that determines the future output, given the rest of the input. */
export interface Checkpoint {
  readonly offsets: { readonly [source: string]: number };
  /** The watermark of each source. */
  readonly marks: { readonly [source: string]: number };
  readonly ended: readonly string[];
  readonly watermark: number;
  /** The incomplete windows, in order. */
  readonly open: readonly Pane[];
  /** The number of the sink's last prepared transaction. */
  readonly transaction: number;
}

/** A pane in memory, where an event must not cost time for each key. */
export interface OpenPane {
  readonly window: number;
  readonly total: number;
  readonly counts: PersistentMap<string, number>;
}

export type RunningJob = Omit<Checkpoint, "open"> & { readonly open: readonly OpenPane[] };

export const storedPane = ({ window, counts }: OpenPane): Pane => ({
  window,
  counts: [...counts].sort((one, other) => (one[0] < other[0] ? -1 : 1)),
});

export const checkpointOf = (job: RunningJob): Checkpoint => ({ ...job, open: job.open.map(storedPane) });

export const restored = (checkpoint: Checkpoint): RunningJob => ({
  ...checkpoint,
  open: checkpoint.open.map((pane) => ({ ...pane, total: totalOf(pane), counts: persistentMap(pane.counts) })),
});

export function blankCheckpoint(sources: readonly string[]): Checkpoint {
  const zeros = Object.fromEntries(sources.map((source) => [source, 0]));
  return { offsets: zeros, marks: zeros, ended: [], watermark: 0, open: [], transaction: 0 };
}

export const windowOf = (time: number, size: number): number => Math.floor(time / size);

export const totalOf = ({ counts }: Pane): number => counts.reduce((sum, [, count]) => sum + count, 0);

/** The reduce stage: adds an event's weight to its key in its window. */
export function withEvent(open: readonly OpenPane[], window: number, key: string, weight: number): readonly OpenPane[] {
  if (weight === 0) return open;
  const at = open.findLastIndex((pane) => pane.window < window) + 1;
  const known = open[at]?.window === window ? open[at] : undefined;
  const { total, counts } = known ?? { total: 0, counts: persistentMap<string, number>() };
  const pane = { window, total: total + weight, counts: counts.set(key, counts.get(key, 0) + weight) };
  return open.toSpliced(at, known ? 1 : 0, pane);
}

/**
 * Returns the watermark of the merged sources. It is that of the slowest source that is neither idle nor at its end, and
 * it never goes back.
 */
export function watermarkOf(job: RunningJob, sources: readonly string[], idle: readonly string[]): number {
  const live = sources.filter((source) => !job.ended.includes(source));
  const active = live.filter((source) => !idle.includes(source));
  const marksOf = (some: readonly string[]) => some.map((source) => job.marks[source]!);
  if (live.length === 0) return Math.max(job.watermark, (job.open.at(-1)?.window ?? -1) + 1);
  return Math.max(job.watermark, active.length === 0 ? Math.max(...marksOf(sources)) : Math.min(...marksOf(active)));
}

export const abstractPanes = (open: readonly OpenPane[]) => open.map(({ window, total }) => ({ window, count: total }));

/** A checkpoint as the model sees it, without keys. */
export const abstractCheckpoint = (job: Checkpoint) => ({
  ...job,
  open: job.open.map((pane) => ({ window: pane.window, count: totalOf(pane) })),
});

export const abstractResult = (result: Result) => ({
  transaction: result.transaction,
  window: result.window,
  count: totalOf(result),
  isLate: result.late !== null,
});
