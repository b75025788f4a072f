/**
 * Explains why a claim of progress is not proved, with a state or a step of a small instance. No proof relies on this.
 * What the proof for all sizes has shown of a tail carries over to the instance by name.
 */
import type { Label, Machine, State } from "../../checker/interpreter/index.ts";
import type { Action, FairnessFamily } from "../../language/ir/index.ts";
import { agree, type State as SymbolicState, type Tail, withWorkLimit } from "../encoding/index.ts";
import { not, type Term } from "../logic/index.ts";
import type { Attempts } from "./attempts.ts";
import type { Claim } from "./claims.ts";
import { isTrue } from "./confirmation.ts";
import {
  type Counterexamples,
  falseLemmasIn,
  instanceEffort,
  isSameAction,
  unlessUnsupported,
} from "./counterexamples.ts";
import type { Values } from "./instances.ts";
import { actionName, maxWork, nameOfPlace, type Place } from "./obligations.ts";
import { ProgressEncoding } from "./progress-encoding.ts";
import type { ProgressExample, ProgressGap } from "./result.ts";
import type { Solver } from "./solver.ts";
import { StateReader } from "./state-reader.ts";

/** A state that satisfies `assertions`, or a step of `action` that does. */
interface Wanted {
  readonly assertions: readonly Term[];
  readonly action?: Action;
  readonly tail?: Tail;
}

type Found = ProgressExample & { readonly machine: Machine };

export class ProgressGaps {
  readonly #claim: Claim;
  readonly #hypotheses: readonly Claim[];
  readonly #counterexamples: Counterexamples;
  readonly #solver: Solver;
  readonly #sizes: readonly Values[];

  constructor(
    claim: Claim,
    hypotheses: readonly Claim[],
    { counterexamples, solver }: Attempts,
    suspects: readonly Values[],
  ) {
    this.#sizes = [...counterexamples.cheap(), ...suspects];
    this.#claim = claim;
    this.#hypotheses = hypotheses;
    this.#counterexamples = counterexamples;
    this.#solver = solver;
  }

