/**
 * One simulated run: all nodes and clients of a protocol in one process, in virtual time. The seed and the plan
 * determine everything that happens, so a run that exposes a bug can be reproduced. The run ends at the first
 * violation.
 */

import { createTraceLog, type HeaderLine, type OperationLine, type TraceLog } from "../../base/log/index.ts";
import type { Specification } from "../histories/index.ts";
import { corrupted, type Pausable, processesOf, runToEnd } from "../lockstep/index.ts";
import { clientObjectOf, type Me, type Protocol } from "../protocol/definition/index.ts";
import {
  Complaint,
  isSame,
  type Outgoing,
  type StepCall,
  type TypedData,
  viewOf,
  waitOf,
} from "../protocol/runtime/index.ts";
import { Agenda } from "./agenda.ts";
import { Chronicle, type Occurrence } from "./chronicle.ts";
import { Clients } from "./clients.ts";
import { detectFailures } from "./failure-detectors.ts";
import { GoalSeeker } from "./goal-seeker.ts";
import type { Hazards } from "./hazards.ts";
import { type HistoryFault, judgeOperations, type TimedOperation } from "./history.ts";
import { scheduleFaults } from "./planned-faults.ts";
import { createRandom, type Random } from "./random.ts";
import { type BrokenRule, Referee } from "./referee.ts";
import { paceOf, type RunPlan } from "./run-plan.ts";
import { type InFlight, SimulatedNetwork } from "./simulated-network.ts";
import { type NodePlan, type NodeWorld, SimulatedNode } from "./simulated-node.ts";
import { ToldClients } from "./told-clients.ts";

/** The configuration that all runs share. */
export interface Scene {
  readonly protocol: Protocol;
  /** Set if the protocol declares an `object`. */
  readonly specification?: Specification;
  readonly parameters: Me["parameters"];
  readonly nodes: readonly NodePlan[];
  readonly hazards: Hazards;
  /** The sets of nodes that may be Byzantine together, if the model has that fault. */
  readonly conspiracies?: readonly (readonly string[])[] | undefined;
  /** The protocol's time scale, relative to an election timeout of 300 ms. */
  readonly scale: number;
  /** Maps each message type whose order the model preserves to the name of its network. */
  readonly queues: ReadonlyMap<string, string>;
  /** The inputs that a node may receive at any time. Used if the protocol has no workload. */
  readonly inputs: (node: string) => readonly TypedData[];
  readonly header: HeaderLine;
  /** Whether clients are processes in the model, and therefore appear in traces. */
  readonly tellsClients: boolean;
  /** The pilot run, if a program stopped answering in it. That program is not asked again, so no other run is possible. */
  readonly silentPilot?: { readonly seed: number; readonly run: SimulatedRun };
}

export interface RunSettings {
  readonly seed: number;
  readonly plan: RunPlan;
  /** Receives the trace, line by line. */
  readonly write?: ((line: string) => void) | undefined;
}

export interface SimulatedRun {
  readonly violation?: BrokenRule;
  /** Set if the history is not linearizable. */
  readonly history?: HistoryFault;
  readonly isUndecided?: boolean;
  /** Whether the run was abandoned at `maxRunSteps`. */
  readonly isCutShort: boolean;
  /** Whether an honest node has changed its state, written or sent anything. */
  readonly isActive: boolean;
  /** Whether a client of the workload waited for an answer, and whether one got an answer that it could use. */
  readonly expectsAnswer: boolean;
  readonly isAnswered: boolean;
  readonly chronicle: Chronicle;
  /** The number of calls into the implementation. */
  readonly steps: number;
  readonly operations: number;
  /** Virtual milliseconds. */
  readonly time: number;
  /** The longest duration of any timer that was started. */
  readonly longestWait: number;
}

