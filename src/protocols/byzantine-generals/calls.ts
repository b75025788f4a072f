/**
 * The tree of recursive calls of OM(m) (§3). Each lieutenant fills the tree with the values it receives and reduces it
 * to one order.
 */
import type { NodeContext } from "lockstep";
import type { General } from "./model.ts";

export type Order = "Attack" | "Retreat";
type Name = General["name"];
/** Identifies a recursive call by the lieutenants that relayed its value: none for OM(m), m for OM(0). */
export type Call = readonly Name[];
/** The value that a lieutenant received from the commander of each call, indexed by `keyOf`. */
export type Values = { readonly [call: string]: Order };

export const keyOf = (call: Call): string => call.reduce((key, name) => `${key} via ${name}`, "order");
export const isInnermost = (call: Call, { parameters }: NodeContext<General>): boolean => call.length === parameters.M;
export const commanderOf = (call: Call, { nodes }: NodeContext<General>): Name => call.at(-1) ?? nodes.General[0]!;
export const isCommander = (me: NodeContext<General>): boolean => me.name === commanderOf([], me);

/** The lieutenants of a call, excluding this node. */
export const othersIn = (call: Call, me: NodeContext<General>): readonly Name[] =>
  me.peers.filter((name) => name !== commanderOf([], me) && !call.includes(name));

/** The calls in which this node is a lieutenant: OM(m) and every nested call that another general commands. */
export function callsOf(me: NodeContext<General>): readonly Call[] {
  const calls: Call[] = [[]];
  for (const call of calls)
    if (!isInnermost(call, me)) for (const other of othersIn(call, me)) calls.push([...call, other]);
  return calls;
}

/** Whether `call` is one of `callsOf(me)`. A traitor can send an arbitrary call. */
export const takesPart = (call: Call, me: NodeContext<General>): boolean =>
  call.length <= me.parameters.M && call.every((name, at) => othersIn(call.slice(0, at), me).includes(name));

/**
 * The value that a lieutenant uses for a call. In OM(0), step (2), it is the value received from the commander. In
 * OM(m), step (3), it is the majority of that value and the values obtained from the other lieutenants through OM(m −
 * 1).
 */
export function resultOf(call: Call, values: Values, me: NodeContext<General>): Order {
  const own = values[keyOf(call)]!;
  if (isInnermost(call, me)) return own;
  return majority([own, ...othersIn(call, me).map((other) => resultOf([...call, other], values, me))]);
}

/** The majority order, or RETREAT if there is no majority. */
const majority = (orders: readonly Order[]): Order =>
  2 * orders.filter((order) => order === "Attack").length > orders.length ? "Attack" : "Retreat";
