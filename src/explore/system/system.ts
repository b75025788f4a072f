/**
 * The stores and nodes as a transition system over rows of integers. It defines where the moves of `enabled-moves.ts`
 * lead. A table that lacks an entry runs the user's code, so all of this must be called inside a turn of the runtime.
 */
import { Interner } from "../../base/row-search/index.ts";
import { wireProtocols } from "../databases/index.ts";
import { assertionIn, type Failure, resemblesAssertion, Violations } from "../outcome/violations.ts";
import { encode, type HttpHosts, hasCallback, NodeTable } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { SearchPlan } from "../scenario/search-plan.ts";
import type { UserCode } from "../scenario/user-code.ts";
import { ServerTable } from "../servers/index.ts";
import { type Answer, type Request, type StoreStep, StoreTable, UnexplorableError } from "../stores/index.ts";
import { Clock } from "./clock.ts";
import { MemberDirectory } from "./directory.ts";
import { Effects } from "./effects.ts";
import { EnabledMoves } from "./enabled-moves.ts";
import { HttpFailures } from "./http-failures.ts";
import { Leases } from "./leases.ts";
import type { CallerEdit, NodeStep } from "./moves.ts";
import { type ColumnSetting, type ColumnValue, NodeColumn, type NodeMove } from "./node-column.ts";
import { Outages } from "./outages.ts";
import { Pauses } from "./pauses.ts";
import type { NumberedAnswer } from "./pending-calls.ts";
import { Reductions } from "./reductions.ts";
import { columns, type Row } from "./rows.ts";
import { ServerScheduling } from "./server-scheduling.ts";
import { slowOutcomes } from "./slow-waits.ts";
import { SocketFailures } from "./socket-failures.ts";
import { Stages } from "./stages.ts";
import { StoredDeadlines } from "./stored-deadlines.ts";
import { isPromptTimer } from "./timer-keys.ts";
import { Traffic } from "./traffic.ts";

/** A store's step, with what the search derives from it. */
interface StoreEntry extends StoreStep {
  readonly answer: NumberedAnswer;
  readonly violation: number;
}

/** The number of a node's steps in which a search with faults finds the lines of statements. */
const rankedSteps = 300;

const hasWaits = ({ openings }: NodeStep): boolean => openings.length > 0;

const connectionReset = (): Error => Object.assign(new Error("connection reset"), { code: "ECONNRESET" });

export interface SystemOptions {
  readonly code: UserCode;
  readonly plan: SearchPlan;
  /** Whether equivalent states are merged. A single run gains nothing from that. */
  readonly isReduced: boolean;
  /** The milliseconds that a timeout of 0 takes. */
  readonly minDelay: number;
  /** Whether an earlier system has already tested the nodes for nondeterminism. Their steps are then only sampled. */
  readonly isTested: boolean;
  /** Whether to find the user's line for each statement, for a trace. */
  readonly findsLines: boolean;
  /** Whether it lacks the moves with `isAdded`. */
  readonly omitsAdded: boolean;
  /** Selects the random values of the nodes. */
  readonly seed: number;
}

