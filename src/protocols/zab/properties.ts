/** The global properties of §III and §IV, checked over all servers in runs of any length. */
import type { History, State } from "./types.ts";

type Transaction = History[number];

const textOf = (one: Transaction | undefined) =>
  one && `${one.epoch}.${one.counter} (${one.value.client}, ${one.value.sequence})`;

export const properties = () => {
  const primaries = new Map<number, string>();
  /** Every transaction that any server has delivered, in order. */
  const order: Transaction[] = [];
  /** The history of each server, including those that are down. */
  const disks = new Map<string, History>();

  return {
    OnePrimaryPerEpoch: perServer((name, { leadership, phase, currentEpoch }) => {
      if (!leadership || phase === "Discovery") return undefined;
      const first = primaries.get(currentEpoch) ?? name;
      primaries.set(currentEpoch, first);
      return first === name ? undefined : `${first} and ${name} both lead epoch ${currentEpoch}`;
    }),

    /** Total order and agreement: every server delivers a prefix of the same sequence. */
    TotalOrder: perServer((name, { history, delivered }, before) => {
      for (let at = before?.delivered ?? 0; at < delivered; at++) {
        if (!history[at]) return `${name} delivers a transaction that is not in its history`;
        order[at] ??= history[at]!;
        const [own, first] = [history[at], order[at]].map(textOf);
        if (own !== first) return `${name} delivers ${own} instead of ${first}`;
      }
      return undefined;
    }),

    /** Local and global primary order: a history is sorted by epoch, with no gaps within an epoch. */
    PrimaryOrder: perServer((name, { history }, before) => {
      if (history === before?.history) return undefined;
      const stray = history.find(({ epoch, counter }, at) => {
        const last = history[at - 1] ?? { epoch: 0, counter: 0 };
        return epoch < last.epoch || counter !== (epoch === last.epoch ? last.counter + 1 : 1);
      });
      return stray && `${name} has ${textOf(stray)} out of order`;
    }),

    /** A primary has delivered everything that was delivered in earlier epochs. */
    PrimaryIntegrity: perServer((name, { leadership, phase, currentEpoch, delivered }) =>
      leadership && phase === "Broadcast" && (order[delivered]?.epoch ?? currentEpoch) < currentEpoch
        ? `${name} is primary but has not delivered ${textOf(order[delivered])}`
        : undefined,
    ),

    DeliveredIsKept: perServer((name, { history, ensemble }) => {
      disks.set(name, history);
      const last = textOf(order.at(-1));
      const keeping = [...disks.values()].filter((one) => textOf(one[order.length - 1]) === last);
      return last && 2 * keeping.length <= ensemble.length ? `no quorum has ${last}, which was delivered` : undefined;
    }),
  };
};

/** Turns a per-server check into a property that runs it on each server whose state has changed. */
function perServer(check: (name: string, state: State, before: State | undefined) => string | undefined) {
  const known = new Map<string, State>();
  return (states: ReadonlyMap<string, State>) => {
    for (const [name, state] of states) {
      const why = state === known.get(name) ? undefined : check(name, state, known.get(name));
      known.set(name, state);
      if (why) return why;
    }
    return undefined;
  };
}
