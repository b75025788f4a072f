/** A model as a transition system in logic: its states, initial states, steps and properties. */
import {
  type Action,
  abstractMessagesOf,
  allCodeIn,
  type CodeHolder,
  conjunctsOf,
  cutTrialOf,
  type Expr,
  type Message,
  type Model,
  mappedValuesOf,
  mentions,
  type Property,
  type TrialSlice,
  type Variable,
} from "../../language/ir/index.ts";
import { all, and, andThen, any, False, ite, not, or, same, type Term, True } from "../logic/index.ts";
import { contains } from "./collections.ts";
import { isOfShape, isWithinMaxima } from "./counting.ts";
import { isDefined } from "./errors.ts";
import { Evaluator } from "./expressions.ts";
import { incarnationFacts } from "./incarnations.ts";
import { refuse, within } from "./limits.ts";
import { arbitrary, domainOf, equal, every, fits, someOf } from "./quantifiers.ts";
import { type ErrorMode, Run, type StepReading } from "./run.ts";
import { booleans, hasCollection, type Shape, withoutCapacities } from "./shapes.ts";
import { type Frame, frameOf, type State, slotOf, withLocal } from "./state.ts";
import { Executor } from "./statements.ts";
import { Types } from "./types.ts";
import { expect, fieldOf, isCase, memoized, payloadOf, product, type Value } from "./values.ts";

/** A step, or the start of a run. `state` is the result, if all of `run.assumed` hold. */
export interface Transition {
  readonly run: Run;
  readonly state: State;
}

export class System {
  readonly evaluator: Evaluator;
  readonly #model: Model;

  /** `types` is given for the abstract model of a refinement. */
  constructor(model: Model, types: Types = new Types(model, false), checkedShape?: Evaluator["checkedShape"]) {
    this.#model = model;
    this.evaluator = new Evaluator(
      model,
      types,
      {
        isEnabled: (action, state, self) => this.#isEnabled(action, state, self),
        canFail: (action, state, self) => this.#canFail(action, state, self),
      },
      checkedShape,
    );
    if (model.attacker) refuse("an attacker", model.faults.find(({ kind }) => kind === "attacker")?.span);
    const monitor = model.variables.find(({ role }) => role === "monitor");
    if (monitor) refuse("`linearizable`", monitor.span);
  }

  /** A system with the same states, in whose steps it is no model error to exceed the capacity of a collection. */
  ignoringCapacities(): System {
    return new System(this.#model, this.evaluator.types, withoutCapacities);
  }

  /** The conditions on the parameters. */
  assumptions(): readonly Term[] {
    return this.#model.sizes?.assumptions.map(({ condition }) => this.evaluator.types.size(condition)) ?? [];
  }

  /** A state of which nothing is known. It is the same in each call with the same operands. */
  anyState(operands: readonly Term[] = []): State {
    const variables = this.#model.variables.map((one) => [slotOf(one), this.#anyValue(one, operands)] as const);
    return new Map([...variables, ...this.evaluator.networks.slots("arbitrary", operands)]);
  }

  /** What holds of each state of a run without model errors. */
  wellTyped(state: State): readonly Term[] {
    const { types, networks } = this.evaluator;
    return [
      ...this.#model.variables.map((one) => fits(state.get(slotOf(one))!, types.ofVariable(one))),
      ...networks.wellFormed(state),
      ...(types.isInstance ? incarnationFacts(this.evaluator, state) : []),
    ];
  }

  /** The rest of `wellTyped`, which needs the sizes of sets. Most proofs do without it. */
  withinMaxima(state: State): readonly Term[] {
    const { types, networks } = this.evaluator;
    const isTooLarge = (message: Message) => (envelope: Value) =>
      not(isWithinMaxima(envelope, networks.shapeOf(message)));
    return [
      ...this.#model.variables.map((one) => isWithinMaxima(state.get(slotOf(one))!, types.ofVariable(one))),
      ...this.#model.messages.map((message) =>
        not(networks.someInFlight(state, { message, fields: [] }, isTooLarge(message))),
      ),
    ];
  }