export class System {
  /** The stores, followed by the nodes. */
  readonly names: readonly string[];
  readonly stores: readonly (StoreTable | ServerTable)[];
  /** The stores that are servers, at the same indexes. */
  readonly servers: readonly (ServerTable | undefined)[];
  readonly hasServers: boolean;
  /** Undefined without servers. */
  readonly scheduling: ServerScheduling | undefined;
  readonly nodes: readonly NodeColumn[];
  readonly clock: Clock;
  readonly deadlines: StoredDeadlines;
  readonly leases: Leases;
  readonly outages: Outages;
  readonly pauses: Pauses;
  readonly enabled: EnabledMoves;
  /** Both are set if the system was derived from `operations`. */
  readonly stages: Stages | undefined;
  readonly effects: Effects | undefined;
  readonly reductions: Reductions;
  readonly traffic: Traffic;
  readonly width: number;
  readonly violations = new Violations();
  readonly failure: NumberedAnswer;
  readonly http: HttpFailures;
  readonly omitsAdded: boolean;
  /** Whether connecting is a call only so that `fail` can break a handshake. */
  readonly connectsForFail: boolean;
  /** The node's step in the last move that `apply` made, if a node ran. */
  lastStep: NodeStep | undefined;
  /** How many outcomes of that move have a slow wait. They follow the others. */
  lastSlowCount = 0;
  /** The first node that could get another input during a short wait. */
  overtakenNode: string | undefined;
  /** The store's step in the last move that `apply` made, if a call reached a store. */
  lastStoreStep: StoreStep | undefined;
  /** The kinds of moves that were made, and the errors of stores that look like bugs. */
  readonly made = { arrive: false, timer: false, crash: false, fail: false, late: false, outage: false, pause: false };
  hasStoreReadClock = false;
  readonly suspectErrors = new Map<string, unknown>();
  /** For each store and service, an error of a method that only resembles a failed assertion. */
  readonly caughtAssertions = new Map<string, unknown>();
  readonly #answers = new Interner<NumberedAnswer>();
  readonly #storeEntries = new Map<StoreStep, StoreEntry>();
  readonly #directory: MemberDirectory;
  readonly #hosts: HttpHosts;
  readonly #maxLate: number;
  readonly #requests = new Interner<Request>();

