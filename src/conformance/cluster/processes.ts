/**
 * A cluster on this machine: a process of the operating system for each node, which this one starts and watches, but
 * talks to through the network only. The nodes end when this process does, however it ends: their standard input closes.
 */
import { type ChildProcess, type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { type Address, findFreeAddresses, showAddress } from "./network/addresses.ts";
import type { Failure } from "./outside/failure.ts";

export interface ClusterSettings {
  /** The file of the program, which node runs. */
  readonly program: string;
  readonly protocol: string;
  readonly nodes: readonly string[];
  /** Each node has a folder in it. */
  readonly folder: string;
  /** The file of the key that they share. */
  readonly key: string;
  /** Where traces go, if they are written. */
  readonly traceFolder?: string;
  /** What the nodes would each make of the model's file, which is half of their start. It is sent to them. */
  readonly model?: object | undefined;
  /** More options for a node. */
  readonly optionsOf?: (node: string) => readonly string[];
  /** Where `from` finds `to`, if that is not where it listens: a proxy stands between them. */
  readonly route?: (from: string, to: string) => Address | undefined;
  /** Takes what a node says, line by line, and that it has ended without having been told to. */
  hear(node: string, line: string): void;
}

interface Member {
  readonly address: Address;
  process: ChildProcess | undefined;
  /** It was told to end. */
  dismissed: boolean;
  isPaused: boolean;
  /** The last lines of its standard error. */
  errors: string[];
}

/** With this code a node says that there was no room for its data. */
export const fullExit = 3;

/** Milliseconds in which a node has to listen, and in which it has to stop in order. */
const patience = { start: 60_000, stop: 5_000 };

export class Cluster {
  readonly addresses: ReadonlyMap<string, Address>;
  /** Nodes that have ended without being told to, or that failed as they stopped. */
  readonly failures: { readonly node: string; readonly reason: string }[] = [];
  private readonly settings: ClusterSettings;
  private readonly members: ReadonlyMap<string, Member>;

  private constructor(settings: ClusterSettings, addresses: ReadonlyMap<string, Address>) {
    this.settings = settings;
    this.addresses = addresses;
    this.members = new Map(
      [...addresses].map(([node, address]) => [
        node,
        { address, process: undefined, dismissed: false, isPaused: false, errors: [] },
      ]),
    );
  }

  /** Starts all nodes, at addresses that are free unless they are given; none of them if `ended` is told before. */
  static async start(
    settings: ClusterSettings,
    given?: ReadonlyMap<string, Address>,
    ended?: AbortSignal,
  ): Promise<Cluster | Failure> {
    const free = given ? [] : await findFreeAddresses(settings.nodes.length);
    const addresses = given ?? new Map(settings.nodes.flatMap((node, at) => (free[at] ? [[node, free[at]]] : [])));
    const cluster = new Cluster(settings, addresses);
    const stop = () => void cluster.stop();
    ended?.addEventListener("abort", stop);
    const failures = await Promise.all(settings.nodes.map((node) => cluster.start(node)));
    ended?.removeEventListener("abort", stop);
    const failure = failures.find((one) => one !== undefined);
    if (failure) await cluster.stop();
    return failure ?? cluster;
  }

  isRunning(node: string): boolean {
    return this.members.get(node)?.process !== undefined;
  }

  /** The number of its process. */
  processOf(node: string): number | undefined {
    return this.members.get(node)?.process?.pid;
  }

  traceOf(node: string): string | undefined {
    const { traceFolder } = this.settings;
    return traceFolder === undefined ? undefined : join(traceFolder, `${node}.jsonl`);
  }

  /** Starts a node, for the first time or again, perhaps with other options; resolves when it listens. */
  start(node: string, options = this.settings.optionsOf?.(node) ?? []): Promise<Failure | undefined> {
    const member = this.members.get(node);
    if (!member || member.process) return Promise.resolve(undefined);
    const { model } = this.settings;
    const child = spawn(process.execPath, [this.settings.program, ...this.argumentsOf(node), ...options], {
      stdio: ["pipe", "pipe", "pipe", model ? "ipc" : "ignore"],
      serialization: "advanced",
    }) as ChildProcessWithoutNullStreams;
    if (model) child.send(model, () => {});
    member.process = child;
    member.dismissed = false;
    member.isPaused = false;
    member.errors = [];
    child.stdin.on("error", () => {}); // it has died, which its exit tells
    createInterface({ input: child.stderr }).on("line", (line) => member.errors.push(line));
    return new Promise((resolve) => {
      const late = setTimeout(() => child.kill("SIGKILL"), patience.start);
      let listens = false;
      const lines = createInterface({ input: child.stdout });
      lines.on("line", (line) => {
        const said = line.startsWith(`${node} `) ? line.slice(node.length + 1) : line;
        if (said.startsWith("listens at ")) {
          clearTimeout(late);
          listens = true;
          resolve(undefined);
        }
        this.settings.hear(node, said);
      });
      child.once("error", (error) => resolve({ about: "usage", failure: `cannot start ${node}: ${error.message}` }));
      child.once("close", (code, signal) => {
        clearTimeout(late);
        if (member.process === child) member.process = undefined;
        const [said, ...hints] = member.errors;
        const why = said?.replace(/^error\[[a-z-]+\] /, "") ?? `it ended with ${signal ?? `exit code ${code}`}`;
        if (listens && (!member.dismissed || (code !== 0 && member.errors.some((line) => line.startsWith("error["))))) {
          this.failures.push({ node, reason: why });
          this.settings.hear(node, `has ended: ${why}`);
        }
        const hint = /^ +hint +(.*)$/.exec(hints.join(" "))?.[1]?.replace(/ {2,}/g, " ");
        resolve({ about: "usage", failure: `${node} did not start: ${why}`, hint, isFull: code === fullExit });
      });
    });
  }

  /** Ends a node's process as `kill -9` does; resolves when it is gone. */
  kill(node: string): Promise<void> {
    return this.end(node, "SIGKILL");
  }

  /** A node takes no steps until it is resumed. Returns why that is not possible. */
  pause(node: string): Failure | undefined {
    return this.setPaused(node, true);
  }

  resume(node: string): Failure | undefined {
    return this.setPaused(node, false);
  }

  private setPaused(node: string, isPaused: boolean): Failure | undefined {
    const member = this.members.get(node);
    const failure = `cannot ${isPaused ? "pause" : "resume"} ${node}`;
    if (!member?.process) return { about: "usage", failure: `${failure}: it is down`, hint: `\`start ${node}\`` };
    if (!isPaused && !member.isPaused) return undefined;
    const signal = isPaused ? "SIGSTOP" : "SIGCONT";
    if (!trySignal(member.process, signal)) {
      const hint = `use \`kill ${node}\` and \`start ${node}\`; on Windows, WSL can pause processes`;
      return { about: "usage", failure: `${failure}: this system cannot send ${signal}`, hint };
    }
    member.isPaused = isPaused;
    return undefined;
  }

  /** Resolves when the node has died of itself. */
  died(node: string): Promise<void> {
    const child = this.members.get(node)?.process;
    return child ? new Promise((resolve) => child.once("close", () => resolve())) : Promise.resolve();
  }

  /** Stops all nodes in order. */
  async stop(): Promise<void> {
    await Promise.all([...this.members.keys()].map((node) => this.end(node, "SIGTERM")));
  }

  private async end(node: string, signal: NodeJS.Signals): Promise<void> {
    const child = this.members.get(node)?.process;
    const member = this.members.get(node);
    if (!child || !member) return;
    member.dismissed = true;
    const gone = new Promise<void>((resolve) => child.once("close", () => resolve()));
    // On Windows every signal kills at once, so a node stops in order only when its input ends.
    if (signal === "SIGTERM" && process.platform === "win32") child.stdin?.end();
    else child.kill(signal);
    if (member.isPaused) this.resume(node); // one that is paused stops only when it goes on
    const late = setTimeout(() => child.kill("SIGKILL"), patience.stop);
    await gone;
    clearTimeout(late);
  }

  private argumentsOf(node: string): readonly string[] {
    const { protocol, folder, key, nodes, route, model } = this.settings;
    const peers = nodes.map((peer) => {
      const way = peer === node ? undefined : route?.(node, peer);
      const address = way ?? this.addresses.get(peer);
      return `${peer}=${address ? showAddress(address) : ""}`;
    });
    const trace = this.traceOf(node);
    return [
      ...["node", protocol, "--node", node, "--peers", peers.join(","), "--data", join(folder, node)],
      ...["--key", key],
      ...(trace === undefined ? [] : ["--trace-file", trace]),
      ...(model ? ["--model-is-sent"] : []),
      "--until-input-ends",
    ];
  }
}

/** Windows has neither SIGSTOP nor SIGCONT. */
function trySignal(child: ChildProcess, signal: "SIGSTOP" | "SIGCONT"): boolean {
  try {
    return process.platform !== "win32" && child.kill(signal);
  } catch {
    return false; // Node throws for a signal that the system does not have
  }
}
