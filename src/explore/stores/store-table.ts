/**
 * A store as a table from its state and a request to its next state and an answer. A missing entry is found by calling
 * the method on a new instance in that state: a copy, or else one that a function creates and that is given the earlier
 * requests again.
 */

import { isUtf8 } from "node:buffer";
import { tagOf } from "../../base/support/index.ts";
import {
  decode,
  type Encoded,
  type EntryOrder,
  encode,
  encodeThrown,
  errorSite,
  heapKeyOf,
  IteratorContents,
  isIterator,
  iteratorRefusal,
  memberAt,
  NodeError,
  type StepResult,
} from "../runtime/index.ts";
import type { AtomicCalls, Settled } from "./atomic-calls.ts";
import { type CollectionOrders, isUnorderedAccess } from "./collection-orders.ts";
import { copyOf, isObject, StoreCopies } from "./store-copies.ts";
import type { StoreScope } from "./store-scope.ts";
import { timesIn } from "./stored-times.ts";
import { UnexplorableError, uncopyableStore } from "./unexplorable.ts";

export interface Request {
  readonly id: number;
  readonly method: string;
  readonly args: Encoded;
  /** Set if it goes to a server. */
  readonly connection: string | undefined;
  readonly isHttp?: boolean | undefined;
  /** Whether a function is among the arguments. */
  readonly hasCallback: boolean;
  /** Calls a method with those arguments, in a new instance of the caller. `settled` is undefined if it has to wait. */
  runInCaller?(method: Method, now: number): StepResult & { readonly settled: Settled | undefined };
}

type Method = (args: unknown[]) => Promise<unknown>;

/** What the stores of one system share. */
export interface StoreContext {
  readonly atomic: AtomicCalls;
  readonly orders: CollectionOrders;
  /** The prototype for an argument of a class of which nodes have their own copies. */
  prototypeOf(key: string): object | undefined;
}

export interface Answer {
  readonly ok: boolean;
  readonly value: Encoded;
  /** Set if it is a part of an HTTP response, and another answer follows. */
  readonly isPartial?: boolean | undefined;
}

export interface StoreStep {
  readonly state: number;
  readonly answer: Answer;
  /** What the method threw, if it did. */
  readonly error: unknown;
  readonly readsClock: boolean;
  /** Whether the user's own code called `Math.random` in it. */
  readonly hasOwnDraw?: boolean;
  /** Whether the call stays in flight, without an answer. */
  readonly isBlocked?: boolean | undefined;
  /** Whether it is blocked only so that other calls can overlap with it. It can then go on at once. */
  readonly isPaused?: boolean | undefined;
}

interface Origin {
  readonly state: StoreState;
  readonly request: Request;
  readonly now: number;
  readonly answer: Answer;
}

interface StoreState {
  /** An instance in this state, which no request may change. Absent until it is needed, if a function creates it. */
  instance: object | undefined;
  /** The step that first led here, if a function creates the store. */
  readonly from: Origin | undefined;
  /** Equal for states with the same data. Undefined if some of it cannot be read. */
  readonly contents: string | undefined;
  /** The number of calls that have used random values. Each gets other ones. */
  readonly randomCalls: number;
  /** By request, or by request and time if the method reads the clock. */
  readonly steps: Map<number | string, StoreStep>;
  times?: readonly number[];
}

const waitingAdvice =
  "The search already delays every call. To let something expire, compare `Date.now()` with a stored time; to wait, make the store a node";

export class StoreTable {
  readonly name: string;
  readonly #given: object;
  readonly #scope: StoreScope;
  readonly #atomic: AtomicCalls;
  readonly #context: StoreContext;
  readonly #states: StoreState[] = [];
  readonly #ids = new Map<string, number>();
  /** Like `#ids`, with maps and sets in a canonical order. */
  readonly #unorderedIds = new Map<string, number>();
  /** Set unless a function creates the store. */
  readonly #copies: StoreCopies | undefined;
  /** The instances that took the last step. They can take the next one without a replay. */
  #warm: { readonly state: StoreState; readonly instances: object[] } | undefined;

  /** `given` is the store, or a function that creates it. The initial state is number 0. */
  constructor(name: string, given: object, scope: StoreScope, context: StoreContext) {
    this.name = name;
    this.#given = given;
    this.#scope = scope;
    this.#atomic = context.atomic;
    this.#context = context;
    if (typeof given === "function") context.orders.noteCreated(name);
    this.#copies = typeof given === "function" ? undefined : new StoreCopies(name, given, scope);
    const instances = this.#copies ? [copyOf(given)] : [this.#create(), this.#create()];
    if (instances[0] === instances[1])
      throw new UnexplorableError(
        `the function that creates the store \`${name}\` returns the same object each time. It must create a new one`,
      );
    this.#stateOf(instances, 0);
  }

