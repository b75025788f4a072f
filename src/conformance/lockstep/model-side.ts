/**
 * The model beside the code: how it follows a step of a node that has code. Nobody names its actions: it takes the message by a
 * handler, and up to three more actions of the same node, so that it comes to where the code is.
 */

import { type Envelope, equal, type Machine, type State, type Step } from "../../checker/interpreter/index.ts";
import type { Action, Variable } from "../../language/ir/index.ts";
import { isAsked, otherParameters } from "../logs/index.ts";
import { comparedFields } from "./code/compared-fields.ts";
import type { Deed, Input } from "./code/node.ts";
import { widenedDeed, widenedEnvelope, widenedState } from "./code/widening.ts";
import { KnownSteps } from "./memo/known-steps.ts";
import { type Actor, Adversary, type Explained } from "./model/adversary.ts";
import { Clocks } from "./model/clocks.ts";
import { Mail, onlyIn } from "./model/mail.ts";
import { SharedVariables, type Writes } from "./model/shared-variables.ts";
import { Sight } from "./model/sight.ts";
import { Synchrony } from "./model/synchrony.ts";

/** How the model's side of a step has to begin: with a message that comes, or with a restart. */
export type Opening = { readonly envelope: Envelope } | "restart" | undefined;

/** One thing in which the two differ. */
export interface Disagreement {
  readonly what: string;
  readonly code: string;
  readonly model: string;
  /** Without one, it is what is in flight. */
  readonly variable?: Variable;
  readonly isOnDisk?: boolean;
  /** It is what the action was asked for, and what the model had to choose. */
  readonly isParameter?: boolean;
}

interface Expected {
  readonly messages: readonly string[];
  readonly sent: Deed["sent"];
  readonly before: State;
  readonly asked: Deed["asked"];
  readonly writes: Writes;
  /** Names of the code's timers. */
  readonly started: Deed["started"];
  readonly running: ReadonlySet<string>;
}

/** How a node goes down: until it is back, or only for the moment of `fault restart`. */
export type Outage = "crash" | "restart";
const failures: readonly Outage[] = ["crash", "restart"];

const mostActions = 3;
/** What a node answers itself is no action of its own, but has to come to an end. */
const mostSteps = 12;

export class ModelSide {
  readonly machine: Machine;
  readonly memory: SharedVariables;
  readonly mail: Mail;
  readonly clocks: Clocks;
  readonly synchrony: Synchrony;
  private readonly adversary: Adversary;
  readonly sight: Sight;
  private readonly known: KnownSteps;
  private readonly isOneEnough: boolean;

  /** `nodes`: whom the code plays. `isOneEnough`: it is only asked whether it can follow, not in which ways. */
  constructor(machine: Machine, nodes: readonly Actor[], isOneEnough = false) {
    const kinds = new Set(nodes.flatMap(({ parts }) => parts.map(({ kind }) => kind.name)));
    this.machine = machine;
    this.mail = new Mail(machine);
    this.clocks = new Clocks(machine);
    this.synchrony = new Synchrony(machine, this.mail);
    this.adversary = new Adversary(machine, nodes);
    this.known = new KnownSteps(machine);
    this.memory = new SharedVariables(
      machine.model,
      nodes.flatMap(({ uses = [] }) => uses),
    );
    this.sight = new Sight(machine, this.mail, this.memory, kinds);
    this.isOneEnough = isOneEnough || this.sight.isClear;
  }

  // ------------------------------------------------------------------------------------------------ without code

  /** What the model does by itself, from any of these states; `cut`: what only its bounds keep it from. */
  moves(states: readonly State[]): { readonly groups: readonly (readonly Explained[])[]; readonly cut: number } {
    const { found, cut } = this.adversary.moves(states);
    return { groups: this.sight.grouped(found), cut };
  }

  /** Messages that may arrive now, each once. */
  deliverable = (state: State, { parts }: Actor): readonly Envelope[] =>
    this.mail.deliverable(
      state,
      parts.map(({ name }) => name),
    );

  isInside(state: State): boolean {
    return this.machine.model.constraints.every((constraint) => {
      const result = this.machine.evaluate(constraint, state);
      return "value" in result && result.value;
    });
  }

  // ---------------------------------------------------------------------------------------------- beside the code

  /** How the model comes to where the code is; nowhere when it can't. */
  follow(states: readonly State[], actor: Actor, opening: Opening, deed: Deed): readonly Explained[] {
    const expected = this.expected(states[0]!, opening, deed);
    return this.explore(states, actor, opening, deed, (explained) => {
      const [difference] = this.differences(explained, actor, deed, expected);
      return difference ? [] : [explained];
    });
  }

