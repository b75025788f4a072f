/**
 * The readings of a fault-free run, which has exactly one continuation. The clock follows the timers, and random values
 * come from a fixed pseudo-random sequence, so that code which retries a random choice eventually succeeds.
 */
import { sfc32 } from "../../../base/random/index.ts";
import type { ReadingValues } from "../../protocol/runtime/index.ts";
import type { Input } from "../code/node.ts";
import type { ReadingHistory } from "../code/node-readings.ts";
import type { FaultFreeNode } from "./fault-free-calls.ts";

export interface RunHistory extends ReadingHistory {
  /** The node's position in its pseudo-random sequence. */
  readonly draws: number;
}

/** The sequence repeats, so that a livelock still shows as a cycle. */
const period = 64;
const warmUp = 12;

/** Returns the readings for an input of the node with index `at`, and its next history. Undefined if there are none. */
export function drawReadings(
  { node, memory }: FaultFreeNode,
  at: number,
  before: RunHistory,
  input: Input,
): { readonly readings: ReadingValues; readonly history: RunHistory } | undefined {
  const domains = node.readings.domains(input.type, before);
  if (domains.length === 0) return undefined;
  const next = sfc32([at, before.draws, 0x9e3779b9], warmUp);
  const readings = Object.fromEntries(domains.map(([field, values]) => [field, values[next() % values.length]]));
  const isRandom = domains.some(([, values]) => values.length > 1);
  const history = node.historyAfter(memory, before, { ...input, ...readings }, readings);
  return { readings, history: { ...history, draws: (before.draws + Number(isRandom)) % period } };
}
