/** Schedules the start and end of each fault in a run's plan. */
import type { EventQueue } from "./event-queue.ts";
import type { PlannedFault } from "./run-plan.ts";

/** The operations that inject faults. Each does nothing if the fault is not possible at that time. */
export interface FaultInjector {
  readonly names: readonly string[];
  /** The node that currently drives the protocol, typically the leader. */
  driver(): string | undefined;
  crash(node: string, downFor: number): void;
  /** Crashes the node during its next step, after `after` of the step's effects. */
  crashMidStep(node: string, after: number, downFor: number): void;
  pause(node: string): void;
  resume(node: string): void;
  /** Separates `side` from `other`, or else from all other nodes. */
  partition(side: readonly string[], other?: readonly string[]): void;
  heal(): void;
  /** Whether the fault would lose or cut off a held message in a way that the model cannot follow. */
  mustWait(kind: PlannedFault["kind"], nodes: readonly string[]): boolean;
  isFaultPhase(): boolean;
  /** Resets the connection between two processes. */
  disconnect(one: string, other: string): void;
}

const retryDelay = 5;

export function scheduleFaults(faults: readonly PlannedFault[], eventQueue: EventQueue, injector: FaultInjector): void {
  const { names } = injector;
  let partitions = 0;
  const inject = (fault: PlannedFault) => {
    const { kind, lasts, whom, amidst, bridges = [] } = fault;
    const all = whom === "driver" ? [injector.driver() ?? names[0]!] : whom;
    const [first] = all;
    if (first === undefined) return;
    if (amidst === undefined && injector.mustWait(kind, all))
      eventQueue.after(retryDelay, () => injector.isFaultPhase() && inject(fault));
    else if (kind === "crash") {
      if (amidst === undefined) for (const node of all) injector.crash(node, lasts);
      else injector.crashMidStep(first, amidst, lasts);
    } else if (kind === "disconnect") injector.disconnect(first, all[1]!);
    else if (kind === "pause") {
      injector.pause(first);
      eventQueue.after(lasts, () => injector.resume(first));
    } else if (all.length < names.length) {
      const partition = ++partitions;
      const other = names.filter((name) => !all.includes(name) && !bridges.includes(name));
      injector.partition(all, other.length > 0 && all.length + other.length < names.length ? other : undefined);
      eventQueue.after(lasts, () => {
        // Skip healing if a later partition has replaced this one.
        if (partition === partitions) injector.heal();
      });
    }
  };
  for (const fault of faults) eventQueue.after(fault.at, () => inject(fault));
}
