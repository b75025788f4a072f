/** Selects the ways in which one system merges equivalent states, and restarts the search if that choice must change. */

import { clockReadCount, type NodeOptions } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import { type Learned, Replan, type SearchPlan } from "../scenario/search-plan.ts";
import { CollectionOrders } from "../stores/index.ts";
import type { NodeColumn } from "./node-column.ts";

/** Merging requests needs the inspector and an assumption, so it starts when a node has this many states with several. */
const maxOverlappingStates = 1500;

export class Reductions {
  readonly orders: CollectionOrders;
  readonly #plan: SearchPlan;
  readonly #isReduced: boolean;
  readonly #mergesIdle: boolean;
  readonly #mergesRequests: boolean;
  readonly #mayShiftTime: boolean;
  readonly #clockReads = clockReadCount();
  #hasShiftedTime = false;

  constructor(settings: Settings, plan: SearchPlan, learned: Learned, isReduced: boolean) {
    const { mergeIdle, reduce, until, faultsUntil } = settings;
    this.orders = new CollectionOrders(learned.orderedStores, isReduced && reduce !== false);
    this.#plan = plan;
    this.#isReduced = isReduced;
    this.#mergesIdle = isReduced && mergeIdle;
    this.#mergesRequests = isReduced && plan.mergesRequests === "now";
    this.#mayShiftTime = this.#mergesIdle && !plan.isClockRead && !Number.isFinite(Math.min(until, faultsUntil));
  }

  /** Whether the data of nodes is inspected. */
  get readsHeap(): boolean {
    return this.#mergesIdle || this.#mergesRequests;
  }

  /** Whether a path of rows may differ from what its steps really do, so that a trace must be taken again. */
  get hasMerged(): boolean {
    return this.readsHeap || this.orders.hasMerged;
  }

  nodeOptions(): Pick<NodeOptions, "mergeIdle" | "lanes"> {
    return { mergeIdle: this.#mergesIdle, lanes: this.#mergesRequests ? new Map() : undefined };
  }

  /** If nothing reads the clock, only the distances to the timers matter. */
  shiftsTime(): boolean {
    this.verify();
    this.#hasShiftedTime = this.#mayShiftTime && clockReadCount() === this.#clockReads;
    return this.#hasShiftedTime;
  }

  afterStep(nodes: readonly NodeColumn[]): void {
    if (!this.#isReduced || this.#plan.mergesRequests !== "later") return;
    if (nodes.every(({ table }) => table.statistics.overlappingStates < maxOverlappingStates)) return;
    throw new Replan({ mergesRequests: "now" });
  }

  verify(): void {
    if (this.#hasShiftedTime) this.requireUnreadClock();
  }

  /** Throws `Replan` if the plan assumes that nothing reads the clock, and something has. */
  requireUnreadClock(): void {
    if (this.#plan.isClockRead || clockReadCount() === this.#clockReads) return;
    throw new Replan({ isClockRead: true });
  }
}