  /**
   * The same when the node fails at the end of what is left of the step. What the model has sent by then and the code has not is lost;
   * a set keeps it, as if it were late. `unsent`: it would have to be lost, and the model has no such fault.
   */
  followFailure(
    failure: Outage,
    states: readonly State[],
    actor: Actor,
    opening: Opening,
    part: Deed,
    whole: Deed,
  ): { readonly found: readonly Explained[]; readonly unsent: boolean } {
    const expected = this.expected(states[0]!, opening, part);
    let unsent = false;
    const bySettled = new Map<string, Explained[]>();
    const finish = (explained: Explained): readonly Explained[] => {
      const lost = [...this.mail.inFlight(explained.state)];
      if (!this.memory.differences(states[0]!, part.writes, explained.state).next().done) return [];
      const settled = this.mail.settled(expected, explained.steps, isInner(actor));
      for (const text of settled) {
        const at = lost.indexOf(text);
        if (at < 0) return [];
        lost.splice(at, 1);
      }
      const crashed = this.failed(failure, explained, actor, part.after);
      if (crashed.length === 0) return [];
      const without = crashed.flatMap((one) => this.lose(one, lost));
      unsent ||= without.length === 0;
      const key = settled.join("\n");
      bySettled.set(key, [...(bySettled.get(key) ?? []), ...without]);
      return without;
    };
    const isExplained = this.explore(states, actor, opening, whole, finish).length > 0 || unsent;
    // If the code has only written what the model does not have, the model may lose the message instead of handling it.
    if (!isExplained && typeof opening === "object" && this.machine.model.actions.some(({ kind }) => kind === "loss"))
      for (const state of states) finish({ state, steps: [], origin: state });
    // Where several messages may be late, the fewest are. What a network has dropped is nobody's choice: each way counts.
    const found = [...bySettled.values()].flatMap((list) => this.sight.grouped(list)[0] ?? []);
    return { found, unsent };
  }

  crash = (explained: Explained, actor: Actor): readonly Explained[] =>
    this.adversary.befall(explained, actor, "crash");

  /** How the node may fail once a step has begun that opens like this: it has to be up. */
  failuresOf(states: readonly State[], actor: Actor, opening?: Opening): readonly Outage[] {
    const up =
      opening === "restart"
        ? states.flatMap((state) => this.adversary.befall({ state, steps: [] }, actor, "restart"))
        : states.map((state) => ({ state }));
    return failures.filter((failure) => up.some(({ state }) => this.adversary.mayBefall(state, actor, failure)));
  }

  /**
   * What a failure makes of the model where it agrees with what the disk will make of the code. A restart is one step in the model,
   * which is taken when the node is back; until then, only what is durable can agree.
   */
  failed = (failure: Outage, explained: Explained, actor: Actor, after: Deed["after"]): readonly Explained[] =>
    this.fail(failure, explained, actor).filter((one) => this.isRecoverable(failure, one, actor, after));

  fail(failure: Outage, explained: Explained, actor: Actor): readonly Explained[] {
    if (failure === "crash") return this.crash(explained, actor);
    return this.adversary.mayBefall(explained.state, actor, failure) ? [explained] : [];
  }

  isRecoverable(failure: Outage, explained: Explained, actor: Actor, after: Deed["after"]): boolean {
    if (failure === "crash") return this.agrees(explained, actor, { after });
    return comparedFields(this.machine.model, actor).every(({ variable, owner }, at) => {
      const kept = after.kept[at];
      return (
        variable.storage !== "durable" || (kept !== undefined && equal(kept, explained.state.get(variable, owner)))
      );
    });
  }

  /** Whether a message may stay where it is, because no handler takes it now. */
  mayWait(states: readonly State[], actor: Actor, opening: Opening): boolean {
    return states.some((state) => {
      const attempts = this.openings(state, actor, opening);
      return attempts.every(
        ({ steps, cut, refusals }) => steps.length + cut === 0 && !refusals.some(({ failure }) => failure),
      );
    });
  }

  isUp = (state: State, { parts }: Actor): boolean =>
    parts.every(({ name, kind }) =>
      this.machine.model.variables.every(
        (one) => one.role !== "up" || one.process?.name !== kind.name || state.get(one, name) === true,
      ),
    );

  /** All that the rest of the world may begin with, each with the ways in which the code's processes may. */
  worlds(initial: readonly State[]): readonly (readonly State[])[] {
    return this.sight.worlds(initial.filter((state) => this.adversary.isOfNodes(state)));
  }

