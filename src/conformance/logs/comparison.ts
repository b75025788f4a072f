/** What a step has otherwise than the log: values before and after it, what did not change, and what was sent. */

import type { Json } from "../../base/log/index.ts";
import type { Envelope, Machine, State, Step, Value } from "../../checker/interpreter/index.ts";
import { equal } from "../../checker/interpreter/index.ts";
import type { Variable } from "../../language/ir/index.ts";
import { isSameEnvelope, type Keeps } from "./code-steps.ts";
import type { LoggedMessage } from "./message-views.ts";
import type { ValueReader } from "./values.ts";

export interface Difference {
  /** `log`, or `sent`. */
  readonly name: string;
  readonly when: "before" | "after";
  readonly logged: string;
  readonly model: string;
}

/** Variables whose values are not compared. */
export interface Overlooked {
  readonly variables: ReadonlySet<string>;
}

/** Values of one process, as the log and the model have them. */
export class Comparison {
  private readonly values: ValueReader;
  private readonly self: string;
  private readonly overlooked: ReadonlySet<string>;
  /** Texts cost more than the comparison. */
  private readonly show: (value: Value) => string;

  /** `explained`: whether anybody reads what differs. */
  constructor(
    machine: Machine,
    values: ValueReader,
    self: string,
    overlooked: Overlooked | undefined,
    explained: boolean,
  ) {
    this.show = explained ? (value) => machine.show(value) : () => "";
    this.values = values;
    this.self = self;
    this.overlooked = overlooked?.variables ?? new Set();
  }

  /** What is told is compared with `state`; deltas are to `before`. */
  told(
    values: readonly (readonly [Variable, Json])[],
    before: State,
    state: State,
    when: Difference["when"],
  ): readonly Difference[] {
    return values.flatMap(([variable, json]) => {
      if (this.overlooked.has(variable.name)) return [];
      const model = state.get(variable, this.self);
      const logged = this.values.readChange(variable.type, json, before.get(variable, this.self));
      if (equal(logged, model)) return [];
      return [{ name: variable.name, when, logged: this.show(logged), model: this.show(model) }];
    });
  }

  unchanged(variables: readonly Variable[], before: State, after: State): readonly Difference[] {
    return variables.flatMap((variable) => {
      const [was, is] = [before.get(variable, this.self), after.get(variable, this.self)];
      if (equal(was, is) || this.overlooked.has(variable.name)) return [];
      const logged = `${this.show(was)} (unchanged)`;
      return [{ name: variable.name, when: "after" as const, logged, model: this.show(is) }];
    });
  }
}

/**
 * In any order: a broadcast of the model has the order of its members. It makes no difference to send what the network `keeps`, nor to
 * send twice what `isForEver`; `isCut`: more of them may not have left. Without `show`, nobody reads what differs.
 */
export function compareSent(
  sent: readonly LoggedMessage[] | undefined,
  steps: readonly Step[],
  show: ((envelope: Envelope) => string) | undefined,
  keeps: Keeps,
  isForEver: (envelope: Envelope) => boolean,
  isCut = false,
): readonly Difference[] {
  if (!sent) return [];
  const all = steps.flatMap((step) => step.sent.map(({ envelope }) => envelope));
  const lasting = all.filter(isForEver);
  const isAgain = (envelope: Envelope, at: number) =>
    isForEver(envelope) && all.findIndex((other) => isSameEnvelope(other, envelope)) < at;
  // What a line leaves out may be anything, and is rather something new.
  const rest = all.filter((envelope, at) => !keeps(envelope) && !isAgain(envelope, at));
  const strange = sent.filter((message) => {
    const found = rest.findIndex(message.fits);
    if (found >= 0) rest.splice(found, 1);
    return found < 0 && !keeps(message) && !lasting.some(message.fits);
  });
  if (strange.length === 0 && (rest.length === 0 || isCut)) return [];
  if (!show) return [{ name: "sent", when: "after", logged: "", model: "" }];
  const logged = strange.map(({ text }) => text()).join(", ") || "nothing more";
  return [{ name: "sent", when: "after", logged, model: rest.map(show).join(", ") || "nothing more" }];
}