/** The time, in milliseconds at a scale of 1, that a run has after the fault phase to finish all outstanding work. */
const enoughCalm = 7000;
/** The maximum number of steps at one virtual instant. More than this is treated as a livelock. */
const mostAtOnce = 2000;
export const maxRunSteps = 200_000;
const betweenInputs = [1, 400] as const;
/** The range of latencies between a client and a node. */
const connectionTakes = [1, 12] as const;

/** Yields after each event. */
export const startRun = (scene: Scene, settings: RunSettings): Pausable<SimulatedRun> =>
  new Simulation(scene, settings).run();

export const runOnce = (scene: Scene, settings: RunSettings): SimulatedRun => runToEnd(startRun(scene, settings));

const hasEffect = ({ before, after, steps }: StepCall): boolean =>
  !isSame(before, after) ||
  steps.some((step) => ["store", "append"].some((part) => (step as TypedData)[part] !== undefined));

class Simulation implements NodeWorld {
  log: TraceLog | undefined;
  #toldClients: ToldClients | undefined;
  readonly #scene: Scene;
  readonly #plan: RunPlan;
  readonly #agenda = new Agenda();
  readonly #random: Random;
  readonly #nodes: readonly SimulatedNode[];
  /** Nodes by process name. A node may implement several processes. */
  readonly #called: ReadonlyMap<string, SimulatedNode>;
  readonly #network: SimulatedNetwork;
  readonly #clients: Clients;
  readonly #goal: GoalSeeker;
  readonly #referee: Referee;
  readonly #chronicle = new Chronicle();
  readonly #operations: TimedOperation[] = [];
  /** The node that most recently sent a message on its own initiative. */
  #driver: string | undefined;
  /** The number of the event that sent the reply being delivered to a client. */
  #heard: number | undefined;
  readonly #downFor = new Map<string, number>();
  #steps = 0;
  #atOnce = { time: -1, steps: 0 };
  #longestWait = 0;
  #isActive = false;

