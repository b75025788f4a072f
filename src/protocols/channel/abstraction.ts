/** Maps a node's state and packets to those of the model, in which a signed packet is the record of its fields. */
import type { Protocol } from "lockstep";
import { type Frame, type Report, signed } from "./packets.ts";
import type { Connection, State } from "./state.ts";

const byNode =
  (entry: (state: State, node: string) => unknown) =>
  (state: State): object =>
    Object.fromEntries(Object.keys(state.flows).map((node) => [node, entry(state, node)]));

function callOf(connection: Connection | undefined): unknown {
  if (connection?.outgoing) return { Open: [connection.outgoing, connection.written] };
  return connection?.calling ? { Calling: [connection.calling] } : "Closed";
}

export const shows = {
  acked: byNode(({ links }, node) => links[node]?.acked ?? 0),
  queue: byNode(({ links }, node) => links[node]?.queue ?? []),
  received: byNode(({ links }, node) => links[node]?.received ?? 0),
  inbox: byNode(({ mailbox }, node) => mailbox.filter(({ source }) => source === node).map(({ text }) => text)),
  posted: byNode(({ flows }, node) => flows[node]!.posted),
  confirmed: byNode(({ flows }, node) => flows[node]!.confirmed),
  outgoing: byNode(({ connections }, node) => callOf(connections[node])),
  incoming: byNode(({ connections }, node) => connections[node]?.incoming ?? null),
};

const reportOf = ({ session, frames }: Report) => ({ report: { SignedReport: [session, frames] } });

export const messages: Protocol["messages"] = {
  Resume: reportOf,
  Ack: reportOf,
  Data: ({ session, sequence, item }: Frame) => ({ frame: { SignedFrame: [session, sequence, item] } }),
};

/** The model's attacker forges only what it has overheard, so signing the same fields gives the packet that it copied. */
export const forgery: Protocol["forgery"] = ({ frame, report }) => {
  const [session, number, item] = frame?.SignedFrame ?? report.SignedReport;
  return signed(frame ? { session, sequence: number, item } : { session, frames: number });
};
