/**
 * A plain reference for `explore`. It has no tables and merges no states: it executes every schedule from the start. It
 * shares no code with the search, so its nodes are written with callbacks instead of promises.
 */

export interface Io {
  /** A call that fails gives `"failed"`. */
  call(target: string, method: string, argument: unknown, then: (result: unknown) => void): void;
  /** Returns a function that clears the timer. */
  timer(ms: number, then: () => void): () => void;
  now(): number;
}

export type Service = Record<string, (argument: unknown, reply: (result: unknown) => void) => void>;

export interface Program {
  readonly stores: () => Record<string, object>;
  /** A client finishes with data. */
  readonly clients: Record<string, (io: Io, finish: (result: unknown) => void) => void>;
  readonly services: Record<string, (io: Io) => Service>;
  readonly faults: { crash: number; fail: number; late: number; pause: number };
  readonly maxPause: number;
  readonly stalls: readonly number[];
  readonly until: number;
  readonly ordered: boolean;
}

interface Call {
  from: string;
  to: string;
  method: string;
  argument: unknown;
  resume: (result: unknown) => void;
  sentAt: number;
  hasArrived?: boolean;
  isDelayed?: boolean;
  abandonedAt?: number;
  answeredAt?: number;
  result?: unknown;
}

class Execution {
  readonly stores: Record<string, object>;
  readonly results: Record<string, unknown> = {};
  readonly program: Program;
  readonly started = new Set<string>();
  readonly services: Record<string, Service | undefined> = {};
  readonly left: Program["faults"];
  readonly delayedStarts = new Set<string>();
  /** The paused node, and the time at which its pause began. The programs have at most one pause. */
  paused: { node: string; start: number } | undefined;
  /** Before this time, the pause goes on, and starts and the requests of clients wait. */
  deferredUntil = 0;
  /** The number of timers for which starts have waited before a pause. None follows, since the programs have no lease. */
  heldStarts = 0;
  calls: Call[] = [];
  timers: { node: string; due: number; resume: () => void }[] = [];
  now = 0;
  sequence = 0;

  constructor(program: Program) {
    this.program = program;
    this.stores = program.stores();
    this.left = { ...program.faults };
  }

  options(): { regular: (() => void)[]; faults: (() => void)[] } {
    const { clients, services, ordered, until, stalls, maxPause } = this.program;
    const nodes = [...Object.keys(clients), ...Object.keys(services)];
    const regular: (() => void)[] = [];
    const faults: (() => void)[] = [];
    const frozen = this.paused?.node;
    /** The nodes that take part in a regular option. */
    const active = new Set<string>();
    let delayedOptions = 0;
    const isDeferring = this.now < this.deferredUntil;
    const pauseEnd = this.paused ? Math.min(this.paused.start + maxPause, until) : Infinity;
    const early = Math.floor(this.paused?.start + 0.9 * (pauseEnd - this.paused?.start));
    const deferralEnd = isDeferring ? this.deferredUntil : early > this.now ? early : pauseEnd;
    const mayDefer = ({ from, to, abandonedAt }: Call) =>
      to in services &&
      abandonedAt === undefined &&
      this.timers.every(({ node, due }) => node !== from || due > deferralEnd) &&
      !this.calls.some((call) => call.to === from && call.hasArrived && call.answeredAt === undefined);
    let [startOptions, deferrableCalls] = [0, 0];
    for (const node of nodes.filter((one) => one !== frozen)) {
      if (this.delayedStarts.has(node)) delayedOptions++;
      if (!this.started.has(node) && !isDeferring && this.heldStarts === 0) {
        regular.push(() => this.start(node));
        startOptions++;
      }
      const [timer] = this.timers.filter((one) => one.node === node).sort((one, other) => one.due - other.due);
      if (timer && timer.due <= this.now && active.add(node))
        regular.push(() => {
          this.timers = this.timers.filter((other) => other !== timer);
          timer.resume();
        });
      const isWorking = this.calls.some((call) => call.from === node && call.abandonedAt === undefined) || timer;
      if (this.left.crash > 0 && this.started.has(node) && (node in services || isWorking || !(node in this.results)))
        faults.push(() => this.crash(node));
    }
    for (const call of this.calls) {
      const before = regular.length;
      const rivals = ordered ? this.calls.filter(({ from, to }) => from === call.from && to === call.to) : [];
      const isHeldUp = rivals.some(
        (other) => !other.hasArrived && other.sentAt < call.sentAt && call.sentAt < (other.abandonedAt ?? Infinity),
      );
      if (!call.hasArrived && !isHeldUp) {
        const parties = call.abandonedAt === undefined ? [call.from, call.to] : [call.to];
        const isHeld = parties.includes(frozen!) || (isDeferring && mayDefer(call));
        if ((call.to in this.stores || this.services[call.to]) && !isHeld) {
          regular.push(() => this.arrive(call));
          if (mayDefer(call)) deferrableCalls++;
          for (const party of parties) active.add(party);
        }
        if (call.abandonedAt !== undefined) regular.push(() => this.remove(call));
      }
      if (call.from === frozen) continue;
      const isFirstAnswer = !rivals.some((other) => other.answeredAt! < call.answeredAt!);
      if (call.answeredAt !== undefined && isFirstAnswer && active.add(call.from))
        regular.push(() => {
          this.remove(call);
          call.resume(call.result);
        });
      if (call.isDelayed) delayedOptions += regular.length - before;
      if (call.abandonedAt === undefined && this.left.fail > 0)
        faults.push(() => {
          this.left.fail--;
          this.abandon(call);
          call.resume("failed");
        });
    }
    const dues = this.timers.flatMap(({ node, due }) => (node === frozen && due <= this.now ? [] : due));
    const due = Math.min(...dues, isDeferring ? deferralEnd : pauseEnd);
    const next = due < Infinity && due > this.now ? [due] : [];
    const isBusy = regular.length > 0;
    // Work that the clock has passed once can be passed again for free.
    const isFree = delayedOptions === regular.length;
    const paid = isBusy && this.left.late > 0 ? [...(isFree ? [] : next), ...stalls.map((ms) => this.now + ms)] : [];
    const mayHold = !this.paused && this.left.pause > 0 && this.heldStarts < 5 && startOptions === regular.length;
    if (mayHold && (isBusy || this.heldStarts > 0) && next[0] <= until)
      faults.push(() => {
        this.heldStarts++;
        this.now = due;
      });
    if (isFree && next[0] <= until && this.heldStarts === 0)
      (isBusy ? faults : regular).push(() => {
        this.now = due;
      });
    for (const time of paid.filter((one) => one <= until))
      faults.push(() => {
        this.now = time;
        this.left.late--;
        for (const node of nodes) if (!this.started.has(node)) this.delayedStarts.add(node);
        for (const call of this.calls) call.isDelayed ||= !call.hasArrived || call.answeredAt !== undefined;
      });
    if (this.paused && isBusy && startOptions + deferrableCalls === regular.length && next.length > 0)
      faults.push(() => {
        this.deferredUntil = deferralEnd;
        this.now = Math.min(due, deferralEnd);
      });
    if (this.paused && this.paused.start < this.now && !isDeferring)
      regular.push(() => {
        this.paused = undefined;
      });
    for (const node of nodes)
      if (
        this.left.pause > 0 &&
        this.heldStarts === 0 &&
        this.now < until &&
        this.started.has(node) &&
        active.has(node)
      )
        faults.push(() => {
          this.left.pause--;
          this.paused = { node, start: this.now };
        });
    return { regular, faults };
  }