  /** A search takes steps only from states that satisfy these. */
  constraints(state: State): readonly Term[] {
    // A failing ghost update would make it false, and so exclude the state in which a proof finds that failure.
    refuseEnabled(this.#model.constraints, "a `constraint`");
    return this.#model.constraints.map((constraint) => this.evaluator.term(constraint, frameOf(state)));
  }

  initial(errorMode: ErrorMode): Transition {
    const run = Run.withConstants(errorMode);
    return { run, state: this.#initialize(run) };
  }

  /** Any step of the action. Constants stand for `self`, the parameters, the message and each `pick`. */
  step(action: Action, state: State, errorMode: ErrorMode, reading?: StepReading): Transition {
    const run = Run.withConstants(errorMode, reading);
    return { run, state: this.#take(action, state, run) };
  }

  /** Whether some step of the action satisfies `test`. With `surely or cut`, any step that is cut counts too. */
  someStep(action: Action, state: State, reading: StepReading, test: (step: Transition) => Term): Term {
    const self = reading.keys?.get("self");
    if (self && fits(self, this.evaluator.types.processes([action.process!])) === False) return False;
    const countsCuts = reading.certainty === "surely or cut";
    const attempt = (run: Run) => {
      const after = this.#take(action, state, run, self, countsCuts ? { test } : undefined);
      const completes = andThen(run.reached(), () => test({ run, state: after }));
      return countsCuts ? or(completes, ...run.cuts) : completes;
    };
    return within(action.span, () => Run.forSomeChoices("ignore", attempt, reading));
  }

  /** Whether a property holds in `state`, or of the step from `old`. */
  holds(property: Property, state: State, old?: State): Term {
    if (!property.abstraction) return this.evaluator.term(property.formula, frameFor(property, state, old));
    return within(property.span, () => {
      refuseEnabled(property.abstraction!.model.actions, "an abstract model");
      const abstract = new System(property.abstraction!.model, this.evaluator.types);
      const target = this.#imageOf(property, state, abstract);
      const isTarget = (other: State) => all([...target].map(([slot, value]) => equal(other.get(slot)!, value)));
      const startsThere = (run: Run) => {
        abstract.#initialize(run, target);
        return run.reached();
      };
      // The proof starts with empty networks too, so the initial messages need no comparison.
      if (!old) return Run.forSomeChoices("exclude", startsThere);
      const source = this.#imageOf(property, old, abstract);
      const leadsThere = (action: Action) =>
        Run.forSomeChoices("exclude", (run) => {
          const after = abstract.#take(action, source, run);
          // This follows from `isTarget`. It names the step's own envelopes, by which the solver finds its choices.
          const { networks } = abstract.evaluator;
          const differs = someOf(run.envelopes, ({ message, some }) =>
            some((one) => not(same(networks.has(after, message, one), networks.has(target, message, one)))),
          );
          return run.reached(and(not(differs), isTarget(after)));
        });
      return and(
        this.#showsAllMessages(state, abstract),
        or(isTarget(source), someOf(abstract.#model.actions, leadsThere)),
      );
    });
  }

  /** Whether evaluating a property's formula, or a constraint, is no model error. */
  isDefined(owner: Property | Expr, state: State, old?: State): Term {
    if (!("formula" in owner)) return isDefined(owner, frameOf(state), this.evaluator);
    const frame = frameFor(owner, state, old);
    if (!owner.abstraction) return isDefined(owner.formula, frame, this.evaluator);
    return all(
      this.#mappingOf(owner).map(([{ process }, expr]) => {
        const isDefinedFor = (self?: Value) => isDefined(expr, { ...frame, self }, this.evaluator);
        return process ? every(domainOf(this.evaluator.types.processes([process])), isDefinedFor) : isDefinedFor();
      }),
    );
  }

  /** Whether the image has every message that it should. The types of the two models may differ at other sizes. */
  #showsAllMessages(state: State, abstract: System): Term {
    const messages = [...abstractMessagesOf(this.#model, abstract.#model)];
    return not(
      someOf(messages, ([message, theirs]) =>
        this.evaluator.networks.someInFlight(state, { message, fields: [] }, (envelope) =>
          not(fits(envelope, abstract.evaluator.networks.shapeOf(theirs))),
        ),
      ),
    );
  }

  /** The expression for each abstract variable. The formula repeats that of a process for each of today's members. */
  #mappingOf(property: Property): readonly (readonly [Variable, Expr])[] {
    const { abstraction, span } = property;
    const items = [...mappedValuesOf(property)];
    return abstraction!.model.variables.map((variable) => {
      const [item] = items.splice(0, variable.process?.members.length ?? 1);
      if (item && !variable.process) return [variable, item];
      return item?.kind === "apply" ? [variable, item.define.body] : refuse(`the mapping of ${variable.name}`, span);
    });
  }

  #imageOf(property: Property, state: State, abstract: System): State {
    const { evaluator } = this;
    const slots = this.#mappingOf(property).map(([variable, expr]) => {
      const valueFor = (self?: Value) => evaluator.value(expr, { ...frameOf(state), self });
      return [slotOf(variable), this.#forEachOwner(variable, valueFor)] as const;
    });
    const { networks } = abstract.evaluator;
    return [...abstractMessagesOf(this.#model, abstract.#model)].reduce<State>(
      (image, [own, message]) => networks.change(image, message, (one) => evaluator.networks.has(state, own, one)),
      new Map([...slots, ...networks.slots("empty")]),
    );
  }

  #forEachOwner({ process }: Variable, valueFor: (self?: Value) => Value): Value {
    if (!process) return valueFor();
    return {
      kind: "map",
      keys: domainOf(this.evaluator.types.processes([process])),
      at: memoized(valueFor as (self: Value) => Value),
    };
  }

  #anyValue(variable: Variable, operands: readonly Term[] = []): Value {
    const name = `${variable.process?.name ?? "state"}.${variable.name}#${variable.id}`;
    return arbitrary(this.evaluator.types.ofVariable(variable), { name, operands });
  }

