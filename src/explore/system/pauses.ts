/**
 * The fault `pause`. A paused node takes no step, while the clock and the other nodes go on. A step of a node includes
 * sending its next calls, so those are held too: a real process can stop between a check and the call that it guards. A
 * request that a server has already begun goes on.
 *
 * A rival can arrive at any time. So during a pause, the starts and requests that are pending may be *deferred* until a
 * lease has run out. The pause lasts at least that long. The holder may need some timers to get to the step at which it
 * pauses, so starts may also be held before a pause. That pause then needs a lease in a store, or the run just stops.
 *
 * A pause begins only where it holds an enabled step, and ends only after time has passed. Other pauses would repeat
 * orders that the search has anyway.
 */
import { Interner } from "../../base/row-search/index.ts";
import { abandoned } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { ServerTable } from "../servers/index.ts";
import { Move } from "./moves.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import { isServed } from "./pending-calls.ts";
import { columns, type Row } from "./rows.ts";
import { shortlyBefore } from "./stored-deadlines.ts";
import { isPackageTimer } from "./timer-keys.ts";

interface Pause {
  /** The index of the node among the stores and nodes. */
  readonly node: number;
  readonly start: number;
  /** It is the same for all pauses of a row, except those that have begun after it. */
  readonly deferral?: Deferral | undefined;
}

export interface Deferral {
  readonly until: number;
  /** Whether a store shows a lease. Otherwise a node may have one in its memory. */
  readonly hasLease: boolean;
}

/** The number of timers for which starts wait before a pause. */
export const maxHeldTimers = 5;

export class Pauses {
  /** Whether starts have waited for `maxHeldTimers`, and could have waited for more. */
  hasLimitedStarts = false;
  readonly #servers: readonly (ServerTable | undefined)[];
  readonly #nodes: readonly NodeColumn[];
  readonly #settings: Settings;
  /** The values of the column `paused`. Number 0 is the empty list. */
  readonly #lists = new Interner<readonly Pause[]>();
  readonly #freezes: readonly NodeMove[];
  readonly #resumes: readonly NodeMove[];

  /** `servers` has an item for each store. */
  constructor(servers: readonly (ServerTable | undefined)[], nodes: readonly NodeColumn[], settings: Settings) {
    this.#servers = servers;
    this.#nodes = nodes;
    this.#settings = settings;
    this.#idOf([]);
    this.#freezes = nodes.map(({ index }) => new Move<NodeColumn>("freeze", undefined, undefined, index));
    this.#resumes = nodes.map(({ index }) => new Move<NodeColumn>("resume", undefined, undefined, index));
  }

  hasBudget(row: Row): boolean {
    return row[columns.pause]! < (this.#settings.faults.pause ?? 0);
  }

  /** The time at which a node's pause began. Undefined if it is not paused. */
  startOf(row: Row, node: number): number | undefined {
    return this.#pausesIn(row).find((pause) => pause.node === node)?.start;
  }

  /** Whether a move waits for a paused node, or is deferred. */
  isHeld(row: Row, move: NodeMove): boolean {
    return this.#pausesIn(row).some(
      ({ node, deferral }) => this.wouldHold(row, node, move) || (deferral && this.mayDefer(row, move, deferral)),
    );
  }

