/**
 * The shell for any protocol. It accepts every message or request that the model has, the protocol's own commands and,
 * with a workload, the object's operations. Answers are printed as they arrive.
 */

import type { Json } from "../../../base/log/index.ts";
import type { Protocol } from "../../protocol/definition/index.ts";
import type { ObjectOperation, Outgoing } from "../../protocol/runtime/index.ts";
import type { System } from "../node/system.ts";
import type { NodeTrace } from "../traces/node-trace.ts";
import type { NoEffectNotice } from "./attempts.ts";
import { ClientNames } from "./client-names.ts";
import { ClientTransport } from "./client-transport.ts";
import { describeLatencies, runLoad } from "./load.ts";
import { type LoadArguments, loadUsage, parseLoad } from "./load-arguments.ts";
import { NodeControl } from "./node-control.ts";
import { OpenRequests, type RequestKind } from "./open-requests.ts";
import { commandsOf, operationOf } from "./operations.ts";
import { OutputVerifier } from "./output-verifier.ts";
import { acceptsCount, type CommandCall, feedbackOf, type OutputCheck, ProtocolCommands } from "./protocol-commands.ts";
import { requestOf, whyUnsendable } from "./requests.ts";
import type { FailedRequest, Feedback, Shell, ShellSettings } from "./shell.ts";
import { Worker } from "./worker.ts";
import { WorkerPool } from "./worker-pool.ts";

export interface SystemShellSettings extends ShellSettings {
  /** Returns the trace of a client that acts as a model process, if it has one. */
  traceOf(name: string): NodeTrace | undefined;
  /** Client processes that were used in an earlier run. Their state is unknown, so they are not reused. */
  readonly played?: readonly string[];
  /** Classifies a request type by the model. Without this function, no request needs a response. */
  kindOf?(type: string): RequestKind;
  /** Milliseconds to wait for the answer to a typed request. */
  readonly answerTimeout?: number | undefined;
  /** Whether the nodes were started for this shell, without earlier data. */
  readonly isNew?: boolean;
  /** Whether this shell is the only client program of the nodes. */
  readonly isPrivate?: boolean;
  readonly checkOutput?: OutputCheck;
  /** The script that decodes files for `readRecords`. */
  readonly recordDecoder: string;
}

const defaultClients = 10;
const defaultAnswerTimeout = 10_000;
const minControlTimeout = 1000;
/** The number of different reasons that `load` prints for its failed operations. */
const maxReasons = 5;

export function createSystemShell(protocol: Protocol, system: System, settings: SystemShellSettings): Shell {
  return new SystemShell(protocol, system, settings);
}

class SystemShell implements Shell {
  readonly commands: Shell["commands"];
  readonly control: NodeControl;
  readonly changeMembership: Shell["changeMembership"];
  readonly #protocol: Protocol;
  readonly #system: System;
  readonly #settings: SystemShellSettings;
  readonly #transport: ClientTransport;
  readonly #requests: OpenRequests;
  readonly #names: ClientNames;
  /** The senders of typed requests. Their answers are printed. */
  readonly #typedSenders = new Set<string>();
  readonly #workers = new WorkerPool(() => this.#worker(this.#names.next()));
  readonly #commands: ProtocolCommands;
  /** The clients outside the pool, which run commands under a name that the user gave, or anonymously. */
  #commandWorkers: readonly Worker[] = [];
  /** Set if the definition has an `output`. */
  readonly #verifier: OutputVerifier | undefined;
  #written = 0;
  /** The number of commands that are running the workload. */
  #workingCount = 0;
  #isClosed = false;