  constructor(settings: Settings, options: SystemOptions) {
    const { stores, nodes, ordered, random } = settings;
    const { code, plan, minDelay, seed } = options;
    const repeatedSteps = options.isTested || code.servers.size > 0 ? 0 : undefined;
    this.#hosts = code.runtime.hosts;
    this.#maxLate = settings.faults.late;
    this.names = [...stores.keys(), ...nodes.keys()];
    this.traffic = new Traffic(stores.keys());
    this.width = columns.actors + this.names.length;
    this.failure = this.#answerOf({ ok: false, value: encode(connectionReset()) });
    this.http = new HttpFailures(settings.refusals, (answer) => this.#answerOf(answer));
    const reductions = new Reductions(settings, plan, options.isReduced);
    this.reductions = reductions;
    const context = {
      atomic: code.atomic,
      orders: reductions.orders,
      prototypeOf: (key: string) => code.classes?.prototypeOf(key),
    };
    this.stores = [...stores].map(([name, store]) => {
      const server = code.servers.get(name);
      return server
        ? new ServerTable(server, options.isReduced, seed, code.runtime)
        : new StoreTable(name, store, code.storeScopes.get(name)!, context);
    });
    this.servers = this.stores.map((store) => (store instanceof ServerTable ? store : undefined));
    this.hasServers = code.servers.size > 0;
    // A retry case of `operations` starts the operation again, whatever its error is.
    this.omitsAdded = options.omitsAdded || settings.staging?.isRetry === true;
    this.connectsForFail = this.hasServers && settings.faults.fail > 0 && !settings.faults.outage && !this.omitsAdded;
    const objects = this.stores.filter((store) => store instanceof StoreTable);
    this.#directory = new MemberDirectory(objects);
    for (const [at, store] of objects.entries())
      for (const other of objects.slice(0, at)) store.checkDisjointFrom(other);
    const setting: ColumnSetting = {
      caughtAssertions: this.caughtAssertions,
      isOrdered: ordered,
      storeCount: stores.size,
      minDelay,
      random,
      indexes: new Map(this.names.map((name, index) => [name, index])),
      edits: new Interner<CallerEdit>(),
      failure: this.failure,
      http: this.http,
      sockets: new SocketFailures(
        this.servers.map((server) => server && wireProtocols[server.search.server.kind]),
        (answer) => this.#answerOf(answer),
      ),
      traffic: this.traffic,
      requestOf: ({ method, args, connection, isHttp }) =>
        this.#requests.intern(`${isHttp ? "http " : ""}${args}${method}`, (id) => ({
          id,
          method,
          args,
          connection,
          isHttp,
          hasCallback: !connection && hasCallback(args),
        })),
      answerOf: (answer) => this.#answerOf(answer),
    };
    const afterStep = () => {
      if (code.modules) code.sharedState.noteModules(code.modules.graph);
      code.sharedState.look("sample");
      if (settings.reduce !== false) code.modules?.afterStep(reductions.readsHeap);
      reductions.afterStep(this.nodes);
    };
    const common = {
      targets: this.names,
      directory: this.#directory,
      seed,
      repeatedSteps,
      makesWholeRuns: () => plan.makesWholeRuns || options.findsLines,
      afterStep,
      hasOutages: Boolean(settings.faults.outage),
      connectsForFail: this.connectsForFail,
    };
    // The order in which faults are tried depends on whose statements they hit. The first steps of a node tell that.
    const ranksFaults = this.hasServers && !options.isTested && Object.values(settings.faults).some(Boolean);
    this.nodes = [...nodes.keys()].map((name) => {
      const table: NodeTable = new NodeTable(code.runtime, {
        name,
        findsLines: () => options.findsLines || (ranksFaults && table.statistics.steps < rankedSteps),
        ...common,
        ...code.optionsOf(name),
        ...reductions.nodeOptions(),
      });
      return new NodeColumn(name, table, setting);
    });
    this.scheduling = this.hasServers ? new ServerScheduling(this.servers, this.nodes, settings) : undefined;
    this.outages = new Outages(this.servers, this.nodes, settings.refusals);
    this.pauses = new Pauses(this.servers, this.nodes, settings);
    const initialRow = this.newRow();
    this.deadlines = new StoredDeadlines(this.stores, settings, plan, () => this.stages?.prepared ?? initialRow);
    this.leases = new Leases(this, settings);
    this.clock = new Clock(this.nodes, {
      until: settings.until,
      limitsDelays: options.isReduced && !Number.isFinite(settings.until),
      isRead: plan.isClockRead,
      shiftsTime: () => reductions.shiftsTime(),
      serverDue: (row) => this.scheduling?.dueAfter(row, this.timeOf(row)) ?? Number.POSITIVE_INFINITY,
      nextExpiry: (row) => this.leases.expiryIn(row),
      dueInPause: (row) => this.enabled.dueInPause(row),
      deadlineIn: (row, now) => this.deadlines.horizonIn(row, now),
      nextLeaseEnd: (row) => this.leases.storedEndIn(row),
    });
    this.effects = settings.staging && new Effects(this, settings.staging);
    this.stages = settings.staging && new Stages(this, settings, settings.staging, code.runtime);
    this.enabled = this.stages ?? new EnabledMoves(this, settings);
  }

  /** Call it when the search has ended. Throws if the result cannot be trusted. */
  verify(): void {
    this.reductions.verify();
    this.#hosts.verify(this.names);
    for (const { name } of this.stores) this.#directory.verify(name);
    for (const { name, table } of this.nodes) if (table.sample) this.#directory.verify(name, table.sample.result);
  }

  /** The number of distinct requests that the servers have run. */
  get serverRequests(): number {
    return this.servers.reduce((sum, server) => sum + (server?.search.stepCount ?? 0), 0);
  }

  /** The number of distinct steps that stores have taken. */
  get storeSteps(): number {
    return this.#storeEntries.size;
  }

  /** The initial row. */
  newRow(): Row {
    return new Int32Array(this.width);
  }

  timeOf(row: Row): number {
    return this.clock.timeOf(row);
  }

  valueOf(row: Row, node: NodeColumn): ColumnValue {
    return node.valueIn(row);
  }

  /** Undefined for a store. */
  nodeAt(index: number): NodeColumn | undefined {
    return index < this.stores.length ? undefined : this.nodes[index - this.stores.length];
  }

  /** A store, or what a node's function has returned. */
  viewOf(row: Row, index: number): unknown {
    const node = this.nodeAt(index);
    if (node) return node.table.viewSync(this.valueOf(row, node).local).value;
    return this.stores[index]!.view(row[columns.actors + index]!, this.timeOf(row));
  }

  /** Equal for two rows only if their views are. */
  viewIdOf(row: Row, index: number): number {
    const node = this.nodeAt(index);
    if (!node)
      return (
        this.servers[index]?.viewId(row[columns.actors + index]!, this.timeOf(row)) ?? row[columns.actors + index]!
      );
    const value = this.valueOf(row, node);
    if (value.view < 0) value.view = node.table.viewSync(value.local).id;
    return value.view;
  }

  /** The failure of the step that led to a row. */
  failureOf(row: Row): Failure | undefined {
    return this.violations.at(row[columns.violation]!);
  }

  /**
   * Writes the row after a move to `target`. A move has several outcomes if it chooses `random` values or a slow
   * wait: `branch` selects one, and the result is their number.
   */
  apply(row: Row, move: NodeMove, branch: number, target: Row): number {
    target.set(row);
    this.lastStep = undefined;
    this.lastSlowCount = 0;
    this.lastStoreStep = undefined;
    const { owner, kind } = move;
    if (!owner) {
      this.#applyOwnerless(target, move);
      return 1;
    }
    const column = columns.actors + owner.index;
    const value = owner.values[row[column]!]!;
    switch (kind) {
      case "arrive": {
        this.made.arrive = true;
        const receiver = this.nodeAt(move.call!.target);
        const { request } = move.call!;
        if (request.hasCallback) return this.#callStoreWithCallback(value, move, target);
        const entry = receiver ? undefined : this.#callStore(request, move, target);
        this.effects?.addArrival(row, move, entry, target);
        if (!entry?.isBlocked) target[column] = owner.after(value, move, entry?.answer);
        return receiver ? this.#run(receiver, move, branch, target) : 1;
      }
      case "lose":
        target[column] = owner.after(value, move);
        return 1;
      case "answer": {
        this.effects?.addAnswer(move);
        const server = move.ending?.refusalLimit !== undefined && this.nodeAt(move.call!.target);
        if (server) target[columns.actors + server.index] = server.refusing(this.valueOf(row, server), owner);
        break;
      }
      case "crash": {
        this.made.crash = true;
        target[columns.crash]!++;
        target[column] = owner.after(value, move);
        const edit = owner.callerEdits.crash(value.state);
        if (edit) this.#editCallers(target, edit);
        return 1;
      }
      case "fail":
        this.made.fail = true;
        target[columns.fail]!++;
        this.http.noteFailure(move.call!, value.state);
        break;
      case "connect":
      case "refuse":
        this.outages.answerAttempt(target, move, this.timeOf(row));
        break;
      case "timer":
      case "immediate":
      case "task":
        this.made.timer = true;
        if (isPromptTimer(move, value)) this.clock.reachPromptTimer(target, value.loop.timers[0]!.due);
        break;
    }
    return this.#run(owner, move, branch, target);
  }

  #applyOwnerless(row: Row, move: NodeMove): void {
    switch (move.kind) {
      case "outage":
        this.made.outage = true;
        this.outages.begin(row, move, this.timeOf(row));
        break;
      case "freeze":
      case "resume":
        this.made.pause = true;
        this.pauses.apply(row, move, this.timeOf(row));
        break;
      case "skip":
        if (this.scheduling) this.scheduling.idleTimers.expectsPolls = true;
        for (const { node: index, timer, by } of move.shifts!) {
          const node = this.nodeAt(index)!;
          row[columns.actors + index] = node.postponed(this.valueOf(row, node), timer, by);
        }
        break;
      default:
        this.made.late ||= this.clock.isLate(move);
        if (move.kind === "defer" && row[columns.paused] === 0) row[columns.heldStarts]!++;
        else if (move.kind === "defer") this.pauses.defer(row, this.leases.deferralIn(row));
        this.clock.pass(row, move);
        this.pauses.endDeferral(row, this.timeOf(row));
    }
  }

  /** The store and the node each run the method once, with a throwaway copy of the other. */
  #callStoreWithCallback(value: ColumnValue, move: NodeMove, target: Row): number {
    const { owner } = move as NodeMove & { readonly owner: NodeColumn };
    const { target: index, call, request: given } = move.call!;
    const store = this.stores[index] as StoreTable;
    const state = target[columns.actors + index]!;
    const now = this.timeOf(target);
    const input = {
      kind: "callback",
      call,
      key: `${index} ${state} ${given.method}`,
      prepare: () => store.methodIn(state, given.method),
    } as const;
    const request = this.#requests.intern(`${owner.index} ${value.local} ${call}`, (id) => ({
      ...given,
      id,
      runInCaller: (method, time) => owner.table.tryCallback(value.local, { ...input, prepare: () => method }, time),
    }));
    const { answer } = this.#callStore(request, move, target);
    this.#takeStep(owner, owner.callbackStep(value, move, now, input, answer), target);
    return 1;
  }

  #callStore(request: Request, move: NodeMove, target: Row): StoreEntry {
    const { target: index } = move.call!;
    const store = this.stores[index]!;
    const state = target[columns.actors + index]!;
    const now = this.timeOf(target);
    let step: StoreStep;
    try {
      step = store.step(state, request, now);
    } catch (problem) {
      if (!request.connection || !(problem instanceof UnexplorableError)) throw problem;
      const made = this.valueOf(target, move.owner!).state.calls.find(({ call }) => call === move.call!.call);
      throw new UnexplorableError(problem.message, made?.site);
    }
    const entry = this.#storeEntries.get(step) ?? this.#entryOf(store, request, step);
    target[columns.actors + index] = entry.state;
    target[columns.violation] = entry.violation;
    this.lastStoreStep = step;
    return entry;
  }

  #entryOf(store: StoreTable | ServerTable, { method }: Request, step: StoreStep): StoreEntry {
    const assertion = assertionIn(store.name, step.error);
    const violation = assertion ? this.violations.idOf(assertion) : 0;
    const entry = { ...step, answer: this.#answerOf(step.answer), violation };
    this.#storeEntries.set(step, entry);
    this.hasStoreReadClock ||= step.readsClock && store instanceof StoreTable;
    if (resemblesAssertion(step.error)) this.caughtAssertions.set(store.name, step.error);
    if (/^(?:Type|Reference)Error$/.test(Object(step.error).name))
      this.suspectErrors.set(`${store.name}.${method}`, step.error);
    return entry;
  }

  #run(node: NodeColumn, move: NodeMove, branch: number, target: Row): number {
    const value = this.valueOf(target, node);
    const now = this.timeOf(target);
    const steps = node.stepsOf(value, move, now);
    const slow =
      steps.some(hasWaits) && !this.stages?.isPreparing(target, node)
        ? slowOutcomes(target, node, move, steps, {
            nodes: this.stages?.startedIn(target) ?? this.nodes,
            now,
            mayBeLate: target[columns.late]! < this.#maxLate || this.pauses.hasBudget(target),
          })
        : undefined;
    this.#takeStep(node, steps[branch] ?? node.slowStepOf(value, move, now, slow![branch - steps.length]!), target);
    this.lastSlowCount = slow?.length ?? 0;
    if (this.lastSlowCount > 0) this.overtakenNode ??= node.name;
    return steps.length + this.lastSlowCount;
  }

  #takeStep(node: NodeColumn, step: NodeStep, target: Row): void {
    target[columns.actors + node.index] = step.value;
    for (let at = 0; at < step.edits.length; at++) this.#editCallers(target, step.edits[at]!);
    if (step.failure) target[columns.violation] = this.violations.idOf(step.failure);
    this.lastStep = step;
  }

  #editCallers(row: Row, edit: CallerEdit): void {
    for (const node of this.nodes) {
      const column = columns.actors + node.index;
      row[column] = node.edited(row[column]!, edit);
    }
  }

  #answerOf({ ok, value, isPartial }: Answer): NumberedAnswer {
    return this.#answers.intern(`${isPartial ? "part" : Number(ok)}${value}`, (id) => ({ id, ok, value, isPartial }));
  }
}
