/** One run of a node's function, from its start to a crash. It takes one input at a time, and runs until it waits. */
import { inspect } from "node:util";
import type { CallSite } from "../../lockstep/index.ts";
import { NodeError } from "./errors/node-error.ts";
import { callerSite, errorSite } from "./errors/source-lines.ts";
import type { Runtime } from "./runtime.ts";
import {
  Activity,
  attempt,
  currentActivity,
  type NodeServices,
  outsideActivity,
  setActivity,
} from "./step/activity.ts";
import { Numbered } from "./step/numbered.ts";
import { RandomStream } from "./step/random-stream.ts";
import { inputText } from "./step/step-text.ts";
import type {
  NodeEffect,
  NodeInput,
  NodeOptions,
  NodeState,
  PendingCall,
  StepResult,
  ThrowOrigin,
} from "./step/steps.ts";
import { VirtualTimers } from "./step/virtual-timers.ts";
import { drainMicrotasks } from "./turn.ts";
import { isPlainPrototype } from "./values/classes.ts";
import { decode } from "./values/decode.ts";
import { type Encoded, encode, encodeThrown, handleNames } from "./values/encode.ts";
import { userRealm } from "./values/realm.ts";

interface OpenCall {
  readonly effect: PendingCall;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: unknown) => void;
}

/** More calls and timers than this in one step come from a loop that never waits. */
const maxEffects = 10_000;
/** Names that `await`, `JSON.stringify` and test runners look up on any object. */
const probedNames = new Set(["then", "toJSON", "asymmetricMatch", "$$typeof", "nodeType", "__esModule"]);
const copyAdvice = "Values are copied between nodes and stores, so pass plain data.";

export class NodeInstance {
  readonly #runtime: Runtime;
  readonly #options: NodeOptions;
  readonly #who: string;
  readonly #stream: RandomStream;
  readonly #services: NodeServices;
  readonly #calls = new Numbered<OpenCall>();
  readonly #requests = new Numbered<string>();
  /** The call with which each error arrived. A copied error has no stack of its own. */
  readonly #failedCalls = new WeakMap<object, CallSite>();
  #status: NodeState["status"] = "new";
  #result: unknown;
  #shown: Encoded | undefined;
  #effects: NodeEffect[] = [];
  #recorded: readonly NodeEffect[] | undefined;