  constructor(protocol: Protocol, system: System, settings: SystemShellSettings) {
    this.#protocol = protocol;
    this.#system = system;
    this.#settings = settings;
    this.#names = new ClientNames(system);
    for (const name of settings.played ?? []) this.#names.take(name);
    const { traceOf, log: _, kindOf = () => "one-way", answerTimeout = defaultAnswerTimeout, ...reach } = settings;
    const hear = (outgoing: Outgoing) => this.#hear(outgoing);
    const { isNew = false, isPrivate = false } = settings;
    this.#verifier = protocol.output && new OutputVerifier(protocol, system, isNew, isPrivate);
    const sent = (outgoing: Outgoing) => this.#verifier?.record("requests", outgoing);
    const noEffect = (client: string, node: string, notice: NoEffectNotice) => {
      // Each worker ignores the attempts of the others.
      const commands = this.#commandWorkers.filter(({ name, isRetired }) => name === client && !isRetired);
      for (const worker of new Set([...commands, this.#workers.find(client)])) worker?.hearNoEffect(node, notice);
    };
    this.#transport = new ClientTransport({ system, reach, traceOf, hear, sent, noEffect, answerTimeout });
    // Nodes with a past may answer the clients of an earlier run, whose requests the checks do not get.
    if (this.#verifier && isNew) this.#transport.overhear((outgoing) => this.#verifier?.record("responses", outgoing));
    this.#requests = new OpenRequests({ transport: this.#transport, kindOf, answerTimeout });
    this.control = new NodeControl(
      this.#transport.links,
      this.#names.anonymous,
      Math.max(answerTimeout, minControlTimeout),
    );
    const { recordDecoder, checkOutput } = settings;
    this.#commands = new ProtocolCommands(system, (line) => settings.printLine?.(line), recordDecoder, checkOutput);
    const { workload, commands = {}, membership } = protocol;
    const { object } = system;
    this.changeMembership =
      membership &&
      ((change, node) =>
        this.#run({ line: `${change} ${node}`, user: undefined, start: (client) => membership[change](node, client) }));
    const own = Object.values(commands).map(({ usage, help }) => [usage, help] as const);
    const isKept = ([usage]: readonly [string, string]) => !Object.hasOwn(commands, usage.split(" ")[0] ?? "");
    this.commands = [
      ...own,
      ...(own.length > 0 ? [["stop", "ends the commands that keep running, such as a watch"] as const] : []),
      ...(workload && object ? commandsOf(object).filter(isKept) : []),
      ...(workload && object
        ? [[loadUsage(object), "runs OPERATIONS random operations with CLIENTS concurrent clients"] as const]
        : []),
      ...(workload && !object ? [["run", "runs one client's workload from start to finish"] as const] : []),
      ...(this.#verifier
        ? [["verify", "waits for the goal, and checks the final output"] as const].filter(isKept)
        : []),
      ...system.outside
        .examples()
        .map((line) => [line, "sends this request to a node"] as const)
        .filter(isKept),
    ];
  }

  perform(words: readonly string[]): Promise<Feedback> | undefined {
    const { workload } = this.#protocol;
    const { object } = this.#system;
    const [verb, ...numbers] = words;
    const command = this.#performCommand(words);
    if (command) return command;
    const operation = workload && object && operationOf(words, object);
    if (operation) {
      const problem = whyUnsendable(operation);
      return problem === undefined ? this.#runWorkload(() => this.#operate(operation)) : refuse(problem);
    }
    if (workload && object && verb === "load" && numbers.length > 0) {
      const load = parseLoad(numbers, object);
      if (typeof load === "string") return refuse(load, `write \`${loadUsage(object)}\``);
      return load && this.#runWorkload(() => this.#load(load));
    }
    if (workload && !object && verb === "run" && numbers.length === 0)
      return this.#runWorkload(() => this.#operate(undefined));
    const request = requestOf(words, this.#system, this.#names.anonymous());
    if (this.#verifier && words.join(" ") === "verify" && typeof request !== "object") {
      const timeout = this.#settings.answerTimeout ?? defaultAnswerTimeout;
      return this.#guarded(() => this.#verifier!.verify(this.control, timeout, () => this.#workingCount > 0));
    }
    if (request === undefined) return undefined;
    if (typeof request === "string") return refuse(request);
    const { from } = request.message;
    const problem = this.#workers.isBusy(from)
      ? this.#problemWithSender(from)
      : (whyUnsendable(request.message) ?? this.#transport.validate(request));
    return problem === undefined ? this.#ask(words.join(" "), request) : refuse(problem);
  }

  isRequest(words: readonly string[]): boolean {
    const { object } = this.#system;
    if (this.#protocol.workload && object && operationOf(words, object)) return true;
    const request = requestOf(words, this.#system, "client");
    return typeof request === "object" && this.#transport.validate(request) === undefined;
  }

  async finish(): Promise<readonly FailedRequest[]> {
    const failed = await this.#requests.finish();
    return [...failed, ...this.#commands.failures, ...this.#transport.oversized.values()];
  }

  hasUnanswered(): boolean {
    return this.#requests.hasUnanswered();
  }

  close(): void {
    this.#isClosed = true;
    for (const worker of [...this.#workers.workers, ...this.#commandWorkers]) worker.cancel();
    this.#transport.close();
  }

  /** Runs one of the protocol's own commands. Returns undefined if the words do not name one. */
  #performCommand(words: readonly string[]): Promise<Feedback> | undefined {
    const { commands } = this.#protocol;
    if (!commands) return undefined;
    const line = words.join(" ");
    if (line === "stop") {
      this.#commands.stopDetached();
      return Promise.resolve({ lines: [] });
    }
    const user = /^(.+):$/.exec(words[0] ?? "")?.[1];
    const [name = "", ...rest] = user === undefined ? words : words.slice(1);
    const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
    if (!command) return undefined;
    if (!acceptsCount(command, rest.length))
      return refuse(`invalid arguments in \`${line}\``, `\`${command.usage}\`: ${command.help}`);
    const problem = user === undefined ? undefined : this.#problemWithSender(user);
    if (problem !== undefined) return refuse(problem);
    return this.#run({ line, user, start: (client) => command.run(rest, client) }, command.anonymous);
  }

  #problemWithSender(name: string): string | undefined {
    if (this.#system.nodeCalled(name)) return `\`${name}\` is the name of a node, so a client cannot use it`;
    return this.#workers.isBusy(name) ? `\`${name}\` is in use by a command in the background` : undefined;
  }

  async #run(call: CommandCall, isAnonymous = false): Promise<Feedback> {
    const { user } = call;
    const worker = user !== undefined || isAnonymous ? this.#commandWorker(user) : this.#workers.take(1)[0];
    return worker ? this.#commands.run(call, worker) : this.#refuse(1, 0);
  }

  #commandWorker(user: string | undefined): Worker | undefined {
    const isWanted = (name: string) => (user === undefined ? this.#names.isAnonymous(name) : name === user);
    const known = this.#commandWorkers.find(({ name, isFree }) => isFree && isWanted(name));
    if (known) return known;
    if (user !== undefined) this.#names.take(user);
    const name = user ?? this.#names.anonymous();
    const worker = this.#workers.remove(name) ?? this.#worker(name);
    if (worker) this.#commandWorkers = [...this.#commandWorkers.filter(({ isRetired }) => !isRetired), worker];
    return worker;
  }

  async #ask(command: string, request: Outgoing): Promise<Feedback> {
    const { from } = request.message;
    this.#typedSenders.add(from);
    this.#names.take(from);
    this.#workers.remove(from);
    const failure = await this.#requests.send(command, request);
    return failure === undefined ? { lines: [] } : { lines: [failure], unknown: true };
  }

  /** Performs one operation or, without one, a client's whole workload. */
  async #operate(operation: ObjectOperation | undefined): Promise<Feedback> {
    const worker = operation ? this.#workers.workerFor(operation) : this.#workers.add();
    if (!worker) return this.#refuse(1, 0);
    const result = await worker.perform(operation);
    if (result === undefined && !worker.isRetired)
      return { lines: [worker.failure ?? "the workload skips this operation: no request was sent"], mistaken: true };
    return result === undefined
      ? { lines: [worker.failure ?? "no answer: the operation may or may not have taken effect"], unknown: true }
      : { lines: [resultText(result)] };
  }

  /** By default, uses `defaultClients` clients, or as many as are available. */
  async #load(load: LoadArguments): Promise<Feedback> {
    const { clients } = load;
    const available = this.#workers.free.length + this.#names.left;
    if (available < (clients ?? 1)) return this.#refuse(clients ?? 1, available);
    const from = performance.now();
    const workers = this.#workers.take(clients ?? Math.min(defaultClients, available, load.operations));
    const { done, latencies, unknown, failures, refused, refusal, passed, left, isUnresponsive } = await runLoad(
      load,
      workers,
      () => this.#workers.add(),
    );
    const seconds = (performance.now() - from) / 1000;
    const stall = unknown === 0 && failures.length > 0 ? "operations fail" : "the nodes stopped answering";
    const why = isUnresponsive ? stall : `no client is left: ${this.#names.shortageHint}`;
    const rest = left === 0 ? "" : `, ${left} not started because ${why}`;
    const failed = failures.length === 0 ? "" : `, ${failures.length} failed`;
    const skipped = passed === 0 ? "" : `, ${passed} skipped by the workload`;
    const others = `${refused === 0 ? "" : `, ${refused} refused`}${skipped}`;
    const rate = Math.round(done / seconds);
    return {
      lines: [
        `${done} done, ${unknown} unknown${failed}${others}${rest}, in ${seconds.toFixed(1)} s: ${rate} per second`,
        ...(done > 0 ? [describeLatencies(latencies)] : []),
        ...(refusal ? [refusal] : []),
        ...[...new Set(failures)].slice(0, maxReasons),
      ],
      unknown: unknown > 0 || failures.length > 0 || refused > 0 || left > 0 || done === 0,
    };
  }

  #refuse(wanted: number, free: number): Feedback {
    const hint = `${this.#names.shortageHint}; a client is unavailable if it sent a typed request, got no answer, holds a lock or has a trace from an earlier run`;
    const needs = wanted === 1 ? "a client" : `${wanted} clients`;
    return {
      lines: [`this needs ${needs}, but ${free === 0 ? "none" : `only ${free}`} ${free > 1 ? "are" : "is"} available`],
      hint,
      mistaken: true,
    };
  }

  #worker(name: string | undefined): Worker | undefined {
    if (name === undefined || this.#isClosed) return undefined;
    const { workload } = this.#protocol;
    const { object } = this.#system;
    const system = this.#system;
    const settings = this.#settings;
    const client = {
      name,
      workload: workload as never,
      object,
      nodes: system.nodes[0]?.me.nodes ?? {},
      parameters: system.nodes[0]?.me.parameters ?? {},
      recipients: system.nodes.flatMap(({ me }) => Object.values<string>(me.names)),
      random: Math.random,
      fresh: () => ++this.#written,
    };
    return new Worker(client, this.#transport, (line) =>
      settings.log({ ...line, client: this.#names.inHistory(line.client) }),
    );
  }

  #hear(outgoing: Outgoing): void {
    const { to, message } = outgoing;
    this.#verifier?.record("responses", outgoing);
    this.#workers.find(to)?.hear(outgoing);
    for (const worker of this.#commandWorkers) if (!worker.isRetired) worker.hear(outgoing);
    if (!this.#typedSenders.has(to)) return;
    this.#requests.noteAnswer(to);
    const { type, from, ...fields } = message;
    const fieldTexts = Object.entries(fields).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    const receiver = this.#names.isAnonymous(to) ? [] : [to];
    this.#settings.printLine?.([`${from}:`, type, ...fieldTexts, ...receiver].join(" "));
  }

  #runWorkload(work: () => Promise<Feedback>): Promise<Feedback> {
    this.#workingCount++;
    return this.#guarded(work).finally(() => this.#workingCount--);
  }

  /** Reports refusals and errors in the workload as ordinary feedback. */
  async #guarded(work: () => Promise<Feedback>): Promise<Feedback> {
    try {
      return await work();
    } catch (problem) {
      const feedback = feedbackOf(problem);
      if (!feedback) throw problem;
      return feedback;
    }
  }
}

const refuse = async (problem: string, hint?: string): Promise<Feedback> => ({
  lines: [problem],
  hint,
  mistaken: true,
});

/**
 * Formats a result: `{ kind: "value", value: 3 }` as `3`, `{ kind: "written" }` as `written`, and
 * `{ kind: "swapped", swapped: false }` as `not swapped`.
 */
function resultText(result: Json): string {
  if (result === null) return "-";
  if (typeof result !== "object") return String(result);
  if (Array.isArray(result))
    return result.some((item) => item && typeof item === "object") ? JSON.stringify(result) : String(result);
  const { kind, ...rest } = result as { readonly [name: string]: Json };
  const [first, ...others] = Object.entries(rest);
  if (others.length > 0) return JSON.stringify(result);
  if (!first) return typeof kind === "string" ? kind : JSON.stringify(result);
  const [name, value] = first;
  if (name === kind && name !== "value" && typeof value === "boolean") return value ? name : `not ${name}`;
  return resultText(value);
}
