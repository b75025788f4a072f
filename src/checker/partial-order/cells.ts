/**
 * Names the parts of a state that steps can conflict on. A cell has a location, and may have a key within it:
 *
 *     cell                                  location    key
 *     the variable `log` of n1              `3 n1`      none
 *     the entry of n2 in `votes` of n1      `4 n1`      `n2`
 *     all `Vote` messages in flight         `m0`        none
 *     those from n1 to n2                   `m0`        `n1>n2`
 *
 * Two cells overlap if they have the same location, unless they have different keys.
 */
import { cached } from "../../base/support/index.ts";
import type { Message, Model, Network, Variable } from "../../language/ir/index.ts";
import type { Envelope } from "../interpreter/index.ts";

export interface Cell {
  readonly location: string;
  readonly key?: string | undefined;
}

export const nameOf = ({ location, key }: Cell): string => (key === undefined ? location : `${location}[${key}]`);

export const locationOf = ({ id }: Variable, owner: string | undefined): string => `${id} ${owner ?? ""}`;

export const isOfMessages = ({ location }: Cell): boolean => location.startsWith("m");

/** A message type with a sender and a receiver. */
export type Route = Pick<Envelope, "message" | "from" | "to">;

export const cellOfMessages = ({ id }: Message): Cell => ({ location: `m${id}` });

export const cellOf = ({ message, from, to }: Route): Cell => ({ ...cellOfMessages(message), key: `${from}>${to}` });

export const networkOf = ({ networks }: Model, { message }: Route): Network => networks[message.network]!;

const messagesBeside = ({ messages }: Model, { message }: Route): readonly Message[] =>
  messages.filter(({ network }) => network === message.network);

/** The messages that compete with those of `route` for delivery. In a FIFO network, all types share one queue. */
export function channelOf(model: Model, route: Route): readonly Cell[] {
  const messages = networkOf(model, route).discipline === "fifo" ? messagesBeside(model, route) : [route.message];
  return messages.map((message) => cellOf({ ...route, message }));
}

/** The messages that share a capacity with those of `route`. There are none if the network has no capacity. */
export function poolOf(model: Model, route: Route): readonly Cell[] {
  const { capacity, each } = networkOf(model, route);
  if (capacity === undefined) return [];
  return each ? channelOf(model, route) : messagesBeside(model, route).map(cellOfMessages);
}

/** Stores items under cells, and finds them by any overlapping cell. */
export class CellIndex<Item> {
  readonly #locations = new Map<string, Map<string | undefined, Item[]>>();

  add({ location, key }: Cell, item: Item): void {
    const keys = cached(this.#locations, location, () => new Map());
    cached(keys, key, () => []).push(item);
  }

  /** Returns the items of all cells that overlap one of `cells`, each once. */
  overlapping(cells: readonly Cell[]): Item[] {
    const lists = cells.flatMap(({ location, key }) => {
      const keys = this.#locations.get(location);
      if (!keys) return [];
      return key === undefined ? [...keys.values()] : [keys.get(key) ?? [], keys.get(undefined) ?? []];
    });
    return [...new Set(lists.flat())];
  }
}
