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
  partition(side: readonly string[]): void;
  heal(): void;
  /** Resets the connection between two processes. */
  disconnect(one: string, other: string): void;
}

export function scheduleFaults(faults: readonly PlannedFault[], eventQueue: EventQueue, injector: FaultInjector): void {
  const { names } = injector;
  let partitions = 0;
  const inject = ({ kind, lasts, whom, amidst }: PlannedFault) => {
    const all = whom === "driver" ? [injector.driver() ?? names[0]!] : whom;
    const [first] = all;
    if (first === undefined) return;
    if (kind === "crash") {
      if (amidst === undefined) for (const node of all) injector.crash(node, lasts);
      else injector.crashMidStep(first, amidst, lasts);
    } else if (kind === "disconnect") injector.disconnect(first, all[1]!);
    else if (kind === "pause") {
      injector.pause(first);
      eventQueue.after(lasts, () => injector.resume(first));
    } else if (all.length < names.length) {
      const partition = ++partitions;
      injector.partition(all);
      eventQueue.after(lasts, () => {
        // Skip healing if a later partition has replaced this one.
        if (partition === partitions) injector.heal();
      });
    }
  };
  for (const fault of faults) eventQueue.after(fault.at, () => inject(fault));
}