  constructor(scene: Scene, { seed, plan, write }: RunSettings) {
    const { protocol, hazards, scale, queues } = scene;
    this.#scene = scene;
    this.#plan = plan;
    const random = createRandom(seed + plan.variant * 2 ** 40);
    const [ofNetwork, ofClients, ofRest] = [random.fork(), random.fork(), random.fork()];
    this.#random = ofRest;
    const { liars } = plan;
    const byzantine = scene.nodes.flatMap(({ me }) => (this.#lies(me.name) ? processesOf(me) : []));
    const cast = scene.nodes.map((node) =>
      this.#lies(node.me.name) ? corrupted(node, protocol, liars![node.me.name]!) : node,
    );
    this.log = write && createTraceLog(liars ? { ...scene.header, byzantine } : scene.header, write);
    this.#referee = new Referee(protocol, scene.parameters, () => this.#agenda.now);
    const [first] = scene.nodes;
    if (this.log && first && scene.tellsClients)
      this.#toldClients = new ToldClients(this.log, scene.header.nodes, first.names.messages);
    const processes = this.#toldClients?.names;
    this.#nodes = cast.map(
      (node) => new SimulatedNode(processes ? { ...node, names: { ...node.names, processes } } : node, this),
    );
    this.#called = new Map(
      this.#nodes.flatMap((node) => Object.values(node.plan.me.names).map((name) => [name, node] as const)),
    );
    this.#network = new SimulatedNetwork({
      agenda: this.#agenda,
      random: ofNetwork,
      plan,
      hazards,
      stormy: () => this.#isStormy,
      condition: (name) => this.#node(name).condition,
      queueOf: (type) => queues.get(type),
      deliver: (message) => this.#deliver(message),
      lost: (message) => this.lost(message),
      chronicle: this.#chronicle,
      doubled: (message) =>
        this.log?.fault({ fault: "duplication", msg: viewOf(message, this.#scene.protocol.messages) }),
    });
    const connection = {
      eventQueue: this.#agenda,
      nodes: scene.nodes[0]?.me.nodes ?? {},
      everybody: this.#nodes.map(({ name }) => name),
      ask: (outgoing: Outgoing) => this.#ask(outgoing),
      record: (line: OperationLine) => this.#told(line),
    };
    this.#clients = new Clients(protocol, clientObjectOf(protocol, scene.specification), plan, ofClients, connection);
    const pace = paceOf(scale, protocol.longestDelay);
    this.#goal = new GoalSeeker(protocol.goal, pace, { ...connection, everybody: scene.nodes.map(({ me }) => me) });
  }

  *run(): Pausable<SimulatedRun> {
    const plan = this.#plan;
    const agenda = this.#agenda;
    const scene = this.#scene;
    const referee = this.#referee;
    let isCutShort = false;
    try {
      for (const node of this.#nodes) this.#begin(node, "start");
      this.#arrangeFaults();
      detectFailures(this.#nodes, { agenda, random: this.#random, network: this.#network, hazards: scene.hazards });
      this.#clients.begin();
      if (!scene.protocol.workload) for (const node of this.#nodes) this.#arrangeInputs(node);
      // End the trace first: the goal's client retries without waiting for replies, which the model's clients may not
      // allow.
      if (this.#toldClients) agenda.after(plan.calm, () => this.#endTrace());
      agenda.after(plan.calm, () => this.#goal.begin());
      const end = plan.calm + enoughCalm * scene.scale;
      while (!referee.violation && !this.#isDone && !isCutShort && agenda.proceed(end)) {
        isCutShort = this.#steps > maxRunSteps;
        yield;
      }
      const missing = referee.violation || isCutShort ? undefined : this.#goal.missing(referee.states);
      if (missing !== undefined) referee.broken("goal", "goal", missing, []);
    } catch (problem) {
      if (!(problem instanceof Complaint)) throw problem;
      referee.broken("code", problem.message, problem.details.join("\n"), [this.#chronicle.last]);
    }
    this.#endTrace();
    const history = this.#judgeHistory();
    const { violation } = referee;
    // These violations involve all nodes.
    const isOfAll = violation?.kind === "goal" || violation?.kind === "property";
    const last = isOfAll ? this.#nodes.flatMap(({ name }) => this.#chronicle.lastOf(name) ?? []) : [];
    return {
      ...(violation ? { violation: { ...violation, about: [...violation.about, ...last] } } : {}),
      ...history,
      isCutShort,
      isActive: this.#isActive,
      expectsAnswer: this.#clients.expectsAnswer,
      isAnswered: this.#clients.isAnswered,
      chronicle: this.#chronicle,
      steps: this.#steps,
      operations: this.#operations.filter(({ line }) => line.operation === "invoke").length,
      time: agenda.now,
      longestWait: this.#longestWait,
    };
  }

  #endTrace(): void {
    this.log?.end();
    this.log = undefined;
    this.#toldClients = undefined;
  }

  /** Whether the run can stop because no later event could reveal anything. */
  get #isDone(): boolean {
    return !this.#isStormy && this.#clients.areDone && this.#goal.isReached(this.#referee.states);
  }

  #judgeHistory(): Pick<SimulatedRun, "history" | "isUndecided"> {
    const { protocol, specification, parameters } = this.#scene;
    if (this.#referee.violation || !specification || protocol.linearizable?.(parameters) === false) return {};
    const fault = judgeOperations(specification, this.#operations);
    if (typeof fault === "string") return { isUndecided: fault === "unknown" };
    this.#referee.broken("history", specification.name, fault.why, fault.about, fault.at);
    return { history: fault };
  }

  // ------------------------------------------------------------------------------------------------------- nodes

  happens(node: SimulatedNode, what: Occurrence["what"], cause?: number): Occurrence {
    const { now } = this.#agenda;
    if (this.#atOnce.time !== now) this.#atOnce = { time: now, steps: this.#steps };
    if (++this.#steps - this.#atOnce.steps > mostAtOnce)
      throw new Complaint(
        `${node.name} took ${mostAtOnce} steps without time advancing: a timer is repeatedly started with a delay of 0 ms`,
      );
    return this.#chronicle.tell(now, node.name, what, cause);
  }

  stepped(node: SimulatedNode, occurrence: Occurrence): void {
    const { what, sent, number } = occurrence;
    if (what.kind !== "step" || this.#lies(node.name)) return;
    if (sent.length > 0 && !what.isMessage && what.call.input.from === node.name) this.#driver = node.name;
    this.#isActive ||= sent.length > 0 || hasEffect(what.call);
    this.#referee.stepped(what.call, number);
  }

  crashed(node: SimulatedNode): void {
    node.isPaused = false;
    this.#referee.down(node.name);
    this.#chronicle.tell(this.#agenda.now, node.name, { kind: "fault", fault: "crash" });
    if (this.#scene.hazards.restart.has(node.name))
      this.#agenda.after(this.#downFor.get(node.name) ?? 0, () => {
        if (node.condition === "down") this.#begin(node, "restart");
      });
  }

  send(outgoing: Outgoing, { number: cause, who }: Occurrence): void {
    if (this.#called.has(outgoing.to)) {
      this.#network.send({ clock: this.log?.clockOf(who), cause, to: outgoing.to, message: outgoing.message });
      return;
    }
    const clock = this.log?.clockOf(who) ?? {};
    this.#connect(outgoing, () => {
      this.#toldClients?.hears(outgoing, clock, this.#agenda.now);
      this.#heard = cause;
      if (!this.#clients.hear(outgoing) && !this.#lies(who)) this.#goal.hear(outgoing);
      this.#heard = undefined;
    });
  }

  #deliver(flight: InFlight): void {
    const node = this.#node(flight.to);
    const isSeveral = node.plan.names.parts.length > 1;
    node.take(isSeveral ? Object.assign({}, flight.message, { to: flight.to }) : flight.message, flight);
  }

  startTimer(node: string, after: unknown, runOut: () => boolean): void {
    const [from, to] = waitOf(after, this.#scene.protocol.waits);
    this.#longestWait = Math.max(this.#longestWait, to);
    const ring = () => {
      if (runOut()) this.#agenda.after(20, ring);
    };
    const wait = this.#random.between(from, to);
    this.#agenda.after(wait + Math.floor(wait * (this.#plan.drift?.[node] ?? 0)), ring);
  }

  now = (): number => this.#agenda.now;

  lost(message: Outgoing): void {
    if (this.#called.has(message.to))
      this.log?.fault({ fault: "loss", msg: viewOf(message, this.#scene.protocol.messages) });
    else this.#toldClients?.befall("loss", message);
  }

  #begin(node: SimulatedNode, type: "start" | "restart"): void {
    const memory = node.recover();
    if (!this.#lies(node.name)) this.#referee.recovered(node.plan.me, memory, this.#chronicle.last);
    node.take({ type, from: node.name });
  }

  /** Byzantine nodes are exempt from the rules and, as in the model, from other faults. */
  #lies = (name: string): boolean => this.#plan.liars?.[name] !== undefined;

  #node(name: string): SimulatedNode {
    const node = this.#called.get(name);
    if (!node) throw new Complaint(`there is no node ${name}`);
    return node;
  }

  // ----------------------------------------------------------------------------------------------------- clients

  #ask(outgoing: Outgoing): void {
    const cause = this.#chronicle.lastOf(outgoing.message.from);
    const clock = this.#toldClients?.sends(outgoing, this.#agenda.now);
    const flight = clock && { ...outgoing, clock, cause: cause ?? 0 };
    const arrive = () => {
      const node = this.#node(outgoing.to);
      const isLost =
        node.condition === "down" && this.#scene.hazards.loses(outgoing.message.type) && this.#random.chance(0.5);
      if (node.condition === "up") node.take(outgoing.message, flight, cause);
      else if (!isLost) this.#agenda.after(20, arrive);
      else this.#toldClients?.befall("loss", outgoing);
    };
    this.#connect(outgoing, arrive);
  }

  /** Sends a message between a client and a node, subject to all message faults except partitions. */
  #connect(outgoing: Outgoing, arrive: () => void): void {
    const { type } = outgoing.message;
    const { hazards } = this.#scene;
    const { loss, duplication, lateness } = this.#plan;
    const [from, to] = connectionTakes;
    if (this.#isStormy && this.#random.chance(loss) && hazards.loses(type)) {
      this.#toldClients?.befall("loss", outgoing);
      return;
    }
    this.#agenda.after(this.#random.between(from, to), arrive);
    if (this.#isStormy && this.#random.chance(duplication) && hazards.doubles(type)) {
      this.#toldClients?.befall("duplication", outgoing);
      this.#agenda.after(this.#random.between(from, Math.max(to, lateness)), arrive);
    }
  }

  #told(line: OperationLine): void {
    const { now } = this.#agenda;
    const occurrence = this.#chronicle.tell(now, line.client, { kind: "client", line }, this.#heard);
    this.#operations.push({ line, at: now, occurrence: occurrence.number });
    this.log?.operation({ ...line, ts: [now, now] });
  }

  /** Schedules random inputs for a node, except those that the code triggers with its own timers. */
  #arrangeInputs(node: SimulatedNode): void {
    const [from, to] = betweenInputs;
    this.#agenda.after(this.#random.between(from, to * this.#scene.scale), () => {
      if (!this.#isStormy) return;
      const inputs = this.#scene.inputs(node.name).filter(({ type }) => !node.timed.has(type));
      if (node.condition === "up" && inputs.length > 0) node.take(this.#random.pick(inputs));
      this.#arrangeInputs(node);
    });
  }

  // ------------------------------------------------------------------------------------------------------ faults

  get #isStormy(): boolean {
    return this.#agenda.now < this.#plan.calm;
  }

  /** A node that is scheduled to crash in its next step counts as down. */
  #mayCrash(name: string): boolean {
    const { crash, atOnce } = this.#scene.hazards;
    const down = this.#nodes.filter((node) => node.condition === "down" || node.crashAfter !== undefined);
    return crash.has(name) && !this.#lies(name) && down.length < atOnce;
  }

  #arrangeFaults(): void {
    const { log } = this;
    const agenda = this.#agenda;
    const plan = this.#plan;
    const network = this.#network;
    const tell = (node: SimulatedNode, fault: "pause" | "resume") => {
      node.isPaused = fault === "pause";
      node.befall(fault);
      this.#chronicle.tell(agenda.now, node.name, { kind: "fault", fault });
    };
    scheduleFaults(plan.faults, agenda, {
      names: this.#nodes.map(({ name }) => name),
      driver: () => this.#driver,
      crash: (name, downFor) => {
        const node = this.#node(name);
        if (node.condition === "down" || !this.#mayCrash(name)) return;
        this.#downFor.set(name, downFor);
        node.crash();
        node.befall("crash");
        this.crashed(node);
      },
      crashAmidst: (name, after, downFor) => {
        if (!this.#mayCrash(name)) return;
        this.#downFor.set(name, downFor);
        this.#node(name).crashAfter = after;
      },
      pause: (name) => {
        if (this.#node(name).condition === "up" && !this.#lies(name)) tell(this.#node(name), "pause");
      },
      resume: (name) => {
        if (this.#node(name).isPaused) tell(this.#node(name), "resume");
      },
      partition: (names) => {
        const side = names.flatMap((name) => this.#node(name).processes);
        network.split(side);
        log?.fault({ fault: "partition", side });
      },
      heal: () => {
        network.split([]);
        log?.fault({ fault: "heal" });
      },
    });
    agenda.after(plan.calm, () => {
      for (const node of this.#nodes) node.crashAfter = undefined;
    });
  }
}
