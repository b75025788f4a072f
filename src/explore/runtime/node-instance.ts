/** One run of a node's function, from its start to a crash. It takes one input at a time, and runs until it waits. */

import { AsyncResource } from "node:async_hooks";
import { inspect } from "node:util";
import { cached, errorText } from "../../base/support/index.ts";
import type { CallSite } from "../../instrumentation/interception/index.ts";
import { NodeError } from "./errors/node-error.ts";
import { callerSite, errorSite, timerSite } from "./errors/source-lines.ts";
import { handlesOf } from "./handles.ts";
import { httpMethodOf } from "./http/hosts.ts";
import { type HttpReply, joinParts } from "./http/messages.ts";
import { NodeNetwork } from "./http/node-network.ts";
import { hasMethods, hasNestedMethods, memberAt } from "./members.ts";
import type { Runtime } from "./runtime.ts";
import { OpenConnections } from "./sockets/open-connections.ts";
import { StatementLines } from "./sockets/statement-lines.ts";
import {
  Activity,
  type Attempt,
  attempt,
  currentActivity,
  iteratorRefusal,
  type NodeServices,
  outsideActivity,
  setActivity,
} from "./step/activity.ts";
import { NodeProcess } from "./step/node-process.ts";
import { laneOf, Numbered } from "./step/numbered.ts";
import { RandomStream } from "./step/random-stream.ts";
import { ShortWaits } from "./step/short-waits.ts";
import { inputText } from "./step/step-text.ts";
import type {
  NodeCode,
  NodeEffect,
  NodeInput,
  NodeOptions,
  NodeState,
  Openings,
  PartListener,
  PendingCall,
  StepResult,
  ThrowOrigin,
} from "./step/steps.ts";
import { VirtualTimers } from "./step/virtual-timers.ts";
import { drainMicrotasks } from "./turn.ts";
import { decode } from "./values/decode.ts";
import { callbackMarker, type Encoded, encode, encodeThrown } from "./values/encode.ts";
import { userRealm } from "./values/realm.ts";

interface OpenCall {
  readonly effect: PendingCall;
  /** The original arguments, if some of them are functions. */
  readonly callbacks: readonly unknown[] | undefined;
  readonly onPart: PartListener | undefined;
  /** The parts of a response so far, if there is no `onPart` because the code has called the handle `http.fetch`. */
  parts?: readonly Encoded[];
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: unknown) => void;
}

/** More calls and timers than this in one step come from a loop that never waits. */
const maxEffects = 10_000;
const copyAdvice = "Values are copied between nodes and stores, so pass plain data.";
const keptCallbackAdvice =
  "A store cannot keep a node's function. To send notifications, use a node that calls the subscriber's methods.";

/** The lanes in which a call, a timer or a request is open. */
export const openLanesOf = ({ calls, timers, requests }: NodeState): ReadonlySet<number> =>
  new Set([...calls.map(({ call }) => call), ...timers.map(({ timer }) => timer), ...requests].map(laneOf));

export class NodeInstance {
  readonly process: NodeProcess;
  /** The lane of the latest step. */
  lane = 0;
  /** How the store's method ended in the latest `callback` step. Undefined if it is still waiting. */
  callbackResult: Attempt<unknown> | undefined;
  readonly runtime: Runtime;
  readonly #options: NodeOptions;
  readonly #who: string;
  readonly #stream: RandomStream;
  readonly #connections: OpenConnections | undefined;
  readonly #lines: StatementLines | undefined;
  readonly #services: NodeServices & { readonly network: NodeNetwork };
  readonly #calls = new Numbered<OpenCall>();
  readonly #requests = new Numbered<string>();
  /** The call with which each error arrived. A copied error has no stack of its own. */
  readonly #failedCalls = new WeakMap<object, CallSite>();
  #status: NodeState["status"] = "new";
  #code: NodeCode;
  #result: unknown;
  #hasServed = false;
  #shown: Encoded | undefined;
  #effects: NodeEffect[] = [];
  #recorded: readonly NodeEffect[] | undefined;

