/**
 * The column of one node in a row: its own state, the calls that it has in flight, and its event loop. A value of the column
 * lists the moves that it enables, and remembers where each of them leads.
 */

import { Interner } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import { assertionIn, type Failure, resemblesAssertion, thrownBy } from "../outcome/violations.ts";
import {
  abandoned,
  type PendingCall as NodeCall,
  type NodeInput,
  type NodeState,
  type NodeTable,
  type Transition,
} from "../runtime/index.ts";
import { isClose, isConnect } from "../servers/index.ts";
import { type Answer, type Request, UnexplorableError } from "../stores/index.ts";
import { CallerEdits, type EditSetting } from "./caller-edits.ts";
import {
  dueOf,
  type EventLoop,
  emptyLoop,
  firstTimerAt,
  isThrottled,
  keyOfLoop,
  loopAfter,
  type Phase,
  postponedLoop,
  shiftedLoop,
} from "./event-loop.ts";
import { type CallerEdit, type Ending, Move, type NodeStep, type SlowOutcome, StepCache } from "./moves.ts";
import type { OwnTimers } from "./own-timers.ts";
import {
  abandon,
  afterPart,
  answer,
  arriving,
  inCanonicalOrder,
  isFirstOfConnection,
  isNext,
  keyOfCall,
  type NumberedAnswer,
  type PendingCall,
  type PendingCalls,
} from "./pending-calls.ts";
import { columns, type Row } from "./rows.ts";
import type { SocketFailures } from "./socket-failures.ts";
import type { Traffic } from "./traffic.ts";

export type NodeMove = Move<NodeColumn>;

const isTimed = ({ loop }: ColumnValue, { readsClock, effects }: Transition): boolean =>
  readsClock || loop.timers.length + loop.immediates.length > 1 || effects.some(({ kind }) => kind === "setTimer");

const newStepCache = (): StepCache => new StepCache();

const phases: Partial<Record<NodeMove["kind"], Phase>> = { start: "start", timer: "timers", immediate: "check" };

interface Contents {
  /** The state in the node's table. */
  readonly local: number;
  /** The number of times that the node has crashed. */
  readonly incarnation: number;
  readonly calls: PendingCalls;
  readonly loop: EventLoop;
  /** The connections that an outage has ended, until the node notices. What it sends on them is lost. */
  readonly ended: readonly string[];
  /** Like the `delay` of a call, for the node's start, its tasks and its ended connections. */
  readonly delay: number;
  /** Set from the crash of an HTTP server until it listens again: the caller's index for each request that it has refused. */
  readonly refused?: readonly number[] | undefined;
}

interface Moves {
  /** Starts, arrivals, answers, losses, tasks, and the opening and ending of connections. */
  readonly regular: readonly NodeMove[];
  readonly failures: readonly NodeMove[];
  /** Fires the first timer. */
  readonly timer: readonly NodeMove[];
  readonly immediate: readonly NodeMove[];
  readonly crash: readonly NodeMove[];
  /** Whether a call goes to a node or a server, which may not be ready for it. */
  readonly mayBeHeld: boolean;
}

const noMoves: readonly NodeMove[] = [];

export interface ColumnValue extends Contents {
  readonly state: NodeState;
  /** The results of `dueOf` and `firstTimerAt` for its loop. */
  readonly due: number;
  readonly timerAt: number;
  /** The id of what checks see of the node, or -1 until one reads it. */
  view: number;
  moves: Moves | undefined;
  /** The node's steps for incoming requests by their ids, and for closed connections by `-1 - slot`. */
  requests: Map<number, StepCache> | undefined;
  /** The values after edits, by their ids. */
  edited: Map<number, number> | undefined;
}

/** What the columns of one system share. */
export interface ColumnSetting extends EditSetting {
  /** See `SystemFacts.caughtAssertions`. */
  readonly caughtAssertions: Map<string, unknown>;
  readonly isOrdered: boolean;
  readonly storeCount: number;
  /** The milliseconds that a timeout of 0 takes. */
  readonly minDelay: number;
  readonly random: readonly number[] | undefined;
  /** The index of each store and node. */
  readonly indexes: ReadonlyMap<string, number>;
  readonly traffic: Traffic;
  readonly ownTimers: OwnTimers;
  readonly sockets: SocketFailures;
  requestOf(call: NodeCall): Request;
  answerOf(answer: Answer): NumberedAnswer;
}

