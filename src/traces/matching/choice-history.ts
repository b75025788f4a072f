/**
 * Remembers the steps that follow a choice that no observation determined. Only some of its values were tried, so
 * before a later step is rejected, these steps are solved together. For example, an amount that is not logged when an
 * order is created follows from the payment.
 */
import {
  equal,
  type Machine,
  type ObservedStep,
  type Slot,
  type State,
  type Step,
  type Value,
} from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import { summaryOf } from "./action-summary.ts";

/** A step that was tried. States that differ only in the choices on the way to them share an entry. */
interface Entry {
  readonly step: ObservedStep;
  readonly previous: Entry | undefined;
  readonly depth: number;
  /** The slots that depend on an undetermined choice, before the step and after it. */
  readonly before: readonly Slot[];
  readonly after: readonly Slot[];
  /** Whether a message may depend on such a choice. */
  readonly hasSent: boolean;
  /** The ids of the actions that made or used such a choice, in ascending order. */
  readonly actions: readonly number[];
  readonly next: Entry[];
  readonly run: number;
  isPassed: boolean;
}

/** Steps of which the last was impossible with all the values tried. `unknown` stands for any earlier steps. */
export interface DeadEnd {
  readonly steps: readonly ObservedStep[];
  readonly unknown: readonly Slot[];
}

/** After this many steps, only the slots that depend on them are remembered. */
const maxDepth = 64;

export class ChoiceHistory {
  readonly #machine: Machine;
  readonly #current: { readonly run: number };
  readonly #entries = new WeakMap<State, Entry>();
  /** For each action that has made or used an undetermined choice, the last run in which it did. */
  readonly #lastRuns = new Map<Action, number>();

  constructor(machine: Machine, current: { readonly run: number }) {
    this.#current = current;
    this.#machine = machine;
  }

  /** The actions that have made or used an undetermined choice in this run. */
  get actions(): readonly Action[] {
    return [...this.#lastRuns].flatMap(([action, run]) => (run === this.#current.run ? action : []));
  }

  has(state: State): boolean {
    return this.#entries.has(state);
  }

  /** The history of a state, which it shares with the states that differ from it only in sampled values. */
  of(state: State): Pick<Entry, "actions"> | undefined {
    return this.#entries.get(state);
  }

  /** The slots of a state that depend on an undetermined choice. */
  sampledIn(state: State): readonly Slot[] {
    return this.#entries.get(state)?.after ?? [];
  }

  /** Records an attempt and its steps. `isPartial` says that not all values of its own choices were tried. */
  record(tried: ObservedStep, steps: readonly Step[], isPartial: boolean): void {
    const { state, observation } = tried;
    const previous = this.#entries.get(state);
    if (!previous && !isPartial) return;
    const own = this.#entryFor(previous, tried, isPartial);
    const isWhole = observation === undefined || observation.extent === "whole";
    const whole = isWhole
      ? own
      : this.#entryFor(previous, { ...tried, observation: { ...observation, extent: "whole" } }, isPartial);
    for (const step of steps) {
      const { target } = step;
      const valueIn = (one: State, { variable, owner }: Slot): Value => one.get(variable, owner);
      const differing = observation?.targets.filter((one) => !equal(one.value, valueIn(target, one))) ?? [];
      const isReached = differing.length === 0 && observation?.accepts?.(step) !== false;
      let entry = isReached ? whole : own;
      if (observation?.extent === "part") {
        if (!differing.every((one) => equal(valueIn(state, one), valueIn(target, one)))) continue;
        const targets = observation.targets.map((one) => ({ ...one, value: valueIn(target, one) }));
        entry = this.#entryFor(previous, { ...tried, observation: { extent: "whole", targets } }, isPartial);
      }
      if (isReached || !isWhole) own.isPassed = entry.isPassed = true;
      if (entry.after.length > 0 || entry.hasSent) this.#entries.set(target, entry);
    }
  }

  /** The dead ends at these states, followed by those on the way to them. */
  *deadEnds(states: readonly State[]): Generator<DeadEnd> {
    const entries = new Set(states.flatMap((state) => this.#entries.get(state) ?? []));
    for (const entry of entries) {
      if (entry.previous) entries.add(entry.previous);
      for (const last of entry.next.filter(({ isPassed }) => !isPassed)) {
        const chain = [last];
        while (chain[0]!.previous) chain.unshift(chain[0]!.previous);
        yield { steps: chain.map(({ step }) => step), unknown: chain[0]!.before };
      }
    }
  }

  #entryFor(parent: Entry | undefined, tried: ObservedStep, isPartial: boolean): Entry {
    const { run } = this.#current;
    if (parent && parent.next[0]?.run !== run) parent.next.length = 0;
    const previous = parent && parent.depth < maxDepth ? parent : undefined;
    const known = previous?.next.find(({ step }) => isSameStep(step, tried));
    if (known) return known;
    const { action, self } = tried.filter;
    const before = parent?.after ?? [];
    const { reads, writes, sends } = summaryOf(action);
    const usesSample = isPartial || before.some(({ variable }) => reads.has(variable));
    if (usesSample) this.#lastRuns.set(action, run);
    const depends = usesSample || (parent?.hasSent ?? false);
    const written = [...(depends ? writes.keys() : [])].flatMap((variable) => {
      const owners = variable.process?.members ?? [undefined];
      return (owners.some((one) => one === self) ? [self] : owners).map((owner) => ({ variable, owner }));
    });
    const { targets = [], messages } = tried.observation?.extent === "whole" ? tried.observation : {};
    const shown = targets.filter(({ isRelative }) => !isRelative);
    const hidesMessages = !messages || messages.some(({ fields }) => fields.includes(undefined));
    const entry: Entry = {
      step: previous ? tried : { ...tried, state: this.#copyOf(tried.state) },
      previous,
      depth: (previous?.depth ?? 0) + 1,
      before,
      after: [
        ...before.filter((one) => !includes(shown, one)),
        ...written.filter((one) => !includes([...before, ...targets], one)),
      ],
      hasSent: (previous?.hasSent ?? false) || (depends && sends.length > 0 && hidesMessages),
      actions: [...new Set([...(parent?.actions ?? []), ...(usesSample ? [action.id] : [])])].sort(
        (one, other) => one - other,
      ),
      next: [],
      run,
      isPassed: false,
    };
    parent?.next.push(entry);
    return entry;
  }

  /** A copy has no entry, so it does not keep the earlier steps in memory. */
  #copyOf(state: State): State {
    return this.#machine.changed(state, this.#machine.changes(state, []));
  }
}

const includes = (slots: readonly Slot[], { variable, owner }: Slot): boolean =>
  slots.some((one) => one.variable === variable && (!variable.process || one.owner === owner));

function isSameStep(one: ObservedStep, other: ObservedStep): boolean {
  if (one.filter.action !== other.filter.action || one.filter.self !== other.filter.self) return false;
  const partsOf = ({ filter, observation }: ObservedStep): readonly (Value | undefined)[] => [
    ...[...(filter.parameters ?? [])].flat(),
    observation?.extent,
    ...(observation?.targets.flatMap(({ variable, value, isRelative }) => [variable.name, isRelative || value]) ?? []),
    ...(observation?.messages?.flatMap(({ message, to, fields }) => [message.name, to, ...fields]) ?? []),
    ...(observation?.received ?? []),
  ];
  const [own, others] = [partsOf(one), partsOf(other)];
  return (
    own.length === others.length &&
    own.every((part, at) => part === others[at] || (part !== undefined && equal(part, others[at] ?? "")))
  );
}
