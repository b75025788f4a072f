/**
 * One schedule, taken step by step. It gives each call an identity across its events, and each move a label that does
 * not depend on the tables, so that the schedule can be saved and taken again.
 */
import { assert } from "../../base/support/index.ts";
import type { TraceAnswer, TraceCall, TraceEffect, TraceEvent, TraceStep } from "../outcome/outcome.ts";
import { type Failure, sourceOf } from "../outcome/violations.ts";
import {
  abandoned,
  type CallSite,
  decode,
  describeValue,
  encode,
  type PendingCall as NodeCall,
  type NodeEffect,
} from "../runtime/index.ts";
import type { Answer } from "../stores/index.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { type NodeStep, skipMove } from "../system/moves.ts";
import type { NodeColumn, NodeMove } from "../system/node-column.ts";
import type { PendingCall } from "../system/pending-calls.ts";
import type { Row } from "../system/rows.ts";
import type { System } from "../system/system.ts";
import {
  arrivalOf,
  elapseLabel,
  isPause,
  shiftsIn,
  skipLabel,
  slowWaitSuffix,
  withoutSlowWait,
} from "./saved-failure.ts";
import { lastStepOf, type Step } from "./step-changes.ts";

interface Call {
  readonly id: number;
  readonly from: string;
  readonly effect: NodeCall;
  /** Such as `shop > bank.charge #2`. It omits the arguments, which may change when a bug is fixed. */
  readonly label: string;
  readonly chain: number;
}

interface Timer {
  /** Numbers the timers, immediates and tasks of a run. */
  readonly id: number;
  readonly task?: string | undefined;
  readonly isShort?: boolean;
  /** For a task, such as `shop > zlib #2`. */
  readonly label: string;
  readonly chain: number;
  readonly delay: number;
  readonly site: CallSite;
}

/** A node's calls, requests and timers, by its own numbers for them. */
class NodeRecord {
  readonly calls = new Map<number, Call>();
  readonly requests = new Map<number, Call>();
  readonly timers = new Map<number, Timer>();
  /** In the order in which they were made. */
  abandoned: Call[] = [];
  /** The calls to servers that have no answer yet, and the HTTP requests that have not arrived. */
  readonly unanswered = new Set<Call>();

  abandon(calls: readonly Call[]): void {
    this.abandoned = [...new Set([...this.abandoned, ...calls])].sort((one, other) => one.id - other.id);
  }
}

export interface RunStep extends Step {
  readonly label: string;
  /** The index of the store or node that takes the step, or -1. */
  readonly actor: number;
  /** The call that the move is about. */
  readonly call: NodeCall | undefined;
  /** Whether it runs an immediate, a task or a timeout of 0 that a package has started. */
  readonly isPackageTask: boolean;
  /** Formatting values is slow, and most runs are never shown. */
  describe(): Pick<TraceStep, "event" | "effects">;
}

const maxValueLength = 2000;
const valueText = (value: string): string => describeValue(value, maxValueLength);

const traceCall = ({ id, from, effect: { target, method, args, site } }: Call): TraceCall => ({
  id,
  from,
  to: target,
  method,
  args: (decode(args) as unknown[]).map((argument) => valueText(encode(argument))),
  ...sourceOf(site),
});

const traceTimer = ({ delay, task, site }: Pick<Timer, "delay" | "task" | "site">) => ({
  ms: delay,
  ...(task === undefined ? {} : { task }),
  ...sourceOf(site),
});

function traceAnswer({ ok, value, isPartial }: Answer): TraceAnswer {
  if (!ok) return { error: valueText(value) };
  return decode(value) === undefined ? {} : { value: valueText(value), ...(isPartial && { isPartial }) };
}

/** Whether the `argument` of a move is the store or node to which it happens. */
const hasSubject = ({ kind }: NodeMove): boolean => kind === "outage" || kind === "freeze" || kind === "resume";

const randomSuffix = (step: NodeStep | undefined): string =>
  step?.random.length ? ` with random ${step.random.join(", ")}` : "";

