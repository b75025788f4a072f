/**
 * What holds of all servers together, in runs of any length: figure 3 of the paper, and that no committed entry is ever lost.
 * What a server stores while it is down is what it stored when it went down.
 */
import { discarded, entriesUpTo, entryAt, lastIndexOf } from "./log.ts";
import type { Entry, ServerState } from "./types.ts";

type States = ReadonlyMap<string, ServerState>;

/** An entry that is committed, and the term in which it was for the first time. */
interface Committed {
  readonly entry: Entry;
  readonly term: number;
}

export const isSameEntry = (one: Entry | undefined, other: Entry | undefined): boolean =>
  one === other ||
  (one !== undefined &&
    one.term === other?.term &&
    one.value?.client === other.value?.client &&
    one.value?.sequence === other.value?.sequence);

/** In its log, or as one of those that its snapshot stands for. */
export const keeps = (state: ServerState, index: number, entry: Entry): boolean =>
  index <= discarded(state) || isSameEntry(entry, entryAt(state, index));

/** Whether the other server keeps all entries of the one, up to an index. */
export const isPrefix = (one: ServerState, other: ServerState, index = lastIndexOf(one)): boolean =>
  one.log === other.log || entriesUpTo(one, index).every((entry, at) => keeps(other, discarded(one) + at + 1, entry));

export const isSameLog = (one: readonly Entry[], other: readonly Entry[]): boolean =>
  one === other || (one.length === other.length && one.every((entry, at) => isSameEntry(entry, other[at])));

export const properties = () => {
  const leaders = new Map<number, string>();
  /** By their places in the log. */
  const committed: Committed[] = [];
  const stored = new Map<string, ServerState>();
  /** So many committed entries were found in a majority, and no server has lost any since. */
  let safe = 0;
  /** By leader: what was looked at last. */
  const complete = new Map<string, Pick<ServerState, "log" | "currentTerm"> & { readonly count: number }>();
  /** By server and term. */
  const votes = new Map<string, string>();

  return {
    /** §5.2: each server votes for at most one candidate in a term, whether it has failed since or not. */
    OneVoteATerm: changes((name, { currentTerm, votedFor }, before) => {
      if (currentTerm === before?.currentTerm && votedFor === before.votedFor) return undefined;
      const vote = votes.get(`${name} ${currentTerm}`) ?? votedFor;
      if (vote !== null) votes.set(`${name} ${currentTerm}`, vote);
      return vote === votedFor ? undefined : `${name} has voted for ${vote} in term ${currentTerm}, and not any more`;
    }),

    /** §5.2: at most one leader can be elected in a term. */
    ElectionSafety: (states: States) =>
      first(states, (name, { role, currentTerm }) => {
        if (role !== "Leader") return undefined;
        const leader = leaders.get(currentTerm) ?? name;
        leaders.set(currentTerm, leader);
        return leader === name ? undefined : `${leader} and ${name} lead in term ${currentTerm}`;
      }),

    /** §5.3: a leader never overwrites or deletes entries in its log. */
    LeaderAppendOnly: changes((name, after, before) =>
      before?.role !== "Leader" || after.role !== "Leader" || isPrefix(before, after)
        ? undefined
        : `${name} changes its log as leader of term ${after.currentTerm}`,
    ),

    /** §5.3: logs with an entry of the same index and term are identical up to there. */
    LogMatching: changes((name, own, before, states) => {
      if (own.log === before?.log) return undefined;
      return first(states, (other, others) => {
        let common = lastIndexOf(own);
        while (common > discarded(own) && entryAt(own, common)!.term !== entryAt(others, common)?.term) common--;
        return isPrefix(own, others, common)
          ? undefined
          : `${name} and ${other} agree on the term of entry ${common}, and not on all before it`;
      });
    }),

    /** §5.4.3: no two servers apply different entries at the same index. */
    StateMachineSafety: changes((name, state, before) => {
      const { commitIndex, currentTerm } = state;
      for (let at = Math.max(before?.commitIndex ?? 0, discarded(state)); at < commitIndex; at++) {
        const entry = entryAt(state, at + 1);
        if (!entry) return `${name} applies entry ${at + 1}, which it does not have`;
        committed[at] ??= { entry, term: currentTerm };
        if (!isSameEntry(committed[at]?.entry, entry))
          return `${name} applies another entry ${at + 1} than was committed`;
      }
      return undefined;
    }),

    /** §5.4: what was committed in a term is in the logs of the leaders of all later terms. */
    LeaderCompleteness: (states: States) =>
      first(states, (name, state) => {
        const { role, currentTerm } = state;
        if (role !== "Leader") return undefined;
        const seen = complete.get(name);
        if (seen?.log === state.log && seen.currentTerm === currentTerm && seen.count === committed.length)
          return undefined;
        complete.set(name, { log: state.log, currentTerm, count: committed.length });
        const at = committed.findIndex(({ entry, term }, at) => term < currentTerm && !keeps(state, at + 1, entry));
        return at < 0 ? undefined : `${name} leads in term ${currentTerm} without the committed entry ${at + 1}`;
      }),

    /** A majority stores what is committed, at every moment. */
    CommittedEntriesStay(states: States) {
      for (const [name, state] of states) {
        const before = stored.get(name);
        if (before === state) continue;
        if (!before || discarded(state) !== discarded(before) || !isPrefix(before, state)) safe = 0;
        stored.set(name, state);
      }
      for (; safe < committed.length; safe++) {
        const keepers = [...stored.values()].filter((state) => keeps(state, safe + 1, committed[safe]!.entry));
        if (2 * keepers.length <= stored.size) return `no majority stores the committed entry ${safe + 1} any more`;
      }
      return undefined;
    },
  };
};

/** The first reason that one of the servers gives. */
function first(states: States, check: (name: string, state: ServerState) => string | undefined): string | undefined {
  for (const [name, state] of states) {
    const why = check(name, state);
    if (why !== undefined) return why;
  }
  return undefined;
}

/** Asks about each server whose state is another one than before. */
export function changes(
  check: (name: string, after: ServerState, before: ServerState | undefined, states: States) => string | undefined,
) {
  const known = new Map<string, ServerState>();
  return (states: States) =>
    first(states, (name, after) => {
      const before = known.get(name);
      if (before === after) return undefined;
      known.set(name, after);
      return check(name, after, before, states);
    });
}