  start(node: string) {
    const io: Io = {
      call: (to, method, argument, resume) =>
        void this.calls.push({ from: node, to, method, argument, resume, sentAt: this.sequence++ }),
      timer: (ms, resume) => {
        const timer = { node, due: this.now + ms, resume };
        this.timers.push(timer);
        return () => {
          this.timers = this.timers.filter((other) => other !== timer);
        };
      },
      now: () => this.now,
    };
    this.started.add(node);
    this.delayedStarts.delete(node);
    this.services[node] = this.program.services[node]?.(io);
    this.program.clients[node]?.(io, (result) => {
      this.results[node] = result;
    });
  }

  arrive(call: Call) {
    call.hasArrived = true;
    if (call.abandonedAt !== undefined) this.remove(call);
    const reply = (result: unknown) => Object.assign(call, { result, answeredAt: this.sequence++ });
    if (call.to in this.stores) reply(this.stores[call.to][call.method](call.argument));
    else this.services[call.to]![call.method]!(call.argument, reply);
  }

  crash(node: string) {
    this.left.crash--;
    this.started.delete(node);
    delete this.results[node];
    delete this.services[node];
    this.timers = this.timers.filter((timer) => timer.node !== node);
    for (const call of this.calls) if (call.from === node) this.abandon(call);
    for (const call of this.calls)
      if (call.to === node && call.hasArrived && call.answeredAt === undefined)
        Object.assign(call, { result: "failed", answeredAt: this.sequence });
    this.sequence++;
  }

  abandon(call: Call) {
    call.abandonedAt ??= this.sequence++;
    if (call.hasArrived) this.remove(call);
  }

  remove(call: Call) {
    this.calls = this.calls.filter((other) => other !== call);
  }
}

/**
 * Returns the fewest steps to each observation: in any state, in the states that end a run, and in those that end it or are
 * cut by `until`. Undefined if the schedules have more than `maxPrefixes` prefixes.
 */
export function referenceSearch(program: Program, observe: (world: object) => string, maxPrefixes: number) {
  const all = new Map<string, number>();
  const ends = new Map<string, number>();
  const lasts = new Map<string, number>();
  const prefixes: number[][] = [[]];
  for (const prefix of prefixes) {
    if (prefixes.length > maxPrefixes) return undefined;
    const execution = new Execution(program);
    for (const choice of prefix) {
      const { regular, faults } = execution.options();
      [...regular, ...faults][choice]!();
    }
    const { regular, faults } = execution.options();
    const seen = observe({ ...execution.stores, ...execution.results });
    if (!all.has(seen)) all.set(seen, prefix.length);
    const isOver = regular.length === 0 && execution.heldStarts === 0;
    if (isOver && execution.timers.length === 0 && !ends.has(seen)) ends.set(seen, prefix.length);
    if (isOver && !lasts.has(seen)) lasts.set(seen, prefix.length);
    for (let choice = 0; choice < regular.length + faults.length; choice++) prefixes.push([...prefix, choice]);
  }
  return { all, ends, lasts };
}
