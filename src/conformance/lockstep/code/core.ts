/**
 * The calls of the user's functions. They must be pure, or the search would be about nothing: each call is made twice, again on
 * every variant of its arguments, and again before a result is reported; it may not change its arguments. What is known is not
 * asked again.
 */

import { cached } from "../../../base/source/index.ts";
import type { Me, Processes, Step } from "../../protocol/definition/index.ts";
import {
  complaintOf,
  dataText,
  diskAfter,
  NoFunction,
  partsOfStep,
  type StepPart,
  stepsOf,
} from "../../protocol/runtime/index.ts";
import { exactText } from "../purity/exact-text.ts";
import type { HiddenState, RepeatableCall } from "../purity/hidden-state.ts";
import { Prober } from "../purity/probes.ts";
import { Domain, type Variant, Variants } from "../purity/variants.ts";
import { Imprint } from "./imprint.ts";
import { Payloads, withPayload } from "./payloads.ts";
import { endProgram, isProgram } from "./program.ts";

/** Calls that are repeated in the end: enough to notice what is kept between them. */
const mostRepeated = 2000;
/** Of few calls, each several times: it may matter which came before. */
const mostRounds = 8;
/** A child program is started anew before each of the first rounds, so that its variables have their initial values. */
const freshRounds = 2;

type Disk = Parameters<typeof diskAfter>[0];
type Store = StepPart & { readonly kind: "store" };

interface Repeatable extends RepeatableCall {
  /** `intact`: arguments that have just been looked at, as those of other calls. */
  refuseChanges(intact: Set<Imprint>): void;
}

/** What the model makes of a message or of a write to shared memory, as a text. */
export type ModelView = (part: StepPart & { readonly kind: "send" | "share" }) => string;

export class Core {
  readonly process: Processes[string];
  readonly me: Me;
  /** Of its memory and its disk. */
  readonly domain: Domain;
  private readonly payloads: Payloads;
  private readonly modelView: ModelView;
  private readonly hiddenState: HiddenState | undefined;
  /** Answers by the classes of what was given. */
  private readonly known = new Map<string, unknown>();
  private readonly writes = new Set<string>();
  private readonly imprints = new WeakMap<object, Imprint>();
  private readonly prober = new Prober();
  private readonly calls: Repeatable[] = [];

  constructor(process: Processes[string], me: Me, payloads: Payloads, modelView: ModelView, hiddenState?: HiddenState) {
    this.process = process;
    this.me = me;
    this.payloads = payloads;
    this.modelView = modelView;
    this.hiddenState = hiddenState;
    this.domain = new Domain(payloads.variants);
    if (hiddenState) payloads.variants.constants = hiddenState.constants;
  }

  /** The same code, for calls that may be unreachable: their states must not count as variants of those of the search. */
  separate(): Core {
    const core = new Core(this.process, this.me, new Payloads(new Variants()), this.modelView, this.hiddenState);
    core.domain.makeExact();
    core.payloads.domain.makeExact();
    return core;
  }

  recover(disk: object): unknown {
    const variant = this.domain.variantOf(disk, "the disk");
    const key = `${variant.of.id}`;
    if (this.known.has(key)) return this.known.get(key);
    return this.call("recover", key, [variant], (...data) => data);
  }

  /** As the code says them: none, one or several. */
  steps(state: unknown, input: object): readonly Step[] {
    const memory = this.domain.variantOf(state, `the state of ${this.me.name}`);
    const payload = this.payloads.of(input);
    const key = `${memory.of.id} ${payload.key}`;
    const answer = this.known.has(key)
      ? this.known.get(key)
      : this.call("step", key, [memory, payload.variant], (data, other) => [
          data,
          other === payload.variant.data ? input : withPayload(input, other),
        ]);
    return stepsOf(answer) as readonly Step[];
  }

  /** Like `steps`, but never a cached answer: the result shares its unchanged parts with this very `state`. */
  uncachedSteps(state: unknown, input: object): readonly Step[] {
    return stepsOf(this.ask("step", [state, input])) as readonly Step[];
  }

  /** Requires `holds` of what the step does with every other variant of its arguments. */
  requireOfVariants(
    state: unknown,
    input: object,
    holds: (state: unknown, input: object, steps: readonly Step[]) => boolean,
  ): void {
    const given = [this.domain.variantOf(state, "a state"), this.payloads.of(input).variant];
    this.payloads.variants.require(given, (data, payload) => {
      const other = withPayload(input, payload);
      return holds(data, other, this.uncachedSteps(data, other));
    });
  }

  /** What they do, one after the other. */
  partsOf(steps: readonly Step[]): readonly StepPart[] {
    return steps.flatMap((step) => partsOfStep(step, this.me.name));
  }

  /** The disk after a write. */
  stored(disk: Disk, write: Store): Disk {
    const after = diskAfter(disk, write);
    const given = [this.domain.variantOf(disk, "the disk"), this.domain.variantOf(write, "a write")];
    const key = given.map(({ of }) => of.id).join();
    if (!this.writes.has(key)) {
      this.writes.add(key);
      this.payloads.variants.require(
        given,
        (one, other) => this.idOf(diskAfter(one as Disk, other as Store), "the disk") === this.idOf(after, "the disk"),
      );
    }
    return after;
  }

  /** If it is a program, it need not run any longer. */
  end(): void {
    endProgram(this.process);
  }

