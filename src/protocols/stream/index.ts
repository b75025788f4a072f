/**
 * Stream processing with exactly-once output: event-time windows (Akidau et al., "The Dataflow Model", VLDB 2015), and
 * aligned checkpoints with a transactional sink (Carbone et al., "State Management in Apache Flink", VLDB 2017).
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { capacity } from "./capacity.ts";
import { commands } from "./commands.ts";
import { contract } from "./contract.ts";
import { coordinator } from "./coordinator.ts";
import { Stream } from "./model.ts";
import { operator } from "./operator.ts";
import { output, unfinished } from "./output.ts";
import { abstractReport } from "./reducer.ts";
import { type SourceState, source } from "./source.ts";
import { abstractCheckpoint } from "./windows.ts";
import { maxValue, workload } from "./workload.ts";

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at);

/** Lock-step requests for a source: every sequence of single events, retries of them, and a batch without events. */
const sourceInputs = ({ parameters: { Events, Windows, WindowSize, MaxValue, Predicates } }: NodeContext) => {
  const batch = { type: "append", from: "client", producer: "client" };
  // Keys and times differ between events, because the model has neither.
  const events = (at: number) =>
    upTo(Windows).flatMap((window) =>
      upTo(MaxValue).map((less) => ({
        time: window * WindowSize + ((at + 1) % WindowSize),
        key: "ba"[at % 2],
        value: less + 1,
      })),
    );
  return [
    ...upTo(Events).flatMap((at) => events(at).map((event) => ({ ...batch, sequence: at + 1, events: [event] }))),
    ...(Predicates ? ["<", ">="] : []).map((relation) => ({
      type: "match",
      from: "client",
      first: 0,
      predicate: { field: "value", relation, operand: 2 },
    })),
    { ...batch, sequence: 1, events: [] },
    { type: "close", from: "client" },
    { type: "describe", from: "client" },
  ];
};

const coordinatorInputs = ({ nodes: { Source: all }, parameters }: NodeContext) => [
  { type: "progress", from: "client" },
  ...(parameters.Merges > 0 ? [[], all.slice(0, 1), all] : []).map((selected) => ({
    type: "merge",
    from: "client",
    selected,
  })),
];

const withoutKeys = ({ checkpoint, ...rest }: { readonly checkpoint: Parameters<typeof abstractCheckpoint>[0] }) => ({
  ...rest,
  checkpoint: abstractCheckpoint(checkpoint),
});

type States = ReadonlyMap<string, SourceState>;

/** Limits a search to the states in which these sources are open, and those in `empty` also have no events. */
const whileOpen =
  (open: readonly string[], empty: readonly string[] = []) =>
  (states: States): boolean =>
    open.every((name) => !states.get(name)?.isClosed) && empty.every((name) => !states.get(name)?.log.length);

const stream: Protocol = {
  model: Stream,
  grow: ["Events", "Windows", "WindowSize", "MaxValue", "MaxAttempt", "InFlight", "Merges", "Timeouts"],
  partialDesign: true,
  // A source sends this to itself, so no connection can lose it. After its restart, the job returns to a checkpoint.
  accept: ["unsent-message Flush"],
  dataVersion: 2,
  set: { Sources: 1, Events: 1, Windows: 1, Buffer: 100, DetectsIdle: false, Restarts: 0, Resets: 0 },
  // A producer appends a batch of events at once.
  sequences: [["append:", "append+"]],
  searches: {
    small: {},
    // A restart of the source, the operator or the coordinator.
    restart: { set: { Restarts: 1 } },
    // A reset of any connection.
    reset: { set: { Resets: 1 } },
    // Two windows, a late event, a retried batch, and flow control.
    late: { set: { Events: 2, Windows: 2, Buffer: 1 } },
    // A watermark that stays one window behind, at the source and at the operator.
    delay: { set: { Windows: 3, Delay: 1, Parallel: true } },
    // Barrier alignment, and a watermark that waits for the slower source.
    "two-sources": { set: { Sources: 2, Windows: 2 }, within: whileOpen(["s2"]) },
    // A source that becomes idle while another has an event.
    idle: { set: { Sources: 2, Windows: 2, DetectsIdle: true }, within: whileOpen(["s1", "s2"], ["s2"]) },
    // An idle source across a reset.
    "idle-reset": { set: { DetectsIdle: true, Resets: 1 }, within: whileOpen(["s1"], ["s1"]) },
    // A source that is left out of the merge.
    merge: { set: { Sources: 2, Merges: 1 }, within: whileOpen(["s1", "s2"], ["s1"]) },
    // Filter, map and reduce over two keys.
    stages: { set: { Events: 2, MaxValue: 2, MinValue: 2, Sums: true, Scale: 3 } },
    // Predicates on the events of a source.
    predicates: { set: { Events: 2, MaxValue: 2, Predicates: true }, within: whileOpen(["s1"]) },
    // Two reducers with a key each, a late event, and flow control.
    parallel: {
      set: { Parallel: true, Sources: 2, Events: 2, Windows: 2, Buffer: 1 },
      within: whileOpen(["s1", "s2"], ["s2"]),
    },
    // Two sources that feed one reducer.
    "shared-reducer": { set: { Parallel: true, Sources: 2 }, within: whileOpen(["s1", "s2"]) },
    // Filter, map and reduce over two keys, in a reducer.
    "parallel-stages": {
      set: { Parallel: true, Events: 2, MaxValue: 2, MinValue: 2, Sums: true, Scale: 3 },
      within: whileOpen(["s1"]),
    },
    // A reducer that loses its sums in a restart, or holds those of an earlier attempt.
    "parallel-restart": { set: { Parallel: true, Restarts: 1 }, within: whileOpen(["s1"]) },
    // A restart of any node in a job with two reducers.
    "two-reducers-restart": {
      set: { Parallel: true, Sources: 2, Restarts: 1 },
      within: whileOpen(["s1", "s2"], ["s2"]),
    },
    // A checkpoint that times out, and an idle source that feeds a reducer.
    "parallel-timeout": { set: { Parallel: true, Timeouts: 1, DetectsIdle: true }, within: whileOpen(["s1"]) },
  },
  tunable: ["DetectsIdle", "Parallel"],
  runs: { Sources: 2, Buffer: 64, DetectsIdle: true, Restarts: 1, Resets: 1, Merges: 10_000, Timeouts: 10_000 },
  sizes: [
    { Sources: 3, Buffer: 2, DetectsIdle: false, MaxValue: maxValue, MinValue: 2, Scale: 3 },
    { Sources: 1, Buffer: 3, Delay: 1, DetectsIdle: false, MaxValue: maxValue, Predicates: true },
    { Sources: 3, Buffer: 2, Parallel: true },
    { Parallel: true, MaxValue: maxValue, MinValue: 2, Sums: true },
  ],
  processes: {
    Coordinator: { ...coordinator, inputs: coordinatorInputs },
    Source: { ...source, inputs: sourceInputs },
    Operator: { ...operator, inputs: () => [{ type: "fetch", from: "client", first: 0 }] },
  },
  messages: {
    Record: ({ attempt, offset, window, value, isValueUsed }) => ({
      attempt,
      offset,
      window,
      value: isValueUsed ? value : null,
    }),
    Reduced: ({ partial }) => ({ partial: abstractReport(partial) }),
    Restore: withoutKeys,
    Snapshot: withoutKeys,
  },
  waits: { checkpoint: [100, 150], idle: [1000, 1000] },
  contract,
  goal: { requests: [{ type: "close", to: "Source", once: true }], missing: unfinished },
  output,
  workload,
  requests: accepted,
  commands,
  capacity,
};
export default stream;
