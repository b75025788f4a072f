/**
 * What a trace tells of a step of code, in the words of the model: the message that was received, what was sent, and which
 * variables have changed. Numbers and clocks come later, from who writes the trace.
 */

import type { FaultLine, Json, LoggedEvent, MessageView, Variables } from "../../../base/log/index.ts";
import { isRecord } from "./plain-data.ts";
import { fieldsSeen, type Projections } from "./projections.ts";
import { shownBy, type TypedData } from "./step-parts.ts";
import { isShownAlike, traceChange, traceEntries, traceValue } from "./trace-values.ts";

/** The names that the model has for what a node does. */
export interface ModelNames {
  /** The processes that the node is: one, or several. */
  readonly parts: readonly Part[];
  readonly messages: ReadonlySet<string>;
  readonly views?: Projections | undefined;
  /** Everybody: who else is sent something is a client. */
  readonly processes: ReadonlySet<string>;
}

interface Part {
  readonly process: string;
  readonly variables: readonly { readonly name: string; readonly isSequence: boolean; readonly isMap?: boolean }[];
}

/** A line of the trace without its number and clock: an event of a process, or that it is back. */
export type TraceNote = (LoggedEvent & { readonly node: string }) | RestartNote;
type RestartNote = Pick<FaultLine & { readonly fault: "restart" }, "fault" | "node" | "set" | "msg" | "continues">;

/** A message on its way out: to a process, or an answer to a client. It comes there as it is. */
export interface Outgoing {
  readonly to: string;
  readonly message: TypedData & { readonly from: string };
}

/** What has come to the node: a message of another one, or anything else. */
export interface Cause {
  readonly input: TypedData;
  readonly isMessage: boolean;
}

interface HappenedStep {
  readonly shows: Parameters<typeof shownBy>[0];
  /** Of the first step of a call. */
  readonly cause?: Cause | undefined;
  readonly step: object;
  readonly before: unknown;
  readonly after: unknown;
  readonly outgoing: readonly Outgoing[];
}

/** One for each process that has had a part in it, first the one that was addressed; none when the model knows nothing of it. */
export function notesOfStep(names: ModelNames, happened: HappenedStep): readonly TraceNote[] {
  const { parts } = names;
  const addressed = parts.length > 1 ? happened.cause?.input.to : undefined;
  const others = parts.filter(({ process }) => process !== addressed);
  return [...parts.filter((part) => !others.includes(part)), ...others].flatMap(
    (part) => noteOfPart(names, part, happened) ?? [],
  );
}

function noteOfPart(names: ModelNames, part: Part, happened: HappenedStep): TraceNote | undefined {
  const { shows, cause, step, before, after, outgoing } = happened;
  const { process: node, variables } = part;
  const isSeveral = names.parts.length > 1;
  const isOwn = ({ to, message }: Outgoing) =>
    names.messages.has(message.type) && names.processes.has(to) && (!isSeveral || message.from === node);
  const sent = outgoing.filter(isOwn).map((one) => viewOf(one, names.views));
  if (cause?.input.type === "restart" && !cause.isMessage) {
    const set = Object.fromEntries(variables.map(({ name }) => [name, traceValue(shownBy(shows, name, after))]));
    return { fault: "restart", node, set, ...(sent.length > 0 ? { msg: { sent } } : {}) };
  }
  const set = changesOf(part, shows, before, after);
  const received =
    cause?.isMessage && names.messages.has(cause.input.type) ? receivedBy(part, isSeveral, cause) : undefined;
  // Whose action it was, a step does not say.
  const named = isRecord(step) && !isSeveral ? (step.action as LoggedEvent["action"] | undefined) : undefined;
  const isIdle = Object.keys(set).length === 0 && sent.length === 0;
  if (isIdle && !received && named === undefined) return undefined;
  const msg = {
    ...(received ? { received: viewOf({ to: node, message: received }, names.views) } : {}),
    ...(sent.length > 0 ? { sent } : {}),
  };
  // Without a name, it is for the model to say what it was, and whether it takes a message that changes nothing.
  const args = !cause || received || named !== undefined ? {} : fieldsOf(cause.input);
  return {
    node,
    action: named ?? null,
    ...(Object.keys(args).length > 0 ? { input: cause?.input.type, args: traceValue(args) as Variables } : {}),
    ...(Object.keys(set).length > 0 ? { set } : {}),
    ...(received || sent.length > 0 ? { msg } : {}),
  };
}

/** Who is several processes is told which of them is meant. */
function receivedBy({ process }: Part, isSeveral: boolean, { input }: Cause): Outgoing["message"] | undefined {
  const { to, ...message } = input;
  return isSeveral && to !== process ? undefined : ((isSeveral ? message : input) as Outgoing["message"]);
}

const fieldsOf = ({ type: _, from: __, ...fields }: TypedData): object => fields;

function changesOf({ variables }: Part, shows: HappenedStep["shows"], before: unknown, after: unknown): Variables {
  if (before === after) return {};
  const changes: { [variable: string]: Json } = {};
  for (const { name, isSequence, isMap } of variables) {
    const [old, now] = [shownBy(shows, name, before), shownBy(shows, name, after)];
    if (isShownAlike(old, now)) continue;
    changes[name] = isSequence ? traceChange(old, now) : isMap ? traceEntries(old, now) : traceValue(now);
  }
  return changes;
}

/** A message as a trace shows it. */
export function viewOf({ to, message: { type, from, ...fields } }: Outgoing, views?: Projections): MessageView {
  return { message: type, from, to, fields: traceValue(fieldsSeen(views, type, fields)) as Variables };
}
