/** Schedules the start and end of each fault in a run's plan. */
import type { Agenda } from "./agenda.ts";
import type { PlannedFault } from "./run-plan.ts";

/** The operations that inject faults. Each does nothing if the fault is not possible at that time. */
export interface Victims {
  readonly names: readonly string[];
  /** The node that currently drives the protocol, typically the leader. */
  driver(): string | undefined;
  crash(node: string, downFor: number): void;
  /** Crashes the node during its next step, after `after` of the step's effects. */
  crashAmidst(node: string, after: number, downFor: number): void;
  pause(node: string): void;
  resume(node: string): void;
  partition(side: readonly string[]): void;
  heal(): void;
}

export function scheduleFaults(faults: readonly PlannedFault[], agenda: Agenda, victims: Victims): void {
  const { names } = victims;
  let partitions = 0;
  const befall = ({ kind, lasts, whom, amidst }: PlannedFault) => {
    const all = whom === "driver" ? [victims.driver() ?? names[0]!] : whom;
    const [first] = all;
    if (first === undefined) return;
    if (kind === "crash") {
      if (amidst === undefined) for (const node of all) victims.crash(node, lasts);
      else victims.crashAmidst(first, amidst, lasts);
    } else if (kind === "pause") {
      victims.pause(first);
      agenda.after(lasts, () => victims.resume(first));
    } else if (all.length < names.length) {
      const partition = ++partitions;
      victims.partition(all);
      agenda.after(lasts, () => {
        // Skip healing if a later partition has replaced this one.
        if (partition === partitions) victims.heal();
      });
    }
  };
  for (const fault of faults) agenda.after(fault.at, () => befall(fault));
}
