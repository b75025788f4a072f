/** The timers of one node. Setting and clearing them are effects, and each fires when the node is given that input. */
import { AsyncResource } from "node:async_hooks";
import type { CallSite } from "../../../instrumentation/interception/index.ts";
import { Numbered } from "./numbered.ts";
import type { NodeEffect, NodeState } from "./steps.ts";

export interface TimerSettings {
  readonly callback: (this: unknown) => void;
  readonly delay: number;
  readonly repeats: boolean;
  /** As in the effect `setTimer`. */
  readonly task?: string;
  readonly isShort?: boolean;
}

export interface TimerOwner {
  /** Throws unless the owner is the node that is running. */
  checkRunning(): void;
  emit(effect: NodeEffect): void;
  site(): CallSite;
  /** The lane of the running step. */
  lane(): number;
}

/** Numbers for `+timeout`, far above those of real timers. */
const firstSerial = 2 ** 40;

/** Stands in for Node's `Timeout` and `Immediate`. */
export class VirtualTimer {
  readonly #timers: VirtualTimers;
  readonly #settings: TimerSettings;
  /** Carries the values of `AsyncLocalStorage` into the callback. */
  readonly #context = new AsyncResource("VirtualTimer");
  #hasRef = true;
  #isCleared = false;

  constructor(timers: VirtualTimers, settings: TimerSettings) {
    this.#timers = timers;
    this.#settings = settings;
  }

  /** What `refresh` would start again. Undefined once the timer is cleared. */
  static settingsOf(timer: VirtualTimer): TimerSettings | undefined {
    return timer.#isCleared ? undefined : timer.#settings;
  }

  /** The timer's number, while it is running. */
  static idOf(timer: VirtualTimer): number | undefined {
    return timer.#timers.idOf(timer);
  }

  static contextOf(timer: VirtualTimer): AsyncResource {
    return timer.#context;
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  refresh(): this {
    if (!this.#isCleared) this.#timers.start(this, this.#settings.delay);
    return this;
  }

  close(): this {
    this.#isCleared = true;
    this.#timers.stop(this);
    return this;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    return this.#timers.serialOf(this);
  }

  // A module may have kept the real `clearTimeout`, which sets `_onTimeout` to null and skips a destroyed timer.
  get _onTimeout(): unknown {
    return this.#isCleared ? null : this.#settings.callback;
  }

  set _onTimeout(_callback: unknown) {
    this.close();
  }

  get _destroyed(): boolean {
    return true;
  }
}

export class VirtualTimers {
  readonly #owner: TimerOwner;
  readonly #running = new Numbered<{ readonly timer: VirtualTimer; readonly site: CallSite }>();
  readonly #ids = new Map<VirtualTimer, number>();
  readonly #firedSites: CallSite[] = [];
  /** The timers that the code has converted to numbers. */
  readonly #numbered: VirtualTimer[] = [];

  constructor(owner: TimerOwner) {
    this.#owner = owner;
  }

  describe(): NodeState["timers"] {
    return Array.from(this.#running, ([id, { timer, site }]) => ({
      timer: id,
      hasRef: timer.hasRef(),
      repeats: VirtualTimer.settingsOf(timer)?.repeats === true,
      hasFired: this.#hasFired(site),
      site,
    }));
  }

  #hasFired({ file, line }: CallSite): boolean {
    return this.#firedSites.some((one) => one.line === line && one.file === file);
  }

  /** The running timers, by ascending number. */
  get running(): readonly VirtualTimer[] {
    return [...this.#ids].sort(([, one], [, other]) => one - other).map(([timer]) => timer);
  }

  /** Whether something other than an interval keeps the process alive. */
  get hasTimeout(): boolean {
    return [...this.#ids.keys()].some((timer) => timer.hasRef() && !VirtualTimer.settingsOf(timer)?.repeats);
  }

  /** Whether an immediate, a task or a timeout of 0 is pending. */
  get hasPromptWork(): boolean {
    return [...this.#ids.keys()].some((timer) => VirtualTimer.settingsOf(timer)?.delay === 0);
  }

  idOf(timer: VirtualTimer): number | undefined {
    return this.#ids.get(timer);
  }

  has(id: number): boolean {
    return this.#running.has(id);
  }

  create(settings: TimerSettings): VirtualTimer {
    return new VirtualTimer(this, settings).refresh();
  }

  start(timer: VirtualTimer, delay: number, site?: CallSite): void {
    this.#owner.checkRunning();
    const id = this.#ids.get(timer) ?? this.#running.firstFree(this.#owner.lane());
    site ??= this.#owner.site();
    this.#ids.set(timer, id);
    this.#running.set(id, { timer, site });
    const { task, isShort } = VirtualTimer.settingsOf(timer)!;
    this.#owner.emit({ kind: "setTimer", timer: id, delay, task, ...(isShort && { isShort }), site });
  }

  stop(timer: VirtualTimer): void {
    const id = this.#ids.get(timer);
    if (id === undefined) return;
    this.#owner.checkRunning();
    this.#ids.delete(timer);
    this.#running.delete(id);
    this.#owner.emit({ kind: "clearTimer", timer: id });
  }

  fire(id: number): void {
    const { timer, site } = this.#running.get(id)!;
    const { callback, delay, repeats } = VirtualTimer.settingsOf(timer)!;
    this.#ids.delete(timer);
    this.#running.delete(id);
    if (!timer.hasRef() && !this.#hasFired(site)) this.#firedSites.push(site);
    try {
      VirtualTimer.contextOf(timer).runInAsyncScope(callback, timer);
    } finally {
      if (repeats && VirtualTimer.settingsOf(timer) && !this.#ids.has(timer)) this.start(timer, delay, site);
    }
  }

  serialOf(timer: VirtualTimer): number {
    if (!this.#numbered.includes(timer)) this.#numbered.push(timer);
    return firstSerial + this.#numbered.indexOf(timer);
  }

  bySerial(serial: number): VirtualTimer | undefined {
    return this.#numbered[serial - firstSerial];
  }
}
