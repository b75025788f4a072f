/**
 * Runs a Raft cluster as processes, under client load and a seeded sequence of faults. Leaves the disks, traces and
 * history for tests to check.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { OperationLine } from "../../../../src/base/log/index.ts";
import {
  type Address,
  Cluster,
  createSystemShell,
  type Failure,
  findFreeAddresses,
  isFailure,
} from "../../../../src/conformance/cluster/index.ts";
import { createRandom, type Random } from "../../../../src/conformance/simulation/random.ts";
import raft from "../../../../src/protocols/raft/index.ts";
import { makeKey } from "../../../unit/conformance/cluster/program.ts";
import { systemWith } from "../../../unit/conformance/cluster/running-system.ts";
import { LinkProxy } from "./link-proxy.ts";

export const nodes = ["s1", "s2", "s3"] as const;
export type FaultKind = "kill" | "power failure" | "pause" | "cut" | "silence";

export interface RunSettings {
  readonly program: string;
  readonly seed: number;
  readonly operations: number;
  readonly clients: number;
  /** The faults to inject, in order and cyclically until the load is done. Each is injected at least once. */
  readonly faults: readonly FaultKind[];
  /** The fraction of the load to complete before each fault. */
  readonly every: number;
  readonly traced: boolean;
}

export interface RaftRun {
  readonly folder: string;
  readonly history: readonly OperationLine[];
  readonly injectedFaults: readonly string[];
  remove(): void;
}

const sleep = (milliseconds: number) => new Promise<void>((resolve) => setTimeout(resolve, milliseconds));

export async function runRaft(settings: RunSettings): Promise<RaftRun> {
  const folder = mkdtempSync(path.join(tmpdir(), "lockstep-raft-"));
  const random = createRandom(settings.seed);
  const free = await findFreeAddresses(nodes.length);
  const addresses = new Map<string, Address>(nodes.flatMap((node, at) => (free[at] ? [[node, free[at]]] : [])));
  const proxies = new Map<string, LinkProxy>();
  for (const from of nodes)
    for (const [to, address] of addresses)
      if (from !== to) proxies.set(`${from} ${to}`, await LinkProxy.start(address));
  const key = makeKey(folder);
  const cluster = must(
    await Cluster.start(
      {
        program: settings.program,
        protocol: "raft",
        nodes,
        folder,
        key: key.file,
        ...(settings.traced ? { traceFolder: folder } : {}),
        optionsOf: () => ["--lose-unsynced", "--wait", "election=300-600"],
        route: (from, to) => proxies.get(`${from} ${to}`)?.address,
        onOutput: () => {},
      },
      addresses,
    ),
  );
  const history: OperationLine[] = [];
  const injectedFaults: string[] = [];
  const shell = createSystemShell(raft, systemWith(raft, "models/raft.spec"), {
    addresses,
    key: key.bytes,
    log: (line) => history.push(line),
    traceOf: () => undefined,
  });
  const load = (operations: number, clients: number) => shell.perform(["load", `${operations}`, `${clients}`]);
  try {
    const { operations, clients } = settings;
    // `load` stops starting operations after a long time without answers. On a busy machine, that can happen before all
    // nodes have restarted.
    const work = (async () => {
      const begun = () => history.filter(({ operation }) => operation === "invoke").length;
      for (let left = operations; left > 0; left = operations - begun()) await load(left, clients);
    })();
    let [over, threshold] = [false, 0];
    const answered = () => history.length / 2;
    const faults = (async () => {
      for (let number = 0; !over || number < settings.faults.length; number++) {
        threshold += settings.every * operations;
        while (!over && answered() < threshold) await sleep(20);
        if (over && number >= settings.faults.length) return;
        const kind = settings.faults[number % settings.faults.length];
        if (kind) injectedFaults.push(await injectFault(kind, cluster, proxies, random));
      }
    })();
    await work;
    over = true;
    await faults;
    // A write in the leader's own term commits the entries that it inherited, and replicates them to all nodes.
    await load(3, 1);
    return { folder, history, injectedFaults, remove: () => rmSync(folder, { recursive: true, force: true }) };
  } finally {
    shell.close();
    await cluster.stop();
    for (const proxy of proxies.values()) proxy.close();
  }
}

/** Injects a fault, ends it, and returns its description. */
async function injectFault(
  kind: FaultKind,
  cluster: Cluster,
  proxies: ReadonlyMap<string, LinkProxy>,
  random: Random,
): Promise<string> {
  const victim = random.pick(nodes);
  const ofVictim = [...proxies].filter(([name]) => name.split(" ").includes(victim)).map(([, proxy]) => proxy);
  const duration = random.between(100, 900);
  switch (kind) {
    case "kill":
      await cluster.kill(victim);
      await sleep(duration);
      must(await cluster.start(victim));
      break;
    case "power failure":
      await Promise.all(nodes.map((node) => cluster.kill(node)));
      for (const failure of await Promise.all(nodes.map((node) => cluster.start(node)))) must(failure);
      return kind;
    case "pause":
      cluster.pause(victim);
      await sleep(duration);
      cluster.resume(victim);
      break;
    case "cut":
    case "silence":
      for (const proxy of ofVictim) kind === "cut" ? proxy.cut() : proxy.silence();
      await sleep(duration + 500);
      for (const proxy of ofVictim) proxy.restore();
      break;
  }
  return `${kind} ${victim}`;
}

function must<Value>(value: Value | Failure): Value {
  if (isFailure(value)) throw new Error(value.failure);
  return value;
}
