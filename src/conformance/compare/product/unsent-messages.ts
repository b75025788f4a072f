/**
 * Collects the crashes that keep a step from sending a message which the model cannot lose. The search cannot follow them,
 * so a pass says nothing about them.
 */
import type { Envelope } from "../../../checker/interpreter/index.ts";
import { type Fault, type Model, resettableConnections } from "../../../language/ir/index.ts";
import type { StepEffects } from "../code/node.ts";
import type { Actor } from "../model/adversary.ts";

/** A step that a fault has interrupted. */
interface Interruption {
  readonly node: Actor;
  readonly failure?: Fault["kind"] | undefined;
  readonly effects: Pick<StepEffects, "sent" | "writes">;
}

export class UnsentMessages {
  readonly #model: Model;
  /** For each message type, the first fault that left it unsent. */
  readonly faults: Map<string, Fault> = new Map();

  constructor(model: Model) {
    this.#model = model;
  }

  /** `ways` has, for each match of the steps, the messages that the model would have to lose. */
  note(steps: readonly Interruption[], ways: readonly (readonly Envelope[])[]): void {
    const [fewest = []] = ways
      .map((lost) => lost.filter((one) => !isLosable(this.#model, one)))
      .sort((one, other) => one.length - other.length);
    for (const { message, from } of fewest) {
      const step = steps.find(({ node }) => node.parts.some(({ name }) => name === from));
      const fault = step && this.#observableFaultOf(step);
      if (fault && !this.faults.has(message.name)) this.faults.set(message.name, fault);
    }
  }

  /** If a node never returns and has shown nothing of its step, the crash equals one before the step, which is explored. */
  #observableFaultOf({ node, failure, effects }: Interruption): Fault | undefined {
    const { faults, actions } = this.#model;
    const fault = faults.find(
      ({ kind, of }) => kind === failure && node.parts.some((one) => of.includes(one.kind.name)),
    );
    const mayReturn = failure === "restart" || (!fault?.isPermanent && actions.some(({ repairs }) => repairs));
    return mayReturn || effects.sent.length + effects.writes.size > 0 ? fault : undefined;
  }
}

/** Whether the model has a way to lose the message. A budget that is used up, or 0, is only a bound of the search. */
export function isLosable(model: Model, { message, from, to }: Pick<Envelope, "message" | "from" | "to">): boolean {
  const faults = [...model.faults, ...(model.faultsWithoutBudget ?? [])];
  const discipline = model.networks[message.network]?.discipline;
  if (discipline === "set" || faults.some(({ kind, of }) => kind === "loss" && of.includes(message.name))) return true;
  const isReset = (ends: readonly string[]): boolean => from !== to && ends.includes(from) && ends.includes(to);
  return discipline === "fifo" && resettableConnections({ ...model, faults }).some(isReset);
}
