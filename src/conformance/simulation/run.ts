/**
 * One simulated run: all nodes and clients of a protocol in one process, in virtual time. The seed and the plan
 * determine everything that happens, so a run that exposes a bug can be reproduced. The run ends at the first
 * violation.
 */

import { createTraceLog, type OperationLine, type TraceLog } from "../../base/log/index.ts";
import { type Pausable, runToEnd } from "../../base/row-search/index.ts";
import { noticeName } from "../../language/ir/index.ts";
import { processesOf, withByzantineImplementation } from "../compare/index.ts";
import {
  type Call,
  clientMessageOf,
  clientObjectOf,
  type Membership,
  outputViolationOf,
} from "../protocol/definition/index.ts";
import { ImplementationError, type Outgoing, type TypedData, viewOf, waitOf } from "../protocol/runtime/index.ts";
import { ClientNetwork } from "./client-network.ts";
import { ClientTracer } from "./client-tracer.ts";
import { Clients, type Connection } from "./clients.ts";
import { EventLog, type RunEvent } from "./event-log.ts";
import { EventQueue } from "./event-queue.ts";
import { detectFailures } from "./failure-detectors.ts";
import { createFaultInjector } from "./fault-injector.ts";
import { GoalSeeker } from "./goal-seeker.ts";
import { checkOperations, type TimedOperation } from "./history.ts";
import { InvariantChecker } from "./invariant-checker.ts";
import { longTimerWarning, untracedTimerWarning } from "./long-timers.ts";
import { MembershipChanger } from "./membership-changer.ts";
import { type FaultInjector, scheduleFaults } from "./planned-faults.ts";
import { createRandom, type Random } from "./random.ts";
import { longestFaultPhase, paceOf, type RunPlan, shortestFaultPhase } from "./run-plan.ts";
import type { RunSettings, SimulatedRun, SimulationConfig } from "./run-types.ts";
import { type InFlight, SimulatedNetwork } from "./simulated-network.ts";
import { type NodeEnvironment, SimulatedNode } from "./simulated-node.ts";
import { Activity } from "./taken-actions.ts";

/** The time, in milliseconds at a scale of 1, that a run has after the fault phase to finish all outstanding work. */
const faultFreePhaseLength = 7000;
export const maxRunSteps = 200_000;
/** The maximum number of scheduled events for which a finished run waits for its long timers. */
const maxWaitingEvents = 20_000;
/** The length of the chain of messages that such a run follows after its last long timer. */
const hopsAfterTimer = 10;
/** In a run with crashes but without message loss, the fraction of the calls with a late write that a crash interrupts. */
const tearFraction = 0.2;
const inputInterval = [1, 400] as const;

/** Starts a run that yields after each event. */
export const startRun = (config: SimulationConfig, settings: RunSettings): Pausable<SimulatedRun> =>
  new Simulation(config, settings).run();

export const runOnce = (config: SimulationConfig, settings: RunSettings): SimulatedRun =>
  runToEnd(startRun(config, settings));

class Simulation implements NodeEnvironment {
  log: TraceLog | undefined;
  readonly sources: NodeEnvironment["sources"];
  #clientTracer: ClientTracer | undefined;
  readonly #config: SimulationConfig;
  readonly #plan: RunPlan;
  readonly #maxEvents: number | undefined;
  readonly #eventQueue = new EventQueue();
  readonly #random: Random;
  #injector: FaultInjector | undefined;
  readonly #nodes: readonly SimulatedNode[];
  /** Nodes by process name. A node may implement several processes. */
  readonly #nodesByName: ReadonlyMap<string, SimulatedNode>;
  readonly #network: SimulatedNetwork;
  readonly #clientNetwork: ClientNetwork;
  readonly #clients: Clients;
  readonly #connection: Connection;
  #changer: MembershipChanger | undefined;
  readonly #goal: GoalSeeker;
  readonly #checker: InvariantChecker;
  readonly #eventLog = new EventLog();
  readonly #operations: TimedOperation[] = [];
  /** What clients have sent and received. Recorded only for `output` checks. */
  readonly #clientMessages: { readonly requests: object[]; readonly responses: object[] } | undefined;
  /** The node that most recently sent a message on its own initiative. */
  #driver: string | undefined;
  /** The number of the event that sent the reply being delivered to a client. */
  #replyCause: number | undefined;
  readonly #downFor = new Map<string, number>();
  readonly #activity = new Activity();
  #steps = 0;
  /** The time of the latest step, and the number of steps before that time. */
  #atOnce = { time: -1, steps: 0 };
  #longestWait = 0;
  #traceEnd = Number.POSITIVE_INFINITY;

