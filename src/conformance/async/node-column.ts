/**
 * The column of one node in a row: its own state, the calls that it has in flight, and its timers. A value of the column
 * lists the moves that it enables, and remembers where each of them leads.
 */
import { cached } from "../../base/source/index.ts";
import { Interner } from "../lockstep/index.ts";
import {
  abandon,
  abandoned,
  answer,
  arriving,
  inCanonicalOrder,
  isNext,
  keyOfCall,
  type NumberedAnswer,
  type PendingCall,
  type PendingCalls,
} from "./pending-calls.ts";
import type { NodeEffect, NodeInput, NodeState, NodeTable, Transition } from "./runtime/index.ts";
import { type Answer, type Request, UnexplorableError } from "./stores/index.ts";
import { assertionIn, type Failure, thrownBy } from "./violations.ts";

export type MoveKind = "start" | "arrive" | "answer" | "fail" | "lose" | "timer" | "crash" | "advance" | "stall";

/** The complete effect of a move that changes only its owner's column and its key column. */
export interface Shortcut {
  readonly ownerColumn: number;
  readonly ownerValue: number;
  readonly keyValue: number;
  /** The id of the time at which it holds, or -1 for any. */
  readonly time: number;
}

/** A choice of the search. */
export class Move {
  readonly kind: MoveKind;
  /** The node whose column enables it: for a call, the caller. Absent if time passes. */
  readonly owner: NodeColumn | undefined;
  readonly call: PendingCall | undefined;
  /** The length of a stall. */
  readonly ms: number;
  /** The owner's value after a move in which the owner does not run, by the id of the answer or else under -1. */
  next: Map<number, number> | undefined = undefined;
  /** The owner's steps, if it runs. */
  steps: StepCache | undefined = undefined;
  /** The one column besides the owner's and the time that the move reads, and its effect for each value of that column. */
  keyColumn = 0;
  shortcuts: Map<number, Shortcut> | undefined = undefined;

  constructor(kind: MoveKind, owner?: NodeColumn, call?: PendingCall, ms = 0) {
    this.kind = kind;
    this.owner = owner;
    this.call = call;
    this.ms = ms;
  }
}

/** A change that a node's step or crash makes to the calls that others have made to it. */
export interface CallerEdit {
  readonly id: number;
  apply(calls: PendingCalls): PendingCalls;
}

/** One outcome of giving a node an input. */
export interface NodeStep {
  /** The node's next value. */
  readonly value: number;
  readonly edits: readonly CallerEdit[];
  readonly effects: readonly NodeEffect[];
  readonly failure: Failure | undefined;
  readonly dependsOnTime: boolean;
  /** The results of `Math.random` that the search chose. */
  readonly random: readonly number[];
}

/** The outcomes of one input in one value. They are kept by time only if they depend on it. */
class StepCache {
  #always: readonly NodeStep[] | undefined;
  #byTime: Map<number, readonly NodeStep[]> | undefined;

  get(now: number): readonly NodeStep[] | undefined {
    return this.#always ?? this.#byTime?.get(now);
  }

  set(now: number | undefined, steps: readonly NodeStep[]): void {
    if (now === undefined) this.#always = steps;
    else this.#byTime = (this.#byTime ?? new Map()).set(now, steps);
  }
}

const isTimed = ({ readsClock, effects }: Transition): boolean =>
  readsClock || effects.some(({ kind }) => kind === "setTimer");

const newStepCache = (): StepCache => new StepCache();

interface RunningTimer {
  readonly timer: number;
  readonly due: number;
}

interface Contents {
  /** The state in the node's table. */
  readonly local: number;
  /** The number of times that the node has crashed. */
  readonly incarnation: number;
  readonly calls: PendingCalls;
  /** In the order in which they fire. */
  readonly timers: readonly RunningTimer[];
}

interface Moves {
  /** Starts, arrivals, answers and losses. */
  readonly regular: readonly Move[];
  readonly failures: readonly Move[];
  /** Fires the first timer. */
  readonly timer: readonly Move[];
  readonly crash: readonly Move[];
  /** Whether a call goes to a node, which may not be ready for it. */
  readonly callsNodes: boolean;
}

export const noMoves: readonly Move[] = [];

export interface ColumnValue extends Contents {
  readonly state: NodeState;
  /** When the first timer fires, or infinity. */
  readonly due: number;
  /** The id of what checks see of the node, or -1 until one reads it. */
  view: number;
  moves: Moves | undefined;
  /** The node's steps for incoming requests, by their ids. */
  requests: Map<number, StepCache> | undefined;
  /** The values after edits, by their ids. */
  edited: Map<number, number> | undefined;
}

