/** Lets the nodes of a system start in the stages of a `Staging`, confines its faults, and has its ends judged. */
import { cached } from "../../base/support/index.ts";
import type { Violation } from "../outcome/outcome.ts";
import type { Runtime } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import { type DataItem, type RunEnd, type Staging, writeKeyOf } from "../scenario/staging.ts";
import type { ServerTable } from "../servers/index.ts";
import type { Effects } from "./effects.ts";
import { EnabledMoves, type Progress } from "./enabled-moves.ts";
import { Housekeeping } from "./housekeeping.ts";
import { LeftExpiries } from "./left-expiries.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import { columns, faultsIn, type Row } from "./rows.ts";
import { isPackageTimer } from "./timer-keys.ts";
import type { RunningSystem } from "./timer-rounds.ts";

interface StagedSystem extends RunningSystem {
  readonly names: readonly string[];
  readonly servers: readonly (ServerTable | undefined)[];
  readonly effects: Effects | undefined;
  timeOf(row: Row): number;
  viewOf(row: Row, index: number): unknown;
  viewIdOf(row: Row, index: number): number;
}

/** Each list holds all data of the stores. */
const maxCachedData = 32;

const hasFaults = (row: Row): boolean => faultsIn(row) > 0;

export class Stages extends EnabledMoves {
  /** The last row before the first operation. */
  prepared: Row;
  readonly housekeeping: Housekeeping;
  readonly #system: StagedSystem;
  readonly #staging: Staging;
  readonly #runtime: Runtime;
  /** Includes the last node, as a stage of its own. */
  readonly #stages: readonly (readonly NodeColumn[])[];
  readonly #operations: readonly NodeColumn[];
  readonly #last: NodeColumn | undefined;
  /** For each node that does not start at once, the nodes that may start with it. */
  readonly #peers = new Map<NodeColumn, readonly NodeColumn[]>();
  readonly #verdicts = new Map<string, Violation | null>();
  readonly #leftExpiries: LeftExpiries;
  /** The earliest time at which `#noteWrites` has seen a row, by the data in its stores. */
  readonly #dataTimes = new Map<string, number>();
  readonly #writeTimes = new Map<string, number>();
  readonly #data = new Map<string, readonly DataItem[]>();
  readonly #hasUntil: boolean;

  constructor(system: StagedSystem, settings: Settings, staging: Staging, runtime: Runtime) {
    super(system, settings);
    const nodesOf = (names: readonly string[]) => system.nodes.filter(({ name }) => names.includes(name));
    this.#system = system;
    this.#staging = staging;
    this.#runtime = runtime;
    this.prepared = system.newRow();
    this.housekeeping = new Housekeeping(system, settings, this, staging, runtime);
    this.#hasUntil = Number.isFinite(settings.until);
    this.#leftExpiries = new LeftExpiries(system.servers);
    this.#last = system.nodes.find(({ name }) => name === staging.last);
    this.#stages = [...staging.stages.map(nodesOf), ...(this.#last ? [[this.#last]] : [])];
    this.#operations = nodesOf(staging.operations);
    for (const stage of this.#stages) for (const node of stage) this.#peers.set(node, stage);
    for (const node of nodesOf(staging.absent)) this.#peers.set(node, []);
  }

  /** The nodes whose stage has begun, and those that have none. */
  startedIn(row: Row): readonly NodeColumn[] {
    return this.#system.nodes.filter(
      (node) => this.#peers.get(node)?.some((peer) => this.#hasStarted(row, peer)) ?? true,
    );
  }

  /**
   * Whether no operation has started, and `running` is none. All searches of a case must reach the same state before their
   * first operation, so they have no choices until then.
   */
  isPreparing(row: Row, running?: NodeColumn): boolean {
    return !this.#operations.some((node) => node === running || this.#hasStarted(row, node));
  }