  constructor(config: SimulationConfig, { seed, plan, write, maxEvents }: RunSettings) {
    const { protocol, enabledFaults, scale, queues } = config;
    this.#config = config;
    this.#plan = plan;
    this.#maxEvents = maxEvents;
    this.#clientMessages = protocol.output && { requests: [], responses: [] };
    const random = createRandom(seed + plan.variant * 2 ** 40);
    const [networkRandom, clientRandom, otherRandom] = [random.fork(), random.fork(), random.fork()];
    this.#random = otherRandom;
    this.sources = { now: () => Math.floor(this.now()), random: random.fork().fraction };
    const { liars } = plan;
    const byzantine = config.nodes.flatMap(({ me }) => (this.#isByzantine(me.name) ? processesOf(me) : []));
    const nodePlans = config.nodes.map((node) =>
      this.#isByzantine(node.me.name) ? withByzantineImplementation(node, protocol, liars![node.me.name]!) : node,
    );
    const header = liars ? { ...config.header, byzantine } : config.header;
    this.log = write && createTraceLog(header, (line) => write(line, this.#eventLog.last));
    this.#checker = new InvariantChecker(protocol, config.parameters, () => this.#eventQueue.now);
    const [first] = config.nodes;
    if (this.log && first && config.tracesClients)
      this.#clientTracer = new ClientTracer(this.log, config.header.nodes, first.names.messages);
    const processes = this.#clientTracer?.names;
    this.#nodes = nodePlans.map(
      (node) => new SimulatedNode(processes ? { ...node, names: { ...node.names, processes } } : node, this),
    );
    this.#nodesByName = new Map(
      this.#nodes.flatMap((node) => Object.values(node.plan.me.names).map((name) => [name, node] as const)),
    );
    this.#network = new SimulatedNetwork({
      eventQueue: this.#eventQueue,
      random: networkRandom,
      plan,
      enabledFaults,
      isFaultPhase: () => this.#isFaultPhase,
      hasNode: (name) => this.#nodesByName.has(name),
      condition: (name) => this.#node(name).condition,
      queueOf: (type) => queues.get(type),
      deliver: (message) => this.#deliver(message),
      lost: (message) => this.lost(message),
      eventLog: this.#eventLog,
      duplicated: (message) =>
        this.log?.fault({ fault: "duplication", msg: viewOf(message, this.#config.protocol.messages) }),
    });
    this.#clientNetwork = new ClientNetwork({
      eventQueue: this.#eventQueue,
      eventLog: this.#eventLog,
      random: this.#random,
      plan,
      enabledFaults,
      isFaultPhase: () => this.#isFaultPhase,
      nodeOf: (name) => this.#node(name),
      tracer: () => this.#clientTracer,
    });
    const connection = {
      eventQueue: this.#eventQueue,
      nodes: config.nodes[0]?.me.nodes ?? {},
      parameters: config.parameters,
      recipients: this.#nodes.map(({ name }) => name),
      ask: (outgoing: Outgoing) => this.#ask(outgoing),
      record: (line: OperationLine) => this.#recordOperation(line),
    };
    this.#connection = connection;
    this.#clients = new Clients(
      protocol,
      clientObjectOf(protocol, config.specification),
      plan,
      clientRandom,
      connection,
    );
    const pace = paceOf(scale, protocol.longestDelay);
    this.#goal = new GoalSeeker(protocol.goal, pace, { ...connection, members: config.nodes.map(({ me }) => me) });
  }

