/**
 * Calls the user's `step` and `recover` functions, and memoizes the results. The search is meaningful only if they are
 * pure, so each call is made twice, again on every variant of its arguments, and again before a result is reported. A
 * call must not modify its arguments.
 */

import { cached } from "../../../base/support/index.ts";
import type { NodeContext, Processes, Step } from "../../protocol/definition/index.ts";
import {
  canonicalText,
  diskAfter,
  ImpureCodeError,
  partsOfStep,
  type StepPart,
  type StorePart,
  stepsOf,
  wrapThrown,
} from "../../protocol/runtime/index.ts";
import { endProgram, isProgram } from "../program/program.ts";
import { exactText } from "../purity/exact-text.ts";
import type { HiddenState, RepeatableCall } from "../purity/hidden-state.ts";
import { Prober } from "../purity/probes.ts";
import { Domain, type Variant, Variants } from "../purity/variants.ts";
import { DataSnapshot } from "./data-snapshot.ts";
import { Payloads, withPayload } from "./payloads.ts";

/** The number of calls that are repeated at the end, which is enough to detect state kept between calls. */
const maxRepeatedCalls = 2000;
/** If there are few calls, each is repeated in up to this many rounds, because the order of calls may matter. */
const maxRounds = 8;
/** A child program is restarted before each of the first rounds, so that its variables have their initial values. */
const freshRounds = 2;

type Disk = Parameters<typeof diskAfter>[0];

interface Repeatable extends RepeatableCall {
  /** Throws if the arguments were modified. `intact` holds the snapshots that were just verified for other calls. */
  assertUnchanged(intact: Set<DataSnapshot>): void;
}

/** Returns the model's view of a message or of a write to shared memory, as a string. */
export type ModelView = (part: StepPart & { readonly kind: "send" | "share" }) => string;

export class Implementation {
  readonly process: Processes[string];
  readonly me: NodeContext;
  /** The variants of the node's memory and disk. */
  readonly domain: Domain;
  readonly #payloads: Payloads;
  readonly #modelView: ModelView;
  readonly #hiddenState: HiddenState | undefined;
  /** Memoized results, keyed by the classes of the arguments. */
  readonly #cache = new Map<string, unknown>();
  readonly #writes = new Set<string>();
  readonly #snapshots = new WeakMap<object, DataSnapshot>();
  readonly #prober = new Prober();
  readonly #calls: Repeatable[] = [];
  /** The results of all calls, if the search watches for side effects. */
  readonly #results: { readonly answer: unknown; readonly snapshot: DataSnapshot }[] = [];

  constructor(
    process: Processes[string],
    me: NodeContext,
    payloads: Payloads,
    modelView: ModelView,
    hiddenState?: HiddenState,
  ) {
    this.process = process;
    this.me = me;
    this.#payloads = payloads;
    this.#modelView = modelView;
    this.#hiddenState = hiddenState;
    this.domain = new Domain(payloads.variants);
    if (hiddenState) payloads.variants.constants = hiddenState.constants;
  }

  /**
   * Returns a separate instance for calls that may be unreachable, whose states must not count as variants of the
   * search's states.
   */
  separate(): Implementation {
    const implementation = new Implementation(
      this.process,
      this.me,
      new Payloads(new Variants()),
      this.#modelView,
      this.#hiddenState,
    );
    implementation.domain.makeExact();
    implementation.#payloads.domain.makeExact();
    return implementation;
  }

