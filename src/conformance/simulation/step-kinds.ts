/**
 * Classifies the steps of a run by what they did. Two steps of one kind probably took the same path through the code,
 * so validating one step of every kind finds more bugs than validating the same number of steps at random.
 */
import { isRecord } from "../protocol/runtime/index.ts";
import type { EventLog, RunEvent } from "./event-log.ts";

/** For each kind of step in a run, the number of the first event of that kind. */
export type StepKinds = ReadonlyMap<string, number>;

/** Classifies the steps before the virtual time `end`. */
export function stepKindsOf(eventLog: EventLog, end: number): StepKinds {
  const kinds = new Map<string, number>();
  for (let number = 1; number <= eventLog.last; number++) {
    const event = eventLog.eventAt(number);
    const kind = event && event.at < end ? kindOf(event) : undefined;
    if (kind !== undefined && !kinds.has(kind)) kinds.set(kind, number);
  }
  return kinds;
}

/**
 * A kind consists of the input type, the node's role, how the input's numbers compare with the node's, how each field
 * changed, and the types of the messages sent.
 */
function kindOf({ what, sent, isInterrupted }: RunEvent): string | undefined {
  if (what.kind !== "step") return undefined;
  const { input, before, after } = what.call;
  let kind = isInterrupted ? `${input.type} interrupted` : input.type;
  if (isRecord(before) && isRecord(after))
    for (const field in after) {
      const [old, now, received] = [before[field], after[field], input[field]];
      if (typeof old === "string" && isEnumValue(old)) kind += ` ${old}`;
      if (typeof old === "number" && typeof received === "number") kind += ` ${field}?${Math.sign(received - old)}`;
      if (old !== now) kind += ` ${field}:${changeOf(old, now)}`;
    }
  else if (before !== after) kind += ` ${changeOf(before, after)}`;
  let last: string | undefined;
  for (const { message } of sent) {
    if (message.type !== last) kind += ` >${message.type}`;
    last = message.type;
  }
  return kind;
}

/** Names of nodes, clients and values usually contain digits, and roles such as `Leader` do not. */
const isEnumValue = (text: string): boolean => /^[\p{L}.]+$/u.test(text);

function changeOf(old: unknown, now: unknown): string | number | boolean {
  if (typeof old === "number" && typeof now === "number") return Math.max(-2, Math.min(2, Math.round(now - old)));
  if (Array.isArray(old) && Array.isArray(now)) return changeOf(old.length, now.length);
  if (typeof now === "boolean" || (typeof now === "string" && isEnumValue(now))) return now;
  return now === null || now === undefined ? "cleared" : "changed";
}
