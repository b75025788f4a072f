/**
 * Checks a history against the disks of a Raft cluster. The committed log is a linearization witness that needs no
 * search: it must contain every acknowledged operation, with the same result, in real-time order.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import type { Json, OperationLine, TraceLine } from "../../../../src/base/log/index.ts";
import { openFile, openNodeLog } from "../../../../src/conformance/cluster/index.ts";
import { DurableData, writtenShape } from "../../../../src/conformance/cluster/node/durable-data.ts";
import { codecOf } from "../../../../src/conformance/cluster/node/encoding.ts";
import raft from "../../../../src/protocols/raft/index.ts";
import { applyCommand, type Command, emptyStore, findResult } from "../../../../src/protocols/raft/store.ts";
import type { Entry } from "../../../../src/protocols/raft/types.ts";

/** Returns the Raft log stored in a node's data folder. */
export function storedLog(folder: string, node: string, nodes: readonly string[]): readonly Entry[] {
  const file = path.join(folder, node, "log");
  const log = openNodeLog(openFile(file), { lockstep: "log/1", protocol: "Raft", node, nodes }, writtenShape, file);
  if ("failure" in log) throw new Error(log.failure);
  log.close();
  return (new DurableData(log, codecOf(undefined), raft.dataVersion).content.log ?? []) as readonly Entry[];
}

const nameOf = ({ client, sequence }: { client: string; sequence: number }) => `${client} ${sequence}`;

/** Returns the longest prefix of entries that a majority of nodes has stored. */
export function committedLog(folder: string, nodes: readonly string[]): readonly Command[] {
  const logs = nodes.map((node) => storedLog(folder, node, nodes));
  const committed: Command[] = [];
  for (let index = 0; ; index++) {
    const votes = new Map<string, { count: number; command: Command }>();
    for (const log of logs) {
      const entry = log[index];
      if (!entry) continue;
      const vote = `${entry.term} ${nameOf(entry.value!)}`;
      votes.set(vote, { count: (votes.get(vote)?.count ?? 0) + 1, command: entry.value! });
    }
    const agreed = [...votes.values()].find(({ count }) => 2 * count > nodes.length);
    if (!agreed) return committed;
    committed.push(agreed.command);
  }
}

/** Returns the ways in which the history disagrees with the log, if any. */
export function historyViolations(log: readonly Command[], history: readonly OperationLine[]): readonly string[] {
  const applied = new Map<string, { index: number; result: string }>();
  let store = emptyStore;
  for (const [index, command] of log.entries()) {
    store = applyCommand(store, command);
    const result = findResult(store, command);
    if (result && !applied.has(nameOf(command)))
      applied.set(nameOf(command), { index, result: JSON.stringify(result) });
  }
  const found: string[] = [];
  const floors = new Map<string, number>();
  let floor = -1;
  for (const { operation, client, id, result } of history) {
    const name = `${client} ${id}`;
    if (operation === "invoke") floors.set(name, floor);
    if (operation !== "ok") continue;
    const effect = applied.get(name);
    if (!effect) found.push(`${name} was acknowledged and is lost`);
    else {
      if (effect.result !== JSON.stringify(result))
        found.push(`${name} was answered ${JSON.stringify(result)}, not ${effect.result}`);
      if (effect.index <= (floors.get(name) ?? -1)) found.push(`${name} takes effect before it began`);
      floor = Math.max(floor, effect.index);
    }
  }
  return found;
}

/** Reads the lines of a trace file. */
export const readTrace = (file: string): readonly TraceLine[] =>
  readFileSync(file, "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as TraceLine);

/** Reconstructs the final value of a node's variable from its trace. */
export function tracedValue(lines: readonly TraceLine[], node: string, variable: string): Json | undefined {
  let value: Json | undefined;
  for (const line of lines) {
    if (!("node" in line) || line.node !== node || !("set" in line)) continue;
    const changed = line.set?.[variable];
    if (changed === undefined) continue;
    value =
      isDelta(changed) && Array.isArray(value) ? [...value.slice(0, changed["#keep"]), ...changed["#append"]] : changed;
    if (isDelta(changed) && !Array.isArray(value)) value = changed["#append"];
  }
  return value;
}

function isDelta(value: Json): value is { readonly "#keep": number; readonly "#append": readonly Json[] } {
  return typeof value === "object" && value !== null && "#keep" in value;
}
