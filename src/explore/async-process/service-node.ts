/**
 * One running instance of an async service. It turns each input of a process into steps of the service, and the
 * service's disk calls, messages and timers into the effects of a process.
 */
import { basename } from "node:path";
import { cached } from "../../base/support/index.ts";
import type { NodeContext, Step } from "../../conformance/protocol/definition/index.ts";
import { isRecord, serviceEventType, type TypedData } from "../../conformance/protocol/runtime/index.ts";
import {
  type CallSite,
  decode,
  describeArguments,
  encode,
  epoch,
  errorSite,
  type NodeEffect,
  NodeError,
  type NodeInput,
  NodeInstance,
  type NodeOptions,
  type PendingCall,
  type Runtime,
  type StepResult,
} from "../runtime/index.ts";
import { toJsonData } from "./json-data.ts";
import type { AsyncService, ServiceContext } from "./service.ts";

type Data = { readonly [key: string]: unknown };

/** A failure of the service's code, or a misuse of its handles. */
export class ServiceError extends Error {
  constructor(message: string, { file, line }: CallSite = {}) {
    super(file === undefined ? message : `${message} (${file}:${line})`);
  }
}

/** One step of an instance. */
export interface InstanceStep extends StepResult {
  readonly input: NodeInput;
  readonly now: number;
}

export interface NodeSetup {
  readonly runtime: Runtime;
  readonly service: AsyncService;
  readonly me: NodeContext;
  readonly disk: Data;
  readonly seed: string;
  /** The time of the start in a running node. In lock-step, only timers move the clock. */
  readonly now?: number | undefined;
}

interface Timer {
  readonly input: TypedData;
  readonly due: number;
}

interface Received {
  readonly input: TypedData;
  /** The number of its request in the instance. It is `queued` if `receive` has returned no promise. */
  request: number | "queued" | "finished";
}

/** A clock that shows more than this is a real one, and not the virtual time since the start of a simulated run. */
const minRealTime = 1e12;
/** The milliseconds that a disk call takes in virtual time. */
const diskLatency = [1, 20] as const;
/** The number of disk calls and timers after which `start` is taken to be endless. */
const maxStartSteps = 10_000;
const maxSendRounds = 10_000;
const maxDeferredEffects = 16;
const diskMethods = ["get", "getAll", "put", "putAll"];

/** The runtime examines each new function, and remembers it. */
const mainFunctions = new WeakMap<AsyncService, Map<string, NodeOptions["main"]>>();

export class ServiceNode {
  readonly instance: NodeInstance;
  /** The instance's steps for the latest input. */
  steps: InstanceStep[] = [];
  /** The model's variables as of the last published step. */
  shown: Data = {};
  readonly #setup: NodeSetup;
  #disk: Data;
  /** The time of the latest input, if the process reads one. */
  #given: number | undefined;
  /** The clock that is used otherwise. */
  #now = 0;
  #hasReadClock = false;
  #received: Received[] = [];
  readonly #diskCalls = new Map<number, PendingCall>();
  /** The disk calls for which a timer of the process is running. */
  readonly #scheduled = new Set<number>();
  readonly #timers = new Map<number, Timer>();
  /** The effects that the model can see, until they are published. */
  #deferred: Step[] = [];
  #hidden: Step[] = [];
  #recorded: readonly InstanceStep[] | undefined;