  canRestart = (state: State, actor: Actor): boolean => this.adversary.mayBefall(state, actor, "restart");

  isPaused = (state: State, { parts }: Actor): boolean =>
    this.machine.model.variables.some(
      (variable) =>
        variable.role === "paused" &&
        parts.some(({ name, kind }) => variable.process?.name === kind.name && state.get(variable, name) === true),
    );

  /** Where the model could go, whatever the code has done: to say what comes nearest. */
  reachable(states: readonly State[], actor: Actor, opening: Opening): readonly Explained[] {
    const all: Explained[] = [];
    this.explore(states, actor, opening, undefined, (explained) => {
      all.push(explained);
      return [];
    });
    return all;
  }

  agrees = (explained: Explained, actor: Actor, deed: Pick<Deed, "after">): boolean =>
    this.differences(explained, actor, deed).next().done === true;

  *differences(
    explained: Explained,
    actor: Actor,
    { after }: Pick<Deed, "after">,
    expected?: Expected,
  ): Generator<Disagreement> {
    const { state, steps } = explained;
    const show = (value: Parameters<Machine["show"]>[0] | undefined) =>
      value === undefined ? "no value of its type" : this.machine.show(value);
    for (const [at, { variable, owner }] of comparedFields(this.machine.model, actor).entries()) {
      const value = state.get(variable, owner);
      const [shown, kept] = [after.shown[at], after.kept[at]];
      const misreading = shown === undefined && after.up ? actor.misreading?.(after.memory, at) : undefined;
      if (shown === undefined || !equal(shown, value))
        yield { what: `${owner}.${variable.name}`, code: misreading ?? show(shown), model: show(value), variable };
      else if (variable.storage === "durable" && (kept === undefined || !equal(kept, value)))
        yield {
          what: `${owner}.${variable.name} on disk`,
          code: show(kept),
          model: show(value),
          variable,
          isOnDisk: true,
        };
    }
    if (!expected) return;
    for (const { name, variable, ...values } of this.memory.differences(expected.before, expected.writes, state))
      yield { what: name, code: show(values.code), model: show(values.model), variable };
    const found = this.mail.inFlight(state);
    const wanted = this.mail.settled(expected, steps, isInner(actor));
    if (found.length !== wanted.length || found.some((text, at) => text !== wanted[at]))
      yield { what: "messages in flight", code: onlyIn(wanted, found), model: onlyIn(found, wanted) };
    if (expected.asked)
      for (const { what, asked, taken } of otherParameters(steps, expected.asked))
        yield { what, code: `${show(taken)}, and is asked for ${show(asked)}`, model: show(asked), isParameter: true };
    if (after.up) yield* this.clocks.differences(explained, actor, expected);
  }

  /** What must be outside of the node after a step of its code. */
  expected(before: State, opening: Opening, { sent, writes, started, asked, after }: Deed): Expected {
    const messages = this.mail.after(before, typeof opening === "object" ? [opening.envelope] : [], sent);
    const running = new Set((after.timers as readonly Input[]).map(({ type }) => type));
    return { messages, sent, before, writes, started, asked, running };
  }

  /** Whether the network is the same after the message was received. */
  isUnmoved = (state: State, envelope: Envelope): boolean => this.mail.isUnmoved(state, envelope);

  /** The model plays it: what it does shows only in what it sends. */
  isByzantine = (state: State, actor: Actor): boolean => this.adversary.isByzantine(state, actor);

  /** The state of another machine, whose model has the same variables with other bounds. */
  adopted = (state: State, { model }: Machine): State => widenedState(this.machine, state, model);

  /** The same of a step of the code. */
  adoptedDeed = (actor: Actor, deed: Deed): Deed => widenedDeed(this.machine.model, actor, deed);

  adoptedOpening = (opening: Opening): Opening =>
    typeof opening === "object"
      ? { ...opening, envelope: widenedEnvelope(this.machine.model, opening.envelope) }
      : opening;

  // ------------------------------------------------------------------------------------------------------- inside