  *run(): Pausable<SimulatedRun> {
    const plan = this.#plan;
    const eventQueue = this.#eventQueue;
    const config = this.#config;
    const checker = this.#checker;
    const isPrefix = this.#maxEvents !== undefined;
    let isCutShort = false;
    let isUnfinished = false;
    try {
      for (const node of this.#nodes) this.#begin(node, "start");
      this.#scheduleAllFaults();
      detectFailures(this.#nodes, {
        eventQueue,
        random: this.#random,
        network: this.#network,
        enabledFaults: config.enabledFaults,
      });
      this.#clients.begin();
      if (!config.protocol.workload) for (const node of this.#nodes) this.#scheduleInputs(node);
      if (config.tracesClients) eventQueue.after(plan.calm, () => this.#limitTrace());
      const phaseLength = faultFreePhaseLength * config.scale;
      let end = plan.calm + phaseLength;
      if (config.protocol.membership && plan.changes) {
        // The goal gets a phase of its own, after the one in which the initial members return.
        const deadline = end;
        end += phaseLength;
        this.#changer = this.#createChanger(config.protocol.membership);
        this.#changer.begin(deadline, () => {
          end = eventQueue.now + phaseLength;
          this.#goal.begin();
        });
      } else eventQueue.after(plan.calm, () => this.#goal.begin());
      while (!checker.violation && !this.#isDone && !isCutShort && eventQueue.runNext(end)) {
        isCutShort = this.#steps > maxRunSteps;
        yield;
      }
      const missing = checker.violation || isCutShort || isPrefix ? undefined : this.#goal.missing(checker.states);
      if (missing !== undefined) checker.recordViolation("goal", "goal", missing, []);
      if (config.protocol.output && !checker.violation && !isCutShort && !isPrefix) {
        isUnfinished = !this.#isSettled;
        if (!isUnfinished) this.#checkOutput();
      }
      if (!isCutShort) yield* this.#awaitLongTimers();
    } catch (problem) {
      if (!(problem instanceof ImplementationError)) throw problem;
      checker.recordError(problem, [this.#eventLog.last]);
    }
    this.#endTrace();
    const history = isPrefix ? {} : this.#checkHistory();
    const { violation } = checker;
    // These violations involve all nodes.
    const isOfAll = violation?.kind === "goal" || violation?.kind === "output" || violation?.kind === "property";
    const last = isOfAll ? this.#nodes.flatMap(({ name }) => this.#eventLog.lastOf(name) ?? []) : [];
    return {
      ...(violation ? { violation: { ...violation, about: [...violation.about, ...last] } } : {}),
      ...history,
      isCutShort,
      isStalled: isCutShort && this.#atOnce.steps < maxRunSteps / 2,
      isUnfinished,
      isActive: this.#activity.isActive,
      expectsAnswer: this.#clients.expectsAnswer,
      isAnswered: this.#clients.isAnswered,
      reads: this.#clients.reads,
      readResults: this.#clients.readResults,
      taken: [...this.#activity.taken],
      eventLog: this.#eventLog,
      steps: this.#steps,
      operations: this.#operations.filter(({ line }) => line.operation === "invoke").length,
      changes: this.#changer?.completed ?? 0,
      time: eventQueue.now,
      longestWait: this.#longestWait,
      traceEnd: this.#traceEnd,
    };
  }

  /**
   * Continues a finished run until the timers that outlast a fault phase have expired and their messages have arrived,
   * since otherwise no run might test them. This follows the goal and the final output, which such a timer may undo, as
   * the end of a session does.
   */
  *#awaitLongTimers(): Pausable<void> {
    const { warn } = this.#config;
    const timers = this.#timersLongerThan(shortestFaultPhase);
    if (timers.length === 0) return;
    let end = Number.POSITIVE_INFINITY;
    for (let events = 0; !this.#checker.violation && !this.#isLongEnough; events++) {
      const timer = timers.find(({ isRunning }) => isRunning());
      if (!timer) end = Math.min(end, this.#eventQueue.now + hopsAfterTimer * this.#plan.latency);
      if (events === maxWaitingEvents) return timer && warn?.(longTimerWarning(timer.type));
      if (!this.#eventQueue.runNext(end)) return;
      yield;
    }
  }

  /** Returns the running timers that may outlast a fault phase, given its length at a scale of 1. */
  #timersLongerThan(phaseLength: number): SimulatedNode["timers"] {
    const { protocol, scale } = this.#config;
    const length = phaseLength * paceOf(scale, protocol.longestDelay);
    return this.#nodes.flatMap((node) => node.timers).filter(({ maxDelay }) => maxDelay > length);
  }

  /**
   * Ends a trace that includes the clients with the fault phase, unless it has to show a long timer. It always ends
   * before the goal's requests: their client retries without waiting for replies, which the model may not allow.
   */
  #limitTrace(): void {
    const { protocol, warn } = this.#config;
    if (!protocol.goal?.requests?.length && this.#timersLongerThan(shortestFaultPhase).length > 0) return;
    if (this.log) for (const { type } of this.#timersLongerThan(longestFaultPhase)) warn?.(untracedTimerWarning(type));
    this.#traceEnd = this.#plan.calm;
    this.#endTrace();
  }

  #endTrace(): void {
    this.log?.end();
    this.log = undefined;
    this.#clientTracer = undefined;
  }

  get #isLongEnough(): boolean {
    return this.#maxEvents !== undefined && this.#eventLog.last >= this.#maxEvents;
  }

  /** Whether the run can stop because it is long enough, or because no later event could reveal anything. */
  get #isDone(): boolean {
    if (this.#isLongEnough) return true;
    if (this.#changer?.isDone === false) return false;
    return !this.#isFaultPhase && this.#isSettled && this.#goal.isReached(this.#checker.states);
  }

  /** Whether all clients are done. `output` checks also need the final state of every node that will restart. */
  get #isSettled(): boolean {
    const { protocol, enabledFaults } = this.#config;
    const willRestart = ({ name, condition }: SimulatedNode) => condition === "down" && enabledFaults.restart.has(name);
    return this.#clients.areDone && !(protocol.output && this.#nodes.some(willRestart));
  }

  #checkOutput(): void {
    const { protocol, parameters } = this.#config;
    const run = { states: this.#checker.states, parameters, ...this.#clientMessages!, hasAllMessages: true };
    const wrong = outputViolationOf(protocol.output, run);
    const lastOperation = this.#operations.slice(-1).map(({ eventNumber }) => eventNumber);
    if (wrong) this.#checker.recordViolation("output", wrong.rule, wrong.why, lastOperation);
  }

  #checkHistory(): Pick<SimulatedRun, "history" | "isUndecided"> {
    const { protocol, specification, parameters } = this.#config;
    if (this.#checker.violation || !specification || protocol.linearizable?.(parameters) === false) return {};
    const fault = checkOperations(specification, this.#operations, this.#config.warn);
    if (typeof fault === "string") return { isUndecided: fault === "unknown" };
    this.#checker.recordViolation("history", specification.name, fault.why, fault.about, fault.at);
    return { history: fault };
  }

  // ------------------------------------------------------------------------------------------------------- nodes

  recordEvent(node: SimulatedNode, what: RunEvent["what"], cause?: number): RunEvent {
    const { now } = this.#eventQueue;
    if (this.#atOnce.time !== now) this.#atOnce = { time: now, steps: this.#steps };
    this.#steps++;
    return this.#eventLog.record(now, node.name, what, cause);
  }

  stepped(node: SimulatedNode, event: RunEvent): void {
    const { what, sent, number } = event;
    if (what.kind !== "step" || this.#isByzantine(node.name)) return;
    if (sent.length > 0 && !what.isMessage && what.call.input.from === node.name) this.#driver = node.name;
    this.#activity.record(what.call, sent.length > 0, this.#config.actionKeys.get(node.name));
    if (sent.length > 0) this.#config.watchSends?.(node.processes, what.call as Call);
    this.#checker.stepped(what.call, number);
  }

  /** A plan has crashes within a step only if messages may be lost, so other models get those that lose none. */
  mayTear(node: SimulatedNode, effects: number): void {
    if (this.#config.enabledFaults.loss || !this.#isFaultPhase) return;
    const crash = this.#plan.faults.find(({ kind }) => kind === "crash");
    if (crash && this.#random.chance(tearFraction)) this.#injector?.crashMidStep(node.name, effects, crash.lasts);
  }

  modified(node: SimulatedNode, { type }: TypedData, what: "variable" | "disk"): void {
    if (this.#isByzantine(node.name)) return;
    const effect =
      what === "disk" ? "that change survives a crash even if it is not stored" : "validation cannot see that change";
    this.#config.warn?.({
      rule: "incomplete-simulation",
      call: `step ${type}`,
      message: `\`step\` modifies its state in place on \`${type}\`, and ${effect}`,
      hint: "return a new state, and copy each list or object that changes",
    });
  }

  crashed(node: SimulatedNode): void {
    node.isPaused = false;
    this.#checker.down(node.name);
    this.#eventLog.record(this.#eventQueue.now, node.name, { kind: "fault", fault: "crash" });
    if (this.#config.enabledFaults.restart.has(node.name))
      this.#eventQueue.after(this.#downFor.get(node.name) ?? 0, () => {
        if (node.condition === "down") this.#begin(node, "restart");
      });
  }

  send(outgoing: Outgoing, { number: cause, who }: RunEvent): void {
    if (this.#nodesByName.has(outgoing.to)) {
      this.#network.send({ clock: this.log?.clockOf(who), cause, to: outgoing.to, message: outgoing.message });
      return;
    }
    this.#clientNetwork.sendReply(outgoing, this.log?.clockOf(who) ?? {}, () => {
      this.#replyCause = cause;
      if (this.#changer?.hasName(outgoing.to)) this.#changer.receive(outgoing);
      else {
        this.#clientMessages?.responses.push(clientMessageOf(outgoing));
        if (!this.#clients.receive(outgoing) && !this.#isByzantine(who)) this.#goal.receive(outgoing);
      }
      this.#replyCause = undefined;
    });
  }

  #deliver(flight: InFlight): void {
    const node = this.#node(flight.to);
    const isSeveral = node.plan.names.parts.length > 1;
    node.take(isSeveral ? Object.assign({}, flight.message, { to: flight.to }) : flight.message, flight);
  }

  startTimer(node: string, after: unknown, runOut: () => boolean): number {
    const [from, to] = waitOf(after, this.#config.protocol.waits);
    this.#longestWait = Math.max(this.#longestWait, to);
    const ring = () => {
      if (runOut()) this.#eventQueue.after(20, ring);
    };
    const wait = this.#random.between(from, to);
    this.#eventQueue.after(wait + Math.floor(wait * (this.#plan.drift?.[node] ?? 0)), ring);
    return to;
  }

  now = (): number => this.#eventQueue.now;

  lost(message: Outgoing): void {
    const { type, from } = message.message;
    // A crash cannot lose the notice of a reset: the node gets it after its restart.
    if (type === noticeName && this.#config.enabledFaults.notified.has(message.to))
      this.#network.notify(from, message.to);
    else if (this.#nodesByName.has(message.to))
      this.log?.fault({ fault: "loss", msg: viewOf(message, this.#config.protocol.messages) });
    else this.#clientTracer?.traceFault("loss", message);
  }

  mayLoseHeld(type: string, isUnhandled: boolean): boolean {
    // A lost message that the trace does not show would block its queue.
    return this.#config.enabledFaults.loses(type) && (isUnhandled || !this.#config.queues.has(type));
  }

  #begin(node: SimulatedNode, type: "start" | "restart"): void {
    const memory = node.recover();
    if (!this.#isByzantine(node.name)) this.#checker.recovered(node.plan.me, memory, this.#eventLog.last);
    node.take({ type, from: node.name });
  }

  /** Byzantine nodes are exempt from the rules and, as in the model, from other faults. */
  #isByzantine = (name: string): boolean => this.#plan.liars?.[name] !== undefined;

  #node(name: string): SimulatedNode {
    const node = this.#nodesByName.get(name);
    if (!node) throw new ImplementationError(`there is no node ${name}`);
    return node;
  }

  // ----------------------------------------------------------------------------------------------------- clients

  /** Its commands appear in reports, but are no part of the history or the final output. */
  #createChanger(membership: Membership): MembershipChanger {
    return new MembershipChanger(membership, this.#plan, this.#random.fork(), {
      ...this.#connection,
      ask: (outgoing) => this.#clientNetwork.sendRequest(outgoing),
      record: (line) => this.#recordClientEvent(line),
    });
  }

  #ask(outgoing: Outgoing): void {
    this.#clientMessages?.requests.push(clientMessageOf(outgoing));
    this.#clientNetwork.sendRequest(outgoing);
  }

  #recordClientEvent(line: OperationLine): RunEvent {
    return this.#eventLog.record(this.#eventQueue.now, line.client, { kind: "client", line }, this.#replyCause);
  }

  #recordOperation(line: OperationLine): void {
    const { now } = this.#eventQueue;
    const event = this.#recordClientEvent(line);
    this.#operations.push({ line, at: now, eventNumber: event.number });
    this.log?.operation({ ...line, ts: [now, now] });
  }

  /** Schedules random inputs for a node, except those that the code triggers with its own timers. */
  #scheduleInputs(node: SimulatedNode): void {
    const [from, to] = inputInterval;
    this.#eventQueue.after(this.#random.between(from, to * this.#config.scale), () => {
      if (!this.#isFaultPhase) return;
      const inputs = this.#config.inputs(node.name).filter(({ type }) => !node.timed.has(type));
      if (node.condition === "up" && inputs.length > 0) {
        const message = this.#random.pick(inputs);
        this.#clientMessages?.requests.push({ from: "client", ...message, to: node.name });
        node.take(message);
      }
      this.#scheduleInputs(node);
    });
  }

  // ------------------------------------------------------------------------------------------------------ faults

  get #isFaultPhase(): boolean {
    return this.#eventQueue.now < this.#plan.calm;
  }

  #scheduleAllFaults(): void {
    const injector = createFaultInjector({
      environment: this,
      nodes: this.#nodes,
      nodesByName: this.#nodesByName,
      network: this.#network,
      eventLog: this.#eventLog,
      enabledFaults: this.#config.enabledFaults,
      downFor: this.#downFor,
      nodeOf: (name) => this.#node(name),
      isByzantine: this.#isByzantine,
      driver: () => this.#driver,
      isFaultPhase: () => this.#isFaultPhase,
    });
    this.#injector = injector;
    scheduleFaults(this.#plan.faults, this.#eventQueue, injector);
    this.#eventQueue.after(this.#plan.calm, () => {
      for (const node of this.#nodes) node.crashAfter = undefined;
    });
  }
}
