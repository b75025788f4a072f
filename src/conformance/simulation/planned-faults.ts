/** Lets the faults of a plan happen to the nodes of a run, each at its time, and lets each pass again. */
import type { Agenda } from "./agenda.ts";
import type { PlannedFault } from "./run-plan.ts";

/** What can be done to the nodes; nothing happens where it can't. */
export interface Victims {
  readonly names: readonly string[];
  /** Who drives the protocol now. */
  driver(): string | undefined;
  crash(node: string, downFor: number): void;
  /** It crashes in its next step, after so many of the things that the step does. */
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
        // A later one takes its place.
        if (partition === partitions) victims.heal();
      });
    }
  };
  for (const fault of faults) agenda.after(fault.at, () => befall(fault));
}