  /** Each incarnation of a node draws different random values. */
  constructor(runtime: Runtime, options: NodeOptions, incarnation: number) {
    const { name, main, show, targets, seed = 0 } = options;
    runtime.prepare({ [name]: main, [`show.${name}`]: show });
    // Node loads its implementation of `fetch` on first use, which must not happen in a step.
    if (targets.includes("http")) void Response;
    this.#runtime = runtime;
    this.#options = options;
    this.#who = options.who ?? `node ${name}`;
    this.#stream = new RandomStream(JSON.stringify([name, incarnation, seed]));
    this.#services = {
      targets,
      timers: new VirtualTimers({
        checkRunning: () => this.#running(),
        emit: (effect) => this.#effects.push(effect),
        site: () => this.#site(),
      }),
      call: (target, method, args) => this.#call(target, method, args),
      threw: (origin, error) => this.#threw(origin, error),
    };
  }

  get runtime(): Runtime {
    return this.#runtime;
  }

  /** What the node's function has returned. */
  get result(): unknown {
    return this.#result;
  }

  /** How much of its random stream the node has used. */
  get randomPosition(): number {
    return this.#stream.position;
  }

  get runningTimers(): readonly object[] {
    return this.#services.timers.running;
  }

  describe(): NodeState {
    const status = this.#status;
    const calls = Array.from(this.#calls.values(), ({ effect }) => effect);
    const timers = this.#services.timers.describe();
    const requests = [...this.#requests.keys()];
    const isIdle = status === "returned" && calls.length + timers.length + requests.length === 0;
    return { status, hasMethods: hasMethods(this.#result), calls, timers, requests, isIdle, shown: this.#shown };
  }

  /** Takes one step at the virtual time `now`. Rejects with a `NodeError` if the code cannot be explored. */
  run(input: NodeInput, now: number): Promise<StepResult> {
    return this.#runtime.turn(() => this.runSync(input, now));
  }

  /** Like `run`, inside a turn. A replay passes the `recorded` effects, which saves looking up their source lines again. */
  runSync(input: NodeInput, now: number, recorded?: readonly NodeEffect[]): StepResult {
    this.#validate(input);
    const answered = input.kind === "answer" ? [this.#calls.get(input.call)!.effect] : [];
    const activity = new Activity(this.#who, now, this.#stream, this.#services);
    activity.chosenRandom = input.random;
    activity.isReplay = recorded !== undefined;
    activity.tracksImports = !recorded && this.#runtime.outerScopes.some(({ mayImport }) => mayImport);
    activity.cause = () => inputText(input, answered);
    const { position } = this.#stream;
    const effects: NodeEffect[] = [];
    this.#effects = effects;
    this.#recorded = recorded;
    setActivity(activity);
    const taken = attempt(() => this.#take(input));
    if (!taken.ok) this.#threw("callback", taken.error);
    const drained = attempt(drainMicrotasks);
    activity.end();
    if (activity.refusal) throw activity.refusal;
    if (!drained.ok) throw drained.error;
    const showReadsClock = this.#show(now);
    // What the step has deferred, such as printing, must not be taken for the next step's work.
    drainMicrotasks();
    const { readsClock, draws } = activity;
    const usesRandom = draws > 0 || this.#stream.position > position;
    return { effects, readsClock: readsClock || showReadsClock, draws, usesRandom };
  }

  #validate(input: NodeInput): void {
    const isEnabled =
      input.kind === "answer"
        ? this.#calls.has(input.call)
        : input.kind === "timer"
          ? this.#services.timers.has(input.timer)
          : this.#status === (input.kind === "start" ? "new" : "returned");
    if (!isEnabled) throw new NodeError("usage", `${this.#who} is not waiting for ${inputText(input, [])}`);
  }

  #take(input: NodeInput): void {
    if (input.kind === "start") void this.#start();
    else if (input.kind === "request") void this.#serve(input.method, input.args);
    else if (input.kind === "timer") this.#services.timers.fire(input.timer);
    else {
      const { effect, resolve, reject } = this.#calls.get(input.call)!;
      this.#calls.delete(input.call);
      const value = decode(input.value);
      if (!input.ok && Object(value) === value) this.#failedCalls.set(value as object, effect.site);
      (input.ok ? resolve : reject)(value);
    }
  }

  async #start(): Promise<void> {
    const { main, name, targets } = this.#options;
    this.#status = "running";
    const handles = userRealm().Object.fromEntries(targets.map((target) => [target, this.#handleOf(target)]));
    try {
      this.#result = await main(handles as never, name);
      this.#status = "returned";
      this.#emit({ kind: "return" });
    } catch (error) {
      this.#status = "failed";
      this.#threw("main", error);
    }
  }

  async #serve(method: string, args: Encoded): Promise<void> {
    const request = this.#requests.firstFree();
    this.#requests.set(request, method);
    this.#emit({ kind: "accept", request });
    let reply: { readonly ok: boolean; readonly value: Encoded; readonly error?: unknown };
    try {
      const serve: unknown = Object(this.#result)[method];
      if (typeof serve !== "function") throw this.#missingMethod(method);
      const value: unknown = await serve.apply(this.#result, decode(args));
      reply = { ok: true, value: this.#copy(value === this.#result ? undefined : value, `returns from ${method}`) };
    } catch (error) {
      reply = { ok: false, value: encodeThrown(error), error };
    }
    this.#requests.delete(request);
    this.#emit({ kind: "reply", request, ...reply });
  }

  #missingMethod(method: string): NodeError {
    const advice = "Other nodes can call the methods of the object that its function returns.";
    const activity = this.#running();
    activity.refusal ??= new NodeError("usage", `${this.#who} has no method \`${method}\`. ${advice}`);
    return activity.refusal;
  }

  #handleOf(target: string): object {
    const methods = new Map<string, unknown>();
    const handle = new Proxy(new (userRealm().Object)(), {
      get: (own, method) => {
        // A test may assign to a handle, as when it spies on a method.
        if (typeof method === "symbol" || probedNames.has(method) || method in own) return Reflect.get(own, method);
        if (!methods.has(method)) {
          const call = (...args: unknown[]) => this.#call(target, method, args);
          handleNames.set(call, `${target}.${method}`);
          methods.set(method, call);
        }
        return methods.get(method);
      },
    });
    handleNames.set(handle, target);
    return handle;
  }

  #call(target: string, method: string, given: readonly unknown[]): Promise<unknown> {
    this.#running();
    const args = this.#copy(given, `passes to ${target}.${method}`);
    const effect = { kind: "call", call: this.#calls.firstFree(), target, method, args, site: this.#site() } as const;
    this.#effects.push(effect);
    return new (userRealm().Promise)((resolve, reject) => this.#calls.set(effect.call, { effect, resolve, reject }));
  }

  #copy(value: unknown, verb: string): Encoded {
    try {
      return encode(value);
    } catch (error) {
      if (!(error instanceof NodeError)) throw error;
      const what = `${verb} ${error.message.replace(/ cannot be copied$/, "")}, which cannot be copied`;
      throw this.#running().refuse("value", what, copyAdvice);
    }
  }

  /** Returns the activity of this instance's step. Throws if something else is running, which has got hold of its objects. */
  #running(): Activity {
    const activity = currentActivity();
    if (activity?.node === this.#services) {
      if (this.#effects.length < maxEffects) return activity;
      const advice = "A loop must await its calls, since nothing else happens until the code does.";
      throw activity.refuse("endless", `makes over ${maxEffects} calls and timers without waiting`, advice);
    }
    if (!activity) throw new NodeError("usage", `a handle or timer of ${this.#who} is used outside the search`);
    activity.requireNode(`uses a handle or timer of ${this.#who}`);
    throw activity.refuse("nondeterminism", `continues the work of another instance of ${this.#who}`, sharingAdvice);
  }

  #emit(effect: NodeEffect): void {
    if (attempt(() => this.#running()).ok) this.#effects.push(effect);
  }

  #site(): CallSite {
    const recorded = this.#recorded?.[this.#effects.length];
    return recorded && "site" in recorded ? recorded.site : outsideActivity(callerSite);
  }

  #threw(origin: ThrowOrigin, error: unknown): void {
    const { message, site } = outsideActivity(() => ({ message: messageOf(error), site: this.#siteOf(error) }));
    this.#emit({ kind: "throw", origin, error, message, site });
  }

  #siteOf(error: unknown): CallSite {
    if (Object(error) !== error) return {};
    const site = this.#failedCalls.get(error as object) ?? errorSite(error);
    return site.file === undefined ? (this.#failedCalls.get((error as Error).cause as object) ?? site) : site;
  }

  /** Returns whether `show` has read the clock. */
  #show(now: number): boolean {
    const { show, name } = this.#options;
    if (!show || this.#status !== "returned") return false;
    const who = `\`show\` of node ${name}`;
    const shown = this.#runtime.atTime(now, () => encode(show(this.#result as never)), { who });
    if (!shown.ok) {
      const { error } = shown;
      if (error instanceof NodeError) throw new NodeError("value", `${who} must return data: ${error.message}`);
      throw new NodeError("usage", `${who} throws ${messageOf(error)}`, errorSite(error));
    }
    this.#shown = shown.value;
    return shown.readsClock;
  }
}

export const sharingAdvice =
  "The search runs a node's function many times, so everything that the node changes must be created inside that function. " +
  "Keep what nodes share in a store.";

function messageOf(error: unknown): string {
  const { name, message } = Object(error) as Partial<Error>;
  return typeof name === "string" && typeof message === "string"
    ? `${name}: ${message}`
    : inspect(error, { breakLength: Infinity });
}

/** The methods of arrays, maps and other built-in data do not count. */
function hasMethods(value: unknown): boolean {
  if (typeof value === "function") return true;
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return false;
  if (Object.values(Object.getOwnPropertyDescriptors(value)).some(({ value }) => typeof value === "function"))
    return true;
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (isPlainPrototype(prototype)) return false;
  return !/^(?:Array|Map|Set|Date|RegExp|\w*Error)$/.test(prototype!.constructor?.name);
}
