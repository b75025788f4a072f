/** The smaller runs that shrinking tries in place of a failed one. Nothing here runs a system. */
import { distinct } from "../../base/support/index.ts";
import { type Call, callKey, membersOf } from "./calls.ts";
import type { FailedRun } from "./driver.ts";
import type { MadeCall } from "./orders.ts";
import type { Position, Positions } from "./positions.ts";
import { pathTo } from "./transitions.ts";

/** The damage of a race may show only later, so each of this many last overlaps is suspected. */
const suspectedOverlaps = 3;

/** Offers `keep` the current calls without each range, from halves down to single calls. */
export async function removeRanges(
  current: () => readonly Call[],
  keep: (calls: readonly Call[]) => boolean | Promise<boolean>,
): Promise<void> {
  for (let size = current().length >> 1; size > 0; size = size > 6 ? size >> 1 : size - 1)
    for (let at = 0; at + size <= current().length; )
      if (!(await keep(current().toSpliced(at, size)))) at += size > 6 ? size : 1;
}

/** Removes the calls between two visits of a position. */
export function withoutCycles(calls: FailedRun["calls"]): FailedRun["calls"] {
  const lastVisits = new Map(calls.map(({ from }, at) => [from.key, at]));
  const kept: FailedRun["calls"][number][] = [];
  for (let at = 0; at < calls.length; at++) {
    at = lastVisits.get(calls[at]!.from.key)!;
    kept.push(calls[at]!);
  }
  return kept;
}

/** The calls of an overlap in a row. As in the overlap, no `shows` comes between them, which might repair the system. */
const unshown = (calls: readonly Call[], overlap: Call): readonly Call[] =>
  calls.map((call, at) => ({ ...call, skipsShows: at < calls.length - 1 || overlap.skipsShows === true }));

/** A run without its overlaps, whose calls are in the order of their starts or of their ends. */
export function* serialForms({ calls }: FailedRun, maySkipShows: boolean): Generator<readonly Call[]> {
  for (const skips of maySkipShows ? [false, true] : [false])
    for (const event of ["start", "end"] as const)
      yield calls.flatMap(({ call, made }) => {
        if (!call.partners) return call;
        const timeOf = (one: MadeCall): number => one[event] ?? Number.MAX_SAFE_INTEGER;
        const members = made.toSorted((one, other) => timeOf(one) - timeOf(other)).map((one) => one.call);
        return skips ? unshown(members, call) : members;
      });
}

/** The forms of a step in which a restart is killed not at all, or only once. */
export function withFewerKills(call: Call | undefined): readonly Call[] {
  if (!call) return [];
  const { killedAt = [], partners = [] } = call;
  const fewer = killedAt.length > 1 ? [undefined, ...killedAt.map((one) => [one])] : killedAt.map(() => undefined);
  return [
    ...fewer.map((some) => ({ ...call, killedAt: some })),
    ...partners.flatMap((partner, at) =>
      withFewerKills(partner.call).map((one) => ({ ...call, partners: partners.with(at, { ...partner, call: one }) })),
    ),
  ];
}

/**
 * The simpler forms of a step. One calls `shows`, and some kill fewer starts. An overlap is made one call at a time in either order, without one call,
 * or with one call before or after the others.
 */
export function* simplerForms(call: Call | undefined, maySkipShows: boolean): Generator<readonly Call[]> {
  if (call?.skipsShows) yield [{ ...call, skipsShows: false }];
  yield* withFewerKills(call).map((one) => [one]);
  if (!call?.partners) return;
  const members = membersOf(call);
  yield* [members, members.toReversed()];
  if (maySkipShows) yield* [members, members.toReversed()].map((calls) => unshown(calls, call));
  for (const [at, member] of members.entries()) {
    const [first, second] = members.toSpliced(at, 1) as [Call, Call?];
    const rest = second
      ? { ...first, partners: [{ call: second, delay: call.partners[at === 2 ? 0 : 1]!.delay }] }
      : first;
    const kept = { ...rest, skipsShows: call.skipsShows === true };
    yield* second ? [[kept], [member, kept], [kept, member]] : [[kept]];
  }
}

/**
 * Returns runs that keep the calls from one suspected step on, and replace those before it by as few single calls as give
 * that step the same choices in the model. For two bookings of the last seat, that leaves the bookings of the other seats.
 * A restart has the same choices everywhere, but loses only data that exists. So another run also keeps the model's state.
 */
export async function shortcutsOf({ calls }: FailedRun, positions: Positions): Promise<readonly (readonly Call[])[]> {
  const suspects = [...calls.keys()].filter(
    (at) => calls[at]!.call.partners || calls[at]!.call.killedAt || calls[at]!.made[0]?.isUnknown,
  );
  const shortcuts: (readonly Call[])[] = [];
  for (const at of new Set([...suspects.slice(-suspectedOverlaps), calls.length - 1].reverse())) {
    if (at < 0 || (suspects.length > 0 && !suspects.includes(at))) continue;
    const { call, from } = calls[at]!;
    const path = pathTo(from.candidates[0]!);
    const start = positions.initial.find(({ candidates }) => candidates.includes(path[0]!))!;
    const whole = path.flatMap(({ effects }) =>
      effects.flatMap((one) => (one.step ? { ...one.call, killedAt: undefined } : [])),
    );
    const stateOf = ({ candidates }: Position): string => positions.transitions.describe(candidates[0]!.state).key;
    for (const describe of [(position: Position) => choicesOf(position, call, positions), stateOf]) {
      const wanted = describe(from);
      let route: readonly Call[] = whole;
      const keep = (shorter: readonly Call[]): boolean => {
        const isEnough = describe(positionAfter(start, shorter, positions)) === wanted;
        if (isEnough) route = shorter;
        return isEnough;
      };
      if (!keep([])) await removeRanges(() => route, keep);
      shortcuts.push([...route, ...calls.slice(at).map((one) => one.call)]);
    }
  }
  const keyOf = (run: readonly Call[]): string => run.map((call) => callKey(call, positions.machine)).join();
  return distinct(shortcuts, keyOf);
}

function positionAfter(start: Position, calls: readonly Call[], positions: Positions): Position {
  return calls.reduce((position, call) => {
    const move = positions.move(position, call);
    return ("call" in move && move.outcomes[0]) || position;
  }, start);
}

/** Says, for each order of a step's calls, which of them are enabled, and whether each answers as it does when first. */
function choicesOf(position: Position, call: Call, positions: Positions): string {
  const move = positions.move(position, call);
  if (!("call" in move)) return "";
  const { calls = [call], ends = move.outcomes.flatMap(({ candidates }) => candidates) } = move.orders ?? {};
  const answers = calls.map((): string[] => []);
  const orders = ends.map(({ effects }) =>
    effects.flatMap(({ call, step, answer }) => {
      const [seen, text] = [answers[calls.indexOf(call)], positions.transitions.textOf([answer])];
      if (seen && !seen.includes(text)) seen.push(text);
      return seen ? [calls.indexOf(call), step !== undefined, seen.indexOf(text)] : [];
    }),
  );
  return [...new Set(orders.map(String))].sort().join(" ");
}
