/**
 * A node as a transition table, filled on demand. A state is the history of inputs that led to it, which is exact. A missing
 * transition is computed on an instance that is still in that state, or on a new one that is given the history again.
 */
import { cached } from "../../base/support/index.ts";
import { type Difference, differenceOf, type Observation } from "./difference.ts";
import { NodeError } from "./errors/node-error.ts";
import { awaitsNothing, idleKeyOf } from "./idle-key.ts";
import { NodeInstance, sharingAdvice } from "./node-instance.ts";
import { type RequestOrder, RequestOrders } from "./request-orders.ts";
import type { Runtime } from "./runtime.ts";
import type { Attempt } from "./step/activity.ts";
import { inputText } from "./step/step-text.ts";
import type { NodeInput, NodeOptions, NodeState, StepResult } from "./step/steps.ts";
import { decode } from "./values/decode.ts";
import { type Encoded, encodeData } from "./values/encode.ts";

export interface Transition extends StepResult {
  readonly state: number;
}

/** What checks see of a node. Views with the same id are equal. */
export interface NodeView {
  readonly id: number;
  readonly value: unknown;
}

interface DueTimer {
  readonly timer: number;
  readonly due: number;
}

interface TimerStep extends Pick<StepResult, "effects" | "draws"> {
  readonly facts: NodeState;
  readonly showsSameData: boolean;
}

/** A sequence of inputs, and what the node did after the last one. */
interface History {
  readonly incarnation: number;
  readonly length: number;
  readonly facts: NodeState;
  /** The node's result, if it is plain data. */
  readonly data?: Encoded | undefined;
  /** Whether the node's function has returned something other than `undefined`. */
  readonly hasResult?: boolean;
  /** Set if the orders of independent requests are merged. */
  readonly order?: RequestOrder | undefined;
  readonly last?: { readonly before: History; readonly input: NodeInput; readonly now: number } & StepResult;
}

interface State {
  readonly id: number;
  readonly history: History;
  /** By input. A step that reads the clock has one transition for each time. */
  readonly next: Map<number, Transition | Map<number, Transition>>;
  /** Other histories that were merged into this state, and must behave like it. */
  readonly witnesses: History[];
  /** The key under which the state is merged, if that rests on an assumption. */
  readonly idleKey: string | undefined;
  view?: NodeView;
}

/** Swapping a node's globals in and out costs more than an idle timer, so `runTimers` does it only this often. */
const timerBatchMs = 10;
const maxLiveInstances = 4096;
/** Instances with modules are large. Those that are kept have evaluated at most this much source text in all. */
const maxLiveSourceLength = 30_000_000;
/** The number of further histories that are tested for each merged state. */
const maxWitnesses = 2;
/** The first steps are all run twice, to find nondeterminism in nodes that would never be replayed. Later ones are sampled. */
const repeatedSteps = 64;
/** The number of steps between two samples. Whole runs repeat their common prefixes anyway. */
const sampleInterval = { usual: 16, wholeRuns: 512 };
/** Each sample starts the node again. So in whole runs, the interval is at least its source length divided by this. */
const sourceLengthPerStep = 1000;

export class NodeTable {
  readonly statistics = {
    states: 0,
    steps: 0,
    replayedSteps: 0,
    mergedStates: 0,
    mergedOrders: 0,
    overlappingStates: 0,
  };
  /** The first object with methods that the node has returned, or else the latest data. */
  sample: { readonly result: unknown; readonly hasMethods: boolean } | undefined;
  /** The length of the source text that all instances together have evaluated. */
  evaluatedSource = 0;
  readonly #runtime: Runtime;
  readonly #options: NodeOptions;
  readonly #states: State[] = [];
  readonly #initial = new Map<number, number>();
  readonly #byKey = new Map<string, number>();
  readonly #inputs: NodeInput[] = [];
  readonly #inputIds = new Map<string, number>();
  readonly #dataViews = new Map<Encoded | undefined, NodeView>();
  readonly #orders: RequestOrders | undefined;
  #viewCount = 0;
  #stepsSinceSample = 0;
  /** The length of the source text that the latest instance has evaluated. */
  #sourceLength = 0;
  /** Instances that can take the next step without a replay, oldest first. */
  readonly #live = new Map<History, NodeInstance[]>();

