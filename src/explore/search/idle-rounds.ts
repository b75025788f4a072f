/**
 * Recognizes the rounds of a run that only poll. A round begins when the clock advances with nothing else to do, and
 * lasts until the next such advance.
 *
 *     claim, handle, finish | poll | poll | poll | clean up | poll | claim, handle, finish | poll | poll
 *     significant             new    idle   idle   new        idle   significant             new    idle
 *
 * A round is significant if it has a fault, or changes a node's result or data other than a server's, or if a timer of the
 * user's leads to a change in a server. It is idle if it changes no data, and each of its steps has occurred since the last
 * significant round, with the same answer. Timestamps are ignored, so a heartbeat is idle. A write under a package's timer
 * is new each time, since it may be the user's cron job. But it is more often housekeeping, so the stretch goes on.
 */
import { wireProtocols } from "../databases/index.ts";
import { bytesOf } from "../servers/index.ts";
import { clockOffsetsOf, isMoreThanTime, mayBeTime, withoutTimes } from "../stores/index.ts";
import { columns, faultsIn } from "../system/rows.ts";
import type { System } from "../system/system.ts";
import { isPackageTimer, timerKey } from "../system/timer-keys.ts";
import { changesIn, replyOf, type Step } from "../trace/step-changes.ts";

/** What a run has done up to the end of a round. It is immutable. */
export interface Stretch {
  /** What that round was. A new one is `quiet` if only packages have run in it, and have changed nothing. */
  readonly last: "significant" | "new" | "quiet" | "idle";
  /** The number of steps in all idle rounds of the run. */
  readonly idleSteps: number;
  /** The time of the last significant round. All fields below start again there. */
  readonly since: number;
  readonly signatures: ReadonlySet<string>;
  readonly idleRounds: number;
  /** By `timerKey`, how often a timer has polled, and how often one was cleared, in idle rounds. */
  readonly polled: ReadonlyMap<string, number>;
  readonly cleared: ReadonlyMap<string, number>;
  /** How many skips have turned out not to be idle, and the time before which no further one is tried. */
  readonly failedSkips: number;
  readonly skipsFrom: number;
}

/** Code polls if one of its stretches has this many idle rounds. */
export const pollingRounds = 10;

export const firstStretch: Stretch = {
  last: "significant",
  idleSteps: 0,
  since: 0,
  signatures: new Set(),
  idleRounds: 0,
  polled: new Map(),
  cleared: new Map(),
  failedSkips: 0,
  skipsFrom: 0,
};

/** The stretch after a round with these steps. */
export function stretchAfter(system: System, stretch: Stretch, steps: readonly Step[]): Stretch {
  const isUsers = steps.some(
    ({ before, move }) => move.kind === "timer" && !isPackageTimer(move.owner!.valueIn(before), move.argument),
  );
  const signatures: string[] = [];
  const offsets: number[] = [];
  let [isSignificant, hasChanges] = [false, false];
  for (const step of steps) {
    const changes = changesIn(system, step);
    const isChange = changes.some((one) => isMoreThanTime(one, mayBeTime));
    for (const one of changes) offsets.push(...clockOffsetsOf(one, system.timeOf(step.after)).values());
    signatures.push(signatureOf(system, step, isUsers));
    const mayBeHousekeeping = !isUsers && (!step.storeStep || replyOf(step));
    hasChanges ||= isChange;
    isSignificant ||= (isChange && !mayBeHousekeeping) || isDisturbed(step) || changesResult(system, step);
  }
  // Polls that meet for the first time may race, also if they only write timestamps.
  signatures.push(String(signatures.filter((_, at) => steps[at]!.move.kind === "timer").sort()));
  signatures.push(...offsets.map((offset) => `offset ${offset}`));
  if (isSignificant)
    return { ...firstStretch, idleSteps: stretch.idleSteps, since: system.timeOf(steps.at(-1)!.after) };
  if (hasChanges || signatures.some((signature) => !stretch.signatures.has(signature))) {
    const isQuiet = !isUsers && !hasChanges && steps.every((step) => isInternal(system, step));
    return { ...stretch, last: isQuiet ? "quiet" : "new", signatures: new Set([...stretch.signatures, ...signatures]) };
  }
  return {
    ...stretch,
    ...timerCountsAfter(system, stretch, steps),
    last: "idle",
    idleRounds: stretch.idleRounds + 1,
    idleSteps: stretch.idleSteps + steps.length,
  };
}

/** Whether a step involves no other node, and no store but a server. */
const isInternal = (system: System, { move: { kind, call } }: Step): boolean =>
  kind !== "start" && (!call || system.servers[call.target] !== undefined);

const isDisturbed = ({ before, after }: Step): boolean =>
  faultsIn(before) !== faultsIn(after) || before[columns.paused] !== after[columns.paused];

const changesResult = (system: System, { before, after }: Step): boolean =>
  system.nodes.some((node) => {
    const [old, value] = [node.valueIn(before), node.valueIn(after)];
    return old.state.status !== value.state.status || !node.table.showsSameData(old.local, value.local);
  });

/** Equal for steps that do the same. Packages number their requests and measure themselves, so their numbers are ignored. */
export function signatureOf(system: System, step: Step, isUsers: boolean): string {
  const { kind, owner, call, argument } = step.move;
  if (!owner) return kind;
  if (kind === "timer") return timerKey(owner, owner.valueIn(step.before), argument);
  const head = `${owner.index} ${kind} ${call?.target} ${call?.request.method}`;
  if (!call?.request.connection) return `${head} ${withoutTimes(`${call?.request.args} ${call?.answer?.value}`)}`;
  const reply = replyOf(step);
  if (!reply || call.request.method !== "send") return head;
  const { text, parameters } = wireProtocols[system.servers[call.target]!.search.server.kind].describe(
    bytesOf(call.request),
    [],
  );
  const exchange = withoutTimes(`${text} ${parameters} ${reply.summary}`);
  return `${head} ${reply.isBlocked} ${isUsers ? exchange : exchange.replace(/\d[\d.]*/g, "0")}`;
}

/** A timer polls only if it makes a call. One that does not may count its ticks, or wait for a certain second. */
function timerCountsAfter(
  system: System,
  stretch: Stretch,
  steps: readonly Step[],
): Pick<Stretch, "polled" | "cleared"> {
  const [polled, cleared] = [new Map(stretch.polled), new Map(stretch.cleared)];
  const count = (counts: Map<string, number>, key: string) => counts.set(key, (counts.get(key) ?? 0) + 1);
  for (const { before, move, effects } of steps) {
    const node = (move.kind === "arrive" && system.nodeAt(move.call!.target)) || move.owner;
    if (!node) continue;
    const value = node.valueIn(before);
    if (move.kind === "timer" && effects.some(({ kind }) => kind === "call"))
      count(polled, timerKey(node, value, move.argument));
    for (const effect of effects) if (effect.kind === "clearTimer") count(cleared, timerKey(node, value, effect.timer));
  }
  return { polled, cleared };
}
