/**
 * Chooses what `Date.now()` returns at the start of a run. Test data that was dated from the real clock would have
 * expired long before the default, so such data makes the run start at the real time.
 */

import type { SavedFailure } from "../outcome/outcome.ts";
import { epoch } from "../runtime/index.ts";
import { nearby, timesIn, timesNamedBy } from "../stores/index.ts";
import type { Settings } from "./options.ts";
import type { UserCode } from "./user-code.ts";

export interface StartTime {
  /** Undefined for the default. */
  readonly now?: number | undefined;
  /** If the data has decided: the time in it that is nearest to the real clock, and what holds it. */
  readonly dataTime?: number | undefined;
  readonly holder?: string;
}

/**
 * Returns the times to try, in order. Only a replay has two: the saved time, and one that has moved as far as the data,
 * which is dated anew each time it is built. Must be called in a turn, while the start time is the default.
 */
export function startTimesOf(
  code: UserCode,
  { now: chosen, stores, nodes, always, atEnd, atUntil }: Settings,
  saved: SavedFailure | undefined,
  realTime: number,
): StartTime[] {
  const now = chosen ?? [...code.servers.values()].find(({ server }) => server.now !== undefined)?.server.now;
  if (saved && saved.dataTime === undefined) return [{ now: saved.now ?? now }];
  if (!saved && now !== undefined) return [{ now }];
  const { runtime, atomic } = code;
  const ofStores = Array.from(stores, ([name, given]) => {
    const server = code.servers.get(name);
    if (server) {
      // During `setup`, the server's own clock has shown the default.
      const times = timesIn(runtime, server.view(server.initial(true), 0), false);
      return [name, times.some((time) => Math.abs(time - epoch) < nearby) ? [] : times] as const;
    }
    const call = {
      who: `the function that creates the store \`${name}\``,
      now: 0,
      seed: name,
      advice: "Return the store at once",
    };
    const created = typeof given === "function" ? atomic.call(call, given as () => unknown) : undefined;
    return [name, timesIn(runtime, created ? created.ok && created.value : given, created !== undefined)] as const;
  });
  // An instance that evaluates the scenario dates its own variables from the virtual clock.
  const functions = [always, atEnd, atUntil, ...(code.copiesScenario ? [] : nodes.values())];
  const ofVariables = [...new Set(functions)].flatMap((fn) => timesNamedBy(runtime, fn));
  const distance = (time: number) => Math.abs(time - realTime);
  const [nearest] = [...ofStores, ...ofVariables]
    .flatMap(([holder, times]) => times.map((dataTime) => ({ holder, dataTime })))
    .filter(({ dataTime }) => distance(dataTime) < Math.min(nearby, Math.abs(dataTime - epoch)))
    .sort((one, other) => distance(one.dataTime) - distance(other.dataTime));
  if (!saved) return [nearest ? { now: realTime, ...nearest } : {}];
  const same = { now: saved.now, dataTime: saved.dataTime };
  if (!nearest || nearest.dataTime === saved.dataTime) return [same];
  return [same, { now: (saved.now ?? epoch) + nearest.dataTime - saved.dataTime!, dataTime: nearest.dataTime }];
}
