/** What a search has done with the user's own timers and signal listeners, and with the actions of the model. */
import { basename } from "node:path";
import type { WrittenPart } from "../../base/support/index.ts";
import type { ExploredModel } from "../model/results.ts";
import { sourceOf } from "../outcome/violations.ts";
import type { Settings } from "../scenario/options.ts";
import type { UserCode } from "../scenario/user-code.ts";
import { isExercisedTimer, lineKeyOf } from "../system/own-timers.ts";
import type { System } from "../system/system.ts";
import { formatCount } from "./findings.ts";

/** `until` declares the timers after it as left out, and `late: 0` those that lose against a call. */
export function timerParts({ facts, enabled }: System, settings: Settings): readonly WrittenPart[] {
  const { faults, staging, until, declaresLate } = settings;
  const unrefed = new Set(Array.from(enabled.unfiredTimers.values(), ({ site }) => lineKeyOf(site)));
  const timers = facts.ownTimers.all.toSorted((one, other) => one.site.line! - other.site.line!);
  const missing: string[] = [];
  return timers.map((timer): WrittenPart => {
    const { delay, site, racesCall, overlapsCall, hasFired, wasCleared } = timer;
    const isExercised = isExercisedTimer(timer, faults.late > 0);
    const isUnrefed = unrefed.has(lineKeyOf(site));
    const isBeyondEnd = Number.isFinite(until) && (isUnrefed || delay > until || !(racesCall || wasCleared));
    const losesToCall = !isUnrefed && (racesCall || overlapsCall) && faults.late === 0;
    // The faults of a retry are Lockstep's own.
    const isDeclared = isBeyondEnd || (!isUnrefed && staging?.isRetry) || (losesToCall && declaresLate);
    const hint = isUnrefed
      ? `runs end without waiting for an unref'ed timer, so ${staging?.last ? "let `finalRead` wait for it" : "set `until` beyond it"}`
      : losesToCall
        ? "calls are always answered before a timer fires; `faults: { late: 1 }` lets it win, and `late: 0` leaves that out"
        : wasCleared
          ? "the code always clears it in time, so add a request for which it does not"
          : "its node ends before it is due, so keep the node running";
    // An `accept` entry stands for one timer, but must outlast a change of its line.
    const title = `${formatCount(delay)} ms timer`;
    const file = basename(site.file ?? "the code");
    if (!isExercised && !isDeclared) missing.push(title + file);
    const count = isExercised || isDeclared ? 1 : missing.filter((one) => one === title + file).length;
    return {
      kind: hasFired && !isExercised ? "timeout" : "timer",
      name: `${title}${count > 1 ? ` #${count}` : ""} in ${file}`,
      status: isExercised ? "exercised" : isDeclared ? "left out" : "missing",
      ...sourceOf(site),
      ...(!isExercised && { hint }),
    };
  });
}

export const listenerParts = ({ runtime }: UserCode): readonly WrittenPart[] =>
  [...runtime.signalListeners.values()]
    .filter(({ site }) => !site.isInPackage)
    .map(({ signal, site }) => ({
      kind: "listener",
      name: `${signal} listener in ${basename(site.file ?? "the code")}`,
      status: "missing",
      ...sourceOf(site),
      hint: "no signal is sent, so test its work as a method that another node calls, and accept this",
    }));

/** An action that changes nothing that `as` shows cannot be seen. */
export const actionParts = ({ exercised, neverExercised, hidden }: ExploredModel): readonly WrittenPart[] => [
  ...exercised.map((name): WrittenPart => ({ kind: "action", name, status: "exercised" })),
  ...neverExercised.map(
    (name): WrittenPart =>
      hidden.includes(name)
        ? { kind: "action", name, status: "left out", hint: "it changes nothing that `as` shows" }
        : { kind: "action", name, status: "missing", hint: "add a request that leads to it" },
  ),
];
