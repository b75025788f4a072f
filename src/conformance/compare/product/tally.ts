/**
 * The statistics of a search. Each successor is reduced to a small summary, and equal summaries share one counter. A
 * learned transition keeps its counter, so counting a step is a single increment.
 */
import { cached } from "../../../base/support/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import type { NodeCall } from "../code/node.ts";
import { actionKey } from "../model/action-names.ts";
import type { Bound } from "../model/bound.ts";
import { isActiveStep, resendsOf } from "./activity.ts";
import { callsOf, type StepCalls } from "./explored-calls.ts";
import type { Successor } from "./outcome.ts";

export type CountedSuccessor = Exclude<Successor, { readonly kind: "divergence" }>;

/** What one successor contributes to the statistics. */
interface StepSummary {
  /** The number of steps of the code. A synchronous round has one for each node. */
  readonly steps: number;
  readonly cut: number;
  /** The bound that cuts the steps, if any are cut. */
  readonly bound: Bound | undefined;
  readonly unsent: number;
  /** See `isActiveStep`. */
  readonly isActive: boolean;
  /** Whether the code takes a step and the model none. */
  readonly isStutter: boolean;
  readonly isInterrupted: boolean;
  /** The model actions of the first match. */
  readonly actions: readonly Action[];
  /** The keys of the model actions of all matches. */
  readonly taken: readonly string[];
  /** See `resendsOf`. */
  readonly resent: readonly string[];
}

export interface Counter {
  readonly summary: StepSummary;
  /** Set only if the tally records calls. */
  readonly calls?: StepCalls | undefined;
  count: number;
}

export interface Totals extends Pick<StepSummary, "steps" | "cut" | "unsent" | "isActive"> {
  readonly taken: ReadonlySet<string>;
  readonly resent: ReadonlySet<string>;
  /** The number of steps that each bound cut, in the order in which the bounds were first met. */
  readonly cutBy: ReadonlyMap<Bound, number>;
}

export class Tally {
  readonly #counters = new Map<string, Counter>();
  readonly #callIds: Map<NodeCall, number> | undefined;

  /** With `recordsCalls`, successors share a counter only if they come from the same calls of the code. */
  constructor(recordsCalls = false) {
    this.#callIds = recordsCalls ? new Map() : undefined;
  }

  /** Returns the counter for successors like this one. The caller increments it. */
  counterOf(successor: CountedSuccessor): Counter {
    const summary = this.#summaryOf(successor);
    const { steps, cut, bound, unsent, isActive, isStutter, isInterrupted, actions, taken, resent } = summary;
    const key = `${steps} ${cut} ${unsent} ${isActive} ${isStutter} ${isInterrupted} ${actions.map(({ id }) => id)} ${taken} ${resent} ${bound?.text}`;
    const ids = this.#callIds;
    const calls = ids && callsOf(successor);
    const suffix = calls ? ` ${calls.isCompared} ${calls.calls.map((call) => cached(ids, call, () => ids.size))}` : "";
    return cached(this.#counters, key + suffix, () => ({ summary, calls, count: 0 }));
  }

  /** Returns the counters that have been incremented. */
  counters(): readonly Counter[] {
    return [...this.#counters.values()].filter(({ count }) => count > 0);
  }

  totals(): Totals {
    const totals = {
      steps: 0,
      cut: 0,
      unsent: 0,
      isActive: false,
      taken: new Set<string>(),
      resent: new Set<string>(),
    };
    const cutBy = new Map<Bound, number>();
    for (const { summary, count } of this.counters()) {
      if (summary.bound) cutBy.set(summary.bound, (cutBy.get(summary.bound) ?? 0) + summary.cut * count);
      totals.steps += summary.steps * count;
      totals.cut += summary.cut * count;
      totals.unsent += summary.unsent * count;
      totals.isActive ||= summary.isActive;
      for (const name of summary.taken) totals.taken.add(name);
      for (const name of summary.resent) totals.resent.add(name);
    }
    return { ...totals, cutBy };
  }

  #summaryOf(successor: CountedSuccessor): StepSummary {
    const { kind, event } = successor;
    const matches = (kind === "pair" || kind === "cut" ? successor.ways : undefined) ?? [];
    const actions = matches[0]?.steps.map(({ label }) => label.action) ?? [];
    const isCodeStep = kind === "pair" && event.kind === "code";
    return {
      steps: kind === "pair" && event.kind === "round" ? event.shares.length : Number(isCodeStep),
      cut: kind === "cut" ? successor.count : 0,
      bound: kind === "cut" ? successor.bound : undefined,
      unsent: Number(kind === "unsent"),
      isActive: kind === "pair" && isActiveStep(successor),
      isStutter: isCodeStep && actions.length === 0,
      isInterrupted: isCodeStep && event.effects?.interrupted !== undefined,
      actions,
      resent: isCodeStep && actions.length === 0 ? resendsOf(event) : [],
      taken: [...new Set(matches.flatMap(({ steps }) => steps.map(({ label }) => actionKey(label.action))))],
    };
  }
}
