/**
 * Generates histories of a correct object with concurrent clients. Each operation takes effect at some point between
 * its invocation and its completion, unless it fails or stays pending. Some results are then corrupted, so that about
 * half of the histories are not linearizable. The same seed gives the same history.
 */

import { createRandom, type Random } from "../../../../src/conformance/simulation/random.ts";
import type { Call, Datum, Operation } from "../../../../src/traces/histories/index.ts";
import type { ObjectName } from "./objects.ts";

export interface Shape {
  readonly object: ObjectName;
  readonly clients: number;
  readonly operations: number;
  readonly values: number;
  /** The probabilities that an operation stays pending and that it fails. */
  readonly pending: number;
  readonly failing: number;
  /** The number of results to corrupt. */
  readonly lies: number;
  readonly keys?: readonly string[];
  /** Whether all values are distinct. */
  readonly unique?: boolean;
}

interface Open {
  readonly client: number;
  readonly call: Call;
  readonly begin: number;
  readonly at: number;
  effect?: { readonly result: Datum | undefined };
}

export function createHistory(seed: number, shape: Shape): Operation[] {
  const random = createRandom(seed);
  const stores = new Map<string, Datum>();
  const operations: Operation[] = [];
  const open = new Map<number, Open>();
  const names = Array.from({ length: shape.clients }, (_, client) => client);
  let nextClient = shape.clients;
  let begun = 0;
  let time = 0;
  while (begun < shape.operations || open.size > 0) {
    const slot = random.between(0, shape.clients - 1);
    const client = names[slot] ?? 0;
    const operation = open.get(slot);
    if (!operation) {
      if (begun === shape.operations) continue;
      const call = drawCall(random, shape, begun);
      open.set(slot, { client, call, begin: time++, at: operations.length });
      operations.push({
        client: `c${client}`,
        call,
        outcome: "pending",
        begin: time - 1,
        end: Number.POSITIVE_INFINITY,
        firstLine: time,
      });
      begun++;
    } else if (!operation.effect && random.chance(0.5)) {
      if (random.chance(shape.failing)) close(operation, "fail");
      else if (random.chance(shape.pending / 2)) lose();
      else {
        const key = String(operation.call.key ?? "");
        const { state, result } = effect(stores.get(key) ?? initialStateOf(shape.object), `c${client}`, operation.call);
        stores.set(key, state);
        operation.effect = { result };
      }
    } else if (operation.effect) {
      if (random.chance(shape.pending / 2)) lose();
      else close(operation, "ok", operation.effect.result);
    }

    function close(done: Open, outcome: "ok" | "fail", result?: Datum): void {
      const before = operations[done.at] as Operation;
      operations[done.at] = {
        ...before,
        outcome,
        ...(result === undefined ? {} : { result }),
        end: time++,
        lastLine: time,
      };
      open.delete(slot);
    }
    /** Leaves the operation pending forever. The client continues under a new name. */
    function lose(): void {
      open.delete(slot);
      names[slot] = nextClient++;
    }
  }
  for (let lie = 0; lie < shape.lies; lie++) corruptResult(random, operations, shape);
  return operations;
}

const initialStateOf = (object: ObjectName): Datum => (object === "queue" ? [] : object === "counter" ? 0 : null);

function drawCall(random: Random, { object, values, keys, unique }: Shape, number: number): Call {
  const value = unique ? number : random.between(0, values - 1);
  const where = keys ? { key: random.pick(keys) } : object === "kv" ? { key: "x" } : {};
  const expected = random.between(0, values - 1);
  switch (object) {
    case "register":
      return random.pick([
        { name: "read", ...where },
        // The initial value can be written again.
        { name: "write", value: !unique && random.chance(0.2) ? null : value, ...where },
        { name: "cas", expected, value, ...where },
      ]);
    case "kv":
      return random.pick([
        { name: "get", ...where },
        { name: "append", value: `${value}`, ...where },
        { name: "append", value: `${value}`, ...where },
        { name: "put", value: `${value}`, ...where },
        { name: "delete", ...where },
      ]);
    case "queue":
      return random.pick([{ name: "enqueue", value }, { name: "dequeue" }]);
    case "lock":
      return random.pick([{ name: "acquire" }, { name: "release" }]);
    case "counter":
      return random.pick([{ name: "add", value: value - (random.chance(0.2) ? 2 : 0) }, { name: "read" }]);
  }
}

function effect(state: Datum, client: string, call: Call): { state: Datum; result: Datum | undefined } {
  const value = call.value ?? null;
  switch (call.name) {
    case "read":
    case "get":
      return { state, result: state };
    case "write":
    case "put":
      return { state: value, result: undefined };
    case "append":
      return { state: `${state ?? ""}${value}`, result: undefined };
    case "delete":
      return { state: null, result: state !== null };
    case "cas":
      return { state: state === call.expected ? value : state, result: state === call.expected };
    case "enqueue":
      return { state: [...(state as Datum[]), value], result: undefined };
    case "dequeue":
      return { state: (state as Datum[]).slice(1), result: (state as Datum[])[0] ?? null };
    case "acquire":
      return { state: state ?? client, result: state === null };
    case "release":
      return { state: state === client ? null : state, result: state === client };
    default:
      return { state: Number(state) + Number(value), result: undefined };
  }
}

/** Replaces one result with another that is plausible for the operation. */
function corruptResult(random: Random, operations: Operation[], { object, values }: Shape): void {
  const withResults = operations.flatMap((operation, at) => (operation.result === undefined ? [] : [at]));
  if (withResults.length === 0) return;
  const at = random.pick(withResults);
  const operation = operations[at] as Operation;
  const value = random.between(0, values - 1);
  const other =
    object === "kv" ? random.pick([null, `${value}`, `${operation.result}${value}`]) : random.pick([null, value]);
  const result = typeof operation.result === "boolean" ? !operation.result : object === "counter" ? value : other;
  operations[at] = { ...operation, result };
}

/** The shape of histories that are small enough to check by hand or with the brute-force oracle. */
export function smallShape(object: ObjectName, seed: number): Shape {
  return {
    object,
    clients: 2 + (seed % 3),
    operations: 3 + (seed % 5),
    values: 2 + (seed % 2),
    pending: seed % 2 === 0 ? 0.4 : 0,
    failing: seed % 5 === 0 ? 0.2 : 0,
    lies: seed % 3 === 0 ? 0 : 1,
    unique: seed % 7 === 0,
  };
}

const during = (begin: number, end: number, name: string, value: Datum): Operation => ({
  client: `c${begin}`,
  call: name === "enqueue" || name === "write" ? { name, value } : { name },
  outcome: Number.isFinite(end) ? "ok" : "pending",
  ...(name === "dequeue" || name === "read" ? { result: value } : {}),
  begin,
  end,
  firstLine: begin + 1,
});

/** A long read returns the initial value, rather than the value of a pending write that restores it. */
export const rewrittenInitialValue: readonly Operation[] = [
  during(0, 5, "read", null),
  during(1, 2, "write", 1),
  during(3, Number.POSITIVE_INFINITY, "write", null),
  during(6, 7, "read", 1),
];

/** The enqueue of y stays pending and takes effect after z is enqueued. Random histories rarely contain this case. */
export const lateEnqueue: readonly Operation[] = [
  during(0, 4, "enqueue", "x"),
  during(1, 3, "dequeue", "x"),
  during(2, Number.POSITIVE_INFINITY, "enqueue", "y"),
  during(5, 6, "enqueue", "z"),
  during(7, 8, "dequeue", "z"),
  during(9, 10, "dequeue", "y"),
];
