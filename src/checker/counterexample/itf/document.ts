/**
 * Encodes traces as ITF documents. A process variable is named `Kind.variable` and stored as a map from members to
 * values, and a network is named `network`. Each state records the step that led to it in `mbt::actionTaken` and
 * `mbt::nondetPicks`. `#meta` has what is needed to load the same model again.
 */

import type { Json } from "../../../base/log/index.ts";
import type { Message, Model, Network, Variable } from "../../../language/ir/index.ts";
import type { Envelope, Label, State } from "../../interpreter/index.ts";
import type { Trace } from "../behaviours/trace.ts";
import { encodeValue } from "./values.ts";

/** The metadata of a saved trace. */
export interface TraceOrigin {
  /** The path of the model's file, relative to the trace file. */
  readonly source: string;
  /** Identifies the texts of the model and of the files that it uses. Absent before version 3 of the file. */
  readonly digest?: string;
  readonly model: string;
  readonly configuration: string;
  /** The values of all parameters. For information only. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The `--set` and `--fault` arguments, verbatim. */
  readonly set: readonly string[];
  readonly fault: readonly string[];
  readonly kind: "violated" | "witness" | "deadlock" | "error" | "assertion";
  /** The property that is violated, or the rule of a model error. */
  readonly property?: string;
}

export interface ItfDocument {
  readonly "#meta": Json;
  readonly params: readonly string[];
  readonly vars: readonly string[];
  readonly states: readonly { readonly [name: string]: Json }[];
  readonly loop?: number;
  /** Set by `readDocument` unless the file has the current version. It is never stored. */
  readonly isOlder?: true;
}

const format = "https://apalache-mc.org/docs/adr/015adr-trace.html";

/** Encodes a trace. `failed` is the step from its last state that caused a model error, if any. */
export function encodeTrace(trace: Trace, origin: TraceOrigin, failed?: Label): ItfDocument {
  const names = variableNames(trace.model);
  const encode = (state: State, index: number, label: Label | undefined) => ({
    "#meta": { index },
    "mbt::actionTaken": label ? actionName(label) : "init",
    "mbt::nondetPicks": label ? nondetPicks(label) : {},
    ...encodeState(trace.model, names, state),
  });
  return {
    "#meta": {
      format: "ITF",
      "format-description": format,
      description: "Created by Lockstep",
      ...(origin as unknown as { readonly [name: string]: Json }),
      ...(failed ? { failed: { action: actionName(failed), picks: nondetPicks(failed) } } : {}),
    },
    params: [],
    vars: recordedNames(trace.model),
    states: [
      encode(trace.initial, 0, undefined),
      ...trace.steps.map((step, index) => encode(step.target, index + 1, step.label)),
    ],
    ...(trace.loop === undefined ? {} : { loop: trace.loop }),
  };
}

/** The fields of each state in a trace of `model`. */
export const recordedNames = (model: Model): readonly string[] => [
  "mbt::actionTaken",
  "mbt::nondetPicks",
  ...variableNames(model).values(),
  ...model.networks.map((network) => networkName(model, network)),
];

/** Assigns each variable a unique name in the document. */
export function variableNames(model: Model): ReadonlyMap<Variable, string> {
  const names = new Map<Variable, string>();
  const taken = new Set<string>();
  for (const variable of model.variables) {
    let name = variable.process ? `${variable.process.name}.${variable.name}` : variable.name;
    while (taken.has(name)) name += "'";
    taken.add(name);
    names.set(variable, name);
  }
  return names;
}

export const networkName = (model: Model, network: Network): string =>
  model.networks.length === 1 ? "network" : `network ${network.id + 1}`;

/** Returns a name such as `ResourceManager.prepare`, `Coordinator.on Ready` or `tick`. */
export const actionName = (label: Pick<Label, "action">): string =>
  label.action.process ? `${label.action.process.name}.${label.action.name}` : label.action.name;

/**
 * Encodes the choices that distinguish a step from others of the same action, in order. A name may recur. Each value is
 * wrapped in `Some`, as in Quint.
 */
export function encodeChoices(label: Label, encode = encodeValue): readonly (readonly [name: string, value: Json])[] {
  const chosen: [string, Json][] = [];
  const add = (name: string, value: Json) => chosen.push([name, { tag: "Some", value }]);
  if (label.self !== undefined) add("self", label.self);
  for (const [at, { name, value }] of label.parameters.entries())
    add(name, encode(label.action.parameters[at]!.local.type, value));
  for (const { name, type, value } of label.picks) add(name, encode(type, value));
  if (label.envelope) add("message", encodeEnvelope(label.envelope));
  if (label.forged) add("forged", true);
  return chosen;
}

/** The choices as a document stores them: the last of each name. */
const nondetPicks = (label: Label): { readonly [name: string]: Json } => Object.fromEntries(encodeChoices(label));

function encodeEnvelope(envelope: Envelope): Json {
  return {
    message: envelope.message.name,
    from: envelope.from,
    to: envelope.to,
    fields: encodeFields(envelope.message, envelope),
  };
}

function encodeFields(message: Message, envelope: Envelope): Json {
  return Object.fromEntries(
    message.fields.map((field, index) => [field.name, encodeValue(field.type, envelope.fields.get(index)!)]),
  );
}

function encodeState(
  model: Model,
  names: ReadonlyMap<Variable, string>,
  state: State,
): { readonly [name: string]: Json } {
  const encoded: Record<string, Json> = {};
  for (const [variable, name] of names) {
    const kind = variable.process;
    if (!kind) encoded[name] = encodeValue(variable.type, state.get(variable));
    else
      encoded[name] = {
        "#map": kind.members.map((member) => [member, encodeValue(variable.type, state.get(variable, member))]),
      };
  }
  for (const network of model.networks) encoded[networkName(model, network)] = encodeNetwork(network, state);
  return encoded;
}

/**
 * Encodes the contents of a network. An unordered network is a map from message to count, and a FIFO network is a list
 * in send order per channel.
 */
export function encodeNetwork(network: Network, state: State): Json {
  const inFlight = state.envelopes(network.id);
  switch (network.discipline) {
    case "fifo":
      return inFlight.flatMap(({ envelope, count }) => Array.from({ length: count }, () => encodeEnvelope(envelope)));
    case "unordered":
      return {
        "#map": inFlight.map(({ envelope, count }) => [encodeEnvelope(envelope), { "#bigint": String(count) }]),
      };
    case "set":
    case "synchronous":
      return { "#set": inFlight.map(({ envelope }) => encodeEnvelope(envelope)) };
  }
}
