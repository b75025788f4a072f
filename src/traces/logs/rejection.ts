/**
 * Explains why a log was not accepted: the longest prefixes that the model allows, the events that cannot follow them,
 * and what in the model prevents each one.
 */

import type { Span } from "../../base/source/index.ts";
import type { Refusal } from "../../checker/interpreter/index.ts";
import { type Item, isTimedBefore } from "./log/items.ts";
import type { Matches, Mismatch } from "./matcher.ts";
import type { Moves } from "./moves.ts";
import type { LogSearch } from "./prepare-search.ts";
import type { SearchNode } from "./search-node.ts";

export interface BlockedEvent {
  readonly node: string;
  readonly item: Item;
  /** The source location of the model action that the event names. */
  readonly source?: Span;
  /** Why no step can ever match, for example an unknown action or a value of the wrong type. */
  readonly problem?: string;
  readonly refusals: readonly Refusal[];
  /** Set if the received message is not in flight and the most similar in-flight messages cannot be received either. */
  readonly nearest?: Matches["nearest"];
  /** Steps that the model can take, with their differences from the event, closest first. */
  readonly mismatches: readonly Mismatch[];
}

export interface Prefix {
  /** The search node at which the search got stuck. */
  readonly from: SearchNode;
  /** The first search nodes reached from there by advancing the other nodes. */
  readonly onward: readonly SearchNode[];
  /** The number of events matched. */
  readonly explained: number;
  /** For each node, the sequence number of its last matched event. */
  readonly reached: readonly { readonly node: string; readonly event: number }[];
  readonly blocked: readonly BlockedEvent[];
  /** Nodes that are waiting for a blocked node. */
  readonly held: readonly { readonly node: string; readonly by: string }[];
}

export interface Rejection {
  /** Ordered longest first. */
  readonly prefixes: readonly Prefix[];
  /** Set if every event was matched but the final state is invalid. */
  readonly unfinished?: string;
}

const maxShown = 4;
const maxOnward = 30;

export function explainRejection({ moves, local, result, values }: LogSearch): Rejection {
  const ids = new Set(moves.machine.model.messages.length > 0 || local ? [] : values.loggedNames().values());
  const groups = new Map<string, Prefix[]>();
  for (const searchNode of result.stuck) {
    const group = groups.get(searchNode.positions.join()) ?? [];
    group.push(prefix(moves, local, searchNode, ids));
    groups.set(searchNode.positions.join(), group);
  }
  const prefixes = [...groups.values()].flatMap((group) => group.sort(byReason).slice(0, 1));
  return {
    prefixes: prefixes.sort((one, other) => other.explained - one.explained),
    ...(result.unfinished === undefined ? {} : { unfinished: result.unfinished }),
  };
}

/**
 * Orders prefixes by usefulness: longest first, then by how close a blocked event is to a model step, then by fewest
 * silent steps, since those that did not help only obscure the cause.
 */
function byReason(one: Prefix, other: Prefix): number {
  const distance = ({ blocked }: Prefix) => Math.min(...blocked.map(distanceOf));
  return other.explained - one.explained || distance(one) - distance(other) || one.from.silent - other.from.silent;
}

const distanceOf = ({ mismatches }: BlockedEvent): number =>
  Math.min(...mismatches.map(({ differences }) => differences.length), 1000);

/**
 * Extends a stuck search node by all events that can still be matched without the blocked ones, and explains those that
 * are blocked.
 */
