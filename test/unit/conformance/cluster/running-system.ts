/**
 * Runs all nodes of a system in this process, with real connections and disks. It starts quickly, and a node can be
 * killed between any two effects.
 */
import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { files } from "../../../../src/api/model-file.ts";
import {
  type Address,
  createSystemShell,
  type Failure,
  findFreeAddresses,
  isFailure,
  type ProcessNode,
  type Shell,
  type System,
  startNode,
  systemOf,
} from "../../../../src/conformance/cluster/index.ts";
import { ClientRecords } from "../../../../src/conformance/cluster/traces/client-records.ts";
import { disk } from "../../../../src/host/host.ts";
import type { Protocol } from "../../../../src/index.ts";
import { protocolModels } from "../../../../src/runs/protocol-runs.ts";
import { removeBusyFolder } from "../../../paths.ts";
import { checkLog, verdictOf } from "../../traces/logs/logs.ts";
import { mergeTraces } from "./merge-files.ts";

const key = new Uint8Array(32);

/** `model` is the path of the protocol's model file. */
export function systemWith(protocol: Protocol, model: string, byzantineNodes: readonly string[] = []): System {
  const models = protocolModels({ model, protocol }, { set: [], fault: [] }, { ...files, ...disk });
  if ("diagnostics" in models) throw new Error(models.diagnostics.map(({ message }) => message).join("\n"));
  return systemOf(protocol, models, byzantineNodes);
}

export class RunningSystem {
  /** The replies to clients, and the nodes' status lines other than those about connections. */
  readonly output: string[] = [];
  readonly system: System;
  readonly folder = mkdtempSync(path.join(tmpdir(), "lockstep-system-"));
  readonly #model: string;
  readonly #nodes = new Map<string, ProcessNode>();
  /** The established links, as `FROM TO`. */
  readonly #links = new Set<string>();
  readonly #addresses: ReadonlyMap<string, Address>;
  readonly #records: ClientRecords;
  readonly #shell: Shell;
  #isStopped = false;

  /**
   * `model` is the path of the protocol's model file. `dieAfter` maps a node to the number of effects after which it
   * crashes.
   */
  static async start(
    protocol: Protocol,
    model: string,
    dieAfter: { readonly [node: string]: number } = {},
    byzantineNodes: readonly string[] = [],
  ): Promise<RunningSystem> {
    const system = systemWith(protocol, model, byzantineNodes);
    const free = await findFreeAddresses(system.nodes.length);
    const addresses = new Map(system.nodes.map(({ me }, at) => [me.name as string, free[at] as Address]));
    const running = new RunningSystem(protocol, model, system, addresses);
    for (const name of addresses.keys()) await running.begin(name, dieAfter[name]);
    await running.connected();
    return running;
  }

  private constructor(protocol: Protocol, model: string, system: System, addresses: ReadonlyMap<string, Address>) {
    this.#model = model;
    this.system = system;
    this.#addresses = addresses;
    const { header } = system;
    const fail = ({ failure }: Failure) => void this.output.push(failure);
    this.#records = must(ClientRecords.open({ folder: this.folder, continues: false, clients: [], header, fail }));
    this.#shell = createSystemShell(protocol, system, {
      addresses,
      key,
      isRunning: this.isRunning,
      printLine: (line) => this.output.push(line),
      log: (line) => this.#records.add(line),
      traceOf: (name) => this.#records.traceOf(name),
    });
  }

  /** Starts or restarts a node. It crashes after `dieAfter` effects. */
  async begin(name: string, dieAfter = Number.POSITIVE_INFINITY): Promise<void> {
    const node = must(
      await startNode(this.system, {
        ...{ node: name, addresses: this.#addresses, key, folder: path.join(this.folder, name) },
        ...{ trace: path.join(this.folder, `${name}.jsonl`), waits: {} },
        printLine: (line) => this.#onStatusLine(name, line),
        dieAfter,
      }),
    );
    this.#nodes.set(name, node);
    node.ended.then((failure) => {
      if (this.#nodes.get(name) === node) this.#nodes.delete(name);
      if (failure) this.output.push(`${name} has ended: ${failure.failure}`);
    });
  }

  #onStatusLine(name: string, line: string): void {
    const [, change, peer] = /^(is connected to|has lost its connection to) (.*)$/.exec(line) ?? [];
    if (change === "is connected to") this.#links.add(`${name} ${peer}`);
    else if (change) this.#links.delete(`${name} ${peer}`);
    else if (!line.startsWith("listens")) this.output.push(`${name} ${line}`);
  }

  /** Waits until all running nodes are connected. Until then, messages that the model can lose are lost. */
  async connected(): Promise<void> {
    const isWhole = () => {
      const running = [...this.#nodes.keys()];
      return running.every((one) => running.every((other) => one === other || this.#links.has(`${one} ${other}`)));
    };
    while (!isWhole()) await new Promise((resolve) => setTimeout(resolve, 5));
  }

  isRunning = (name: string): boolean => this.#nodes.has(name);

  /** Crashes a node, like `kill -9`. */
  async kill(name: string): Promise<void> {
    const node = this.#nodes.get(name);
    node?.crash();
    await node?.ended;
    // Clients notice the crash within a few turns of the event loop, however long those take.
    for (let turn = 0; turn < 10; turn++) await new Promise((resolve) => setTimeout(resolve, 1));
  }

  /** Runs a line of the interactive client, and returns its output. */
  async ask(line: string): Promise<string> {
    const before = this.output.length;
    const feedback = await this.#shell.perform(line.split(" "));
    const { lines, hint = [] } = feedback ?? { lines: ["no command"] };
    return [...this.output.slice(before), ...lines, hint].flat().join("\n");
  }

  /** Stops the system, and checks the merged trace against the model with the given settings. */
  async verdict(settings?: string): Promise<string> {
    await this.#stop();
    const processes = this.system.nodes.flatMap(({ me }) => Object.values<string>(me.names));
    const traces = processes.map((name) => path.join(this.folder, `${name}.jsonl`));
    const whole = path.join(this.folder, "trace.jsonl");
    must(await mergeTraces([...this.#records.files, ...traces], whole));
    return verdictOf(checkLog(this.#model, readFileSync(whole, "utf8"), settings === undefined ? {} : { settings }));
  }

  /** Stops the system and deletes its files. A link that stayed open would go on reconnecting during other tests. */
  async remove(): Promise<void> {
    await this.#stop();
    // A crashed node leaves its files open.
    removeBusyFolder(this.folder);
  }

  async #stop(): Promise<void> {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#shell.close();
    for (const node of [...this.#nodes.values()]) {
      node.stop();
      await node.ended;
    }
    this.#records.close();
  }
}

function must<Value>(value: Value | Failure): Value {
  if (isFailure(value)) throw new Error(`${value.failure} ${value.hint ?? ""}`);
  return value;
}
