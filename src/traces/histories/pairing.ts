/**
 * Pairs invocations with completions. An operation without a completion is pending. The first inconsistent event ends
 * the history; every prefix of a linearizable history is linearizable, so the part before it can still be checked.
 */
import type { HistoryEvent } from "./history-event.ts";
import type { History, Operation } from "./operation.ts";

interface PairingError {
  readonly message: string;
  /** The line of the invocation that the event conflicts with. */
  readonly begunAt?: number;
}

type Mutable<T> = { -readonly [Name in keyof T]: T[Name] };

export class Pairing {
  readonly #operations: Operation[] = [];
  readonly #open = new Map<string, Mutable<Operation>>();
  #events = 0;

  /** Adds an event, or returns an error and ignores the event if it is inconsistent. */
  add(event: HistoryEvent, line: number): PairingError | undefined {
    const { kind, client, id } = event;
    const name = `${client.length} ${client} ${id ?? ""}`;
    const operation = this.#open.get(name);
    const error = validateEvent(event, operation);
    if (error) return error;
    const position = this.#events++;
    if (!operation) {
      const begun: Operation = {
        client,
        call: event.call ?? { name: "" },
        outcome: "pending",
        result: undefined,
        begin: position,
        end: Number.POSITIVE_INFINITY,
        firstLine: line,
        lastLine: undefined,
        ...(id === undefined && { isJepsen: true }),
        ...(event.completion && { isInterval: true, isAnonymous: event.isAnonymous }),
        ...(event.from !== undefined && { beginTime: event.from }),
        ...(event.index !== undefined && { beginIndex: event.index }),
      };
      this.#operations.push(begun);
      this.#open.set(name, begun);
      return event.completion && this.add(event.completion, line);
    }
    this.#open.delete(name);
    operation.lastLine = line;
    if (kind === "info") return undefined;
    operation.outcome = kind === "fail" ? "fail" : "ok";
    operation.end = position;
    if (event.to !== undefined) operation.endTime = event.to;
    if (event.index !== undefined) operation.endIndex = event.index;
    if (kind === "ok") operation.result = event.result;
    if (kind === "ok" && event.taggedResult) operation.taggedResult = event.taggedResult;
    if (kind === "ok" && event.resultField) operation.resultField = event.resultField;
    return undefined;
  }

  history(): History {
    return { operations: this.#operations, events: this.#events };
  }
}

function validateEvent(
  { kind, client, id, name }: HistoryEvent,
  begun: Operation | undefined,
): PairingError | undefined {
  if (kind === "invoke") {
    if (!begun) return undefined;
    const message =
      id === undefined
        ? `client ${client} invokes an operation before its previous one has completed`
        : `client ${client} invokes operation ${id} a second time`;
    return { message, begunAt: begun.firstLine };
  }
  if (!begun) return { message: `an operation of client ${client} completes here but was never invoked` };
  if (name === undefined || name === begun.call.name) return undefined;
  return {
    message: `client ${client} invoked \`${begun.call.name}\`, but the completion is for \`${name}\``,
    begunAt: begun.firstLine,
  };
}

/** Returns the operation as if its completion had not been logged. */
export function asPending({ result, taggedResult, endTime, endIndex, lastLine, ...operation }: Operation): Operation {
  return { ...operation, outcome: "pending", end: Number.POSITIVE_INFINITY };
}

/** Returns the history before the event at `position`. Operations that complete later become pending. */
export function prefixOf({ operations }: History, position: number): History {
  const begun = operations.filter((operation) => operation.begin < position);
  const kept = begun.map((one) => (one.end < position || one.outcome === "pending" ? one : asPending(one)));
  return { operations: kept, events: position };
}