/** Each combination of `random` values in a step runs the code again. */
const maxRandomBranches = 4096;

export class NodeColumn {
  readonly name: string;
  /** The index of the node among the stores and nodes. */
  readonly index: number;
  readonly table: NodeTable;
  readonly callerEdits: CallerEdits;
  readonly values: readonly ColumnValue[];
  /** Whether a step has called `Math.random`, used any random source, or read the clock. */
  hasDrawn = false;
  hasOwnDraw = false;
  hasUsedRandom = false;
  hasReadClock = false;
  /** Whether the node has been slowed down for yielding in a loop. */
  hasSpun = false;
  readonly #values = new Interner<ColumnValue>();
  /** Numbers the connections for `disconnect` moves. */
  readonly #connections = new Interner<string>();
  readonly #setting: ColumnSetting;

  /** The initial value is number 0. */
  constructor(name: string, table: NodeTable, setting: ColumnSetting) {
    this.name = name;
    this.index = setting.indexes.get(name)!;
    this.table = table;
    this.callerEdits = new CallerEdits(this.index, setting);
    this.values = this.#values.values;
    this.#setting = setting;
    this.#idOf({ local: table.initial(0), incarnation: 0, calls: [], ended: [], loop: emptyLoop, delay: 0 });
  }

  valueIn(row: Row): ColumnValue {
    return this.values[row[columns.actors + this.index]!]!;
  }

  movesOf(value: ColumnValue): Moves {
    value.moves ??= this.#listMoves(value);
    return value.moves;
  }