  /** Throws if two stores hold the same object. Their copies would not. */
  checkDisjointFrom(other: StoreTable): void {
    for (const [part, path] of this.#copies?.parts ?? []) {
      const otherPath = other.#copies?.parts.get(part);
      if (otherPath !== undefined)
        throw new UnexplorableError(
          `\`${otherPath}\` and \`${path}\` are the same object, but stores cannot share state. Give each store its own, or freeze it if it is constant`,
        );
    }
  }

  step(state: number, request: Request, now: number): StoreStep {
    const { steps } = this.#states[state]!;
    return (
      steps.get(request.id) ?? steps.get(`${request.id}@${now}`) ?? this.#learn(this.#states[state]!, request, now)
    );
  }

  /** Whether all states so far are known to have the same data. */
  get isConstant(): boolean {
    return this.#states.every(({ contents }) => contents !== undefined && contents === this.#states[0]!.contents);
  }

  /** Whether two states are known to have different data. */
  differs(one: number, other: number): boolean {
    const [first, second] = [one, other].map((id) => this.#states[id]!.contents);
    return first !== undefined && second !== undefined && first !== second;
  }

  /** The store in a state, for checks and traces. */
  view(id: number): object {
    const state = this.#states[id]!;
    state.instance ??= this.#instanceIn(state);
    return this.#copies ? this.#copyOf(state.instance) : state.instance;
  }

  /** The values in a state that could be points in time, in milliseconds since 1970. */
  timesIn(id: number): readonly number[] {
    const state = this.#states[id]!;
    state.times ??= timesIn(this.#atomic.runtime, this.view(id), !this.#copies);
    return state.times;
  }

  /** A method of a new instance in a state. */
  methodIn(id: number, method: string): Method {
    return this.#methodOf(this.#instanceIn(this.#states[id]!), method);
  }

  #copyOf(instance: object): object {
    const copies = new Map<object, object>();
    const copy = copyOf(instance, copies);
    this.#context.orders.noteCopies(this.name, copies.values());
    return copy;
  }

  #learn(state: StoreState, request: Request, now: number): StoreStep {
    const instances = [this.#instanceIn(state)];
    const { orders } = this.#context;
    // A callback may keep a collection, and iterate over it later.
    if (request.hasCallback) orders.observe(this.name);
    const call = () => this.#call(instances[0]!, state, request, now);
    const isAccess = isUnorderedAccess(memberAt(instances[0], request.method).value);
    const { answer, error, readsClock, usesRandom, hasOwnDraw } = isAccess ? call() : orders.watch([this.name], call);
    if (isAccess && /\{"\$":"(?:Map|Set)"/.test(answer.value)) orders.observe(this.name);
    this.#scope.afterCall();
    const from = { state, request, now, answer };
    if (!this.#copies) instances.push(this.#repeat(this.#instanceIn(state), from));
    const step = {
      state: this.#stateOf(instances, state.randomCalls + Number(usesRandom), from),
      answer,
      error,
      readsClock,
      hasOwnDraw,
    };
    state.steps.set(readsClock ? `${request.id}@${now}` : request.id, step);
    return step;
  }

  /**
   * A store that a function creates is compared through two instances, because what they share is not its state. If
   * some of it cannot be read, such as a pending promise, each history of requests is a state of its own.
   */
  #stateOf(instances: object[], randomCalls: number, from?: Origin): number {
    const [instance, twin] = instances;
    const { orders } = this.#context;
    const keyOf = (order?: EntryOrder) => {
      const contents = this.#copies
        ? this.#copies.keyOf(instance!, order)
        : heapKeyOf(this.#atomic.runtime, instance, twin, order);
      return contents === undefined ? undefined : `${randomCalls} ${contents}`;
    };
    const key = keyOf();
    let id = key === undefined ? undefined : this.#ids.get(key);
    if (id === undefined) {
      const order = key === undefined ? undefined : orders.orderFor(this.name);
      const unorderedKey = order && keyOf(order);
      id = unorderedKey === undefined ? undefined : this.#unorderedIds.get(unorderedKey);
      if (id !== undefined) orders.noteMerge(this.name);
      const kept = this.#copies ? { instance, from: undefined } : { instance: undefined, from };
      id ??= this.#states.push({ ...kept, contents: key?.slice(key.indexOf(" ")), randomCalls, steps: new Map() }) - 1;
      if (key !== undefined) this.#ids.set(key, id);
      if (unorderedKey !== undefined) this.#unorderedIds.set(unorderedKey, id);
    }
    if (!this.#copies) this.#warm = { state: this.#states[id]!, instances };
    return id;
  }

  /** Returns an instance that the caller may change. */
  #instanceIn(state: StoreState): object {
    if (this.#copies) return this.#copyOf(state.instance!);
    const warm = this.#warm?.instances.length ? this.#warm : undefined;
    const history: Origin[] = [];
    let start = state;
    for (; start !== warm?.state && start.from; start = start.from.state) history.push(start.from);
    const instance = start === warm?.state ? warm.instances.pop()! : this.#create();
    for (const origin of history.reverse()) this.#repeat(instance, origin);
    return instance;
  }

  #repeat(instance: object, { state, request, now, answer }: Origin): object {
    const again = this.#call(instance, state, request, now).answer;
    if (again.ok === answer.ok && again.value === answer.value) return instance;
    this.#scope.check();
    throw new UnexplorableError(
      `\`${this.name}.${request.method}\` gives another answer when a new store receives the same calls. The function must create the store and all of its state anew each time`,
    );
  }

  #create(): object {
    const who = `the function that creates the store \`${this.name}\``;
    const created = this.#atomic.call(
      { who, now: 0, seed: this.name, advice: waitingAdvice },
      this.#given as () => unknown,
    );
    if (!created.ok) throw new UnexplorableError(`${who} throws ${String(created.error)}`, errorSite(created.error));
    if (!isObject(created.value)) throw new UnexplorableError(`${who} returns ${String(created.value)}, not an object`);
    return created.value;
  }

  #methodOf(instance: object, method: string): Method {
    const { owner, value: fn } = memberAt(instance, method);
    if (typeof fn !== "function")
      throw new UnexplorableError(
        `a node calls \`${this.name}.${method}\`, but the store has no such method${fn === undefined ? "" : "; nodes cannot read its fields"}`,
      );
    return async (args) => {
      const result: unknown = await fn.apply(owner, args);
      // `Map.set` returns the store itself.
      if (result === owner) return undefined;
      if (isIterator(result)) return new IteratorContents(result, iteratorRefusal);
      return tagOf(result) === "Response" ? replyOf(result as Response) : result;
    };
  }