  /** Each incarnation of a node draws different random values. */
  constructor(runtime: Runtime, options: NodeOptions, incarnation: number) {
    const { name, main, show, targets, seed = 0 } = options;
    if (!options.loadCode) runtime.prepare({ [name]: main, [`show.${name}`]: show });
    // Node loads its implementation of `fetch` on first use, which must not happen in a step.
    if (targets.length > 0) void Response;
    this.runtime = runtime;
    this.#options = options;
    this.#who = options.who ?? `node ${name}`;
    this.#stream = new RandomStream(JSON.stringify([name, incarnation, seed]));
    this.#code = { main, show };
    const fileUser = incarnation === 0 ? this.#who : `${this.#who} after crash ${incarnation}`;
    this.process = new NodeProcess(options, this.#who, options.directory && fileUser);
    this.#lines = options.findsLines?.() ? new StatementLines() : undefined;
    this.#connections =
      options.routes &&
      new OpenConnections(options.routes, {
        id: `${name}.${incarnation}`,
        hasOutages: options.hasOutages ?? false,
        connectsForFail: options.connectsForFail ?? false,
        lines: this.#lines,
        await: (call) => this.#await(call, undefined),
        hangUp: (call) => this.#hangUp(call),
      });
    this.#services = {
      connections: this.#connections,
      process: this.process,
      targets,
      timers: new VirtualTimers({
        checkRunning: () => this.#running(),
        emit: (effect) => this.#effects.push(effect),
        site: () => this.#site(() => timerSite(Boolean(options.routes))),
        lane: () => this.lane,
      }),
      network: new NodeNetwork(runtime.hosts, options),
      call: (target, method, args, site, onPart) => this.#call(target, method, args, site, onPart),
      cancel: (onPart) => this.#cancel(onPart),
      threw: (origin, error) => this.#threw(origin, error),
    };
  }

  /** What the node's function has returned. */
  get result(): unknown {
    return this.#result;
  }

  /** How much of its random stream the node has used. */
  get randomPosition(): number {
    return this.#stream.position;
  }

