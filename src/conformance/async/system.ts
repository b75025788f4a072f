/**
 * The stores and nodes as a transition system over rows of integers. It defines which moves a row enables and where they
 * lead. A table that lacks an entry runs the user's code, so all of this must be called inside a turn of the runtime.
 *
 *     [ time, crashes, failures, late steps, violation, model | one column per store | one column per node ]
 */
import { Interner } from "../lockstep/index.ts";
import {
  type CallerEdit,
  type ColumnSetting,
  type ColumnValue,
  Move,
  NodeColumn,
  type NodeStep,
  noMoves,
} from "./node-column.ts";
import type { Settings } from "./options.ts";
import type { NumberedAnswer } from "./pending-calls.ts";
import { encode, NodeTable, type Runtime } from "./runtime/index.ts";
import {
  type Answer,
  type AtomicCalls,
  type Request,
  type StoreScope,
  type StoreStep,
  StoreTable,
} from "./stores/index.ts";
import { assertionIn, type Failure, Violations } from "./violations.ts";

export type Row = Int32Array;

export const columns = { time: 0, crash: 1, fail: 2, late: 3, violation: 4, model: 5, actors: 6 } as const;

/** `end`: nothing is left to do. `cut`: nothing is, except for timers after `until`. Faults may happen in either. */
export type Progress = "running" | "end" | "cut";

/** A store's step, with what the search derives from it. */
interface StoreEntry extends StoreStep {
  readonly answer: NumberedAnswer;
  readonly violation: number;
}

const connectionReset = (): Error => Object.assign(new Error("connection reset"), { code: "ECONNRESET" });

export interface SystemOptions {
  readonly runtime: Runtime;
  readonly atomic: AtomicCalls;
  /** What each store can reach outside itself. */
  readonly scopes: ReadonlyMap<string, StoreScope>;
  readonly mergeIdle: boolean;
  /** Whether an earlier system has already tested the nodes for nondeterminism. Their steps are then only sampled. */
  readonly isTested: boolean;
  /** Selects the random values of the nodes. */
  readonly seed: number;
}

export class System {
  /** The stores, followed by the nodes. */
  readonly names: readonly string[];
  readonly stores: readonly StoreTable[];
  readonly nodes: readonly NodeColumn[];
  readonly width: number;
  readonly violations = new Violations();
  readonly failure: NumberedAnswer;
  /** The moves that `listMoves` found last: `moveCount` of them, of which the first `regularCount` are not faults. */
  readonly moves: Move[] = [];
  moveCount = 0;
  regularCount = 0;
  /** The node's step in the last move that `apply` made, if a node ran. */
  lastStep: NodeStep | undefined;
  /** The store's step in the last move that `apply` made, if a call reached a store. */
  lastStoreStep: StoreStep | undefined;
  /** The kinds of moves that were made, and the errors of stores that look like bugs. */
  readonly made = { arrive: false, timer: false, crash: false, fail: false, late: false };
  readonly suspectErrors = new Map<string, unknown>();
  readonly #settings: Settings;
  readonly #times: number[] = [0];
  readonly #timeIds = new Map([[0, 0]]);
  readonly #answers = new Interner<NumberedAnswer>();
  readonly #storeEntries = new Map<StoreStep, StoreEntry>();
  readonly #stalls: readonly Move[];
  readonly #advance = new Move("advance");
  /** Moves the clock to the next timer although other moves are enabled. */
  readonly lateAdvance = new Move("advance");

  constructor(settings: Settings, options: SystemOptions) {
    const { stores, nodes, shows, ordered, random, stalls } = settings;
    const { runtime, mergeIdle, seed } = options;
    const repeatedSteps = options.isTested ? 0 : undefined;
    this.#settings = settings;
    this.names = [...stores.keys(), ...nodes.keys()];
    this.width = columns.actors + this.names.length;
    this.failure = this.#answerOf({ ok: false, value: encode(connectionReset()) });
    this.stores = [...stores].map(
      ([name, store]) => new StoreTable(name, store, options.scopes.get(name)!, options.atomic),
    );
    for (const [at, store] of this.stores.entries())
      for (const other of this.stores.slice(0, at)) store.checkDisjointFrom(other);
    const requests = new Interner<Request>();
    const setting: ColumnSetting = {
      isOrdered: ordered,
      storeCount: stores.size,
      random,
      indexes: new Map(this.names.map((name, index) => [name, index])),
      edits: new Interner<CallerEdit>(),
      failure: this.failure,
      requestOf: (method, args) => requests.intern(`${args}${method}`, (id) => ({ id, method, args })),
      answerOf: (answer) => this.#answerOf(answer),
    };
    this.nodes = [...nodes].map(([name, main]) => {
      const show = shows.get(name);
      const table = new NodeTable(runtime, { name, main, targets: this.names, mergeIdle, seed, show, repeatedSteps });
      return new NodeColumn(name, table, setting);
    });
    this.#stalls = stalls.map((ms) => new Move("stall", undefined, undefined, ms));
  }