  /** Builds any initial state, or assumes that `given` is one. */
  #initialize(run: Run, given?: State): State {
    const { evaluator } = this;
    const { variables, initially } = this.#model;
    refuseEnabled([variables.map(({ initial }) => initial.value), initially], "an initial condition");
    const state = new Map(evaluator.networks.slots("empty"));
    for (const variable of this.#model.initializationOrder) {
      const { mode, value: expr } = variable.initial;
      const [slot, shape, frame] = [slotOf(variable), evaluator.types.ofVariable(variable), frameOf(new Map(state))];
      const initialOf = (self?: Value) => evaluator.value(expr, { ...frame, self });
      const value =
        given?.get(slot) ?? (mode === "value" ? this.#forEachOwner(variable, initialOf) : this.#anyValue(variable));
      const forAll = (test: (own: Value, self?: Value) => Term) => {
        const owners = variable.process && expect("map", value);
        return owners ? every(owners.keys, (self) => test(owners.at(self), self)) : test(value);
      };
      const choicesOf = (self?: Value) => evaluator.collection(expr, { ...frame, self });
      const own = evaluator.types.declared(variable.type);
      run.critically(variable.storage === "ghost", () => {
        run.check(True, () => forAll((_, self) => isDefined(expr, { ...frame, self }, evaluator)));
        if (mode === "value") run.check(True, () => isOfShape(value, shape));
        else if (!given)
          run.check(True, () => forAll((_, self) => every(choicesOf(self), (one) => isOfShape(one, own))));
      });
      if (mode === "choice")
        run.assume(
          True,
          forAll((one, self) => contains(choicesOf(self), one)),
        );
      else if (given)
        run.assume(
          True,
          forAll((one, self) => equal(one, initialOf(self))),
        );
      run.assume(True, fits(value, shape));
      state.set(slot, value);
    }
    const executor = new Executor(evaluator, run);
    for (const condition of initially)
      run.assume(True, executor.condition(condition, { frame: frameOf(state), path: True }));
    return state;
  }