  deadlock(): Promise<ProgressGap | undefined> {
    return this.#stuck(
      ({ fairness, before }) => ({ assertions: [fairness.mayBeDeadlock(before)] }),
      (machine, state) => (machine.expand(state).deadlocked ? "stuck" : undefined),
    );
  }

  /** `general` is the tail with this index in the proof for all sizes. A stuck state comes first, since no rank helps then. */
  async inTail(index: number, general: Tail, obstacles: ReadonlyMap<object, Place>): Promise<ProgressGap | undefined> {
    const tailOf = ({ tails, families }: ProgressEncoding): Tail => withKnowledge(tails[index]!, families, general);
    const stuck = (isStillAsked: boolean) =>
      this.#stuck((encoding) => {
        const [tail, { before, fairness, families }] = [tailOf(encoding), encoding];
        const idle = families.map((family) => fairness.isIdle(family, before));
        const asked = isStillAsked ? tail.once.map(({ holds }) => holds(before)) : [];
        return { tail, assertions: [tail.canStayIn(before), ...idle, ...asked] };
      }, whyNoFairStep);
    const plain = await stuck(true);
    if (plain) return plain;
    const ended = general.once.find((one) => !general.facts.has(one));
    const later = ended && (await stuck(false));
    if (later) return { ...later, ended: { condition: ended.name, by: nameOfPlace(obstacles.get(ended)!) } };

    const step = (wanted: Action, test: (tail: Tail, before: SymbolicState, after: SymbolicState) => Term) =>
      this.#find((encoding) => {
        const action = encoding.system.evaluator.model.actions.find((one) => isSameAction(one, wanted));
        if (!action) return undefined;
        const [tail, { before }, { after, given }] = [tailOf(encoding), encoding, encoding.step(action)];
        return { action, tail, assertions: [...given, ...tail.ofStep(before, after), test(tail, before, after)] };
      });
    for (const rank of general.ranks) {
      if (!rank.written || general.settled.has(rank)) continue;
      const example = await step(obstacles.get(rank) as Action, ({ ranks }, before, after) =>
        not(ranks.find(({ name }) => name === rank.name)!.isAtMost(after, before)),
      );
      if (example) return { kind: "rises", example, rank: rank.written.span };
    }
    for (const action of general.moving) {
      const example = await step(action, (_, before, after) => not(agree(before, after)));
      if (example) return { kind: "repeats", example, actions: [...new Set([...general.moving].map(actionName))] };
    }
    return undefined;
  }

  /** If the interpreter finds a step after all, the encoding has assumed that a network is full. */
  async #stuck(
    describe: (encoding: ProgressEncoding) => Wanted,
    causeIn: (machine: Machine, state: State) => "stuck" | "cut" | undefined,
  ): Promise<Extract<ProgressGap, { kind: "stuck" | "cut" | "full" }> | undefined> {
    const example = await this.#find(describe);
    if (!example) return undefined;
    const { machine, trace } = example;
    const kind = causeIn(machine, trace.initial);
    if (kind) return { kind, example };
    return machine.model.networks.some(({ overflow }) => overflow !== "error") ? { kind: "full", example } : undefined;
  }

  async #find(describe: (encoding: ProgressEncoding) => Wanted | undefined): Promise<Found | undefined> {
    for (const values of this.#sizes) {
      const found = await this.#findIn(values, describe);
      if (found) return found;
    }
    return undefined;
  }

  async #findIn(
    values: Values,
    describe: (encoding: ProgressEncoding) => Wanted | undefined,
  ): Promise<Found | undefined> {
    const instance = this.#counterexamples.instanceFor(values);
    if (!instance) return undefined;
    const own = ({ name }: Claim) => instance.claims.get(name)!;
    const encode = () => {
      const encoding = new ProgressEncoding(instance.obligations, own(this.#claim), this.#hypotheses.map(own));
      const { system, before, reachable } = encoding;
      const wanted = describe(encoding);
      if (!wanted) return undefined;
      const start = system.initial("ignore").state;
      const states = wanted.action ? [before, encoding.step(wanted.action).after] : [before];
      const readers = states.map((state) => new StateReader(state, system.evaluator));
      return {
        bound: [...(wanted.tail?.witnesses ?? [])].map(([{ name, type }, value]) => ({
          name,
          read: readers[0]!.value(value, type),
        })),
        action: wanted.action,
        assertions: [...reachable, ...system.withinMaxima(before), ...wanted.assertions],
        // A state is easier to read if it differs little from an initial one.
        preferred: [...before.keys()].reverse().map((slot) => agree(before, start, [slot])),
        readers,
      };
    };
    const query = unlessUnsupported(() => withWorkLimit(maxWork, encode));
    if (!query) return undefined;
    const { action, assertions, preferred, readers, bound } = query;
    const allows = async (...more: Term[]) =>
      (await this.#solver.check([...assertions, ...more], instanceEffort)) === "sat";
    if (!(await allows())) return undefined;
    for (const one of preferred) if (await allows(one)) assertions.push(one);
    const answers = await this.#solver.valuesOf(
      assertions,
      readers.flatMap(({ terms }) => terms),
      instanceEffort,
    );
    if (!answers) return undefined;

    const machine = instance.machine();
    const [initial, target] = readers.map((reader, at) => {
      const parts = reader.read(answers.slice(at * readers[0]!.terms.length));
      return machine.stateWith(parts.values, parts.envelopes);
    }) as [State, State];
    const candidates = action ? machine.expand(initial, [action]).steps : [];
    const steps = candidates.filter((one) => machine.key(one.target) === machine.key(target)).slice(0, 1);
    if (action && steps.length === 0) return undefined;
    const witnesses = bound.map(({ name, read }) => `${name} = ${machine.show(read(answers))}`);
    const omitted = falseLemmasIn(instance, initial);
    return { values, machine, witnesses, omitted, trace: { model: machine.model, initial, steps } };
  }
}

function withKnowledge(tail: Tail, families: readonly FairnessFamily[], { facts, settled, idle }: Tail): Tail {
  const names = new Set([...facts, ...settled].map(({ name }) => name));
  for (const one of [...tail.once, ...tail.guesses, ...tail.recurring.values()])
    if (names.has(one.name)) tail.facts.add(one);
  for (const family of families) if ([...idle].some(({ name }) => name === family.name)) tail.idle.add(family);
  for (const rank of tail.ranks) if (names.has(rank.name)) tail.settled.add(rank);
  return tail;
}

/** Undefined if fairness requires a step from this state. */
function whyNoFairStep(machine: Machine, state: State): "stuck" | "cut" | undefined {
  const { constraints, behaviours } = machine.model;
  if (!constraints.every((one) => isTrue(machine.evaluate(one, state)))) return "cut";
  const isFair = (label: Label) =>
    !label.isAided && behaviours.fairness.some(({ patterns }) => patterns.some((one) => machine.fits(one, label)));
  const { steps, cuts } = machine.expand(state);
  if (steps.some(({ label, target }) => isFair(label) && machine.key(target) !== machine.key(state))) return undefined;
  return cuts?.some(isFair) ? "cut" : "stuck";
}
