/** Collects what a check of a system has covered, for its reports. */
import type { SystemCoverage } from "../protocol/definition/index.ts";
import { type Binding, type HandledAction, isTime } from "./binding.ts";
import { actorsOf } from "./calls.ts";
import type { DriverInput } from "./driver.ts";
import type { Identification } from "./identification.ts";
import type { Overlaps } from "./overlaps.ts";
import type { Tally } from "./tally.ts";
import type { Tours } from "./tours.ts";

export function coverageOf(
  { system, server }: Pick<DriverInput, "system" | "server">,
  { handled }: Binding,
  tally: Tally,
  phases: { readonly tours?: Tours; readonly identification?: Identification; readonly overlaps: Overlaps },
): Omit<SystemCoverage, "method" | "seed"> {
  const namesOf = (test: (one: HandledAction) => unknown): readonly string[] => [
    ...new Set(handled.filter(test).map(({ handler }) => handler)),
  ];
  const isCallable = (one: HandledAction): boolean => actorsOf(one).length > 0 && !isTime(one.action);
  const overlapped = namesOf((one) => tally.overlapped.has(one));
  const overlaps = {
    ...tally.overlaps,
    omitted: namesOf((one) => isCallable(one) && !one.mayOverlap),
    never: namesOf((one) => isCallable(one) && one.mayOverlap && !overlapped.includes(one.handler)),
  };
  const unknown = {
    calls: tally.unknownCalls,
    pairs: phases.tours?.unknownPairs ?? 0,
    always: namesOf((one) => tally.unanswered.has(one) && !tally.answered.has(one)),
  };
  const identification = phases.identification?.coverage;
  const { killedStarts, ...holds } = tally.server;
  const restarts = [...(server?.faults ?? [])].some(({ kind }) => kind === "restart");
  return {
    ...{ runs: tally.runs, calls: tally.calls, answered: namesOf(({ answer }) => answer) },
    ...(system.events !== undefined && { events: tally.events }),
    ...(phases.tours && { tours: phases.tours.coverage }),
    ...(identification && { identification }),
    ...((system.overlap || phases.overlaps.arePossible) && { overlaps }),
    ...((restarts || holds.stalls + holds.faultsAtWrites > 0) && {
      server: { ...holds, ...(restarts && { killedStarts }) },
    }),
    ...(system.unknown && { unknown }),
  };
}