/** What the columns of one system share. */
export interface ColumnSetting {
  readonly isOrdered: boolean;
  readonly storeCount: number;
  readonly random: readonly number[] | undefined;
  /** The index of each store and node. */
  readonly indexes: ReadonlyMap<string, number>;
  readonly edits: Interner<CallerEdit>;
  /** What a caller gets when a call fails, or when the node that serves it crashes. */
  readonly failure: NumberedAnswer;
  requestOf(method: string, args: string): Request;
  answerOf(answer: Answer): NumberedAnswer;
}

/** Each combination of `random` values in a step runs the code again. */
const maxRandomBranches = 4096;

export class NodeColumn {
  readonly name: string;
  /** The index of the node among the stores and nodes. */
  readonly index: number;
  readonly table: NodeTable;
  readonly values: readonly ColumnValue[];
  /** Whether a step has called `Math.random`, used any random source, or read the clock. */
  hasDrawn = false;
  hasUsedRandom = false;
  hasReadClock = false;
  readonly #values = new Interner<ColumnValue>();
  readonly #setting: ColumnSetting;

  /** The initial value is number 0. */
  constructor(name: string, table: NodeTable, setting: ColumnSetting) {
    this.name = name;
    this.index = setting.indexes.get(name)!;
    this.table = table;
    this.values = this.#values.values;
    this.#setting = setting;
    this.#idOf({ local: table.initial(0), incarnation: 0, calls: [], timers: [] });
  }

  movesOf(value: ColumnValue): Moves {
    value.moves ??= this.#listMoves(value);
    return value.moves;
  }

  /** The value after a move in which this node does not run. `given` is the answer of the store that a call reaches. */
  after(value: ColumnValue, move: Move, given?: NumberedAnswer): number {
    move.next ??= new Map();
    const key = given ? given.id : -1;
    let next = move.next.get(key);
    if (next === undefined) {
      next = this.#idOf(this.#contentsAfter(value, move, given));
      move.next.set(key, next);
    }
    return next;
  }

  edited(id: number, edit: CallerEdit): number {
    const value = this.values[id]!;
    if (value.calls.length === 0) return id;
    value.edited ??= new Map();
    let next = value.edited.get(edit.id);
    if (next === undefined) {
      const calls = edit.apply(value.calls);
      next = calls === value.calls ? id : this.#idOf({ ...value, calls });
      value.edited.set(edit.id, next);
    }
    return next;
  }

  /** The calls that this node was serving fail. */
  get crashEdit(): CallerEdit {
    const isServed = ({ target, phase }: PendingCall) => target === this.index && phase === "accepted";
    return this.#edit("crash", (calls) => answer(calls, isServed, this.#setting.failure));
  }

  /** The outcomes of one of this node's own moves, or of the arrival of a call. */
  stepsOf(value: ColumnValue, move: Move, now: number): readonly NodeStep[] {
    let cache: StepCache;
    if (move.kind === "arrive") {
      value.requests ??= new Map();
      cache = cached(value.requests, move.call!.request.id, newStepCache);
    } else {
      move.steps ??= new StepCache();
      cache = move.steps;
    }
    return cache.get(now) ?? this.#learn(value, move, now, cache);
  }

  /** Tries every sequence of `random` values that the step asks for. */
  #learn(value: ColumnValue, move: Move, now: number, cache: StepCache): readonly NodeStep[] {
    const input = this.#inputOf(value, move);
    const choices = this.#setting.random;
    const steps: NodeStep[] = [];
    const prefixes: (readonly number[])[] = [[]];
    let dependsOnTime = false;
    for (const random of prefixes) {
      const inputId = this.table.inputId(random.length > 0 ? { ...input, random } : input);
      const transition = this.table.computeSync(value.local, inputId, now);
      this.hasReadClock ||= transition.readsClock;
      this.hasDrawn ||= transition.draws > 0;
      this.hasUsedRandom ||= transition.usesRandom;
      dependsOnTime ||= isTimed(transition);
      if (choices && transition.draws > random.length) prefixes.push(...choices.map((choice) => [...random, choice]));
      else steps.push(this.#stepOf(value, move, now, transition, random));
      if (prefixes.length > maxRandomBranches)
        throw new UnexplorableError(
          `one step of node ${this.name} calls Math.random too often to try every combination of the values in \`random\`. Remove that option`,
        );
    }
    cache.set(dependsOnTime ? now : undefined, steps);
    return steps;
  }

