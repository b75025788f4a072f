/**
 * Begins and ends of operations as logs tell them. Three kinds of records are known: the `operation` lines of our traces
 * (`docs/traces.md`), maps as Jepsen writes them in EDN and JSON, and the lines of Jepsen's log, which have the same fields.
 */
import { type Datum, isFields, isList } from "./datum.ts";
import type { Call } from "./operation.ts";

export interface HistoryEvent {
  readonly kind: "invoke" | "ok" | "fail" | "info";
  readonly client: string;
  /** Tells operations of one client apart; without it, a client has one at a time. */
  readonly id?: string;
  readonly name?: string;
  /** Of a begin. */
  readonly call?: Call;
  /** Of an end. */
  readonly result?: Datum;
  /** Why it failed, or why nobody knows. */
  readonly error?: Datum;
  readonly line: number;
}

type Fields = { readonly [name: string]: Datum };
/** An event; a mistake; nothing for records that say nothing about operations. */
type EventOrMistake = HistoryEvent | { readonly mistake: string } | undefined;

export interface Reading {
  /** Values are pairs of a key and the value itself, as `jepsen.independent` makes them. */
  readonly keyed: boolean;
}

const kinds = ["invoke", "ok", "fail", "info"] as const;
const otherLines = ["trace", "action", "fault", "gap", "end"];

export function eventOf(record: Datum, line: number, reading: Reading): EventOrMistake {
  if (!isFields(record)) return { mistake: "a record of a history has named fields" };
  if ("operation" in record) return traceEvent(record, line);
  if ("type" in record && "process" in record) return jepsenEvent(record, line, reading);
  if (otherLines.some((name) => name in record)) return undefined;
  return { mistake: "this record has neither `operation` nor `type` and `process`, so it is not part of a history" };
}

function traceEvent(record: Fields, line: number): EventOrMistake {
  const { operation, client, id, call, result } = record;
  const kind = kinds.find((name) => name === operation);
  if (!kind) return { mistake: "`operation` is `invoke`, `ok`, `fail` or `info`" };
  if (typeof client !== "string" && typeof client !== "number") return { mistake: "an operation has a `client`" };
  if (typeof id !== "string" && typeof id !== "number") return { mistake: "an operation has an `id`" };
  const event = { kind, client: String(client), id: String(id), line };
  if (kind !== "invoke") return { ...event, result: plainResult(result) };
  if (!isFields(call) || typeof call.kind !== "string")
    return { mistake: "an operation begins with a `call` that has a `kind`" };
  const { kind: word, key, value, expected, ...more } = call;
  const name = plainName(word);
  return {
    ...event,
    name,
    call: { name, key, value, expected, ...(Object.keys(more).length > 0 && { more }) },
  };
}

/** `{"kind": "value", "value": 3}` is 3, `{"kind": "written"}` nothing, `{"kind": "empty"}` the absence of a value. */
function plainResult(result: Datum | undefined): Datum | undefined {
  if (!isFields(result) || typeof result.kind !== "string") return result;
  const { kind, ...rest } = result;
  const names = Object.keys(rest);
  if (names.length === 1) return rest[names[0] ?? ""];
  return names.length > 0 ? rest : kind === "empty" || kind === "missing" ? null : undefined;
}

function jepsenEvent(record: Fields, line: number, reading: Reading): EventOrMistake {
  const { process, error } = record;
  const type = plainName(record.type);
  const kind = kinds.find((name) => name === type);
  if (!kind) return { mistake: "`type` is `invoke`, `ok`, `fail` or `info`" };
  if (typeof process !== "number") return undefined; // The nemesis, which is no client.
  const name = plainName(record.f);
  if (name === "") return { mistake: "an operation has a name, `f`" };
  const client = String(process);
  let { key, value } = record;
  if (reading.keyed) {
    if (!isList(value) || value.length !== 2) {
      // What went wrong may stand where the value was.
      if (kind === "info" || kind === "fail") return { kind, client, name, line, error };
      return { mistake: "with `--keyed`, a value is a pair of a key and a value" };
    }
    [key, value] = value as [Datum, Datum];
  }
  if (kind !== "invoke") return { kind, client, name, line, error, result: value };
  // An absence can be written; elsewhere it is only the place of the result to come.
  const written = name === "write" || name === "put" ? value : (value ?? undefined);
  return { kind, client, name, line, call: { name, key, value: written } };
}

const plainName = (name: Datum | undefined): string => (typeof name === "string" ? name.replace(/^:/, "") : "");