export class Run {
  readonly checked: CheckedSystem;
  readonly steps: RunStep[] = [];
  row: Row;
  /** The moves of the current row, after `examine`. The first `regularCount` are not faults. */
  moves: readonly NodeMove[] = [];
  regularCount = 0;
  readonly #system: System;
  readonly #records: Map<NodeColumn, NodeRecord>;
  readonly #callCounts = new Map<string, number>();
  /** The arrivals of the requests that have ended where a label expected a pause, as when a fixed statement writes nothing. */
  readonly #endedEarly = new Set<string>();
  #calls = 0;
  #timers = 0;
  #chains = 0;
  /** The chain of the step that is being recorded, until a call or a timer has continued it. */
  #openChain: number | undefined;

  constructor(checked: CheckedSystem) {
    this.checked = checked;
    this.row = checked.initialRow();
    this.#system = checked.system;
    this.#records = new Map(checked.system.nodes.map((node) => [node, new NodeRecord()]));
  }

  /**
   * The steps, as `takeLabelled` takes them. `arrive CALL` runs a request until it ends or waits for a lock, and `pause CALL`
   * only until its next pause. So a pause has a label only if something happens before the request gets that far.
   */
  get labels(): readonly string[] {
    const labels: string[] = [];
    for (const { label, storeStep } of this.steps) {
      if (!storeStep?.isPaused)
        while (isPause(labels.at(-1) ?? "") && arrivalOf(labels.at(-1)!) === label) labels.pop();
      labels.push(storeStep?.isPaused ? label.replace("arrive", "pause") : label);
    }
    return labels;
  }

  /** Checks the current row, and lists its moves unless it has a violation. */
  examine(): Failure | undefined {
    const found = this.checked.examine(this.row);
    this.moves = found ? [] : this.#system.enabled.moves.slice(0, this.#system.enabled.moveCount);
    this.regularCount = found ? 0 : this.#system.enabled.regularCount;
    return found;
  }

  /** Takes a move. `choose` selects one of its outcomes. */
  take(move: NodeMove, choose: (branches: number) => number = () => 0): void {
    const target = this.#system.newRow();
    const branches = this.checked.apply(this.row, move, 0, target);
    if (branches > 1) this.checked.apply(this.row, move, choose(branches), target);
    this.#record(move, target);
  }