  recover(disk: object): unknown {
    const variant = this.domain.variantOf(disk, "the disk");
    const key = `${variant.of.id}`;
    if (this.#cache.has(key)) return this.#cache.get(key);
    return this.#call("recover", key, [variant], (...data) => data);
  }

  /** Returns the steps that the implementation produces for an input: none, one or several. */
  steps(state: unknown, input: object): readonly Step[] {
    const memory = this.domain.variantOf(state, `the state of ${this.me.name}`);
    const payload = this.#payloads.of(input);
    const key = `${memory.of.id} ${payload.key}`;
    const answer = this.#cache.has(key)
      ? this.#cache.get(key)
      : this.#call("step", key, [memory, payload.variant], (data, other) => [
          data,
          other === payload.variant.data ? input : withPayload(input, other),
        ]);
    return stepsOf(answer) as readonly Step[];
  }

  /** Like `steps`, but bypasses the cache, so the result shares its unchanged parts with this exact `state`. */
  uncachedSteps(state: unknown, input: object): readonly Step[] {
    return stepsOf(this.#ask("step", [state, input])) as readonly Step[];
  }

  /** Requires that `holds` is true of the step for every other variant of its arguments. */
  requireOfVariants(
    state: unknown,
    input: object,
    holds: (state: unknown, input: object, steps: readonly Step[]) => boolean,
  ): void {
    const given = [this.domain.variantOf(state, "a state"), this.#payloads.of(input).variant];
    this.#payloads.variants.require(given, (data, payload) => {
      const other = withPayload(input, payload);
      return holds(data, other, this.uncachedSteps(data, other));
    });
  }

  /** Flattens steps into their effects, in order. */
  partsOf(steps: readonly Step[]): readonly StepPart[] {
    return steps.flatMap((step) => partsOfStep(step, this.me.name));
  }

  /** Returns the disk after a write. */
  stored(disk: Disk, write: StorePart): Disk {
    const after = diskAfter(disk, write);
    const given = [this.domain.variantOf(disk, "the disk"), this.domain.variantOf(write, "a write")];
    const key = given.map(({ of }) => of.id).join();
    if (!this.#writes.has(key)) {
      this.#writes.add(key);
      this.#payloads.variants.require(
        given,
        (one, other) =>
          this.idOf(diskAfter(one as Disk, other as StorePart), "the disk") === this.idOf(after, "the disk"),
      );
    }
    return after;
  }

  /**
   * Warns if a result has been modified, because the search has then continued from data that the code never returned.
   * Stops the child program, if the implementation is one.
   */
  end(): void {
    const modified = this.#results.find(({ answer, snapshot }) => !snapshot.matches(answer));
    if (modified)
      this.#hiddenState?.warnOfModifiedResult(
        this.me.name,
        modified.snapshot.text,
        exactText(modified.answer, { aliases: false }),
      );
    endProgram(this.process);
  }

  /** Repeats the recorded calls in several orders, to detect code that keeps state outside its arguments. */
  repeat(): void {
    const isChild = isProgram(this.process);
    const rounds = Math.min(maxRounds, Math.ceil(maxRepeatedCalls / (this.#calls.length + 1)));
    for (let round = 1; round <= rounds; round++) {
      if (isChild && round <= freshRounds) endProgram(this.process);
      // Reversing puts every pair of calls in the opposite order.
      for (const call of round === 1 ? this.#calls.toReversed() : shuffled(this.#calls, round)) call.again();
      // One call may have modified the arguments of another.
      const intact = new Set<DataSnapshot>();
      for (const call of this.#calls) call.assertUnchanged(intact);
    }
    this.#hiddenState?.check();
  }

  /** Returns an id that is equal for equivalent data. */
  idOf(data: unknown, what: string): number {
    return this.domain.variantOf(data, what).of.id;
  }

  /** Whether two results of `step` have the same effects, up to variants. */
  isEquivalent(one: unknown, other: unknown): boolean {
    return this.#effectsText(one) === this.#effectsText(other);
  }

  #effectsText(answer: unknown): string {
    const payloads = this.#payloads;
    const partText = (part: StepPart): string => {
      switch (part.kind) {
        case "state":
          return `${this.idOf(part.state, "a state")}`;
        case "store":
          return `${this.idOf(part, "a write")}`;
        case "share":
          return `${canonicalText(part.writes, "a write")} ${this.#modelView(part)}`;
        case "send":
          return `${payloads.of(part.message).key} ${this.#modelView(part)}`;
        case "later":
          return `${payloads.of(part.input).key} ${canonicalText(part.after, "`after`")}`;
      }
    };
    const steps = stepsOf(answer) as readonly Step[];
    const parts = this.partsOf(steps).map((part) => `${part.kind} ${partText(part)}`);
    return [...parts, ...steps.flatMap(({ action }) => action ?? [])].join("\n");
  }

  /** Snapshots are cached because the same objects recur. Each call verifies that its arguments are unchanged. */
  #snapshotOf(data: unknown): DataSnapshot {
    if (typeof data !== "object" || data === null) return new DataSnapshot(data, "an argument");
    return cached(this.#snapshots, data, () => new DataSnapshot(data, "an argument"));
  }

  /** Makes one call, and repeats it with other values if it reads a clock or a random source. */
  #ask(name: "recover" | "step", given: readonly unknown[], describe = () => name as string): unknown {
    const { process, me } = this;
    const call = () => (process[name] as (...all: readonly unknown[]) => unknown)(...given, me);
    return this.#prober.call(call, me.name, describe);
  }

  /** Makes and verifies a new call. `argumentsOf` builds the function's arguments from the data of any variants. */
  #call(
    name: "recover" | "step",
    key: string,
    variants: readonly Variant[],
    argumentsOf: (...data: readonly unknown[]) => readonly unknown[],
  ): unknown {
    const { process, me } = this;
    const payloads = this.#payloads;
    const given = argumentsOf(...variants.map(({ data }) => data));
    const snapshots = given.map((one) => this.#snapshotOf(one));
    const textOf = (all: readonly string[]) => `${name}(${all.join(", ")})`;
    const callText = () => textOf(snapshots.map(({ text }) => text));
    const ask = (): unknown => {
      try {
        return this.#ask(name, given, callText);
      } catch (problem) {
        throw problem instanceof ImpureCodeError ? problem : wrapThrown(me.name, problem, callText());
      }
    };
    const assertUnchanged = (intact?: Set<DataSnapshot>) => {
      if (!snapshots.every((snapshot, at) => intact?.has(snapshot) || snapshot.matches(given[at])))
        throw new ImpureCodeError(`${me.name} modifies its arguments; it must return new values instead`, [
          `call   ${callText()}`,
          `after  ${textOf(given.map((one) => exactText(one, { aliases: false })))}`,
        ]);
      for (const snapshot of snapshots) intact?.add(snapshot);
    };
    let answer: unknown;
    try {
      answer = ask();
    } catch (problem) {
      if (!(problem instanceof ImpureCodeError)) payloads.variants.separate(variants);
      throw problem;
    }
    assertUnchanged();
    const what = `the return value of \`${name}\``;
    const resultSnapshot = new DataSnapshot(answer, what);
    const isEquivalent = (other: unknown) =>
      name === "step" ? this.isEquivalent(answer, other) : this.idOf(answer, what) === this.idOf(other, what);
    const again = (why = "it reads a clock or a random number without `readings`, or keeps data outside its state") => {
      const other = ask();
      if (resultSnapshot.matches(other)) return;
      const text = canonicalText(other, what);
      // A program may write a hash table in a different order each time, which only adds a variant.
      if (text === resultSnapshot.text && resultSnapshot.matches(answer) && isEquivalent(other)) return;
      assertUnchanged();
      const shown = text === resultSnapshot.text ? [exactText(answer), exactText(other)] : [resultSnapshot.text, text];
      throw new ImpureCodeError(`${me.name} is not deterministic: it returns different results for the same call`, [
        `call   ${callText()}`,
        `first  ${shown[0]}`,
        `then   ${shown[1]}`,
        `why    ${why}`,
      ]);
    };
    again();
    const repeatable = { assertUnchanged, again, start: name === "step" ? this.#start : undefined };
    if (this.#calls.length < maxRepeatedCalls) this.#calls.push(repeatable);
    if (!isProgram(process)) this.#hiddenState?.record(repeatable);
    if (this.#hiddenState && answer !== undefined) this.#results.push({ answer, snapshot: resultSnapshot });
    this.#cache.set(key, answer);
    payloads.variants.require(variants, (...data) => isEquivalent(this.#ask(name, argumentsOf(...data))));
    return answer;
  }

  /** The call that always precedes a node's first step. */
  readonly #start = (): void => void this.process.recover({}, this.me);
}

/** Shuffles deterministically, using the round number as the seed. */
function shuffled<Item>(items: readonly Item[], round: number): readonly Item[] {
  const list = [...items];
  let random = round;
  for (let at = list.length - 1; at > 0; at--) {
    random = (random * 48271) % 2147483647;
    const other = random % (at + 1);
    [list[at], list[other]] = [list[other]!, list[at]!];
  }
  return list;
}
