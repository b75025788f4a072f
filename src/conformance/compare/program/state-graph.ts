/**
 * Presents one node of a stateful program to a search as pure functions. A state stands for the first history that
 * reached it. To take a step from it, the graph uses a node that is still in that state, or else replays the history.
 *
 * A node that arrives by another history is dropped, so that answers do not depend on which nodes happen to be alive.
 * There is no request to copy a node, since few libraries could implement it.
 */

import {
  canonicalText,
  ImplementationError,
  isRecord,
  type Self,
  UncheckableError,
  UndecidedError,
} from "../../protocol/runtime/index.ts";
import { questionText } from "./program-json.ts";
import { type Answer, errorReport, type Greeting, type Handle, type StatefulSession, withState } from "./session.ts";
import {
  historyLines,
  historyOf,
  isSameAnswer,
  mergeError,
  nondeterminismError,
  type Origin,
  recordedAnswer,
  type Transition,
  type Vertex,
} from "./transitions.ts";

/** How many nodes the program keeps in memory for one graph, besides the one in use. */
const maxLiveHandles = 64;
/** The first transitions are run twice, so that most nondeterminism is reported at the step that has it. */
const repeatedTransitions = 200;
/** Each repeat replays a history, and those of a walk are long. The whole walk is repeated at its end instead. */
const repeatedInWalks = 10;

const stateField = "#state";

/** A node in the program's memory. It has received exactly the history of `last`. */
interface LiveHandle {
  readonly handle: Handle;
  readonly last: Origin;
}

export class StateGraph {
  readonly me: Self;
  /** The transitions that reached a state that had another history already. */
  readonly merges: Transition[] = [];
  readonly transitions: Transition[] = [];
  /** The merges whose second history has been continued, with the expected answers. */
  readonly testedMerges = new Set<Transition>();
  /** The number of requests sent so far. */
  requests = 0;
  /**
   * Whether the next step usually starts where the last one ended. A node is then kept even if its state had another
   * history already, as after an input without an effect.
   */
  isWalked = false;
  readonly #session: StatefulSession;
  readonly #boots = new Map<string, Transition>();
  readonly #vertices: Vertex[] = [];
  readonly #byIdentity = new Map<string, Vertex>();
  /** The nodes that are in a state, oldest first. */
  readonly #live = new Map<Vertex, LiveHandle>();

  constructor(session: StatefulSession, me: Self) {
    this.#session = session;
    this.me = me;
  }

  get greeting(): Greeting {
    return this.#session.greeting;
  }

  /** Whether the program can still be asked. */
  get isResponsive(): boolean {
    return !this.#session.isSilent;
  }

  recover(disk: object): object {
    return this.#targetOf(this.#transition(undefined, questionText(disk, true))).state;
  }

  vertexOf(state: unknown): Vertex | undefined {
    return isRecord(state) ? this.#vertices[state[stateField] as number] : undefined;
  }

  step(state: unknown, input: object): readonly object[] {
    const from = this.vertexOf(state);
    if (!from)
      throw new UncheckableError(
        `\`${this.#session.command}\` keeps its own state, so \`step\` needs a state that it has returned, with its \`${stateField}\``,
      );
    const transition = this.#transition(from, questionText(input, true));
    const to = this.#targetOf(transition);
    return withState(transition.effects, to === from ? undefined : to.state);
  }

  /** Returns the recorded transitions for a boot and the inputs after it, as far as there are any. */
  pathOf(disk: object, inputs: readonly object[]): readonly Transition[] {
    const path: Transition[] = [];
    let next = this.#boots.get(questionText(disk, true));
    for (let at = 0; next; at++) {
      path.push(next);
      next = inputs[at] && next.to?.transitions.get(questionText(inputs[at]!, true));
    }
    return path;
  }

  /**
   * Runs a path on a new node, after the history of the path's first state. Throws if an answer is not the recorded one.
   */
  verify(path: readonly Transition[]): void {
    const history = [...historyOf(path[0]!), ...path.slice(1).map(({ event }) => event)];
    const replayed = history.length - path.length;
    const answers = this.#runOnce(history, replayed);
    if (answers.length <= replayed) throw this.#failedReplay(history, answers);
    const at = path.findIndex((transition, at) => !isSameAnswer(recordedAnswer(transition), answers[replayed + at]!));
    if (at < 0) {
      for (const one of path.slice(0, -1)) if (one.to!.origin !== one) this.testedMerges.add(one);
      return;
    }
    const kept = { history: historyOf(path[at]!), answer: recordedAnswer(path[at]!) };
    const other = { history: history.slice(0, replayed + at + 1), answer: answers[replayed + at]! };
    if (kept.history.join("\n") === other.history.join("\n"))
      throw nondeterminismError(this.me.name, kept.history, kept.answer, other.answer);
    // The merge is to blame only if each history gives its own answer again.
    for (const { history, answer } of [kept, other]) {
      const again = this.#runOnce(history, history.length - 1).at(-1)!;
      if (!isSameAnswer(answer, again)) throw nondeterminismError(this.me.name, history, answer, again);
    }
    throw mergeError(this.me.name, this.greeting, kept, other);
  }