  /** Starts the service. Its effects wait for the input `start` or `restart`. `recorded` are the steps of an earlier run. */
  constructor(setup: NodeSetup, recorded?: readonly InstanceStep[]) {
    this.#setup = setup;
    this.#disk = setup.disk;
    this.#given = setup.now;
    this.#recorded = recorded;
    this.instance = this.newInstance();
    this.#run({ kind: "start" });
    while (this.instance.describe().status === "running") {
      const [call] = this.#diskCalls.keys();
      const [timer] = [...this.#timers].sort(([, one], [, other]) => one.due - other.due);
      if (this.steps.length > maxStartSteps || (call === undefined && !timer))
        throw new ServiceError(
          "`start` does not return; it must not wait for a message, or for a loop that runs forever",
        );
      if (call !== undefined) this.#complete(call);
      else {
        this.#emitTimer(timer![1].input, null);
        this.#fire(timer![0]);
      }
    }
    this.shown = this.#show();
  }

  /** Returns an instance that has not started. */
  newInstance(): NodeInstance {
    const { runtime, service, me, seed } = this.#setup;
    const context = JSON.stringify(me);
    const known = cached(mainFunctions, service, () => new Map<string, NodeOptions["main"]>());
    const main = cached(known, context, () => mainOf(service, context));
    const options = { name: me.name, main, targets: ["disk", "network"] };
    return new NodeInstance(runtime, options, Number.parseInt(seed.slice(0, 12), 16));
  }

  get name(): string {
    return this.#setup.me.name;
  }

  /** The inputs that the service has not finished, as far as the model knows. */
  get held(): readonly TypedData[] {
    return this.#received.map(({ input }) => input);
  }

  /** How far timers have moved the clock. */
  get elapsed(): number {
    return this.#now;
  }

  /** Whether the service waits for nothing but timers. */
  get isIdle(): boolean {
    return this.#diskCalls.size + this.instance.describe().requests.length === 0;
  }

  /** Everything outside the instance that affects later steps, except for pending disk calls. */
  get surroundings(): unknown {
    const timers = [...this.#timers].sort(([one], [other]) => one - other);
    const disk = Object.entries(this.#disk).sort(([one], [other]) => (one < other ? -1 : 1));
    return [disk, timers, this.#now, this.#hasReadClock, this.#deferred, this.#hidden, this.shown];
  }

  /** Takes an input of the process. `now` is the time, if the process reads one. Call `effects` next. */
  take(input: TypedData, now: number | undefined, recorded?: readonly InstanceStep[]): void {
    this.steps = [];
    this.#recorded = recorded;
    this.#given = now;
    const { type, from, call, timer } = input;
    const isOwn = from === this.#setup.me.name;
    if (isOwn && (type === "start" || type === "restart")) return;
    if (isOwn && type === serviceEventType) {
      if (this.#diskCalls.has(call as number)) this.#complete(call as number);
      else if (this.#timers.has(timer as number)) this.#fire(timer as number);
    } else if (isOwn && Object.hasOwn(this.#setup.service.timers ?? {}, type)) {
      const running = [...this.#timers].find(([, one]) => one.input.type === type);
      if (running) this.#fire(running[0]);
    } else {
      this.#received.push({ input, request: -1 });
      this.#run({ kind: "request", method: "receive", args: encode([input]) });
    }
  }

  /** Notes that the latest input has left the service as it was, so that it is not queued anywhere. */
  ignoreLast(): void {
    if (this.steps[0]?.input.kind !== "request") return;
    const last = this.#received.at(-1)!;
    last.request = "finished";
    // The model must handle a message after the changes that have made the service ignore it.
    const isMessage = Object.values<readonly unknown[]>(this.#setup.me.nodes).flat().includes(last.input.from);
    if (!isMessage) this.#received.pop();
  }

  /**
   * Returns the effects of the latest input. While the service is between two disk calls, its writes and its variables
   * are kept back until it sends a message or finishes one, so that they reach the model as one step. No other node can
   * tell the difference, and a crash after each of these writes is explored as part of that step.
   */
  effects(): readonly Step[] {
    const shown = this.#show();
    const isFinished = ({ request }: Received) =>
      request === "finished" || (request === "queued" && this.#diskCalls.size === 0);
    const endsHandler =
      this.steps[0]?.input.kind === "answer" &&
      this.steps.some(({ effects }) => effects.some(({ kind }) => kind === "reply"));
    const deferred = this.#deferred;
    const isPublished =
      this.#diskCalls.size === 0 ||
      this.steps.length === 0 ||
      endsHandler ||
      deferred.length >= maxDeferredEffects ||
      deferred.some(({ send }) => send) ||
      (deferred.length === 0 && JSON.stringify(shown) === JSON.stringify(this.shown));
    this.#scheduleDiskCalls();
    const hidden = this.#hidden.splice(0);
    if (!isPublished) return hidden;
    this.shown = shown;
    this.#received = this.#received.filter((one) => !isFinished(one));
    return [...deferred.splice(0), ...hidden];
  }

  // ------------------------------------------------------------------------------------------------------- instance

  get #isRealTime(): boolean {
    return (this.#given ?? 0) > minRealTime;
  }

  /** The time as the runtime counts it. */
  get #time(): number {
    return (this.#given ?? this.#now) - (this.#isRealTime ? epoch : 0);
  }

  /** Runs the instance until it waits for the disk, a timer or a message. */
  #run(first: NodeInput): void {
    const inputs = [first];
    for (const input of inputs) {
      if (inputs.length > maxSendRounds) throw new ServiceError(`sends over ${maxSendRounds} messages in one step`);
      const now = this.#time;
      const result = this.instance.runSync(input, now, this.#recorded?.[this.steps.length]?.effects);
      this.steps.push({ ...result, input, now });
      this.#hasReadClock ||= result.readsClock && this.#given === undefined;
      for (const effect of result.effects) {
        if (effect.kind !== "call" || effect.target === "disk") this.#apply(effect);
        else {
          this.#deferred.push({ send: messageOf(effect) });
          inputs.push({ kind: "answer", call: effect.call, ok: true, value: encode(undefined) });
        }
      }
    }
  }

  #apply(effect: NodeEffect): void {
    switch (effect.kind) {
      case "call":
        checkDiskCall(effect);
        this.#diskCalls.set(effect.call, effect);
        return;
      case "accept":
        this.#received.at(-1)!.request = effect.request;
        return;
      case "reply": {
        const received = this.#received.find(({ request }) => request === effect.request)!;
        received.request = decode(effect.value) === true ? "queued" : "finished";
        return;
      }
      case "setTimer":
        this.#clearTimer(effect.timer);
        this.#setTimer(effect);
        return;
      case "clearTimer":
        this.#clearTimer(effect.timer);
        return;
      case "throw":
        throw new ServiceError(effect.message, effect.site);
      case "return":
    }
  }

  #show(): Data {
    const { runtime, service } = this.#setup;
    const { started } = this.instance.result as Started;
    const show = () => toJsonData(service.shows(started, this.#disk));
    const shown = runtime.atTime(this.#time, show, { who: "`shows`" });
    if (!shown.ok) throw new ServiceError(`\`shows\` throws ${String(shown.error)}`, errorSite(shown.error));
    if (!isRecord(shown.value))
      throw new NodeError("usage", "`shows` must return an object with the model's variables");
    return shown.value;
  }

  // ----------------------------------------------------------------------------------------------------------- disk

  #scheduleDiskCalls(): void {
    const calls = [...this.#diskCalls.values()];
    for (const { call, method, args, site } of this.#setup.service.orderedDisk ? calls.slice(0, 1) : calls) {
      if (this.#scheduled.has(call)) continue;
      this.#scheduled.add(call);
      const input = { ...eventOf(`disk.${method}(${describeArguments(args, 60)}) completes`, site), call };
      this.#emitTimer(input, this.#isRealTime ? 0 : diskLatency);
    }
  }

  #complete(call: number): void {
    const { method, args } = this.#diskCalls.get(call)!;
    this.#diskCalls.delete(call);
    this.#scheduled.delete(call);
    const [key, value] = decode(args) as [string, unknown];
    let answer: unknown;
    if (method === "getAll") answer = this.#disk;
    else if (method === "get") answer = Object.hasOwn(this.#disk, key) ? this.#disk[key] : undefined;
    else {
      const store = toJsonData(method === "put" ? { [key]: value } : key) as Data;
      this.#disk = { ...this.#disk, ...store };
      this.#deferred.push({ store });
    }
    this.#run({ kind: "answer", call, ok: true, value: encode(answer) });
  }

  // --------------------------------------------------------------------------------------------------------- timers

  #setTimer({ timer, delay, site }: NodeEffect & { readonly kind: "setTimer" }): void {
    const [name] = Object.entries(this.#setup.service.timers ?? {}).find(([, named]) => named === delay) ?? [];
    if (name !== undefined && [...this.#timers.values()].some(({ input }) => input.type === name))
      throw new ServiceError(
        `starts a second timer of ${delay} ms, but the model's timer ${name} can run only once`,
        site,
      );
    const input = name === undefined ? { ...eventOf(`timer of ${delay} ms fires`, site), timer } : { type: name };
    this.#timers.set(timer, { input, due: this.#now + delay });
    this.#emitTimer(input, delay);
  }

  #clearTimer(timer: number): void {
    const running = this.#timers.get(timer);
    this.#timers.delete(timer);
    if (running) this.#emitTimer(running.input, null);
  }

  #emitTimer(input: TypedData, after: number | typeof diskLatency | null): void {
    (input.type === serviceEventType ? this.#hidden : this.#deferred).push({ later: { ...input, after } });
  }

  /** Without a given time, the clock moves to the timer's deadline. Until it is first read, it need not move at all. */
  #fire(timer: number): void {
    if (this.#given === undefined && this.#hasReadClock) this.#now = Math.max(this.#now, this.#timers.get(timer)!.due);
    this.#timers.delete(timer);
    this.#run({ kind: "timer", timer });
  }
}

export interface Started {
  readonly started: unknown;
  /** Resolves with true if the service has returned no promise. */
  receive(input: never): Promise<boolean>;
}

/** Returns the function of a node. Its closures are part of the node's state, so they refer to nothing else. */
const mainOf =
  (service: AsyncService, me: string) =>
  async ({
    disk,
    network,
  }: {
    disk: ServiceContext["disk"];
    network: Pick<ServiceContext, "send">;
  }): Promise<Started> => {
    const started: unknown = await service.start({ disk, send: network.send, me: JSON.parse(me) });
    return {
      started,
      async receive(input) {
        try {
          const result = service.receive(started, input);
          if (typeof Object(result).then !== "function") return true;
          await result;
        } catch (error) {
          // An unhandled rejection is reported with the line that threw.
          void Promise.reject(error);
        }
        return false;
      },
    };
  };

const eventOf = (text: string, { file, line }: CallSite): TypedData => ({
  type: serviceEventType,
  text,
  ...(file !== undefined && { at: `${basename(file)}:${line}` }),
});

function messageOf({ args, site }: PendingCall): TypedData {
  const [to, message] = toJsonData(decode(args)) as readonly unknown[];
  if ([to].flat().every((name) => typeof name === "string") && isRecord(message) && typeof message.type === "string")
    return { ...message, type: message.type, to };
  const given = describeArguments(args, 100);
  throw new ServiceError(`\`send\` takes a recipient and a message with a \`type\`, but got (${given})`, site);
}

function checkDiskCall({ method, args, site }: PendingCall): void {
  if (!diskMethods.includes(method))
    throw new ServiceError(`the disk has no method \`${method}\`; it has ${diskMethods.join(", ")}`, site);
  const [first] = decode(args) as readonly unknown[];
  if (method === "getAll" || (method === "putAll" ? isRecord(first) : typeof first === "string")) return;
  const wanted = method === "putAll" ? "an object" : "a string as its key";
  throw new ServiceError(`\`disk.${method}\` takes ${wanted}, but got (${describeArguments(args, 100)})`, site);
}
