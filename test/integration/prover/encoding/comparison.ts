/**
 * Compares an encoding with the interpreter along a random walk, by evaluating its terms in a finite structure. The
 * encoding is built once, and the interpreter may run the model at another size.
 */
import { cached } from "../../../../src/base/support/index.ts";
import {
  createMachine,
  type Failure,
  isEvaluatorLimit,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../../../../src/checker/interpreter/index.ts";
import type { Action, Model } from "../../../../src/language/ir/index.ts";
import type { MapShape } from "../../../../src/prover/encoding/shapes.ts";
import type { Dice } from "../../../fuzz/soundness/dice.ts";
import { type Compound, compound, type Datum, keyOf, partOf } from "../../../unit/prover/data.ts";
import { Evaluation } from "../../../unit/prover/evaluation.ts";
import { type Contents, Instance } from "../../../unit/prover/instance.ts";
import { TooMuchWork } from "../../../unit/prover/structure.ts";
import type { Values } from "../../../unit/prover/subject.ts";
import { readKey, readPart } from "../../../unit/prover/symbols.ts";
import type { Choice, Encoded, Formulas } from "./formulas.ts";

/** How often each thing was compared. `tooLarge` counts the comparisons that were given up. */
export const noCounts = () => ({
  initial: 0,
  steps: 0,
  converses: 0,
  errors: 0,
  properties: 0,
  falseProperties: 0,
  clauses: 0,
  tooLarge: 0,
});
export type Counts = ReturnType<typeof noCounts>;

/** The number of terms that one comparison may evaluate. */
const maxWork = 60_000;
const maxInitialStates = 5000;
/** About this many are drawn. All invariants are evaluated in each state of the walk. */
const propertiesPerStep = 3;

export class Comparison {
  readonly #formulas: Formulas;
  readonly #model: Model;
  readonly #machine: Machine;
  readonly #instance: Instance;
  readonly #counts: Counts;
  readonly #dice: Dice;
  /** The comparisons that took too long, which are not repeated. */
  readonly #givenUp = new Set<string>();
  /** The choices that the current search has made, in the order in which they were first read. */
  #trail: { readonly choice: Choice; readonly options: readonly Datum[]; at: number }[] = [];
  #likely: ReadonlySet<Datum> = new Set();
  #next!: Contents;
  #observed: Map<Datum, number>[] = [];

  constructor(formulas: Formulas, model: Model, values: Values, dice: Dice, counts: Counts) {
    [this.#formulas, this.#model, this.#dice, this.#counts] = [formulas, model, dice, counts];
    const instance = new Instance(formulas.system, model, values);
    this.#instance = instance;
    this.#machine = createMachine(model, {
      evaluated: ({ type }, value) => instance.structure.add(instance.datumOf(value, type)),
      executed() {},
    });
    const { types, networks, model: encoded } = formulas.system.evaluator;
    for (const [at, variable] of encoded.variables.entries())
      instance.structure.define(`next#${at}`, (access) =>
        readPart(types.ofVariable(variable), this.#next.variables[at], access),
      );
    for (const [at, message] of encoded.messages.entries())
      instance.structure.define(`observed#${at}`, (access) => {
        const count = access.operands.shift() as number;
        if (count !== 0) this.#observed[at]!.set(readKey(networks.shapeOf(message), access), count);
        return false;
      });
  }

  /** Throws at the first difference. */
  walk(length: number): void {
    const { states, failures } = this.#initialStates();
    if (failures.some(isEncoded)) this.#compareInitialError(failures.find(isEncoded)!);
    const initialKeys = new Set(states.map((state) => this.#machine.key(state)));
    let state: State | undefined;
    for (let left = length; left > 0 && states.length > 0; left--) {
      state ??= this.#dice.one(states);
      const contents = this.#instance.contentsOf(state);
      if (!this.#formulas.canHold(contents)) {
        state = undefined;
        continue;
      }
      this.#instance.current = contents;
      this.#instance.structure.changed();
      const isInitial = initialKeys.has(this.#machine.key(state));
      if (isInitial || (failures.length === 0 && contents.messages.every(({ size }) => size === 0)))
        this.#compareInitial(state, isInitial);
      const steps = this.#compareState(state) ? this.#compareActions(state) : [];
      state = steps.length > 0 ? this.#dice.one(this.#dice.one(steps)).target : undefined;
    }
  }

  #initialStates(): ReturnType<Machine["initialStates"]> {
    try {
      return this.#machine.initialStates((count) => {
        if (count > maxInitialStates) throw new TooMuchWork();
      });
    } catch (problem) {
      if (!(problem instanceof TooMuchWork)) throw problem;
      this.#counts.tooLarge += 1;
      return { states: [], failures: [] };
    }
  }

  #compareInitial(state: State, isInitial: boolean): void {
    const initial = this.#formulas.encoded("initial", "ignore");
    if (!initial) return;
    this.#next = this.#instance.current;
    this.#instance.structure.changed();
    this.#expect("initial", `the state is ${isInitial ? "" : "not "}initial`, state, () => {
      return (this.#holds(initial.run.assumed) && this.#leadsToNext(initial)) === isInitial;
    });
    if (isInitial) this.#compareProperties(initial.state, "initially", state);
  }

  #compareInitialError({ message }: Failure): void {
    const initial = this.#formulas.encoded("initial", "collect");
    if (!initial) return;
    const { structure } = this.#instance;
    const { model, types } = this.#formulas.system.evaluator;
    const choices = model.variables.map((one) => ({ name: one.name, shape: types.ofVariable(one) }));
    // A map may have too many values to list. Those that give all keys one value stand for the others.
    for (const { shape } of choices)
      for (const value of shape.kind === "map" ? structure.valuesOf(shape.value) : [])
        structure.add(
          compound(
            "map",
            structure.valuesOf((shape as MapShape).key).map((key) => [key, value]),
          ),
        );
    const chosen = new Proxy([], { get: (_, at) => this.#chosen(choices[Number(at)]!) });
    this.#instance.current = { variables: chosen, messages: [], end: 1 };
    this.#expect("errors", `an initial state fails: ${message}`, undefined, () =>
      this.#forSomeChoices([], () => initial.run.errors.some((error) => this.#holds([error]))),
    );
  }

  /** Returns whether the state satisfies the constraints. */
  #compareState(state: State): boolean {
    const formulas = this.#formulas;
    this.#expect("properties", "the state is well typed", state, () => this.#holds(formulas.given()));
    this.#compareProperties(formulas.before, "in the state", state);
    const values = this.#model.constraints.map((constraint) => this.#machine.evaluate(constraint, state));
    for (const [at, found] of values.entries()) {
      const formula = formulas.constraints()?.[at];
      if (formula && "value" in found)
        this.#expect(
          "properties",
          `constraint ${at} is ${found.value}`,
          state,
          () => this.#holds([formula]) === found.value,
        );
    }
    return values.every((found) => "value" in found && found.value);
  }

  /** The choices of the step that leads to `encoded` must have been made. */
  #compareProperties(encoded: Encoded["state"], place: string, state: State, old?: State): void {
    const isStart = !old && encoded !== this.#formulas.before;
    for (const [at, property] of this.#model.properties.entries()) {
      const { kind, name } = property;
      if (kind === "reachable" || (!old && kind !== "invariant" && !(isStart && kind === "refinement"))) continue;
      if (old && this.#dice.between(1, this.#model.properties.length) > propertiesPerStep) continue;
      // The encoding of a step invariant is stronger, because it does not exempt stuttering steps.
      const found = property.abstraction
        ? this.#machine.property(property, state, old)
        : this.#machine.evaluate(property.formula, state, kind === "invariant" ? undefined : old);
      const formulas = this.#formulas.property(at, encoded, !!old);
      if (!formulas) continue;
      if ("failure" in found) {
        const isDefined = isEncoded(found.failure) && formulas.isDefined();
        const isOld = old && kind === "refinement" && "failure" in this.#machine.image(property).of(old);
        if (isDefined && !isOld)
          this.#expect(
            "errors",
            `${name} fails ${place}: ${found.failure.message}`,
            old ?? state,
            () => !this.#holds([isDefined]),
          );
        continue;
      }
      const fact = `${name} is ${found.value} ${place}`;
      this.#expect("properties", fact, old ?? state, () => this.#holds([formulas.holds]) === found.value);
      if (!found.value) this.#counts.falseProperties += 1;
      for (const [polarity, formula] of formulas.clauses().entries())
        this.#expect(
          "clauses",
          `${fact}, as clauses`,
          old ?? state,
          () => this.#holds([formula]) === (found.value === !polarity),
        );
    }
  }

  /** Returns the steps of each action that has some. */
  #compareActions(state: State): readonly (readonly Step[])[] {
    return this.#model.actions.flatMap((action, at) => {
      const { steps, failures } = this.#machine.expand(state, [action]);
      const [encoded, errors] = [
        this.#formulas.encoded(at, "ignore"),
        failures.filter((one) => isEncoded(one.failure)),
      ];
      if (encoded) {
        if (steps.length > 0) this.#compareStep(encoded, state, this.#dice.one(steps));
        if (failures.length === 0 && encoded.isExact) this.#compareConverse(encoded, state, action, steps);
        if (errors.length > 0) this.#compareError(at, state, this.#dice.one(errors));
      }
      return steps.length > 0 ? [steps] : [];
    });
  }

  #compareStep(encoded: Encoded, state: State, { label, target, sent }: Step): void {
    const instance = this.#instance;
    this.#next = instance.contentsOf(target);
    // The duplicate needs a gap, which the few positions of an instance do not have.
    if (label.action.kind === "duplication" && this.#formulas.isInstance && this.#next.end > 1) return;
    const { end } = instance.current;
    const bags = this.#model.messages.map(({ id, network }) => {
      const isFifo = this.#model.networks[network]!.discipline === "fifo";
      const envelopes = sent.flatMap(({ envelope, dropped }, at) =>
        envelope.message.id === id && !dropped ? [instance.envelopeOf(envelope, isFifo ? end + at : undefined)] : [],
      );
      return compound(
        "bag",
        envelopes.map((one) => [one, envelopes.filter((other) => other === one).length]),
      );
    });
    this.#prefer(label, [...bags, end + sent.length]);
    const isFound = this.#expect("steps", `${this.#show(label)} is a step`, state, () =>
      this.#forSomeChoices(encoded.choices, () => this.#holds(encoded.run.assumed) && this.#leadsToNext(encoded)),
    );
    if (isFound) this.#compareProperties(encoded.state, `after ${label.action.name}`, target, state);
  }

  /** Each step of the encoding is a real one. */
  #compareConverse(encoded: Encoded, state: State, action: Action, steps: readonly Step[]): void {
    const { refusals, cuts = [] } = this.#machine.take(state, { action });
    // The encoded networks have no capacity.
    if ([...refusals, ...cuts].some(({ network }) => network)) return;
    if (action.kind === "duplication" && refusals.some(({ reason }) => /capacity|can wait/.test(reason))) return;
    const targets = steps.map(({ target }) => this.#instance.contentsOf(target));
    const isReal = () =>
      targets.some((target) => {
        this.#next = target;
        this.#instance.structure.changed();
        return this.#leadsToNext(encoded);
      });
    this.#likely = new Set();
    this.#expect("converses", `${action.name} has no other steps`, state, () => {
      return !this.#forSomeChoices(encoded.choices, () => this.#holds(encoded.run.assumed) && !isReal());
    });
  }

  /** A loop invariant that fails must break an obligation instead. */
  #compareError(at: number, state: State, { label, failure }: { label: Label; failure: Failure }): void {
    const encoded = this.#formulas.encoded(at, "collect");
    // An instance runs a loop in one order. The general encoding refuses a loop whose order may matter.
    if (!encoded || (failure.rule === "order" && this.#formulas.isInstance)) return;
    const { errors, obligations } = encoded.run;
    const fails = () =>
      errors.some((error) => this.#holds([error])) ||
      obligations.some(({ assumed, goal }) => this.#holds(assumed) && !this.#holds([goal]));
    this.#prefer(label, []);
    this.#expect("errors", `${this.#show(label)} fails: ${failure.message}`, state, () =>
      this.#forSomeChoices(encoded.choices, fails),
    );
  }

  /** Makes the search try the values of the label first. */
  #prefer({ action, self, parameters, picks, envelope }: Label, others: readonly Datum[]): void {
    const instance = this.#instance;
    const typed = [
      ...(self ? [{ value: self, type: { kind: "process", kinds: [action.process!] } as const }] : []),
      ...parameters.map(({ value }, at) => ({ value, type: action.parameters[at]!.local.type })),
      ...picks,
    ];
    const positions = [undefined, ...Array.from({ length: instance.current.end }, (_, at) => at + 1)];
    const envelopes = envelope ? positions.map((position) => instance.envelopeOf(envelope, position)) : [];
    this.#likely = new Set([
      ...typed.flatMap(({ value, type }) => (type ? [instance.datumOf(value, type)] : [])),
      ...envelopes,
      ...envelopes.flatMap((one) => action.affectedMessages?.map((_, tag) => compound("sum", [[tag, one]])) ?? []),
      ...others,
    ]);
    for (const datum of this.#likely) instance.structure.add(datum);
  }

  /** Searches depth first. A choice is made when a term first reads it, and stays if the search succeeds. */
  #forSomeChoices(choices: readonly Choice[], test: () => boolean): boolean {
    const { structure } = this.#instance;
    for (const choice of choices)
      structure.define(choice.name, (access) => readPart(choice.shape, this.#chosen(choice), access));
    this.#trail = [];
    for (;;) {
      structure.changed();
      structure.spend();
      if (test()) return true;
      const trail = this.#trail;
      while (trail.length > 0 && ++trail.at(-1)!.at >= trail.at(-1)!.options.length) trail.pop();
      if (trail.length === 0) return false;
    }
  }

  #chosen(choice: Choice): Datum | undefined {
    let made = this.#trail.find((one) => one.choice === choice);
    if (!made) {
      const values = this.#instance.structure.valuesOf(choice.shape);
      const options = [...new Set([...values.filter((one) => this.#likely.has(one)), ...values])];
      made = { choice, options, at: 0 };
      this.#trail.push(made);
    }
    return made.options[made.at];
  }

  #leadsToNext({ isNext, readers }: Encoded): boolean {
    if (!this.#holds(isNext)) return false;
    const { current, structure } = this.#instance;
    this.#observed = readers.map((reader, at) => new Map(reader ? [] : current.messages[at]));
    for (const reader of readers) if (reader) new Evaluation(structure).value(reader);
    return this.#textOf(this.#observed) === this.#textOf(this.#next.messages);
  }

  /** Replaces each position by the number of messages ahead of it, because only their order matters. */
  #textOf(messages: Contents["messages"]): string {
    const channels = new Map<string, number[]>();
    const held = messages.flatMap((counts, at) =>
      [...counts].map(([envelope, count]) => {
        const [from, to, body, position] = ["from", "to", "body", "position"].map((name) => partOf(envelope, name));
        const channel = `${this.#model.messages[at]!.network} ${keyOf(from!)} ${keyOf(to!)}`;
        const positions = cached(channels, channel, () => []);
        positions.push(position as number);
        return () =>
          `${at} ${channel} ${(body as Compound).id} ${count} ${positions.filter((one) => one < (position as number)).length}`;
      }),
    );
    return String(held.map((text) => text()).sort());
  }

  #holds(formulas: Encoded["isNext"]): boolean {
    return formulas.every((formula) => this.#instance.structure.value(formula));
  }

  /** Throws unless the encoding agrees with `fact`. Returns false if deciding that takes too long. */
  #expect(kind: keyof Counts, fact: string, state: State | undefined, agrees: () => boolean): boolean {
    const { structure } = this.#instance;
    const key = `${kind} ${fact.replace(/\(.*/, "")}`;
    structure.allowance = this.#givenUp.has(key) ? 0 : maxWork;
    try {
      if (!agrees()) throw new Error(`only the interpreter finds that ${fact}\n${state ? this.#showState(state) : ""}`);
      this.#counts[kind] += 1;
      return true;
    } catch (problem) {
      if (!(problem instanceof TooMuchWork)) throw problem;
      structure.changed();
      this.#givenUp.add(key);
      this.#counts.tooLarge += 1;
      return false;
    }
  }

  #show({ action, self, parameters, picks, envelope }: Label): string {
    const values = [self, ...[...parameters, ...picks].map(({ value }) => value), envelope?.from, envelope?.fields];
    return `${action.name}(${values.flatMap((one) => (one === undefined ? [] : this.#machine.show(one))).join(", ")})`;
  }

  #showState(state: State): string {
    const values = this.#machine.key(state).split(";");
    const names = this.#model.variables.flatMap(
      ({ process, name }) => process?.members.map((one) => `${one}.${name}`) ?? name,
    );
    return values.map((value, at) => (at < names.length ? `${names[at]} = ${value}` : value)).join("; ");
  }
}

/** Whether `noModelError` covers the failure. A proof is for networks of any capacity. */
const isEncoded = (failure: Failure): boolean =>
  !failure.overflow && !isEvaluatorLimit(failure) && failure.rule !== "no-initial-state";
