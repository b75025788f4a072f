/**
 * The fault `pause` (decision 0084). A paused node takes no step, while the clock and the other nodes go on. A step of a
 * node includes sending its next calls, so those are held too: a real process can stop between a check and the call that
 * it guards. A request that a server has already begun goes on.
 */
import { Interner } from "../../base/row-search/index.ts";
import { abandoned } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { ServerTable } from "../servers/index.ts";
import { Move } from "./moves.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import { columns, type Row } from "./rows.ts";

interface Pause {
  /** The index of the node among the stores and nodes. */
  readonly node: number;
  readonly start: number;
}

export class Pauses {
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

  /** The time at which a node's pause began. Undefined if it is not paused. */
  startOf(row: Row, node: number): number | undefined {
    return this.#pausesIn(row).find((pause) => pause.node === node)?.start;
  }

  /** Whether a move waits for a paused node. */
  isHeld(row: Row, move: NodeMove): boolean {
    return this.#pausesIn(row).some(({ node }) => this.wouldHold(row, node, move));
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
      const hasStarted = this.#nodes[at]!.values[row[columns.actors + node]!]!.state.status !== "new";
      return hasStarted && enabled.some((move) => this.wouldHold(row, node, move));
    });
  }

  /** The pauses that can end. One in which no time has passed would only reorder steps. */
  resumesIn(row: Row, now: number): readonly NodeMove[] {
    return this.#resumes.filter(({ argument }) => (this.startOf(row, argument) ?? now) < now);
  }

  /** The time by which the first pause must end, or infinity. */
  endIn(row: Row): number {
    const { maxPause, until } = this.#settings;
    return Math.min(...this.#pausesIn(row).map(({ start }) => Math.min(start + maxPause, until)));
  }

  /** The next time at which a timer is due or a pause must end. The clock passes the timers of a paused node. */
  dueAfter(row: Row, now: number): number {
    const dues = this.#nodes.map((node) => {
      const { due, loop } = node.values[row[columns.actors + node.index]!]!;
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
      pauses.push({ node, start: now });
    }
    row[columns.paused] = this.#idOf(pauses.sort((one, other) => one.node - other.node));
  }

  #pausesIn(row: Row): readonly Pause[] {
    return this.#lists.values[row[columns.paused]!]!;
  }

  #idOf(pauses: readonly Pause[]): number {
    return this.#lists.idOf(pauses.map(({ node, start }) => `${node} ${start}`).join(), () => pauses);
  }
}
