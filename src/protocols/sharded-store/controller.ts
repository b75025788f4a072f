/**
 * The controller. It places every shard on the ring of the members that answer its heartbeats, and numbers each move with
 * an epoch. It takes no part in reads and writes.
 */
import { isSame, type NodeContext, type Process, rules, type Turn } from "lockstep";
import type { Controller } from "./model.ts";
import { successors } from "./ring.ts";
import {
  type ByShard,
  byShard,
  type Configuration,
  type HandOver,
  type Move,
  mapShards,
  type Name,
  shardsOf,
} from "./types.ts";

export interface ControllerState extends Omit<Configuration, "type"> {
  /** The nodes of each pending move that have reported that they are filled. */
  readonly filled: ByShard<readonly Name[]>;
}

interface Extensions {
  readonly state: ControllerState;
  readonly disk: Pick<ControllerState, "members" | "placements" | "moves">;
  readonly inputs:
    | { readonly type: "join" | "leave" | "suspect"; readonly node: Name }
    | { readonly type: "lookup" | "heartbeat" | "rebalance" };
  readonly sends: (Configuration | HandOver) & { readonly to: string };
}

type ControllerTurn = Turn<Controller, Extensions>;
type Parameters = NodeContext["parameters"];

/** The group that the ring assigns to a shard. It is smaller than `Replicas` if there are too few live members. */
export function groupFor(shard: number, { members, suspected }: Omit<Configuration, "type">, parameters: Parameters) {
  const live = members.filter((node) => !suspected.includes(node));
  return successors(shard, parameters.Shards, live).slice(0, parameters.Replicas);
}

export const controller: Process<Controller, Extensions> = {
  recover: (disk, me) => ({
    members: me.nodes.Node.slice(0, me.parameters.Founders),
    placements: byShard(me, () => ({ epoch: 0, group: [] })),
    moves: byShard(me, () => null),
    ...disk,
    suspected: [],
    filled: byShard(me, () => []),
  }),

  step: rules<Controller, Extensions>({
    lookup: (turn, { from }) => describe(turn, from),

    join(turn, { from, node }) {
      const members = turn.me.nodes.Node.filter((other) => other === node || turn.state.members.includes(other));
      setMembers(turn, members, from);
    },

    leave(turn, { from, node }) {
      const members = turn.state.members.filter((other) => other !== node);
      setMembers(turn, members, from);
    },

    /** A false suspicion only causes needless moves. */
    suspect(turn, { node }) {
      turn.update({ suspected: [...turn.state.suspected, node].sort() });
      rebalance(turn);
    },

    Report(turn, { from, filled }) {
      const before = turn.state;
      for (const shard of shardsOf(turn.me)) countFilled(turn, shard, from, filled[shard]!);
      if (before.suspected.includes(from)) {
        turn.update({ suspected: before.suspected.filter((node) => node !== from) });
        rebalance(turn);
      }
      if (turn.state.placements !== before.placements) publish(turn);
      turn.later({ type: "suspect", node: from, after: "silence" });
    },

    heartbeat(turn) {
      publish(turn);
      for (const shard of shardsOf(turn.me)) requestHandOver(turn, shard);
      turn.later({ type: "heartbeat", after: "heartbeat" });
    },

    rebalance,
    start: begin,
    restart: begin,
  }),

  shows: { moves: ({ moves }) => mapShards(moves, (move) => move && { epoch: move.epoch, group: move.group }) },

  status: ({ members, suspected, moves }, me) => ({
    members,
    suspected,
    moving: shardsOf(me).filter((shard) => moves[shard]),
  }),
};

function begin(turn: ControllerTurn): void {
  rebalance(turn);
  for (const node of turn.me.nodes.Node) turn.later({ type: "suspect", node, after: "startup" });
  turn.later({ type: "heartbeat", after: "heartbeat" });
}

/** Nodes answer with a `Report`, so sending this periodically is both the retransmission and the heartbeat. */
const publish = ({ state, me, send }: ControllerTurn) =>
  send({ type: "Configure", to: me.nodes.Node, placements: state.placements });

function requestHandOver({ state, send }: ControllerTurn, shard: number): void {
  const move = state.moves[shard];
  if (!move) return;
  const { epoch, group, source } = move;
  send({ type: "HandOver", to: source, shard, epoch, group, activeEpoch: state.placements[shard]!.epoch });
}

function describe({ state: { members, suspected, placements, moves }, send }: ControllerTurn, client: string): void {
  send({ type: "configuration", to: client, members, suspected, placements, moves });
}

/** The last member cannot leave. */
function setMembers(turn: ControllerTurn, members: readonly Name[], client: string): void {
  if (members.length > 0 && !isSame(members, turn.state.members)) {
    turn.keep({ members });
    rebalance(turn);
  }
  describe(turn, client);
}

/** Starts the next move that is needed, and schedules the one after it. Moves of different shards overlap. */
function rebalance(turn: ControllerTurn): void {
  const [next, ...rest] = shardsOf(turn.me).flatMap((shard) => {
    const move = neededMove(shard, turn.state, turn.me.parameters);
    return move ? [{ shard, move }] : [];
  });
  if (!next) return;
  setMove(turn, next.shard, next.move);
  requestHandOver(turn, next.shard);
  if (rest.length > 0) turn.later({ type: "rebalance", after: 1 });
}

/** The move that brings a shard to its group. There is none if it is there or on its way, or if no replica is live. */
function neededMove(shard: number, state: ControllerState, parameters: Parameters): Move | null {
  const { epoch, group: active } = state.placements[shard]!;
  const move = state.moves[shard];
  const group = groupFor(shard, state, parameters);
  const isLive = (node: Name) => !state.suspected.includes(node);
  const isOnCourse = move ? isSame(move.group, group) && isLive(move.source) : isSame(active, group);
  // Only the active group is sure to have every answered command. A new shard is empty, so its primary creates it.
  const source = (epoch === 0 ? group : active).find(isLive);
  if (isOnCourse || !source || group.length === 0) return null;
  return { epoch: (move?.epoch ?? epoch) + 1, group, source };
}

/** Activates the group of a pending move once all its nodes are filled. */
function countFilled(turn: ControllerTurn, shard: number, node: Name, epoch: number): void {
  const { placements, moves, filled } = turn.state;
  const move = moves[shard];
  if (move?.epoch !== epoch) return;
  const nodes = move.group.filter((other) => other === node || filled[shard]!.includes(other));
  turn.update({ filled: { ...filled, [shard]: nodes } });
  if (nodes.length < move.group.length) return;
  turn.keep({ placements: { ...placements, [shard]: { epoch, group: move.group } } });
  setMove(turn, shard, null);
}

function setMove(turn: ControllerTurn, shard: number, move: Move | null): void {
  turn.keep({ moves: { ...turn.state.moves, [shard]: move } });
  turn.update({ filled: { ...turn.state.filled, [shard]: [] } });
}