  #settle(instance: object, { randomCalls }: StoreState, { method, args, runInCaller }: Request, now: number) {
    const who = `\`${this.name}.${method}\``;
    const run = this.#methodOf(instance, method);
    const call = { who, now, seed: `${this.name} ${randomCalls}`, advice: waitingAdvice };
    if (!runInCaller)
      return this.#atomic.call(call, () => run(decode(args, this.#context.prototypeOf, iteratorRefusal) as unknown[]));
    const { settled, readsClock, effects } = runInCaller(run, now);
    if (settled) return { ...settled, readsClock, usesRandom: false, hasOwnDraw: false };
    throw new UnexplorableError(
      `the function passed to ${who} waits for a call or a timer, but a store's method is one atomic step. Use only the function's own argument, or give the store separate methods to begin and to commit`,
      effects.find((effect) => "site" in effect)?.site,
    );
  }

  #call(instance: object, state: StoreState, request: Request, now: number) {
    const who = `\`${this.name}.${request.method}\``;
    const settled = this.#settle(instance, state, request, now);
    const { readsClock, usesRandom, hasOwnDraw } = settled;
    if (!settled.ok) {
      const { error } = settled;
      if (
        this.#copies &&
        /private (?:member|field|method)|Receiver must be an instance/.test(String(Object(error).message))
      )
        throw uncopyableStore(this.name, this.#given, `${who} uses #private members`);
      return { answer: { ok: false, value: encodeThrown(error) }, error, readsClock, usesRandom, hasOwnDraw };
    }
    try {
      return {
        answer: { ok: true, value: encode(settled.value) },
        error: undefined,
        readsClock,
        usesRandom,
        hasOwnDraw,
      };
    } catch (problem) {
      if (!(problem instanceof NodeError)) throw problem;
      throw new UnexplorableError(`${who} must return data, but ${problem.message}`);
    }
  }
}

/** A `Response` as the data from which a node's `fetch` builds one. */
async function replyOf(response: Response): Promise<object> {
  const { status, statusText } = response;
  const bytes = Buffer.from(await response.arrayBuffer());
  const headers: Record<string, string> = {};
  response.headers.forEach((value, name) => {
    headers[name] = value;
  });
  const isText = isUtf8(bytes) && "content-type" in headers;
  return { status, statusText, headers, body: isText ? bytes.toString() : bytes };
}