  /** The data that every request of the node can reach. */
  get roots(): readonly unknown[] {
    const sockets = this.#connections?.handles ?? [];
    return [this.#result, this.#code.show, ...this.process.roots(), ...this.#services.network.roots, ...sockets];
  }

  get runningTimers(): readonly object[] {
    return this.#services.timers.running;
  }

  describe(): NodeState {
    const status = this.#status;
    const calls = Array.from(this.#calls.values(), ({ effect }) => effect);
    const timers = this.#services.timers.describe();
    const requests = [...this.#requests.keys()];
    const isIdle =
      status === "returned" && calls.length + timers.length + requests.length === 0 && !this.#connections?.mayBeEnded;
    const { hasListened, servers } = this.#services.network;
    const isStarting = () => (calls.length > 0 || this.#services.timers.hasTimeout) && !this.#hasOwnFetch();
    const takesHttp = hasListened || (status === "returned" && !isStarting());
    const isService = this.#hasServed || servers.size > 0 || hasMethods(this.#result);
    const isAlive =
      isService ||
      calls.length > 0 ||
      timers.some(({ hasRef }) => hasRef) ||
      (timers.length > 0 && hasNestedMethods(this.#result));
    return {
      status,
      hasMethods: isService,
      takesHttp,
      hasListened,
      isAlive,
      keepsTimers: timers.length > 0 && this.#hasOpenHandle(),
      calls,
      resets: this.#connections?.resets ?? [],
      timers,
      requests,
      awaitedBodies: this.#services.network.awaitedBodies,
      isIdle,
      shown: this.#shown,
    };
  }

  /** The methods of a node that never listens stand for a server. */
  #hasOpenHandle(): boolean {
    const { hasListened, servers, connections } = this.#services.network;
    if ([...(this.#connections?.handles ?? [])].some(({ hasRef }) => hasRef)) return true;
    if (!hasListened) return this.#hasServed || hasNestedMethods(this.#result);
    return connections.size > 0 || [...servers.values()].some((server) => !Reflect.get(server, "_unref"));
  }

  #openings(): Openings {
    const { timers, network } = this.#services;
    return {
      hasWork: this.#calls.size > 0 || timers.hasPromptWork || this.#effects.some(({ kind }) => kind === "reply"),
      takesCalls: network.hasListened || this.#hasServed || hasMethods(this.#result) || hasNestedMethods(this.#result),
      hasTimer: timers.describe().some(({ site }) => !site.isInPackage),
    };
  }

  /** Whether this is the node `http`, and answers requests with a method. */
  #hasOwnFetch(): boolean {
    return httpMethodOf(this.#options.name) === "fetch" && typeof Object(this.#result).fetch === "function";
  }

  /**
   * Takes one step at the virtual time `now`, inside a turn. Throws a `NodeError` if the code cannot be explored. A replay
   * passes the `recorded` effects, which saves looking up their source lines again. With `staysEntered`, the caller must
   * release the process before any other code runs.
   */
  runSync(input: NodeInput, now: number, recorded?: readonly NodeEffect[], staysEntered = false): StepResult {
    this.#validate(input);
    const answered = "call" in input ? [this.#calls.get(input.call)!.effect] : [];
    const activity = new Activity(this.#who, now, this.#stream, this.#services);
    activity.chosenRandom = input.random;
    const waits = new ShortWaits(this.#services.timers, input.slowWait, () => this.#openings());
    activity.shortWaits = waits;
    activity.isReplay = recorded !== undefined;
    activity.tracksImports = !recorded && this.runtime.outerScopes.some(({ importers }) => importers.length > 0);
    // A method of a store, which has its own `who`, is one atomic step by definition.
    if (!recorded && !this.#options.who) activity.onClockRead = this.runtime.clockTests.watch(this.#options.name);
    activity.cause = () => inputText(input, answered);
    const { position } = this.#stream;
    const effects: NodeEffect[] = [];
    this.#effects = effects;
    this.#recorded = recorded;
    this.lane = this.#laneOf(input);
    const method = input.kind === "callback" ? input.prepare() : undefined;
    this.process.enter();
    const statementSite = answered[0]?.connection ? answered[0].site : undefined;
    if (this.#lines && this.#options.findsLines!())
      activity.deferred.push(this.#lines.watch(statementSite, input.kind === "request"));
    setActivity(activity);
    const taken = attempt(() => this.#take(input, method));
    if (!taken.ok) this.#threw("callback", taken.error);
    const drained = attempt(drainMicrotasks);
    this.#services.network.flush();
    this.process.staysEntered = staysEntered && !this.#code.show;
    activity.end();
    this.process.staysEntered = false;
    if (activity.refusal) throw activity.refusal;
    if (!drained.ok) throw drained.error;
    if (activity.importSite?.file)
      this.runtime.sharedImport ??= { node: this.#options.name, site: activity.importSite };
    const showReadsClock = this.#show(now);
    // What the step has deferred, such as printing, must not be taken for the next step's work.
    drainMicrotasks();
    if (!recorded) this.#code.afterStep?.();
    const { readsClock, draws, hasOwnDraw } = activity;
    const usesRandom = draws > 0 || this.#stream.position > position;
    return {
      effects,
      readsClock: readsClock || showReadsClock,
      draws,
      hasOwnDraw,
      usesRandom,
      openings: waits.openings(),
    };
  }

  #validate(input: NodeInput): void {
    if (input.kind === "disconnect") return;
    const isEnabled =
      "call" in input
        ? this.#calls.has(input.call)
        : input.kind === "timer"
          ? this.#services.timers.has(input.timer)
          : this.#status === (input.kind === "start" ? "new" : "returned") || this.#services.network.hasListened;
    if (!isEnabled) throw new NodeError("usage", `${this.#who} is not waiting for ${inputText(input, [])}`);
  }

  #take(input: NodeInput, method: ((args: unknown[]) => unknown) | undefined): void {
    if (input.kind === "start") inNewContext(() => this.#start());
    else if (input.kind === "request") inNewContext(() => this.#serve(input.method, input.args));
    else if (input.kind === "callback") {
      const call = this.#calls.get(input.call)!;
      inNewContext(() => this.#runCallback(call, method!));
    } else if (input.kind === "timer") this.#services.timers.fire(input.timer);
    else if (input.kind === "disconnect") this.#connections!.disconnect(input.connection, input.isAbrupt);
    else if (input.kind === "hangUp") inNewContext(() => this.#services.network.disconnect(input.request));
    else if (input.isPartial) {
      const call = this.#calls.get(input.call)!;
      if (call.onPart) call.onPart(this.#decode(input.value), false);
      else call.parts = [...(call.parts ?? []), input.value];
    } else {
      const { effect, resolve, reject, onPart, parts } = this.#calls.get(input.call)!;
      this.#calls.delete(input.call);
      if (input.truncated) onPart!(this.#decode(input.truncated), true);
      const value =
        parts && input.ok
          ? joinParts([...parts, input.value].map((part) => this.#decode(part) as Partial<HttpReply>))
          : this.#decode(input.value);
      if (!input.ok && Object(value) === value) this.#failedCalls.set(value as object, effect.site);
      this.#services.network.hasSeenFailure ||= !input.ok;
      (input.ok ? resolve : reject)(value);
    }
  }

  async #start(): Promise<void> {
    const { name, directory, loadCode } = this.#options;
    this.#status = "running";
    const handles = handlesOf(this.#services, directory, this.process.canLoad);
    this.process.mainArguments = [handles, name];
    try {
      const code = loadCode?.(this.process) ?? this.#code;
      this.#code = "main" in code ? code : await code;
      const { main } = this.#code;
      this.#result = await main(handles as never, name);
      this.#status = "returned";
      this.#emit({ kind: "return" });
    } catch (error) {
      this.#status = "failed";
      this.#threw("main", error);
    }
  }

  async #serve(method: string, args: Encoded): Promise<void> {
    const request = this.#requests.firstFree(this.lane);
    this.#hasServed = true;
    this.#requests.set(request, method);
    this.#emit({ kind: "accept", request });
    let reply: { readonly ok: boolean; readonly value: Encoded; readonly error?: unknown };
    try {
      const { network } = this.#services;
      const isHttp = method === httpMethodOf(this.#options.name) && (method !== "fetch" || network.hasListened);
      if (isHttp) {
        const sendPart = (part: unknown) =>
          this.#emit({ kind: "reply", request, ok: true, value: encode(part), isPartial: true });
        reply = { ok: true, value: encode(await network.serve(request, this.#decode(args) as never, sendPart)) };
      } else {
        const { owner, value: serve } = memberAt(this.#result, method);
        if (typeof serve !== "function") throw this.#missingMethod(method);
        const value: unknown = await serve.apply(owner, this.#decode(args));
        reply = { ok: true, value: this.#copy(value === owner ? undefined : value, `returns from ${method}`) };
      }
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

  /** Runs a store's method with the functions that the node has passed to it. */
  async #runCallback({ effect, callbacks }: OpenCall, method: (args: unknown[]) => unknown): Promise<void> {
    const activity = this.#running();
    const guarded = (callback: unknown) =>
      function (this: unknown, ...given: unknown[]) {
        const running = currentActivity();
        if (running === activity) return Reflect.apply(callback as () => unknown, this, given);
        throw running?.refuse("value", "calls a function from an earlier call", keptCallbackAdvice, effect.site);
      };
    const args = (decode(effect.args) as unknown[]).map((one, at) =>
      one === callbackMarker ? guarded(callbacks![at]) : one,
    );
    this.callbackResult = undefined;
    try {
      this.callbackResult = { ok: true, value: await method(args) };
    } catch (error) {
      this.callbackResult = { ok: false, error };
    }
  }

  /** A request gets the first lane for its method and arguments in which nothing is open. */
  #laneOf(input: NodeInput): number {
    const { lanes } = this.#options;
    if (!lanes || input.kind === "start" || input.kind === "disconnect") return 0;
    if (input.kind === "hangUp") return laneOf(input.request);
    if (input.kind !== "request") return laneOf(input.kind === "timer" ? input.timer : input.call);
    const open = openLanesOf(this.describe());
    for (let count = 0; ; count++) {
      const lane = cached(lanes, `${count} ${input.args}${input.method}`, () => lanes.size + 1);
      if (!open.has(lane)) return lane;
    }
  }

  #decode(text: Encoded): unknown {
    const { modules } = this.process;
    return decode(text, modules && ((key) => modules.prototypeOf(key)), iteratorRefusal);
  }

  #call(
    target: string,
    method: string,
    given: readonly unknown[],
    site?: CallSite,
    onPart?: PartListener,
  ): Promise<unknown> {
    this.#running();
    const isFunction = (value: unknown) => typeof value === "function";
    const isCallback = given.some(isFunction) && this.#options.directory?.memberOf(target, method) !== undefined;
    // A function runs in the async context of its call.
    const callbacks = isCallback
      ? given.map((one) => (isFunction(one) ? AsyncResource.bind(one as () => void) : one))
      : undefined;
    const data = callbacks ? given.map((one) => (isFunction(one) ? callbackMarker : one)) : given;
    const args = this.#copy(data, `passes to ${target}.${method}`);
    return this.#await({ target, method, args, site: site ?? this.#site() }, callbacks, onPart);
  }

  #cancel(onPart: PartListener): void {
    for (const [call, open] of this.#calls) {
      if (open.onPart !== onPart) continue;
      this.#calls.delete(call);
      this.#emit({ kind: "cancel", call });
    }
  }

  #hangUp(call: PendingCall): void {
    this.#running();
    for (const [id, { effect }] of this.#calls) if (effect.connection === call.connection) this.#calls.delete(id);
    this.#effects.push({ kind: "call", ...call });
  }

  #await(call: Omit<PendingCall, "call">, callbacks: OpenCall["callbacks"], onPart?: PartListener): Promise<unknown> {
    this.#running();
    const effect = {
      kind: "call",
      ...call,
      ...(onPart && { isHttp: true }),
      call: this.#calls.firstFree(this.lane),
      site: this.#site(() => call.site),
    } as const;
    this.#effects.push(effect);
    return new (userRealm().Promise)((resolve, reject) =>
      this.#calls.set(effect.call, { effect, callbacks, onPart, resolve, reject }),
    );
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

  #site(find: () => CallSite = callerSite): CallSite {
    const recorded = this.#recorded?.[this.#effects.length];
    return recorded && "site" in recorded ? recorded.site : outsideActivity(find);
  }

  #threw(origin: ThrowOrigin, error: unknown): void {
    const { message, site } = outsideActivity(() => ({
      message: errorText(messageOf(error)),
      site: this.#siteOf(error),
    }));
    this.#emit({ kind: "throw", origin, error, message, site });
  }

  #siteOf(error: unknown): CallSite {
    if (Object(error) !== error) return {};
    const site = this.#failedCalls.get(error as object) ?? errorSite(error);
    return site.file === undefined ? (this.#failedCalls.get((error as Error).cause as object) ?? site) : site;
  }

  /** Returns whether `show` has read the clock. */
  #show(now: number): boolean {
    const { show } = this.#code;
    if (!show || this.#status !== "returned") return false;
    const who = `\`show\` of node ${this.#options.name}`;
    const shown = this.runtime.atTime(now, () => encode(show(this.#result as never)), { who });
    if (!shown.ok) {
      const { error } = shown;
      if (error instanceof NodeError) throw new NodeError("value", `${who} must return data: ${error.message}`);
      throw new NodeError("usage", `${who} throws ${errorText(messageOf(error))}`, errorSite(error));
    }
    this.#shown = shown.value;
    return shown.readsClock;
  }
}

/** Keeps what `AsyncLocalStorage.enterWith` sets from other nodes and requests. */
const inNewContext = (start: () => unknown): void => void new AsyncResource("VirtualNode").runInAsyncScope(start);

export const sharingAdvice =
  "The search runs a node's function many times, so everything that the node changes must be created inside that function, " +
  "or in a module that it gets from `load`. Keep what nodes share in a store.";

function messageOf(error: unknown): string {
  const { name, message } = Object(error) as Partial<Error>;
  return typeof name === "string" && typeof message === "string"
    ? `${name}: ${message}`
    : inspect(error, { breakLength: Infinity });
}