  /** All calls again, in several orders: code that keeps something elsewhere answers differently by now. */
  repeat(): void {
    const isChild = isProgram(this.process);
    const rounds = Math.min(mostRounds, Math.ceil(mostRepeated / (this.calls.length + 1)));
    for (let round = 1; round <= rounds; round++) {
      if (isChild && round <= freshRounds) endProgram(this.process);
      // In reverse, each call comes before all those that it first came after.
      for (const call of round === 1 ? this.calls.toReversed() : shuffled(this.calls, round)) call.again();
      // Another call may have changed what one was given.
      const intact = new Set<Imprint>();
      for (const call of this.calls) call.refuseChanges(intact);
    }
    this.hiddenState?.check();
  }

  /** Equal for data that may count as the same. */
  idOf(data: unknown, what: string): number {
    return this.domain.variantOf(data, what).of.id;
  }

  /** Whether two answers of `step` do the same, apart from variants. */
  isEquivalent(one: unknown, other: unknown): boolean {
    return this.effectsText(one) === this.effectsText(other);
  }

  private effectsText(answer: unknown): string {
    const { payloads } = this;
    const partText = (part: StepPart): string => {
      switch (part.kind) {
        case "state":
          return `${this.idOf(part.state, "a state")}`;
        case "store":
          return `${this.idOf(part, "a write")}`;
        case "share":
          return `${dataText(part.writes, "a write")} ${this.modelView(part)}`;
        case "send":
          return `${payloads.of(part.message).key} ${this.modelView(part)}`;
        case "later":
          return `${payloads.of(part.input).key} ${dataText(part.after, "`after`")}`;
      }
    };
    const steps = stepsOf(answer) as readonly Step[];
    const parts = this.partsOf(steps).map((part) => `${part.kind} ${partText(part)}`);
    return [...parts, ...steps.flatMap(({ action }) => action ?? [])].join("\n");
  }

  /** The same objects come again and again. Each call makes sure that they have not been changed since. */
  private imprintOf(data: unknown): Imprint {
    if (typeof data !== "object" || data === null) return new Imprint(data, "an argument");
    return cached(this.imprints, data, () => new Imprint(data, "an argument"));
  }

  /** One call, which is repeated with other values if it reads a clock or a random source. */
  private ask(name: "recover" | "step", given: readonly unknown[], describe = () => name as string): unknown {
    const { process, me } = this;
    const call = () => (process[name] as (...all: readonly unknown[]) => unknown)(...given, me);
    return this.prober.call(call, me.name, describe);
  }

  /** `argumentsOf`: what the function is given, for the data of any variants. */
  private call(
    name: "recover" | "step",
    key: string,
    variants: readonly Variant[],
    argumentsOf: (...data: readonly unknown[]) => readonly unknown[],
  ): unknown {
    const { process, me, payloads } = this;
    const given = argumentsOf(...variants.map(({ data }) => data));
    const imprints = given.map((one) => this.imprintOf(one));
    const textOf = (all: readonly string[]) => `${name}(${all.join(", ")})`;
    const callText = () => textOf(imprints.map(({ text }) => text));
    const ask = (): unknown => {
      try {
        return this.ask(name, given, callText);
      } catch (problem) {
        throw problem instanceof NoFunction ? problem : complaintOf(me.name, problem, callText());
      }
    };
    const refuseChanges = (intact?: Set<Imprint>) => {
      if (!imprints.every((imprint, at) => intact?.has(imprint) || imprint.fits(given[at])))
        throw new NoFunction(`${me.name} changes its arguments, where it has to return something new`, [
          `call   ${callText()}`,
          `after  ${textOf(given.map((one) => exactText(one, { aliases: false })))}`,
        ]);
      for (const imprint of imprints) intact?.add(imprint);
    };
    let answer: unknown;
    try {
      answer = ask();
    } catch (problem) {
      if (!(problem instanceof NoFunction)) payloads.variants.separate(variants);
      throw problem;
    }
    refuseChanges();
    const what = `what \`${name}\` returns`;
    const answered = new Imprint(answer, what);
    const isEquivalent = (other: unknown) =>
      name === "step" ? this.isEquivalent(answer, other) : this.idOf(answer, what) === this.idOf(other, what);
    const again = (why = "it reads a clock or a random number, or keeps something outside of its state") => {
      const other = ask();
      if (answered.fits(other)) return;
      const text = dataText(other, what);
      // A program may write a hash table in another order each time: that is one more variant.
      if (text === answered.text && answered.fits(answer) && isEquivalent(other)) return;
      refuseChanges();
      const shown = text === answered.text ? [exactText(answer), exactText(other)] : [answered.text, text];
      throw new NoFunction(`${me.name} is no function: it answers the same call differently`, [
        `call   ${callText()}`,
        `first  ${shown[0]}`,
        `then   ${shown[1]}`,
        `why    ${why}`,
      ]);
    };
    again();
    const repeatable = { refuseChanges, again, start: name === "step" ? this.start : undefined };
    if (this.calls.length < mostRepeated) this.calls.push(repeatable);
    if (!isProgram(process)) this.hiddenState?.record(repeatable);
    this.known.set(key, answer);
    payloads.variants.require(variants, (...data) => isEquivalent(this.ask(name, argumentsOf(...data))));
    return answer;
  }

  /** What a node has always done before its first step. */
  private readonly start = (): void => void this.process.recover({}, this.me);
}

/** In another order in each round, and always the same one. */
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