  /** Runs an instance of the action in the interpreter's order, which decides what is a model error. `run.cuts` is exact only with `trial`. */
  #take(action: Action, state: State, run: Run, actor?: Value, trial?: Trial): State {
    return within(action.span, () => {
      if (action.rounds) refuse("a synchronous network");
      refuseEnabled(action.body, "the body of an action");
      const { types } = this.evaluator;
      const executor = new Executor(this.evaluator, run);
      const actors = action.process && types.processes([action.process]);
      const self = actors && (actor ?? run.choose(actors, "self", action));
      if (self) run.assume(True, fits(self, actors));
      let frame: Frame = { ...frameOf(state), self };
      const require = (condition: Expr) => run.assume(True, executor.condition(condition, { frame, path: True }));

      const { early, late } = requirementsOf(action);
      early.forEach(require);
      executor.excludeFailingChoices(action.parameters, undefined, { frame, path: True });
      for (const binder of action.parameters) {
        frame = executor.choose(binder, { frame, path: True });
        if (frame.locals.get(binder.local.id)!.kind === "nothing") return state;
      }
      const taken = action.receives ? this.#receive(action.receives, frame, run) : this.#disturb(action, frame, run);
      frame = { ...taken, state };
      late.forEach(require);
      if (run.isSure)
        run.assume(
          True,
          and(isDefined(action.unaided, frame, this.evaluator), this.evaluator.term(action.unaided, frame)),
        );
      if (action.bound) {
        run.cuts.push(run.reached(not(this.evaluator.term(action.bound, frame))));
        require(action.bound);
      }
      const after = executor.body(action.body, { frame: taken, path: True }).state;
      if (trial && run.cuts.length > 0)
        run.cuts.push(and(any(run.cuts.splice(0)), this.#goesOn(action, taken, run, trial)));
      return after;
    });
  }

  /** Chooses a message for a handler, and takes it out of the network. */
  #receive(receives: NonNullable<Action["receives"]>, frame: Frame, run: Run): Frame {
    const { networks } = this.evaluator;
    const { message, sender, content } = receives;
    const shape = networks.shapeOf(message);
    const chosen = expect("product", run.choose(shape, message.name, receives));
    const [from, body] = [run.reading?.keys?.get(sender) ?? fieldOf(chosen, "from"), fieldOf(chosen, "body")];
    const envelope = product(new Map(chosen.fields).set("from", from).set("to", frame.self!));
    const canForge = networks.canForge(frame.state, {
      message,
      from,
      fields: message.fields.map(({ name }) => fieldOf(body, name)),
    });
    const isForged =
      canForge === False || run.reading?.isHonest ? False : expect("term", run.choose(booleans, "isForged", content));
    run.assume(True, ite(isForged, canForge, networks.isDeliverable(frame.state, message, envelope)));
    const isKept = networks.disciplineOf(message) === "set";
    const state = isKept ? frame.state : networks.remove(frame.state, message, envelope, not(isForged));
    if (!hasCollection(shape)) run.envelopes.push({ message, some: (test) => test(envelope) });
    if (!isKept && isForged === False) run.vacated = { network: message.network, state };
    return withLocal(withLocal({ ...frame, state }, sender, from), content, body);
  }