  private explore(
    states: readonly State[],
    actor: Actor,
    opening: Opening,
    deed: Pick<Deed, "sent" | "asked"> | undefined,
    finish: (explained: Explained) => readonly Explained[],
  ): readonly Explained[] {
    const sends = deed && new Set(deed.sent.map(this.mail.textOf));
    const isNeedless = (envelope: Envelope) => isInner(actor)(envelope) || this.mail.isKept(states[0]!, envelope);
    const isSent = ({ sent }: Step) =>
      !sends || sent.every(({ envelope }) => sends.has(this.mail.textOf(envelope)) || isNeedless(envelope));
    const isMeant = (step: Step) => isSent(step) && (!deed?.asked || isAsked(step, deed.asked));
    const goOn = (from: Explained, steps: readonly Step[]): readonly Explained[] =>
      steps.map((step) => ({ ...from, state: step.target, steps: [...from.steps, step] }));
    const take = (one: Explained, envelope: Envelope): readonly Explained[] => {
      const find = () => this.openings(one.state, actor, { envelope }).flatMap(({ steps }) => steps);
      return goOn(one, this.known.of(one.state, actor, this.mail.textOf(envelope), isSent, find));
    };
    /** The same, and what comes of it when the node answers itself at once. */
    const answered = (list: readonly Explained[]): readonly Explained[] => {
      const all = [...list];
      for (const one of all)
        for (const envelope of one.steps.length < mostSteps ? this.unanswered(one, actor, sends) : [])
          all.push(...take(one, envelope));
      return all;
    };
    const start = states.map((state): Explained => ({ state, steps: [], origin: state }));
    const opened =
      opening === "restart"
        ? start
            .flatMap((one) => this.adversary.befall(one, actor, "restart"))
            .filter(({ steps }) => steps.every(isSent))
        : opening
          ? start.flatMap((one) => take(one, opening.envelope))
          : [];
    // What stays in its network may have come without any effect.
    const isOptional = opening === undefined || (opening !== "restart" && this.isUnmoved(states[0]!, opening.envelope));
    let layer = this.sight.distinct([...(isOptional ? start : []), ...answered(opened)]);
    const found: Explained[] = [];
    for (let count = 0; layer.length > 0; count++) {
      found.push(...layer.flatMap(finish));
      if (count === mostActions || (found.length > 0 && this.isOneEnough)) break;
      layer = this.sight.distinct(
        answered(layer.flatMap((one) => goOn(one, this.known.ofActions(one.state, actor, isMeant)))),
      );
    }
    return this.sight.distinct(found);
  }

  openings(state: State, actor: Actor, opening: Opening, explained = false) {
    if (opening === undefined) return [];
    if (opening === "restart")
      return actor.parts.flatMap(({ name, kind }) =>
        this.actionsOf(kind, "restart").map((action) => this.machine.take(state, { action, self: name, explained })),
      );
    const text = this.mail.textOf(opening.envelope);
    const forgeries = [opening.envelope];
    const envelope = (other: Envelope) => this.mail.textOf(other) === text;
    return actor.parts
      .filter(({ name }) => name === opening.envelope.to)
      .flatMap(({ name, kind }) =>
        this.actionsOf(kind, "handler")
          .filter(({ receives }) => receives?.message.name === opening.envelope.message.name)
          .map((action) => this.machine.take(state, { action, self: name, envelope, forgeries, explained })),
      );
  }

  actionsOf = (kind: { readonly name: string }, what: Action["kind"]): readonly Action[] =>
    this.adversary.actionsOf(kind, what);

  /** What the model has a node tell itself, and the code keeps to itself: it has to be answered within the step. */
  private unanswered({ steps }: Explained, actor: Actor, sends: ReadonlySet<string> | undefined): readonly Envelope[] {
    const received = steps.flatMap(({ label }) => (label.envelope ? [this.mail.textOf(label.envelope)] : []));
    return steps
      .flatMap(({ sent }) => sent)
      .filter(({ envelope, dropped }) => !dropped && isInner(actor)(envelope))
      .map(({ envelope }) => envelope)
      .filter((envelope) => {
        const text = this.mail.textOf(envelope);
        return !sends?.has(text) && !received.includes(text);
      });
  }

  /** Without these messages, where a network does not keep them; nowhere when the model loses none. */
  lose(from: Explained, lost: readonly string[]): readonly Explained[] {
    const [loss] = this.machine.model.actions.filter(({ kind }) => kind === "loss");
    let { state, steps } = from;
    for (const text of lost) {
      const found = state && this.mail.find(state, text);
      if (!found || this.mail.keeps(found)) continue;
      const [step] = loss
        ? this.machine.take(state, { action: loss, envelope: (other) => this.mail.textOf(other) === text }).steps
        : [];
      if (!step) return [];
      ({ target: state } = step);
      steps = [...steps, step];
    }
    return [{ state, steps }];
  }
}

/** From one of a node's processes to another one, or to itself. */
const isInner =
  ({ parts }: Actor) =>
  ({ from, to }: Envelope): boolean =>
    parts.some(({ name }) => name === from) && parts.some(({ name }) => name === to);