  #inputOf({ timers }: ColumnValue, { kind, call }: Move): NodeInput {
    if (kind === "start") return { kind };
    if (kind === "timer") return { kind, timer: timers[0]!.timer };
    if (kind === "arrive") return { kind: "request", method: call!.request.method, args: call!.request.args };
    const { ok, value } = kind === "fail" ? this.#setting.failure : call!.answer!;
    return { kind: "answer", call: call!.call, ok, value };
  }

  #stepOf(value: ColumnValue, move: Move, now: number, transition: Transition, random: readonly number[]): NodeStep {
    const setting = this.#setting;
    const { effects } = transition;
    let { calls, timers } = value;
    if (move.kind === "timer") timers = timers.slice(1);
    else if (move.kind === "answer" || move.kind === "fail")
      calls = abandon(calls, (call) => call === move.call, setting.isOrdered);
    const edits: CallerEdit[] = [];
    let failure: Failure | undefined;
    for (const effect of effects)
      if (effect.kind === "call") {
        const target = setting.indexes.get(effect.target)!;
        const request = setting.requestOf(effect.method, effect.args);
        calls = [...calls, { call: effect.call, target, request, phase: "sent", slot: 0, answer: undefined }];
      } else if (effect.kind === "setTimer" || effect.kind === "clearTimer") {
        timers = timers.filter(({ timer }) => timer !== effect.timer);
        if (effect.kind === "setTimer")
          timers = [...timers, { timer: effect.timer, due: now + effect.delay }].sort((a, b) => a.due - b.due);
      } else if (effect.kind === "accept") edits.push(this.#acceptEdit(effect.request));
      else if (effect.kind === "reply") {
        edits.push(this.#replyEdit(effect.request, setting.answerOf(effect)));
        failure ??= assertionIn(this.name, effect.error);
      } else if (effect.kind === "throw") failure ??= thrownBy(this.name, effect);
    const next = this.#idOf({ local: transition.state, incarnation: value.incarnation, calls, timers });
    return { value: next, edits, effects, failure, dependsOnTime: isTimed(transition), random };
  }

  #isAccepted(slot: number): (call: PendingCall) => boolean {
    return (call) => call.target === this.index && call.phase === "accepted" && call.slot === slot;
  }

  #acceptEdit(slot: number): CallerEdit {
    const isArriving = this.#isAccepted(arriving);
    return this.#edit(`accept ${slot}`, (calls) =>
      calls.some(isArriving) ? calls.map((call) => (isArriving(call) ? { ...call, slot } : call)) : calls,
    );
  }

  #replyEdit(slot: number, given: NumberedAnswer): CallerEdit {
    return this.#edit(`reply ${slot} ${given.id}`, (calls) => answer(calls, this.#isAccepted(slot), given));
  }

  #edit(key: string, apply: CallerEdit["apply"]): CallerEdit {
    return this.#setting.edits.intern(`${this.index} ${key}`, (id) => ({ id, apply }));
  }

  #contentsAfter(value: ColumnValue, move: Move, given: NumberedAnswer | undefined): Contents {
    const { calls } = value;
    if (move.kind === "crash") {
      const incarnation = value.incarnation + 1;
      const left = abandon(calls, () => true, this.#setting.isOrdered);
      return { local: this.table.initial(incarnation), incarnation, calls: left, timers: [] };
    }
    const call = move.call!;
    if (call.call === abandoned) return { ...value, calls: calls.toSpliced(calls.indexOf(call), 1) };
    if (given) return { ...value, calls: answer(calls, (other) => other === call, given) };
    return { ...value, calls: calls.with(calls.indexOf(call), { ...call, phase: "accepted", slot: arriving }) };
  }

  #listMoves({ state, calls, timers }: ColumnValue): Moves {
    const regular = state.status === "new" ? [new Move("start", this)] : [];
    const failures: Move[] = [];
    for (const [at, call] of calls.entries()) {
      if (call.call !== abandoned) failures.push(new Move("fail", this, call));
      if (call.phase === "accepted" || !isNext(calls, at, this.#setting.isOrdered)) continue;
      regular.push(new Move(call.phase === "sent" ? "arrive" : "answer", this, call));
      if (call.call === abandoned) regular.push(new Move("lose", this, call));
    }
    // A node that has finished its work and serves no calls is not started again.
    const mayCrash = state.status !== "new" && (!state.isIdle || state.hasMethods);
    return {
      regular,
      failures,
      timer: timers.length > 0 ? [new Move("timer", this)] : noMoves,
      crash: mayCrash ? [new Move("crash", this)] : noMoves,
      callsNodes: calls.some(({ target }) => target >= this.#setting.storeCount),
    };
  }

  #idOf({ local, incarnation, calls: unsorted, timers }: Contents): number {
    const calls = inCanonicalOrder(unsorted, this.#setting.isOrdered);
    let key = `${local} ${incarnation}`;
    for (const call of calls) key += `,${keyOfCall(call)}`;
    for (const { timer, due } of timers) key += `;${timer} ${due}`;
    return this.#values.idOf(key, () => ({
      local,
      incarnation,
      calls,
      timers,
      state: this.table.state(local),
      due: timers[0]?.due ?? Number.POSITIVE_INFINITY,
      view: -1,
      moves: undefined,
      requests: undefined,
      edited: undefined,
    }));
  }
}
