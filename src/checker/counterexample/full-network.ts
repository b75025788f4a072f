/** Describes a send to a full network, for reports: which network, its contents, and how to fix the model. */

import { positionAt } from "../../base/source/index.ts";
import type { Model, Network } from "../../language/ir/index.ts";
import { createMachine, type Failure } from "../interpreter/index.ts";
import { arrow } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export interface FullNetwork {
  /** The network's declaration in source syntax: `network fifo capacity 2 each carries Ask`. */
  readonly declaration: string;
  /** The line of the declaration. Absent if the model uses the default network. */
  readonly line?: number;
  readonly capacity: number;
  /** The message that did not fit. */
  readonly refused: string;
  /** The messages that use up the capacity. With `each`, only those that share it with the refused message. */
  readonly inFlight: readonly string[];
  /** The declaration with the possible `overflow` clauses added. */
  readonly remedy: string;
  readonly choices: Readonly<Record<"block" | "drop" | "bound", string>>;
}

const choices: FullNetwork["choices"] = {
  block: "the sender waits until there is space",
  drop: "the message is lost",
  bound: "the search does not follow this step",
};

/** Returns undefined unless the failure is a network overflow. */
export function fullNetworkOf({ overflow }: Failure, model: Model): FullNetwork | undefined {
  if (!overflow) return undefined;
  const { network, refused, held } = overflow;
  const show = valueFormatter(createMachine(model));
  const head = `network ${network.discipline} capacity ${network.capacity}${network.each ? " each" : ""}`;
  const carries = carriesClause(network, model);
  const isDefault = network.span === model.messages[0]?.span;
  return {
    declaration: head + carries,
    ...(isDefault ? {} : { line: positionAt(network.span.source, network.span.start).line }),
    capacity: network.capacity!,
    refused: arrow(refused, [refused.to], show),
    inFlight: held.map(
      ({ envelope, count }) => arrow(envelope, [envelope.to], show) + (count > 1 ? ` × ${count}` : ""),
    ),
    remedy: `${head} overflow block | drop | bound${carries}`,
    choices,
  };
}

function carriesClause({ id }: Network, { networks, messages }: Model): string {
  const names = messages.filter(({ network }) => network === id).map(({ name }) => name);
  return networks.length > 1 ? ` carries ${names.join(", ")}` : "";
}

/** The hint as a single line, for JSON and MCP. */
export const fullNetworkHint = ({ remedy, choices: { block, drop, bound } }: FullNetwork): string =>
  `raise the capacity, or declare what happens when the network is full: \`${remedy}\` (block: ${block}; drop: ${drop}; bound: ${bound})`;