  #runOnce(history: readonly string[], replayed: number): readonly Answer[] {
    const { handle, answers } = this.#run(undefined, history, replayed);
    this.#session.drop(handle);
    return answers;
  }

  #run(handle: Handle | undefined, events: readonly string[], replayed: number) {
    this.requests += events.length;
    return this.#session.run({ me: this.me, handle, events, replayed, needsId: true });
  }

  #targetOf(transition: Transition): Vertex {
    if (transition.to) return transition.to;
    if (transition.error!.isUndecided) throw new UndecidedError(transition.error!.message);
    const { message, details } = errorReport(this.#session.command, transition.error!);
    throw new ImplementationError(
      message,
      [...historyLines("inputs", historyOf(transition)), ...details],
      transition.error!.isUncheckable,
    );
  }

  #transition(from: Vertex | undefined, event: string): Transition {
    const known = from?.transitions ?? this.#boots;
    if (known.has(event)) return known.get(event)!;
    const { handle, answer, previous } = this.#execute(from, event);
    const { effects, error } = answer;
    const transition: Transition = { from, previous, event, effects, to: undefined, error };
    transition.to = error ? undefined : this.#vertexFor(transition, answer);
    const { to } = transition;
    if (to && (to.origin === transition || (this.isWalked && !this.#live.has(to))))
      this.#keep(to, { handle, last: transition });
    else this.#session.drop(handle);
    if (this.transitions.length < (this.isWalked ? repeatedInWalks : repeatedTransitions)) this.verify([transition]);
    known.set(event, transition);
    this.transitions.push(transition);
    if (to && to.origin !== transition) this.merges.push(transition);
    return transition;
  }

  /** Brings a node into the state `from`, and gives it the event. */
  #execute(
    from: Vertex | undefined,
    event: string,
  ): { readonly handle: Handle; readonly answer: Answer; readonly previous: Origin | undefined } {
    const previous = from && this.#lastTransitionTo(from);
    const events = [event];
    let start: Handle | undefined;
    for (let [at, last] = [from, previous]; at && last; [at, last] = [last.from, last.previous]) {
      if (this.#live.get(at)?.last === last) start = this.#take(at);
      if (start) break;
      events.push(last.event);
    }
    const { handle, answers } = this.#run(start, events.reverse(), Math.max(0, events.length - 2));
    if (!from || events.length === 1) return { handle, answer: answers[0]!, previous };
    // The last replayed event is answered in full, which shows whether the replay has reached the same state.
    const history = historyOf(from.origin);
    const missing = events.length - 1 - answers.length;
    if (missing > 0) throw this.#failedReplay(history.slice(0, -missing), answers);
    const [first, then] = [recordedAnswer({ to: from, effects: from.origin.effects }), answers[events.length - 2]!];
    if (!isSameAnswer(first, then)) throw nondeterminismError(this.me.name, history, first, then);
    return { handle, answer: answers.at(-1)!, previous };
  }

  /** Returns the last transition of the node that is in this state, or else the state's origin. */
  #lastTransitionTo(vertex: Vertex): Origin {
    const live = this.#live.get(vertex);
    return live && this.#session.isAlive(live.handle) ? live.last : vertex.origin;
  }

  /** The error for a replay that ended with a failure of the node, although the same inputs once succeeded. */
  #failedReplay(history: readonly string[], answers: readonly Answer[]): ImplementationError {
    return nondeterminismError(this.me.name, history, { shows: {}, effects: [] }, answers.at(-1)!);
  }

  #vertexFor(origin: Transition, { shows, id, fields, isUnchanged }: Answer): Vertex {
    const textOf = (data: object) => canonicalText(data, "`shows`");
    const { from } = origin;
    const key = this.greeting.identity === "history" ? undefined : textOf([id, shows]);
    if (key === undefined && from && isUnchanged && textOf(shows) === textOf(from.shows)) return from;
    const known = key === undefined ? undefined : this.#byIdentity.get(key);
    if (known) return known;
    const state = { ...shows, [stateField]: this.#vertices.length };
    const vertex: Vertex = { state, shows, id, fields, origin, transitions: new Map() };
    this.#vertices.push(vertex);
    if (key !== undefined) this.#byIdentity.set(key, vertex);
    return vertex;
  }

  #keep(vertex: Vertex, live: LiveHandle): void {
    this.#live.set(vertex, live);
    if (this.#live.size <= maxLiveHandles) return;
    const oldest = this.#take(this.#live.keys().next().value!);
    if (oldest) this.#session.drop(oldest);
  }

  /** Removes the node that is in this state, if there is one, and returns it. */
  #take(vertex: Vertex): Handle | undefined {
    const handle = this.#live.get(vertex)?.handle;
    this.#live.delete(vertex);
    return handle && this.#session.isAlive(handle) ? handle : undefined;
  }
}
