/**
 * The faults in the idle rounds of one schedule, of which a few are tried after all. The first poll of a stretch may be too
 * long ago to affect what ends the stretch. For example, a lease is free when a rival asks for it only if its holder is
 * paused shortly before, or if the last renewal has failed.
 */
import type { NodeMove } from "../system/node-column.ts";

export interface FoldedFault<Item> {
  readonly item: Item;
  readonly move: NodeMove;
  readonly time: number;
  /** Equal for the same place in different rounds. */
  readonly place: string;
}

export class FoldedFaults<Item> {
  readonly #maxPause: number;
  #faults: FoldedFault<Item>[] = [];

  constructor(maxPause: number) {
    this.#maxPause = maxPause;
  }

  /** A crash is not kept: the state between the last idle round and the next one has its own. */
  add(fault: FoldedFault<Item>): void {
    if (fault.move.kind !== "crash") this.#faults.push(fault);
  }

  /**
   * Call it when a round at this time was not idle. For each place, it returns the earliest pause that can last until then,
   * and the latest of each other fault.
   */
  take(time: number): readonly Item[] {
    const chosen = new Map<string, FoldedFault<Item>>();
    const current = this.#faults.filter(
      ({ move, time: start }) => move.kind !== "freeze" || start + this.#maxPause >= time,
    );
    for (const fault of current) {
      const { kind, argument, owner, ending } = fault.move;
      const key = `${kind} ${argument} ${owner?.index} ${ending?.suffix} ${fault.place}`;
      if (kind !== "freeze" || !chosen.has(key)) chosen.set(key, fault);
    }
    const taken = new Set(chosen.values());
    // A later round may need a later pause, once the chosen ones have ended.
    this.#faults = current.filter((fault) => fault.move.kind === "freeze" && !taken.has(fault));
    return Array.from(taken, ({ item }) => item);
  }
}