  /** Takes the move with this label, and returns whether there is one. */
  takeLabelled(label: string): boolean {
    const arrival = arrivalOf(label);
    if (this.#endedEarly.has(arrival)) return true;
    const wanted = withoutSlowWait(arrival).replace(/ with random [-+e\d., ]+$/, "");
    const move = this.moves.find((one) => this.labelOf(one) === wanted) ?? this.#waitLabelled(label);
    if (!move || !this.#takeIf(move, () => this.#fullLabelOf(move) === arrival, withoutSlowWait(label) !== label))
      return false;
    if (!isPause(label)) this.#skipPauses(move);
    else if (!this.steps.at(-1)!.storeStep?.isBlocked) this.#endedEarly.add(arrival);
    return true;
  }

  /** If the move that was just taken has paused a request, resumes that request until it ends, waits or violates something. */
  #skipPauses(move: NodeMove): void {
    while (this.steps.at(-1)!.storeStep?.isPaused && !this.examine()) this.take(move);
  }

  /** Takes a move that leads to this row. */
  takeTo(wanted: Row): void {
    const isWanted = (target: Row) => target.every((value, at) => value === wanted[at]);
    // The search may not have run the outcomes with a slow wait.
    for (const maySlow of [false, true])
      for (const move of this.moves) if (this.#takeIf(move, isWanted, maySlow)) return;
    assert(false, "no move leads to the next row of a path");
  }

  labelOf(move: NodeMove): string {
    const { kind, owner, call } = move;
    if (hasSubject(move)) return `${kind} ${this.#system.names[move.argument]}`;
    if (kind === "skip") return skipLabel(move.shifts!, this.#system.names);
    if (kind === "elapse") return elapseLabel;
    if (kind === "expire") return "expire the next key";
    if (kind === "outlast") return "outlast the next stored time";
    if (kind === "defer") return "defer starts and requests";
    if (kind === "disconnect") return `${kind} ${owner!.connectionOf(move)}`;
    if (!owner) return kind === "stall" ? `stall ${move.argument} ms` : "advance to the next timer";
    if (kind === "task") return `${kind} ${this.#timerOf(move).label}`;
    const suffix = call?.phase === "closing" ? " disconnect" : (move.ending?.suffix ?? "");
    return `${kind} ${call ? this.#callOf(owner, call).label : owner.name}${suffix}`;
  }

  /**
   * Numbers the sequence of causes that a move belongs to, which stands in for a thread. A step's first call or timer
   * continues its chain, and further ones start new chains.
   */
  chainOf(move: NodeMove): number {
    const { kind, owner, call } = move;
    if (!owner || kind === "start" || kind === "crash" || kind === "disconnect")
      return -1 - (owner?.index ?? this.#system.width);
    if (!call) return this.#timerOf(move).chain;
    const { chain, id } = this.#callOf(owner, call);
    return call.call === abandoned ? -1 - this.#system.width - id : chain;
  }

  /** In a saved failure of format 1, `timer NODE` is the earlier of that node's first timer and first immediate. */
  upgradeLabel(label: string): string {
    const named = (move: NodeMove) => `${label} `.startsWith(`timer ${move.owner!.name} `);
    const [first] = this.moves
      .filter((move) => (move.kind === "timer" || move.kind === "immediate") && named(move))
      .sort((one, other) => this.#timerOf(one).id - this.#timerOf(other).id);
    return first ? label.replace("timer", first.kind) : label;
  }

  /** A saved failure of format 3 may end a connection between a poll phase and its immediates, which a search does not. */
  addDisconnects(): void {
    const system = this.#system;
    this.moves = [...this.moves, ...system.nodes.flatMap((node) => node.disconnectsOf(node.valueIn(this.row)))];
  }

  /**
   * A skip is no choice among the moves of a row. It can be taken if nothing is left to do, and its timers are running.
   * A saved skip or advance also overrides the forecast of timers, which may differ between releases and time zones.
   */
  #waitLabelled(label: string): NodeMove | undefined {
    const system = this.#system;
    const { advance } = system.clock;
    if (!this.moves.includes(advance) && !system.stages?.housekeeping.hasPlanFor(this.row)) return undefined;
    if (label === this.labelOf(advance)) return advance;
    const shifts = shiftsIn(label, system.names);
    const fits = shifts?.every(({ node: index, timer, due }) => {
      const node = system.nodeAt(index);
      return node?.valueIn(this.row).loop.timers.some((one) => one.timer === timer && one.due === due);
    });
    return fits ? skipMove(shifts!) : undefined;
  }

  #timerOf({ owner, argument }: NodeMove): Timer {
    return this.#records.get(owner!)!.timers.get(argument)!;
  }

  /** The label and the chain of a new call or timer. */
  #identify(route: string): { readonly label: string; readonly chain: number } {
    const count = (this.#callCounts.get(route) ?? 0) + 1;
    this.#callCounts.set(route, count);
    const chain = this.#openChain ?? ++this.#chains;
    this.#openChain = undefined;
    return { label: `${route} #${count}`, chain };
  }

  #fullLabelOf(move: NodeMove): string {
    const { lastStep } = this.#system.transitions;
    return this.labelOf(move) + randomSuffix(lastStep) + slowWaitSuffix(lastStep?.slowWait);
  }

  #takeIf(move: NodeMove, isWanted: (target: Row) => boolean, maySlow: boolean): boolean {
    const target = this.#system.newRow();
    for (let branch = 0, branches = 1; branch < branches; branch++) {
      branches =
        this.checked.apply(this.row, move, branch, target) - (maySlow ? 0 : this.#system.transitions.lastSlowCount);
      if (!isWanted(target)) continue;
      this.#record(move, target);
      return true;
    }
    return false;
  }

  #callOf(owner: NodeColumn, pending: PendingCall): Call {
    const record = this.#records.get(owner)!;
    if (pending.call !== abandoned) return record.calls.get(pending.call)!;
    const { target, request } = pending;
    if (pending.phase === "closing")
      return this.#records.get(this.#system.nodeAt(target)!)!.requests.get(pending.slot)!;
    const equal = owner
      .valueIn(this.row)
      .calls.filter(
        (other) =>
          other.call === abandoned && other.phase === "sent" && other.target === target && other.request === request,
      );
    const name = this.#system.names[target];
    return record.abandoned.filter(
      ({ effect }) => effect.target === name && effect.method === request.method && effect.args === request.args,
    )[equal.indexOf(pending)]!;
  }

  /** Appends the move that the system has just applied. */
  #record(move: NodeMove, after: Row): void {
    const { lastStep, lastStoreStep } = this.#system.transitions;
    const { owner, kind, call: pending } = move;
    const label = this.#fullLabelOf(move);
    this.#openChain = this.chainOf(move);
    const call = pending && this.#callOf(owner!, pending);
    const actor =
      kind === "arrive" || kind === "lose"
        ? pending!.target
        : (owner?.index ?? (hasSubject(move) ? move.argument : -1));
    const event = owner ? this.#eventOf(move, owner, call) : this.#ownerlessEventOf(move, after);
    const timer = kind === "timer" || kind === "immediate" || kind === "task" ? this.#timerOf(move) : undefined;
    const isPackageTask = timer?.delay === 0 && timer.site.isInPackage === true && !timer.isShort;
    const effects: (() => TraceEffect)[] = [];
    if (lastStoreStep)
      effects.push(() => ({ kind: "reply", call: traceCall(call!), answer: traceAnswer(lastStoreStep.answer) }));
    if (lastStep?.random.length) effects.push(() => ({ kind: "random", values: lastStep.random }));
    for (const effect of lastStep?.effects ?? []) {
      // This reply only frees the number of a request whose client has gone.
      if (pending?.phase === "closing" && effect.kind === "reply" && effect.request === pending.slot) continue;
      const described = this.#effectOf(this.#system.nodeAt(actor) ?? owner!, effect, call);
      if (described) effects.push(described);
    }
    const describe = () => ({ event: event(), effects: effects.map((effect) => effect()) });
    this.steps.push({
      ...lastStepOf(this.#system, this.row, move, after),
      label,
      actor,
      call: call?.effect,
      isPackageTask,
      describe,
    });
    this.row = after;
  }

  #ownerlessEventOf(move: NodeMove, after: Row): () => TraceEvent {
    if (move.kind === "outage") return () => ({ kind: "outage" });
    if (move.kind === "freeze") return () => ({ kind: "pause" });
    if (move.kind === "skip") return () => ({ kind: "skip", ms: Math.max(...move.shifts!.map(({ by }) => by)) });
    const start = this.#system.pauses.startOf(this.row, move.argument);
    if (move.kind === "resume") return () => ({ kind: "resume", ms: this.#system.timeOf(after) - start! });
    const ms = this.#system.timeOf(after) - this.#system.timeOf(this.row);
    const isStall = move.kind === "stall";
    return () => ({ kind: "time", ms, isStall, isLate: this.#system.clock.isLate(move) });
  }

  #eventOf(move: NodeMove, owner: NodeColumn, call: Call | undefined): () => TraceEvent {
    const { kind, call: pending, argument, ending } = move;
    const record = this.#records.get(owner)!;
    const value = owner.valueIn(this.row);
    const abandon = (calls: readonly PendingCall[]) => {
      const unsent = calls.filter((one) => one.phase === "sent" && one.call !== abandoned);
      record.abandon(unsent.map((one) => record.calls.get(one.call)!));
    };
    const disconnect = pending?.phase === "closing" && { isDisconnect: true };
    switch (kind) {
      case "start":
        return () => ({ kind, isRestart: value.incarnation > 0 });
      case "crash":
        abandon(value.calls);
        for (const reset of value.state.resets) this.#addCall(owner, reset);
        return () => ({ kind });
      case "timer":
      case "immediate":
      case "task": {
        const timer = record.timers.get(argument)!;
        return () => ({ kind: "timer", ...traceTimer(timer) });
      }
      case "connect":
      case "refuse":
      case "disconnect": {
        const event = this.#system.outages.eventOf(this.row, move);
        return () => ({ ...event, ...sourceOf(call?.effect.site) });
      }
      case "answer":
        return () => ({
          kind,
          call: traceCall(call!),
          answer: traceAnswer(ending?.answer ?? pending!.answer!),
        });
      case "fail": {
        if (!ending?.handshake) abandon([pending!]);
        const hasArrived = pending!.phase !== "sent";
        const { failure, http } = this.#system;
        const error = ending?.isClose ? http.closed : ending?.answer.ok === false ? ending.answer : failure;
        return () => ({
          kind,
          call: traceCall(call!),
          hasArrived,
          error: valueText(error.value),
          ...((ending?.truncated !== undefined || ending?.isSplit) && { isTruncated: true }),
          ...(ending?.isClose && { isClosed: true }),
          ...(ending?.handshake && { isInHandshake: true }),
        });
      }
      default:
        if (!this.#system.transitions.lastStoreStep?.isBlocked) {
          record.abandoned = record.abandoned.filter((other) => other !== call);
          record.unanswered.delete(call!);
        }
        if (kind === "lose") return () => ({ kind, call: traceCall(call!), ...disconnect });
        return () => ({
          kind: "arrive",
          call: traceCall(call!),
          isAbandoned: pending!.call === abandoned,
          ...disconnect,
        });
    }
  }

  #addCall(node: NodeColumn, effect: NodeCall): Call {
    const record = this.#records.get(node)!;
    const route = `${node.name} > ${effect.target}.${effect.method}`;
    const call = { id: ++this.#calls, from: node.name, effect, ...this.#identify(route) };
    record.calls.set(effect.call, call);
    if (effect.connection || effect.isHttp) record.unanswered.add(call);
    if (effect.call === abandoned)
      record.abandon([...record.unanswered].filter((one) => one.effect.connection === effect.connection));
    return call;
  }

  /** `arrived` is the call that the step delivers. Requests to servers and the timers of drivers are not shown as effects. */
  #effectOf(node: NodeColumn, effect: NodeEffect, arrived: Call | undefined): (() => TraceEffect) | undefined {
    const record = this.#records.get(node)!;
    switch (effect.kind) {
      case "call": {
        const call = this.#addCall(node, effect);
        return effect.connection ? undefined : () => ({ kind: "call", call: traceCall(call) });
      }
      case "cancel": {
        const call = record.calls.get(effect.call)!;
        if (record.unanswered.has(call)) record.abandon([call]);
        return () => ({ kind: "abort", call: traceCall(call) });
      }
      case "accept":
        record.requests.set(effect.request, arrived!);
        return undefined;
      case "reply": {
        const call = record.requests.get(effect.request)!;
        return () => ({ kind: "reply", call: traceCall(call), answer: traceAnswer(effect) });
      }
      case "setTimer":
        record.timers.set(effect.timer, {
          ...effect,
          id: ++this.#timers,
          ...this.#identify(`${node.name} > ${effect.task}`),
        });
        // A slow wait is what makes the run differ from the usual one, so it is shown even in a driver.
        if (effect.site.isInPackage && !effect.isShort) return undefined;
        return () => ({ kind: "setTimer", ...traceTimer(effect) });
      case "clearTimer": {
        const timer = record.timers.get(effect.timer)!;
        return timer.site.isInPackage ? undefined : () => ({ kind: "clearTimer", ...traceTimer(timer) });
      }
      case "return":
        return () => ({ kind: "return" });
      case "throw":
        return undefined;
    }
  }
}
