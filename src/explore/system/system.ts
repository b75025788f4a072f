/**
 * Builds the stores and nodes into a transition system over rows of integers. `enabled` lists the moves of a row, and
 * `transitions` makes them. A table that lacks an entry runs the user's code, so use a system only inside a turn of the runtime.
 */
import { Interner } from "../../base/row-search/index.ts";
import { wireProtocols } from "../databases/index.ts";
import { type Failure, Violations } from "../outcome/violations.ts";
import { encode, type HttpHosts, hasCallback, NodeTable } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import { type Learned, makesWholeRuns, type SearchPlan } from "../scenario/search-plan.ts";
import type { UserCode } from "../scenario/user-code.ts";
import { ServerTable } from "../servers/index.ts";
import { type Answer, type Request, StoreTable } from "../stores/index.ts";
import { Clock } from "./clock.ts";
import { MemberDirectory } from "./directory.ts";
import { Effects } from "./effects.ts";
import { EnabledMoves } from "./enabled-moves.ts";
import { HttpFailures } from "./http-failures.ts";
import { Leases } from "./leases.ts";
import type { CallerEdit } from "./moves.ts";
import { type ColumnSetting, NodeColumn } from "./node-column.ts";
import { Outages } from "./outages.ts";
import { Pauses } from "./pauses.ts";
import type { NumberedAnswer } from "./pending-calls.ts";
import { Reductions } from "./reductions.ts";
import { columns, type Row } from "./rows.ts";
import { ServerScheduling } from "./server-scheduling.ts";
import { SocketFailures } from "./socket-failures.ts";
import { Stages } from "./stages.ts";
import { StoredDeadlines } from "./stored-deadlines.ts";
import { SystemFacts } from "./system-facts.ts";
import { Traffic } from "./traffic.ts";
import { Transitions } from "./transitions.ts";

/** The number of a node's steps in which a search with faults finds the lines of statements. */
const rankedSteps = 300;

const connectionReset = (): Error => Object.assign(new Error("connection reset"), { code: "ECONNRESET" });

export interface SystemOptions {
  readonly code: UserCode;
  readonly plan: SearchPlan;
  readonly learned: Learned;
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
  readonly transitions: Transitions;
  readonly facts = new SystemFacts();
  readonly requests = new Interner<Request>();
  readonly #answers = new Interner<NumberedAnswer>();
  readonly #directory: MemberDirectory;
  readonly #hosts: HttpHosts;

  constructor(settings: Settings, options: SystemOptions) {
    const { stores, nodes, ordered, random } = settings;
    const { code, plan, minDelay, seed } = options;
    const repeatedSteps = options.isTested || code.servers.size > 0 ? 0 : undefined;
    this.#hosts = code.runtime.hosts;
    this.transitions = new Transitions(this, settings.faults.late);
    this.names = [...stores.keys(), ...nodes.keys()];
    this.traffic = new Traffic(stores.keys());
    this.width = columns.actors + this.names.length;
    this.failure = this.answerOf({ ok: false, value: encode(connectionReset()) });
    this.http = new HttpFailures(settings.refusals, (answer) => this.answerOf(answer));
    const reductions = new Reductions(settings, plan, options.learned, options.isReduced);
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
      caughtAssertions: this.facts.caughtAssertions,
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
        (answer) => this.answerOf(answer),
      ),
      traffic: this.traffic,
      ownTimers: this.facts.ownTimers,
      requestOf: ({ method, args, connection, isHttp }) =>
        this.requests.intern(`${isHttp ? "http " : ""}${args}${method}`, (id) => ({
          id,
          method,
          args,
          connection,
          isHttp,
          hasCallback: !connection && hasCallback(args),
        })),
      answerOf: (answer) => this.answerOf(answer),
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
      makesWholeRuns: () => makesWholeRuns(options) || options.findsLines,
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
    this.deadlines = new StoredDeadlines(this.stores, settings, () => this.stages?.prepared ?? initialRow);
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

  /** The initial row. */
  newRow(): Row {
    return new Int32Array(this.width);
  }

  timeOf(row: Row): number {
    return this.clock.timeOf(row);
  }

  /** Undefined for a store. */
  nodeAt(index: number): NodeColumn | undefined {
    return index < this.stores.length ? undefined : this.nodes[index - this.stores.length];
  }

  /** A store, or what a node's function has returned. */
  viewOf(row: Row, index: number): unknown {
    const node = this.nodeAt(index);
    if (node) return node.table.viewSync(node.valueIn(row).local).value;
    return this.stores[index]!.view(row[columns.actors + index]!, this.timeOf(row));
  }

  /** Equal for two rows only if their views are. */
  viewIdOf(row: Row, index: number): number {
    const node = this.nodeAt(index);
    if (!node)
      return (
        this.servers[index]?.viewId(row[columns.actors + index]!, this.timeOf(row)) ?? row[columns.actors + index]!
      );
    const value = node.valueIn(row);
    if (value.view < 0) value.view = node.table.viewSync(value.local).id;
    return value.view;
  }

  /** The failure of the step that led to a row. */
  failureOf(row: Row): Failure | undefined {
    return this.violations.at(row[columns.violation]!);
  }

  answerOf({ ok, value, isPartial }: Answer): NumberedAnswer {
    return this.#answers.intern(`${isPartial ? "part" : Number(ok)}${value}`, (id) => ({ id, ok, value, isPartial }));
  }
}
