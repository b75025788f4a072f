/**
 * Converts a step of code to trace events in the model's terms: the message received, the messages sent, and the
 * variables changed. The trace writer adds sequence numbers and clocks later.
 */

import {
  actionNamedBy,
  type FaultLine,
  type Json,
  type LoggedEvent,
  type MessageView,
  type Variables,
} from "../../../base/log/index.ts";
import { isRecord } from "../../../base/support/index.ts";
import { type Projections, projectFields } from "./projections.ts";
import { modelValueOf, type TypedData } from "./step-parts.ts";
import { hasSameEncoding, traceChange, traceEntries, traceValue } from "./trace-values.ts";

/** The model's names for a node's processes, variables and messages. */
export interface ModelNames {
  /** One entry per role of the node. */
  readonly parts: readonly Part[];
  readonly messages: ReadonlySet<string>;
  readonly views?: Projections | undefined;
  /** The names of all processes. Any other recipient is a client. */
  readonly processes: ReadonlySet<string>;
}

interface Part {
  readonly process: string;
  /** The actions that an input may request. */
  readonly actions?: readonly string[];
  /** Whether a request is logged even without a visible effect, since it may change uncompared variables. */
  readonly logsSilentRequests?: boolean;
  /** The process type, which may qualify the keys of `shows`. */
  readonly kind?: string;
  readonly variables: readonly { readonly name: string; readonly isSequence: boolean; readonly isMap?: boolean }[];
}

/** A trace line without its sequence number and clock: an event or a restart of a process. */
export type TraceNote = (LoggedEvent & { readonly node: string }) | RestartNote;
type RestartNote = Pick<FaultLine & { readonly fault: "restart" }, "fault" | "node" | "set" | "msg" | "continues">;

/** An outgoing message to a process, or a response to a client. It is delivered unchanged. */
export interface Outgoing {
  readonly to: string;
  readonly message: TypedData & { readonly from: string };
}

/** The input that triggered a step, and whether it is a message from another node. */
interface Cause {
  readonly input: TypedData;
  readonly isMessage: boolean;
  readonly isAfterWipe?: boolean | undefined;
}

interface AppliedStep {
  readonly shows: Parameters<typeof modelValueOf>[0];
  /** Set only for the first step of a call. */
  readonly cause?: Cause | undefined;
  readonly step: object;
  readonly before: unknown;
  readonly after: unknown;
  readonly outgoing: readonly Outgoing[];
}

/**
 * Returns one event for each process that took part in the step, starting with the addressee. Returns none if the step
 * is invisible to the model.
 */
export function notesOfStep(names: ModelNames, happened: AppliedStep): readonly TraceNote[] {
  const { parts } = names;
  const addressed = parts.length > 1 ? happened.cause?.input.to : undefined;
  const others = parts.filter(({ process }) => process !== addressed);
  return [...parts.filter((part) => !others.includes(part)), ...others].flatMap(
    (part) => noteOfPart(names, part, happened) ?? [],
  );
}

function noteOfPart(names: ModelNames, part: Part, happened: AppliedStep): TraceNote | undefined {
  const { shows, cause, step, before, after, outgoing } = happened;
  const { process: node, kind, variables } = part;
  const hasSeveralRoles = names.parts.length > 1;
  const isOwn = ({ to, message }: Outgoing) =>
    names.messages.has(message.type) && names.processes.has(to) && (!hasSeveralRoles || message.from === node);
  const sent = outgoing.filter(isOwn).map((one) => viewOf(one, names.views));
  if (cause?.isAfterWipe || (cause?.input.type === "restart" && !cause.isMessage)) {
    const set = Object.fromEntries(
      variables.map(({ name }) => [name, traceValue(modelValueOf(shows, name, after, kind))]),
    );
    const effects = { set, ...(sent.length > 0 ? { msg: { sent } } : {}) };
    return cause.isAfterWipe
      ? { node, action: null, input: "wipe", ...effects }
      : { fault: "restart", node, ...effects };
  }
  const set = changesOf(part, shows, before, after);
  const received =
    cause?.isMessage && names.messages.has(cause.input.type) ? receivedBy(part, hasSeveralRoles, cause) : undefined;
  // A step does not say which role its action belongs to, so the name is used only for nodes with one role.
  const named = isRecord(step) && !hasSeveralRoles ? (step.action as LoggedEvent["action"] | undefined) : undefined;
  const isIdle = Object.keys(set).length === 0 && sent.length === 0;
  const isRequest = cause && !received && namesAction(cause.input, part, names);
  if (isIdle && !received && named === undefined && !(isRequest && part.logsSilentRequests)) return undefined;
  const msg = {
    ...(received ? { received: viewOf({ to: node, message: received }, names.views) } : {}),
    ...(sent.length > 0 ? { sent } : {}),
  };
  // Without an action name, log validation infers the action, including one that only consumes a message.
  const mayBeRequested = named === undefined || [named].flat().includes(cause?.input.type ?? "");
  const args = cause && !received && mayBeRequested ? fieldsOf(cause.input) : {};
  return {
    node,
    action: named ?? null,
    ...(isRequest ? { input: cause.input.type } : {}),
    ...(Object.keys(args).length > 0 ? { input: cause?.input.type, args: traceValue(args) as Variables } : {}),
    ...(Object.keys(set).length > 0 ? { set } : {}),
    ...(received || sent.length > 0 ? { msg } : {}),
  };
}

/** For a node with several roles, the input's `to` names the receiving process. */
function receivedBy({ process }: Part, hasSeveralRoles: boolean, { input }: Cause): Outgoing["message"] | undefined {
  const { to, ...message } = input;
  return hasSeveralRoles && to !== process ? undefined : ((hasSeveralRoles ? message : input) as Outgoing["message"]);
}

const namesAction = ({ type, from }: TypedData, { actions = [] }: Part, { processes }: ModelNames): boolean =>
  processes.has(String(from)) ? type !== "start" && actions.includes(type) : actionNamedBy(type, actions) !== undefined;

const fieldsOf = ({ type: _, from: __, ...fields }: TypedData): object => fields;

function changesOf({ kind, variables }: Part, shows: AppliedStep["shows"], before: unknown, after: unknown): Variables {
  if (before === after) return {};
  const changes: { [variable: string]: Json } = {};
  for (const { name, isSequence, isMap } of variables) {
    const [old, now] = [modelValueOf(shows, name, before, kind), modelValueOf(shows, name, after, kind)];
    if (hasSameEncoding(old, now)) continue;
    changes[name] = isSequence ? traceChange(old, now) : isMap ? traceEntries(old, now) : traceValue(now);
  }
  return changes;
}

/** Encodes the model's variables in a state. Unlike the state, the text shows a modification in place. */
export const variablesText = ({ parts }: ModelNames, shows: AppliedStep["shows"], state: unknown): string =>
  JSON.stringify(
    parts.map(({ kind, variables }) => variables.map(({ name }) => traceValue(modelValueOf(shows, name, state, kind)))),
  );

/** Converts a message to its trace encoding. */
export function viewOf({ to, message: { type, from, ...fields } }: Outgoing, views?: Projections): MessageView {
  return { message: type, from, to, fields: traceValue(projectFields(views, type, fields)) as Variables };
}
