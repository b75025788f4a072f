/** The schedules that a delay-bounded search has yet to run, in the order in which it runs them. */
import { cached } from "../../base/support/index.ts";
import type { StatementSite } from "../runtime/index.ts";
import type { System } from "../system/system.ts";
import { userStatementsAmong } from "../trace/statement-owners.ts";
import { isWrite, type Step } from "../trace/step-changes.ts";

/** Faults are tried first around the writes of the user's own code, then around other writes, and then elsewhere. */
const ranks = { user: 0, package: 2, none: 3 };
export const userRank = ranks.user;
/** What is left of the schedules without delays and faults, in code that polls. */
export const restRank = 1;
export const delayRank = ranks.package;

/** The site of a statement that has arrived. It has a line only early in a search. */
const siteOf = ({ before, move: { kind, owner, call } }: Step): StatementSite | undefined =>
  kind === "arrive" && call!.request.connection
    ? owner!.valueIn(before).state.calls.find((one) => one.call === call!.call)?.site
    : undefined;

function rankOf(system: System, step: Step | undefined, round: readonly Step[]): number {
  if (!step || !isWrite(system, step)) return ranks.none;
  if (!step.move.call!.request.connection) return ranks.user;
  const sites = round.flatMap((one) => siteOf(one) ?? []);
  return userStatementsAmong(sites).has(siteOf(step)!) ? ranks.user : ranks.package;
}

/** The rank of a fault that follows the first `taken` steps of a round. */
export const faultRank = (system: System, round: readonly Step[], taken: number): number =>
  Math.min(rankOf(system, round[taken - 1], round), rankOf(system, round[taken], round));

/**
 * The priority of a schedule whose last delay or fault has this rank. `level` is its sum of delays and faults, and lower
 * levels run first. A row includes its faults, so each state is then first reached with its fewest delays, and a schedule
 * that reaches it again can stop there.
 */
export const priorityByLevel = (level: number, rank: number): number => 4 * level + rank;

/** Without delays any order is complete, so two faults at the user's writes precede one that is elsewhere. */
export const priorityByRank = (parent: number, rank: number): number => parent + [1, 2, 3, 9][rank]!;

/** The order 0, 1/2, 1/4, 3/4, 1/8, …, in which each prefix is spread over the whole list. */
function spread<Item>(items: readonly Item[]): Item[] {
  const order = new Set<Item>();
  for (let parts = 1; order.size < items.length; parts *= 2)
    for (let part = 0; part < parts; part++) order.add(items[Math.floor((part * items.length) / parts)]!);
  return [...order];
}

export class Agenda<Item extends { readonly priority: number }> {
  readonly #items = new Map<number, Item[]>();

  /** The item's priority must not be lower than that of the item that `drain` has yielded last. */
  add(item: Item): void {
    cached(this.#items, item.priority, () => []).push(item);
  }

  has(priority: number): boolean {
    return this.#items.has(priority);
  }

  /** Also yields the items that are added in the meantime. Those of one priority come in order, unless `isSpread`. */
  *drain(isSpread: boolean): Generator<Item> {
    for (let priority = 0; this.#items.size > 0; priority++) {
      if (isSpread) this.#items.set(priority, spread(this.#items.get(priority) ?? []));
      yield* this.#items.get(priority) ?? [];
      this.#items.delete(priority);
    }
  }
}
