/**
 * Compares a model step with a logged event: values before and after the step, unchanged variables, and sent messages.
 */

import type { Json } from "../../base/log/index.ts";
import type { Envelope, Failure, Machine, MapValue, State, Step, Value } from "../../checker/interpreter/index.ts";
import { equal, mapValue } from "../../checker/interpreter/index.ts";
import type { Variable } from "../../language/ir/index.ts";
import type { TargetValue } from "../matching/index.ts";
import { type IsRetained, isSameEnvelope } from "./implementation-steps.ts";
import type { LoggedMessage } from "./message-views.ts";

import { isChange, type ValueReader } from "./values.ts";

export interface Difference {
  /** A variable name, or `sent` for the sent messages. */
  readonly name: string;
  readonly when: "before" | "after";
  readonly logged: string;
  readonly model: string;
  /** Present if the logged value does not fit the type of its variable. */
  readonly excess?: Failure;
}

/** Variables that are excluded from the comparison. */
export interface IgnoredVariables {
  readonly variables: ReadonlySet<string>;
}

const maxEntriesShown = 8;

/** Compares the logged variables of one process with their values in the model. */
export class Comparison {
  readonly #machine: Machine;
  readonly #values: ValueReader;
  readonly #self: string;
  readonly #isExplained: boolean;
  readonly #ignored: ReadonlySet<string>;
  /** Formats a value, or returns "" if no explanation is needed: formatting costs more than comparing. */
  readonly #show: (value: Value) => string;

  /** If `explained` is false, the values in the returned differences are not formatted. */
  constructor(
    machine: Machine,
    values: ValueReader,
    self: string,
    ignored: IgnoredVariables | undefined,
    explained: boolean,
  ) {
    this.#show = explained ? (value) => machine.show(value) : () => "";
    this.#machine = machine;
    this.#values = values;
    this.#self = self;
    this.#isExplained = explained;
    this.#ignored = ignored?.variables ?? new Set();
  }

  /** Compares logged values with `state`. Values logged as deltas are relative to `before`. */
  compareLogged(
    values: readonly (readonly [Variable, Json])[],
    before: State,
    state: State,
    when: Difference["when"],
  ): readonly Difference[] {
    return values.flatMap(([variable, json]) => {
      if (this.#ignored.has(variable.name)) return [];
      const model = state.get(variable, this.#self);
      const logged = this.#values.readChange(variable.type, json, before.get(variable, this.#self));
      if (equal(logged, model)) return [];
      const [loggedText, modelText] = this.#showBoth(variable, logged, model);
      const { type, name, span } = variable;
      const excess = this.#isExplained && this.#machine.rangeError(type, logged, name, span);
      return [{ name, when, logged: loggedText, model: modelText, ...(excess && { excess }) }];
    });
  }

  /** Returns the values that the compared variables must have after a step from `before`. */
  targets(
    logged: readonly (readonly [Variable, Json])[],
    unchanged: readonly Variable[],
    before: State,
  ): readonly TargetValue[] {
    const owner = this.#self;
    const isCompared = ({ name }: Variable) => !this.#ignored.has(name);
    return [
      ...logged
        .filter(([variable]) => isCompared(variable))
        .map(([variable, json]) => ({
          variable,
          owner,
          value: this.#values.readChange(variable.type, json, before.get(variable, owner)),
          isRelative: isChange(json),
        })),
      ...unchanged
        .filter(isCompared)
        .map((variable) => ({ variable, owner, value: before.get(variable, owner), isRelative: true })),
    ];
  }

  compareUnchanged(variables: readonly Variable[], before: State, after: State): readonly Difference[] {
    const differences: Difference[] = [];
    for (const variable of variables) {
      const was = before.get(variable, this.#self);
      const is = after.get(variable, this.#self);
      if (equal(was, is) || this.#ignored.has(variable.name)) continue;
      const [logged, model] = this.#showBoth(variable, was, is);
      differences.push({ name: variable.name, when: "after", logged: `${logged} (unchanged)`, model });
    }
    return differences;
  }

  /** Formats two values of a variable. Of large maps, only the entries that differ are shown. */
  #showBoth({ type }: Variable, one: Value, other: Value): readonly [string, string] {
    if (!this.#isExplained || type.kind !== "map" || (other as MapValue).entries.size <= maxEntriesShown)
      return [this.#show(one), this.#show(other)];
    const show = (own: MapValue, { entries }: MapValue) => {
      const differing = own.entries.filter((value, key) => !entries.has(key) || !equal(value, entries.get(key)!));
      return `${this.#show(mapValue(differing))} and ${own.entries.size - differing.size} equal entries`;
    };
    return [show(one as MapValue, other as MapValue), show(other as MapValue, one as MapValue)];
  }
}

/**
 * Compares the logged sent messages with those that the steps send, ignoring order (a model broadcasts in member
 * order). Sending a message that the network already retains has no effect, nor does sending a permanent message twice.
 * If the step was interrupted by a crash, the log may lack some messages. Without `show`, the difference is not
 * formatted.
 */
export function compareSent(
  sent: readonly LoggedMessage[] | undefined,
  steps: readonly Step[],
  show: ((envelope: Envelope) => string) | undefined,
  isRetained: IsRetained,
  isPermanent: (envelope: Envelope) => boolean,
  isInterrupted = false,
): readonly Difference[] {
  if (!sent) return [];
  const all = steps.flatMap((step) => step.sent.map(({ envelope }) => envelope));
  const permanent = all.filter(isPermanent);
  const isRepeat = (envelope: Envelope, at: number) =>
    isPermanent(envelope) && all.findIndex((other) => isSameEnvelope(other, envelope)) < at;
  // Omitted fields of a logged message match anything, so prefer to match it with a new message.
  const rest = all.filter((envelope, at) => !isRetained(envelope) && !isRepeat(envelope, at));
  const unmatched = sent.filter((message) => {
    const found = rest.findIndex(message.fits);
    if (found >= 0) rest.splice(found, 1);
    return found < 0 && !isRetained(message) && !permanent.some(message.fits);
  });
  if (unmatched.length === 0 && (rest.length === 0 || isInterrupted)) return [];
  if (!show) return [{ name: "sent", when: "after", logged: "", model: "" }];
  const logged = unmatched.map(({ text }) => text()).join(", ") || "no other message";
  return [{ name: "sent", when: "after", logged, model: rest.map(show).join(", ") || "no other message" }];
}