  /**
   * Whether a move is a start, or a client's request to a node, that can wait. A node that is serving another one is no
   * client. Unless there is a lease, a request cannot wait beyond its sender's timer, whose timeout would be a second fault.
   */
  mayDefer(row: Row, { kind, owner, call }: NodeMove, { until, hasLease }: Deferral): boolean {
    if (kind !== "arrive" && kind !== "lose") return kind === "start";
    if (call!.target < this.#servers.length || call!.phase !== "sent") return false;
    const { timers } = owner!.valueIn(row).loop;
    return (
      (hasLease || (call!.call !== abandoned && timers.every(({ due }) => due > until))) &&
      this.#nodes.every((node) => node.valueIn(row).calls.every((one) => one.target !== owner!.index || !isServed(one)))
    );
  }

  /** Whether the starts of a row without a pause may wait for one more timer. Those of packages are not worth it. */
  mayHoldStarts(row: Row): boolean {
    const hasOwnTimer = this.#nodes.some((node) => {
      const value = node.valueIn(row);
      return value.loop.timers.some(({ timer }) => !isPackageTimer(value, timer));
    });
    if (!hasOwnTimer || !this.hasBudget(row)) return false;
    this.hasLimitedStarts ||= row[columns.heldStarts] === maxHeldTimers;
    return row[columns.heldStarts]! < maxHeldTimers;
  }

  /** Applies a `defer` move to a row in a pause. The deferral must not end after `endIn`. */
  defer(row: Row, deferral: Deferral): void {
    row[columns.paused] = this.#idOf(this.#pausesIn(row).map((pause) => ({ ...pause, deferral })));
  }

  /** Call it after the clock has moved. */
  endDeferral(row: Row, now: number): void {
    if (this.#deferralEndIn(row) <= now)
      row[columns.paused] = this.#idOf(this.#pausesIn(row).map(({ node, start }) => ({ node, start })));
  }

  /** Whether a move would wait if this node were paused. */
  wouldHold(row: Row, node: number, { kind, owner, call }: NodeMove): boolean {
    if (kind !== "arrive") return kind !== "lose" && owner?.index === node;
    const { target, request } = call!;
    if (target === node) return true;
    if (owner!.index !== node || call!.call === abandoned) return false;
    if (!request.connection) return true;
    const session = this.#servers[target]!.sessionOf(row[columns.actors + target]!, request.connection);
    return request.method === "send" && session?.resumesAt === undefined;
  }

  /** The pauses that can begin. One that would hold none of the `enabled` moves is left for a later row. */
  freezesIn(row: Row, enabled: readonly NodeMove[], now: number): readonly NodeMove[] {
    if (now >= this.#settings.until) return [];
    return this.#freezes.filter(({ argument: node }, at) => {
      const hasStarted = this.#nodes[at]!.valueIn(row).state.status !== "new";
      return hasStarted && enabled.some((move) => this.wouldHold(row, node, move));
    });
  }

  /** The pauses that can end. One in which no time has passed would only reorder steps. */
  resumesIn(row: Row, now: number): readonly NodeMove[] {
    if (Number.isFinite(this.#deferralEndIn(row))) return [];
    return this.#resumes.filter(({ argument }) => (this.startOf(row, argument) ?? now) < now);
  }

  /** The time by which the first pause, or a deferral, must end. It may be infinite. */
  endIn(row: Row): number {
    const { maxPause, until } = this.#settings;
    const ends = this.#pausesIn(row).map(({ start }) => Math.min(start + maxPause, until));
    return Math.min(this.#deferralEndIn(row), ...ends);
  }

  /** The next time at which a lease of unknown length may have run out within the first pause. */
  leaseEndIn(row: Row, now: number): number {
    return shortlyBefore(this.endIn(row), Math.min(...this.#pausesIn(row).map(({ start }) => start)), now);
  }

  /** The next time at which a timer is due or a pause must end. The clock passes the timers of a paused node. */
  dueAfter(row: Row, now: number): number {
    const dues = this.#nodes.map((node) => {
      const { due, loop } = node.valueIn(row);
      if (this.startOf(row, node.index) === undefined) return due;
      return loop.timers.find((timer) => !timer.isPrompt && timer.due > now)?.due ?? Number.POSITIVE_INFINITY;
    });
    return Math.min(this.endIn(row), ...dues);
  }

  /** Applies a `freeze` or `resume` move to a row. */
  apply(row: Row, { kind, argument: node }: NodeMove, now: number): void {
    const pauses = this.#pausesIn(row).filter((pause) => pause.node !== node);
    if (kind === "freeze") {
      row[columns.pause]!++;
      row[columns.heldStarts] = 0;
      pauses.push({ node, start: now });
    }
    row[columns.paused] = this.#idOf(pauses.sort((one, other) => one.node - other.node));
  }

  #deferralEndIn(row: Row): number {
    return this.#pausesIn(row).find(({ deferral }) => deferral)?.deferral?.until ?? Number.POSITIVE_INFINITY;
  }

  #pausesIn(row: Row): readonly Pause[] {
    return this.#lists.values[row[columns.paused]!]!;
  }

  #idOf(pauses: readonly Pause[]): number {
    const key = pauses
      .map(({ node, start, deferral }) => `${node} ${start} ${deferral?.until} ${deferral?.hasLease}`)
      .join();
    return this.#lists.idOf(key, () => pauses);
  }
}
