/**
 * The counterexamples that members of a family have had so far. Most tables fail for the same few reasons, and trying a known
 * run on the next one takes a fraction of compiling and searching it (docs/decisions/0031).
 */

import { retraceOn, type Trace, type Verdict } from "../../counterexample/index.ts";
import type { Machine } from "../../interpreter/index.ts";

/** Trying more would take longer than a search. */
const mostKept = 32;

export class Counterexamples {
  /** What helped last comes first, since neighbours are alike. `start`: a position among the initial states. */
  #known: readonly { readonly trace: Trace; readonly start: number }[] = [];

  keep({ findings: [finding] }: Verdict, machine: Machine): void {
    if (finding?.kind !== "violated" && finding?.kind !== "liveness") return;
    const { trace } = finding;
    const start = machine.initialStates().states.map(machine.key).indexOf(machine.key(trace.initial));
    this.#known = [{ trace, start }, ...this.#known].slice(0, mostKept);
  }

  /** The verdict, if one of them violates a property of this machine too. No state is searched for it. */
  tryOn(machine: Machine): Verdict | undefined {
    if (this.#known.length === 0) return undefined;
    const { states } = machine.initialStates();
    for (const known of this.#known) {
      const initial = states[known.start];
      const finding = initial && retraceOn(known.trace, initial, machine);
      if (finding?.kind !== "violated" && finding?.kind !== "liveness") continue;
      this.#known = [known, ...this.#known.filter((other) => other !== known)];
      return {
        findings: [finding],
        isRetraced: true,
        properties: [{ name: finding.property.name, verdict: "violated" }],
        statistics: { states: 0, transitions: 0, depth: 0, seconds: 0, cut: 0 },
      };
    }
    return undefined;
  }
}
