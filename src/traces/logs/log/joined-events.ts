/**
 * Joins the events of one implementation step that was logged in parts because it had to write or send something in
 * between.
 */
import type { EventLine, FaultLine, Json, Variables } from "../../../base/log/index.ts";
import { isObject, type JsonObject } from "../../input/index.ts";
import { canonical } from "./canonical-json.ts";
import type { Interval } from "./times.ts";

type Event = {
  readonly kind: "event";
  readonly line: number;
  readonly event: EventLine;
  readonly first?: number;
  readonly time?: Interval;
};
type Restart = {
  readonly kind: "fault";
  readonly line: number;
  readonly fault: Extract<FaultLine, { readonly node: string }>;
  readonly first?: number;
};

/**
 * Appends an event to a started step. The received message and the line position come from the first part; the sequence
 * number and clock come from the last.
 */
export function joinEvents<Begun extends Event | Restart>(begun: Begun, { event, time }: Event): Begun {
  const before = begun.kind === "event" ? begun.event : (begun.fault as FaultLine & { readonly fault: "restart" });
  const sent = [...(before.msg?.sent ?? []), ...(event.msg?.sent ?? [])];
  const set = joinChanges(before.set ?? {}, event.set ?? {});
  const pre = Object.entries(event.pre ?? {}).filter(([name]) => before.set?.[name] === undefined);
  const joined = {
    ...before,
    ...(pre.length > 0 ? { pre: { ...Object.fromEntries(pre), ...("pre" in before && before.pre) } } : {}),
    i: event.i,
    continues: event.continues === true,
    ...(Object.keys(set).length > 0 ? { set } : {}),
    ...(before.msg || event.msg ? { msg: { ...before.msg, ...(sent.length > 0 ? { sent } : {}) } } : {}),
    ...(event.vc ? { vc: event.vc } : {}),
    ...(event.ts && "ts" in before && before.ts ? { ts: [before.ts[0], event.ts[1]] } : {}),
  };
  const times = begun.kind === "event" && begun.time && time ? { time: [begun.time[0], time[1]] } : {};
  return {
    ...begun,
    ...times,
    [begun.kind]: joined,
    first: begun.first ?? (begun.kind === "event" ? begun.event.i : event.i),
  };
}

function joinChanges(before: Variables, after: Variables): Variables {
  const joined = Object.entries(after).map(([name, change]) => [name, joinChange(before[name], change)]);
  return { ...before, ...Object.fromEntries(joined) };
}

/** Composes two changes to one variable. */
function joinChange(before: Json | undefined, after: Json): Json {
  if (before !== undefined && isObject(after) && ("#insert" in after || "#remove" in after))
    return joinSetChange(before, after);
  if (isObject(before) && isObject(after) && Array.isArray(after["#put"])) {
    const form = ["#put", "#map"].find((name) => Array.isArray(before[name]));
    return form
      ? { [form]: [...(before[form] as readonly Json[]), ...after["#put"]] }
      : { ...before, ...Object.fromEntries(after["#put"]) };
  }
  if (before === undefined || !isObject(after) || typeof after["#keep"] !== "number") return after;
  const keep = after["#keep"];
  const added = (after["#append"] ?? []) as readonly Json[];
  if (Array.isArray(before)) return [...before.slice(0, keep), ...added];
  if (!isObject(before) || typeof before["#keep"] !== "number") return after;
  const kept = before["#keep"];
  if (keep <= kept) return after;
  return { "#keep": kept, "#append": [...(before["#append"] as readonly Json[]).slice(0, keep - kept), ...added] };
}

/** A delta of a set inserts first, and then removes. */
function joinSetChange(before: Json, after: JsonObject): Json {
  const listOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);
  const without = (all: readonly Json[], some: readonly Json[]): readonly Json[] => {
    const texts = new Set(some.map(canonical));
    return all.filter((one) => !texts.has(canonical(one)));
  };
  const [inserted, removed] = [listOf(after["#insert"]), listOf(after["#remove"])];
  if (!isObject(before)) return without([...without(listOf(before), inserted), ...inserted], removed);
  return {
    "#insert": [...listOf(before["#insert"]), ...inserted],
    "#remove": [...without(listOf(before["#remove"]), inserted), ...removed],
  };
}