  constructor(runtime: Runtime, options: NodeOptions) {
    if (!options.loadCode) runtime.prepare({ [options.name]: options.main, [`show.${options.name}`]: options.show });
    this.#runtime = runtime;
    this.#options = options;
    this.#orders = options.lanes && new RequestOrders();
  }

  /** The state before the start. Each incarnation draws different random values. */
  initial(incarnation: number): number {
    return cached(this.#initial, incarnation, () => {
      const facts = new NodeInstance(this.#runtime, this.#options, incarnation).describe();
      return this.#add({ incarnation, length: 0, facts }, undefined);
    });
  }

  inputId(input: NodeInput): number {
    return cached(this.#inputIds, inputKey(input), () => this.#inputs.push(input) - 1);
  }

  state(id: number): NodeState {
    return this.#states[id]!.history.facts;
  }

  /** The inputs that first led to a state. */
  history(id: number): { incarnation: number; steps: readonly { input: NodeInput; now: number }[] } {
    const { history } = this.#states[id]!;
    const steps = prefixesOf(history).map(({ last }) => ({ input: last!.input, now: last!.now }));
    return { incarnation: history.incarnation, steps };
  }

  /** Undefined if the transition has not been computed yet. */
  step(state: number, input: number, now: number): Transition | undefined {
    const known = this.#states[state]!.next.get(input);
    return known instanceof Map ? known.get(now) : known;
  }

  /** Call it inside a turn. Throws a `NodeError` if the code cannot be explored. */
  computeSync(id: number, input: number, now: number): Transition {
    const known = this.step(id, input, now);
    if (known) return known;
    const state = this.#states[id]!;
    const after = this.#extend(state.history, this.#inputs[input]!, now, this.#orders);
    if (this.#isSampled(after)) this.#keep(after, this.#replay(after));
    const { effects, readsClock, draws, hasOwnDraw, usesRandom, openings } = after.last!;
    const untested: (() => void)[] = [];
    const transition = {
      state: this.#stateOf(after, untested),
      effects,
      readsClock,
      draws,
      hasOwnDraw,
      usesRandom,
      openings,
    };
    const byTime = state.next.get(input);
    if (byTime instanceof Map) byTime.set(now, transition);
    else state.next.set(input, readsClock ? new Map([[now, transition]]) : transition);
    for (const witness of state.witnesses) untested.push(() => this.#test(state, witness, after, untested));
    for (const test of untested) test();
    return transition;
  }

  /** Takes a `callback` step on an instance that is then discarded, and returns how the store's method ended. */
  tryCallback(
    id: number,
    input: NodeInput,
    now: number,
  ): StepResult & { readonly settled: Attempt<unknown> | undefined } {
    const instance = this.#replay(this.#states[id]!.history);
    instance.process.isSilent = true;
    return { ...instance.runSync(input, now), settled: instance.callbackResult };
  }

  /**
   * Fires timers on a separate instance that starts in a state, and adds nothing to the table. `next` gets each step, and
   * selects the following timer or ends the run.
   */
  *runTimers(
    id: number,
    first: DueTimer,
    next: (step: TimerStep) => DueTimer | undefined,
  ): Generator<void, void, void> {
    const instance = this.#replay(this.#states[id]!.history);
    const shown = this.#dataOf(id);
    // Passing the previous effects saves looking up source lines.
    let recorded: StepResult["effects"] = [];
    let current: DueTimer | undefined = first;
    while (current) {
      try {
        for (const end = this.#runtime.realNow() + timerBatchMs; current && this.#runtime.realNow() < end; ) {
          const step: StepResult = instance.runSync(
            { kind: "timer", timer: current.timer },
            current.due,
            recorded,
            true,
          );
          const { facts, data } = observe(instance);
          recorded = step.effects;
          current = next({
            effects: step.effects,
            draws: step.draws,
            facts,
            showsSameData: (facts.shown ?? data) === shown,
          });
        }
      } finally {
        instance.process.release();
      }
      yield;
    }
  }

  /** Whether a check has seen the node's real object in this state, and so more than `showsSameData` compares. */
  hasShownObject(id: number): boolean {
    const { view, history } = this.#states[id]!;
    return view !== undefined && history.hasResult === true && this.#dataOf(id) === undefined;
  }

  /** Undefined if the view needs a replay. */
  view(id: number): NodeView | undefined {
    const state = this.#states[id]!;
    if (state.view) return state.view;
    const text = this.#dataOf(id);
    if (state.history.hasResult && text === undefined) return undefined;
    state.view = cached(this.#dataViews, text, () => ({ id: this.#viewCount++, value: text && decode(text) }));
    return state.view;
  }

  /** Whether two states have the same result, as far as it is plain data. */
  showsSameData(one: number, other: number): boolean {
    return this.#dataOf(one) === this.#dataOf(other);
  }

  #dataOf(id: number): Encoded | undefined {
    const { facts, data } = this.#states[id]!.history;
    return facts.shown ?? data;
  }

  /** A result that is not data is shown as the real object, of an instance that takes no more steps. */
  viewSync(id: number): NodeView {
    const state = this.#states[id]!;
    state.view = this.view(id) ?? { id: this.#viewCount++, value: this.#instanceAt(state.history).result };
    return state.view;
  }

  /**
   * Returns a function that gives the node's result in a state, for reading the states of one run in order. Unlike
   * `viewSync`, it moves a single instance forward, so each result is valid only until the next call.
   */
  resultReader(): (id: number) => unknown {
    let last: { readonly history: History; readonly instance: NodeInstance } | undefined;
    return (id) => {
      const known = this.view(id);
      if (known) return known.value;
      const { history } = this.#states[id]!;
      const prefixes = prefixesOf(history);
      const instance =
        last && prefixes.includes(last.history)
          ? this.#advance(last.instance, prefixes.slice(last.history.length))
          : this.#replay(history);
      last = { history, instance };
      return instance.result;
    };
  }

  /** Frees the instances that were kept to save replays. */
  dropInstances(): void {
    this.#live.clear();
  }

  /**
   * Runs the longest history again if it has more than `tested` steps, and returns the greater of the two lengths.
   * Throws a `NodeError` if the node does not behave in the same way.
   */
  repeatLongestHistory(tested: number): number {
    const { history } = this.#states.reduce((one, other) => (other.history.length > one.history.length ? other : one));
    if (history.length > tested) this.#replay(history);
    return Math.max(tested, history.length);
  }

  /** The sample gets sparser as histories get longer, so that it adds at most two replayed steps for each new one. */
  #isSampled({ length }: History): boolean {
    const isWholeRun = this.#options.makesWholeRuns?.();
    if (!isWholeRun && this.statistics.steps <= (this.#options.repeatedSteps ?? repeatedSteps)) return true;
    const interval = isWholeRun
      ? Math.max(sampleInterval.wholeRuns, this.#sourceLength / sourceLengthPerStep)
      : sampleInterval.usual;
    if (++this.#stepsSinceSample < Math.max(interval, length / 2)) return false;
    this.#stepsSinceSample = 0;
    return true;
  }

  #add(history: History, idleKey: string | undefined): number {
    this.#states.push({ id: this.#states.length, history, next: new Map(), witnesses: [], idleKey });
    if (history.facts.requests.length > 1) this.statistics.overlappingStates++;
    return this.statistics.states++;
  }

  /** A step that only tests a merge needs no `orders`. */
  #extend(before: History, input: NodeInput, now: number, orders?: RequestOrders): History {
    const instance = this.#instanceAt(before);
    const run = () => this.#run(instance, input, now);
    const { result, order } = orders?.step(instance, before.order, inputKey(input), now, run) ?? { result: run() };
    this.statistics.steps++;
    this.#options.afterStep?.();
    const after = {
      ...observe(instance),
      hasResult: instance.result !== undefined,
      incarnation: before.incarnation,
      length: before.length + 1,
      order,
      last: { before, input, now, ...result },
    };
    const { status, hasMethods, hasListened } = after.facts;
    if (hasListened) this.#options.starts?.addService(this.#options.name);
    if (status === "returned" && !this.sample?.hasMethods) this.sample = { result: instance.result, hasMethods };
    this.#keep(after, instance);
    return after;
  }

  #run(instance: NodeInstance, input: NodeInput, now: number, recorded?: StepResult["effects"]): StepResult {
    const before = sourceLengthOf(instance);
    if (input.kind === "start") this.#options.starts?.addStart(this.#options.name);
    const result = instance.runSync(input, now, recorded);
    this.#sourceLength = sourceLengthOf(instance);
    this.evaluatedSource += this.#sourceLength - before;
    return result;
  }

  #keep(history: History, instance: NodeInstance): void {
    if (isFinished(history)) return;
    cached(this.#live, history, () => []).push(instance);
    const limit = Math.min(maxLiveInstances, 8 + maxLiveSourceLength / sourceLengthOf(instance));
    if (this.#live.size <= limit) return;
    for (const old of [...this.#live.keys()].slice(0, limit / 4)) this.#live.delete(old);
  }

  /** Returns an instance that has had these inputs, for the caller alone. */
  #instanceAt(history: History): NodeInstance {
    const live = this.#live.get(history);
    if (live?.length === 1) this.#live.delete(history);
    return live?.pop() ?? this.#replay(history);
  }

  #replay(history: History): NodeInstance {
    const instance = new NodeInstance(this.#runtime, this.#options, history.incarnation);
    return this.#advance(instance, prefixesOf(history));
  }

  /** Gives an instance the last input of each of these histories, and checks that it behaves as recorded. */
  #advance(instance: NodeInstance, prefixes: readonly History[]): NodeInstance {
    for (const prefix of prefixes) {
      const { input, now, effects } = prefix.last!;
      const result = this.#run(instance, input, now, effects);
      this.statistics.replayedSteps++;
      const difference = differenceOf(observationOf(prefix), { ...result, ...observe(instance) });
      if (difference) throw this.#nondeterminism(prefix, difference);
    }
    return instance;
  }

  #nondeterminism(history: History, { first, second }: Difference): NodeError {
    const changed = this.#runtime.outerScopes.flatMap((scope) => scope.changedNames());
    const cause =
      changed.length > 0
        ? `State outside the node has changed: ${[...new Set(changed)].map((name) => `\`${name}\``).join(", ")}.`
        : "It probably depends on state outside the node, such as a variable of a module.";
    const site = history.last!.effects.find((effect) => "site" in effect)?.site;
    return new NodeError(
      "nondeterminism",
      `node ${this.#options.name} is not deterministic: given the same inputs again, it behaves differently after ${lastInputText(history)}.\n` +
        `  the first time, it ${first}\n  the next time, it ${second}\n${cause} ${sharingAdvice}`,
      site,
    );
  }

  /** Returns the state that a history leads to. The tests that a merge calls for are added to `untested`. */
  #stateOf(history: History, untested: (() => void)[]): number {
    // A node that has returned data and awaits nothing takes no more input, so merging such states is exact.
    if (isFinished(history)) {
      const key = JSON.stringify([history.incarnation, history.data, history.facts.shown]);
      return cached(this.#byKey, key, () => this.#add(history, undefined));
    }
    const idleKey = this.#idleKey(history);
    const key = idleKey ?? history.order?.key;
    const id = key === undefined ? undefined : this.#byKey.get(key);
    if (id === undefined) {
      if (key !== undefined) this.#byKey.set(key, this.#states.length);
      return this.#add(history, idleKey);
    }
    this.statistics[idleKey === undefined ? "mergedOrders" : "mergedStates"]++;
    this.#orders?.noteMerge();
    this.#addWitness(this.#states[id]!, history, untested);
    return id;
  }

  #idleKey(history: History): string | undefined {
    if (!this.#options.mergeIdle || !awaitsNothing(history.facts)) return undefined;
    const pair = [this.#instanceAt(history), this.#instanceAt(history)] as const;
    const key = idleKeyOf(...pair);
    for (const instance of pair) this.#keep(history, instance);
    return key && `${history.incarnation} ${key}`;
  }

  /** Tests `witness` on every transition that is known from `state`, and on those that are computed later. */
  #addWitness(state: State, witness: History, untested: (() => void)[]): void {
    if (state.witnesses.length >= maxWitnesses) return;
    state.witnesses.push(witness);
    for (const [input, known] of state.next)
      for (const now of known instanceof Map ? known.keys() : [witness.last!.now])
        untested.push(() =>
          this.#test(state, witness, this.#extend(state.history, this.#inputs[input]!, now), untested),
        );
  }

  /** Checks that `witness` takes the last step of `expected` in the same way, and follows it into the next state. */
  #test(state: State, witness: History, expected: History, untested: (() => void)[]): void {
    const { input, now } = expected.last!;
    const actual = this.#extend(witness, input, now);
    const target = this.#states[this.step(state.id, this.inputId(input), now)!.state]!;
    const difference =
      differenceOf(observationOf(expected), observationOf(actual)) ??
      (target.idleKey !== undefined && this.#idleKey(actual) !== target.idleKey
        ? { first: "is idle", second: "is idle with other data" }
        : undefined);
    if (!difference) {
      this.#addWitness(target, actual, untested);
      return;
    }
    const inputsText = (history: History) => prefixesOf(history).map(lastInputText).join("; ");
    throw new NodeError(
      "merge",
      `the idle states of node ${this.#options.name} cannot be merged: it has state that cannot be inspected. ` +
        `Two histories left it with the same data, but it behaves differently after ${lastInputText(actual)}.\n` +
        `  after ${inputsText(state.history)}, it ${difference.first}\n` +
        `  after ${inputsText(witness)}, it ${difference.second}\n` +
        "Keep that state in a field of the object that the node returns, or explore without merging.",
    );
  }
}

function observe(instance: NodeInstance): Pick<History, "facts" | "data"> {
  const facts = instance.describe();
  return { facts, data: facts.status === "returned" && !facts.hasMethods ? encodeData(instance.result) : undefined };
}

const sourceLengthOf = ({ process }: NodeInstance): number => process.modules?.size ?? 0;
const observationOf = ({ last, facts, data }: History): Observation => ({ ...last!, facts, data });
const isFinished = ({ facts, data }: History): boolean => facts.isIdle && data !== undefined;
const lastInputText = ({ last }: History): string => inputText(last!.input, last!.before.facts.calls);

/** The histories of length 1, 2 and so on. */
function prefixesOf(history: History): readonly History[] {
  const prefixes: History[] = [];
  for (let prefix = history; prefix.last; prefix = prefix.last.before) prefixes.push(prefix);
  return prefixes.reverse();
}

function inputKey(input: NodeInput): string {
  const head = `${input.kind} ${input.random ?? ""} ${input.slowWait ?? ""} `;
  if (input.kind === "answer")
    return `${head}${input.call} ${input.isPartial ? "part" : input.ok} ${input.value}${input.truncated ?? ""}`;
  if (input.kind === "hangUp") return `${head}${input.request}`;
  if (input.kind === "disconnect") return `${head}${input.isAbrupt} ${input.connection}`;
  if (input.kind === "callback") return `${head}${input.call} ${input.key}`;
  if (input.kind === "request") return `${head}${JSON.stringify(input.method)} ${input.args}`;
  return input.kind === "timer" ? `${head}${input.timer}` : head;
}