  /** Applies the start of a node to a row's counts of faults. */
  renewBudgets(row: Row, node: NodeColumn): void {
    if (!this.#operations.includes(node) || this.#hasStarted(row, node)) return;
    for (const fault of this.#staging.renewedFaults) {
      row[columns.earlierFaults]! += row[columns[fault]]!;
      row[columns[fault]] = 0;
    }
  }

  override list(row: Row): Progress {
    if (!hasFaults(row) && this.#operations.every((node) => this.#hasReturned(row, node)))
      this.#leftExpiries.record(row);
    const started = this.startedIn(row);
    const next = this.#stages.find((stage) => stage.some((node) => !this.#hasReturned(row, node))) ?? [];
    const isNextWaiting = next.some((node) => !started.includes(node));
    const listed = super.list(row, started, isNextWaiting && next[0] !== this.#last);
    const progress = this.#withHousekeeping(row, started, listed);
    const regular = this.moves.slice(0, this.regularCount);
    const isQuiet =
      next[0] === this.#last ? progress !== "running" : regular.every(({ owner, kind }) => !owner && kind !== "elapse");
    const isPreparing = this.isPreparing(row);
    if (!isPreparing && regular.some(({ kind }) => kind === "advance" || kind === "skip")) this.#noteWrites(row);
    if (isQuiet && row[columns.paused] === 0 && isNextWaiting) {
      if (isPreparing && next.some((node) => this.#operations.includes(node))) {
        this.prepared = row.slice();
        this.#staging.onPrepared();
      }
      this.#replace(
        next.flatMap((node) => node.movesOf(node.valueIn(row)).regular),
        [],
      );
      return "running";
    }
    const faults = this.moves.slice(this.regularCount, this.moveCount);
    const own = regular.filter(
      ({ kind, owner, argument }) => kind !== "timer" || !isPackageTimer(owner!.valueIn(row), argument),
    );
    const defersTimers = this.#staging.isSerial && !hasFaults(row) && own.some(({ owner }) => owner);
    if (isPreparing) this.#replace(regular.slice(0, 1), []);
    else
      this.#replace(
        defersTimers ? own : regular,
        faults.filter((move) => this.#allows(row, move)),
      );
    return progress;
  }

  /** The violation of a row in which the run is over. */
  judge(row: Row): Violation | undefined {
    const system = this.#system;
    const views = system.names.flatMap((_, index) => {
      const node = system.nodeAt(index);
      return !node || node === this.#last || this.#operations.includes(node) ? system.viewIdOf(row, index) : [];
    });
    const key = `${system.timeOf(row)} ${hasFaults(row)} ${row[columns.effects]} ${views}`;
    return cached(this.#verdicts, key, () => this.#staging.judge(this.#endOf(row)) ?? null) ?? undefined;
  }

  dataIn(row: Row): readonly DataItem[] {
    const key = `${this.#dataKeyOf(row)}${row[columns.effects]}`;
    if (this.#data.size > maxCachedData) this.#data.clear();
    return cached(this.#data, key, () => this.#staging.dataIn(this.#endOf(row)));
  }

  #endOf(row: Row): RunEnd {
    const system = this.#system;
    const time = system.timeOf(row);
    const indexOf = (name: string) => system.names.indexOf(name);
    const idOf = (store: string) => row[columns.actors + indexOf(store)]!;
    const expiriesOf = (store: string) => {
      const server = system.servers[indexOf(store)];
      const entries = server?.search.entries(server.stateOf(idOf(store)), 0) ?? [];
      return new Map(entries.flatMap(({ name, expiresAt }) => (expiresAt === undefined ? [] : [[name, expiresAt]])));
    };
    return {
      runtime: this.#runtime,
      time,
      writeTimes: this.#writeTimes,
      hasFaults: hasFaults(row),
      timerPaths: [...this.housekeeping.timerPaths.values()],
      skipsRounds: this.housekeeping.skipsRounds,
      effects: system.effects!.listIn(row),
      recordedKinds: system.effects!.recordedKinds,
      serversWithExpiredKeys: hasFaults(row) ? [] : this.#leftExpiries.serversWithExpiredKeys(row, time),
      valueOf: (name) => system.servers[indexOf(name)]?.view(idOf(name), 0) ?? system.viewOf(row, indexOf(name)),
      initialValueOf: (store) => system.viewOf(this.prepared, indexOf(store)),
      expiriesOf,
      countersOf: (store) => system.servers[indexOf(store)]?.search.counterKeys ?? [],
    };
  }

  /** Call it after listing the moves. Once the operations have returned, `housekeeping` decides whether time passes. */
  #withHousekeeping(row: Row, started: readonly NodeColumn[], progress: Progress): Progress {
    const { advance } = this.#system.clock;
    const regular = this.moves.slice(0, this.regularCount);
    const staged = this.#stages.flat().filter((node) => node !== this.#last || started.includes(node));
    if (row[columns.paused] !== 0 || regular.some((move) => move !== advance)) return progress;
    if (!staged.every((node) => this.#hasReturned(row, node))) return progress;
    if (regular.length === 0 || this.#hasUntil || this.#staging.ending === "never") return progress;
    const plan = this.housekeeping.planFor(row, started);
    this.#replace(plan === "end" ? [] : [plan], this.moves.slice(this.regularCount, this.moveCount));
    return plan === "end" ? "end" : "running";
  }

  #dataKeyOf(row: Row): string {
    const system = this.#system;
    let key = "";
    for (const index of system.names.keys()) {
      const id = row[columns.actors + index]!;
      if (!system.nodeAt(index)) key += `${system.servers[index]?.stateOf(id).view ?? id} `;
    }
    return key;
  }

  /** Call it before time passes. */
  #noteWrites(row: Row): void {
    const time = this.#system.timeOf(row);
    const lower = (times: Map<string, number>, key: string) => !(times.get(key)! <= time) && times.set(key, time);
    if (!lower(this.#dataTimes, this.#dataKeyOf(row))) return;
    for (const { place, text, fields } of this.dataIn(row))
      for (const [field, part] of [["", text] as const, ...fields()])
        lower(this.#writeTimes, writeKeyOf(place, field, part));
  }

  #replace(regular: readonly NodeMove[], faults: readonly NodeMove[]): void {
    this.moves.splice(0, this.moves.length, ...regular, ...faults);
    this.regularCount = regular.length;
    this.moveCount = this.moves.length;
  }

  #hasStarted(row: Row, node: NodeColumn): boolean {
    const { state, incarnation } = node.valueIn(row);
    return state.status !== "new" || incarnation > 0;
  }

  #hasReturned(row: Row, node: NodeColumn): boolean {
    return node.valueIn(row).state.status === "returned";
  }

  #allows(row: Row, move: NodeMove): boolean {
    const { kind, owner, call } = move;
    const { clock } = this.#system;
    if (move === clock.furtherAdvance && this.housekeeping.runsAloneIn(row) && !clock.mayExtendDelay(row, true))
      return false;
    const isOperation = owner !== undefined && this.#operations.includes(owner);
    const isAuxiliary = (node: NodeColumn | undefined) => node && this.#peers.has(node);
    const target = call && this.#system.nodeAt(call.target);
    if ((isAuxiliary(owner) && !isOperation) || isAuxiliary(target)) return false;
    if (this.#last && this.#hasStarted(row, this.#last)) return false;
    if (!this.#staging.isRetry) return true;
    if (hasFaults(row) || this.#operations.every((node) => this.#hasReturned(row, node))) return false;
    if (kind === "fail") return isOperation && target !== undefined;
    // The crash of a client that only waits for other nodes is like a lost answer.
    return !isOperation || owner.valueIn(row).calls.some((one) => !this.#system.nodeAt(one.target));
  }
}