  /** The value after a move in which this node does not run. `given` is the answer of the store that a call reaches. */
  after(value: ColumnValue, move: NodeMove, given?: NumberedAnswer): number {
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

  /** The value in which the node's pending work has this delay. Unless `isNew`, only work that is already delayed gets it. */
  delayed(value: ColumnValue, delay: number, isNew: boolean): number {
    const delayOf = (old: number, isPending: boolean) => (old > 0 || (isNew && isPending) ? delay : 0);
    const calls = value.calls.map((call) => ({ ...call, delay: delayOf(call.delay, call.phase !== "accepted") }));
    return this.#idOf({
      ...value,
      calls,
      delay: delayOf(value.delay, value.state.status === "new" || value.loop.tasks.length + value.ended.length > 0),
    });
  }

  /** The value after an outage of a store. Answers that the server has already given may still reach the node. */
  afterOutage(value: ColumnValue, store: string): number {
    const index = this.#setting.indexes.get(store);
    const calls = value.calls.flatMap((call): PendingCall | PendingCalls => {
      if (call.target !== index || call.phase !== "sent") return call;
      return isConnect(call.request) ? { ...call, damage: "crash" } : [];
    });
    const open = value.state.resets.flatMap(({ target, connection }) => (target === store ? connection! : []));
    const ended = [...new Set([...value.ended, ...open])].sort();
    return this.#idOf({ ...value, calls, ended, delay: ended.length > value.ended.length ? 0 : value.delay });
  }

  /** The moves in which the node notices the end of a connection. */
  disconnectsOf({ ended, loop }: Pick<Contents, "ended" | "loop">): readonly NodeMove[] {
    const idOf = (connection: string) => this.#connections.idOf(connection, () => connection);
    return loop.checking === 0 ? ended.map((one) => new Move("disconnect", this, undefined, idOf(one))) : noMoves;
  }

  /** The connection of a `connect`, `refuse` or `disconnect` move. */
  connectionOf({ call, argument }: NodeMove): string {
    return call?.request.connection ?? this.#connections.values[argument]!;
  }

  shifted(value: ColumnValue, by: number): number {
    return this.#idOf({ ...value, loop: shiftedLoop(value.loop, by) });
  }

  postponed(value: ColumnValue, timer: number, by: number): number {
    return this.#idOf({ ...value, loop: postponedLoop(value.loop, timer, by) });
  }

  /** The node's part in a call with a callback, which the store has answered with `given`. */
  callbackStep(value: ColumnValue, move: NodeMove, now: number, input: NodeInput, given: NumberedAnswer): NodeStep {
    const transition = this.#compute(value, input, now);
    if (this.#setting.random && transition.draws > 0)
      throw new UnexplorableError(
        `node ${this.name} calls Math.random in a function that it passes to a store, where \`random\` cannot choose. Draw the value before the call`,
      );
    return this.#stepOf(this.values[this.after(value, move, given)]!, move, now, transition, []);
  }

  /** The value after this node, which is down, has refused a request of `caller`. */
  refusing(value: ColumnValue, caller: NodeColumn): number {
    return this.#idOf({ ...value, refused: [...value.refused!, caller.index].sort() });
  }

  /** The outcomes of one of this node's own moves, or of the arrival of a call. */
  stepsOf(value: ColumnValue, move: NodeMove, now: number): readonly NodeStep[] {
    let cache: StepCache;
    if (move.kind === "arrive") {
      value.requests ??= new Map();
      const { phase, slot, request } = move.call!;
      cache = cached(value.requests, phase === "closing" ? -1 - slot : request.id, newStepCache);
    } else {
      move.steps ??= new StepCache();
      cache = move.steps;
    }
    return cache.get(now) ?? this.#learn(value, move, now, cache);
  }

  /** A variant of one of those outcomes. */
  slowStepOf(value: ColumnValue, move: NodeMove, now: number, { step: { random }, wait }: SlowOutcome): NodeStep {
    const input = { ...this.#inputOf(value, move), ...(random.length > 0 && { random }), slowWait: wait };
    return { ...this.#stepOf(value, move, now, this.#compute(value, input, now), random), slowWait: wait };
  }

  /** Tries every sequence of `random` values that the step asks for. */
  #learn(value: ColumnValue, move: NodeMove, now: number, cache: StepCache): readonly NodeStep[] {
    const input = this.#inputOf(value, move);
    const choices = this.#setting.random;
    const steps: NodeStep[] = [];
    const prefixes: (readonly number[])[] = [[]];
    let dependsOnTime = false;
    for (const random of prefixes) {
      const transition = this.#compute(value, random.length > 0 ? { ...input, random } : input, now);
      dependsOnTime ||= isTimed(value, transition);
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

  #compute({ local }: ColumnValue, input: NodeInput, now: number): Transition {
    const transition = this.table.computeSync(local, this.table.inputId(input), now);
    this.hasReadClock ||= transition.readsClock;
    this.hasDrawn ||= transition.draws > 0;
    this.hasOwnDraw ||= transition.hasOwnDraw === true;
    this.hasUsedRandom ||= transition.usesRandom;
    return transition;
  }

  #inputOf({ calls }: ColumnValue, move: NodeMove): NodeInput {
    const { kind, call, argument, ending } = move;
    if (kind === "start") return { kind };
    if (kind === "connect" || (kind === "refuse" && !ending))
      return { kind: "answer", call: call!.call, ok: kind === "connect", value: this.#setting.failure.value };
    if (kind === "disconnect") {
      const connection = this.connectionOf(move);
      return { kind, connection, isAbrupt: calls.some(({ request }) => request.connection === connection) };
    }
    if (!call) return { kind: "timer", timer: argument };
    if (call.phase === "closing") return { kind: "hangUp", request: call.slot };
    if (kind === "arrive") return { kind: "request", method: call!.request.method, args: call!.request.args };
    const { ok, value, isPartial } = ending?.answer ?? (kind === "fail" ? this.#setting.failure : call.answer!);
    return { kind: "answer", call: call.call, ok, value, isPartial, truncated: ending?.truncated };
  }

  #stepOf(
    value: ColumnValue,
    move: NodeMove,
    now: number,
    transition: Transition,
    random: readonly number[],
  ): NodeStep {
    const setting = this.#setting;
    const { effects, openings } = transition;
    const reached = this.table.state(transition.state);
    setting.traffic.add(value.state, move, effects, reached);
    setting.ownTimers.add(value.state, move, effects, reached);
    const { isAlive, keepsTimers, takesHttp, calls: awaited, resets } = reached;
    const phase = phases[move.kind] ?? "poll";
    const fired = move.call || move.kind === "start" || move.kind === "disconnect" ? undefined : move.argument;
    const loop = loopAfter(value.loop, {
      phase,
      fired,
      effects,
      now,
      minDelay: setting.minDelay,
      isAlive: isAlive || keepsTimers,
      hasCalls: awaited.length > 0,
      isWaitOvertaken: openings.some((one) => one?.overtakes),
    });
    this.hasSpun ||= isThrottled(loop);
    let { calls } = value;
    if (move.kind === "answer")
      calls =
        !move.ending && move.call!.answer!.isPartial
          ? afterPart(calls, move.call!)
          : calls.filter((call) => call !== move.call);
    else if (move.call && move.kind !== "arrive")
      calls = abandon(calls, (call) => call === move.call, setting.isOrdered, move.kind === "fail");
    if (value.loop.isPolling && !loop.isPolling) calls = calls.map((call) => ({ ...call, isDeferred: false }));
    const edits = loop.isPolling && !value.loop.isPolling ? [this.callerEdits.poll()] : [];
    let failure: Failure | undefined;
    for (const effect of effects)
      if (effect.kind === "call") {
        if (effect.call === abandoned)
          calls = abandon(calls, ({ request }) => request.connection === effect.connection, false);
        if (!value.ended.includes(effect.connection!)) calls = [...calls, this.#sent(effect, loop.isPolling)];
      } else if (effect.kind === "cancel")
        calls = abandon(calls, ({ call }) => call === effect.call, setting.isOrdered);
      else if (effect.kind === "accept") edits.push(this.callerEdits.accept(effect.request));
      else if (effect.kind === "reply") {
        edits.push(this.callerEdits.reply(effect.request, setting.answerOf(effect)));
        failure ??= assertionIn(this.name, effect.error);
        if (resemblesAssertion(effect.error)) setting.caughtAssertions.set(this.name, effect.error);
      } else if (effect.kind === "throw") failure ??= thrownBy(this.name, effect);
    const doomed = move.ending?.handshake ? [...value.ended, this.connectionOf(move)].sort() : value.ended;
    const ended = doomed.filter((one) => resets.some(({ connection }) => connection === one));
    const isDelayed =
      loop.tasks.length + ended.length > 0 &&
      loop.tasks.every((task) => task !== fired && value.loop.tasks.includes(task));
    const refused = takesHttp ? undefined : value.refused;
    const next = this.#idOf({
      ...value,
      local: transition.state,
      calls,
      ended,
      loop,
      refused,
      delay: isDelayed ? value.delay : 0,
    });
    return { value: next, edits, effects, failure, dependsOnTime: isTimed(value, transition), random, openings };
  }

  #sent(made: NodeCall, isDeferred: boolean): PendingCall {
    const target = this.#setting.indexes.get(made.target)!;
    const request = this.#setting.requestOf(made);
    return {
      call: made.call,
      target,
      request,
      phase: "sent",
      slot: 0,
      answer: undefined,
      laterAnswers: undefined,
      damage: undefined,
      delay: 0,
      isDeferred,
      isPolled: false,
    };
  }

  #contentsAfter(value: ColumnValue, move: NodeMove, given: NumberedAnswer | undefined): Contents {
    let { calls } = value;
    if (move.kind === "crash") {
      const incarnation = value.incarnation + 1;
      // Each server notices the crash in a later step, and holds the locks until then.
      const resets = value.state.resets.map((reset) => this.#sent(reset, false));
      const left = [...abandon(calls, () => true, this.#setting.isOrdered), ...resets];
      const refused = value.state.hasListened || value.refused ? [] : undefined;
      return {
        local: this.table.initial(incarnation),
        incarnation,
        calls: left,
        ended: [],
        loop: emptyLoop,
        delay: 0,
        refused,
      };
    }
    const call = move.call!;
    const { connection } = call.request;
    if (connection && isClose(call.request))
      calls = calls.filter(
        (other) => other === call || other.phase !== "sent" || other.request.connection !== connection,
      );
    const at = calls.indexOf(call);
    const arrived = { ...call, slot: arriving, isPolled: false };
    if (call.call === abandoned) {
      // The end of an HTTP connection follows its request to a node.
      const isClosing = call.request.isHttp && call.phase === "sent" && move.kind === "arrive" && !given;
      return { ...value, calls: isClosing ? calls.with(at, { ...arrived, phase: "closing" }) : calls.toSpliced(at, 1) };
    }
    if (given) return { ...value, calls: answer(calls, (other) => other === call, given) };
    return { ...value, calls: calls.with(at, { ...arrived, phase: "accepted", damage: undefined }) };
  }

  #listMoves({ state, calls, ended, loop }: ColumnValue): Moves {
    const regular: NodeMove[] = state.status === "new" ? [new Move("start", this)] : [];
    const failures: NodeMove[] = [];
    const afterCrash: NodeMove[] = [];
    const { http, sockets, storeCount } = this.#setting;
    for (const [at, call] of calls.entries()) {
      const isHeard = loop.checking === 0 && !call.isDeferred;
      const moveOf = (kind: NodeMove["kind"]) => (ending: Ending) => new Move(kind, this, call, 0, ending);
      if (isConnect(call.request)) {
        if (!isHeard) continue;
        regular.push(new Move("connect", this, call), new Move("refuse", this, call));
        regular.push(...sockets.inOutage(call).map(moveOf("refuse")));
        failures.push(...sockets.injectedInHandshake().map(moveOf("fail")));
        continue;
      }
      const mayFail = call.call !== abandoned && isHeard && isFirstOfConnection(calls, at);
      if (mayFail && call.request.isHttp) {
        failures.push(...http.injected(call).map(moveOf("fail")));
        if (call.target >= storeCount) afterCrash.push(...http.afterCrash(call).map(moveOf("answer")));
      } else if (mayFail) failures.push(new Move("fail", this, call));
      // Like a `disconnect`, the end of a stream follows the immediates that the poll phase has queued.
      if (mayFail && call.request.connection && !loop.isPolling)
        failures.push(...sockets.injected(call).map(moveOf("fail")));
      if (call.phase === "accepted" || !isNext(calls, at, this.#setting.isOrdered)) continue;
      // A call with a callback needs its caller.
      const isFree = call.phase !== "answered" && !call.request.hasCallback;
      if (isFree || (isHeard && call.call !== abandoned))
        regular.push(new Move(call.phase === "answered" ? "answer" : "arrive", this, call));
      const mayBeLost = call.phase === "closing" ? call.damage === "fail" : !call.request.connection;
      if (call.call === abandoned && mayBeLost) regular.push(new Move("lose", this, call));
    }
    regular.push(...afterCrash);
    const firing = (kind: NodeMove["kind"], id: number | undefined) =>
      id === undefined ? noMoves : [new Move(kind, this, undefined, id)];
    if (loop.checking === 0) regular.push(...loop.tasks.flatMap((task) => firing("task", task)));
    // Node emits `close` only after the immediates that its poll phase has queued.
    if (!loop.isPolling) regular.push(...this.disconnectsOf({ ended, loop }));
    // A node that has finished its work and serves no calls is not started again.
    const mayCrash = state.status !== "new" && (state.status !== "returned" || state.isAlive);
    return {
      regular,
      failures,
      timer: firing("timer", loop.timers[0]?.timer),
      immediate: firing("immediate", loop.immediates[0]),
      crash: mayCrash ? [new Move("crash", this)] : noMoves,
      mayBeHeld: calls.some(({ target, request }) => target >= storeCount || request.connection),
    };
  }

  #idOf({ local, incarnation, calls: unsorted, ended, loop, delay, refused }: Contents): number {
    const calls = inCanonicalOrder(unsorted, this.#setting.isOrdered);
    let key = `${local} ${incarnation} ${delay}`;
    if (refused) key += ` down ${refused.join(" ")}`;
    for (const call of calls) key += `,${keyOfCall(call)}`;
    for (const connection of ended) key += `!${connection}`;
    key += keyOfLoop(loop);
    return this.#values.idOf(key, () => ({
      local,
      incarnation,
      calls,
      ended,
      loop,
      delay,
      refused,
      state: this.table.state(local),
      due: dueOf(loop),
      timerAt: firstTimerAt(loop),
      view: -1,
      moves: undefined,
      requests: undefined,
      edited: undefined,
    }));
  }
}