  /** Loses or duplicates a message, if the action is one of those faults. */
  #disturb({ kind, affectedMessages: messages }: Action, frame: Frame, run: Run): Frame {
    if (!messages) return frame;
    const { networks } = this.evaluator;
    const cases = new Map(
      messages.map((message, at) => [at, { name: message.name, shape: networks.shapeOf(message) }]),
    );
    if (cases.size === 0) run.assume(True, False);
    const chosen = run.choose({ kind: "sum", cases } satisfies Shape, "message", messages);
    let { state } = frame;
    for (const [at, message] of messages.entries()) {
      const [is, envelope] = [isCase(chosen, at), payloadOf(chosen, at)];
      run.assume(is, networks.has(frame.state, message, envelope));
      if (kind === "duplication") run.assume(is, networks.hasGapBehind(frame.state, message, envelope));
      state = networks[kind === "loss" ? "remove" : "duplicate"](state, message, envelope, is);
    }
    return { ...frame, state };
  }

  /** Whether the instance that `outer` has chosen would not block without the bounds (see `CutTrial`). */
  #goesOn(action: Action, frame: Frame, outer: Run, { test }: Trial): Term {
    const { slices, effects } = cutTrialOf(this.evaluator.model, action);
    const goesOn = (slice: TrialSlice, accepts: (step: Transition) => Term): Term => {
      const attempt = (run: Run) => {
        run.vacated = outer.vacated;
        const { state } = new Executor(this.evaluator, run).body(slice.get(action)!, { frame, path: True });
        return any([andThen(run.reached(), () => accepts({ run, state })), ...run.cuts, ...run.errors]);
      };
      // A proof of progress may miss a step, so it need not know about a failure that comes before a block.
      return Run.forSomeChoices(outer.reading ? "ignore" : "collect", attempt, outer.reading);
    };
    return all([...slices.map((slice) => goesOn(slice, () => True)), effects && test ? goesOn(effects, test) : True]);
  }

  #canFail(action: Action, state: State, actor: Value | undefined): Term {
    return Run.forSomeChoices("collect", (run) => {
      this.#take(action, state, run, actor);
      const brokenInvariants = run.obligations.map(({ assumed, goal }) => all([...assumed, not(goal)]));
      return any([...run.errors, ...brokenInvariants]);
    });
  }

  /** A step that a bound cuts counts as enabled. If every step fails, so does `enabled`, and any value will do. */
  #isEnabled(action: Action, state: State, actor: Value | undefined): Term {
    if (action.kind === "duplication") refuse("`enabled` of a duplication");
    return Run.forSomeChoices("ignore", (run) => {
      this.#take(action, state, run, actor, {});
      return any([run.reached(), ...run.cuts]);
    });
  }
}

/** Asks for the trial of a step that is cut. With `test`, a redelivery behind a `bound` counts only if it would satisfy that. */
interface Trial {
  readonly test?: (step: Transition) => Term;
}

/** Only a step invariant sees the previous state. An `old` that a mapping brings into another property has no effect. */
const frameFor = ({ kind }: Property, state: State, old: State | undefined): Frame =>
  frameOf(state, kind === "step invariant" ? old : state);

/** `enabled` is encoded only in the complete states of the model that is proved. */
function refuseEnabled(code: CodeHolder, place: string): void {
  const found = allCodeIn(code).find(({ kind }) => kind === "enabled");
  if (found) refuse(`\`enabled\` in ${place}`, found.span);
}

/** The conditions and the guard. Those that are `early` are evaluated even if there is no parameter value or message. */
function requirementsOf({
  parameters,
  receives,
  conditions,
  guard,
}: Action): Record<"early" | "late", readonly Expr[]> {
  const own = [...parameters.map(({ local }) => local), ...(receives ? [receives.sender, receives.content] : [])];
  const isLate = (formula: Expr) => mentions(formula, new Set(own.map(({ id }) => id)));
  const [hidden, conjuncts] = [conditions.map(({ condition }) => condition), [...conjunctsOf(guard)]];
  const later = conjuncts.some(isLate) ? conjuncts.splice(conjuncts.findIndex(isLate)) : [];
  return { early: [...hidden.filter((one) => !isLate(one)), ...conjuncts], late: [...hidden.filter(isLate), ...later] };
}