function prefix(moves: Moves, local: boolean, stuck: SearchNode, ids: ReadonlySet<string>): Prefix {
  const { header } = moves.context;
  const refused = new Set<number>();
  let searchNode = stuck;
  const onward: SearchNode[] = [];
  if (local)
    for (let going = true; going; ) {
      going = false;
      for (const node of moves.ready(searchNode)) {
        if (refused.has(node)) continue;
        const [next] = moves.explain(searchNode, node);
        if (next) {
          searchNode = { ...next };
          searchNode.before = undefined;
          if (onward.length < maxOnward) onward.push(searchNode);
          going = true;
          break;
        }
        refused.add(node);
      }
    }
  const blocked: BlockedEvent[] = [];
  const held: { node: string; by: string }[] = [];
  for (const [node, name] of header.nodes.entries()) {
    const item = moves.next(searchNode, node);
    if (!item) continue;
    const by = moves.blockingNode(searchNode, node, item) ?? nodeWithEarlierEvent(moves, searchNode, item, ids);
    if (by !== undefined) held.push({ node: name, by });
    else blocked.push(explainBlocked(moves, searchNode, name, item));
  }
  const reached = header.nodes.map((node, at) => ({ node, event: searchNode.reached[at] ?? 0 }));
  // A message that is not yet in flight is a weaker explanation than an enabled step that differs.
  const weight = ({ mismatches, problem }: BlockedEvent) => (problem !== undefined || mismatches.length > 0 ? 0 : 1);
  const sorted = blocked.sort((one, other) => weight(one) - weight(other) || one.item.line - other.item.line);
  return { from: stuck, onward, explained: searchNode.explained, reached, blocked: sorted, held };
}

/**
 * Returns a node that has an earlier line about one of the item's ids behind its own blocked event. The item, such as
 * the payment of an order whose creation is still waiting, then fails only as a consequence. `ids` are in JSON.
 */
function nodeWithEarlierEvent(
  moves: Moves,
  { positions }: SearchNode,
  item: Item,
  ids: ReadonlySet<string>,
): string | undefined {
  const { header, items } = moves.context;
  const argumentsOf = (one: Item) =>
    Object.values((one.kind === "event" && one.event.args) || {}).map((value) => JSON.stringify(value));
  const own = argumentsOf(item).filter((value) => ids.has(value));
  if (own.length === 0 || item.kind !== "event" || item.time === undefined) return undefined;
  return header.nodes.find((name, node) => {
    for (let position = positions[node]! + 1; name !== item.event.node; position++) {
      const other = items.at(node, position);
      if (!other || other.line >= item.line || isTimedBefore(item, other)) break;
      if (argumentsOf(other).some((value) => own.includes(value))) return true;
    }
    return false;
  });
}

export function explainBlocked(
  moves: Pick<Moves, "match" | "machine">,
  searchNode: SearchNode,
  node: string,
  item: Item,
): BlockedEvent {
  if (item.kind === "gap")
    return { node, item, refusals: [], mismatches: [], problem: "no sequence of model steps can fill this gap" };
  const { refusals, mismatches, problem, nearest: others } = moves.match(searchNode, item, true);
  const name = item.kind === "event" ? item.event.action : item.fault.fault;
  const { model } = moves.machine;
  const action =
    refusals[0]?.label.action ??
    mismatches[0]?.steps[0]?.label.action ??
    model.actions.find((one) => one.name === name);
  return {
    node,
    item,
    ...(action ? { source: action.span } : {}),
    ...(problem === undefined ? {} : { problem }),
    ...(others ? { nearest: others } : {}),
    ...selectReasons(refusals, mismatches),
  };
}

/** Removes duplicate reasons, and keeps only the first few reasons and the closest mismatches. */
export function selectReasons(
  refusals: readonly Refusal[],
  mismatches: readonly Mismatch[],
): Pick<BlockedEvent, "refusals" | "mismatches"> {
  const distinctRefusals = refusals.filter(
    (one, at) => refusals.findIndex((other) => other.reason === one.reason) === at,
  );
  const texts = mismatches.map(({ differences }) => JSON.stringify(differences));
  const different = mismatches.filter((_, at) => texts.indexOf(texts[at] ?? "") === at);
  const nearest = different.sort((one, other) => one.differences.length - other.differences.length);
  return { refusals: distinctRefusals.slice(0, maxShown), mismatches: nearest.slice(0, maxShown) };
}
