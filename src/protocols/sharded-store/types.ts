/** The configurations that the controller publishes, and the answers that clients receive. */
import type { NodeContext } from "lockstep";
import type { Controller, Node } from "./model.ts";

export type Name = Node["name"];

/** A shard's active group, primary first. It is empty until the first move has created the shard. */
export type Placement = NonNullable<Controller["state"]["placements"][number]>;

/** A placement that becomes active once `source` has filled its group. */
export type Move = Placement & { readonly source: Name };

export type ByShard<Item> = { readonly [shard: number]: Item };

export const shardsOf = ({ parameters }: Pick<NodeContext, "parameters">): number[] =>
  Array.from({ length: parameters.Shards }, (_, at) => at + 1);

export const byShard = <Item>(me: Pick<NodeContext, "parameters">, itemOf: (shard: number) => Item): ByShard<Item> =>
  Object.fromEntries(shardsOf(me).map((shard) => [shard, itemOf(shard)]));

export const mapShards = <Item, Other>(items: ByShard<Item>, change: (item: Item) => Other): ByShard<Other> =>
  Object.fromEntries(Object.entries(items).map(([shard, item]) => [shard, change(item)]));

/** The controller's request to the source of a move. `activeEpoch` lets a source that has lost its disk refuse. */
export interface HandOver extends Placement {
  readonly type: "HandOver";
  readonly shard: number;
  readonly activeEpoch: number;
}

/** The controller's answer to `lookup`, `join` and `leave`. */
export interface Configuration {
  readonly type: "configuration";
  readonly members: readonly Name[];
  readonly suspected: readonly Name[];
  readonly placements: ByShard<Placement>;
  readonly moves: ByShard<Move | null>;
}

/** Each shard's primary, as far as it is known. */
export type Routes = ByShard<Name | null>;

export const routesOf = (shards: ByShard<{ readonly group: readonly Name[] }>): Routes =>
  mapShards(shards, ({ group }) => group[0] ?? null);

/** A node's answer to a request. */
export type Answer =
  | { readonly type: "reply"; readonly sequence: number; readonly result: unknown }
  | { readonly type: "redirect"; readonly sequence: number; readonly routes: Routes };
