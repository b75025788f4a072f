/**
 * Manages a cluster on the local machine. This process spawns and monitors one child process per node, and communicates
 * with the running nodes only over the network. However this process exits, the nodes exit too, because their standard
 * input closes.
 */
import { type ChildProcess, type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { type ClusterFolder, recordStartedNodes, startedNodesOf } from "./disk/started-nodes.ts";
import { wipeFolder } from "./disk/wipe.ts";
import { type Address, findFreeAddresses, showAddress } from "./network/addresses.ts";
import { lostInputLine } from "./node/process-node.ts";
import { type Failure, isFailure } from "./outside/failure.ts";

export interface ClusterSettings extends ClusterFolder {
  /** The path of the CLI script that each child process runs. */
  readonly program: string;
  readonly protocol: string;
  /** The path of the shared key file. */
  readonly key: string;
  /** The folder for trace files. If absent, no traces are written. */
  readonly traceFolder?: string;
  /**
   * The preprocessed model, which is sent to each node. Deriving it from the model file would take half of a node's
   * startup time.
   */
  readonly model?: object | undefined;
  /** Additional command-line options for a node. */
  readonly optionsOf?: (node: string) => readonly string[];
  /** The address at which `from` reaches `to`, if there is a proxy between them. */
  readonly route?: (from: string, to: string) => Address | undefined;
  /** Receives each line of a node's output, and a message if the node exits unexpectedly. */
  onOutput(node: string, line: string): void;
}

interface Member {
  readonly address: Address;
  process: ChildProcess | undefined;
  /** Whether it was asked to stop. */
  isStopRequested: boolean;
  isPaused: boolean;
  /** Whether it has started listening, and has not yet reported that it has stopped. */
  isServing?: boolean;
  /** The nodes from which it is cut. */
  readonly cut: Set<string>;
  /** Resolves once its latest process is listening or has failed to start. */
  started?: Promise<Failure | undefined>;
  /** The lines that it has written to standard error since it was last started. */
  errors: string[];
}

/** The exit code of a node that ran out of disk space. */
const diskFullExitCode = 3;

/** The time in milliseconds that a node has to start listening, to shut down gracefully, and in addition if it is busy. */
const timeouts = { start: 60_000, stop: 5_000, busy: 15_000 };

export class Cluster {
  readonly addresses: ReadonlyMap<string, Address>;
  /**
   * The nodes that exited unexpectedly, failed during shutdown, lost an input because of an error, or had a message that
   * was too large to send.
   */
  readonly failures: { readonly node: string; readonly reason: string }[] = [];
  readonly #settings: ClusterSettings;
  readonly #members: ReadonlyMap<string, Member>;

  private constructor(settings: ClusterSettings, addresses: ReadonlyMap<string, Address>) {
    this.#settings = settings;
    this.addresses = addresses;
    this.#members = new Map(
      [...addresses].map(([node, address]) => [
        node,
        { address, process: undefined, isStopRequested: false, isPaused: false, cut: new Set(), errors: [] },
      ]),
    );
  }

  /**
   * Starts all nodes, on the given addresses or on free ones. If any node fails to start, or `ended` is aborted first,
   * all are stopped.
   */
  static async start(
    settings: ClusterSettings,
    given?: ReadonlyMap<string, Address>,
    ended?: AbortSignal,
  ): Promise<Cluster | Failure> {
    // The list must exist before any node runs, or an interrupted first start would look like a loss of the others.
    const started = startedNodesOf(settings);
    const refusal = isFailure(started) ? started : recordStartedNodes(settings.folder, started);
    if (refusal) return refusal;
    const free = given ? [] : await findFreeAddresses(settings.nodes.length);
    const addresses = given ?? new Map(settings.nodes.flatMap((node, at) => (free[at] ? [[node, free[at]]] : [])));
    const cluster = new Cluster(settings, addresses);
    const stop = () => void cluster.stop();
    ended?.addEventListener("abort", stop);
    const wanted = settings.nodes.filter((node) => !settings.spare?.includes(node) || cluster.hasRun(node));
    const failures = await Promise.all(wanted.map((node) => cluster.start(node)));
    ended?.removeEventListener("abort", stop);
    const failure = failures.find((one) => one !== undefined);
    if (failure) await cluster.stop();
    return failure ?? cluster;
  }

  isRunning(node: string): boolean {
    return this.#members.get(node)?.process !== undefined;
  }

  isPaused(node: string): boolean {
    return this.isRunning(node) && this.#members.get(node)?.isPaused === true;
  }

  /** Whether the node has a data folder. */
  hasRun(node: string): boolean {
    return existsSync(join(this.#settings.folder, node));
  }

  cutPeersOf(node: string): readonly string[] {
    return this.#settings.nodes.filter((peer) => this.#members.get(node)?.cut.has(peer));
  }

  /** Records a cut or its end, for the next start of either node. Running nodes must be told over the network. */
  setCut(one: string, other: string, isCut: boolean): void {
    const change = isCut ? "add" : "delete";
    this.#members.get(one)?.cut[change](other);
    this.#members.get(other)?.cut[change](one);
  }

  /** Erases the stored data of a node that is down. */
  wipe(node: string): Failure | undefined {
    if (!this.isRunning(node)) return wipeFolder(join(this.#settings.folder, node));
    return { about: "usage", failure: `cannot wipe ${node}: it is running`, hint: `run \`kill ${node}\` first` };
  }

  /** The process id of a running node. */
  pidOf(node: string): number | undefined {
    return this.#members.get(node)?.process?.pid;
  }

  traceOf(node: string): string | undefined {
    const { traceFolder } = this.#settings;
    return traceFolder === undefined ? undefined : join(traceFolder, `${node}.jsonl`);
  }

  /** Starts or restarts a node, optionally with different options. Resolves once it is listening. */
  start(node: string, options = this.#settings.optionsOf?.(node) ?? []): Promise<Failure | undefined> {
    const member = this.#members.get(node);
    if (member && !member.process) member.started = this.#spawn(node, member, options);
    return member?.started ?? Promise.resolve(undefined);
  }

  #spawn(node: string, member: Member, options: readonly string[]): Promise<Failure | undefined> {
    const { model } = this.#settings;
    const child = spawn(process.execPath, [this.#settings.program, ...this.#argumentsOf(node), ...options], {
      stdio: ["pipe", "pipe", "pipe", model ? "ipc" : "ignore"],
      serialization: "advanced",
    }) as ChildProcessWithoutNullStreams;
    if (model) child.send(model, () => {});
    member.process = child;
    member.isStopRequested = false;
    member.isPaused = false;
    member.isServing = false;
    member.errors = [];
    child.stdin.on("error", () => {}); // The child has died, which the `close` event reports.
    createInterface({ input: child.stderr }).on("line", (line) => member.errors.push(line));
    return new Promise((resolve) => {
      let tooSlow: Failure | undefined;
      const killTimer = setTimeout(() => {
        const failure = `${node} did not start: it was not listening after ${timeouts.start / 1000} s, so \`cluster\` killed it`;
        tooSlow = { about: "usage", failure, hint: "the machine may be overloaded, or its code may hang at the start" };
        child.kill("SIGKILL");
      }, timeouts.start);
      let isListening = false;
      let previous = "";
      const lines = createInterface({ input: child.stdout });
      lines.on("line", (line) => {
        const text = line.startsWith(`${node} `) ? line.slice(node.length + 1) : line;
        if (text.startsWith("listens at ") && !tooSlow) {
          clearTimeout(killTimer);
          isListening = true;
          member.isServing = true;
          resolve(recordStartedNodes(this.#settings.folder, [node]));
        }
        if (/^cannot send .* bytes, and the limit is /.test(text)) this.failures.push({ node, reason: text });
        if (text === "stopped") member.isServing = false;
        if (text === lostInputLine) this.failures.push({ node, reason: `${text}: ${previous}` });
        previous = text;
        this.#settings.onOutput(node, text);
      });
      child.once("error", (error) => resolve({ about: "usage", failure: `cannot start ${node}: ${error.message}` }));
      child.once("close", (code, signal) => {
        clearTimeout(killTimer);
        if (member.process === child) member.process = undefined;
        const [text, ...hints] = member.errors;
        const why = text?.replace(/^error\[[a-z-]+\] /, "") ?? `it exited with ${signal ?? `code ${code}`}`;
        // The signal that asks a node to stop can end it after it has printed an error, and before it has exited.
        const hasFailed = code === null ? member.errors.some((line) => line.startsWith("error[")) : code !== 0;
        if (isListening && (!member.isStopRequested || hasFailed)) {
          this.failures.push({ node, reason: why });
          this.#settings.onOutput(node, `has ended: ${why}`);
        }
        const hint = /^ +hint +(.*)$/.exec(hints.join(" "))?.[1]?.replace(/ {2,}/g, " ");
        const isFull = code === diskFullExitCode;
        resolve(tooSlow ?? { about: "usage", failure: `${node} did not start: ${why}`, hint, isFull });
      });
    });
  }

  /** Kills a node's process, like `kill -9`. Resolves once it has exited. */
  kill(node: string): Promise<void> {
    return this.#end(node, "SIGKILL");
  }

  /** Suspends a node until it is resumed. Returns a failure if that is not possible. */
  pause(node: string): Failure | undefined {
    return this.#setPaused(node, true);
  }

  resume(node: string): Failure | undefined {
    return this.#setPaused(node, false);
  }

  #setPaused(node: string, isPaused: boolean): Failure | undefined {
    const member = this.#members.get(node);
    const failure = `cannot ${isPaused ? "pause" : "resume"} ${node}`;
    if (!member?.process) return { about: "usage", failure: `${failure}: it is down`, hint: `run \`start ${node}\`` };
    if (!isPaused && !member.isPaused) return undefined;
    const signal = isPaused ? "SIGSTOP" : "SIGCONT";
    if (!trySignal(member.process, signal)) {
      const hint = `use \`kill ${node}\` and \`start ${node}\`; on Windows, WSL can pause processes`;
      return { about: "usage", failure: `${failure}: this system cannot send ${signal}`, hint };
    }
    member.isPaused = isPaused;
    return undefined;
  }

  /** Stops all nodes gracefully. */
  async stop(): Promise<void> {
    await Promise.all([...this.#members.keys()].map((node) => this.stopNode(node)));
  }

  stopNode(node: string): Promise<void> {
    return this.#end(node, "SIGTERM");
  }

  async #end(node: string, signal: NodeJS.Signals): Promise<void> {
    const child = this.#members.get(node)?.process;
    const member = this.#members.get(node);
    if (!child || !member) return;
    member.isStopRequested = true;
    const gone = new Promise<void>((resolve) => child.once("close", () => resolve()));
    // On Windows every signal kills immediately, so close the node's input to stop it gracefully.
    if (signal === "SIGTERM" && process.platform === "win32") child.stdin?.end();
    else child.kill(signal);
    if (member.isPaused) this.resume(node); // A paused process handles the signal only after it is resumed.
    const giveUp = () => {
      const reason = "does not stop: its code may be in an endless loop";
      this.failures.push({ node, reason });
      this.#settings.onOutput(node, reason);
      child.kill("SIGKILL");
    };
    let killTimer = setTimeout(() => {
      if (member.isServing && signal === "SIGTERM") killTimer = setTimeout(giveUp, timeouts.busy);
      else child.kill("SIGKILL");
    }, timeouts.stop);
    await gone;
    clearTimeout(killTimer);
  }

  #argumentsOf(node: string): readonly string[] {
    const { protocol, folder, key, nodes, route, model } = this.#settings;
    const peers = nodes.map((peer) => {
      const proxy = peer === node ? undefined : route?.(node, peer);
      const address = proxy ?? this.addresses.get(peer);
      return `${peer}=${address ? showAddress(address) : ""}`;
    });
    const trace = this.traceOf(node);
    return [
      ...["node", protocol, "--node", node, "--peers", peers.join(","), "--data", join(folder, node)],
      ...["--key", key],
      ...(trace === undefined ? [] : ["--trace-file", trace]),
      ...this.cutPeersOf(node).flatMap((peer) => ["--cut", peer]),
      ...(model ? ["--model-is-sent"] : []),
      "--until-input-ends",
    ];
  }
}

/** Sends the signal, and returns false if it cannot be sent. Windows has neither SIGSTOP nor SIGCONT. */
function trySignal(child: ChildProcess, signal: "SIGSTOP" | "SIGCONT"): boolean {
  try {
    return process.platform !== "win32" && child.kill(signal);
  } catch {
    return false; // Node.js throws if the platform does not support the signal.
  }
}