  /** The initial row. */
  newRow(): Row {
    return new Int32Array(this.width);
  }

  timeOf(row: Row): number {
    return this.#times[row[columns.time]!]!;
  }

  valueOf(row: Row, node: NodeColumn): ColumnValue {
    return node.values[row[columns.actors + node.index]!]!;
  }

  /** Undefined for a store. */
  nodeAt(index: number): NodeColumn | undefined {
    return index < this.stores.length ? undefined : this.nodes[index - this.stores.length];
  }

  /** A store, or what a node's function has returned. */
  viewOf(row: Row, index: number): unknown {
    const node = this.nodeAt(index);
    if (node) return node.table.viewSync(this.valueOf(row, node).local).value;
    return this.stores[index]!.view(row[columns.actors + index]!);
  }

  /** Equal for two rows only if their views are. */
  viewIdOf(row: Row, index: number): number {
    const node = this.nodeAt(index);
    if (!node) return row[columns.actors + index]!;
    const value = this.valueOf(row, node);
    if (value.view < 0) value.view = node.table.viewSync(value.local).id;
    return value.view;
  }

  /** The failure of the step that led to a row. */
  failureOf(row: Row): Failure | undefined {
    return this.violations.at(row[columns.violation]!);
  }

  /** Fills `moves`. */
  listMoves(row: Row): Progress {
    const { nodes } = this;
    const { faults } = this.#settings;
    const now = this.timeOf(row);
    let due = Number.POSITIVE_INFINITY;
    this.moveCount = 0;
    for (let at = 0; at < nodes.length; at++) {
      const value = this.valueOf(row, nodes[at]!);
      const { regular, timer, callsNodes } = nodes[at]!.movesOf(value);
      this.#enable(callsNodes ? regular.filter((move) => this.#isDeliverable(row, move)) : regular);
      this.#enable(value.due <= now ? timer : noMoves);
      due = Math.min(due, value.due);
    }
    const isBusy = this.moveCount > 0;
    const progress = isBusy ? "running" : this.#wait(row, due);
    this.regularCount = this.moveCount;
    const mayFail = row[columns.fail]! < faults.fail;
    const mayCrash = row[columns.crash]! < faults.crash;
    for (let at = 0; mayFail && at < nodes.length; at++) this.#enable(this.valueOf(row, nodes[at]!).moves!.failures);
    if (isBusy && row[columns.late]! < faults.late) this.#enableLateness(now, due);
    for (let at = 0; mayCrash && at < nodes.length; at++) this.#enable(this.valueOf(row, nodes[at]!).moves!.crash);
    return progress;
  }

