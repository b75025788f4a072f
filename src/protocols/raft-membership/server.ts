/** The rules that every server follows under membership changes, from §4.1 and §4.2 of the thesis. */
import { becomeLeader } from "../raft/election.ts";
import { configurationAt, lastIndexOf } from "../raft/log.ts";
import { isMajority } from "../raft/state.ts";
import type { Configuration, Rules, ServerMe, ServerParts, ServerState, Turn } from "../raft/types.ts";
import { completeChange, isOutside, reconfigure, type Status } from "./changes.ts";

export interface Membership {
  readonly inputs:
    | { readonly type: "reconfigure"; readonly members: readonly string[] }
    | { readonly type: "addServer" | "removeServer"; readonly server: string }
    | { readonly type: "silence" };
  readonly sends: {
    readonly type: "membership";
    readonly to: string;
    readonly status: Status;
    readonly leader?: string | null;
  };
}

/**
 * §4.1: the latest configuration in the log, committed or not. If its entry is overwritten, the previous one applies
 * again. Initially, the members are the first `Founders` servers.
 */
const latestConfiguration = (state: ServerState, { nodes, parameters }: ServerMe): Configuration =>
  configurationAt(state, lastIndexOf(state)) ?? [nodes.Server.slice(0, parameters.Founders)];

export function withMembership(raft: ServerParts): ServerParts {
  const rules: ServerParts["rules"] = { ...raft.rules, ...membership(raft.rules) };
  const completed = (type: string) => (turn: Turn<Membership>, input: { readonly term?: number }) => {
    rules[type]!(turn, input);
    const { role, currentTerm } = turn.state;
    if (role === "Leader") completeChange(turn);
    if (["AppendEntries", "InstallSnapshot"].includes(type) && input.term === currentTerm) hearLeader(turn);
  };
  return {
    recover(disk, me) {
      const state = raft.recover(disk, me);
      return { ...state, configuration: latestConfiguration(state, me), hearsLeader: false };
    },
    rules: Object.fromEntries(Object.keys(rules).map((type) => [type, completed(type)])),
  };
}

function hearLeader({ state, me, update, later }: Turn<Membership>): void {
  update({ configuration: latestConfiguration(state, me), hearsLeader: true });
  later({ type: "silence", after: "silence" });
}

const membersExcept = ({ state }: Turn<Membership>, server: string): readonly string[] =>
  state.configuration!.at(-1)!.filter((member) => member !== server);

function change(turn: Turn<Membership>, client: string, members: readonly string[]): void {
  const status = reconfigure(turn, members);
  turn.send({ type: "membership", to: client, status, ...(status === "notLeader" && { leader: turn.state.leader }) });
}

const membership = (raft: ServerParts["rules"]): Rules<Membership> => ({
  reconfigure: (turn, { from, members }) => change(turn, from, members),

  /** Figure 4.1: AddServer and RemoveServer, relative to the newest members. */
  addServer: (turn, { from, server }) => change(turn, from, [...membersExcept(turn, server), server]),
  removeServer: (turn, { from, server }) => change(turn, from, membersExcept(turn, server)),

  /** A server that has left or not yet joined waits to be contacted by a leader. A sole member needs no other votes. */
  timeout(turn, input) {
    if (isOutside(turn)) return;
    raft.timeout!(turn, input);
    if (isMajority(turn, turn.state.votesGranted)) becomeLeader(turn);
  },

  /**
   * §4.2.3: a removed server stops receiving heartbeats and starts elections. Servers that have a current leader ignore
   * it.
   */
  RequestVote(turn, request) {
    if (turn.state.role !== "Leader" && !turn.state.hearsLeader) raft.RequestVote!(turn, request);
  },

  silence: ({ update }) => update({ hearsLeader: false }),
});
