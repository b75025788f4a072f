/**
 * Global properties over all servers, for runs of any length: those of figure 3 of the paper, and that no committed
 * entry is ever lost. A server that is down is treated as storing what it stored when it crashed.
 */
import { discarded, entriesUpTo, entryAt, lastIndexOf } from "./log.ts";
import type { Entry, ServerState } from "./types.ts";

type States = ReadonlyMap<string, ServerState>;

/** A committed entry, with the term in which it was first committed. */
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

/** Whether the server has this entry, in its log or covered by its snapshot. */
export const keeps = (state: ServerState, index: number, entry: Entry): boolean =>
  index <= discarded(state) || isSameEntry(entry, entryAt(state, index));

/** Whether `other` has all entries of `one` up to `index`. */
export const isPrefix = (one: ServerState, other: ServerState, index = lastIndexOf(one)): boolean =>
  one.log === other.log || entriesUpTo(one, index).every((entry, at) => keeps(other, discarded(one) + at + 1, entry));

export const isSameLog = (one: readonly Entry[], other: readonly Entry[]): boolean =>
  one === other || (one.length === other.length && one.every((entry, at) => isSameEntry(entry, other[at])));

export const properties = () => {
  const leaders = new Map<number, string>();
  /** The committed entries, by log position. */
  const committed: Committed[] = [];
  const stored = new Map<string, ServerState>();
  /** The number of committed entries known to be on a majority. It is reset when any server may have lost entries. */
  let safe = 0;
  /** What was last checked for each leader, to avoid checking it again. */
  const complete = new Map<string, Pick<ServerState, "log" | "currentTerm"> & { readonly count: number }>();
  /** The vote of each server in each term. */
  const votes = new Map<string, string>();

  return {
    /** §5.2: each server votes for at most one candidate per term, even across crashes. */
    OneVoteATerm: onStateChange((name, { currentTerm, votedFor }, before) => {
      if (currentTerm === before?.currentTerm && votedFor === before.votedFor) return undefined;
      const vote = votes.get(`${name} ${currentTerm}`) ?? votedFor;
      if (vote !== null) votes.set(`${name} ${currentTerm}`, vote);
      return vote === votedFor
        ? undefined
        : `${name} voted for ${vote} in term ${currentTerm}, but has changed or forgotten that vote`;
    }),

    /** §5.2: at most one leader can be elected in a term. */
    ElectionSafety: (states: States) =>
      firstError(states, (name, { role, currentTerm }) => {
        if (role !== "Leader") return undefined;
        const leader = leaders.get(currentTerm) ?? name;
        leaders.set(currentTerm, leader);
        return leader === name ? undefined : `${leader} and ${name} are both leaders in term ${currentTerm}`;
      }),

    /** §5.3: a leader never overwrites or deletes entries in its log. */
    LeaderAppendOnly: onStateChange((name, after, before) =>
      before?.role !== "Leader" || after.role !== "Leader" || isPrefix(before, after)
        ? undefined
        : `${name} changes its log as leader of term ${after.currentTerm}`,
    ),

    /** §5.3: if two logs have an entry with the same index and term, they are identical up to that entry. */
    LogMatching: onStateChange((name, own, before, states) => {
      if (own.log === before?.log) return undefined;
      return firstError(states, (other, others) => {
        let common = lastIndexOf(own);
        while (common > discarded(own) && entryAt(own, common)!.term !== entryAt(others, common)?.term) common--;
        return isPrefix(own, others, common)
          ? undefined
          : `${name} and ${other} agree on the term of entry ${common}, but their logs differ up to that entry`;
      });
    }),

    /** §5.4.3: no two servers apply different entries at the same index. */
    StateMachineSafety: onStateChange((name, state, before) => {
      const { commitIndex, currentTerm } = state;
      for (let at = Math.max(before?.commitIndex ?? 0, discarded(state)); at < commitIndex; at++) {
        const entry = entryAt(state, at + 1);
        if (!entry) return `${name} applies entry ${at + 1}, which it does not have`;
        committed[at] ??= { entry, term: currentTerm };
        if (!isSameEntry(committed[at]?.entry, entry))
          return `${name} applies an entry at index ${at + 1} that differs from the committed one`;
      }
      return undefined;
    }),

    /** §5.4: an entry committed in one term is in the log of every leader of a later term. */
    LeaderCompleteness: (states: States) =>
      firstError(states, (name, state) => {
        const { role, currentTerm } = state;
        if (role !== "Leader") return undefined;
        const seen = complete.get(name);
        if (seen?.log === state.log && seen.currentTerm === currentTerm && seen.count === committed.length)
          return undefined;
        complete.set(name, { log: state.log, currentTerm, count: committed.length });
        const at = committed.findIndex(({ entry, term }, at) => term < currentTerm && !keeps(state, at + 1, entry));
        return at < 0 ? undefined : `${name} leads in term ${currentTerm} without the committed entry ${at + 1}`;
      }),

    /** Every committed entry is stored on a majority at all times. */
    CommittedEntriesStay(states: States) {
      for (const [name, state] of states) {
        const before = stored.get(name);
        if (before === state) continue;
        if (!before || discarded(state) !== discarded(before) || !isPrefix(before, state)) safe = 0;
        stored.set(name, state);
      }
      for (; safe < committed.length; safe++) {
        const keepers = [...stored.values()].filter((state) => keeps(state, safe + 1, committed[safe]!.entry));
        if (2 * keepers.length <= stored.size)
          return `the committed entry ${safe + 1} is no longer stored on a majority`;
      }
      return undefined;
    },
  };
};

/** Runs a check on each server, and returns the first error message. */
function firstError(
  states: States,
  check: (name: string, state: ServerState) => string | undefined,
): string | undefined {
  for (const [name, state] of states) {
    const why = check(name, state);
    if (why !== undefined) return why;
  }
  return undefined;
}

/** Turns a per-server check into a property that runs it on each server whose state has changed. */
export function onStateChange(
  check: (name: string, after: ServerState, before: ServerState | undefined, states: States) => string | undefined,
) {
  const known = new Map<string, ServerState>();
  return (states: States) =>
    firstError(states, (name, after) => {
      const before = known.get(name);
      if (before === after) return undefined;
      known.set(name, after);
      return check(name, after, before, states);
    });
}
