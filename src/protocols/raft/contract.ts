/**
 * Postconditions for each step of a server: how it handles commands, what it persists, which messages it sends and
 * which timers it starts. The model defines which steps are allowed; these rules catch omitted and unnecessary effects.
 */
import { effectsOf, isSame } from "lockstep";
import { discarded, entriesUpTo } from "./log.ts";
import type { Obligations, ServerCall } from "./obligations.ts";
import { isSameEntry, isSameLog, keeps } from "./properties.ts";
import { isReplayed, resultOf } from "./replay.ts";
import type { PersistentState } from "./types.ts";

export const contractOf = (
  obligations: Obligations,
): { readonly [rule: string]: (call: ServerCall) => string | undefined } => ({
  "§5.2: a server starts an election when its election timeout elapses": (call) => {
    const { me, before, input, after } = call;
    // A server that has left the cluster (§6) has no election timer.
    const hasWaited = input?.type === "timeout" && before?.role !== "Leader" && obligations.timers(call).length > 0;
    return hasWaited && after.currentTerm !== before!.currentTerm + 1
      ? `${me.name} timed out but does not start an election`
      : undefined;
  },

  "§5.3: a leader appends a new command to its log": ({ me, before, input, after }) => {
    if (input?.type !== "clientRequest" || before?.role !== "Leader" || resultOf(before, input.value)) return undefined;
    const { client, sequence } = input.value;
    const { term, value } = after.log[before.log.length] ?? {};
    return term === after.currentTerm && value?.client === client && value.sequence === sequence
      ? undefined
      : `${me.name} is the leader but does not append the command from ${client} to its log`;
  },

  "§8: a follower knows the leader that it has heard from in the current term": ({ me, before, input, after }) => {
    // Only leaders send `entries` or a `snapshot`.
    const hears =
      input && "term" in input && ("entries" in input || "snapshot" in input) && input.term === after.currentTerm;
    const known = before?.currentTerm === after.currentTerm ? before.leader : null;
    const expected = hears ? input.from : known;
    return after.leader === expected
      ? undefined
      : `${me.name} takes ${after.leader ?? "no server"} for the leader, instead of ${expected ?? "none"}`;
  },

  "figure 2, all servers: committed entries are applied one at a time, in order": ({ me, before, input, after }) =>
    input?.type === "apply" &&
    before!.lastApplied < before!.commitIndex &&
    after.lastApplied !== before!.lastApplied + 1
      ? `${me.name} has committed ${before!.commitIndex} entries but applied ${after.lastApplied}`
      : undefined,

  "§5.3, §8: the store is the result of the applied entries, with each command executed once": ({
    me,
    before,
    after,
  }) =>
    isReplayed(after, before)
      ? undefined
      : `the store of ${me.name} does not match a replay of ${after.lastApplied} entries`,

  "§5.4.3: applied entries never change": ({ me, before, after }) => {
    if (!before || before.log === after.log) return undefined;
    const first = discarded(before) + 1;
    const at = entriesUpTo(before, before.lastApplied).findIndex((entry, at) => !keeps(after, first + at, entry));
    return at < 0 ? undefined : `${me.name} has replaced entry ${first + at}, which it had already applied`;
  },

  "figure 2, persistent state: a step persists its changes": ({ me, before, steps, after }) => {
    if (!before) return undefined;
    let disk: PersistentState = before;
    for (const { store, append } of steps) {
      if (store) disk = Object.assign({}, disk, store);
      if (append?.log) disk = { ...disk, log: [...disk.log, ...append.log] };
    }
    const isWritten =
      disk.currentTerm === after.currentTerm &&
      disk.votedFor === after.votedFor &&
      discarded(disk) === discarded(after) &&
      isSameLog(disk.log, after.log);
    return isWritten ? undefined : `the disk of ${me.name} does not match its state in memory`;
  },

  "figure 2, persistent state: only changed state is written, in a single write": ({ me, before, steps, after }) => {
    const [write, another] = steps.filter(({ store, append }) => store || append);
    if (!write || !before) return undefined;
    const isChanged =
      before.currentTerm !== after.currentTerm ||
      before.votedFor !== after.votedFor ||
      discarded(before) !== discarded(after) ||
      !isSameLog(before.log, after.log);
    if (!isChanged || another) return `${me.name} rewrites unchanged state`;
    const kept = write.store?.log?.length;
    if (kept === undefined) return undefined;
    const isUnnecessary =
      kept < before.log.length
        ? isSameEntry(before.log[kept], after.log[kept])
        : discarded(before) === discarded(after);
    return isUnnecessary ? `${me.name} rewrites unchanged log entries` : undefined;
  },

  "§5.1 to §5.3, §8: every expected request and reply is sent": (call) => {
    const { sent } = effectsOf(call);
    const missing = obligations.messages(call).find((expected) => !sent.some((message) => has(message, expected)));
    return missing && `${call.me.name} does not send the expected ${missing.type} to ${missing.to}`;
  },

  "no unexpected or duplicate messages are sent": (call) => {
    const expected = obligations.messages(call);
    const unexpected = effectsOf(call).sent.find((message) => {
      const at = expected.findIndex((one) => has(message, one));
      return at < 0 || expected.splice(at, 1).length === 0;
    });
    return unexpected && `${call.me.name} sends an unexpected ${unexpected.type} to ${unexpected.to}`;
  },

  "§5.2, §5.3: the expected election, replication and retry timers are started": (call) => {
    const { timers } = effectsOf(call);
    const missing = obligations.timers(call).find((expected) => !timers.some((timer) => has(timer, expected)));
    return missing && `${call.me.name} does not start the timer ${textOf(missing)}`;
  },

  "no other timer is started": (call) => {
    const expected = obligations.timers(call);
    const unexpected = effectsOf(call).timers.find((timer) => !expected.some((one) => has(timer, one)));
    return unexpected && `${call.me.name} starts the timer ${textOf(unexpected)} unnecessarily`;
  },
});

/** Whether `found` has every field of `expected` with the same value. It may have additional fields. */
function has(found: object, expected: object): boolean {
  for (const name in expected) if (!isSame(found[name as keyof object], expected[name as keyof object])) return false;
  return true;
}

/** Formats a timer, for example `appendEntries s2` (retry). */
const textOf = ({ after, ...timer }: { readonly after: unknown }): string =>
  `\`${Object.values(timer).join(" ")}\` (${after === 0 ? "now" : after})`;
