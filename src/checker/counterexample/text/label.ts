/**
 * Formats steps and messages: the actor (`r2`), the action (`refuse(1)`), and messages as arrows
 * (`r2 ─Refuse→ coordinator`).
 */

import { unreachable } from "../../../base/support/index.ts";
import type { Envelope, Forged, Label, Step } from "../../interpreter/index.ts";
import type { Show } from "./show.ts";

/** Returns the actor of a step: a process, or a part of the environment such as `network`. */
export function actor(label: Label): string {
  if (label.self !== undefined) return label.self;
  switch (label.action.kind) {
    case "loss":
    case "duplication":
    case "disconnect":
    case "partition":
    case "heal":
      return "network";
    case "tick":
    case "drift":
      return "clock";
    case "round":
      return "everyone";
    case "action":
    case "step":
    case "handler":
    case "crash":
    case "restart":
    case "pause":
    case "resume":
      return "–";
    default:
      return unreachable(label.action.kind);
  }
}

/** Formats an action with its parameters and picks: `passToken(n2)`, `on Vote`, `elect q = s2`. */
export function actionText(label: Label, show: Show): string {
  const values = parameterTexts(label, show).join(", ");
  const picks = pickTexts(label, show).join(", ");
  return `${label.action.name}${values === "" ? "" : `(${values})`}${picks && ` ${picks}`}`;
}

export const pickTexts = ({ picks }: Label, show: Show): readonly string[] =>
  picks.map(({ name, value, type }) => `${name} = ${show(value, type)}`);

/** Formats a step of an abstract model with its process: `r1.commit`, `server.on Put{key: k1} from c1`. */
export function abstractStepText(label: Label, show: Show): string {
  const { self, envelope, action } = label;
  const name = envelope ? `on ${messageText(envelope, show)} from ${envelope.from}` : action.name;
  return `${self === undefined ? "" : `${self}.`}${actionText({ ...label, action: { ...action, name } }, show)}`;
}

/** Formats the parameter values, in order. */
export function parameterTexts(label: Label, show: Show): readonly string[] {
  return label.parameters.map((parameter, index) => show(parameter.value, label.action.parameters[index]?.local.type));
}

/** Formats a message: `Vote` or `Vote{term: 1, grant: True}`. */
export function messageText(envelope: Envelope, show: Show): string {
  const fields = envelope.message.fields.map((field, index) => {
    const value = envelope.fields.get(index);
    return `${field.name}: ${value === undefined ? "?" : show(value, field.type)}`;
  });
  return fields.length === 0 ? envelope.message.name : `${envelope.message.name}{${fields.join(", ")}}`;
}

/** Formats the message of a `sent` query, without the fields that it leaves open. */
export function patternText({ message, fields }: Pick<Forged, "message" | "fields">, show: Show): string {
  const given = message.fields.flatMap(({ name, type }, at) =>
    fields[at] === undefined ? [] : `${name}: ${show(fields[at], type)}`,
  );
  return given.length === 0 ? message.name : `${message.name}{${given.join(", ")}}`;
}

/** Formats a message as `r2 ─Refuse→ coordinator`. Several receivers of the same message share one arrow. */
export function arrow(envelope: Envelope, receivers: readonly string[], show: Show): string {
  const counted = [...new Set(receivers)].map((name) => {
    const copies = receivers.filter((one) => one === name).length;
    return copies > 1 ? `${name} × ${copies}` : name;
  });
  return `${envelope.from} ─${messageText(envelope, show)}→ ${counted.join(", ")}`;
}

/** What a step did with one message. */
export interface Dispatch {
  readonly kind: "sent" | "dropped" | "received" | "lost" | "duplicated" | "counted" | "repeated";
  readonly text: string;
  /** For a message of an earlier step: that step, and `text` with a reference to it instead of the fields. */
  readonly brief?: { readonly sentIn: number; readonly text: string };
}

/**
 * Lists the messages of a step: first those that it received, lost or duplicated, then those that it sent. `sentIn`
 * returns the step by which such a message can be referred to, if there is one.
 */
export function dispatches(
  { label, sent, discarded = [] }: Omit<Step, "target">,
  show: Show,
  sentIn?: (envelope: Envelope) => number | undefined,
): readonly Dispatch[] {
  const earlier = (kind: Dispatch["kind"], envelope: Envelope): Dispatch => {
    const { from, to, message } = envelope;
    const step = sentIn?.(envelope);
    const text = (content: string) =>
      kind === "received" ? `received ${content} from ${from}` : `${kind} ${from} ─${content}→ ${to}`;
    const brief = step === undefined ? undefined : { sentIn: step, text: `${text(message.name)} #${step}` };
    return { kind, text: text(messageText(envelope, show)), ...(brief && { brief }) };
  };
  const list = discarded.map((lost) => earlier("lost", lost));
  const envelope = label.envelope;
  if (envelope) {
    const text = `${messageText(envelope, show)} from ${envelope.from}`;
    if (label.action.kind === "loss") list.push(earlier("lost", envelope));
    else if (label.action.kind === "duplication") list.push(earlier("duplicated", envelope));
    else if (label.action.dropsReply)
      list.push({ kind: "dropped", text: `dropped ${text}, which answers a request from before the crash` });
    else list.push(label.forged ? { kind: "received", text: `forged ${text}` } : earlier("received", envelope));
  }
  const handshakeEnvelope = label.handshake?.envelope;
  if (handshakeEnvelope)
    list.push({
      kind: "sent",
      text: `${handshakeEnvelope.from} ═${messageText(handshakeEnvelope, show)}═ ${handshakeEnvelope.to}`,
    });
  const groups = new Map<string, { envelope: Envelope; dropped: boolean; receivers: string[] }>();
  for (const item of sent) {
    if (item.envelope.message === handshakeEnvelope?.message) continue;
    const key = `${item.dropped} ${item.envelope.from} ${messageText(item.envelope, show)}`;
    const group = groups.get(key);
    if (group) group.receivers.push(item.envelope.to);
    else groups.set(key, { ...item, receivers: [item.envelope.to] });
  }
  for (const group of groups.values()) {
    const text = arrow(group.envelope, group.receivers, show);
    list.push(group.dropped ? { kind: "dropped", text: `dropped ${text}` } : { kind: "sent", text });
  }
  return list;
}
