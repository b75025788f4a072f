/**
 * What each step of a server owes: what it makes of a command, what it writes, whom it tells what, which timers it starts. The
 * model says which steps may follow each other; this is about what must not be left out, and what must not be done for nothing.
 */
import { effectsOf, isSame } from "lockstep";
import type { Dues, ServerCall } from "./dues.ts";
import { discarded, entriesUpTo } from "./log.ts";
import { isSameEntry, isSameLog, keeps } from "./properties.ts";
import { isReplayed, resultOf } from "./replay.ts";
import type { PersistentState } from "./types.ts";

export const contractOf = (dues: Dues): { readonly [rule: string]: (call: ServerCall) => string | undefined } => ({
  "§5.2: who has waited for a leader to the end starts an election": (call) => {
    const { me, before, input, after } = call;
    // Who has left the cluster (§6) waits for nobody.
    const hasWaited = input?.type === "timeout" && before?.role !== "Leader" && dues.timers(call).length > 0;
    return hasWaited && after.currentTerm !== before!.currentTerm + 1
      ? `${me.name} has waited to the end, and starts no election`
      : undefined;
  },

  "§5.3: a leader takes a new command into its log": ({ me, before, input, after }) => {
    if (input?.type !== "clientRequest" || before?.role !== "Leader" || resultOf(before, input.value)) return undefined;
    const { client, sequence } = input.value;
    const { term, value } = after.log[before.log.length] ?? {};
    return term === after.currentTerm && value?.client === client && value.sequence === sequence
      ? undefined
      : `${me.name} leads, and does not take the command of ${client} into its log`;
  },

  "figure 2, all servers: what is committed is applied, one entry after the other": ({ me, before, input, after }) =>
    input?.type === "apply" &&
    before!.lastApplied < before!.commitIndex &&
    after.lastApplied !== before!.lastApplied + 1
      ? `${me.name} has committed ${before!.commitIndex} entries, and applied ${after.lastApplied}`
      : undefined,

  "§5.3, §8: the store is what the applied entries make it, each command executed once": ({ me, before, after }) =>
    isReplayed(after, before) ? undefined : `the store of ${me.name} is not what ${after.lastApplied} entries make it`,

  "§5.4.3: what was applied stays where it is": ({ me, before, after }) => {
    if (!before || before.log === after.log) return undefined;
    const first = discarded(before) + 1;
    const at = entriesUpTo(before, before.lastApplied).findIndex((entry, at) => !keeps(after, first + at, entry));
    return at < 0 ? undefined : `${me.name} has applied entry ${first + at}, and has another there now`;
  },

  "figure 2, persistent state: a step writes what it changes": ({ me, before, steps, after }) => {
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
    return isWritten ? undefined : `${me.name} has something else on its disk than in its memory`;
  },

  "and it writes that once": ({ me, before, steps, after }) => {
    const [write, another] = steps.filter(({ store, append }) => store || append);
    if (!write || !before) return undefined;
    const isChanged =
      before.currentTerm !== after.currentTerm ||
      before.votedFor !== after.votedFor ||
      discarded(before) !== discarded(after) ||
      !isSameLog(before.log, after.log);
    if (!isChanged || another) return `${me.name} writes what is written already`;
    const kept = write.store?.log?.length;
    if (kept === undefined) return undefined;
    const isNeedless =
      kept < before.log.length
        ? isSameEntry(before.log[kept], after.log[kept])
        : discarded(before) === discarded(after);
    return isNeedless ? `${me.name} writes entries that are written already` : undefined;
  },

  "§5.1 to §5.3, §8: who asks is answered, and others are told what they should know": (call) => {
    const { sent } = effectsOf(call);
    const missing = dues.messages(call).find((due) => !sent.some((message) => has(message, due)));
    return missing && `${call.me.name} does not send ${missing.to} the ${missing.type} that is due`;
  },

  "nothing else is sent, and nothing twice": (call) => {
    const due = dues.messages(call);
    const needless = effectsOf(call).sent.find((message) => {
      const at = due.findIndex((one) => has(message, one));
      return at < 0 || due.splice(at, 1).length === 0;
    });
    return needless && `${call.me.name} sends ${needless.to} ${needless.type}, for nothing`;
  },

  "§5.2, §5.3: who waits for a leader, has news for others, or may have to repeat them starts a timer": (call) => {
    const { timers } = effectsOf(call);
    const missing = dues.timers(call).find((due) => !timers.some((timer) => has(timer, due)));
    return missing && `${call.me.name} does not start the timer ${textOf(missing)}`;
  },

  "no other timer is started": (call) => {
    const due = dues.timers(call);
    const needless = effectsOf(call).timers.find((timer) => !due.some((one) => has(timer, one)));
    return needless && `${call.me.name} starts the timer ${textOf(needless)} for nothing`;
  },
});

/** Whether all of what is due is there; there may be more. */
function has(found: object, due: object): boolean {
  for (const name in due) if (!isSame(found[name as keyof object], due[name as keyof object])) return false;
  return true;
}

/** `appendEntries s2 (retry)`. */
const textOf = ({ after, ...timer }: { readonly after: unknown }): string =>
  `\`${Object.values(timer).join(" ")}\` (${after === 0 ? "now" : after})`;