  #enable(moves: readonly Move[]): void {
    for (let at = 0; at < moves.length; at++) this.moves[this.moveCount++] = moves[at]!;
  }

  /** With nothing else to do, time moves to the next timer. */
  #wait(row: Row, due: number): Progress {
    if (due === Number.POSITIVE_INFINITY || !this.#isKeptAlive(row)) return "end";
    if (due > this.#settings.until) return "cut";
    this.#enable([this.#advance]);
    return "running";
  }

  #enableLateness(now: number, due: number): void {
    const { until } = this.#settings;
    if (due > now && due <= until && due < Number.POSITIVE_INFINITY) this.#enable([this.lateAdvance]);
    if (this.#stalls.length > 0) this.#enable(this.#stalls.filter(({ ms }) => now + ms <= until));
  }

  /**
   * Writes the row after a move to `target`. A move has several outcomes if it chooses `random` values: `branch`
   * selects one, and the result is their number.
   */
  apply(row: Row, move: Move, branch: number, target: Row): number {
    target.set(row);
    this.lastStep = undefined;
    this.lastStoreStep = undefined;
    const { owner, kind } = move;
    if (!owner) return this.#passTime(row, move, target);
    const column = columns.actors + owner.index;
    const value = owner.values[row[column]!]!;
    switch (kind) {
      case "arrive": {
        this.made.arrive = true;
        const receiver = this.nodeAt(move.call!.target);
        if (!receiver) return this.#callStore(value, move, target);
        target[column] = owner.after(value, move);
        return this.#run(receiver, move, branch, target);
      }
      case "lose":
        target[column] = owner.after(value, move);
        return 1;
      case "crash":
        this.made.crash = true;
        target[columns.crash]!++;
        target[column] = owner.after(value, move);
        if (value.state.requests.length > 0) this.#editCallers(target, owner.crashEdit);
        return 1;
      case "fail":
        this.made.fail = true;
        target[columns.fail]!++;
        break;
      case "timer":
        this.made.timer = true;
        break;
    }
    return this.#run(owner, move, branch, target);
  }

  /** Makes a move with one look-up, if `addShortcut` has seen it in an equivalent row. Returns whether it has. */
  takeShortcut(row: Row, move: Move, target: Row): boolean {
    const shortcut = move.shortcuts?.get(row[move.keyColumn]!);
    const time = row[columns.time]!;
    if (shortcut === undefined || (shortcut.time !== time && shortcut.time >= 0)) return false;
    target.set(row);
    target[move.keyColumn] = shortcut.keyValue;
    target[shortcut.ownerColumn] = shortcut.ownerValue;
    return true;
  }

  /** Remembers the only outcome of the move that `apply` has just made, unless it involves other nodes. */
  addShortcut(row: Row, move: Move, target: Row): void {
    const { owner, kind, call } = move;
    if (!owner || target[columns.violation] !== 0 || this.lastStep?.edits.length) return;
    if (kind === "crash" && this.valueOf(row, owner).state.requests.length > 0) return;
    const dependsOnTime = this.lastStep?.dependsOnTime ?? this.lastStoreStep?.readsClock ?? false;
    const ownerColumn = columns.actors + owner.index;
    if (kind === "arrive") move.keyColumn = columns.actors + call!.target;
    else if (kind === "crash" || kind === "fail") move.keyColumn = columns[kind];
    else move.keyColumn = dependsOnTime ? columns.time : columns.violation;
    move.shortcuts ??= new Map();
    move.shortcuts.set(row[move.keyColumn]!, {
      ownerColumn,
      ownerValue: target[ownerColumn]!,
      keyValue: target[move.keyColumn]!,
      time: dependsOnTime ? row[columns.time]! : -1,
    });
  }

  /** A node takes calls once its function has returned. */
  #isDeliverable(row: Row, { kind, call }: Move): boolean {
    const node = kind === "arrive" ? this.nodeAt(call!.target) : undefined;
    return !node || this.valueOf(row, node).state.status === "returned";
  }

  /** As in Node, timers that were `unref`ed fire only while something else is pending. */
  #isKeptAlive(row: Row): boolean {
    return this.nodes.some((node) => {
      const { status, calls, timers } = this.valueOf(row, node).state;
      return status !== "returned" || calls.length > 0 || timers.some(({ hasRef }) => hasRef);
    });
  }

  #passTime(row: Row, move: Move, target: Row): number {
    let time = this.timeOf(row) + move.ms;
    if (move.kind === "advance") {
      time = Number.POSITIVE_INFINITY;
      for (const node of this.nodes) time = Math.min(time, this.valueOf(row, node).due);
    }
    let id = this.#timeIds.get(time);
    if (id === undefined) {
      id = this.#times.push(time) - 1;
      this.#timeIds.set(time, id);
    }
    target[columns.time] = id;
    if (move !== this.#advance) {
      this.made.late = true;
      target[columns.late]!++;
    }
    return 1;
  }

  #callStore(value: ColumnValue, move: Move, target: Row): number {
    const { target: index, request } = move.call!;
    const store = this.stores[index]!;
    const state = target[columns.actors + index]!;
    const now = this.timeOf(target);
    const step = store.step(state, request, now);
    const entry = this.#storeEntries.get(step) ?? this.#entryOf(store, request, step);
    target[columns.actors + index] = entry.state;
    target[columns.actors + move.owner!.index] = move.owner!.after(value, move, entry.answer);
    target[columns.violation] = entry.violation;
    this.lastStoreStep = step;
    return 1;
  }

  #entryOf(store: StoreTable, { method }: Request, step: StoreStep): StoreEntry {
    const assertion = assertionIn(store.name, step.error);
    const violation = assertion ? this.violations.idOf(assertion) : 0;
    const entry = { ...step, answer: this.#answerOf(step.answer), violation };
    this.#storeEntries.set(step, entry);
    if (/^(?:Type|Reference)Error$/.test(Object(step.error).name))
      this.suspectErrors.set(`${store.name}.${method}`, step.error);
    return entry;
  }

  #run(node: NodeColumn, move: Move, branch: number, target: Row): number {
    const steps = node.stepsOf(this.valueOf(target, node), move, this.timeOf(target));
    const step = steps[branch]!;
    target[columns.actors + node.index] = step.value;
    for (let at = 0; at < step.edits.length; at++) this.#editCallers(target, step.edits[at]!);
    if (step.failure) target[columns.violation] = this.violations.idOf(step.failure);
    this.lastStep = step;
    return steps.length;
  }

  #editCallers(row: Row, edit: CallerEdit): void {
    for (const node of this.nodes) {
      const column = columns.actors + node.index;
      row[column] = node.edited(row[column]!, edit);
    }
  }

  #answerOf({ ok, value }: Answer): NumberedAnswer {
    return this.#answers.intern(`${Number(ok)}${value}`, (id) => ({ id, ok, value }));
  }
}
